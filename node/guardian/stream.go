package guardian

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"motcua/crypto/identity"
	"motcua/crypto/job"
	"motcua/node/blob"
	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/guardian"
	"motcua/replication/link"
)

// The measures of streaming.
const (
	every   = time.Minute      // between two rounds without work
	longest = 10 * time.Minute // between attempts, where the guardian is out of reach
	slack   = time.Hour        // sealed files are looked at again for so long: the clock may have stepped
	reserve = 1 << 30          // bytes of the disk that the first segment of a stream, the whole store, needs
	batch   = guardian.MaxNames / 2
	// A guardian that has not taken anything for so long is left for another, which is given everything.
	patience  = 72 * time.Hour
	compactAt = 20_000    // segments of a stream, after which another begins: each costs a restore some time
	keyEvery  = time.Hour // between exchanges of the province's key with somebody else than the guardian
	firstWait = 2 * time.Second
	// compareTime is for the first question after a start.
	compareTime = 20 * time.Second
)

// errNewer breaks off a sealed file because something was written meanwhile, or is fetched back, which goes first. The
// file goes on where it was.
var errNewer = errors.New("something newer goes first")

var (
	errNoGuardian = errors.New("no backup target is known on another server")
	errUnwanted   = errors.New("another backup target was chosen meanwhile")
)

// ErrNoKey is returned while the province has no key for backups: nobody could open them.
var ErrNoKey = errors.New("the province has no key for backups yet: see motcua recovery init")

// Config is what a streamer works with. The fields before Log are required.
type Config struct {
	Dir  string // of its state
	Self replication.Name
	Ring *identity.Ring
	Link *link.Link
	// Guardians returns those who may be this node's guardian, the first choice first.
	Guardians func() []replication.Name
	Key       *guardian.KeyFile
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
	Local *guardian.Guardian
	// Via returns the servers through which a store is reached: see [guardian.Route]. It may be nil.
	Via func(store replication.Name) []replication.Name
	// Wanted returns the guardian to which the backup is to move from its present one, or "": see [Streamer.Move].
	// With nil, a guardian that is not among Guardians is left at once.
	Wanted func(present replication.Name) replication.Name
	// Before is called before each round, to put into the store what is to be backed up with it. It may be nil.
	Before func(context.Context)
	// Admit is called when the guardian has answered, before anything is sent. It may wait or refuse, and may be nil.
	Admit func(context.Context) error
	// Restart is called when the backup is ahead, and tells whether the node stops. If prepare returns true, the node
	// must acknowledge no more work and start again, so that a [Replayer] runs. It may be nil.
	Restart func(ctx context.Context, prepare func() bool) bool
	// RolledBack is when the data were returned to an earlier state on purpose. No backup up to then is replayed.
	RolledBack time.Time
}

// Streamer streams this node's backup. It is safe for concurrent use.
type Streamer struct {
	cfg Config
	log *slog.Logger

	visiting turn         // full during a conversation with the guardian
	urgent   atomic.Int32 // files that somebody waits for
	anew     atomic.Bool  // another stream is to begin
	offerAll atomic.Bool  // all files are to be offered again
	streamed job.Signal   // a round has ended well
	settled  job.Signal   // the same, or another guardian is wanted
	changed  job.Signal   // the guardians have changed, or work waits
	measured time.Time    // when a round last asked for the guardian's room
	offer    offer        // guarded by visiting

	worked atomic.Uint64             // commits with work since the start
	sent   atomic.Uint64             // how many of them the guardian has confirmed
	unsent atomic.Bool               // work may wait for a round
	failed atomic.Pointer[time.Time] // when the job's last round failed; nil if it ended well

	moving   sync.Mutex  // held during a move
	next     *Streamer   // fills the guardian to which the backup moves
	unwanted func() bool // of such a streamer: it is to break off

	forgetting turn        // held during a purge; it guards the next two
	cleared    []clearedAt // since this process began
	begunAgain uint64      // the rewrite whose stream was begun again because it did not read back

	mu     sync.Mutex
	status Status
	room   room
	full   bool             // the guardian has refused the last round for lack of room
	target replication.Name // to which the backup moves
	stuck  string           // why the last move has failed
	stale  string           // what the last purge has left
	well   time.Time        // when the guardian last took something or had everything, or when we began; monotonic
}

