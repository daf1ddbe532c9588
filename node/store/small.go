package store

import (
	"fmt"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/overview"
)

// The bounds of what callers put in small tables.
const (
	MaxDraft   = 256 << 10 // bytes of a draft's body
	MaxRequest = 8 << 20   // bytes of a request not yet taken in hand
	MaxSetting = 256 << 10
)

// PutSubmission stores the record of a submission under its id, which becomes the id of the root chain. It is written
// once.
func (t *Tx) PutSubmission(r signed.Record) error {
	if _, ok, err := t.get(tSubmission.of(r.ID())); err != nil || ok {
		return err
	}
	if err := t.unburied(r.ID()); err != nil {
		return err
	}
	t.unnumbered.submissions = append(t.unnumbered.submissions, r.ID())
	return t.put(tSubmission.of(r.ID()), r)
}

// Submission returns the record of a submission, ErrNotFound if there is none.
func (t *Tx) Submission(id digest.Digest) (signed.Record, error) {
	return found[signed.Record](t, tSubmission.of(id), "submission")
}

// PutRequest stores what came with a request of another office until it is taken in hand, and after.
func (t *Tx) PutRequest(child digest.Digest, body []byte) error {
	return t.putBounded(tRequest.of(child), body, MaxRequest)
}

// Request returns the bytes of a request, ErrNotFound if there is none.
func (t *Tx) Request(child digest.Digest) ([]byte, error) {
	return found[[]byte](t, tRequest.of(child), "request")
}

func (t *Tx) putBounded(k key, b []byte, bound int) error {
	if len(b) > bound {
		return t.fail(fmt.Errorf("store: %d bytes, at most %d fit here: %w", len(b), bound, ErrTooLarge))
	}
	return t.put(k, b)
}

func found[T any](t *Tx, k key, what string) (T, error) {
	v, ok, err := load[T](t, k)
	if err == nil && !ok {
		err = fmt.Errorf("%s: %w", what, ErrNotFound)
	}
	return v, err
}

// PutLook records a look. Two of one account in one millisecond are both kept; the same one again changes nothing.
func (t *Tx) PutLook(l overview.Look) error {
	for at := l.At; ; at++ {
		k := tLook.of(l.Chain).late(at).text(l.Account)
		old, taken, err := load[overview.Look](t, k)
		if err != nil {
			return t.fail(err)
		}
		if !taken {
			return t.put(k, l)
		}
		if old == l {
			return nil
		}
	}
}

// Looks returns at most n looks at a dossier, newest first.
func (t *Tx) Looks(chain digest.Digest, n int) ([]overview.Look, error) {
	return collect[overview.Look](t, tLook.of(chain), nil, n)
}

// collect reads at most n values under a prefix, from start on.
//
//go:noinline
func collect[T any](t *Tx, prefix, start key, n int) ([]T, error) {
	var out []T
	err := eachValue(t, prefix, start, n, func(value []byte) error {
		var v T
		err := decodeInto(value, &v)
		if err == nil {
			out = append(out, v)
		}
		return err
	})
	return out, err
}

// eachValue calls fn with at most n values under a prefix, from start on.
func eachValue(t *Tx, prefix, start key, n int, fn func(value []byte) error) error {
	return t.scan(prefix, start, func(k key) (bool, error) {
		if n <= 0 {
			return false, nil
		}

		value, ok, err := t.get(k)
		if err != nil || !ok {
			return true, err
		}
		n--
		return true, fn(value)
	})
}

// keyAfter is the first key of a table behind the row with a name. It is nil, the table's first, for "".
func keyAfter(tb table, name string) key {
	if name == "" {
		return nil
	}
	return append(tb.named(name), 0)
}

// trackRow is a track with whether the directory has been told.
type trackRow struct {
	Track directory.Track `cbor:"1,keyasint"`
	Waits bool            `cbor:"2,keyasint,omitempty"`
}

// Queue notes where a dossier is, to be reported. A newer track of the same code replaces one not yet sent; an older
// one is dropped.
func (ts Tracks) Queue(tr directory.Track) error {
	old, ok, err := load[trackRow](ts.tx, tTrack.named(tr.Code))
	if err != nil {
		return ts.tx.fail(err)
	}
	if ok && old.Track.AsOf > tr.AsOf {
		return nil
	}
	return ts.tx.put(tTrack.named(tr.Code), trackRow{tr, true})
}

// Pending returns at most n tracks the directory has not been told, in the order of their codes, of those after a
// code; after "" are all.
func (ts Tracks) Pending(after string, n int) ([]directory.Track, error) {
	var out []directory.Track
	err := ts.tx.scan(tTrackWaits.key(), keyAfter(tTrackWaits, after), func(k key) (bool, error) {
		if len(out) >= n {
			return false, nil
		}
		r, ok, err := load[trackRow](ts.tx, append(tTrack.key(), k[1:]...))
		if ok && r.Waits {
			out = append(out, r.Track)
		}
		return true, err
	})
	return out, err
}

