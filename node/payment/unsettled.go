package payment

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Clearance is a leader's statement that all cash up to a day is accounted for outside the node. It serves an office
// that closes its cash on paper, or whose cashier has left. Keys are append only.
type Clearance struct {
	Through directory.Date      `cbor:"1,keyasint"`
	Reason  string              `cbor:"2,keyasint"`
	Account directory.AccountID `cbor:"3,keyasint"`
	By      string              `cbor:"4,keyasint"`
	At      int64               `cbor:"5,keyasint"` // Unix milliseconds
}

// Clear records a [Clearance] of past days, unless one covers them. A refusal is a *dossier.Rule.
func (b Books) Clear(ctx context.Context, actor directory.Account, through directory.Date, reason string) error {
	tl := b.till
	switch {
	case !tl.Rights.Leads(actor) || !b.AreHere():
		return directory.Errorf("clear cash", directory.Denied, "only for a signatory or admin who keeps these books")
	case through.Validate() != nil || through >= tl.Today():
		return label.Refusal(dossier.RuleSettled, "cash.clear_past")
	case reason == "" || len(reason) > dossier.MaxNote:
		return label.Refusal(dossier.RuleReason, "cash.clear_why")
	}
	return tl.Store.Update(ctx, func(t *store.Tx) error {
		t = t.Inherited(b.former)
		if old, err := clearanceOf(t, through); err != nil || old.At > 0 {
			return err
		}
		return clearances.Put(t, string(through), Clearance{through, reason, actor.ID, actor.Name, tl.Now().UnixMilli()})
	})
}

// Clearance returns the one that covers a day, zero if there is none.
func (b Books) Clearance(day directory.Date) (Clearance, error) {
	return lifecycle.View(b, func(t *store.Tx) (Clearance, error) { return clearanceOf(t, day) })
}

func clearanceOf(t *store.Tx, day directory.Date) (first Clearance, err error) {
	err = clearances.Each(t, "", string(day), func(_ string, c Clearance) (bool, error) {
		first = c
		return false, nil
	})
	return first, err
}

// closedEvents caches the entries of closings, by office and day.
type closedEvents map[string]map[digest.Digest]bool

// covers tells whether a closing or a clearance accounts for an event.
func (c closedEvents) covers(t *store.Tx, day directory.Date, event digest.Digest) (bool, error) {
	name := t.InheritedFrom() + "/" + string(day)
	if c[name] == nil {
		all, err := closingsOf(t, string(day))
		if ledger.UnlessDamaged(err) != nil {
			return false, err
		}
		const mostDays = 1000
		if len(c) == mostDays {
			clear(c)
		}
		c[name] = eventsIn(all)
	}
	if c[name][event] {
		return true, nil
	}
	cleared, err := clearanceOf(t, day)
	return cleared.At > 0, err
}

// ClosedCash tells whether a closing or a clearance accounts for a payment or refund of a day, in the books of t.
type ClosedCash = func(t *store.Tx, day directory.Date, event digest.Digest) (bool, error)

// NewClosedCash returns a [ClosedCash] that reads the closings of each day once.
func NewClosedCash() ClosedCash { return closedEvents{}.covers }

// cashHold holds the dossiers whose cash is not closed in the books that are here.
func (tl *Service) cashHold(t *store.Tx) (lifecycle.Held, error) {
	closed := closedEvents{}
	return func(r store.Row) (bool, error) {
		if bill, err := ledger.RowBill(r); err != nil || bill == nil {
			return false, err
		}
		all, err := tl.extractsFrom(t, r)
		for office, x := range all {
			books := tl.Books(directory.OfficeCode(office))
			for _, b := range x.Bookings {
				if b.Paid.Means != dossier.Cash || b.Cashier == "" || !books.AreHere() {
					continue
				}
				if covered, err := closed.covers(t.Inherited(books.former), b.day(), b.Event); !covered {
					return true, err
				}
			}
		}
		return false, ledger.UnlessGone(err)
	}, nil
}

