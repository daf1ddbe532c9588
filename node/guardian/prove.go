package guardian

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/damage"
	"motcua/node/store"
	"motcua/replication/guardian"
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

// readThrough fetches all segments of the stream and reads their rows.
func (r *recall) readThrough(ctx context.Context) error {
	segments, err := r.segments(ctx, r.st.Head)
	for i := 0; i < len(segments) && err == nil; i++ {
		err = r.read(ctx, r.st.Key, segments[i], func(dump io.Reader) error {
			return store.ReadDump(dump, func(store.Entry) error { return nil })
		})
	}
	return err
}

// hasFiles checks that the guardian lacks no file that it could be given. If it does, the next round offers all.
func (r *recall) hasFiles(ctx context.Context) error {
	var named []digest.Digest
	if err := r.s.cfg.Store.Blobs(func(d digest.Digest) error { named = append(named, d); return nil }); err != nil {
		return err
	}
	for part := range slices.Chunk(named, guardian.MaxNames) {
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
func (s *Streamer) needs(ctx context.Context, name digest.Digest) (held bool, err error) {
	err = s.cfg.Store.View(func(t *store.Tx) (err error) { held, err = t.BlobHeld(name); return err })
	if err != nil || held {
		return held, err
	}
	return s.cfg.Blobs.Has(ctx, name)
}
