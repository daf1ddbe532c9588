package standby

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transport"
)

// phase is how far a takeover has come. Only a bar leads back, from fencing.
type phase string

const (
	following phase = ""
	fencing   phase = "fencing"  // the primary gets no lease any more, and the term is being raised
	adopting  phase = "adopting" // the office is this machine's, and the copy is being made fit to run
	placing   phase = "placing"  // the copy's entries are being moved up
)

// followerState is what the second machine keeps.
type followerState struct {
	Office  directory.OfficeCode `json:"office"`
	Primary string               `json:"primary"` // its address
	Key     digest.Digest        `json:"key"`
	Move    bool                 `json:"move,omitempty"`
	Addr    string               `json:"addr"`
	Portal  string               `json:"portal,omitempty"`
	Term    int64                `json:"term"`
	// Claimed is the term of a takeover that has met a bar. The directory may have it.
	Claimed int64 `json:"claimed,omitempty"`
	// Overrules is set while fencing, if the order was to risk two writers.
	Overrules bool `json:"overrules,omitempty"`

	Rows position `json:"rows"`
	// Staged is set while rows wait to be applied: the key of their file, or wholeStaged.
	Staged []byte    `json:"staged,omitempty"`
	Until  time.Time `json:"until,omitzero"`
	Signed uint64    `json:"signed"` // by the office, at the last heartbeat

	Phase phase `json:"phase,omitempty"`
	Left  int64 `json:"left,omitempty"` // of a hand-over, as the primary has said
}

func stateFileIn(dir string) datadir.JSONFile {
	return datadir.JSONFile{
		Path: filepath.Join(dir, ownFolder, "state.json"), Required: true,
		Remedy: "empty the folder, and join with another invitation",
	}
}

// IsFollower tells whether a data folder is that of a standby, or of a move that is not finished.
func IsFollower(dir string) bool {
	_, err := os.Stat(stateFileIn(dir).Path)
	return err == nil
}

// CopyIn is the folder of a follower's copy.
func CopyIn(dir string) string { return filepath.Join(dir, ownFolder, "copy") }

// Takeover says how an office comes to a machine.
type Takeover struct {
	Copy         string // its data folder; nothing in it is open
	Addr, Portal string
	// Left is when the primary handed it over, by that one's clock; zero for a forced takeover.
	Left time.Time
}

// Config is what a follower works with. All fields but Store and Step are required.
type Config struct {
	Dir    string
	Listen func() (net.PacketConn, error) // opens a socket at any port
	Store  store.Options
	// Province calls use with the other machines, which it reaches under the office's keys in the copy.
	Province func(copy string, use func(Province) error) error
	// Adopt makes the copy fit to run here. After a crash it is called again.
	Adopt func(context.Context, Takeover) error
	Log   *slog.Logger
	// Step is told of each durable step, and may fail it as a kill would. It is for tests.
	Step func(name string) error
}

// Join makes a folder that of a follower. Addr and portal are where the office will be reached; an empty portal stays
// as it is. It can be repeated after a failure.
func Join(ctx context.Context, cfg Config, v Invitation, addr, portal string) error {
	if err := prepare(cfg.Dir); err != nil {
		return err
	}
	f := &Follower{cfg: cfg, state: followerState{
		Office: v.Office, Primary: v.Addr, Key: v.Key, Move: v.Move, Addr: addr, Portal: portal,
	}}
	if err := f.open(); err != nil {
		return err
	}
	defer f.Close()
	s, w, err := f.dial(ctx, hello{Purpose: toJoin, Secret: v.Secret, Addr: addr})
	if err != nil {
		return err
	}
	s.Close()
	// A crash before this leaves keys that the primary knows: it admits them again.
	return f.save("joined", func(st *followerState) { st.Term = w.Term })
}

// prepare makes a folder, and refuses one that holds something else.
func prepare(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if IsFollower(dir) {
		return fmt.Errorf("%s has joined an office already; go on without an invitation, "+
			"or delete the copy with motcua node wipe", dir)
	}
	for _, e := range entries {
		if !slices.Contains([]string{ownFolder, lockFile, "log", "lost+found", "admin.sock"}, e.Name()) {
			return fmt.Errorf("%s is not empty: it has %s; choose another folder, or, if its office has left it, "+
				"empty it with motcua node wipe", dir, e.Name())
		}
	}
	return errors.Join(os.MkdirAll(CopyIn(dir), 0o700), disk.SyncDir(dir), disk.SyncDir(filepath.Dir(dir)))
}

// wish is what a person has asked of a follower.
type wish uint8

const (
	noWish wish = iota
	handOver
	byForce // a hand-over if the primary answers
	despiteBar
)

// Follower is the side of the second machine. It is safe for concurrent use.
type Follower struct {
	cfg     Config
	lock    *os.File
	link    *transport.Transport
	key     digest.Digest // its own
	blobs   *blob.Store
	fetched atomic.Int64
	wished  job.Signal

	using sync.RWMutex // held for writing while rows is opened or closed
	rows  *store.Store // nil before the first copy

	mu               sync.Mutex
	state            followerState
	saved            time.Time
	has              uint64 // signed records in the copy
	heard            time.Time
	asked            time.Time // for the office; zero once the primary has said that it has kept it
	wish             wish
	refusal, problem string
	surveying        bool // somebody waits for loss
	loss             *Loss
}

