package server

import (
	"cmp"
	"context"
	"time"

	"motcua/node/backup"
	"motcua/node/backup/recovery"
	"motcua/node/backup/settingscopy"
	"motcua/node/office"
	"motcua/node/office/migration"
	"motcua/node/server/update"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/procedures"
	"motcua/node/store/tombstone/revocation"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// replayBackup brings an old data folder up to its backup, before the office opens. Where that cannot be done, the
// node opens with what it has: see takeBackupJob.
func (n *folder) replayBackup(ctx context.Context, l *transport.Transport) (err error) {
	if _, offline := n.cfg.Conn.(unplugged); offline || n.hasLeft() {
		return nil
	}

	r := &backup.Replayer{
		Dir: n.path(backupFolder), Self: n.self(), Ring: n.ring, Link: l, Store: n.store, Blobs: n.blobs,
		Now: n.cfg.Now, Log: n.log, Via: (&guardianship{folder: n}).via, RolledBack: n.rolledBack(),
		Resolver: n.replica, Options: store.Options{Log: n.log, NoMerging: n.cfg.Store.NoMerging},
		Prepare: n.prepareReplayed,
	}
	answered, ahead, _ := r.Ask(ctx)
	n.unanswered = !answered || ahead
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
	case answered && r.SentAll():
		if err := recovery.KeepWhole(ctx, n.store); err != nil {
			n.log.Error("numbers are skipped if this folder is a copy", "err", err)
		}
	}
	return r.Close()
}

// replaceStore fails only if it leaves no store open.
func (n *folder) replaceStore(ctx context.Context, r *backup.Replayer) error {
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
		n.log.Warn("the node opens with its old data, and takes the later work while it runs", "err", failed)
		return nil
	}
	n.log.Info("the backup is replayed", "until", until)
	return nil
}

// prepareReplayed treats the backup like a standby's copy. Nobody knows what the lost disk did after its last segment,
// so numbers skip, other offices are asked, and the admin is told.
func (n *folder) prepareReplayed(ctx context.Context, staged *store.Store) error {
	if err := staged.Update(ctx, func(t *store.Tx) error { return recovery.MarkReplayed(t, n.cfg.Now()) }); err != nil {
		return err
	}
	return settingscopy.Advance(n.store, staged, n.cfg.Dir)
}

// doubtNumbers keeps a node that may be an old copy from giving a number twice. Without a backup, nothing could end
// the doubt.
func (n *folder) doubtNumbers(ctx context.Context, o *office.Office, backup *backup.Streamer) {
	if backup.Status().Segments == 0 {
		return
	}
	if err := o.Auditor.BeginDoubt(ctx); err != nil {
		n.log.Error("no numbers are skipped, though the backup target has not answered", "err", err)
	}
}

// extendDoubt waits only briefly for the store, which an office with a standby may hold back.
func (n *folder) extendDoubt(o *office.Office) {
	ctx, cancel := context.WithTimeout(context.Background(), 2*jumpWait)
	defer cancel()

	if err := o.Auditor.ExtendDoubt(ctx); err != nil {
		n.log.Error("too few numbers may be skipped, though the backup target has not answered", "err", err)
	}
}

// takeBackupJob brings a later backup into the running node, and reads again what that keeps in memory.
func (n *Server) takeBackupJob() job.Job {
	take := func(ctx context.Context, from backup.Later) (whole bool, err error) {
		defer n.jobs.Hurry()
		err = migration.Late(ctx, n.office, n.cfg.Dir, from.Store, func() (err error) {
			whole, err = n.takeBackup(ctx, from)
			return err
		})
		return whole, err
	}

	return n.backup.TakeJob(backup.Taker{
		Resolver: n.replica, Options: store.Options{Log: n.log, NoMerging: n.cfg.Store.NoMerging}, Take: take,
		Failed: n.office.Regainer.BackupWaits,
	})
}

func (n *Server) takeBackup(ctx context.Context, from backup.Later) (bool, error) {
	whole, err := n.office.Regainer.TakeBackup(ctx, from)
	n.office.Till.LoadRates()
	if err != nil {
		return false, err
	}

	allSettings, err := n.takeSettings(ctx, cmp.Or(from.Base, n.store), from.Store)
	return whole && allSettings, err
}

// takeSettings takes the files of settings that only the backup has changed, and reports the others.
func (n *Server) takeSettings(ctx context.Context, base, later *store.Store) (whole bool, _ error) {
	changed, conflicts := settingscopy.Compare(base, later, n.cfg.Dir)
	if !changed {
		return true, nil
	}

	for _, name := range conflicts {
		d := damage.Damage{Kind: damage.Conflict, Key: name, Detail: name, Since: n.cfg.Now()}
		if err := n.store.Update(ctx, func(t *store.Tx) error { return t.NoteDamage(d) }); err != nil {
			return false, err
		}
	}

	defer n.loadSettings()
	return len(conflicts) == 0, settingscopy.Advance(base, later, n.cfg.Dir)
}

// housekeeping tells which places hold no acknowledged work. Each start writes the counts of revocations again; a
// revocation itself also changes the table of its credential.
func housekeeping(o *office.Office) func(store.Place) bool {
	counts := revocation.Module().Tables[0].Place
	return func(p store.Place) bool { return p == counts || procedures.IsCopy(p) || o.LifeCycles.IsRebuilt(p) }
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
