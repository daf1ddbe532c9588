package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/node/base/atom"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

// A backup moves in three steps. A second streamer fills the wanted guardian, while the present one goes on taking
// everything. When the second stream reads back whole, it becomes the present one. Then the former guardian deletes
// its copy. A stream that begins anew at the same guardian takes the first two steps, and is not read back before a
// purge needs that.

// moveFolder holds the state of the second streamer.
const moveFolder = "move"

var errMoving = errors.New("a whole backup is on its way there: this waits until it has arrived")

func (s *Streamer) moveJob() job.Job {
	return job.Job{
		Name: "backup/move", Do: s.Move, Delay: every, Every: longest, Wake: s.settled.Sent, Quiet: true,
		Retry: job.Backoff{First: every, Max: time.Hour}, Patient: true,
	}
}

// Move brings the backup to the guardian that [Config.Wanted] names, and has former guardians delete their copies. It
// also replaces the stream after a rewrite of the store, a change of keys, and when its changes outweigh the rest.
func (s *Streamer) Move(ctx context.Context) error {
	if err := s.moving.take(ctx); err != nil {
		return err
	}
	defer s.moving.release()

	err := errors.Join(s.move(ctx), s.release(ctx))
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stuck = ""; err != nil {
		s.stuck = err.Error()
	}
	return err
}

func (s *Streamer) movingTo() replication.Name {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.target
}

func (s *Streamer) setTarget(name replication.Name) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.target = name
}

// mover makes the second streamer. Its state has no guardian unless a move has begun.
func (s *Streamer) mover() *Streamer {
	cfg := s.cfg
	cfg.Dir, cfg.Wanted, cfg.Before = filepath.Join(cfg.Dir, moveFolder), nil, nil
	cfg.Current = nil
	cfg.Scratch = s.scratch(moveFolder)
	cfg.Guardians = func() []replication.Name { return []replication.Name{s.movingTo()} }
	return &Streamer{visiting: newTurn(), forgetting: newTurn(), cfg: cfg, log: s.log, well: time.Now(), found: s.found}
}

func (s *Streamer) move(ctx context.Context) error {
	st, err := s.loadState()
	if err != nil {
		return err
	}
	to, goesOn, err := s.destination(st)
	if err != nil {
		return err
	}

	if s.movingTo() != "" && !goesOn {
		if err := s.endMove(ctx, false); err != nil {
			return err
		}
	}
	if to == "" {
		return nil
	}
	if s.movingTo() == "" {
		err = s.beginMove(ctx, to)
	}
	if err == nil {
		err = s.fill(ctx, st.Guardian, to)
	}
	if err == nil {
		err = s.endMove(ctx, true)
	}
	if err != nil {
		return fmt.Errorf("send a whole backup to %s: %w", to, err)
	}
	if to != st.Guardian {
		s.log.Info("the backup has moved", "guardian", to)
	}
	s.changed.Send()
	return nil
}

// destination returns the guardian of the second stream, "" for none, and whether the one that was begun goes on.
// Where both another guardian and a fresh stream are wanted, the one that fails gives way.
func (s *Streamer) destination(st state) (to replication.Name, goesOn bool, err error) {
	if st.Start != nil && s.cfg.Wanted != nil {
		to = s.cfg.Wanted(st.Guardian)
	}
	next, errNext := s.next.loadState()
	worn, err := s.wornOut(st)
	if err := errors.Join(errNext, err); err != nil {
		return "", false, err
	}

	s.mu.Lock()
	failed := s.stuck != ""
	s.mu.Unlock()
	renews := next.Guardian == st.Guardian && slices.ContainsFunc(next.Lineage.Left, st.is)
	cannotMove := to == "" || failed && !renews && (next.Guardian == "" || s.next.hopeless())
	online := atom.Load(&s.failed) == nil

	if renews && (to == "" || !failed) || worn && cannotMove && online {
		return st.Guardian, renews, nil
	}
	return to, to == next.Guardian, nil
}

func (s *Streamer) beginMove(ctx context.Context, to replication.Name) error {
	// A guardian that cannot tell its room is tried all the same.
	there, err := s.route().Send(ctx, to, backupserver.Order{Office: s.cfg.Self})
	if need := s.Status().Bytes - there.Bytes; err == nil && need > there.Room() {
		return fmt.Errorf("it needs %d MiB and has space for %d: enlarge its disk or the quota, or choose another",
			need>>20, there.Room()>>20)
	}
	st, err := s.loadState()
	if err != nil {
		return err
	}
	dir := s.next.cfg.Dir
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := (state{Version: 1, Guardian: to, Newest: st.newest(), Lineage: st.leaving()}).save(dir); err != nil {
		return err
	}
	s.setTarget(to)
	s.next.keepPatience()
	return disk.SyncDir(s.cfg.Dir)
}

