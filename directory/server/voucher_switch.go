package server

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
	"motcua/replication/job"
)

// VoucherStatus tells whether the province demands vouchers, and else for which offices' nodes that waits.
type VoucherStatus struct {
	Demanded bool                   `json:"demanded"`
	WaitsFor []directory.OfficeCode `json:"waitsFor,omitempty"`
}

// voucherStatus also returns how many nodes are in use.
func (s *Server) voucherStatus(t state.Reader) (out VoucherStatus, inUse int, err error) {
	if out.Demanded, err = state.Strict(t); err != nil || out.Demanded {
		return out, 0, err
	}

	nodes, err := state.Nodes(t)
	for _, n := range nodes {
		if n.Revoked != 0 || n.Retired != 0 {
			continue
		}
		inUse++
		if !s.monitor.IsUpgraded(n.Office) {
			out.WaitsFor = append(out.WaitsFor, n.Office)
		}
	}
	return out, inUse, err
}

// voucherJob makes the province demand vouchers once this server has seen every node in use upgraded.
func (s *Server) voucherJob() job.Job {
	do := func(ctx context.Context) error {
		var status VoucherStatus
		var inUse int
		err := s.store.look(func(t state.Reader) (err error) {
			status, inUse, err = s.voucherStatus(t)
			return err
		})
		switch {
		case status.Demanded:
			return job.ErrDone
		case err != nil, inUse == 0, s.store.cluster.Level() < command.LevelVouchers:
			return err
		case !s.monitor.AllUpgraded(ctx, status.WaitsFor):
			return nil
		}
		return s.store.propose(ctx, &command.DemandVouchers{})
	}
	return job.Job{
		Name: "accounts/vouchers", Do: do, Every: time.Second, Slowest: 10 * time.Second,
		Wake: s.store.moved, Rest: time.Second, Quiet: true,
	}
}