// Status is how a node's backup stands.
type Status struct {
	Guardian replication.Name `json:"guardian,omitempty"`
	Segments uint64           `json:"segments"`
	Until    time.Time        `json:"until,omitzero"`    // the guardian has everything up to then
	Files    time.Time        `json:"files,omitzero"`    // and every attachment up to then
	Key      uint32           `json:"key"`               // number of the province's key for backups; 0: it has none
	Problem  string           `json:"problem,omitempty"` // of the last attempt
	// Stale says why backups may still hold what was destroyed; it is empty when none does.
	Stale string `json:"stale,omitempty"`
	// Bytes is what the guardian keeps of this office, and Quota what it may keep; both 0 if it has not told.
	Bytes int64 `json:"bytes,omitempty"`
	Quota int64 `json:"quota_bytes,omitempty"`
	// Disk is how many more bytes the guardian's disk takes, for all offices; nil for a bucket.
	Disk *int64 `json:"disk_bytes,omitempty"`
	// FullIn is the days until the quota or the guardian's disk is used up; nil if that is not in sight.
	FullIn *int `json:"full_in_days,omitempty"`
	// MovingTo is the guardian that is to take over. MoveProblem is why it has not, or why a former one is not freed.
	MovingTo    replication.Name `json:"moving_to,omitempty"`
	MoveProblem string           `json:"move_problem,omitempty"`
	// Alone tells that there is no guardian on another server than this node's.
	Alone bool `json:"alone,omitempty"`
	// KeepsVersions tells that the guardian is a bucket that keeps what is deleted.
	KeepsVersions bool `json:"keeps_versions,omitempty"`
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
	st, err := s.loadState()
	if err != nil {
		return nil, err
	}
	// A machine that is switched off each evening must lose patience too, but not before it has tried for a while.
	if last := cmp.Or(st.Files, st.Head.Made); last > 0 {
		s.well = s.well.Add(-min(max(0, cfg.Now().Sub(time.Unix(last, 0))), patience-time.Hour))
	}
	s.note(st, nil)
	if s.roomFile().Load(&s.room) != nil {
		s.room = room{} // the forecast begins again
	}
	s.next = s.mover()
	next, err := s.next.loadState()
	s.target = next.Guardian
	return s, err
}

func (s *Streamer) route() guardian.Route { return guardian.Route{Link: s.cfg.Link, Via: s.cfg.Via} }

// keepPatience notes that the guardian does its work.
func (s *Streamer) keepPatience() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.well = time.Now()
}

func (s *Streamer) losePatience() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.well = time.Now().Add(-patience)
}

func (s *Streamer) patient() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Since(s.well) < patience
}

// Status tells how the backup stands.
func (s *Streamer) Status() Status {
	clean, _ := s.Clean()
	s.mu.Lock()
	defer s.mu.Unlock()
	key, _, _ := s.cfg.Key.Now()
	s.status.Key = key.Number
	out := s.status
	out.MoveProblem, out.Alone = s.stuck, len(s.cfg.Guardians()) == 0
	if s.cfg.Wanted != nil && out.Guardian != "" {
		out.MovingTo = s.cfg.Wanted(out.Guardian)
	}
	if s.room.Guardian == out.Guardian && out.Guardian != "" {
		out.Bytes, out.Quota, out.FullIn = s.room.Last.Bytes, s.room.Last.Quota, s.room.fullIn()
		out.Disk = s.room.Last.Disk
		out.KeepsVersions = s.room.KeepsVersions
	}
	if s.full {
		out.FullIn = new(0)
	}
	if !clean {
		out.Stale = cmp.Or(s.stale, errNotYet.Error())
	}
	return out
}

func (s *Streamer) note(st state, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status = Status{Guardian: st.Guardian, Segments: st.Head.Number}
	if st.Head.Number > 0 {
		s.status.Until = time.Unix(st.Head.Made, 0)
	}
	if st.Files > 0 {
		s.status.Files = time.Unix(st.Files, 0)
	}
	if err != nil {
		s.status.Problem = err.Error()
	}
	denied, _ := errors.AsType[*guardian.Denied](err)
	s.full = denied != nil && denied.Why == guardian.Full
}