// fill gives the wanted guardian everything, and reads it back. It breaks off when another guardian is wanted.
func (s *Streamer) fill(ctx context.Context, from, to replication.Name) error {
	if from == to {
		s.next.present, s.next.visiting, s.next.unwanted = s, s.visiting, nil
		return s.next.Round(ctx)
	}

	s.next.present, s.next.visiting = nil, newTurn()
	s.next.unwanted = func() bool { return s.cfg.Wanted(from) != to }
	if err := s.next.Round(ctx); err != nil {
		return err
	}
	st, err := s.next.loadState()
	if err != nil {
		return err
	}
	if err = s.next.prove(ctx, st); errors.Is(err, ErrBroken) {
		s.next.BeginAnew()
	}
	if err != nil {
		return err
	}
	return s.next.Round(ctx) // what was written during the reading
}

// endMove makes the second stream the present one, or gives it up. The other of the two guardians is let go.
func (s *Streamer) endMove(ctx context.Context, arrived bool) error {
	s.urgent.Add(1)
	defer s.urgent.Add(-1)
	if err := s.visit(ctx); err != nil {
		return err
	}
	defer s.leave()
	stays, err := s.loadState()
	goes, errNext := s.next.loadState()
	if err := cmp.Or(err, errNext); err != nil {
		return err
	}
	if arrived && goes.Head.Number == 0 {
		return errNotYet
	}
	if arrived {
		stays, goes = goes, stays
	}
	// Both have the same stream if a crash came after the state was saved. After Moved, neither has one.
	if goes.Start == nil || goes.Head.Stream != stays.Head.Stream {
		stays.adopt(goes)
		stays.letGo(append(goes.Former, goes.Guardian)...)
		if err := stays.save(s.cfg.Dir); err != nil {
			return err
		}
	}
	if arrived {
		s.note(stays, nil)
		s.keepPatience()
		s.anew.Store(false)
		moved := renameIfThere(s.next.path(firstNote), s.path(firstNote))
		if err := errors.Join(moved, s.remove(segmentFile), s.dropFirst()); err != nil {
			return err
		}

		// A restore takes the stream with the later time, in whole seconds. This one must have it from here on.
		if goes.Head.Made >= s.cfg.Now().Unix() {
			time.Sleep(time.Second)
		}
	}
	err = errors.Join(os.RemoveAll(s.next.cfg.Scratch), os.RemoveAll(s.next.cfg.Dir), disk.SyncDir(s.cfg.Dir))
	if err != nil {
		return err
	}
	s.setTarget("")
	return nil
}

// release has former guardians delete the office's backup, once the present one has all that they had.
func (s *Streamer) release(ctx context.Context) error {
	st, err := s.loadState()
	if err != nil || len(st.Former) == 0 || st.Head.Number == 0 || st.Files < min(st.newest(), s.cfg.Now().Unix()) {
		return err
	}
	if err := s.forgetting.take(ctx); err != nil {
		return err
	}
	defer s.forgetting.release()
	p := &purge{s: s}
	if _, err := p.prepare(); err != nil {
		return err
	}
	var left []leftover
	var freed []replication.Name
	for _, name := range p.st.Former {
		if name == s.movingTo() {
			continue
		}
		if err := p.clear(ctx, name); err != nil {
			left = append(left, leftover{s.cfg.Self, name, err})
		} else {
			freed = append(freed, name)
		}
	}
	if err := joinLeft(left, ""); err != nil {
		return errors.Join(fmt.Errorf("free the former %w", err), s.noteFreed(ctx, p.st, freed))
	}
	return s.noteFreed(ctx, p.st, freed)
}

func (s *Streamer) noteFreed(ctx context.Context, then state, freed []replication.Name) error {
	if len(freed) == 0 {
		return nil
	}
	if err := s.visit(ctx); err != nil {
		return err
	}
	defer s.leave()
	st, err := s.loadState()
	if err != nil || st.Head.Stream != then.Head.Stream {
		return err
	}
	st.Former = slices.DeleteFunc(st.Former, func(n replication.Name) bool { return slices.Contains(freed, n) })
	return st.save(s.cfg.Dir)
}
