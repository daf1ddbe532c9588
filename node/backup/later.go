package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
)

// laterStream is a backup with work that this store lacks. Keys are append only.
type laterStream struct {
	Guardian replication.Name  `cbor:"1,keyasint"`
	Head     backupserver.Head `cbor:"2,keyasint"`
	Base     backupserver.Head `cbor:"3,keyasint"` // the last that this folder had sent there
	// Until and Rewrites are those of the state at Base. They hold for the store at Place.
	Until    uint64 `cbor:"4,keyasint"`
	Rewrites uint64 `cbor:"5,keyasint"`
	Place    string `cbor:"6,keyasint"`
	// Earlier are the streams that led up to Head.
	Earlier []backupserver.Head `cbor:"7,keyasint"`
	Taken   bool                `cbor:"8,keyasint"`
}

const laterStreams store.Book[laterStream] = "backup/later" // by pointOf their heads

const (
	laterFolder = "later" // in the [Config.Dir]
	keptStreams = 4       // by a guardian; a further one pushes the oldest out
)

var errUntaken = errors.New("another backup would push out one whose work is not fetched yet")

// Later is a backup with work that the running node lacks, restored beside its store.
type Later struct {
	Store *store.Store
	Base  *store.Store // see [store.Branch]; it may be nil
	Until uint64       // the same
	// Rewritten tells that the node's store may have forgotten what it has deleted since the common state.
	Rewritten bool
	// Fetch downloads the wanted documents that are not here.
	Fetch func(wanted func(digest.Digest) bool) error
}

// Taker brings later backups into a running node.
type Taker struct {
	Resolver replication.Resolver
	Options  store.Options
	// Take returns false if a conflict leaves something in the backup alone. That backup is then left to a person.
	Take func(context.Context, Later) (whole bool, err error)
	// Failed is told why the work up to a time is still missing.
	Failed func(ctx context.Context, until time.Time, why error) error
}

// noteLater notes the newest backup at a guardian as to be taken, if a state has forgotten it.
func (s *Streamer) noteLater(ctx context.Context, c *backupserver.Session, st state, heads []backupserver.Head) error {
	head, _, err := s.laterHead(c, st, heads)
	if err != nil || head.Number == 0 {
		return err
	}

	l := laterStream{Guardian: st.Guardian, Head: head, Base: st.Head, Until: st.Until, Rewrites: st.Rewrites}
	l.Earlier = slices.DeleteFunc(slices.Clone(heads), func(h backupserver.Head) bool {
		return h == head || !st.forgot(h)
	})
	if l.Place, err = s.cfg.Store.Place(); err != nil {
		return err
	}

	defer s.found.Send()
	return s.cfg.Store.Update(ctx, func(t *store.Tx) error {
		if _, noted, err := laterStreams.Get(t, pointOf(head)); noted || err != nil {
			return err
		}
		return laterStreams.Put(t, pointOf(head), l)
	})
}

// noteLaterAt is noteLater for a guardian that was left because it did not answer.
func (s *Streamer) noteLaterAt(ctx context.Context, name replication.Name, st state, heads []backupserver.Head) error {
	for _, own := range slices.Backward(st.Lineage.Left) {
		if own.Guardian != name {
			continue
		}

		c, err := s.route().Dial(ctx, name)
		if err != nil {
			return err
		}
		defer c.Close()

		then := state{Guardian: name, Start: st.Start, Head: own.Head, Lineage: st.Lineage}
		return s.recognise(ctx, c, &then, slices.DeleteFunc(slices.Clone(heads), st.Lineage.covers))
	}
	return nil
}

// untaken lists the backups that wait.
func (s *Streamer) untaken() (all []laterStream, err error) {
	err = lifecycle.Each(s.cfg.Store, laterStreams, "", func(_ string, l laterStream) (bool, error) {
		if !l.Taken {
			all = append(all, l)
		}
		return true, nil
	})
	if errors.Is(err, store.ErrDamaged) { // it must not stop the backup
		err = nil
	}
	return all, err
}

// tellIfCurrent calls [Config.Current], unless a backup waits.
func (s *Streamer) tellIfCurrent(ctx context.Context) error {
	waiting, err := s.untaken()
	if err != nil || len(waiting) > 0 || s.cfg.Current == nil {
		return err
	}
	return s.cfg.Current(ctx)
}

// roomForStream fails if a further stream would make the guardian drop one that waits. Heads are newest first.
func (s *Streamer) roomForStream(heads []backupserver.Head) error {
	waiting, err := s.untaken()
	for _, l := range waiting {
		isIt := func(h backupserver.Head) bool { return h.Stream == l.Head.Stream }
		if slices.IndexFunc(heads, isIt) >= keptStreams-1 {
			return errUntaken
		}
	}
	return err
}

// TakeJob takes each later backup as soon as a guardian has shown it, and tries until that has succeeded.
func (s *Streamer) TakeJob(by Taker) job.Job {
	takeAll := func(ctx context.Context) error {
		waiting, failed := s.untaken()
		for _, l := range waiting {
			if err := s.take(ctx, l, by); err != nil {
				err = fmt.Errorf("backup %s at %s: %w", pointOf(l.Head), l.Guardian, err)
				failed = errors.Join(failed, err, by.Failed(ctx, time.Unix(l.Head.Made, 0), err))
			}
		}
		return failed
	}

	retry := job.Backoff{First: failedRest, Max: longest}
	return job.Job{Name: "backup/later", Do: takeAll, Wake: s.found.Sent, Retry: retry}
}

