package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/replication"
)

// takePage is the [ledger.Reader] of pageTopic. Its receipt wakes the sender's job.
func (tk *Taker) takePage(ctx context.Context, from string, p page) (c ledger.Change, err error) {
	sender := directory.OfficeCode(from)
	if err := tk.admit(sender, p.Header); err != nil {
		return c, err
	}
	switch {
	case len(p.Rows)+len(p.Items) > pageRows:
		err = message.Refuse("the page has too many rows", nil)
	case p.Header.Joined:
		c.Extra, err = tk.takeJoined(p)
	default:
		c.Extra, err = tk.takeRows(sender, p)
	}
	if err != nil {
		return c, err
	}
	c.Outcome = replication.TakenOver
	c.Also(func(t *store.Tx) error { _, err := tk.noteArrival(t, sender, p.Header, true); return err })
	return c, ledger.StoreFiles(ctx, p.Files)
}

// progress answers progressTopic.
func (tk *Taker) progress(ctx context.Context, from string, h header) (pages int, err error) {
	sender := directory.OfficeCode(from)
	if err := tk.admit(sender, h); err != nil {
		return 0, directory.Errorf("hand over", directory.Conflict, "%v", err)
	}
	err = tk.Store.Update(ctx, func(t *store.Tx) error {
		a, err := tk.noteArrival(t, sender, h, false)
		if a.Shipment == h.Shipment {
			pages = a.Pages
		}
		return err
	})
	return pages, err
}

// isWhole answers [custody.WholeTopic].
func (tk *Taker) isWhole(_ context.Context, _ string, office directory.OfficeCode) (bool, error) {
	return lifecycle.View(tk.Store, func(t *store.Tx) (bool, error) {
		return custody.IsWhole(tk.Env, t, office)
	})
}

// admit tells why a sender's pages cannot be taken. That is no refusal, since a later edition may allow them.
func (tk *Taker) admit(sender directory.OfficeCode, h header) error {
	if h.Joined && h.Office == sender {
		return tk.takesOverFrom(string(sender))
	}
	s := custody.Of(tk.Env, h.Office)
	var allowed bool
	switch slices.Compare(h.Term, s.Term) {
	case 0:
		allowed = s.Keeper() == tk.Code
	case -1: // it was under way at a closing or an undo, and is handed on
		allowed = tk.mayHave(s, tk.Code)
	}
	if h.Joined || !allowed || !tk.mayHave(s, sender) {
		return fmt.Errorf("edition %d does not say that office %s hands the books of %.40s to this one",
			tk.Directory.Number(), sender, h.Office)
	}
	return nil
}

// mayHave tells whether an office is part of a succession, or may have been before an undo.
func (tk *Taker) mayHave(s custody.Succession, office directory.OfficeCode) bool {
	for _, code := range s.Offices {
		f, _ := tk.Directory.Office(code)
		for _, former := range f.FormerSuccessors("") {
			next, _ := tk.Directory.Office(former)
			if former == office || tk.Routes.TookOver(next, office) {
				return true
			}
		}
	}
	return s.Has(office)
}

// noteArrival records how far a shipment has come. A repeated question writes nothing.
func (tk *Taker) noteArrival(
	t *store.Tx, sender directory.OfficeCode, h header, withPage bool,
) (custody.Arrival, error) {
	c, _, err := custody.Copies.Get(t, string(h.Office))
	before := c.Books[sender]
	if h.Joined {
		before = c.Joined
	}
	a := h.noteIn(before, withPage)
	if err != nil || !withPage && reflect.DeepEqual(a, before) {
		return a, err
	}
	if h.Joined {
		c.Joined = a
		return a, custody.Copies.Put(t, string(h.Office), c)
	}
	if c.Books == nil {
		c.Books = map[directory.OfficeCode]custody.Arrival{}
	}
	c.Books[sender] = a
	c.Term = laterTerm(c.Term, h.Term)
	if withPage {
		c.Changes++
	}
	_, err = followUndo(tk.Env, t, h.Office)
	err = errors.Join(err, custody.Copies.Put(t, string(h.Office), c))
	if err != nil || !a.IsComplete() {
		return a, err
	}
	return a, tk.restoreDeposits(t, h.Office)
}

// restoreDeposits applies what this office has forbidden in books that have arrived. After a loss of data, a strike
// can come back from the directory before its entry comes back from the other office.
func (tk *Taker) restoreDeposits(t *store.Tx, office directory.OfficeCode) error {
	if whole, err := custody.IsWhole(tk.Env, t, office); err != nil || !whole {
		return err
	}
	return store.DepositsOf(t).EachFact(func(f store.Fact) error {
		table, _ := tk.LifeCycles.OfFact(f)
		writer := cmp.Or(directory.OfficeCode(f.Office), tk.Code)
		if writer != office || table.Merger.Kind != lifecycle.MergerReadOnly {
			return nil
		}
		return table.Loss.Restore(t.Inherited(f.Office), string(f.Name), f.Value)
	})
}