// Jobs stream the backup, have guardians delete what was destroyed, and offer the province's key to possible guardians
// when these change.
func (s *Streamer) Jobs() []job.Job {
	changed, wait := &s.changed, firstWait+rand.N(firstWait)
	var asked time.Time
	stream := func(ctx context.Context) (time.Duration, error) {
		if _, _, known := s.cfg.Key.Now(); !known || time.Since(asked) >= keyEvery {
			asked = time.Now()
			s.askAround(ctx)
		}

		worked := s.unsent.Swap(false)
		err := s.Round(ctx)
		switch {
		case err == nil:
			s.failed.Store(nil)
			wait = job.Jitter(every, 0.25)
		case ctx.Err() != nil:
			s.unsent.Store(true) // for Flush
		case worked:
			s.failed.Store(new(time.Now()))
			wait = min(wait, failedRest)
		default:
			s.failed.Store(new(time.Now()))
			wait = job.Backoff{First: firstWait, Max: longest}.Next(wait)
		}
		return wait, err
	}
	return []job.Job{
		{
			Name: "backup/stream", Start: s.compare, Delay: wait, Step: stream, Wake: changed.Sent, Rest: roundRest,
			Quiet: true,
		},
		s.forgetJob(), s.offerKey(changed), s.moveJob(),
	}
}

// compare asks the guardian at once whether this folder is an old copy: acts wait for what follows from it, for some
// seconds only. Where there is no answer, the next round finds out.
func (s *Streamer) compare(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, compareTime)
	defer cancel()
	st, err := s.loadState()
	if err != nil {
		return err
	}
	c, _, err := s.meet(ctx, &st)
	if err == nil {
		c.Close()
	}
	return err
}

// meet finds the guardian and hears what it has of this machine.
func (s *Streamer) meet(ctx context.Context, st *state) (*guardian.Session, []guardian.Head, error) {
	c, err := s.dial(ctx, st)
	if err != nil {
		return nil, nil, err
	}
	heads, key, err := c.Heads(s.cfg.Key.Record())
	if err == nil {
		s.takeKey(key)
	}
	if err == nil && s.cfg.Admit != nil {
		err = s.cfg.Admit(ctx)
	}
	if err == nil {
		err = s.restartIfBehind(ctx, c, *st, heads)
	}
	if err == nil {
		err = s.recognise(ctx, st, heads)
	}
	if err != nil {
		c.Close()
		return nil, nil, err
	}
	return c, heads, nil
}

