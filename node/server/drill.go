package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory/health"
	"motcua/directory/replica"
	"motcua/node/backup"
	"motcua/node/backup/recovery"
	"motcua/node/backup/restorecheck"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/store/blob"
)

// drillFolder is scratch, also of the backup.
const drillFolder = "drill"

func (n *folder) newDriller(o *office.Office, backup *backup.Streamer) *restorecheck.Checker {
	return &restorecheck.Checker{
		Dir: n.path(drillFolder), Self: n.self(), Resolver: n.replica,
		Keys: recovery.RepairsOf(&o.Regainer).Key, Backup: backup, Store: n.store, Blobs: n.blobs,
		Options: n.cfg.Store, Now: n.cfg.Now, Log: n.log,
	}
}

// adminDrill takes a restorecheck.Order, and answers with the report when the drill has ended.
func (tl *tools) adminDrill(w http.ResponseWriter, r *http.Request) {
	var o restorecheck.Order
	if !readRequest(w, r, "verify backup", 1024, &o) {
		return
	}
	report, err := tl.drills.Hold(r.Context(), o)
	if errors.Is(err, backup.ErrNoBackup) && tl.backup.Status().Key == 0 {
		err = backup.ErrNoKey
	}
	if err != nil {
		err = fmt.Errorf("the backup could not be tried: %w", err)
	}
	answer(w, report, err)
}

func pulseOfDrills(n *parts, p *health.Pulse) error {
	r, err := restorecheck.RecordOf(n.store)
	if p.DrillFailed = r.Failed(); !r.Last().IsZero() {
		p.DrillAge = new(max(0, n.cfg.Now().Unix()-r.Last().Unix()))
	}
	return err
}

// VerifyRestore opens a fetched backup into a scratch folder and examines it. FinishRestore can follow.
func VerifyRestore(
	ctx context.Context, dir string, answer []byte, o store.Options,
) (r restorecheck.Report, err error) {
	r.At = time.Now()
	err = withOpening(dir, o, func(into backup.Opening, known *replica.Replica) (err error) {
		scratch := filepath.Join(dir, drillFolder)
		if err := errors.Join(os.RemoveAll(scratch), os.Mkdir(scratch, 0o700)); err != nil {
			return err
		}
		defer os.RemoveAll(scratch)
		into.Store = filepath.Join(scratch, storeFolder)
		if r.Until, err = into.Open(ctx, answer); err != nil {
			return err
		}
		missing, err := r.Examine(ctx, into.Store, o, func(id digest.Digest) (*signed.PublicKey, bool) {
			if p, ok := known.Signer(id); ok && p.Keys != nil {
				return p.Keys.Sign, true
			}
			return nil, false
		})
		if err != nil {
			return err
		}
		blobs, err := blob.Open(filepath.Join(dir, blobFolder))
		if err != nil {
			return err
		}
		defer blobs.Close()
		err = blobs.Each(ctx, func(e blob.Entry) error { delete(missing, e.Name); return nil })
		r.Missing, r.Fetched = len(missing), r.Papers-len(missing) // each was checked when it was fetched
		return err
	})
	r.Seconds = int64(time.Since(r.At).Seconds())
	r.Conclude()
	return r, err
}
