package personfact

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/base/sorting"
	"motcua/node/casework/subjects"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/pointerset"
	"motcua/replication"
)

// Finder finds an office's dossiers by the persons of their facts, in the index of package subjects, and what other
// offices have decided about them. It is safe for concurrent use.
type Finder struct {
	shared  *pointerset.Exchange
	isUp    func(replication.Name) bool
	secrets cache.LRU[string, secret] // by mark
	turn    sync.Mutex                // while a chain is shared

	asking sync.Mutex
	asked  time.Time // when offices were last asked for their news

	mu     sync.Mutex
	offers string // the annex that the table was made with
	table  *table
	name   string // of the table's terms in the index
}

// NewFinder returns the finder of an office. Offices lists those that are open and have a node. IsUp tells whether one
// is online; nil takes all for that.
func NewFinder(
	here *env.Env, asker *peer.Asker, offices func() []directory.OfficeCode, isUp func(replication.Name) bool,
) *Finder {
	return &Finder{
		shared:  &pointerset.Exchange{Env: here, Asker: asker, Index: index, Topic: "persons", Offices: offices},
		isUp:    isUp,
		secrets: cache.NewLRU[string, secret](maxSecrets),
	}
}

// termPrefix sets the marks of persons apart from other terms. Count its version up when the marks change.
const termPrefix = "person v2\n"

// current returns the table of today, and what keeps its terms in the index.
func (x *Finder) current(o Office) (table, subjects.Follower) {
	offers, _ := o.Catalogue.Annex(eligibility.Annex, o.Today())

	x.mu.Lock()
	defer x.mu.Unlock()
	if x.name == "" || string(offers.Body) != x.offers {
		x.offers = string(offers.Body)
		x.table = new(tableWith(offers.Body))
		sources, _ := json.Marshal(x.table.Sources) // plain data
		x.name = "persons/" + digest.Of(append(sources, termPrefix...)).Short()
	}

	t := *x.table
	terms := func(row store.Row) ([]string, int64, error) {
		all, err := o.termsOf(t, row)
		return all, 0, err
	}
	return t, subjects.Follower{Store: o.Store, Name: x.name, Terms: terms}
}

// Index keeps the persons of an office's dossiers in the index.
func (x *Finder) Index(o Office) subjects.Follower {
	_, index := x.current(o)
	return index
}

// ErrNotIndexed is the result of a check that needs the index while that is being built.
var ErrNotIndexed = errors.New("the index of persons is being built")

// Check finds what other dossiers say against a subject, here or at another office. Stored is the office with its
// drafts as they are stored, which o need not be.
func (x *Finder) Check(ctx context.Context, o, stored Office, s warning.Subject) (warning.List, error) {
	t, index := x.current(stored)

	var own []fact
	var err error
	if s.Root != nil && !s.Dossier.Ended() && standingOf(s.Dossier) != void {
		own, err = o.stated(t, s.Dossier, s.Root)
	}
	var acting []person
	for _, p := range s.Parties {
		acting = append(acting, person{name: p.Name, identity: p.Identity})
	}

	var notHeard warning.List
	awaitsDecision := len(own) > 0 && own[0].standing != granted
	if awaitsDecision && s.Root.Code != "" { // the counter waits for nobody
		notHeard = x.hear(ctx)
	}

	hasNeighbours := sync.OnceValue(func() bool { return len(x.neighbours()) > 0 })
	isReady := sync.OnceValues(func() (bool, error) { return index.Ready(ctx) })
	found := t.judge(own, acting, func(p person) []fact {
		if ready, errIndex := isReady(); !ready { // a part could tell of a marriage, and lack its end
			err = errors.Join(err, cmp.Or(errIndex, ErrNotIndexed))
			return nil
		}

		all, errAbout := stored.about(t, p)
		err = errors.Join(err, errAbout)
		if hasNeighbours() {
			theirs, errTheirs := x.elsewhere(p)
			all = append(all, theirs...)
			err = errors.Join(err, errTheirs)
		}

		sorting.SortStableFunc(all, inOrder)
		return slices.DeleteFunc(all, func(f fact) bool { return isOf(s.Root, f) })
	})
	return append(found, notHeard...), err
}

// isOf tells whether a fact is from the same dossier, also under the procedure that it is changed from.
func isOf(root *dossier.State, f fact) bool {
	if root == nil {
		return false
	}
	changed := root.Submission.Changed
	return f.dossier.Code == root.Code || changed != nil && f.dossier.Code == changed.Code
}

func (o Office) about(t table, p person) (all []fact, err error) {
	var chains []digest.Digest
	err = o.Store.View(func(tx *store.Tx) error {
		for _, mark := range p.marks() {
			found, err := subjects.Find(tx, termPrefix+mark)
			if err != nil {
				return err
			}
			chains = append(chains, found...)
		}
		return nil
	})

	for i, chain := range chains {
		if slices.Contains(chains[:i], chain) {
			continue
		}

		var facts []fact
		errRead := o.withChain(chain, func(own, root *dossier.State) (err error) {
			facts, err = o.stated(t, own, root)
			return err
		})
		all = append(all, slices.DeleteFunc(facts, func(f fact) bool { return !f.person.is(p) })...)
		err = errors.Join(err, errRead)
	}
	return all, err
}

// termsOf lists the marks of all whom a dossier may state a fact of.
func (o Office) termsOf(t table, row store.Row) (all []string, err error) {
	sources := t.sourcesOf(row.Procedure)
	if len(sources) == 0 {
		return nil, nil
	}

	err = o.withChain(row.Chain, func(own, root *dossier.State) error {
		typed, err := o.Typed(own, root)
		f := formOf(root.Submission, typed)
		for _, s := range sources {
			for _, p := range f.persons(s.Roles) {
				for _, mark := range p.marks() {
					all = append(all, termPrefix+mark)
				}
			}
		}
		return err
	})
	return slices.Compact(sorting.Sorted(all)), err
}

// withChain calls use if a chain is an accepted dossier of this office. Anybody can hand in under any number.
func (o Office) withChain(chain digest.Digest, use func(own, root *dossier.State) error) error {
	var own, root dossier.State
	err := o.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(chain)
		if err != nil || !row.Own() {
			return err
		}
		if _, own, err = ledger.ReadChain(t, chain); err != nil || row.Kind != store.RowChild {
			root = own
			return err
		}
		_, root, err = ledger.ReadChain(t, row.Parent)
		return err
	})
	if err != nil || root.Code == "" {
		return ledger.UnlessNotFound(err)
	}
	return use(&own, &root)
}
