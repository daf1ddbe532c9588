package certification

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// auditNumbers finds gaps, numbers that two dossiers bear, and dossiers that two offices have numbered.
func (b *Books) auditNumbers(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	period, err := finding.Days(b.Env, scope, lifecycle.Book(tallies))
	if err != nil {
		return err
	}
	err = finding.InBooks(b.Env, func(t *store.Tx) error {
		err := b.auditDoubled(t, f)
		for year := period.From.Time().Year(); year <= period.To.Time().Year(); year++ {
			for _, book := range certentry.Books() {
				err = errors.Join(err, auditGaps(t, certentry.Series{Year: year, Book: book}, period.From, f))
			}
		}
		return err
	})
	if err != nil || b.HasClosed() {
		return err
	}
	wording := b.Wording(b.Today())
	return finding.ByDossier(b.Env, scope, func(t *store.Tx, row store.Row) error {
		kind, certifies := wording.KindOf(row.Procedure)
		if !certifies || row.Grave != nil || row.Root != string(b.Code) {
			return nil
		}
		return errors.Join(b.auditNotes(t, row, kind.Book(), f), b.auditCase(t, row, f))
	})
}

func auditGaps(t *store.Tx, s certentry.Series, since directory.Date, f *consistency.Findings) error {
	gaps, err := numbers.Audit(t, seriesOf(s), since, func(e numbering.Entry[certentry.Entry]) bool {
		f.Compared++
		return e.Of.Typed
	})
	if err != nil {
		return err
	}
	for _, gap := range gaps {
		f.Add(seriesDifference(t, "differs.gap", s, max(since, seriesOf(s).FirstDay()), gap.Numbers()))
	}
	return nil
}

// auditDoubled lists what [Books.Witness] has found. Only the office that wrote a book can check that.
func (b *Books) auditDoubled(t *store.Tx, f *consistency.Findings) error {
	if t.InheritedFrom() != "" {
		return nil
	}
	all, err := listed(t, doubled, "", MaxListed)
	for _, e := range all {
		d := b.entryDifference(t, "differs.number_twice", e)
		d.Remedy = i18n.Both("certify.doubled_help")
		f.Add(d)
	}
	return err
}

// auditNotes holds the numbers in a dossier's signed events against the book. A dossier can come back after a loss
// that has taken its entries.
func (b *Books) auditNotes(t *store.Tx, row store.Row, book certentry.Book, f *consistency.Findings) error {
	chain, _, err := ledger.ReadChain(t, row.Chain)
	for _, signed := range chain {
		v := signed.Event
		if v.Kind != action.Served {
			continue
		}
		books := t
		if v.Office != string(b.Code) {
			books = t.Inherited(v.Office)
		}
		s := certentry.Series{Year: finding.Day(v.At).Time().Year(), Book: book}
		for note := range strings.SplitSeq(dossier.FactsOf(v).Note, "; ") {
			e, err := find(books, certentry.Ref{Series: s, Number: certentry.NumberIn(note)})
			switch {
			case errors.Is(err, ErrNoEntry):
			case err != nil:
				return err
			case e.Chain == row.Chain || e.Void() != nil || e.Doubled != 0 || e.Typed:
			case strings.HasSuffix(note, b.NumberOf(e)):
				d := b.entryDifference(books, "differs.number_twice", e)
				d.Records = append(d.Records, row.Code)
				d.Chain = row.Chain
				d.Remedy = i18n.Both("differs.do.strike")
				f.Add(d)
			}
		}
	}
	return err
}

// auditCase finds the entries of this office for a dossier that a former one had numbered.
func (b *Books) auditCase(t *store.Tx, row store.Row, f *consistency.Findings) error {
	entries, err := EntriesOf(t, row.Chain)
	holding := certentry.Holding(entries)
	former := slices.IndexFunc(holding, func(e certentry.Entry) bool { return e.From != "" })
	own := slices.IndexFunc(holding, func(e certentry.Entry) bool { return e.From == "" })
	if former >= 0 && own >= 0 {
		d := b.entryDifference(t, "differs.numbered_again", holding[own])
		d.Records = append(d.Records, b.NumberOf(holding[former]))
		d.Chain = row.Chain
		d.Remedy = i18n.Both("differs.do.strike_later")
		f.Add(d)
	}
	return err
}
