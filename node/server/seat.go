package server

import (
	"context"
	"fmt"

	"motcua/directory"
	"motcua/replication"
	"motcua/replication/seat"
)

// servers names the servers of the directory.
func (n *folder) servers() (names []replication.Name) {
	for _, m := range n.replica.Members() {
		names = append(names, replication.Name(m.Name))
	}
	return names
}

// keepSeat returns an error when another machine runs this folder and began before this one; nil when ctx ends.
func (n *Server) keepSeat(ctx context.Context, claim *seat.Claim) error {
	first := claim.Hold(ctx, func(second seat.Machine) {
		n.log.Warn("a second machine ran a copy of this data folder and was told to stop", "addr", second.Addr)
		n.office.Auditor.AskAround(ctx)
	})
	if first == nil {
		return nil
	}
	return directory.Final(fmt.Errorf("another machine already runs the data folder of office %s, at %s since %s. "+
		"Two machines would give the same codes and split the dossiers, so this second one stops. "+
		"To move the node, stop the other machine first and copy its folder again",
		n.enrolment.Office, first.Addr, first.Since().In(directory.Zone).Format("2006-01-02 15:04:05")))
}
