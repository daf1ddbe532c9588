package replica_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/directory/replica"
)

// series makes editions with some large procedures, each as a delta from the one before.
type series struct {
	t      *testing.T
	random *rand.Rand
	e      edition.Edition
	last   edition.Signed
	whole  []byte
}

func newSeries(t *testing.T, r *replica.Replica) *series {
	s := &series{t: t, random: rand.New(rand.NewPCG(98, 2))}
	s.e.Offices = []directory.Office{{Code: "H32.1", Names: []directory.Named{{Text: text("x")}}}}
	for i := range 4 {
		s.e.Procedures = append(s.e.Procedures,
			directory.Procedure{Code: fmt.Sprintf("1.%06d", i), Version: 1, Form: []byte(s.words(30_000))})
	}

	s.next()
	if err := r.Install(s.whole); err != nil {
		t.Fatal(err)
	}
	return s
}

func (s *series) words(n int) string {
	b := make([]byte, n)
	for i := range b {
		b[i] = byte('a' + s.random.IntN(26))
	}
	return string(b)
}

// next signs the tables as they are, and returns the delta.
func (s *series) next() []byte {
	before := s.last
	s.e.Number, s.e.Prev = s.e.Number+1, before.Digest()
	s.whole = directorytest.Edition(s.t, directorytest.Genesis(3), s.e)
	s.last = must(edition.Read(s.whole))
	return must(s.last.Delta(edition.NewStep(s.e.Number-1, before.Body, s.e.Number, s.last.Body)).Encode())
}

func (s *series) rename() []byte {
	s.e.Offices[0].Names[0].Text.VI = s.words(1 + s.random.IntN(3000))
	return s.next()
}

// TestChangesOnDiskMakeTheWholeEdition mixes small changes, corrections and restarts.
func TestChangesOnDiskMakeTheWholeEdition(t *testing.T) {
	dir := t.TempDir()
	r := open(t, dir)
	s := newSeries(t, r)

	rewritten, file := 0, must(os.ReadFile(filepath.Join(dir, "edition")))
	for range 100 {
		if s.random.IntN(5) == 0 {
			s.e.Procedures[s.random.IntN(4)].Version++
		}
		if err := r.Install(s.rename()); err != nil {
			t.Fatal(err)
		}
		if s.random.IntN(3) == 0 {
			r = open(t, dir)
		}

		if !bytes.Equal(r.Bytes(), s.whole) {
			t.Fatalf("edition %d is not handed on as it was signed", s.e.Number)
		}
		for _, want := range s.e.Procedures {
			if _, ok := r.Procedure(want.Code, want.Version); !ok {
				t.Fatalf("edition %d lacks version %d of %s", s.e.Number, want.Version, want.Code)
			}
		}
		if now := must(os.ReadFile(filepath.Join(dir, "edition"))); !bytes.Equal(now, file) {
			rewritten, file = rewritten+1, now
		}
	}
	if rewritten < 1 || rewritten > 3 {
		t.Errorf("the whole was written %d times, want 1 to 3", rewritten)
	}
}

func TestChangesOnDiskAreVerifiedAgain(t *testing.T) {
	dir := t.TempDir()
	r := open(t, dir)
	s := newSeries(t, r)
	if err := r.Install(s.rename()); err != nil {
		t.Fatal(err)
	}

	path := filepath.Join(dir, "changes")
	b := must(os.ReadFile(path))
	for i := 0; i < len(b); i += 1 + i/20 {
		altered := slices.Clone(b)
		altered[i]++
		if err := os.WriteFile(path, altered, 0o600); err != nil {
			t.Fatal(err)
		}
		r, err := replica.Open(dir, directorytest.Genesis(3))
		if err == nil && !bytes.Equal(r.Bytes(), s.whole) {
			t.Errorf("byte %d altered on disk leads to edition %d", i, r.Number())
		}
	}
}

func TestChangesThatACrashHasLeftArePassedOver(t *testing.T) {
	dir := t.TempDir()
	r := open(t, dir)
	s := newSeries(t, r)
	if err := r.Install(s.rename()); err != nil {
		t.Fatal(err)
	}
	left := must(os.ReadFile(filepath.Join(dir, "changes")))

	s.e.Procedures[0].Form = []byte(s.words(80_000))
	if err := r.Install(s.next()); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "changes"), left, 0o600); err != nil {
		t.Fatal(err)
	}
	if got := open(t, dir).Number(); got != 3 {
		t.Errorf("edition = %d, want 3", got)
	}
}

func TestASmallChangeIsVerifiedLikeAnyOther(t *testing.T) {
	r := open(t, t.TempDir())
	s := newSeries(t, r)
	s.e.Offices[0].Names[0].Text.VI = "y"
	delta := s.next()

	for i := 0; i < len(delta); i += 1 + i/40 {
		altered := slices.Clone(delta)
		altered[i]++
		if err := r.Install(altered); err == nil {
			t.Fatalf("a delta with byte %d altered is installed", i)
		}
	}
	if err := r.Install(delta); err != nil {
		t.Fatal(err)
	}
}
