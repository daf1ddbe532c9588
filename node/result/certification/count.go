package certification

import (
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/numbering"
)

// Part is what a book has of a period within one month.
type Part struct {
	directory.Period
	certentry.Tally
}

// Parts are the months of a period, the earliest first.
type Parts []Part

// Sum is the tally of the period.
func (all Parts) Sum() (sum certentry.Tally) {
	for _, p := range all {
		sum = sum.Plus(p.Tally)
	}
	return sum
}

// Count counts a book in a period, which has both its days. It names nobody, so it asks for no right.
func (b *Books) Count(book certentry.Book, p directory.Period) (out Parts, err error) {
	err = b.read(func(t *store.Tx) error { out, err = count(t, book, p); return err })
	return out, err
}

// count takes whole months from their tallies, and reads the entries of the others.
func count(t *store.Tx, book certentry.Book, p directory.Period) (out Parts, err error) {
	for day := p.From; day <= p.To && err == nil; {
		at := day.Time()
		last := directory.DateOf(time.Date(at.Year(), at.Month()+1, 0, 0, 0, 0, 0, directory.Zone))
		part := Part{From: day, To: min(last, p.To)}
		if at.Day() == 1 && part.To == last {
			part.Tally, err = tallyOf(t, tallyKey(certentry.Series{Year: at.Year(), Book: book}, int(at.Month())))
		} else {
			err = eachOf(t, book, part.Period, func(e certentry.Entry) { part.Tally = part.Plus(certentry.TallyOf(e)) })
		}
		if out = append(out, part); part.To == p.To {
			break
		}
		day = last.AddDays(1)
	}
	return out, err
}

// eachOf visits the entries of some days of one month.
func eachOf(t *store.Tx, book certentry.Book, days directory.Period, visit func(certentry.Entry)) error {
	at := days.From.Time()
	s := certentry.Series{Year: at.Year(), Book: book}
	month, _, err := tallies.Get(t, tallyKey(s, int(at.Month())))
	if err != nil || month.Last == 0 {
		return err
	}
	return numbers.Each(t, seriesOf(s), month.First, func(e numbering.Entry[certentry.Entry]) (bool, error) {
		if days.Contains(e.Of.Day()) {
			visit(e.Of)
		}
		return e.Number < month.Last, nil
	})
}

// Counted lists the entries that hold of what [Books.Count] has returned: n of them, after the first skip.
func (b *Books) Counted(
	actor directory.Account, book certentry.Book, parts Parts, skip, n int,
) (out []certentry.Entry, err error) {
	take := func(e certentry.Entry) {
		if e.Struck != nil {
			return
		}
		if skip--; skip < 0 && len(out) < n {
			out = append(out, e)
		}
	}
	err = b.view(actor, func(t *store.Tx) error {
		for _, part := range parts {
			if skip >= int(part.Entries) || len(out) == n {
				skip -= int(part.Entries)
			} else if err := eachOf(t, book, part.Period, take); err != nil {
				return err
			}
		}
		for i, e := range out {
			if out[i], err = complete(t, e); err != nil {
				return err
			}
		}
		return nil
	})
	return out, err
}

// Gap is a time of which a book does not have all certifications. The run has its cause, and its numbers where those
// are known.
type Gap struct {
	directory.Period
	Run numbering.Run
}

// Gaps tells for which days of a period a count may be too low: the book was on paper, or has lost entries.
func (b *Books) Gaps(book certentry.Book, p directory.Period) (out []Gap, err error) {
	p.To = min(p.To, b.Today())
	err = b.read(func(t *store.Tx) error {
		until, err := onPaperUntil(t, book, p)
		out = []Gap{{directory.Period{From: p.From, To: until}, numbering.Run{Cause: numbering.Paper}}}
		for year := p.From.Time().Year(); year <= p.To.Time().Year() && err == nil; year++ {
			var more []Gap
			more, err = b.gapsOf(t, certentry.Series{Year: year, Book: book})
			out = append(out, more...)
		}
		return err
	})
	for i, g := range out {
		out[i].Period = directory.Period{From: max(g.From, p.From), To: min(g.To, p.To)}
	}
	return slices.DeleteFunc(out, func(g Gap) bool { return g.To < g.From }), err
}

// onPaperUntil is the day on which a book took over from paper. A book that began at 01 here was not on paper in that
// year.
func onPaperUntil(t *store.Tx, book certentry.Book, p directory.Period) (directory.Date, error) {
	since, isOpen, err := opened.Get(t, string(book))
	if err != nil || !isOpen {
		return p.To, err
	}
	day := directory.DateOf(env.Millis(since))
	s := certentry.Series{Year: day.Time().Year(), Book: book}
	last, _, errLast := numbers.Last(t, seriesOf(s))
	first, found, err := numbers.Find(t, seriesOf(s), 1, "")
	if last == 0 || found && !first.Of.Typed {
		day = day.AddDays(-day.Time().YearDay())
	}
	return day, errors.Join(errLast, err)
}

// gapsOf dates what a series has passed over since its book was opened: from the entry before a run until somebody
// named its end.
func (b *Books) gapsOf(t *store.Tx, s certentry.Series) (out []Gap, err error) {
	since, isOpen, errOpen := opened.Get(t, string(s.Book))
	runs, err := passedOver(t, s)
	if err = errors.Join(errOpen, err); err != nil || !isOpen {
		return nil, err
	}
	for _, r := range runs {
		if r.Cause == numbering.Paper && r.At <= since {
			continue
		}
		before, found, err := entryBelow(t, s, r.First)
		if err != nil {
			return nil, err
		}
		g := Gap{directory.Period{From: directory.DateOf(newYear(s.Year)), To: b.Today()}, r}
		if found {
			g.From = before.Day()
		}
		if r.At > 0 {
			g.To = directory.DateOf(env.Millis(r.At))
		}
		g.To = min(g.To, directory.DateOf(newYear(s.Year+1)).AddDays(-1))
		out = append(out, g)
	}
	return out, nil
}

func newYear(year int) time.Time { return time.Date(year, time.January, 1, 0, 0, 0, 0, directory.Zone) }

// PassedOver lists the runs of a series that are in a paper book, or were lost. One without a time is a loss whose
// last number nobody has named yet.
func (b *Books) PassedOver(s certentry.Series) (out []numbering.Run, err error) {
	err = b.read(func(t *store.Tx) error { out, err = passedOver(t, s); return err })
	return out, err
}

func passedOver(t *store.Tx, s certentry.Series) ([]numbering.Run, error) {
	_, safe, errLast := numbers.Last(t, seriesOf(s))
	runs, err := numbers.Runs(t, seriesOf(s), 1, safe) // those between two with a cause have entries
	counted := func(r numbering.Run) bool { return r.Cause == numbering.Elsewhere || r.Cause == numbering.Destroyed }

	var out []numbering.Run
	for _, r := range slices.DeleteFunc(runs, counted) {
		parts := []numbering.Run{r}
		if r.Cause.IsLoss() && err == nil {
			parts, err = numbers.Unentered(t, seriesOf(s), r)
		}
		out = append(out, parts...)
	}
	return out, errors.Join(errLast, err)
}
