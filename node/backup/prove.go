package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/lifecycle"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
)

const (
	proofFolder = "proof"  // the segments that are being read back; in [Config.Scratch]
	provedFile  = "proved" // the point up to which a stream has read back whole; in [Config.Dir]
)

var errDamaged = errors.New(
	"data of this node are damaged, and older backups may repair them: this waits until that is repaired or settled")

// prove checks that the stream of a state can stand alone. The store has no damage that an older stream might mend.
// Every segment comes back and opens. The guardian has every file that the store names and that is here.
func (s *Streamer) prove(ctx context.Context, st state) error {
	all, err := s.cfg.Store.Damages()
	if err != nil {
		return err
	}
	mendable := func(d damage.Damage) bool {
		ofRollback := d.Kind == damage.OldCopy || d.Kind == damage.Code || d.Kind == damage.Conflict
		return d.State() == damage.Open && !ofRollback
	}
	if slices.ContainsFunc(all, mendable) || s.cfg.Store.Care().MayLackRows() {
		return errDamaged
	}
	r := &recall{s: s, st: st}
	defer r.hangUp()
	if err := r.hasFiles(ctx); err != nil {
		return err
	}
	err = blame(r.readThrough(ctx))
	// Once for each rewrite: each stream pushes an older one out, which may be the only whole one.
	if errors.Is(err, ErrBroken) && s.begunAgain != st.Rewrites {
		s.begunAgain = st.Rewrites
		s.BeginAnew()
	}
	return err
}

// readThrough fetches the segments of the stream that it has not read yet, and reads their rows. They pass through the
// disk, so that it goes on after a night.
func (r *recall) readThrough(ctx context.Context) error {
	segments, err := r.segments(ctx, r.st.Head)
	r.hangUp()
	if err != nil {
		return err
	}

	note, _ := os.ReadFile(r.s.path(provedFile)) // without it, all are read
	from := Source{Dir: r.s.scratch(proofFolder)}
	if err := os.MkdirAll(from.Dir, 0o700); err != nil {
		return err
	}
	for _, seg := range segments[min(numberIn(string(note), r.st.Head), r.st.Head.Number):] {
		if err := r.readBack(ctx, from, seg); err != nil {
			return err
		}
	}
	return errors.Join(os.RemoveAll(from.Dir), os.WriteFile(r.s.path(provedFile), []byte(pointOf(r.st.Head)), 0o600))
}

func (r *recall) readBack(ctx context.Context, from Source, seg backupserver.Segment) error {
	if err := disk.Room(from.Dir, store.Reserve+uint64(seg.Size), nil); err != nil {
		return err
	}
	if err := from.download(ctx, r.in(ctx), fileOf(seg)); err != nil {
		return err
	}

	f, rows, err := openSegment(filepath.Join(from.Dir, seg.File.String()), r.st.Key, seg)
	if err != nil {
		return err
	}
	defer f.Close()
	return store.ReadDump(rows, func(store.Entry) error { return ctx.Err() })
}

// hasFiles checks that the guardian lacks no file that it could be given. If it does, the next round offers all.
func (r *recall) hasFiles(ctx context.Context) error {
	var named []digest.Digest
	if err := r.s.cfg.Store.Blobs(func(d digest.Digest) error { named = append(named, d); return nil }); err != nil {
		return err
	}
	for part := range slices.Chunk(named, backupserver.MaxNames) {
		if err := r.connect(ctx); err != nil {
			return err
		}
		missing, err := r.c.Missing(part)
		if err != nil {
			return err
		}
		for _, name := range missing {
			here, err := r.s.cfg.Blobs.Has(ctx, name)
			if err != nil {
				return err
			}
			if here {
				r.s.offerAll.Store(true)
				return fmt.Errorf("%w: it lacks file %s", errNotYet, name.Short())
			}
		}
	}
	return nil
}

// needs tells whether a backup may need a file. One that is here and that nothing names is about to be named, or was
// so until a moment ago.
func (s *Streamer) needs(ctx context.Context, name digest.Digest) (bool, error) {
	held, err := lifecycle.View(s.cfg.Store, func(t *store.Tx) (bool, error) { return t.BlobHeld(name) })
	if err != nil || held {
		return held, err
	}
	return s.cfg.Blobs.Has(ctx, name)
}
