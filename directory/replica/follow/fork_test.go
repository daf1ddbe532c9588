package follow

import (
	"bytes"
	"errors"
	"log/slog"
	"os"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/directory/replica"
)

// TestForksAreKept: two editions of one number, and one that does not go on from the one at hand, are evidence. Both
// sides of each are kept as they are, and it is said aloud; an edition that goes on from the one before leaves
// nothing.
func TestForksAreKept(t *testing.T) {
	var log bytes.Buffer
	f := offline(t)
	f.cfg.Log = slog.New(slog.NewTextHandler(&log, nil))
	one := f.cfg.Replica.Bytes()
	first, err := openEdition(one)
	if err != nil {
		t.Fatal(err)
	}
	two := signedEdition(t, 2, func(e *edition.Edition) { e.Prev = first.body })
	if newer, err := f.take(two); err != nil || !newer || f.Forks() != 0 || log.Len() != 0 {
		t.Fatalf("a good edition: %v %v, %d forks: %s", newer, err, f.Forks(), &log)
	}
	if newer, err := f.take(one); err != nil || newer || f.Forks() != 0 {
		t.Errorf("an old edition: %v %v, %d forks", newer, err, f.Forks())
	}
	split := signedEdition(t, 2, func(e *edition.Edition) { e.Cut++ })
	for range 2 { // said twice, kept once
		if newer, err := f.take(split); !errors.Is(err, edition.ErrFork) || newer {
			t.Errorf("another edition of the same number: %v %v", newer, err)
		}
	}
	kept(t, f, two, split)
	three := signedEdition(t, 3, func(e *edition.Edition) { e.Prev = digest.Of(split) })
	if newer, err := f.take(three); err != nil || !newer {
		t.Errorf("an edition that goes on from another: %v %v", newer, err)
	}
	kept(t, f, two, split, three)
	if c := strings.Count(log.String(), "level=ERROR"); c != 3 || f.cfg.Replica.Number() != 3 {
		t.Errorf("said %d times at edition %d: %s", c, f.cfg.Replica.Number(), &log)
	}
}

// kept fails unless the node holds these editions as evidence, and no others.
func kept(t *testing.T, f *Follower, want ...[]byte) {
	t.Helper()
	if f.Forks() != len(want) {
		t.Errorf("%d editions are kept, want %d", f.Forks(), len(want))
	}
	for _, b := range want {
		path, err := f.keepEvidence(b) // finds it
		if err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, b) {
			t.Errorf("%s: %d bytes, %v", path, len(got), err)
		}
	}
}

// TestEvidenceIsBounded: a directory gone mad does not fill the disk.
func TestEvidenceIsBounded(t *testing.T) {
	f := offline(t)
	for i := range maxForks + 5 {
		f.take(signedEdition(t, 1, func(e *edition.Edition) { e.Cut += int64(i + 1) }))
	}
	if f.Forks() != maxForks {
		t.Errorf("%d editions are kept", f.Forks())
	}
}

// TestForksAreSeenThroughDeltas: what came as a delta is compared with what was held as one that came whole is.
func TestForksAreSeenThroughDeltas(t *testing.T) {
	f := offline(t)
	base, err := edition.Read(f.cfg.Replica.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	delta := func(prev digest.Digest) []byte {
		s, err := edition.Read(signedEdition(t, 2, func(e *edition.Edition) { e.Prev = prev }))
		if err != nil {
			t.Fatal(err)
		}
		b, err := s.Delta(edition.NewStep(1, base.Body, 2, s.Body)).Encode()
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	if newer, err := f.take(delta(digest.Of([]byte("another")))); err != nil || !newer || f.Forks() != 2 {
		t.Errorf("one that goes on from another: %v %v, %d kept", newer, err, f.Forks())
	}
	f = offline(t)
	if newer, err := f.take(delta(base.Digest())); err != nil || !newer || f.Forks() != 0 {
		t.Errorf("one that goes on: %v %v, %d kept", newer, err, f.Forks())
	}
	if newer, err := f.take(delta(base.Digest())); err != nil || newer {
		t.Errorf("again: %v %v", newer, err)
	}
}

// TestADeltaThatDoesNotFitIsAskedForWhole, once.
func TestADeltaThatDoesNotFitIsAskedForWhole(t *testing.T) {
	f := offline(t)
	var asked []edition.Held
	ask := func(h edition.Held) ([]byte, error) {
		asked = append(asked, h)
		two, err := edition.Read(signedEdition(t, 2, nil))
		if err != nil {
			t.Fatal(err)
		}
		b, err := two.Delta(edition.NewStep(1, []byte("another base"), 2, two.Body)).Encode()
		return b, err
	}
	if err := f.takeFrom(ask); !errors.Is(err, edition.ErrBase) {
		t.Errorf("a peer that only ever has another base: %v", err)
	}
	if len(asked) != 2 || asked[0] != f.cfg.Replica.Held() || !asked[1].Body.IsZero() || asked[1].Number != 1 {
		t.Errorf("asked with %+v", asked)
	}
}

// offline is a follower that has the first edition and no line.
func offline(t *testing.T) *Follower {
	t.Helper()
	r, err := replica.Open(t.TempDir(), directorytest.Genesis(3))
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Install(signedEdition(t, 1, nil)); err != nil {
		t.Fatal(err)
	}
	return &Follower{cfg: Config{Replica: r, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)}}
}

func signedEdition(t *testing.T, number uint64, change func(*edition.Edition)) []byte {
	e := edition.Edition{Number: number, Index: number, Cut: 1_795_000_000_000}
	if change != nil {
		change(&e)
	}
	return directorytest.Edition(t, directorytest.Genesis(3), e)
}
