package server

import (
	"context"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/replication"
	"motcua/replication/clonecheck"
	"motcua/replication/transport"
)

const (
	rivalWait = time.Second     // in which a machine that runs answers the roll call
	seatWait  = 5 * time.Second // in which an arbiter also gives up on one that has died
)

func (n *folder) newClaim(l *transport.Transport) *clonecheck.Claim {
	claim := clonecheck.NewClaim(l, n.started, n.servers)
	claim.Outrank(n.primary.Term())
	return claim
}

// checkAlone fails if another machine runs this folder. Only a suspect folder waits for the arbiter's last word.
func (n *folder) checkAlone(ctx context.Context, l *transport.Transport, suspect bool) error {
	wait := rivalWait
	if suspect {
		wait = seatWait
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()

	claim := n.newClaim(l)
	go func() {
		claim.Await(ctx)
		cancel()
	}()
	return n.yieldTo(claim.Hold(ctx, func(clonecheck.Machine) {}))
}

// servers names the servers of the directory.
func (n *folder) servers() (names []replication.Name) {
	for _, m := range n.replica.Members() {
		names = append(names, replication.Name(m.Name))
	}
	return names
}

// keepSeat returns an error when another machine runs this folder and began before this one; nil when ctx ends.
func (n *Server) keepSeat(ctx context.Context, claim *clonecheck.Claim) error {
	first := claim.Hold(ctx, func(second clonecheck.Machine) {
		n.log.Warn("a second machine ran a copy of this data folder and was told to stop", "addr", second.Addr)
		n.office.Auditor.AskAround(ctx)
	})
	if first == nil {
		return nil
	}

	n.gate.close()
	return fmt.Errorf("%w. Check that the other machine has the work that was entered on this one", n.yieldTo(first))
}

// yieldTo says why this machine stops for another; nil for none.
func (n *folder) yieldTo(first *clonecheck.Machine) error {
	if first == nil {
		return nil
	}
	return directory.Final(fmt.Errorf("another machine already runs the data folder of office %s, at %s since %s. "+
		"Two machines would give the same codes and split the dossiers, so this second one stops. "+
		"To move the node, stop the other machine first and copy its folder again",
		n.enrolment.Office, first.Addr, first.Since().In(directory.Zone).Format("2006-01-02 15:04:05")))
}
