package update

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"motcua/directory/release"
	"motcua/node/base/sorting"
	"motcua/replication/storage/disk"
)

// maxStarts is how often a change or a program on probation may break off.
const maxStarts = 3

// Launcher runs in the installed program, before the node opens. All fields are required.
type Launcher struct {
	Folder Folder
	// Installed and Version are the path and the version of the installed program.
	Installed, Version string
	// Trial has the program at a path open a copy of the data.
	Trial func(ctx context.Context, program, dir string) (Report, error)
	Now   func() time.Time
	Log   *slog.Logger
}

// Launch carries out the change that is due, and returns the path of the program that serves. A change that fails is
// no error: it is noted in the state, and the office goes on as it was.
func (l Launcher) Launch(ctx context.Context) (string, error) {
	lock, err := disk.Lock(string(l.Folder))
	if err != nil {
		return "", err
	}
	defer lock.Close()
	s, err := l.Folder.State()
	if err != nil || s.Running == nil {
		return l.Installed, err
	}
	installed, err := digestOf(l.Installed)
	if err != nil {
		return "", err
	}
	damaged := s.Running.Digest != installed && !l.Folder.whole(*s.Running)
	if err := l.settle(ctx, s, Program{Version: l.Version, Digest: installed}, damaged); err != nil {
		// Go by what is saved: a full disk must not close the counter.
		l.Log.Error("the program could not be changed", "err", err)
	}
	switch s, err = l.Folder.State(); {
	case err != nil || ctx.Err() != nil:
		return "", errors.Join(err, ctx.Err())
	case s.Back != nil && s.Back.Aside != "":
		return "", errors.New("the snapshot is restored only in part; fix the cause above, and start again")
	case s.Running.Digest == installed:
		return l.Installed, nil
	case damaged && !l.Folder.whole(*s.Running):
		return "", fmt.Errorf("the disk has damaged the program %s; install its package", s.Running.Version)
	}
	return l.Folder.Path(*s.Running), nil
}

func (l Launcher) settle(ctx context.Context, s State, installed Program, damaged bool) (err error) {
	was := s
	if s.Back == nil && (s.Installed != installed.Digest || damaged) {
		s.Installed = installed.Digest
		if !damaged && semver.IsValid(l.Version) && release.Later(s.Running.Version, l.Version) {
			l.Log.Warn("the installed program is older than the one that serves", "version", l.Version)
		} else if damaged || installed.Digest != s.Running.Digest {
			if s.Next, err = l.Folder.keepFile(l.Installed, l.Version); err != nil {
				return err
			}
			s.Starts = 0
		}
	}
	if s.Probation && s.Starts >= maxStarts && s.Next == nil && s.Back == nil {
		s.Back, s.Starts = &Back{Why: fmt.Sprintf("it ended %d times soon after its start", s.Starts)}, 0
	}
	changes := s.Next != nil || s.Back != nil
	if changes || s.Probation {
		s.Starts++
	}
	if s == was {
		return nil
	}
	if err := l.Folder.save(s); err != nil || !changes {
		return err
	}
	return l.change(ctx, s)
}

func (l Launcher) change(ctx context.Context, s State) (err error) {
	if s.Back == nil {
		s = l.forward(ctx, s)
	} else if s, err = l.back(ctx, s); err != nil {
		return err
	}
	if ctx.Err() != nil { // a trial that was stopped says nothing about its program
		return ctx.Err()
	}
	// A crash before this leaves the order, and the next start carries it out again.
	if err := l.Folder.save(s); err != nil {
		return err
	}
	l.Folder.tidy(s)
	if s.Failure != nil {
		l.Log.Error("a version has failed", "err", s.Failure)
	}
	l.Log.Info("program chosen", "version", s.Running.Version)
	return nil
}

