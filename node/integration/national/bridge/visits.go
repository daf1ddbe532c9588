package bridge

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/casework/outage"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// visits brings the offices' records to the bridge.
type visits struct {
	*Bridge
	*visitsState
}

func visitsOf(b *Bridge) *visits { return &visits{b, &b.visits} }

type visitsState struct {
	wake job.Signal

	mu      sync.Mutex
	offices map[string]*visited
	told    []outage.Outage
}

// visited is how the visits to one office stand.
type visited struct {
	busy  bool
	next  time.Time // zero: at once
	whole time.Time // when a visit last came to the end of the feed
	fault string    // of the last visit
	again bool      // the feed is to be read from its beginning
}

const (
	cursors store.Book[store.Position] = "bridge/cursors" // by office
	records store.Book[record]         = "bridge/records" // by the nation's code

	visitEvery = 5 * time.Minute // without a ring
	visitRetry = 20 * time.Second
)

// change changes how an office stands, and wakes the loop.
func (v *visits) change(office string, f func(*visited)) {
	v.mu.Lock()
	defer v.mu.Unlock()
	f(v.of(office))
	v.wake.Send()
}

func (v *visits) of(office string) *visited {
	if v.offices == nil {
		v.offices = map[string]*visited{}
	}
	if v.offices[office] == nil {
		v.offices[office] = &visited{}
	}
	return v.offices[office]
}

func (v *visits) serveRing(_ context.Context, from string, _ nothing) (nothing, error) {
	v.change(from, func(o *visited) { o.next = time.Time{} })
	return nothing{}, nil
}

func (v *visits) ringAll() {
	for _, office := range v.Offices() {
		v.change(string(office), func(o *visited) { o.next = time.Time{} })
	}
}

// start begins the visits that are due. All are due when there is news of an outage.
func (v *visits) start(ctx context.Context, c *crew) error {
	outages, err := v.outagesToTell()
	if err != nil {
		return err
	}
	if !slices.Equal(outages, v.told) {
		v.told = outages
		v.ringAll()
	}
	for office, again := range v.claimDue() {
		c.run(func() error {
			err := v.visit(ctx, office, again, outages)
			v.change(office, func(o *visited) {
				if o.busy = false; err == nil {
					o.whole, o.fault = v.Now(), ""
					return
				}
				o.next, o.fault, o.again = v.Now().Add(visitRetry), input.Short(err.Error()), o.again || again
			})
			return nil
		})
	}
	return nil
}

// claimDue returns the offices to visit now, each with whether from the beginning.
func (v *visits) claimDue() map[string]bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	due := map[string]bool{}
	for _, name := range v.Offices() {
		if o := v.of(string(name)); !o.busy && !v.Now().Before(o.next) {
			due[string(name)] = o.again
			o.busy, o.again, o.next = true, false, v.Now().Add(visitEvery)
		}
	}
	return due
}

// visit reads an office's feed to its end. It begins with small pages, which also pass a slow line in time.
// An office that has lost entries is read again from the beginning, to find what it lacks.
func (v *visits) visit(ctx context.Context, office string, again bool, outages []outage.Outage) (err error) {
	cursor := office + "/2" // the plain name is that of release 0.2, whose records had no tokens
	q, reported := visit{Most: 8, First: true, Outages: outages}, map[digest.Digest]bool{}
	if again {
		err = lifecycle.Put(ctx, v.Store, cursors, cursor, store.Position{})
	} else {
		q.After, err = lifecycle.Get(v.Store, cursors, cursor)
	}
	for n := (news{More: true}); err == nil && n.More; q = (visit{After: n.Last, Most: min(2*q.Most, maxVisit)}) {
		if n, err = ask[news](ctx, v.Line, office, topicVisit, q); n.Lost {
			v.change(office, func(o *visited) { o.again = true })
			return errors.New("the office was restored; all its dossiers are read again")
		}
		if err != nil || n.Last == q.After {
			break
		}
		err = v.Store.Update(ctx, func(t *store.Tx) error {
			for _, r := range n.Records {
				r.Office, reported[r.Chain] = office, true
				if err := v.keep(t, r); err != nil {
					return err
				}
			}
			return cursors.Put(t, cursor, n.Last)
		})
		queueOf(v.Bridge).wake.Send()
	}
	if err != nil || !again || v.IsClosed(directory.OfficeCode(office)) {
		return err
	}
	return v.noteLost(ctx, office, reported)
}

// noteLost makes strays of the dossiers that an office has reported before, but not in a reading of its whole feed.
func (v *visits) noteLost(ctx context.Context, office string, reported map[digest.Digest]bool) error {
	var lost []*Stray
	err := lifecycle.Each(v.Store, records, "", func(_ string, r record) (bool, error) {
		if r.Office == office && !r.Chain.IsZero() && !reported[r.Chain] {
			lost = append(lost, r.stray(v.Now()).because(Behind, ""))
		}
		return true, nil
	})
	for _, s := range lost {
		err = cmp.Or(err, v.Store.Update(ctx, s.put))
	}
	return err
}

func (r record) stray(now time.Time) Stray {
	s := Stray{ID: r.Chain.String(), Code: r.Dossier.Code, Office: r.Office, Since: now.UnixMilli()}
	if r.Chain.IsZero() {
		s.ID = digest.Of([]byte(s.Code)).String()
	}
	return s
}

// noteFiling notes that an office has a filing from the Portal. A former bridge may have passed it on.
func noteFiling(t *store.Tx, r record) error {
	if !r.fromPortal() {
		return nil
	}
	return errors.Join(passed.Put(t, r.Alias, r.Dossier.Code), inbound.Delete(t, r.Dossier.Code))
}

// keep stores a record and queues it, unless it is no news.
func (b *Bridge) keep(t *store.Tx, r record) error {
	origin, _, err := passed.Get(t, r.Alias)
	r.Dossier.Code = cmp.Or(origin, r.Dossier.Code)
	code := r.Dossier.Code
	old, known, errOld := records.Get(t, code)
	stray := r.stray(b.Now())
	moved := !b.Routes.MayHold(r.Office, old.Office, old.Dossier.Slip) && !b.IsClosed(directory.OfficeCode(old.Office))
	switch err = cmp.Or(err, errOld, noteFiling(t, r)); {
	case err != nil || code == "":
		return err
	case r.Unreadable:
		return stray.because(Unreadable, "").put(t)
	case known && r.Chain == old.Chain && r.Changed < old.Changed:
		if old.Office == r.Office && !r.Chain.IsZero() {
			return stray.because(Behind, "").put(t)
		}
		return nil
	case known && (r.Chain != old.Chain || moved):
		return stray.because(Doubled, old.Office).put(t)
	}
	if err := dropStray(t, stray.ID); err != nil || reflect.DeepEqual(old, r) {
		return err
	}
	return errors.Join(records.Put(t, code, r), queueOf(b).add(t, r, true))
}

// unheard lists the offices whose last visit failed, or that had none yet.
func (v *visits) unheard(only string) (out []Unheard) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, name := range v.Offices() {
		if o := v.of(string(name)); (o.fault != "" || o.whole.IsZero()) && (only == "" || only == string(name)) {
			out = append(out, Unheard{string(name), max(o.whole.UnixMilli(), 0), o.fault})
		}
	}
	return out
}
