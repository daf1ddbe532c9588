package reuse

import (
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/store"
)

// maxRemembered is enough for the few people who file often: each of their drafts lists all their dossiers again.
const maxRemembered = 4 * maxDossiers

// pastKey is all that the Past of a dossier without children depends on.
type pastKey struct {
	chain   digest.Digest
	head    store.Head
	own     bool // the claim names the applicant's account
	day     directory.Date
	edition uint64
}

// remembered are the dossiers that were listed last. The zero value is ready.
type remembered struct {
	mu  sync.Mutex
	all cache.LRU[pastKey, Past]
}

func (m *remembered) get(k pastKey) (p Past, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.all != nil {
		p, ok = m.all.Get(k)
	}
	p.Papers = slices.Clone(p.Papers) // Found.compareCopies changes them
	return p, ok
}

func (m *remembered) put(k pastKey, p Past) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.all == nil {
		m.all = cache.NewLRU[pastKey, Past](maxRemembered)
	}
	p.Papers = slices.Clone(p.Papers)
	m.all.Add(k, p)
}

// pastOf is what a row's dossier has for a claim.
func (h *Holder) pastOf(c Claim, r store.Row) (Past, error) {
	k := pastKey{
		chain: r.Chain, own: slices.Contains(c.Accounts, directory.AccountID(r.Account)), day: h.Today(),
		edition: h.Directory.Number(),
	}
	if err := h.Store.View(func(t *store.Tx) (err error) { k.head, err = t.Head(r.Chain); return err }); err != nil {
		return Past{}, err
	}
	if p, ok := h.listed.get(k); ok {
		return p, nil
	}
	d, err := h.read(r)
	if err != nil {
		return Past{}, err
	}
	p := h.past(c, d)
	if len(d.Root.Children) == 0 && string(d.Root.Submission.Applicant.Account) == r.Account {
		h.listed.put(k, p)
	}
	return p, nil
}
