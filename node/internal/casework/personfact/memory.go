package personfact

import (
	"bytes"
	"errors"
	"hash/maphash"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/catalogue/local"
	"motcua/node/internal/offers/eligibility"
	"motcua/node/ledger"
	"motcua/node/store"
)

// Memory finds an office's dossiers by the persons of their facts. Its zero value is ready, and it is safe for
// concurrent use.
//
// It is not stored, and follows the store's feed before each check. It only points to dossiers, and a check reads them
// again: so an undo, a correction or a destruction counts at once. The index of package subjects would not do, for
// it lags behind and knows no drafts.
type Memory struct {
	mu sync.Mutex
	x  *index // nil until it is built
}

type index struct {
	offers        []byte // the annex that the table was made with
	table         table
	feed, repairs uint64
	unread        []digest.Digest

	seed   maphash.Seed
	chains map[uint64][]digest.Digest // by the hash of a person's mark
}

const (
	maxFollowed = 2000 // entries of the feed; beyond them the index is built again
	rowsAtOnce  = 500
)

// Drafted tells that the draft of a chain may have changed, which the feed does not.
func (m *Memory) Drafted(chain digest.Digest) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.x != nil && !slices.Contains(m.x.unread, chain) {
		m.x.unread = append(m.x.unread, chain)
	}
}

// Check finds what the office's other dossiers say against a subject.
func (m *Memory) Check(o Office, s warning.Subject) (warning.List, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.catchUp(o); err != nil {
		m.x = nil
		return nil, err
	}

	var own []fact
	var err error
	if s.Root != nil && !s.Dossier.Ended() && standingOf(s.Dossier) != void {
		own, err = o.stated(m.x.table, s.Dossier, s.Root)
	}
	var acting []person
	for _, p := range s.Parties {
		acting = append(acting, person{name: p.Name, identity: p.Identity})
	}

	found := m.x.table.judge(own, acting, func(p person) []fact {
		all, errAbout := m.x.about(o, p)
		err = errors.Join(err, errAbout)
		return slices.DeleteFunc(all, func(f fact) bool { return isOf(s.Root, f) })
	})
	return found, err
}

// isOf tells whether a fact is from the same dossier, also under the procedure that it is changed from.
func isOf(root *dossier.State, f fact) bool {
	if root == nil {
		return false
	}
	changed := root.Submission.Changed
	return f.dossier.Code == root.Code || changed != nil && f.dossier.Code == changed.Code
}

func (x *index) about(o Office, p person) (all []fact, err error) {
	seen := map[digest.Digest]bool{}
	for _, mark := range p.marks() {
		for _, chain := range x.chains[maphash.String(x.seed, mark)] {
			if seen[chain] {
				continue
			}
			seen[chain] = true
			facts, errRead := x.read(o, chain)
			all = append(all, slices.DeleteFunc(facts, func(f fact) bool { return !f.person.is(p) })...)
			err = errors.Join(err, errRead)
		}
	}
	sorting.SortStableFunc(all, inOrder)
	return all, err
}

// read lists the facts of a chain, if it is an accepted dossier of this office. Anybody can hand in under any number.
func (x *index) read(o Office, chain digest.Digest) ([]fact, error) {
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
		return nil, ledger.UnlessNotFound(err)
	}
	return o.stated(x.table, &own, &root)
}

func (m *Memory) catchUp(o Office) error {
	offers, _ := o.Catalogue.Annex(eligibility.Annex, o.Today())
	err := o.Store.View(func(t *store.Tx) error {
		last, errFeed := t.Feed().Last()
		repairs, err := t.Repairs()
		if err = errors.Join(errFeed, err); err != nil {
			return err
		}

		x := m.x
		outdated := x == nil || repairs != x.repairs || !bytes.Equal(offers.Body, x.offers)
		if outdated || last.Number < x.feed || last.Number > x.feed+maxFollowed {
			m.x = &index{
				offers: offers.Body, table: tableWith(offers.Body), feed: last.Number, repairs: repairs,
				seed: maphash.MakeSeed(), chains: map[uint64][]digest.Digest{},
			}
			return m.x.listAll(t)
		}
		return x.listChanged(t)
	})
	if err != nil {
		return err
	}

	for _, chain := range m.x.unread {
		m.x.add(o, chain)
	}
	m.x.unread = nil
	return nil
}

func (x *index) add(o Office, chain digest.Digest) {
	facts, _ := x.read(o, chain) // a damaged dossier names nobody, and its repair builds the index again
	for _, f := range facts {
		for _, mark := range f.person.marks() {
			if key := maphash.String(x.seed, mark); !slices.Contains(x.chains[key], chain) {
				x.chains[key] = append(x.chains[key], chain)
			}
		}
	}
}

func (x *index) mayState(r store.Row) bool {
	return x.table.reads(national(r.Procedure)) || local.IsStandIn(r.Procedure)
}

func (x *index) list(rows []store.Row) {
	for _, r := range rows {
		x.unread = append(x.unread, r.Chain)
	}
}

func (x *index) listAll(t *store.Tx) error {
	for from := store.Cursor(""); ; {
		rows, next, err := t.Rows().List(store.List{Names: []string{store.ListOwn}, Sees: x.mayState}, from, rowsAtOnce)
		x.list(rows)
		if err != nil || next == "" {
			return err
		}
		from = next
	}
}

func (x *index) listChanged(t *store.Tx) error {
	entries, err := t.Feed().After(x.feed, maxFollowed)
	for _, e := range entries {
		x.feed = e.Position.Number
		row, err := t.Rows().Get(e.Chain)
		if err == nil && x.mayState(row) && !slices.Contains(x.unread, row.Chain) {
			var rows []store.Row
			if !row.Own() && row.Code != "" {
				rows, err = ledger.RequestsUnder(t, row)
			}
			x.list(append(rows, row))
		}
		if ledger.UnlessGone(err) != nil {
			return err
		}
	}
	return err
}
