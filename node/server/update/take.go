package update

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/release"
	"motcua/node/base/clock"
	"motcua/replication/job"
)

// ErrRestart ends a node whose next start has a change to carry out.
var ErrRestart = errors.New("the node stops to change its program")

// Platform names this machine in a release.
const Platform = runtime.GOOS + "-" + runtime.GOARCH

const (
	pause        = 5 * time.Minute  // between two looks at a release that waits; the desk must be idle that long
	probation    = 10 * time.Minute // for which a program must serve
	silence      = time.Hour        // within which it must have reached the directory
	fetchAhead   = 24 * time.Hour   // before its turn, so that offices fetch one after the other, and at night
	snapshotLife = 30 * 24 * time.Hour
)

// Edition is the node's copy of the directory.
type Edition interface {
	Annex(name string, on directory.Date) (directory.Annex, bool)
	Offices(on directory.Date) []directory.Office
	Watch() <-chan struct{}
}

// Depot is a depot.Client.
type Depot interface {
	Fetch(ctx context.Context, f release.File, path string) error
	Obstacle(ctx context.Context, o release.Offer) (string, error)
}

// Config is what a Taker works with. All fields are required.
type Config struct {
	Folder Folder
	// Program and Version are the path and the version of the program that serves.
	Program, Version string
	Office           directory.OfficeCode
	Recovery         []byte // of the genesis
	Edition          Edition
	Depot            Depot
	InReach          func() bool   // a server of the directory answers
	Signed           func() uint64 // records in the node's log
	Now              func() time.Time
	Clock            *clock.Clock // tells when Now is in doubt; nil: never
	Log              *slog.Logger
	// Deletions counts the store's deletions of personal data, and tells whether its files still have any; nil: none.
	Deletions func() (count uint64, inFiles bool, err error)
}

// Taker follows the directory's offer, in a running node. It is safe for concurrent use.
type Taker struct {
	cfg     Config
	restart job.Signal
	taking  sync.Mutex // one at a time writes programs
	mu      sync.Mutex // guards the state's file and what follows
	waits   string
}

// New makes a Taker. The caller holds the lock of the data folder.
func New(cfg Config) *Taker { return &Taker{cfg: cfg} }

// Status is how the node stands to the offer.
type Status struct {
	Version   string    `json:"version"`
	Probation bool      `json:"probation,omitempty"`
	Before    string    `json:"before,omitempty"`
	Offered   string    `json:"offered,omitempty"` // a later version that this office is to take
	Turn      time.Time `json:"turn,omitzero"`
	Waits     string    `json:"waits,omitempty"`   // why that was not taken at the last attempt
	Problem   string    `json:"problem,omitempty"` // with the offer or the state
	Failure   *Failure  `json:"failure,omitempty"`
	// NoSnapshot tells that Before can return only if it reads the present data.
	NoSnapshot bool `json:"no_snapshot,omitempty"`
	// SetAside is a folder that holds up a destruction until a person removes it.
	SetAside string `json:"set_aside,omitempty"`
}

// Status asks nobody outside.
func (t *Taker) Status() Status {
	p, err := t.plan()
	out := Status{Version: p.version, Probation: p.state.Probation, Failure: p.state.Failure}
	if p.state.Before != nil {
		out.Before = p.state.Before.Version
		out.NoSnapshot = p.state.Snapshot == nil
	}
	out.SetAside = t.heldAside()
	if err != nil {
		out.Problem = err.Error()
	}
	if p.pastFailure() {
		out.Failure = nil
	}
	if p.takes() {
		t.mu.Lock()
		defer t.mu.Unlock()
		out.Offered, out.Turn, out.Waits = p.offer.Version, p.turn, t.waits
	}
	return out
}

// plan is what the offer means for this office.
type plan struct {
	state   State
	version string
	offer   release.Offer // zero unless it is verified
	key     uint32
	file    release.File
	turn    time.Time // zero for an office that is held
}

func (p plan) later() bool  { return !p.offer.Withdrawn && release.Later(p.offer.Version, p.version) }
func (p plan) failed() bool { return p.state.Failure != nil && p.state.Failure.Offer == p.offer.ID() }
func (p plan) takes() bool  { return p.later() && !p.turn.IsZero() && !p.failed() }

// pastFailure tells that the province has answered the failure: it has withdrawn that version, or made another offer.
func (p plan) pastFailure() bool {
	f := p.state.Failure
	if f == nil || f.Stays != "" {
		return false
	}
	return release.Later(p.offer.Version, f.Version) || p.offer.Version == f.Version && (p.offer.Withdrawn || p.takes())
}

