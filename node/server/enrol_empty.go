package server

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"motcua/directory/replica"
	"motcua/node/backup"
	"motcua/replication/storage/disk"
)

// BackupError is why an office does not begin empty. Its machine is enrolled, and a restore needs no other token.
type BackupError struct {
	Target string
	Until  time.Time // zero where the target does not answer, and so may have a backup
}

func (e *BackupError) Error() string {
	if e.Until.IsZero() {
		return fmt.Sprintf("the office may have a backup at %s, which does not answer", e.Target)
	}
	return "the office has a backup at " + e.Target
}

// EnrolEmpty enrols a machine that is to begin without the office's records. Unless that is wanted anyway, it fails
// with a [BackupError] if an earlier machine has left a backup. It can be repeated after any failure.
func (r Restoration) EnrolEmpty(ctx context.Context, anyway bool) error {
	if p, err := PlaceOf(r.Dir); HasStore(r.Dir) ||
		err == nil && (!Restoring(r.Dir) || cmp.Or(r.Token.Office, p.Office) != p.Office) {
		return r.enrolAsItIs(ctx) // it keeps its records, or is refused as enrolled
	}
	if err := r.enrol(ctx); err != nil {
		return err
	}
	lock, err := disk.Lock(r.Dir)
	if err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	defer lock.Close()
	if err := r.leavePast(ctx, anyway); err != nil {
		return err
	}
	if err := os.RemoveAll(filepath.Join(r.Dir, restoreFolder)); err != nil {
		return err
	}
	return disk.SyncDir(r.Dir)
}

func (r Restoration) leavePast(ctx context.Context, anyway bool) error {
	e, g, err := loadEnrolment(r.Dir)
	if err != nil {
		return err
	}
	known, err := replica.Open(filepath.Join(r.Dir, replicaFolder), g)
	if err != nil || known.KeysEver(e.Office) < 2 {
		return err
	}
	if !anyway {
		if err := r.checkNoBackup(ctx, e, known); err != nil {
			return err
		}
	}
	return backup.BeginEmpty(filepath.Join(r.Dir, backupFolder))
}

func (r Restoration) checkNoBackup(ctx context.Context, e enrolment, known *replica.Replica) error {
	from, err := r.source(e, known)
	if err != nil {
		return err
	}
	defer from.Link.Close()
	switch kept, silent := from.List(ctx); {
	case len(kept) > 0:
		return &BackupError{string(kept[0].Guardian), kept[0].Until}
	case len(silent) > 0:
		return &BackupError{Target: string(silent[0])}
	}
	return ctx.Err()
}
