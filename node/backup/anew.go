package backup

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"motcua/directory/datadir"
	"motcua/node/store"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
)

// A stream begins anew as a backup moves: the second streamer fills it, while the present one takes everything. At the
// same guardian, which lets one in at a time, the two take turns. Only one that cannot go on is replaced in place.

const (
	// leastChanges is how many bytes of rows a stream takes in any case, before its changes outweigh its first segment.
	leastChanges = 64 << 20
	// maxSegments bounds a stream whose changes are light. A restore holds all its records in memory, and in a list of
	// 131,072 at most. So a stream that has twice as many cannot go on.
	maxSegments = 60_000
)

// firstSegment describes that of a stream. It has a file of its own, because release 0.6 refuses a state with more.
type firstSegment struct {
	Stream backupserver.StreamID `json:"stream"`
	Plain  int64                 `json:"plain_bytes"`
	Salt   [16]byte              `json:"salt"`
}

func (s *Streamer) firstNote() datadir.JSONFile { return datadir.JSONFile{Path: s.path(firstNote)} }

// firstOf takes a whole stream for its first segment, if that is not noted.
func (s *Streamer) firstOf(st state) (first firstSegment) {
	if s.firstNote().Load(&first) != nil || first.Stream != st.Head.Stream {
		return firstSegment{Plain: st.Plain}
	}
	return first
}

// BeginAnew has another stream begin, with the whole store, and all papers offered again: see [Streamer.Move].
func (s *Streamer) BeginAnew() {
	s.anew.Store(true)
	s.settled.Send()
}

// wornOut tells whether another stream is to take the place of the present one.
func (s *Streamer) wornOut(st state) (bool, error) {
	done, err := s.rewrites()
	first := s.firstOf(st).Plain
	outweighed := st.Plain-first > max(first, leastChanges) || st.Head.Number >= maxSegments
	return st.Head.Number > 0 && (done != st.Rewrites || outweighed || s.unfit(st)), err
}

// unfit tells whether the keys of a stream are not those in force, or another stream was asked for.
func (s *Streamer) unfit(st state) bool {
	_, sealing, known := s.cfg.Key.Now()
	return !known || st.Recovery != sealing.ID() || st.Signer != s.signer() || s.anew.Load()
}

// goesOn tells whether a stream may get further segments. The present one does so under former keys too, once it is a
// backup. The key in force signs them.
func (s *Streamer) goesOn(st state) (bool, error) {
	isBackup := s.next != nil && st.Head.Number > 0
	if st.Start == nil || st.Head.Number >= 2*maxSegments || !isBackup && s.unfit(st) {
		return false, nil
	}

	done, err := s.rewrites()
	if err != nil || done == st.Rewrites || s.beginning(st) {
		return true, err
	}
	return store.HasDeletions(s.cfg.Store, st.Until)
}

// beginning tells whether the next segment of a stream is its first, or is cut by comparing with the first.
func (s *Streamer) beginning(st state) bool {
	_, err := os.Stat(s.scratch(firstFile))
	return st.Start != nil && (st.Head.Number == 0 || st.Head.Number == 1 && err == nil)
}

// hopeless tells that the guardian is full, or has taken nothing for days.
func (s *Streamer) hopeless() bool {
	patient := s.patient()
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.full || !patient
}

// dropWaiting deletes the segments on this disk after a rewrite of the store: they may hold what was destroyed. One
// that waits is cut again. Only a beginning that is getting on stays, or daily rewrites would never let it arrive.
func (s *Streamer) dropWaiting(st state) error {
	done, err := s.rewrites()
	if err != nil || done == st.Rewrites || done == s.droppedAt || s.beginning(st) && !s.hopeless() {
		return err
	}

	if err := errors.Join(s.remove(segmentFile), s.dropFirst(), os.RemoveAll(s.scratch(proofFolder))); err != nil {
		return err
	}
	s.droppedAt = done
	return disk.SyncDir(s.cfg.Dir)
}

func (s *Streamer) path(name string) string { return filepath.Join(s.cfg.Dir, name) }

func (s *Streamer) remove(name string) error { return os.RemoveAll(s.path(name)) }

func (s *Streamer) scratch(name string) string {
	return filepath.Join(cmp.Or(s.cfg.Scratch, s.cfg.Dir), name)
}

func (s *Streamer) dropFirst() error { return os.RemoveAll(s.scratch(firstFile)) }

// announce notes the second stream in the state of the present one, before a record of it leaves for their common
// guardian. Otherwise the folder would take itself for an old copy.
func (s *Streamer) announce(st state) error {
	if s.present == nil {
		return nil
	}
	present, err := s.present.loadState()
	if err != nil {
		return err
	}

	present.adopt(st)
	return present.save(s.present.cfg.Dir)
}

// recognised fails until a round has dealt with each stream that this folder does not remember. An announcement would
// hide them.
func (s *Streamer) recognised(heads []backupserver.Head) error {
	st, err := s.loadState()
	if err == nil && slices.ContainsFunc(heads, st.forgot) {
		return errNotYet
	}
	return err
}
