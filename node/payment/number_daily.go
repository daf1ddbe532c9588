package payment

import (
	"errors"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

// nextOfDay numbers a cash closing or a summary within its day. A day can be closed or reported later, so every day
// that began before a loss of data leaves a gap, once for that loss.
func nextOfDay(t *store.Tx, series string, day directory.Date) (int, error) {
	skip, errLoss := lostOfDay(t, series, day)
	doubted, errDoubt := doubtedOfDay(t, series, day)
	last, err := t.LastNumber(series, string(day))
	if skip += doubted; skip > 0 {
		err = errors.Join(err, t.RaiseNumber(skippedCounter(series), string(day), last+skip))
	}

	next := last + skip + 1
	return int(next), errors.Join(errLoss, errDoubt, err, t.RaiseNumber(series, string(day), next))
}

// lostOfDay returns how many numbers a series has yet to skip for the last loss, and notes that it has.
func lostOfDay(t *store.Tx, series string, day directory.Date) (uint32, error) {
	began := day.Time()
	lossCounter := series + "/loss" // the last loss that the series allows for, Unix seconds
	loss, errLoss := ledger.LastLoss(t)
	allowed, err := t.LastNumber(lossCounter, string(day))
	second := uint32(loss / 1000)
	if err = errors.Join(errLoss, err); err != nil || loss < began.UnixMilli() || allowed >= second {
		return 0, err
	}

	gap, err := numbering.GapAfterLoss(t, began.Year(), began.UnixMilli(), loss)
	err = errors.Join(err, ledger.NoteGap(t, series+"/"+string(day)))
	return gap, errors.Join(err, t.RaiseNumber(lossCounter, string(day), second))
}

// doubtedOfDay is [lostOfDay] for a [store.Doubt].
func doubtedOfDay(t *store.Tx, series string, day directory.Date) (uint32, error) {
	doubt, err := store.DoubtOf(t)
	if err != nil || doubt.Day < day {
		return 0, err
	}
	return store.PassDoubt(t, series+"/"+string(day), doubt.Day.Time().Year())
}

// keeperGap sets a keeper's summaries apart from those that the closed office made, and could not hand over.
const keeperGap = 500

// nextSummary numbers a summary within its day, in the own or inherited books.
func nextSummary(t *store.Tx, day directory.Date) (int, error) {
	if t.InheritedFrom() == "" {
		return nextOfDay(t, "summary", day)
	}

	step, errStep := nextOfDay(t.Inherited(""), "summary/"+t.InheritedFrom(), day)
	all, err := reports.List(t, string(day), maxListed)
	last := keeperGap
	for _, r := range all {
		last = max(last, r.Summary.Number)
	}
	return last + step, errors.Join(err, errStep)
}

// skippedCounter names the counter of the last number that a series has skipped.
func skippedCounter(series string) string { return series + "/skipped" }