// Sent notes that the directory has committed these tracks. One that changed meanwhile goes on waiting.
func (ts Tracks) Sent(sent []directory.Track) error {
	for _, tr := range sent {
		r, ok, err := load[trackRow](ts.tx, tTrack.named(tr.Code))
		if err != nil {
			return ts.tx.fail(err)
		}
		if !ok || !r.Waits || r.Track.AsOf != tr.AsOf || r.Track.State != tr.State {
			continue
		}
		r.Waits = false
		if err := ts.tx.put(tTrack.named(tr.Code), r); err != nil {
			return err
		}
	}
	return nil
}

// Requeue has at most n tracks after a code told to the directory again, those after "" first. It returns the code to
// go on after, "" at the end.
func (ts Tracks) Requeue(after string, n int) (next string, err error) {
	all, err := collect[trackRow](ts.tx, tTrack.key(), keyAfter(tTrack, after), max(n, 1))
	for _, r := range all {
		if err == nil {
			err = ts.Queue(r.Track)
		}
		next = r.Track.Code
	}
	if len(all) < n {
		next = ""
	}
	return next, ts.tx.fail(err)
}

// Once returns the answer given to the bearer of a token before, false if there was none.
func (t *Tx) Once(token string) (answer string, given bool, err error) {
	return load[string](t, tOnce.named(token))
}

// SetOnce keeps the answer given for a token, in the update of the act. A token answered before fails with ErrTaken.
func (t *Tx) SetOnce(token, answer string) error {
	if _, given, err := t.Once(token); err != nil || given {
		if given {
			err = fmt.Errorf("token: %w", ErrTaken)
		}
		return t.fail(err)
	}
	return t.put(tOnce.named(token), answer)
}

// NextNumber gives the next number of an office's day, from 1 on. A number is given once, and with the update alone:
// one that fails leaves no hole.
func (t *Tx) NextNumber(office, day string) (uint32, error) {
	n, err := t.LastNumber(office, day)
	if err != nil {
		return 0, t.fail(err)
	}
	return n + 1, t.RaiseNumber(office, day, n+1)
}

// LastNumber is the highest number that was given on an office's day, 0 for none.
func (t *Tx) LastNumber(office, day string) (uint32, error) {
	n, _, err := load[uint32](t, tCounter.named(office).text(day))
	return n, err
}

// RaiseNumber notes that a number of an office's day is given. The last number never falls.
func (t *Tx) RaiseNumber(office, day string, n uint32) error {
	if last, err := t.LastNumber(office, day); err != nil || last >= n {
		return t.fail(err)
	}
	return t.put(tCounter.named(office).text(day), n)
}

// HoldBlob notes that an owner (a draft, a chain) needs a sealed file.
func (t *Tx) HoldBlob(blob digest.Digest, owner string) error {
	return t.set(tBlob.of(blob).text(owner), mark)
}

// ReleaseBlob takes the note back. The file goes when nobody holds it any more.
func (t *Tx) ReleaseBlob(blob digest.Digest, owner string) error {
	t.then(func(s *Store) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.released = append(s.released, blob)
	})
	return t.set(tBlob.of(blob).text(owner), nil)
}

// TakeReleased returns the files that have lost an owner since the last call, or since the store was opened.
func TakeReleased(s *Store) []digest.Digest {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := s.released
	s.released = nil
	return all
}

// BlobHeld tells whether anybody needs a sealed file. A note that was taken back and reappeared only keeps the
// file longer.
func (t *Tx) BlobHeld(blob digest.Digest) (held bool, err error) {
	err = t.scan(tBlob.of(blob), nil, func(key) (bool, error) { held = true; return false, nil })
	return held, err
}

// BlobOwners returns who needs a sealed file.
func (t *Tx) BlobOwners(blob digest.Digest) (owners []string, err error) {
	prefix := tBlob.of(blob)
	err = t.scan(prefix, nil, func(k key) (bool, error) {
		owners = append(owners, string(k[len(prefix):len(k)-1]))
		return true, nil
	})
	return owners, err
}

// Set stores a small value under a name.
func (t *Tx) Set(name string, value []byte) error {
	return t.putBounded(tSetting.named(name), value, MaxSetting)
}

// Get returns the value of a name, false if it was never set.
func (t *Tx) Get(name string) ([]byte, bool, error) { return load[[]byte](t, tSetting.named(name)) }

// Unset deletes a setting with its name.
func (t *Tx) Unset(name string) error { return t.set(tSetting.named(name), nil) }
