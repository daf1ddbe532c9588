package reconcile

import (
	"context"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
)

// People pay by the slip that they hold, so money still reaches the account of an office that has closed. Its node
// passes each such notice to the office that has the dossier.

// PassedTopic is that of the message, whose body is a [Notice].
const PassedTopic = "credit/passed"

// passOn passes on a credit whose dossier a successor has acknowledged. It is false for any other.
func (cs *Service) passOn(ctx context.Context, c Credit) (bool, error) {
	codes := cs.named(c.Notice)
	if !cs.HasClosed() || len(c.Uses) > 0 || len(codes) != 1 {
		return false, nil
	}
	here := string(cs.Code)
	row, err := cs.Ledger.RowByCode("pay", codes[0], func(r store.Row) bool {
		return r.Root != here && cs.Routes.SpeaksFor(r.Root, here)
	})
	if c := directory.CodeOf(err); c == directory.NotFound || c == directory.Invalid {
		return false, nil // match says why it is not booked
	}
	if err != nil {
		return false, err
	}
	c.SettledBy, c.Reason = i18n.VI.T("role.system"), "→ "+cs.Ref(row.Root, cs.Today()).Name.VI
	change := ledger.Change{Extra: c.put}
	if err = cs.Post.Send(ctx, &change, row.Root, PassedTopic, ledger.ForRoot(row.Chain, c.Notice)); err == nil {
		_, err = cs.Post.Commit(ctx, change)
	}
	return true, err
}

// TakePassed is the [ledger.Reader] of PassedTopic.
func (cs *Service) TakePassed(ctx context.Context, from string, n Notice) (ledger.Change, error) {
	if !cs.IsClosed(directory.OfficeCode(from)) || !cs.Routes.SpeaksFor(string(cs.Code), from) || n.ID == "" {
		return ledger.Change{}, message.Refuse("only an office that this one took over passes on a transfer", nil)
	}
	return cs.Arrive(ctx, n)
}

// booksOf returns the books that have a credit: the own ones, unless only inherited ones have it.
func booksOf(t *store.Tx, name string) *store.Tx {
	all, _ := t.WithInherited() // whoever reads the credit meets the error
	for _, books := range all {
		if _, kept, err := credits.Get(books, name); kept || err != nil {
			return books
		}
	}
	return t
}

// find returns a credit of the own or inherited books, and those books.
func (cs *Service) find(name string) (c Credit, in payment.Books, err error) {
	err = cs.Store.View(func(t *store.Tx) error {
		in = cs.Till.Books(directory.OfficeCode(booksOf(t, name).InheritedFrom()))
		return nil
	})
	if err == nil {
		c, err = get(in, name)
	}
	return c, in, err
}

// isSettledElsewhere tells whether an inherited credit is open at a closed office's node that still runs. That node
// may pass it on or give it back. One whose payment was taken back belongs where the dossiers are.
func isSettledElsewhere(c Credit, in payment.Books) bool {
	return c.Open() && !in.AreWritable() && c.Why != takenBack().Message
}