func (s *Streamer) take(ctx context.Context, l laterStream, by Taker) error {
	dir := s.path(laterFolder)
	from := Source{Dir: dir, Self: s.cfg.Self, Resolver: by.Resolver, Blobs: s.cfg.Blobs}
	r := &recall{s: s, st: state{Guardian: l.Guardian}}

	whole, err := r.takeFrom(ctx, from, l, by)
	if errors.Is(err, errGone) { // such as by a person's order
		err = by.Failed(ctx, time.Unix(l.Head.Made, 0), err)
	}
	if err != nil {
		return err // the next attempt goes on with the segments that are here
	}

	// What was fetched must not outlive a destruction. A crash from here on has all taken again.
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	return s.noteTaken(ctx, l, whole)
}

var errGone = errors.New("the backup target does not have it any more, or another machine has made it")

// takeFrom returns the streams of which the store has everything afterwards.
func (r *recall) takeFrom(
	ctx context.Context, from Source, l laterStream, by Taker,
) (_ []backupserver.Head, err error) {
	later := Later{Fetch: func(wanted func(digest.Digest) bool) error { return r.documents(ctx, from, wanted) }}
	if later.Store, err = r.stage(ctx, from, l.Head, "store", by.Options); err != nil {
		return nil, err
	}
	defer discard(later.Store)

	switch later.Base, err = r.stage(ctx, from, l.Base, "base", by.Options); {
	case err == nil:
		defer discard(later.Base)
	case !errors.Is(err, errGone) && !errors.Is(blame(err), ErrBroken):
		return nil, err
	}

	place, errPlace := r.s.cfg.Store.Place()
	rewrites, err := r.s.rewrites()
	if err = errors.Join(errPlace, err); err != nil {
		return nil, err
	}
	later.Rewritten = rewrites != l.Rewrites
	if place == l.Place && !later.Rewritten {
		later.Until = l.Until
	}

	if whole, err := by.Take(ctx, later); err != nil || !whole {
		return nil, err
	}

	theirs, err := lifecycle.View(later.Store, readNotes)
	lacked := func(h backupserver.Head) bool { return slices.Contains(theirs.Spared, h.Stream) }
	return append(slices.DeleteFunc(slices.Clone(l.Earlier), lacked), l.Head), err
}

// discard deletes a staged store. What it fails to delete goes with the next attempt, or with the folder.
func discard(s *store.Store) {
	_ = s.Close()
	_ = os.RemoveAll(s.Dir())
}

// stage restores a stream up to a head, into a folder below that of the source.
func (r *recall) stage(
	ctx context.Context, from Source, head backupserver.Head, name string, o store.Options,
) (*store.Store, error) {
	defer r.hangUp()
	into := Opening{
		Dir: from.Dir, Store: filepath.Join(from.Dir, name), Self: from.Self, Resolver: from.Resolver, Options: o,
	}
	if head.Number == 0 {
		return nil, errGone
	}
	if err := errors.Join(os.RemoveAll(into.Store), os.MkdirAll(from.Dir, 0o700), r.connect(ctx)); err != nil {
		return nil, err
	}

	key, ours, err := r.keyOf(head)
	if err == nil && !ours || isDenial(err, backupserver.NotHere) {
		return nil, errGone
	}
	if err != nil {
		return nil, err
	}
	if _, err := r.download(ctx, from, head); err != nil {
		return nil, err
	}

	r.hangUp()
	if _, err := into.open(ctx, key); err != nil {
		return nil, err
	}
	return store.Open(into.Store, o)
}

func (r *recall) documents(ctx context.Context, from Source, wanted func(digest.Digest) bool) error {
	defer r.hangUp()

	files, err := attachments(r.in(ctx))
	for _, f := range files {
		if held, _ := from.Blobs.Has(ctx, f.Name); held || !wanted(f.Name) {
			continue
		}
		err := from.download(ctx, r.in(ctx), f)
		if err != nil && !errors.Is(err, errAltered) { // that one counts as missing
			return err
		}
	}
	return err
}

// noteTaken ends the wait for a backup, and lets a destruction delete the streams that are here whole.
func (s *Streamer) noteTaken(ctx context.Context, l laterStream, whole []backupserver.Head) error {
	if err := s.visit(ctx); err != nil {
		return err
	}
	defer s.leave()

	st, err := s.loadState()
	if err != nil {
		return err
	}
	for _, h := range whole {
		st.Lineage.join(&lineage{Left: []ownStream{{Guardian: l.Guardian, Head: h}}})
	}
	if err := st.save(s.cfg.Dir); err != nil {
		return err
	}

	isWhole := func(id backupserver.StreamID) bool {
		return slices.ContainsFunc(whole, func(h backupserver.Head) bool { return h.Stream == id })
	}
	if err := s.changeNotes(ctx, func(n *notes) { n.Spared = slices.DeleteFunc(n.Spared, isWhole) }); err != nil {
		return err
	}

	defer s.changed.Send() // the next round tells that the data are current
	defer s.found.Send()   // the backup may have waited for another in turn
	l.Taken = true
	return lifecycle.Put(ctx, s.cfg.Store, laterStreams, pointOf(l.Head), l)
}
