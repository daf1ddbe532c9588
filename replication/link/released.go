package link

import (
	"context"

	"motcua/replication"
)

// This file keeps the names of release 0.6 for the programs that use them.

// Listens tells whether a TCP connection to a peer's port is accepted. The operating system accepts it for a process
// that gets no processor time, and refuses it for one that has ended. Nothing is sent, and the answer does not prove
// who listens. It is false wherever TCP does not pass.
//
// Deprecated: use [Link.Dial], which also proves who answers.
func (l *Link) Listens(ctx context.Context, name replication.Name) bool {
	t, err := l.dialer.target(name)
	if err != nil || len(t.addrs) == 0 {
		return false
	}
	if l.cfg.DialTCP == nil || !l.Line() {
		return false
	}

	to, err := Lookup(ctx, t.addrs[0])
	if err != nil {
		return false
	}
	c, err := l.cfg.DialTCP(ctx, to.String())
	if err != nil {
		return false
	}
	c.Close()
	return true
}
