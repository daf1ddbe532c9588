package update

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"golang.org/x/mod/semver"

	"motcua/directory/release"
	"motcua/replication/storage/disk"
)

// maxStarts is how often a change or a program on probation may break off.
const maxStarts = 3

// Launcher runs in the installed program, before the node opens. All fields are required.
type Launcher struct {
	Folder Folder
	// Installed and Version are the path and the version of the installed program.
	Installed, Version string
	// Migrates tells that the installed program would migrate the data.
	Migrates bool
	// Trial has the program at a path open a copy of the data.
	Trial func(ctx context.Context, program, dir string) (Report, error)
	// CarryNumbers keeps a snapshot from giving the numbers of later work again.
	CarryNumbers func(snapshot string) error
	Now          func() time.Time
	Log          *slog.Logger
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
	if err != nil {
		return "", err
	}
	if s.Running == nil {
		return l.Installed, l.guard(ctx, s)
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
		return "", errHalfBack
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
	next := s.Next
	if next.Offer == "" { // it was installed, so no running node has counted the records that it must find
		present, _ := l.try(ctx, s, *s.Running) // one that fails counts none
		s.Signed = max(s.Signed, present.Signed)
	}
	var snapshot *Snapshot
	report, err := l.try(ctx, s, *next)
	if err == nil {
		snapshot, err = l.takeSnapshot(*next, report)
	}
	if s.Next, s.Starts = nil, 0; err != nil {
		s.Failure = &Failure{Program: *next, Why: "it was not taken: " + err.Error()}
		return s
	}
	s.Before, s.Running, s.Since, s.Failure = s.Running, next, l.Now(), nil
	s.Snapshot, s.Signed, s.Probation, s.Starts = snapshot, report.Signed, true, 1
	return s
}

// guard is for a program that has replaced another without a package or an offer. It too migrates the data only after
// a trial and a snapshot. No earlier program is kept that could serve in its place, so a failure is an error.
func (l Launcher) guard(ctx context.Context, s State) error {
	if s.Back != nil && s.Back.Aside != "" {
		return errHalfBack
	}
	if !l.Migrates {
		return nil
	}

	l.Log.Info("the data are of an earlier release: they get a trial and a snapshot first")
	installed, err := digestOf(l.Installed)
	if err != nil {
		return err
	}
	report, err := l.tryAt(ctx, l.Installed)
	if err == nil {
		s.Snapshot, err = l.takeSnapshot(Program{Digest: installed}, report)
	}
	if err != nil {
		return fmt.Errorf("%s has not taken the data: %w; they are unchanged, and the earlier release still opens them",
			l.Version, err)
	}

	s.Since, s.Probation, s.Failure = l.Now(), true, nil
	if err := l.Folder.save(s); err != nil {
		return err
	}
	l.Folder.tidy(s)
	return nil
}

func (l Launcher) takeSnapshot(of Program, report Report) (*Snapshot, error) {
	name := fmt.Sprintf(snapshotName+"%s", l.Now().Unix(), of.Digest.Short())
	report.Latest = nil
	return &Snapshot{name, report}, l.Folder.copyTo(l.Folder.path(name))
}

// try has a program open a copy of the data.
func (l Launcher) try(ctx context.Context, s State, p Program) (Report, error) {
	switch {
	case s.Starts > maxStarts:
		return Report{}, fmt.Errorf("its trial broke off %d times", maxStarts)
	case !l.Folder.whole(p):
		return Report{}, errors.New("its file is damaged")
	}
	r, err := l.tryAt(ctx, l.Folder.Path(p))
	if err == nil && r.Signed < s.Signed {
		err = fmt.Errorf("it finds %d of the office's %d signed records", r.Signed, s.Signed)
	}
	return r, err
}

func (l Launcher) tryAt(ctx context.Context, program string) (Report, error) {
	dir := l.Folder.path("trial")
	defer os.RemoveAll(dir)
	if err := errors.Join(l.Folder.make(), l.Folder.copyTo(dir)); err != nil {
		return Report{}, err
	}
	return l.Trial(ctx, program, dir)
}
