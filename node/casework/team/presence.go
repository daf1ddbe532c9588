package team

import (
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
)

// Presence knows which dossier each officer has open: the last one shown, until the officer goes back to a list or
// OpenFor has passed. It is kept in memory. The zero value is ready for use.
type Presence struct {
	mu     sync.Mutex
	visits map[directory.AccountID]Visit
}

// OpenFor is how long a page counts as open. Without a script, a browser does not tell when it is closed.
const OpenFor = 15 * time.Minute

// Visit is an officer at a chain.
type Visit struct {
	Chain digest.Digest
	Name  string
	At    time.Time // when its last page was shown
}

// Enter notes that an officer is shown a page of a chain.
func (p *Presence) Enter(a directory.Account, chain digest.Digest, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.visits == nil {
		p.visits = map[directory.AccountID]Visit{}
	}
	p.visits[a.ID] = Visit{chain, a.Name, now}
}

// Leave notes that an officer has no dossier open.
func (p *Presence) Leave(id directory.AccountID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.visits, id)
}

// Others are the colleagues of a reader who have a chain open.
func (p *Presence) Others(reader directory.AccountID, chain digest.Digest, now time.Time) (out []Visit) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, v := range p.visits {
		if id != reader && v.Chain == chain && now.Sub(v.At) < OpenFor {
			out = append(out, v)
		}
	}
	sorting.SortFunc(out, func(a, b Visit) int { return strings.Compare(a.Name, b.Name) })
	return out
}
