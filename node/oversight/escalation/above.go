package escalation

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/replication"
)

// Topic is that of the messages to an office above, and of the questions about a dossier's cases.
const Topic = "watch/cases"

// maxTold bounds a list. It has the oldest cases.
const maxTold = 2000

// List is all that one office has raised to another.
type List struct {
	At    int64        `cbor:"1,keyasint"` // Unix milliseconds
	Cases []stall.Case `cbor:"2,keyasint,omitempty"`
}

// told is the last list that an office above was sent.
type told struct {
	To      string        `cbor:"1,keyasint"`
	At      int64         `cbor:"2,keyasint"`
	Sum     digest.Digest `cbor:"3,keyasint"` // of its cases
	Message digest.Digest `cbor:"4,keyasint"`
}

const (
	listsSent  store.Book[told] = "watch/told"  // by recipient
	listsHeard store.Book[List] = "watch/heard" // by sender
)

// officeAbove is the nearest office above another that has a node, "" for none.
func (w *Service) officeAbove(code string) string {
	o, _ := w.Directory.Office(directory.OfficeCode(code))
	for range directory.MaxDepth {
		parent, ok := w.Directory.Office(o.ParentOn(w.Today()))
		if !ok {
			break
		}
		if at := w.nodeOf(parent, ""); at != "" && at != code {
			return at
		}
		o = parent
	}
	return ""
}

// nodeOf is an office if it has a node, or else the one of its own level that works in its place: the provincial
// centre for the province. It passes over the office but.
func (w *Service) nodeOf(o directory.Office, but directory.OfficeCode) string {
	all := []replication.Name{replication.Name(o.Code)}
	if w.Offices != nil {
		all = append(all, sorting.Sorted(w.Offices())...)
	}
	for _, name := range all {
		x, _ := w.Directory.Office(directory.OfficeCode(name))
		if x.Code == but || x.Code != o.Code && (x.Level != o.Level || x.ParentOn(w.Today()) != o.Code) {
			continue
		}
		if p, err := w.Directory.Resolve(name); err == nil && p.Keys != nil && p.Revoked.IsZero() && !w.IsClosed(x.Code) {
			return string(name)
		}
	}
	return ""
}

// tellAbove sends each office above its list, where that has changed and the one before has left.
func (w *Service) tellAbove(ctx context.Context, s survey) error {
	lists, before := map[string][]stall.Case{}, map[string]told{}
	for _, x := range s.rows {
		for _, c := range x.cases {
			if c.Level() == stall.Above && c.Above != "" {
				lists[c.Above] = append(lists[c.Above], c)
			}
		}
	}
	w.copyForCentres(lists)
	err := w.Store.View(func(t *store.Tx) error {
		all, err := listsSent.List(t, "", math.MaxInt)
		for _, last := range all {
			before[last.To], lists[last.To] = last, slices.Clip(lists[last.To]) // it is told of an empty list too
			out, sent, errSent := ledger.LastSent(t, message.KindMessage, last.Message)
			err = cmp.Or(err, ledger.UnlessDamaged(errSent))
			if sent && out.Waits() {
				delete(lists, last.To)
			}
		}
		return err
	})
	for to, all := range lists {
		sorting.SortFunc(all, stall.Oldest)
		err = cmp.Or(err, w.tell(ctx, to, all[:min(len(all), maxTold)], before[to]))
	}
	return err
}

// copyForCentres gives the list of an office also to the one that works in its place.
func (w *Service) copyForCentres(lists map[string][]stall.Case) {
	for above, all := range maps.Clone(lists) {
		o, _ := w.Directory.Office(directory.OfficeCode(above))
		centre := w.nodeOf(o, o.Code)
		for _, c := range all {
			if centre != "" && centre != c.Stall.Office {
				lists[centre] = append(lists[centre], c)
			}
		}
	}
}

func (w *Service) tell(ctx context.Context, to string, all []stall.Case, last told) error {
	var ids []byte
	for _, c := range all {
		ids = append(ids, c.Stall.ID()...)
	}
	next := told{To: to, At: max(w.Now().UnixMilli(), last.At+1), Sum: digest.Of(ids)}
	if next.Sum == last.Sum {
		return nil
	}
	var c ledger.Change
	if err := w.Post.Send(ctx, &c, to, Topic, List{At: next.At, Cases: all}); err != nil {
		return err
	}
	if len(c.Sends) > 0 { // else this office is the one above
		next.Message = c.Sends[0].About
	}
	c.Also(func(t *store.Tx) error {
		old, err := ledger.MessageOf(t, last.Message)
		if err == nil {
			err = old.Forget(t)
		}
		return cmp.Or(ledger.UnlessNotFound(err), listsSent.Put(t, to, next))
	})
	_, err := w.Post.Commit(ctx, c)
	return err
}

// Take is the [ledger.Reader] of Topic.
func (w *Service) Take(_ context.Context, from string, l List) (ledger.Change, error) {
	if len(l.Cases) > maxTold || slices.ContainsFunc(l.Cases, func(c stall.Case) bool { return c.By != from }) {
		return ledger.Change{}, message.Refuse("an office raises its own cases, and no more than a list holds", nil)
	}
	return ledger.Change{Extra: func(t *store.Tx) error {
		old, _, err := listsHeard.Get(t, from)
		if ledger.UnlessDamaged(err) != nil || old.At >= l.At {
			return err
		}
		return listsHeard.Put(t, from, l)
	}}, nil
}

// FromBelow returns to a head what has been raised to this office, the oldest first.
func (w *Service) FromBelow(a directory.Account) (all []stall.Case, err error) {
	if !w.IsHead(a) {
		return nil, nil
	}
	err = lifecycle.Each(w.Store, listsHeard, "", func(from string, l List) (bool, error) {
		if !w.Routes.IsGone(from) {
			all = append(all, l.Cases...)
		}
		return true, nil
	})
	return stall.Merge(slices.DeleteFunc(all, func(c stall.Case) bool { return !w.heads(a, c) })), err
}
