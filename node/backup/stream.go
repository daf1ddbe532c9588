package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"motcua/crypto/machinekey"
	"motcua/node/base/atom"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// The measures of streaming.
const (
	every     = time.Minute      // for which drafts and housekeeping may wait
	longest   = 10 * time.Minute // between attempts, where the guardian is out of reach
	slack     = time.Hour        // sealed files are looked at again for so long: the clock may have stepped
	reserve   = 1 << 30          // bytes of the disk that the first segment of a stream, the whole store, needs
	largeFile = 1 << 20          // bytes, beyond which a segment is not read through during a visit
	batch     = backupserver.MaxNames / 2
	// A guardian that has not taken anything for so long is left for another, which is given everything.
	patience  = 72 * time.Hour
	keyEvery  = time.Hour // between exchanges of the province's key with somebody else than the guardian
	firstWait = 2 * time.Second
	// compareTime is for the first question after a start.
	compareTime = 20 * time.Second
)

// errNewer breaks off a transfer because something was written meanwhile, or is fetched back, which goes first. The
// transfer goes on where it was.
var errNewer = errors.New("something newer goes first")

var (
	errNoGuardian = errors.New("no backup target is known on another server")
	errLongCut    = errors.New("the next segment takes long to cut")
	errUnwanted   = errors.New("another backup target was chosen meanwhile")
)

// ErrNoKey is returned while the province has no key for backups: nobody could open them.
var ErrNoKey = errors.New("the province has no key for backups yet: see motcua recovery init")

// Config is what a streamer works with. The fields before Log are required.
type Config struct {
	Dir  string // of its state
	Self replication.Name
	Ring *machinekey.Ring
	Link *transport.Transport
	// Guardians returns those who may be this node's guardian, the first choice first.
	Guardians func() []replication.Name
	Key       *backupserver.KeyFile
	Store     *store.Store
	Blobs     *blob.Store
	Now       func() time.Time
	Log       *slog.Logger
	// PutBack is told when the guardian has newer records than this folder remembers: it is an old copy, which has
	// everything up to a time, zero where it remembers no backup. It may be nil; while it fails, nothing is streamed.
	PutBack func(ctx context.Context, until time.Time) error
	// Rewrites counts how often the store was rewritten to be rid of deleted rows. Each time another stream begins, and
	// the guardians delete the older ones. Nil for never.
	Rewrites func() (uint64, error)
	// Former returns who may have been this node's guardian in the past. It may be nil.
	Former func() []replication.Name
	// Closed returns the closed offices that this one has taken over from. It may be nil.
	Closed func() ([]Closed, error)
	// Local is this node's own guardian, which may have the backup of a closed office. It may be nil.
	Local *backupserver.Server
	// Via returns the servers through which a store is reached: see [backupserver.Route]. It may be nil.
	Via func(store replication.Name) []replication.Name
	// Wanted returns the guardian to which the backup is to move from its present one, or "": see [Streamer.Move].
	// With nil, a guardian that is not among Guardians is left at once.
	Wanted func(present replication.Name) replication.Name
	// Before is called before each round, to put into the store what is to be backed up with it. It may be nil.
	Before func(context.Context)
	// Admit is called when the guardian has answered, before anything is sent. It may wait or refuse, and may be nil.
	Admit func(context.Context) error
	// Current is called each time that the guardian has answered, and has nothing to be taken. It may be nil.
	Current func(context.Context) error
	// Restart is not called.
	//
	// RolledBack is when the data were returned to an earlier state on purpose. No backup up to then is replayed.
	RolledBack time.Time
	// Scratch is the folder for copies of segments that have arrived, on the file system of Dir. Default: Dir.
	Scratch string
}

