package store

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"motcua/node/dossier/overview"
	"motcua/node/store/damage"
)

func dumpOf(t *testing.T, s *Store) (dump []byte, until uint64, rows map[string]string) {
	t.Helper()
	var b bytes.Buffer
	until, _, err := s.Dump(t.Context(), &b, 0)
	dump, rows = slices.Clone(b.Bytes()), map[string]string{}
	err = errors.Join(err, ReadDump(&b, func(e Entry) error {
		if e.Value != nil && table(e.Key[0]) != tErasures { // that one counts the refills
			rows[e.Key] = string(e.Value)
		}
		return nil
	}))
	if err != nil {
		t.Fatal(err)
	}
	return dump, until, rows
}

// TestNoLossIsSilent damages each file in ways that no checksum can undo. The store refuses to open, or it says that
// something is lost, also after a crash; and its backup makes it what it was.
func TestNoLossIsSilent(t *testing.T) {
	dir, _ := filledFolder(t)
	dump, until, want := dumpOf(t, open(t, copyInto(t, dir, quickDir(t))))
	files, _ := filepath.Glob(filepath.Join(dir, "db", "[0M]*"))
	ones := bytes.Repeat([]byte{0xff}, 512)
	for how, change := range map[string]func(b []byte) []byte{
		"first sector zero":  func(b []byte) []byte { clear(b[:min(512, len(b))]); return b },
		"IV and first entry": func(b []byte) []byte { copy(b[10:], ones); return b },
		"middle garbled":     func(b []byte) []byte { copy(b[len(b)/2:], ones); return b },
		"end garbled":        func(b []byte) []byte { copy(b[len(b)-16:], ones); return b },
		"cut in half":        func(b []byte) []byte { return b[:len(b)/2] },
		"deleted":            func([]byte) []byte { return nil },
	} {
		for _, file := range files {
			t.Run(how+" "+filepath.Base(file), func(t *testing.T) {
				copied := copyInto(t, dir, quickDir(t))
				path := filepath.Join(copied, "db", filepath.Base(file))
				b, err := os.ReadFile(path)
				err = errors.Join(err, os.Remove(path))
				if b = change(bytes.TrimRight(b, "\x00")); b != nil {
					err = errors.Join(err, os.WriteFile(path, b, 0o600))
				}
				if err != nil {
					t.Fatal(err)
				}
				s, err := Open(copied, quiet())
				if ext := filepath.Ext(file); err != nil && ext != ".mem" && ext != ".vlog" {
					return // without a table's index or the manifest, the node is restored from its guardian
				}
				if err != nil || s.Close() != nil {
					t.Fatal(err)
				}
				refills(t, open(t, copied), bytes.NewReader(dump), until, want)
			})
		}
	}
}

func refills(t *testing.T, s *Store, dump io.Reader, until uint64, want map[string]string) {
	t.Helper()
	bad, err := unreadable(s)
	if _, _, got := dumpOf(t, s); len(got)+len(bad) < len(want) && !s.Care().MayLackRows() || err != nil {
		t.Errorf("%d rows of %d are there, %d are told as lost: %v", len(got), len(want), len(bad), err)
	}
	f := s.Care().Refill()
	err = f.Compare(dump, until)
	if _, _, fault := f.Commit(t.Context()); err != nil || fault != nil {
		t.Fatal(err, fault)
	}
	if _, _, got := dumpOf(t, s); !maps.Equal(got, want) {
		t.Errorf("the rows differ after the refill: %d of %d", len(got), len(want))
	}
}

func TestRefillUndoesNothingNewer(t *testing.T) {
	s := open(t, quickDir(t))
	update(t, s, func(tx *Tx) error {
		return errors.Join(tx.Set("k", []byte("old")), tx.Drafts().Put(Draft{ID: "d"}))
	})
	dump, until, _ := dumpOf(t, s)
	update(t, s, func(tx *Tx) error { return errors.Join(tx.Set("k", []byte("newer")), tx.Drafts().Delete("d")) })
	_, _, want := dumpOf(t, s)
	refills(t, s, bytes.NewReader(dump), until, want)
}

func TestABadFirstSectorCostsOneRecord(t *testing.T) {
	dir, _ := filledFolder(t)
	for at := range 64 {
		changeAt(t, filepath.Join(dir, "db", "000001.vlog"), at, 0x55)
	}
	if bad, err := unreadable(open(t, dir)); len(bad) != 1 || err != nil {
		t.Errorf("%d records are lost: %v", len(bad), err)
	}
}

func TestAFullDiskHoldsLooksUntilThereIsRoom(t *testing.T) {
	o, left := quiet(), new(atomic.Uint64)
	o.Free = func(string) (uint64, error) { return left.Load(), nil }
	s, err := Open(quickDir(t), o)
	if err != nil {
		t.Fatal(err)
	}
	look := func(from, n int) error {
		return s.UpdateEvenIfFull(context.Background(), func(tx *Tx) (err error) {
			for i := range n {
				err = errors.Join(err, tx.PutLook(overview.Look{Chain: name("a"), At: int64(from + i)}))
			}
			return err
		})
	}
	has := func(s *Store, seen, stored int) {
		t.Helper()
		var looks []overview.Look
		view(t, s, func(tx *Tx) (err error) { looks, err = tx.Looks(name("a"), maxCount); return err })
		if _, _, rows := dumpOf(t, s); len(looks) != seen || len(rows) != stored {
			t.Errorf("%d looks, %d on the disk; want %d and %d", len(looks), len(rows), seen, stored)
		}
	}
	if first, many := look(0, 10), look(10, maxCount-5); first != nil || !errors.Is(many, ErrFull) {
		t.Errorf("ten looks: %v; more than are held: %v", first, many)
	}
	has(s, 10, 0)
	left.Store(1 << 40)
	err = s.Care().Tend(t.Context())
	has(s, 10, 10)
	left.Store(0)
	if err := errors.Join(err, look(10, 1), s.Close()); err != nil {
		t.Fatal(err)
	}
	has(open(t, s.dir), 11, 11)
}

func TestTheBallastGivesWhatIsNeeded(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, ballastFile)
	if err := os.WriteFile(path, make([]byte, 3*ballastStep), 0o600); err != nil {
		t.Fatal(err)
	}
	tries := []error{ErrFull, ErrFull, nil}
	err := shrinkBallast(dir, func() (err error) { err, tries = tries[0], tries[1:]; return err })
	if b, _ := os.ReadFile(path); err != nil || len(b) != ballastStep {
		t.Errorf("%d bytes are left: %v", len(b), err)
	}
	if err := shrinkBallast(dir, func() error { return ErrFull }); !errors.Is(err, ErrFull) {
		t.Errorf("when all of it is too little: %v", err)
	}
}

func TestSettlingGivesUpAnUnreadableValue(t *testing.T) {
	s := open(t, quickDir(t))
	update(t, s, func(tx *Tx) error { return tx.Set("long", make([]byte, threshold)) })
	changeAt(t, filepath.Join(s.dir, "db", "000001.vlog"), 100, 1)
	read := func(tx *Tx) error { _, _, err := tx.Get("long"); return err }
	if err := s.View(read); !errors.Is(err, ErrDamaged) {
		t.Fatal(err)
	}
	d := damage.Damage{Kind: damage.Record, Key: string(s.Care().TakeSuspects()[0])}
	update(t, s, func(tx *Tx) error {
		return errors.Join(tx.NoteDamage(d), tx.SettleDamage(d.Kind, d.Key, damage.Settlement{At: time.Now()}))
	})
	view(t, s, read)
}