// forward touches nothing of the data.
func (l Launcher) forward(ctx context.Context, s State) State {
	next, name := s.Next, fmt.Sprint("snapshot-", l.Now().Unix(), "-", s.Next.Digest.Short())
	if next.Offer == "" { // it was installed, so no running node has counted the records that it must find
		present, _ := l.try(ctx, s, *s.Running) // release 0.1 cannot count
		s.Signed = max(s.Signed, present.Signed)
	}
	report, err := l.try(ctx, s, *next)
	if err == nil {
		err = l.Folder.copyTo(l.Folder.path(name))
	}
	if s.Next, s.Starts = nil, 0; err != nil {
		s.Failure = &Failure{Program: *next, Why: "it was not taken: " + err.Error()}
		return s
	}
	s.Before, s.Running, s.Since, s.Failure = s.Running, next, l.Now(), nil
	s.Snapshot, s.Signed, s.Probation, s.Starts = &Snapshot{name, report}, report.Signed, true, 1
	return s
}

func (l Launcher) back(ctx context.Context, s State) (State, error) {
	s.Failure = &Failure{Program: *s.Running, Why: s.Back.Why}
	if s.Back.Aside == "" {
		needed, err := l.needsSnapshot(ctx, s)
		if err = errors.Join(err, ctx.Err()); err != nil {
			s.Failure.Stays, s.Back, s.Probation, s.Starts = err.Error(), nil, false, 0
			return s, nil
		}
		if needed {
			s.Back.Aside = "aside-" + l.Now().UTC().Format("20060102-150405.000")
			// From here on no program serves until the whole snapshot is in place.
			if err := l.Folder.save(s); err != nil {
				return s, err
			}
		}
	}
	if aside := s.Back.Aside; aside != "" {
		if err := l.Folder.putBack(l.Folder.path(s.Snapshot.Name), l.Folder.path(aside)); err != nil {
			return s, err
		}
		if !s.Back.SetAside {
			_ = disk.WriteFile(l.Folder.path(aside+"/"+noWorkFile), nil) // without the mark, a person removes the folder
		}
		s.Failure.Why += "; its data are in " + l.Folder.path(aside)
	}
	return State{Installed: s.Installed, Running: s.Before, Since: l.Now(), Key: s.Key, Failure: s.Failure}, nil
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
	case s.Snapshot == nil || !exists(l.Folder.path(s.Snapshot.Name+"/store")):
		return false, errors.New(cannot + "the snapshot is gone: it is kept for 30 days, or until personal data are deleted")
	case s.Back.SetAside:
		return true, nil
	case unknown != nil:
		return false, fmt.Errorf("%sthe snapshot may lack acknowledged work: %w", cannot, unknown)
	}
	if parts := present.changedSince(s.Snapshot.Report); parts != nil {
		return false, fmt.Errorf("%sthe snapshot lacks acknowledged work (%.200s)", cannot, strings.Join(parts, ", "))
	}
	return true, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func (r Report) changedSince(then Report) (parts []string) {
	for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(r.Census)), maps.Keys(then.Census)) {
		if r.Census[name] != then.Census[name] {
			parts = append(parts, name)
		}
	}
	sorting.Sort(parts)
	return slices.Compact(parts)
}

// try has a program open a copy of the data.
func (l Launcher) try(ctx context.Context, s State, p Program) (Report, error) {
	switch {
	case s.Starts > maxStarts:
		return Report{}, fmt.Errorf("its trial broke off %d times", maxStarts)
	case !l.Folder.whole(p):
		return Report{}, errors.New("its file is damaged")
	}
	dir := l.Folder.path("trial")
	defer os.RemoveAll(dir)
	if err := l.Folder.copyTo(dir); err != nil {
		return Report{}, err
	}
	r, err := l.Trial(ctx, l.Folder.Path(p), dir)
	if err == nil && r.Signed < s.Signed {
		err = fmt.Errorf("it finds %d of the office's %d signed records", r.Signed, s.Signed)
	}
	return r, err
}
