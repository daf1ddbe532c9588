package restorecheck

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/backup"
	"motcua/node/backup/scrub"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication"
	"motcua/replication/job"
)

// Checker holds the drills of a node. All fields but Options are required.
type Checker struct {
	Dir      string // the scratch folder: it is emptied before and after each drill, but for "backup"
	Self     replication.Name
	Resolver replication.Resolver
	Keys     scrub.Keys
	Backup   *backup.Streamer
	Store    *store.Store
	Blobs    *blob.Store
	Options  store.Options
	Now      func() time.Time
	Log      *slog.Logger

	busy sync.Mutex
}

// Order says what a drill restores. The zero Order is the monthly one.
type Order struct {
	At        time.Time `json:"at,omitzero"` // a point in time; such a drill is not recorded
	AllPapers bool      `json:"all_papers"`
}

// sample is how many bytes of papers a drill fetches. The guardian itself reads all of them each week.
const sample = 256 << 20

// Jobs hold each drill when it is due. Chance spreads the offices of one guardian over the night.
func (d *Checker) Jobs() []job.Job {
	return []job.Job{{Name: "backup/drill", Do: d.holdIfDue, Delay: time.Hour, Every: 4 * time.Hour, Jitter: 0.5}}
}

func (d *Checker) holdIfDue(ctx context.Context) error {
	d.busy.Lock()
	defer d.busy.Unlock()
	record, _ := RecordOf(d.Store) // a damaged one is begun again
	switch {
	case d.Backup.Status().Until.IsZero():
		return nil
	case record.Last().IsZero():
		return d.save(ctx, Record{Since: d.Now()})
	case !record.due(d.Now()):
		return d.clear() // a power cut may have left something
	}
	_, err := d.hold(ctx, Order{})
	return err
}

// Hold holds a drill at once. A broken backup is told by the report; an error means that nothing was proved.
func (d *Checker) Hold(ctx context.Context, o Order) (Report, error) {
	if !d.busy.TryLock() {
		return Report{}, errors.New("a drill is under way; motcua node status shows its result when it has ended")
	}
	defer d.busy.Unlock()
	return d.hold(ctx, o)
}

func (d *Checker) hold(ctx context.Context, o Order) (Report, error) {
	r := Report{At: d.Now()}
	err := d.restore(ctx, o, &r)
	if errors.Is(err, backup.ErrBroken) {
		r.Problem, err = err.Error(), nil
	}
	r.Seconds = int64(d.Now().Sub(r.At).Seconds())
	if err == nil {
		r.Conclude()
	}
	if !o.At.IsZero() || ctx.Err() != nil {
		return r, err
	}
	record, _ := RecordOf(d.Store)
	if err != nil {
		record.PutOff = err.Error()
		return r, errors.Join(err, d.save(ctx, record))
	}
	d.Log.Info("restore drill held", "passed", r.Passed, "dossiers", r.Dossiers, "problem", r.Problem)
	// Once only: each stream pushes an older one out, which may hold what this store has lost.
	if !r.Passed && !record.Failed() {
		d.Backup.BeginAnew()
	}
	record.PutOff = ""
	record.Reports = append([]Report{r}, record.Reports[:min(len(record.Reports), reportsKept-1)]...)
	return r, d.save(ctx, record)
}

func (d *Checker) save(ctx context.Context, r Record) error {
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return d.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return t.Set(recordName, b) })
}

// clear empties the scratch folder, but for the streamer's part.
func (d *Checker) clear() (err error) {
	entries, _ := os.ReadDir(d.Dir) // it may not be there
	for _, e := range entries {
		if e.Name() != "backup" {
			err = errors.Join(err, os.RemoveAll(filepath.Join(d.Dir, e.Name())))
		}
	}
	return err
}

func (d *Checker) restore(ctx context.Context, o Order, r *Report) error {
	if err := errors.Join(d.clear(), os.MkdirAll(d.Dir, 0o700)); err != nil {
		return fmt.Errorf("make scratch folder: %w", err)
	}
	defer d.clear()
	into := backup.Opening{
		Dir: d.Dir, Store: filepath.Join(d.Dir, "store"), Self: d.Self, Resolver: d.Resolver, Options: d.Options,
	}
	into.Options.Ballast, into.Options.Log = false, d.Log
	found, err := d.Backup.Rehearse(ctx, into, o.At)
	if r.Guardian, r.Until = string(found.Guardian), found.Until; err != nil {
		return err
	}
	papers, err := r.Examine(ctx, into.Store, into.Options, d.Keys)
	if err != nil {
		return err
	}
	if err := r.compare(ctx, d.Store, into.Store, into.Options); err != nil {
		return fmt.Errorf("compare backup with the office: %w", err)
	}
	return d.checkPapers(ctx, papers, o.AllPapers, r)
}

// checkPapers looks for every paper at the guardian, and fetches some by chance, or all.
func (d *Checker) checkPapers(ctx context.Context, wanted map[digest.Digest]bool, all bool, r *Report) error {
	streamed := d.Backup.Status().Files
	kept, err := d.Backup.Papers(ctx)
	if err != nil {
		return err
	}
	bytes := int64(0)
	for _, i := range rand.Perm(len(kept)) {
		f := kept[i]
		if wanted[f.Name] && (all || bytes < sample) {
			if err := d.Backup.CheckPaper(ctx, f); errors.Is(err, backup.ErrBroken) {
				r.Missing++
			} else if err != nil {
				return err
			}
			r.Fetched++
			bytes += f.Size
		}
		delete(wanted, f.Name)
	}
	r.Pending = len(wanted)
	return d.Blobs.Each(ctx, func(e blob.Entry) error {
		if wanted[e.Name] && e.Modified.Before(streamed) {
			r.Missing++
			r.Pending--
		}
		return nil
	})
}
