package client

import (
	"slices"
	"sync"
)

// serverOrder decides in which order the servers are asked.
type serverOrder struct {
	replica Replica

	mu     sync.Mutex
	good   string // server that answered last
	leader string // server that leads, as far as one has told
}

// anybodys are the questions that any server answers from its own tables.
var anybodys = []Op{OpLookup, OpMine, OpProve, OpParams, OpSee, OpOwnTracks}

// order returns the servers' names, the last good one first.
func (o *serverOrder) order() []string {
	o.mu.Lock()
	good := o.good
	o.mu.Unlock()
	return o.from(good)
}

// orderFor returns the servers' names in the order in which they are asked: what needs the leader goes to it.
func (o *serverOrder) orderFor(q Request) []string {
	o.mu.Lock()
	leader := o.leader
	o.mu.Unlock()
	if leader != "" && (q.Fresh >= Leader || !slices.Contains(anybodys, q.Op)) {
		return o.from(leader)
	}
	return o.order()
}

func (o *serverOrder) from(first string) (out []string) {
	for _, m := range o.replica.Members() {
		if m.Name == first {
			out = append([]string{m.Name}, out...)
		} else {
			out = append(out, m.Name)
		}
	}
	return out
}

// led notes who leads, as a server has told; missed, that a server does not answer.
func (o *serverOrder) led(leader string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.leader = leader
}

func (o *serverOrder) missed(server string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.leader == server {
		o.leader = ""
	}
	if o.good == server {
		o.good = ""
	}
}

func (o *serverOrder) answered(server string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.good = server
}