func (p plan) goesBack() bool {
	return p.offer.Withdrawn && p.offer.Version == p.version && p.state.Before != nil && !p.turn.IsZero() &&
		(p.state.Failure == nil || p.state.Failure.Stays == "")
}

func (t *Taker) plan() (p plan, err error) {
	p.version = t.cfg.Version
	if p.state, err = t.cfg.Folder.State(); err != nil {
		return p, err
	}
	if p.state.Running != nil {
		p.version = p.state.Running.Version
	}
	today := directory.DateOf(t.cfg.Now())
	a, ok := t.cfg.Edition.Annex(release.Annex, today)
	if !ok {
		return p, nil
	}
	var o release.Offer
	if err := json.Unmarshal(a.Body, &o); err != nil || o.Version == "" {
		return p, err
	}
	r, key, err := o.Signed.Verify(t.cfg.Recovery)
	if err == nil {
		err = o.Validate()
	}
	if err != nil {
		return p, fmt.Errorf("the directory's offer is refused: %w", err)
	}
	if key < p.state.Key {
		return p, fmt.Errorf("%s is signed with key %d, which key %d has replaced", r.Version, key, p.state.Key)
	}
	p.key = key
	if p.file, ok = r.Files[Platform]; !ok && release.Later(r.Version, p.version) && !o.Withdrawn {
		return p, fmt.Errorf("%s has no program for %s", r.Version, Platform)
	}
	p.offer, p.turn = o, o.Turns(t.cfg.Edition.Offices(today))[t.cfg.Office]
	return p, nil
}

// Jobs follow the directory's offer, and remove stale copies. Whoever runs them also calls AwaitRestart.
func (t *Taker) Jobs() []job.Job {
	w := watch{started: time.Now(), idleSince: t.cfg.Now()}
	step := func(ctx context.Context) (time.Duration, error) {
		wait, err := t.look(ctx, &w)
		if wait > 0 {
			wait += rand.N(time.Minute)
		}
		return wait, err
	}
	return []job.Job{
		{Name: "program/update", Step: step, Wake: t.cfg.Edition.Watch, Quiet: true}, // look logs
		{Name: "program/copies", Do: t.dropStaleCopies, Every: pause},
	}
}

// AwaitRestart returns ErrRestart when the node has to stop for a change, and nil when ctx ends.
func (t *Taker) AwaitRestart(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case <-t.restart.Sent():
		return ErrRestart
	}
}

// watch is what the job remembers between two looks.
type watch struct {
	started, idleSince time.Time
	signed             uint64
	reached            bool
}

// look does what is due, and returns when to look again: 0 for with the next edition.
func (t *Taker) look(ctx context.Context, w *watch) (wait time.Duration, err error) {
	p, err := t.plan()
	if p.key > p.state.Key {
		err = errors.Join(err, t.edit(func(s *State) error { s.Key = p.key; return nil }))
	}
	switch {
	case p.state.Next != nil || p.state.Back != nil: // the next start sees to it
	case p.goesBack():
		wait, err = pause, t.Back(Back{Why: "the province has withdrawn it"})
	case p.state.Probation:
		wait, err = pause, t.prove(p.state, w)
	case p.takes():
		wait, err = pause, t.approach(ctx, p, w)
	case p.state.Snapshot != nil:
		wait, err = 24*time.Hour, errors.Join(err, t.expireSnapshot(p.state))
	}
	if err != nil && ctx.Err() == nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if t.waits != err.Error() {
			t.waits = err.Error()
			t.cfg.Log.Warn("update waits", "err", err)
		}
	}
	return wait, err
}

// OnProbation tells whether the running release has still to prove itself. While it has, the panic of a job must end
// the process, so that the launcher counts it.
func (t *Taker) OnProbation() bool {
	s, err := t.cfg.Folder.State()
	return err == nil && s.Probation
}

// prove ends the probation. The directory answered just before a release was taken, so silence counts against that.
func (t *Taker) prove(s State, w *watch) error {
	w.reached = w.reached || s.Running == nil || s.Running.Offer == "" || t.cfg.InReach()
	switch served := time.Since(w.started); {
	case w.reached && served >= probation:
		return t.edit(func(s *State) error {
			s.Probation, s.Starts = false, 0
			s.Since = t.cfg.Now().Add(-served) // the launcher has only the machine's clock
			return nil
		})
	case served >= silence:
		return t.Back(Back{Why: "it has not reached the directory for an hour"})
	}
	return nil
}

