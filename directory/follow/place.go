package follow

import (
	"context"
	"log/slog"
	"time"

	"motcua/directory"
)

// announceTime bounds one attempt to tell the directory.
const announceTime = 15 * time.Second

// KeepPlace tells the directory the node's address and portal whenever an edition names others, until ctx ends.
func (f *Follower) KeepPlace(ctx context.Context, office directory.OfficeCode, addr, portal string) {
	misplaced := func() (wrong bool, again <-chan struct{}) {
		again = f.cfg.Replica.Watch()
		me, ok := f.cfg.Replica.Node(office)
		return ok && me.Revoked == 0 && (me.Addr != addr || me.Portal != portal), again
	}
	keepTold(ctx, misplaced, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, announceTime)
		defer cancel()
		return f.cfg.Client.Announce(ctx, addr, portal)
	}, f.cfg.Log)
}

// keepTold tells whenever something is wrong, at most once in announcePause where telling succeeds: the directory cuts
// an edition for each, and another machine may be telling it the contrary.
func keepTold(
	ctx context.Context, wrong func() (bool, <-chan struct{}), tell func(context.Context) error, log *slog.Logger,
) {
	retry := editionRetry
	for ctx.Err() == nil {
		bad, again := wrong()
		var pause <-chan time.Time
		if bad {
			again = nil
			if err := tell(ctx); err != nil {
				log.Debug("directory not told where this node is", "err", err)
				pause, retry = time.After(retry), min(2*retry, announcePause)
			} else {
				pause, retry = time.After(announcePause), editionRetry
			}
		}
		select {
		case <-ctx.Done():
		case <-again:
		case <-pause:
		}
	}
}
