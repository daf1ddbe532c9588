package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/replication"
	"motcua/replication/bundle"
)

// sink takes in a bundle by the same ways as what comes over the line.
type sink struct {
	n *Server
	// onward takes what an offline office has written for others. It is nil if this node cannot send that on.
	onward bundle.Sink
}

// Index refuses a bundle that holds nothing for this office. An edition alone is for anyone.
func (s sink) Index(i bundle.Index) error {
	if s.onward != nil {
		return s.onward.Index(i)
	}
	if slices.Contains(i.To, s.n.self()) || i.Edition > s.n.replica.Number() {
		return nil
	}
	if len(i.To) == 0 {
		return fmt.Errorf("%w: it holds an edition alone, which is here already", bundle.ErrForeign)
	}
	var to []string
	for _, name := range i.To {
		to = append(to, string(name))
	}
	return fmt.Errorf("%w: carry it to %s", bundle.ErrForeign, strings.Join(to, ", "))
}

// TakeBundle takes in what somebody brings on a stick, and tells how many of its parts were not here before. The
// error is that of the whole, or of the first part that was not taken; what came whole is kept.
func (n *Server) TakeBundle(ctx context.Context, r io.Reader) (taken int, err error) {
	rep, err := n.readBundle(ctx, r)
	if err == nil && len(rep.Faults) > 0 {
		err = rep.Faults[0].Err
	}
	if rep.Roster {
		taken++
	}
	return taken + rep.Parcels + rep.Receipts + rep.Files, err
}

// Edition takes a newer edition.
func (s sink) Edition(_ context.Context, b []byte) error {
	_, err := s.n.follower.Install(b)
	if errors.Is(err, edition.ErrOld) {
		return nil
	}
	return err
}

// Receipt settles a parcel of ours. A receipt for somebody else is sent on, or passed over like one that is known.
func (s sink) Receipt(ctx context.Context, r signed.Record) error {
	if v, _ := replication.ReadReceipt(r); v.To != s.n.self() && s.onward != nil {
		return s.onward.Receipt(ctx, r)
	}
	settled, err := s.n.courier.Settle(ctx, r)
	if err == nil && settled == 0 {
		return bundle.ErrPassed
	}
	return err
}

// Parcel delivers a parcel to this office. One for somebody else is sent on, or passed over like one that is known.
func (s sink) Parcel(ctx context.Context, p replication.Parcel, chunk func(i int) ([]byte, error)) error {
	if p.Manifest.To != s.n.self() {
		if s.onward != nil {
			return s.onward.Parcel(ctx, p, chunk)
		}
		return bundle.ErrPassed
	}
	if _, taken, err := s.n.office.Arrivals.Inbox().Taken(ctx, p.ID()); err != nil {
		return err
	} else if taken {
		return bundle.ErrPassed
	}
	r, err := s.n.courier.Deliver(ctx, p, chunk)
	if err != nil {
		return err
	}
	v, err := replication.ReadReceipt(r)
	if err == nil && v.Outcome == replication.Refused {
		err = fmt.Errorf("transfer %s of %s was refused (%s %s); its sender is told with the next receipts",
			p.ID().Short(), p.Manifest.From, v.Refusal, v.Note)
	}
	return err
}

// sendsOnFor tells whether this node is connected, and the writer of a bundle is an office that is not.
func (n *Server) sendsOnFor(writer replication.Name) bool {
	isOffice := writer != n.self() && n.knows(directory.OfficeCode(writer)) == nil
	return isOffice && n.DirectoryInReach() && !n.gossip.IsUp(writer)
}

// Roster takes the accounts of this office's staff, if a server of the directory has signed them.
func (s *fileSink) Roster(ctx context.Context, r signed.Record) error {
	n := s.n
	if !s.addressed {
		return bundle.ErrPassed
	}
	server, err := n.replica.Resolve(s.from)
	if err != nil || !n.replica.IsMember(s.from) {
		return fmt.Errorf("accounts of the staff: %s is no server of the directory", s.from)
	}

	var staff []directory.Account
	if err := bundle.OpenRoster(r, server.Keys.Sign, n.ring, &staff); err != nil {
		return fmt.Errorf("accounts of the staff: %w; write the bundle again", err)
	}
	changed, err := n.office.Rights.UpdateStaff(ctx, staff)
	if err == nil && !changed {
		return bundle.ErrPassed
	}
	return err
}
