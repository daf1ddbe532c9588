package tour

import (
	"context"
	"slices"
	"time"

	"motcua/node/server"
	"motcua/replication/job"
)

// catchUpTime bounds how long the start waits for backups and copies. The nodes go on with them after that.
const catchUpTime = 2 * time.Minute

// catchUp lets the nodes do what they have held back during the history. It returns when the centre has its copies
// and every office has a backup. The reading of scans takes minutes, and goes on in the background.
func (t *Tour) catchUp(ctx context.Context) {
	const pause = 200 * time.Millisecond

	ctx, cancel := context.WithTimeout(ctx, catchUpTime)
	defer cancel()
	close(t.historyMade)

	for slug := range t.nodes {
		for ctx.Err() == nil && !t.hasCaughtUp(slug) {
			time.Sleep(pause)
		}
	}
}

func (t *Tour) hasCaughtUp(slug string) bool {
	n, err := t.Node(slug)
	if err != nil {
		return true // the next step reports it
	}

	s, err := n.Status()
	return err == nil && !s.Backup.Files.IsZero() && hasCalledCentre(s)
}

// hasCalledCentre tells whether an office has had its copies updated, and waits for the next time.
func hasCalledCentre(s server.Status) bool {
	return slices.ContainsFunc(s.Jobs, func(j job.Status) bool { return j.Name == "copies/centre" && !j.Next.IsZero() })
}
