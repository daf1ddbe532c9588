package complaint

import (
	"context"
	"strings"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// latest returns the last version of a case, and the books that have it, own or inherited; nil if none has.
func latest(t *store.Tx, code string) (c Case, in *store.Tx, _ error) {
	all, err := t.WithInherited()
	for _, books := range all {
		other, _, err := cases.Get(books, idOf(code).String())
		if err != nil {
			return c, nil, err
		}
		if Compare(other, c) > 0 {
			c, in = other, books
		}
	}
	return c, in, err
}

// isLatest tells whether a transaction's books have the version of a case that counts.
func isLatest(t *store.Tx, code string) (bool, error) {
	_, in, err := latest(t, code)
	return in != nil && in.InheritedFrom() == t.InheritedFrom(), err
}

// loadLatest is [Register.load] with the inherited cases.
func (r *Register) loadLatest(code string) (c Case, err error) {
	err = r.Store.View(func(t *store.Tx) (err error) { c, _, err = latest(t, code); return err })
	if err == nil && c.Code == "" {
		err = errNoCase
	}
	return c, err
}

// loadInherited returns a case that ended at a closed office whose books are kept here.
func (r *Register) loadInherited(code string) (found Case, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		all, err := t.WithInherited()
		if err != nil {
			return err
		}
		for _, books := range all[1:] {
			c, known, err := cases.Get(books, idOf(code).String())
			if err != nil || known && c.Holder() == books.InheritedFrom() {
				found = c
				return err
			}
		}
		return errNoCase
	})
	return found, err
}

// inherited lists the cases that came to such offices from one day to another, and ended there.
func (r *Register) inherited(from, to directory.Date) (out []Case, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		all, err := t.WithInherited()
		for i := 1; err == nil && i < len(all); i++ {
			err = byArrival.Each(all[i], "", string(from), func(name, code string) (bool, error) {
				if name >= string(to.AddDays(1)) {
					return false, nil
				}
				c, in, err := latest(t, code)
				isTheirs := in != nil && c.Holder() == all[i].InheritedFrom()
				if isTheirs && strings.HasPrefix(name, string(dayOf(c.Arrival()))) {
					out = append(out, c)
				}
				return true, err
			})
		}
		return err
	})
	return out, err
}

// ask asks an office for a case. If it has closed and gives no answer, the keeper of its books is asked.
func (r *Register) ask(ctx context.Context, office, code string) (Case, error) {
	from := func(to string) (Case, error) {
		if to == string(r.Code) {
			return r.Show(ctx, to, code)
		}
		return peer.Call[Case](ctx, r.Asker, to, ShowTopic, code)
	}
	first := r.Routes.Addressee(office)
	c, err := from(first)
	keeper := string(custody.Of(r.Env, directory.OfficeCode(office)).Keeper())
	if err == nil || keeper == first {
		return c, err
	}
	if kept, fault := from(keeper); fault == nil {
		return kept, nil
	}
	return c, err
}

// addToInherited adds a sender's word to a case that has ended at a closed office. A repeat changes nothing.
func addToInherited(w Word) ledger.Change {
	return ledger.Change{Extra: func(t *store.Tx) error {
		c, in, err := latest(t, w.Code)
		if in == nil || w.isIn(c) {
			return err
		}
		e := w.entry(c)
		e.Due = c.Due().Unix()
		if next, refused := c.with(e); refused == nil {
			return cases.Put(in, c.ID().String(), next)
		}
		return nil
	}}
}
