package scrub

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/lifecycle"
	"motcua/replication"
	"motcua/replication/job"
)

// Office knows what records mean, and who else keeps them. See recovery.Repairs.
type Office interface {
	Key(id digest.Digest) (*signed.PublicKey, bool)
	Code(t *store.Tx, chain digest.Digest) string
	Copies(ctx context.Context, chain digest.Digest, silent map[replication.Name]bool) iter.Seq[[]signed.Record]
	RowsLost(*store.Tx) error
	Relist(t *store.Tx, chain digest.Digest) error
}

// Backup reads the node's own backup. See backup.Streamer.
type Backup interface {
	Replay(ctx context.Context, each func(dump io.Reader, until uint64) error) error
	Search(ctx context.Context, each func(dump io.Reader) error, enough func() bool) error
}

// Config is what a keeper works with. All fields are required.
type Config struct {
	Store  *store.Store
	Blobs  *blob.Store
	Office Office
	Backup Backup
	Now    func() time.Time
	Log    *slog.Logger
}

// Keeper looks after the stored data of a node.
type Keeper struct {
	cfg     Config
	care    store.Care
	readNow job.Signal
	mendNow job.Signal
	asked   atomic.Bool   // a reading is wanted even if none is due
	files   chan struct{} // full while the files of the database are checked

	mu      sync.Mutex
	damaged map[store.Subject]effort
}

// New makes a keeper, and notes what was found when the store opened. Call it before the office acts.
func New(ctx context.Context, cfg Config) (*Keeper, error) {
	k := &Keeper{
		cfg: cfg, care: cfg.Store.Care(), damaged: map[store.Subject]effort{},
		files: make(chan struct{}, 1),
	}
	if err := k.noteFindings(ctx); err != nil {
		return nil, fmt.Errorf("note damage of the database: %w", err)
	}
	return k, nil
}

func (k *Keeper) noteFindings(ctx context.Context) error {
	return k.care.NoteFindings(ctx, k.cfg.Now(), func(t *store.Tx) error {
		return errors.Join(k.cfg.Office.RowsLost(t), changeProgress(t, func(p *progress) { p.Refill = true }))
	})
}

// tendEvery is how soon what a full disk has held back is written, if nothing else is.
const tendEvery = 5 * time.Minute

// Jobs read the stored data through, and bring back what is damaged. Run them once, beside [store.Care.Patrol].
func (k *Keeper) Jobs() []job.Job {
	return []job.Job{
		{
			Name: "store/check", Start: k.readAtStart, Do: k.readIfDue, Delay: lookEvery, Every: lookEvery,
			Wake: k.readNow.Sent,
		},
		{Name: "store/suspects", Do: k.examineSuspects, Wake: k.care.Suspected},
		{Name: "store/tend", Do: k.care.Tend, Delay: tendEvery, Every: tendEvery},
		{
			Name: "repair/records", Start: k.recallNotes, Do: k.bringBack, Every: firstRetry, Slowest: lastRetry,
			Wake: k.mendNow.Sent,
		},
	}
}

// examineSuspects examines what readers have found damaged.
func (k *Keeper) examineSuspects(ctx context.Context) error {
	for _, s := range k.care.TakeSuspects() {
		k.suspect(ctx, s)
	}
	return nil
}

// refillWait bounds AwaitRefill: the counter works with the line cut, too.
const refillWait = 20 * time.Second

// AwaitRefill waits a little while lost rows are coming back from the backup, so that no act builds on older ones.
func (k *Keeper) AwaitRefill(ctx context.Context) {
	for begun := time.Now(); time.Since(begun) < refillWait && ctx.Err() == nil; time.Sleep(time.Second / 10) {
		if p, _ := progressOf(k.cfg.Store); !p.Refill {
			return
		}
	}
}

// CheckNow has everything read through at once, and everything that is damaged looked for again.
func (k *Keeper) CheckNow() {
	k.mu.Lock()
	defer k.mu.Unlock()
	for s := range k.damaged {
		k.damaged[s] = untried
	}
	k.asked.Store(true)
	k.readNow.Send()
	k.mendNow.Send()
}

func (k *Keeper) warn(ctx context.Context, message string, err error) {
	if err != nil && ctx.Err() == nil {
		k.cfg.Log.Warn(message, "err", err)
	}
}

// progress is what a keeper remembers over a restart. Times are Unix seconds.
type progress struct {
	Read   int64  `cbor:"1,keyasint,omitempty"` // when the last reading ended
	Begun  int64  `cbor:"2,keyasint,omitempty"` // of the reading under way
	From   []byte `cbor:"3,keyasint,omitempty"` // where that goes on
	Refill bool   `cbor:"4,keyasint,omitempty"` // the store is to be compared with its backup
}

const progressName = "upkeep"

func progressIn(t *store.Tx) (p progress, err error) {
	b, stored, err := t.Get(progressName)
	if stored {
		err = cbor.UnmarshalKept(b, &p)
	}
	return p, err
}

func progressOf(s *store.Store) (progress, error) {
	return lifecycle.View(s, progressIn)
}

func changeProgress(t *store.Tx, change func(*progress)) error {
	p, err := progressIn(t)
	if err != nil {
		return err
	}
	change(&p)
	return lifecycle.PutSetting(t, progressName, p)
}

func (k *Keeper) remember(ctx context.Context, change func(*progress)) error {
	return k.cfg.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return changeProgress(t, change) })
}