// Streamer streams this node's backup. It is safe for concurrent use.
type Streamer struct {
	cfg Config
	log *slog.Logger

	visiting *turn        // full during a conversation with the guardian
	urgent   atomic.Int32 // files that somebody waits for
	anew     atomic.Bool  // another stream is to begin
	offerAll atomic.Bool  // all files are to be offered again
	streamed job.Signal   // a round has ended well
	settled  job.Signal   // the same, or another guardian is wanted
	changed  job.Signal   // the guardians have changed, or work waits
	found    *job.Signal  // a later backup waits
	measured time.Time    // when a round last asked for the guardian's room

	// These are guarded by visiting.
	offer     offer
	confirmed confirmed
	droppedAt uint64    // the rewrite after which the segments on this disk were deleted
	met       time.Time // when the last round ended, by Config.Now; zero if it failed

	unsent atomic.Bool             // work may wait for a round
	failed atom.Pointer[time.Time] // when the job's last round failed; nil if it ended well

	moving   *turn       // held during a move
	next     *Streamer   // fills the second stream; nil in that streamer
	present  *Streamer   // of such a streamer, while both have the same guardian
	unwanted func() bool // of such a streamer: it is to break off

	forgetting *turn       // held during a purge; it guards the next two
	cleared    []clearedAt // since this process began
	begunAgain uint64      // the rewrite whose stream was begun again because it did not read back

	mu     sync.Mutex
	status Status
	room   room
	full   bool             // the guardian has refused the last round for lack of room
	target replication.Name // of the second stream
	stuck  string           // why the last move has failed
	stale  string           // what the last purge has left
	well   time.Time        // when the guardian last took something or had everything, or when we began; monotonic
}

// New makes a streamer. Nothing is streamed before its jobs run.
func New(cfg Config) (*Streamer, error) {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("open backup: %w", err)
	}
	s := &Streamer{visiting: newTurn(), forgetting: newTurn(), cfg: cfg, log: cfg.Log, well: time.Now()}
	s.moving = newTurn()
	s.found = new(job.Signal)
	st, err := s.loadState()
	if err != nil {
		return nil, err
	}
	s.resumePatience(st)
	s.note(st, nil)
	if s.roomFile().Load(&s.room) != nil {
		s.room = room{} // the forecast begins again
	}
	s.next = s.mover()
	next, err := s.next.loadState()
	s.target = next.Guardian
	s.next.resumePatience(next)
	return s, err
}

// resumePatience lets a machine that is switched off each evening lose patience too, once it has tried for a while.
func (s *Streamer) resumePatience(st state) {
	if last := cmp.Or(st.Files, st.Head.Made); last > 0 {
		s.well = s.well.Add(-min(max(0, s.cfg.Now().Sub(time.Unix(last, 0))), patience-time.Hour))
	}
}

// Jobs stream the backup, have guardians delete what was destroyed, and offer the province's key to possible guardians
// when these change.
func (s *Streamer) Jobs() []job.Job {
	changed, wait := &s.changed, firstWait+rand.N(firstWait)
	var asked, due time.Time
	stream := func(ctx context.Context) (time.Duration, error) {
		if _, _, known := s.cfg.Key.Now(); !known || time.Since(asked) >= keyEvery {
			asked = time.Now()
			s.askAround(ctx)
		}

		woken := time.Now().Before(due)
		select {
		case <-changed.Sent(): // what came during the pause before this pass is a part of it
			woken = true
		default:
		}

		var err error
		worked := s.unsent.Swap(false)
		if woken || worked || !s.skipRound(ctx) {
			err = s.Round(ctx)
		}

		switch {
		case err == nil:
			atom.Store(&s.failed, nil)
			wait = job.Jitter(every, 0.25)
		case ctx.Err() != nil:
			s.unsent.Store(true) // for Flush
		case worked:
			atom.Store(&s.failed, new(time.Now()))
			wait = min(wait, failedRest)
		default:
			atom.Store(&s.failed, new(time.Now()))
			wait = job.Backoff{First: firstWait, Max: longest}.Next(wait)
		}
		due = time.Now().Add(wait)
		return wait, err
	}
	return []job.Job{
		{
			Name: "backup/stream", Start: s.compare, Delay: wait, Step: stream, Wake: changed.Sent, Rest: roundRest,
			Gather: gatherTime, Quiet: true,
		},
		s.forgetJob(), s.offerKey(changed), s.moveJob(),
	}
}

// askAround exchanges the province's key with somebody by chance, so that it spreads.
func (s *Streamer) askAround(ctx context.Context) {
	if s.visit(ctx) != nil { // a guardian ends a long reading of the backup when a second visit comes
		return
	}
	defer s.leave()
	names := s.cfg.Guardians()
	for _, i := range rand.Perm(len(names)) {
		if s.exchangeKey(ctx, names[i]) {
			return
		}
	}
}