// openCash lists the own cash of a period that is not closed.
func (tl *Service) openCash(t *store.Tx, from, to directory.Date) (open []Taking, _ error) {
	if cleared, err := clearanceOf(t, to); err != nil || cleared.At > 0 {
		return nil, err
	}
	all, _, err := tl.Books("").takingsIn(t, from, to, anyRow)
	closed := closedEvents{}
	for _, x := range all {
		covered, err := closed.covers(t, directory.DateOf(x.At), x.Event)
		if err != nil {
			return nil, err
		}
		if x.Means == dossier.Cash && !covered {
			open = append(open, x)
		}
	}
	return open, ledger.UnlessDamaged(err)
}

const (
	uncheckedName                = "cash" // all cash before this day is closed
	firstDay      directory.Date = "2020-01-01"
)

func (tl *Service) monthAgo() directory.Date { return tl.Today().AddDays(1 - MaxTakingDays) }

// oldestOpenCash finds the first month with open cash before the last one. All cash before from is closed.
func (tl *Service) oldestOpenCash(ctx context.Context, t *store.Tx) (from directory.Date, open []Taking, err error) {
	from, _, err = progress.Get(t, uncheckedName)
	end := tl.monthAgo()
	for from = max(from, firstDay); err == nil && from < end; err = ctx.Err() {
		next := min(from.AddDays(MaxTakingDays), end)
		open, err = tl.openCash(t, from, next.AddDays(-1))
		if err != nil || len(open) > 0 {
			break
		}
		from = next
	}
	return from, open, err
}

// checkCash notes how far all cash is closed, so that the page of a hand-over need not read those dossiers.
func (tl *Service) checkCash(ctx context.Context) error {
	var from directory.Date
	err := tl.Store.View(func(t *store.Tx) (err error) {
		from, _, err = tl.oldestOpenCash(ctx, t)
		return err
	})
	if err = errors.Join(err, tl.Clock.Ready()); err != nil {
		return err
	}
	return lifecycle.Put(ctx, tl.Store, progress, uncheckedName, from)
}

// unsettledCash names the open cash of the oldest month that has any, and of the last one.
func (tl *Service) unsettledCash(t *store.Tx) (all []directory.Text, _ error) {
	_, oldest, errOldest := tl.oldestOpenCash(context.Background(), t)
	recent, err := tl.openCash(t, tl.monthAgo(), tl.Today())
	for _, open := range [][]Taking{oldest, recent} {
		if len(open) == 0 {
			continue
		}
		var sum int64
		for _, x := range open {
			sum += x.Sum
		}
		words := func(l i18n.Lang) string {
			return l.T("cash.unsettled", l.Number(sum), l.Date(open[0].At), l.Date(open[len(open)-1].At))
		}
		all = append(all, i18n.BothFrom(words))
	}
	return all, errors.Join(errOldest, err)
}

func unsettledReceipts(t *store.Tx) (all []directory.Text, _ error) {
	for _, waiting := range []struct {
		book store.Place
		key  string
	}{
		{lifecycle.Book(unsigned), "bl.left_unsigned"},
		{lifecycle.Book(unreported), "bl.left_unreported"},
		{lifecycle.Book(unsent), "bl.left_unsent"},
		{lifecycle.Book(queue), "bl.left_queued"},
	} {
		n, err := waiting.book.Count(t)
		if err != nil {
			return nil, err
		}
		all = append(all, counted(waiting.key, n)...)
	}
	return all, nil
}

func (tl *Service) unsettledExtracts(t *store.Tx) ([]directory.Text, error) {
	left, err := tl.unextracted(t)
	return counted("takings.left", len(left)), err
}

func counted(key string, n int) []directory.Text {
	if n == 0 {
		return nil
	}
	return []directory.Text{i18n.Both(key, n)}
}
