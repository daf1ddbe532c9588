package server

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/replica"
	"motcua/node/base/clock"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/replication"
)

// clockFile is what the clock remembers between two runs.
const clockFile = "clock.json"

// openClock returns the office's time. cfg.Now is the machine's.
func openClock(cfg Config, self directory.OfficeCode, known *replica.Replica, s *store.Store) *clock.Clock {
	node, _ := known.Node(self)
	return clock.Open(clock.Config{
		Path: filepath.Join(cfg.Dir, clockFile), Machine: cfg.Now, Enrolled: time.Unix(node.Enrolled, 0),
		LastRecord: lastRecord(s, self), Log: cfg.Log,
	})
}

// lastRecord is when this office last changed a dossier of its own, zero if that is not known.
func lastRecord(s *store.Store, self directory.OfficeCode) time.Time {
	const looked = 100
	var rows []store.Row
	err := s.View(func(t *store.Tx) (err error) { rows, _, err = t.Rows().Newest("", looked); return err })
	own := func(r store.Row) bool { return r.Kind == store.RowRoot && r.Root == string(self) }
	if i := slices.IndexFunc(rows, own); err == nil && i >= 0 {
		return env.Millis(rows[i].Updated)
	}
	return time.Time{} // damage is found and told by upkeep
}

func otherClocks(n *Server) clock.Others {
	return clock.Others{
		Servers: n.servers, IsUp: n.gossip.IsUp,
		Offices: func() []replication.Name {
			return slices.DeleteFunc(n.offices(), func(name replication.Name) bool { return name == n.self() })
		},
		Ask: func(ctx context.Context, of replication.Name) (time.Time, error) {
			return client.AskTime(ctx, n.link, of)
		},
	}
}

// sureTime is what other offices are told. What an officer has typed stays in this office.
func sureTime(s clock.Status) time.Time {
	if !s.Confirmable() {
		return s.Now
	}
	return time.Time{}
}

// running is how long ago the node started, by the monotonic clock.
func running(n *folder) time.Duration { return n.clock.Status().Machine.Sub(n.started) }

// ClockDoubt says why the machine's clock is not believed, and what the office goes by.
type ClockDoubt struct {
	// Cause is "before_last_record", "far_ahead", "jumped" or "differs".
	Cause string `json:"cause"`
	// Source is "province", "officer", or "none": then nothing is dated.
	Source string `json:"source"`
	By     string `json:"by,omitempty"` // the officer who confirmed the time
	// Machine is the machine's time. Now is the office's; without a source it is counted on from the last record.
	Machine time.Time `json:"machine"`
	Now     time.Time `json:"now"`
}

// clockStatus is Status.Ahead and Status.Clock. A directory that cannot be asked for the time still dates its word
// for the log.
func clockStatus(n *Server) (*time.Duration, *ClockDoubt) {
	s := n.clock.Status()
	if s.Source == clock.Machine {
		return cmp.Or(s.Ahead, n.office.Prover.ClockAhead()), nil
	}
	return s.Ahead, &ClockDoubt{
		Cause: string(s.Cause), Source: string(s.Source), By: s.By, Machine: s.Machine, Now: s.Now,
	}
}