// OpenFollower opens a folder that has joined. Close it.
func OpenFollower(cfg Config) (*Follower, error) {
	f := &Follower{cfg: cfg}
	if err := stateFileIn(cfg.Dir).Load(&f.state); err != nil {
		return nil, err
	}
	if err := f.open(); err != nil {
		return nil, err
	}
	if f.state.Move {
		f.wish = handOver
	}
	return f, nil
}

func (f *Follower) path(name string) string { return filepath.Join(f.cfg.Dir, ownFolder, name) }

func (f *Follower) inCopy(name string) string { return filepath.Join(CopyIn(f.cfg.Dir), name) }

// open locks the folder, and opens the link.
func (f *Follower) open() (err error) {
	if f.lock, err = disk.Lock(f.cfg.Dir); err != nil {
		return err
	}
	defer func() {
		if err != nil {
			f.lock.Close()
		}
	}()
	keys := f.path("machine.pem")
	id, err := keyfile.Load(keys)
	if errors.Is(err, fs.ErrNotExist) {
		if id, err = machinekey.Generate(); err == nil {
			err = keyfile.Save(id, keys)
		}
	}
	if err != nil {
		return err
	}
	f.key = machinekey.TLSID(id.Public().TLS)
	conn, err := f.cfg.Listen()
	if err != nil {
		return err
	}
	if f.link, err = transport.New(transport.Config{Name: "standby", Identity: id, Resolver: Nobody{},
		Conn: conn}); err != nil {
		conn.Close()
	}
	return err
}

// Nobody is the resolver of a machine that has no edition, and so knows no peer.
type Nobody struct{}

func (Nobody) Resolve(replication.Name) (replication.Peer, error) {
	return replication.Peer{}, replication.ErrUnknown
}

func (Nobody) Identify(digest.Digest) (replication.Peer, error) {
	return replication.Peer{}, replication.ErrUnknown
}

// Close lets go of the folder.
func (f *Follower) Close() error { return errors.Join(f.link.Close(), f.closeCopy(), f.lock.Close()) }

func (f *Follower) now() followerState {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.state
}

// note changes what is in memory.
func (f *Follower) note(edit func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	edit()
}

// save changes the state durably. Only the goroutine that runs the follower calls it.
func (f *Follower) save(step string, edit func(*followerState)) error {
	next := f.now()
	edit(&next)
	if err := f.step("before " + step); err != nil {
		return err
	}
	if err := stateFileIn(f.cfg.Dir).Save(next); err != nil {
		return err
	}
	f.note(func() { edit(&f.state); f.saved = time.Now() })
	return f.step(step)
}

func (f *Follower) step(name string) error {
	if f.cfg.Step == nil {
		return nil
	}
	return f.cfg.Step(name)
}

// refused is the primary's no.
type refused struct{ why string }

func (r *refused) Error() string { return r.why }

// dial opens a stream to the primary.
func (f *Follower) dial(ctx context.Context, h hello) (s *transport.Stream, w welcome, err error) {
	st := f.now()
	s, err = f.link.DialPinned(ctx, st.Primary, st.Key, protocol)
	if r, ok := errors.AsType[*transport.Refused](err); ok && r.Why != transport.Busy {
		return nil, w, &refused{fmt.Sprintf("the office at %s admits neither this machine nor its invitation: "+
			"one of them was dropped, used or replaced; make another invitation there", st.Primary)}
	}
	if err != nil {
		return nil, w, fmt.Errorf("the office's machine does not answer: %w", err)
	}
	s.SetStall(answerTime)
	if err = s.Send(h); err == nil {
		err = s.Receive(&w, maxHello)
	}
	if err == nil && w.Refusal != "" {
		err = &refused{w.Refusal}
	}
	if err != nil {
		s.Cancel()
		return nil, w, err
	}
	return s, w, nil
}

// Office is whose copy this is.
func (f *Follower) Office() directory.OfficeCode { return f.now().Office }

// Status tells how far behind the copy is.
func (f *Follower) Status() Status {
	f.mu.Lock()
	defer f.mu.Unlock()
	st := f.state
	return Status{
		Here: true, Move: st.Move, Other: st.Primary, Heard: f.heard, InContact: inContact(f.heard), Until: st.Until,
		Lacks: lacking(st.Signed, f.has), Fetched: f.fetched.Load(), Refusal: f.refusal, Problem: f.problem,
		TakingOver: f.wish != noWish || st.Phase != following, Undecided: !f.asked.IsZero() && st.Phase == following,
		Loss: f.loss,
	}
}

// ErrNoCopy is returned while a follower has no whole copy at hand.
var ErrNoCopy = errors.New("the standby has no whole copy of the office yet; wait until motcua node status shows one")

// View reads the copy.
func (f *Follower) View(fn func(*store.Tx) error) error {
	f.using.RLock()
	defer f.using.RUnlock()
	if f.rows == nil {
		return ErrNoCopy
	}
	return f.rows.View(fn)
}
