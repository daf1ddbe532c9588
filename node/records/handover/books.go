package handover

import (
	"context"
	"errors"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// One rule moves the books: a node that has an office's books, and is not their keeper, sends them to the keeper.
// It covers a closing, a keeper that closes, and an undo.

// booksHere lists the offices whose books this node has, its own first.
func (g *Giver) booksHere() ([]directory.OfficeCode, error) {
	all := []directory.OfficeCode{g.Code}
	err := lifecycle.Each(g.Store, custody.Copies, "", func(office string, c custody.Copy) (bool, error) {
		if office != string(g.Code) && len(c.Books) > 0 {
			all = append(all, directory.OfficeCode(office))
		}
		return true, nil
	})
	return all, err
}

// giveRecords sends a closed office's books to their keeper, and its Joined rows to every successor.
func (r round) giveRecords(ctx context.Context) error {
	offices, fault := r.booksHere()
	fault = errors.Join(fault, r.extract(ctx))
	for _, office := range offices {
		if s := custody.Of(r.Env, office); s.Has(r.Code) && s.Keeper() != r.Code {
			fault = errors.Join(fault, r.giveBooks(ctx, office, s.Keeper()))
		}
	}
	for _, to := range r.receivers() {
		fault = errors.Join(fault, r.giveJoined(ctx, to))
	}
	return fault
}

func (r round) giveBooks(ctx context.Context, office, to directory.OfficeCode) error {
	s, err := r.resume(ctx, header{Office: office}, to)
	if err != nil {
		return err
	}
	_, err = r.sendBooks(ctx, s, func() error { _, err := r.closingFor(ctx, to); return err })
	if err != nil || !s.isTaken() {
		return r.unlessPageArrived(err)
	}
	return r.confirm(ctx, s)
}

func (g *Giver) unlessPageArrived(err error) error {
	if errors.Is(err, errPageArrived) {
		g.Wake()
		return nil
	}
	return err
}

// sendBooks sends pages until the window is full or nothing is left. It returns the books as it has last read them.
func (g *Giver) sendBooks(ctx context.Context, s *shipment, ready func() error) (books, error) {
	for s.hasRoom() {
		unfinished := s.Header.Number > 0 && !s.Header.Last
		next, err := g.nextPage(ctx, s)
		if err != nil {
			return books{}, err
		}
		switch {
		case len(next.page.Rows) > 0 || unfinished:
			if err = ready(); err == nil {
				err = g.sendScanned(ctx, next)
			}
		case next.moved:
			err = g.save(ctx, s)
		}
		// A crash here leaves the cursor behind the last page that was sent.
		if err != nil || s.Header.Last {
			return next.books, err
		}
	}
	return books{}, nil
}

func (g *Giver) nextPage(ctx context.Context, s *shipment) (*scan, error) {
	next := &scan{shipment: s, mayLackRows: g.Store.Care().MayLackRows(), moved: !s.Header.Last}
	err := g.Store.View(func(t *store.Tx) (err error) {
		if next.books, err = openBooks(g.Env, t, s.Header.Office); err != nil {
			return err
		}
		if s.Header.Whole, err = custody.IsWhole(g.Env, t, s.Header.Office); err != nil {
			return err
		}
		return next.fill(ctx)
	})
	s.Header.Whole = s.Header.Whole && len(s.Damaged) == 0
	s.Header.Last = !next.page.isFull()
	return next, err
}

func (g *Giver) sendScanned(ctx context.Context, s *scan) error {
	err := g.sendPage(ctx, s.shipment, s.page, ledger.Change{Extra: s.markSent})
	if directory.CodeOf(err) == directory.Conflict { // that is how a commit reports it
		return errPageArrived
	}
	return err
}
