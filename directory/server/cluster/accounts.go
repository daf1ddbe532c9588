package cluster

import (
	"slices"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/state"
)

// maxChanges bounds the changes of accounts that a server remembers.
const maxChanges = 1 << 14

// accountChanges remember, in memory, which accounts the last entries have written.
type accountChanges struct {
	mu       sync.Mutex
	from, to uint64 // the list is whole for the entries after from, up to to
	list     []accountChange
	more     chan struct{} // closed by the next change; nil while nobody waits
}

type accountChange struct {
	index uint64
	id    directory.AccountID
}

// noting is the store of one entry. It notes the accounts that are written, and whether the entry is urgent.
type noting struct {
	state.Store
	machine *machine
	index   uint64
	changes *[]accountChange
}

func (s noting) Set(key string, value []byte) {
	if id, ok := strings.CutPrefix(key, "account/"); ok {
		*s.changes = append(*s.changes, accountChange{s.index, directory.AccountID(id)})
	}
	s.machine.noteWrite(key, s.index)
	s.Store.Set(key, value)
}

func (s noting) Delete(key string) {
	s.machine.noteWrite(key, s.index)
	s.Store.Delete(key)
}

// add takes the changes of the entries after before, up to last. Tables that were restored begin the list anew.
func (c *accountChanges) add(before, last uint64, changes []accountChange) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if before != c.to {
		c.from, c.list = before, nil
	}
	c.to, c.list = last, append(c.list, changes...)
	if len(c.list) > maxChanges {
		drop := len(c.list) - maxChanges/2
		c.from, c.list = c.list[drop-1].index, slices.Clone(c.list[drop:])
	}
	if len(changes) > 0 && c.more != nil {
		close(c.more)
		c.more = nil
	}
}

// AccountsChanged lists the accounts that were written after a place in the log, and up to which place that holds.
// Whole is false where this server cannot tell. More is closed by the next change.
func (c *Cluster) AccountsChanged(
	after uint64,
) (ids []directory.AccountID, upto uint64, whole bool, more <-chan struct{}) {
	applied, _ := c.Applied()
	all := &c.m.accounts
	all.mu.Lock()
	defer all.mu.Unlock()
	if applied > all.to { // the server has just started, or has restored its tables
		all.from, all.to, all.list = applied, applied, nil
	}
	if all.more == nil {
		all.more = make(chan struct{})
	}
	for _, change := range slices.Backward(all.list) {
		if change.index <= after {
			break
		}
		ids = append(ids, change.id)
	}
	return ids, all.to, all.from <= after && after <= all.to, all.more
}
