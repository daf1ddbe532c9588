package certification

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification/formula"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// Inherited lists the closed offices whose books are kept here.
func (b *Books) Inherited() ([]directory.OfficeCode, error) { return numbers.Inherited(b.Env) }

// Of returns the books of one of those, or this office's own for "". In inherited books entries are only read and
// struck out, by this office's rights. It fails with [numbering.ErrNotInherited].
func (b *Books) Of(office directory.OfficeCode) (_ *Books, err error) {
	chosen := *b
	chosen.from, err = numbers.Choose(b.Env, office)
	return &chosen, err
}

// From is the closed office that wrote these books, "" for this one.
func (b *Books) From() directory.OfficeCode { return b.from }

func (b *Books) read(fn func(*store.Tx) error) error {
	return b.Store.View(func(t *store.Tx) error { return fn(t.Inherited(string(b.from))) })
}

// eachOffice calls fn with this office's books, and with those that it has inherited.
func eachOffice(t *store.Tx, fn func(*store.Tx) error) error {
	all, err := t.WithInherited()
	for _, books := range all {
		if err := fn(books); err != nil {
			return err
		}
	}
	return err
}

// writer is the office that wrote the books of a transaction.
func (b *Books) writer(t *store.Tx) directory.OfficeCode {
	return cmp.Or(directory.OfficeCode(t.InheritedFrom()), b.Code)
}

func (b *Books) isKeeper(office directory.OfficeCode) bool {
	return custody.Of(b.Env, office).Keeper() == b.Code
}

// wasMerged tells whether an office has or had a successor.
func (b *Books) wasMerged(office directory.OfficeCode) bool {
	s := custody.Of(b.Env, office)
	return len(s.Offices) > 1 || s.Term[0] > 0
}

var errArriving error = directory.Errorf("inherited books", directory.NoLeader, "they have not all arrived")

// awaits tells whether rows of an office's books are still to come here.
func (b *Books) awaits(t *store.Tx, office directory.OfficeCode) (bool, error) {
	whole, err := custody.IsWhole(b.Env, t, office)
	return !whole && b.isKeeper(office) && !b.Routes.IsGone(string(office)), err
}

// Arrivals is a text that changes whenever a hand-over brings rows, or an undo takes them.
func Arrivals(t *store.Tx) (stamp string, err error) {
	err = eachOffice(t, func(t *store.Tx) error {
		stamp += t.InheritedFrom() + " "
		return nil
	})
	if err != nil {
		return "", err
	}
	err = custody.Copies.Each(t, "", "", func(office string, c custody.Copy) (bool, error) {
		stamp += fmt.Sprintf("%s:%d ", office, c.Changes)
		return true, nil
	})
	return stamp, err
}

// unsigned names the entries that wait for a signer. A keeper cannot sign them.
func unsigned(t *store.Tx) ([]directory.Text, error) {
	const named = 10
	if t.InheritedFrom() != "" {
		return nil, nil
	}
	var first []certentry.Ref
	n := 0
	err := piles.Each(t, "", "", func(_ string, r certentry.Ref) (bool, error) {
		n++
		if n <= named {
			first = append(first, r)
		}
		return true, nil
	})
	if n == 0 {
		return nil, err
	}
	words := func(l i18n.Lang) string {
		var names []string
		for _, r := range first {
			names = append(names, l.T("certify.left_entry", SeriesName(l, r.Series), certentry.Digits(r.Number)))
		}
		if n > named {
			names = append(names, "…")
		}
		return l.T("certify.left_unsigned", n, strings.Join(names, "; "))
	}
	return []directory.Text{i18n.BothFrom(words)}, err
}

// remindToClose names last year's books that are not closed.
func (b *Books) remindToClose(t *store.Tx) ([]directory.Text, error) {
	all, err := b.unclosed(t)
	if len(all) == 0 {
		return nil, err
	}
	words := func(l i18n.Lang) string {
		var names []string
		for _, s := range all {
			names = append(names, SeriesName(l, s))
		}
		return l.T("certify.left_unclosed", strings.Join(names, "; "))
	}
	return []directory.Text{i18n.BothFrom(words)}, nil
}

// SeriesName names a book of one year.
func SeriesName(l i18n.Lang, s certentry.Series) string {
	return l.T("certify.series", l.T("certify.book."+string(s.Book)), s.Year)
}

// entryArrived recalls a copy that another office has struck out, for this one is asked whether it holds. The rows of
// a dossier's entries come in any order, so it is counted again after each.
func (b *Books) entryArrived(t *store.Tx, book store.Place, name string) error {
	switch book {
	case lifecycle.Book(remarks):
		return errors.Join(b.remarkArrived(t, name), b.recountByName(t, name))
	case entriesPlace():
		return book.Each(t, name, func(row store.Stored) (bool, error) {
			e, err := store.Decode[numbering.Entry[certentry.Entry]](row)
			if err != nil || row.Name != name {
				return false, err
			}
			if e.Of.Struck != nil {
				err = b.recall(t, e.Of, store.Recalls.Issue)
			}
			return false, errors.Join(err, b.Ledger.Recount(t, e.Of.Chain))
		})
	}
	return nil
}

// recountByName counts the dossier again with whose id the name of a row begins.
func (b *Books) recountByName(t *store.Tx, name string) error {
	chain, err := digest.Parse(name[:min(len(name), 2*digest.Size)])
	if err != nil {
		return nil // the row belongs to no dossier
	}
	return b.Ledger.Recount(t, chain)
}

// ProcedureOf is the procedure of an entry, also where its dossier is not here. It is zero where none is known.
func ProcedureOf(here *env.Env, t *store.Tx, wordings *formula.Cache, e certentry.Entry) directory.Procedure {
	row, _ := t.Rows().Get(e.Chain) // that of a destroyed dossier comes with an error
	if p, ok := here.Catalogue.Procedure(row.Procedure, row.ProcVersion); ok {
		return p
	}
	for _, code := range wordings.On(here.Catalogue, e.Day()).Kinds[e.Kind].Procedures {
		if p, ok := here.Catalogue.Current(code, e.Day()); ok {
			return p
		}
	}
	return directory.Procedure{}
}
