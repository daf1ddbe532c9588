package server

import (
	"context"
	"math/bits"
	"time"

	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/gossip"
	"motcua/replication/job"
)

// How often others are told of what changes by itself. Each change reaches every node several times.
const (
	tellInterval    = 5 * time.Minute // the age of the oldest parcel
	tellLogInterval = time.Hour       // the size of the log
)

// keeps are the names to which this node keeps a connection, so that it is reached where it cannot be dialled: the
// servers of the directory, and the office above, which is where its guardian is.
func (n *folder) keeps() []replication.Name {
	names := n.servers()
	if above := n.above(n.enrolment.Office); above != "" && above != n.enrolment.Office {
		names = append(names, replication.Name(above))
	}
	return names
}

// presenceJob keeps up to date what this node says of itself by gossip.
func (n *Server) presenceJob() job.Job {
	logTold := time.Now()
	tell := func(context.Context) error {
		m := n.meta()
		if time.Since(logTold) < tellLogInterval {
			m.Log = n.gossip.Meta().Log
		} else {
			logTold = time.Now()
		}
		n.gossip.SetMeta(m)
		return nil
	}
	return job.Job{Name: "directory/presence", Do: tell, Delay: tellInterval, Every: tellInterval, Jitter: 0.25}
}

// meta is what this node says of itself. What grows all the time is rounded, because all others hear of every change.
func (n *folder) meta() gossip.Meta {
	m := gossip.Meta{Edition: n.replica.Number(), Version: n.cfg.Version}
	err := n.store.View(func(t *store.Tx) error {
		head, err := t.LogHead()
		if err != nil {
			return err
		}
		m.Log = coarse(head.Size)
		ws, err := t.Parcels().WaitingFor("", 1)
		for _, w := range ws {
			age := n.cfg.Now().Unix() - w.Created
			m.Oldest = max(m.Oldest, uint32(coarse(uint64(min(max(age, 0), 1<<31)))))
		}
		return err
	})
	if err != nil {
		n.log.Error("the log and the outbox could not be looked through", "err", err)
	}
	return m
}

// coarse rounds down to three binary digits.
func coarse(v uint64) uint64 {
	drop := max(bits.Len64(v)-3, 0)
	return v >> drop << drop
}