// recognise finds out whether the guardian has records that this folder does not remember.
func (s *Streamer) recognise(ctx context.Context, st *state, heads []guardian.Head) error {
	i := slices.IndexFunc(heads, func(h guardian.Head) bool { return st.forgot(h) })
	if i < 0 {
		return nil
	}
	until := time.Time{}
	if known := st.newest(); known > 0 {
		until = time.Unix(known, 0)
	}
	s.log.Warn("this folder is an old copy: the guardian has a newer backup than it remembers", "guardian",
		st.Guardian, "until", until)
	if s.cfg.PutBack != nil {
		if err := s.cfg.PutBack(ctx, until); err != nil {
			return err
		}
	}
	// A crash before the state is saved has it told again.
	st.Newest = max(st.newest(), heads[i].Made)
	return nil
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

// Round brings the guardian up to date: what was cut before, what was written since, and the sealed files.
// Sealed files may take days on a slow line: what is written meanwhile goes before them.
func (s *Streamer) Round(ctx context.Context) error {
	if s.cfg.Before != nil {
		s.cfg.Before(ctx)
	}
	st, err := s.loadState()
	if err == nil {
		err = s.round(ctx, &st)
	}
	for errors.Is(err, errNewer) {
		err = s.round(ctx, &st)
	}
	s.note(st, err)
	if err == nil {
		s.keepPatience()
		if s.next != nil {
			s.measure(ctx, st.Guardian)
		}
		s.streamed.Send()
		s.settled.Send()
	}
	return err
}

func (s *Streamer) round(ctx context.Context, st *state) error {
	if err := s.visit(ctx); err != nil {
		return err
	}
	defer s.leave()
	now, err := s.loadState() // a move may have ended meanwhile
	if err != nil {
		return err
	}
	*st = now
	if err := s.outdated(st); err != nil && !errors.Is(err, errNewer) { // also while the guardian is out of reach
		return err
	}
	c, heads, err := s.meet(ctx, st)
	if err != nil {
		return err
	}
	defer c.Close()
	if err := s.agree(c, st, heads); err != nil {
		return err
	}
	s.spare(ctx, st, heads)
	if err := s.push(c, st); err != nil {
		return err
	}
	worked := s.worked.Load()
	more, err := s.cut(ctx, st)
	if err == nil && more {
		err = s.push(c, st)
	}
	if err != nil {
		return err
	}
	s.sent.Store(worked)
	return s.files(ctx, c, st)
}

// dial finds the guardian: the one we have, or the first that answers.
func (s *Streamer) dial(ctx context.Context, st *state) (*guardian.Session, error) {
	target := s.movingTo() // the move talks with that one
	names := slices.DeleteFunc(slices.Clone(s.cfg.Guardians()), func(n replication.Name) bool { return n == target })
	if s.cfg.Wanted != nil && st.guarded() && !slices.Contains(names, st.Guardian) {
		names = append(names, st.Guardian) // it serves until the backup has moved
	}
	if i := slices.Index(names, st.Guardian); i >= 0 && st.guarded() {
		if s.patient() {
			names = names[i : i+1]
		} else {
			names = append(slices.Delete(names, i, i+1), st.Guardian) // it may be the only one
		}
	}
	if len(names) == 0 {
		return nil, errNoGuardian
	}
	var errs []error
	for _, n := range names {
		c, err := s.route().Dial(ctx, n)
		if (errors.Is(err, link.ErrRevoked) || errors.Is(err, replication.ErrUnknown)) && len(names) == 1 && s.patient() {
			s.losePatience() // it will not come back
			return s.dial(ctx, st)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", n, err))
			continue
		}
		if n != st.Guardian && st.guarded() {
			*st = state{Version: 1, Newest: st.newest(), Lineage: st.leaving(), Former: append(st.Former, st.Guardian)}
		}
		st.Guardian = n
		st.letGo()
		return c, nil
	}
	return nil, errors.Join(errs...)
}

// agree makes sure that the guardian's stream is ours, as far as we know it; otherwise another begins.
func (s *Streamer) agree(c *guardian.Session, st *state, heads []guardian.Head) error {
	_, sealing, ok := s.cfg.Key.Now()
	if !ok {
		return ErrNoKey
	}
	done, err := s.rewrites()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(heads, func(h guardian.Head) bool { return h.Stream == st.Head.Stream })
	if st.Rewrites != done && st.Head.Number == 0 && (i < 0 || heads[i].Number == 0) {
		// A stream without a segment serves again: each further one pushes an older one out, which may be whole.
		st.Rewrites, st.Next = done, nil
	}
	if !s.anew.Swap(false) && st.Start != nil && st.Head.Number < compactAt && st.Rewrites == done &&
		st.Recovery == sealing.ID() && st.Signer == s.cfg.Ring.Now().Sign.Public().ID() {
		switch {
		case i >= 0 && heads[i].ID == st.Head.ID:
			return nil
		case i >= 0 && st.Next != nil && heads[i].ID == st.Next.ID():
			return s.advance(st)
		case i < 0 && st.Head.Number == 0: // it was made, and not handed over yet
			return c.Start(*st.Start)
		}
		s.log.Warn("the guardian has another backup than this folder remembers: a new one begins", "guardian", st.Guardian)
	}
	if err := s.begin(st); err != nil {
		return err
	}
	return c.Start(*st.Start)
}

// push hands over the segment that was cut, if there is one.
func (s *Streamer) push(c *guardian.Session, st *state) error {
	if st.Next == nil {
		return nil
	}
	f, err := os.OpenFile(filepath.Join(s.cfg.Dir, segmentFile), os.O_CREATE|os.O_RDONLY, 0o600)
	if err != nil {
		return err
	}
	if err := whole(f, st.NextFile); err != nil {
		s.log.Warn("a segment that waited is damaged: it is cut again", "path", f.Name())
		st.Next = nil
		return errors.Join(f.Close(), st.save(s.cfg.Dir))
	}
	if err := c.Put(st.NextFile, f); err != nil {
		return err
	}
	if err := c.Append(*st.Next); err != nil {
		return err
	}
	// A crash here: the guardian's head is the segment that we remember as the next.
	return s.advance(st)
}

func (s *Streamer) advance(st *state) error {
	v, err := guardian.ReadSegment(*st.Next)
	if err != nil {
		return err
	}
	st.Head, st.Until, st.Next = v.After(st.Next.ID()), st.NextTo, nil
	if err := st.save(s.cfg.Dir); err != nil {
		return err
	}
	s.note(*st, nil) // the files that follow may take long
	return os.WriteFile(filepath.Join(s.cfg.Dir, segmentFile), nil, 0o600)
}
