package till

import (
	"errors"

	"motcua/directory"
	"motcua/node/internal/casework/serial"
	"motcua/node/ledger"
	"motcua/node/store"
)

// nextOfDay numbers a cash closing or a summary within its day. A day can be closed or reported later, so every day
// that began before a loss of data leaves a gap, once for that loss.
func nextOfDay(t *store.Tx, series string, day directory.Date) (int, error) {
	if err := errors.Join(skipLostNumbers(t, series, day), skipDoubtedNumbers(t, series, day)); err != nil {
		return 0, err
	}
	n, err := t.NextNumber(series, string(day))
	return int(n), err
}

func skipLostNumbers(t *store.Tx, series string, day directory.Date) error {
	began := day.Time().UnixMilli()
	loss, err := ledger.LastLoss(t)
	if err != nil || loss < began {
		return err
	}
	lossCounter := series + "/loss" // the last loss that the series allows for, Unix seconds
	second := uint32(loss / 1000)
	allowed, err := t.LastNumber(lossCounter, string(day))
	if err != nil || allowed >= second {
		return err
	}
	last, errLast := t.LastNumber(series, string(day))
	gap, err := serial.Gap(t, began, loss)
	if err = errors.Join(errLast, err, ledger.NoteGap(t, series+"/"+string(day))); err != nil {
		return err
	}
	return errors.Join(t.RaiseNumber(series, string(day), last+gap), t.RaiseNumber(lossCounter, string(day), second))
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

func skipDoubtedNumbers(t *store.Tx, series string, day directory.Date) error {
	doubt, err := store.DoubtOf(t)
	if err != nil || doubt.Day < day {
		return err
	}

	skip, err := store.PassDoubt(t, series+"/"+string(day), doubt.Day.Time().Year())
	if err != nil || skip == 0 {
		return err
	}
	last, err := t.LastNumber(series, string(day))
	if err != nil {
		return err
	}

	return errors.Join(
		t.RaiseNumber(series, string(day), last+skip),
		t.RaiseNumber(skippedCounter(series), string(day), last+skip),
	)
}

// skippedCounter names the counter of the last number that a series has skipped in a [store.Doubt].
func skippedCounter(series string) string { return series + "/skipped" }