// approach fetches the release ahead of the office's turn, and takes it at the first quiet moment from then on.
func (t *Taker) approach(ctx context.Context, p plan, w *watch) error {
	t.taking.Lock()
	defer t.taking.Unlock()
	if t.cfg.Now().Before(p.turn.Add(-fetchAhead)) {
		return nil
	}
	if info, err := os.Stat(t.packed(p)); err != nil || info.Size() != p.file.Size {
		return t.fetch(ctx, p) // that may take hours: the next look judges afresh
	}
	now := t.cfg.Now()
	if signed := t.cfg.Signed(); signed != w.signed {
		w.signed, w.idleSince = signed, now
	}
	if !release.Due(p.turn, now) || now.Sub(w.idleSince) < pause {
		return nil
	}
	switch obstacle, err := t.cfg.Depot.Obstacle(ctx, p.offer); {
	case err != nil:
		return err
	case obstacle != "":
		return fmt.Errorf("%.200s", obstacle)
	}
	return t.take(ctx, p)
}

// TakeNow takes the offered release whatever the timetable says, also one that has failed before.
func (t *Taker) TakeNow(ctx context.Context) error {
	t.taking.Lock()
	defer t.taking.Unlock()
	p, err := t.plan()
	if err != nil {
		return err
	}
	if !p.later() {
		return fmt.Errorf("the directory offers nothing later than %s", p.version)
	}
	return t.take(ctx, p)
}

func (t *Taker) packed(p plan) string { return t.cfg.Folder.path("packed-" + p.file.Digest.String()) }

func (t *Taker) fetch(ctx context.Context, p plan) error {
	if err := errors.Join(t.cfg.Folder.make(), t.cfg.Folder.roomForCopy()); err != nil {
		return err
	}
	name := filepath.Base(t.packed(p))
	t.cfg.Folder.borrow(name, p.file.Digest)
	if err := t.cfg.Depot.Fetch(ctx, p.file, t.packed(p)); err != nil {
		return err
	}
	t.cfg.Folder.share(name, p.file.Digest)
	return nil
}

func (t *Taker) take(ctx context.Context, p plan) error {
	if err := t.fetch(ctx, p); err != nil { // which checks the digest of a file that is there
		return err
	}
	next, err := t.unpack(p)
	if err != nil {
		return err
	}
	next.Offer = p.offer.ID()
	return t.order(func(s *State) (err error) {
		if s.Running == nil {
			if s.Running, err = t.cfg.Folder.keepFile(t.cfg.Program, t.cfg.Version); err != nil {
				return err
			}
			s.Installed = s.Running.Digest
		}
		s.Next, s.Back, s.Starts, s.Signed = next, nil, 0, t.cfg.Signed()
		return nil
	})
}

func (t *Taker) unpack(p plan) (*Program, error) {
	f, err := os.Open(t.packed(p))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	program, err := gzip.NewReader(f)
	if err != nil {
		return nil, fmt.Errorf("unpack %s: %w", p.offer.Version, err)
	}
	return t.cfg.Folder.keep(program, p.offer.Version)
}

// Back stops the node for the way back.
func (t *Taker) Back(b Back) error {
	return t.order(func(s *State) error { return s.OrderBack(b) })
}

// Stopped notes that the node ends in good order, so that this start does not count against its program.
func (t *Taker) Stopped() error {
	if s, err := t.cfg.Folder.State(); err != nil || s.Starts == 0 {
		return err
	}
	return t.edit(func(s *State) error { s.Starts = 0; return nil })
}

// expireSnapshot removes an old snapshot: it holds drafts and papers that the office has deleted since.
func (t *Taker) expireSnapshot(s State) error {
	if t.cfg.Now().Sub(s.Since) < snapshotLife || !t.cfg.Clock.MaySweep() {
		return nil
	}
	if err := t.edit(func(s *State) error { s.Snapshot = nil; return nil }); err != nil {
		return err
	}
	return os.RemoveAll(t.cfg.Folder.path(s.Snapshot.Name))
}

func (t *Taker) order(change func(*State) error) error {
	if err := t.edit(change); err != nil {
		return err
	}
	t.restart.Send()
	return nil
}

func (t *Taker) edit(change func(*State) error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.cfg.Folder.edit(change)
}
