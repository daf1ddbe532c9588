package update

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"motcua/crypto/digest"
	"motcua/directory/datadir"
	"motcua/directory/release"
	"motcua/replication/storage/disk"
)

// Program is one that the folder keeps.
type Program struct {
	Version string        `json:"version"`
	Digest  digest.Digest `json:"digest"`
	Offer   string        `json:"offer,omitempty"` // the ID of the offer that brought it; "" if it was installed
}

// State is what a node knows of its programs. In the zero State the installed program serves.
type State struct {
	Installed digest.Digest `json:"installed,omitzero"` // as it was at the last start
	Running   *Program      `json:"running,omitempty"`
	Since     time.Time     `json:"since,omitzero"`
	Before    *Program      `json:"before,omitempty"`
	Snapshot  *Snapshot     `json:"snapshot,omitempty"`
	// Probation lasts until Running has served for a while.
	Probation bool `json:"probation,omitempty"`
	// Starts counts the starts during a change or a probation that have not ended in good order.
	Starts int `json:"starts,omitempty"`
	// Signed is how many records the node's log is known to have. A program that finds fewer fails its trial.
	Signed uint64 `json:"signed,omitempty"`
	// Key is the highest number of a key for releases that the node has seen.
	Key uint32 `json:"key,omitempty"`

	// Next or Back is what the next start has to do.
	Next *Program `json:"next,omitempty"`
	Back *Back    `json:"back,omitempty"`

	Failure *Failure `json:"failure,omitempty"`
}

// Snapshot is a copy of the data.
type Snapshot struct {
	Name   string `json:"name"`
	Report Report `json:"report"` // of the program that took over
}

// Back orders the way back.
type Back struct {
	Why string `json:"why"`
	// SetAside allows the snapshot to return although work was acknowledged since.
	SetAside bool `json:"set_aside,omitempty"`
	// Aside names the folder for the present data, once it is decided that the snapshot returns.
	Aside string `json:"aside,omitempty"`
}

// Failure is a program that was not taken, or was to be taken back.
type Failure struct {
	Program
	Why string `json:"why"`
	// Stays says why it serves all the same.
	Stays string `json:"stays,omitempty"`
}

func (f *Failure) Error() string {
	if f.Stays != "" {
		return fmt.Sprintf("%s: %s, but it stays: %s", f.Version, f.Why, f.Stays)
	}
	return f.Version + ": " + f.Why
}

// Report is what a program has found in a trial.
type Report struct {
	Signed uint64 `json:"signed"`
	// Census is store.Store.Census. Only those of one program can be compared.
	Census map[string]digest.Digest `json:"census"`
	// Latest are the dossiers that were changed last, the latest first. A state keeps none.
	Latest []Change `json:"latest,omitempty"`
}

// MaxLatest bounds [Report.Latest].
const MaxLatest = 20

// Change is the last change of a dossier.
type Change struct {
	Code string    `json:"code"`
	At   time.Time `json:"at"`
}

// ErrNoWayBack is returned where no earlier program is kept.
var ErrNoWayBack = errors.New("no earlier version is kept on this machine")

// OrderBack notes that the next start goes back.
func (s *State) OrderBack(b Back) error {
	if s.Before == nil {
		return ErrNoWayBack
	}
	if s.Back == nil || s.Back.Aside == "" {
		s.Back, s.Next, s.Starts = &b, nil, 0
	}
	return nil
}

// Folder is the data folder of a node.
type Folder string

const stateFile = "state.json"

func (f Folder) path(name string) string { return filepath.Join(string(f), "update", name) }

func (p Program) file() string {
	if runtime.GOOS == "windows" {
		return "program-" + p.Digest.String() + ".exe"
	}
	return "program-" + p.Digest.String()
}

// Path is where a program is kept.
func (f Folder) Path(p Program) string { return f.path(p.file()) }

// State reads the state. It needs no lock.
func (f Folder) State() (s State, err error) {
	if err := f.stateFile().Load(&s); err != nil {
		return State{}, err
	}
	return s, nil
}

func (f Folder) save(s State) error {
	if err := f.make(); err != nil {
		return err
	}
	return f.stateFile().Save(s)
}

func (f Folder) stateFile() datadir.JSONFile {
	return datadir.JSONFile{Path: f.path(stateFile), Remedy: "remove it and install the newest package"}
}

func (f Folder) make() error {
	return errors.Join(os.MkdirAll(f.path(""), 0o700), disk.SyncDir(string(f)))
}

// Edit changes the state of a node that is not running.
func (f Folder) Edit(change func(*State) error) error {
	lock, err := disk.Lock(string(f))
	if err != nil {
		return err
	}
	defer lock.Close()
	return f.edit(change)
}

func (f Folder) edit(change func(*State) error) error {
	s, err := f.State()
	if err != nil {
		return err
	}
	if err := change(&s); err != nil {
		return err
	}
	return f.save(s)
}

// Replaced notes that an installation has replaced the program at path. The next start treats the installed program
// like a release: with trial, snapshot and a way back.
func (f Folder) Replaced(path, version string) error {
	return f.Edit(func(s *State) (err error) {
		if s.Installed = (digest.Digest{}); s.Running == nil {
			s.Running, err = f.keepFile(path, version)
		}
		return err
	})
}

func (f Folder) keepFile(path, version string) (*Program, error) {
	if p := f.borrowProgram(path, version); p != nil {
		return p, nil
	}
	in, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	return f.keep(in, version)
}

// keep stores a program durably.
func (f Folder) keep(in io.Reader, version string) (*Program, error) {
	if err := f.make(); err != nil {
		return nil, err
	}
	h, part := sha256.New(), f.path("program-part")
	defer os.Remove(part)
	if err := writeFile(part, io.TeeReader(io.LimitReader(in, release.MaxProgram), h), 0o700); err != nil {
		return nil, fmt.Errorf("keep %s: %w", version, err)
	}
	p := &Program{Version: version, Digest: digest.Digest(h.Sum(nil))}
	if f.whole(*p) {
		return p, nil
	}
	if err := os.Rename(part, f.Path(*p)); err != nil {
		return p, err
	}
	f.share(p.file(), p.Digest)
	return p, disk.SyncDir(f.path(""))
}

func (f Folder) whole(p Program) bool {
	d, err := digestOf(f.Path(p))
	return err == nil && d == p.Digest
}

func digestOf(path string) (digest.Digest, error) {
	in, err := os.Open(path)
	if err != nil {
		return digest.Digest{}, err
	}
	defer in.Close()
	h := sha256.New()
	_, err = io.Copy(h, in)
	return digest.Digest(h.Sum(nil)), err
}

// tidy removes what a saved state does not name. What it cannot remove goes next time.
func (f Folder) tidy(s State) {
	named := map[string]bool{stateFile: true}
	for _, p := range []*Program{s.Running, s.Before, s.Next} {
		if p != nil {
			named[p.file()] = true
		}
	}
	if s.Snapshot != nil {
		named[s.Snapshot.Name] = true
	}
	entries, _ := os.ReadDir(f.path(""))
	for _, e := range entries {
		if !named[e.Name()] && !isAside(e.Name()) {
			os.RemoveAll(f.path(e.Name()))
		}
	}
}
