package update

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"motcua/replication/storage/disk"
)

// What is known of a copy of the data is in its own folder, for the installed program may be too old to keep it in the
// state.
const (
	// deletionsFile has the store's count of deletions up to which the copy holds nothing deleted. Without it that is 0.
	deletionsFile = "deletions"
	// noWorkFile marks set-aside data that hold no work which the snapshot lacked.
	noWorkFile = "no-work"
)

func isAside(name string) bool { return strings.HasPrefix(name, "aside-") }

// copies returns the names of the folders that hold copies of the data.
func (f Folder) copies() (names []string, err error) {
	entries, err := os.ReadDir(f.path(""))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if name := e.Name(); name == "trial" || strings.HasPrefix(name, "snapshot-") || isAside(name) {
			names = append(names, name)
		}
	}
	return names, err
}

func (f Folder) mayHoldWork(name string) bool {
	return isAside(name) && !exists(filepath.Join(f.path(name), noWorkFile))
}

// justMade tells whether the change that brought the running program has left a copy.
func (s State) justMade(name string) bool {
	if s.Snapshot != nil {
		return s.Snapshot.Name == name && s.Probation
	}
	return s.Failure != nil && strings.HasSuffix(s.Failure.Why, name)
}

// DateCopies notes how far the store's deletions had come when the last change left its copy. The node calls it
// before it works. A copy without a date counts as older than every deletion.
func (t *Taker) DateCopies() error {
	names, err := t.cfg.Folder.copies()
	if err != nil || len(names) == 0 || t.cfg.Deletions == nil {
		return err
	}
	s, errState := t.cfg.Folder.State()
	count, inFiles, errCount := t.cfg.Deletions()
	if err := errors.Join(errState, errCount); err != nil {
		return err
	}
	if inFiles {
		count = 0
	}
	for _, name := range names {
		path := filepath.Join(t.cfg.Folder.path(name), deletionsFile)
		if s.justMade(name) && !exists(path) {
			return disk.WriteFile(path, strconv.AppendUint(nil, count, 10))
		}
	}
	return nil
}

// StaleCopies names the folders in update/ that may hold personal data which the store has deleted.
func (t *Taker) StaleCopies() (stale []string, err error) {
	names, err := t.cfg.Folder.copies()
	if err != nil || len(names) == 0 || t.cfg.Deletions == nil {
		return nil, err
	}
	count, _, err := t.cfg.Deletions()
	if err != nil || count == 0 {
		return nil, err
	}
	for _, name := range names {
		date, err := os.ReadFile(filepath.Join(t.cfg.Folder.path(name), deletionsFile))
		if err != nil || string(date) != strconv.FormatUint(count, 10) {
			stale = append(stale, name)
		}
	}
	return stale, nil
}

// heldAside returns the path of a stale copy that a person must remove, "" if there is none.
func (t *Taker) heldAside() string {
	stale, _ := t.StaleCopies() // the job reports the error
	for _, name := range stale {
		if t.cfg.Folder.mayHoldWork(name) {
			return t.cfg.Folder.path(name)
		}
	}
	return ""
}

// dropStaleCopies removes the stale copies, but for those that may hold work.
func (t *Taker) dropStaleCopies(context.Context) error {
	stale, err := t.StaleCopies()
	for _, name := range stale {
		if !t.cfg.Folder.mayHoldWork(name) {
			err = errors.Join(err, t.dropCopy(name))
		}
	}
	return err
}

func (t *Taker) dropCopy(name string) error {
	if released, err := t.releaseCopy(name); err != nil || !released {
		return err
	}
	// A crash from here on leaves a folder that the state does not name. Its marks go last, so it goes next time.
	dir := t.cfg.Folder.path(name)
	for _, data := range dataFolders {
		if err := os.RemoveAll(filepath.Join(dir, data)); err != nil {
			return err
		}
	}
	t.cfg.Log.Info("a copy from an update is removed: the store has deleted personal data since", "path", dir)
	return errors.Join(os.RemoveAll(dir), disk.SyncDir(filepath.Dir(dir)))
}

// releaseCopy takes a copy out of the state. The snapshot stays during a probation and for a rollback that is ordered.
func (t *Taker) releaseCopy(name string) (released bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	s, err := t.cfg.Folder.State()
	switch {
	case err != nil:
		return false, err
	case s.Snapshot == nil || s.Snapshot.Name != name:
		return true, nil
	case s.Probation || s.Back != nil:
		return false, nil
	}
	s.Snapshot = nil
	return true, t.cfg.Folder.save(s)
}
