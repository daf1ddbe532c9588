package handover

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
)

// After an undo the former keeper withdraws its copy from all readers, sends it back, and drops it once every page
// is acknowledged. It sends all rows, because the reopened office may have an empty machine.

// returnBooks does so for all books that this office has ceased to keep.
func (g *Giver) returnBooks(ctx context.Context) error {
	offices, fault := g.booksHere()
	for _, office := range offices[1:] {
		fault = errors.Join(fault, g.unlessPageArrived(g.returnBooksOf(ctx, office)))
	}
	return fault
}

func (g *Giver) returnBooksOf(ctx context.Context, office directory.OfficeCode) error {
	var withdrawn bool
	err := g.Store.Update(ctx, func(t *store.Tx) (err error) {
		withdrawn, err = followUndo(g.Env, t, office)
		return err
	})
	if err != nil || !withdrawn {
		return err
	}
	s, err := g.resume(ctx, header{Office: office}, custody.Of(g.Env, office).Keeper())
	if err != nil {
		return err
	}
	sent, err := g.sendBooks(ctx, s, func() error { return nil })
	for done := !s.isTaken(); err == nil && !done; {
		err = g.Store.Update(ctx, func(t *store.Tx) (err error) { done, err = sent.dropSome(t); return err })
	}
	return err
}

// followUndo withdraws an office's books, or shows them again, as the directory says.
func followUndo(here *env.Env, t *store.Tx, office directory.OfficeCode) (withdrawn bool, err error) {
	if withdrawn, err = isUndone(here, t, office); err != nil {
		return false, err
	}

	was, _, err := store.Withdrawn.Get(t, string(office))
	if err != nil || was == withdrawn {
		return withdrawn, err
	}
	return withdrawn, store.Withdrawn.Put(t, string(office), withdrawn)
}

// showKeptBooks shows the withdrawn books that this office keeps again. It comes before their dossiers arrive, because
// the status of a certification follows from its entries.
func (tk *Taker) showKeptBooks(t *store.Tx) error {
	return store.Withdrawn.Each(t, "", "", func(office string, _ bool) (bool, error) {
		_, err := followUndo(tk.Env, t, directory.OfficeCode(office))
		return true, err
	})
}

// isUndone tells whether this office has ceased to keep an office's books. An edition from before the closing, as on
// an old disk, does not name the keeper either. But its term is earlier than that in which the books came.
func isUndone(here *env.Env, t *store.Tx, office directory.OfficeCode) (bool, error) {
	s := custody.Of(here, office)
	c, _, err := custody.Copies.Get(t, string(office))
	return !s.Has(here.Code) && slices.Compare(s.Term, c.Term) >= 0, err
}

// dropSome deletes a part of the copy. A row goes with its mark, so that a crash leaves nothing that looks deleted.
func (b books) dropSome(t *store.Tx) (done bool, err error) {
	b, err = b.reopen(t)
	if err != nil || custody.Of(b.Env, b.office).Has(b.Code) {
		return true, err
	}
	for _, book := range b.names() {
		err := store.BookPlace(book).Each(b.rows, "", func(r store.Stored) (bool, error) {
			return !t.HalfFull(), errors.Join(r.Erase(), marks.Delete(t, b.markName(book, rowID(r.Name))))
		})
		if err != nil || t.HalfFull() {
			return false, err
		}
		err = marks.Each(t, b.marksOf(book), "", func(name string, _ mark) (bool, error) {
			return !t.HalfFull(), marks.Delete(t, name)
		})
		if err != nil || t.HalfFull() {
			return false, err
		}
	}
	if b.changes > 0 {
		err = t.WantRewrite()
	}
	return true, errors.Join(err, custody.Copies.Put(t, string(b.office), custody.Copy{Changes: b.changes + 1}))
}
