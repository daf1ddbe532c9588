package server

import (
	"context"
	"time"

	"motcua/node/guardian"
	"motcua/node/internal/recovery/revocation"
	"motcua/node/internal/recovery/settingscopy"
	"motcua/node/office"
	"motcua/node/regain"
	"motcua/node/store"
	"motcua/node/update"
	"motcua/replication/link"
)

// replayBackup brings an old data folder up to its backup, before the office opens. Where that cannot be done, the
// node goes on with what it has.
func (n *folder) replayBackup(ctx context.Context, l *link.Link) (err error) {
	if _, offline := n.cfg.Conn.(unplugged); offline || n.hasLeft() {
		return nil
	}

	r := &guardian.Replayer{
		Config: guardian.Config{
			Dir: n.path(backupFolder), Self: n.self(), Ring: n.ring, Link: l, Store: n.store, Blobs: n.blobs,
			Now: n.cfg.Now, Log: n.log, Via: (&guardianship{folder: n}).via, RolledBack: n.rolledBack(),
		},
		Resolver: n.replica, Options: store.Options{Log: n.log, NoMerging: n.cfg.Store.NoMerging},
		Prepare: n.prepareReplayed,
	}
	answered, ahead, again := r.Ask(ctx)
	if ahead || again {
		n.gate.lastAhead = time.Now()
	}
	if answered {
		err = n.checkAlone(ctx, l, ahead)
	}

	switch {
	case err != nil && n.primary.HasStandby(): // it may have been taken over, and learns that before it writes
	case err != nil:
		return err
	case ahead:
		if err := n.replaceStore(ctx, r); err != nil {
			return err
		}
	}
	return r.Close()
}

// replaceStore fails only if it leaves no store open.
func (n *folder) replaceStore(ctx context.Context, r *guardian.Replayer) error {
	n.log.Warn("this folder is an old copy: the node replays its backup before it opens")
	until, failed := r.Stage(ctx)
	if failed == nil {
		if err := n.closeStore(); err != nil {
			return err
		}
		failed = r.Commit()
		if err := n.openStore(n.cfg); err != nil {
			return err
		}
	}

	if failed != nil {
		n.log.Error("the node goes on with its old data; motcua restore --at can fetch the later backup", "err", failed)
		return nil
	}
	n.log.Info("the backup is replayed", "until", until)
	return nil
}

// prepareReplayed treats the backup like a standby's copy. Nobody knows what the lost disk did after its last segment,
// so numbers skip, other offices are asked, and the admin is told.
func (n *folder) prepareReplayed(ctx context.Context, staged *store.Store) error {
	if err := staged.Update(ctx, func(t *store.Tx) error { return regain.MarkReplayed(t, n.cfg.Now()) }); err != nil {
		return err
	}
	return settingscopy.Advance(n.store, staged, n.cfg.Dir)
}

// housekeeping tells which places hold no acknowledged work. Each start writes the counts of revocations again; a
// revocation itself also changes the table of its credential.
func housekeeping(o *office.Office) func(store.Place) bool {
	counts := revocation.Module().Tables[0].Place
	return func(p store.Place) bool { return p == counts || o.LifeCycles.IsRebuilt(p) }
}

// rolledBack is when an update was rolled back, if that was the last change of program. Otherwise it is zero.
func (n *folder) rolledBack() time.Time {
	s, err := update.Folder(n.cfg.Dir).State()
	if err != nil || s.Failure == nil || s.Before != nil {
		return time.Time{}
	}
	return s.Since
}

func (n *folder) hasLeft() bool {
	select {
	case <-n.primary.Gone():
		return true
	default:
		return false
	}
}
