package update

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"motcua/replication/storage/disk"
)

var errHalfBack = errors.New("the snapshot is restored only in part; fix the cause, and repeat what has begun it")

// ErrNoSnapshot is returned where the data from before the last change of program are gone.
var ErrNoSnapshot = errors.New("the snapshot is gone: it is kept for 30 days, or until personal data are deleted")

func (l Launcher) back(ctx context.Context, s State) (State, error) {
	s.Failure = &Failure{Program: *s.Running, Why: s.Back.Why}
	if s.Back.Aside != "" {
		return l.putSnapshotBack(s)
	}

	needed, err := l.needsSnapshot(ctx, s)
	if err = errors.Join(err, ctx.Err()); err != nil {
		s.Failure.Stays, s.Back, s.Probation, s.Starts = err.Error(), nil, false, 0
		return s, nil
	}
	if needed {
		return l.putSnapshotBack(s)
	}
	return l.asBefore(s), nil
}

// putSnapshotBack sets the present data aside. Called again after a crash, it does the rest.
func (l Launcher) putSnapshotBack(s State) (State, error) {
	if s.Back.Aside == "" {
		if s.Back.SetAside {
			if err := l.CarryNumbers(l.Folder.path(s.Snapshot.Name)); err != nil { // the later data may be unreadable
				l.Log.Warn("numbers of the later work may be given again: check the last ones", "err", err)
			}
		}

		s.Back.Aside = "aside-" + l.Now().UTC().Format("20060102-150405.000")
		// From here on no program serves until the whole snapshot is in place.
		if err := l.Folder.save(s); err != nil {
			return s, err
		}
	}

	aside := l.Folder.path(s.Back.Aside)
	if err := l.Folder.putBack(l.Folder.path(s.Snapshot.Name), aside); err != nil {
		return s, err
	}
	if !s.Back.SetAside {
		_ = disk.WriteFile(filepath.Join(aside, noWorkFile), nil) // without the mark, a person removes the folder
	}
	s.Failure.Why += "; its data are in " + aside
	return l.asBefore(s), nil
}

func (l Launcher) asBefore(s State) State {
	return State{Installed: s.Installed, Running: s.Before, Since: l.Now(), Key: s.Key, Failure: s.Failure}
}

// needsSnapshot finds the way back, or says why there is none.
func (l Launcher) needsSnapshot(ctx context.Context, s State) (bool, error) {
	if s.Before == nil || !l.Folder.whole(*s.Before) {
		return false, ErrNoWayBack
	}
	if err := l.Folder.roomForCopy(); err != nil { // the trials would fail, and say nothing about the programs
		return false, fmt.Errorf("the way back cannot be tried: %w", err)
	}
	present, unknown := l.try(ctx, s, *s.Running)
	s.Signed = max(s.Signed, present.Signed)
	_, err := l.try(ctx, s, *s.Before)
	if err == nil {
		return false, nil
	}

	l.Log.Info("the earlier version cannot take over the data as they are", "err", err)
	cannot := s.Before.Version + " cannot read the present data, and "
	switch {
	case !l.Folder.hasSnapshot(s):
		return false, fmt.Errorf("%s%w", cannot, ErrNoSnapshot)
	case s.Back.SetAside:
		return true, nil
	case unknown != nil:
		return false, fmt.Errorf("%sthe snapshot may lack acknowledged work: %w", cannot, unknown)
	}
	if work := s.Snapshot.workIn(present); !work.IsEmpty() {
		return false, fmt.Errorf("%sthe snapshot lacks acknowledged work (%s)", cannot, work)
	}
	return true, nil
}

func (f Folder) hasSnapshot(s State) bool {
	return s.Snapshot != nil && exists(f.path(s.Snapshot.Name+"/store"))
}

// LaterWork tells what the snapshot of a stopped node lacks. The installed program tries the data for that.
func (l Launcher) LaterWork(ctx context.Context) (work Work, _ error) {
	lock, err := disk.Lock(string(l.Folder))
	if err != nil {
		return work, err
	}
	defer lock.Close()

	s, err := l.Folder.State()
	switch {
	case err != nil:
		return work, err
	case s.Back != nil && s.Back.Aside != "":
		return Work{Unknown: errHalfBack}, nil
	case !l.Folder.hasSnapshot(s):
		return work, ErrNoSnapshot
	}

	present, err := l.tryAt(ctx, l.Installed)
	if err != nil {
		return Work{Unknown: err}, ctx.Err()
	}
	return s.Snapshot.workIn(present), nil
}

// GoBack gives a stopped node its snapshot at once, whatever that lacks. It returns the folder of the present data,
// which is kept until a person removes it if it holds work. The earlier program serves again, if it is kept.
func (l Launcher) GoBack(lacking Work) (aside string, _ error) {
	lock, err := disk.Lock(string(l.Folder))
	if err != nil {
		return "", err
	}
	defer lock.Close()

	s, err := l.Folder.State()
	if err != nil || s.Snapshot == nil {
		return "", cmp.Or(err, ErrNoSnapshot)
	}
	if s.Back == nil || s.Back.Aside == "" {
		s.Back, s.Next = &Back{Why: "a person has asked to roll back", SetAside: !lacking.IsEmpty()}, nil
	}
	s.Failure = &Failure{Program: *cmp.Or(s.Running, &Program{Version: l.Version}), Why: s.Back.Why}

	before, err := l.putSnapshotBack(s)
	if err == nil {
		err = l.Folder.save(before)
	}
	if err != nil {
		return "", err
	}
	l.Folder.tidy(before)
	return l.Folder.path(s.Back.Aside), nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
