package store

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory/normalize"
)

// asFirstRelease are rows as release 0.1 wrote them: words folded its way among the terms.
func asFirstRelease(i int, who string, updated int64) Row {
	return Row{
		Chain: name(fmt.Sprint("old", i)), Kind: RowRoot, Applicant: who, Procedure: "1.000000", ProcVersion: 1,
		Bucket: "work", Due: int64(100 + i), Updated: updated,
		Account: "me", Terms: append(normalize.Words(who), fmt.Sprintf("h32-%d", i)), Figure: []byte("old"),
	}
}

// wholeLists compares lists and searches with a model.
func wholeLists(t *testing.T, tx *Tx, model map[digest.Digest]Row, names []string) {
	t.Helper()
	for _, l := range []string{"work", ListAll, ListOf("me")} {
		rows, next, err := tx.Rows().List(List{Names: []string{l}}, "", len(model)+1)
		n, errCount := tx.Rows().Count(List{Names: []string{l}})
		if err = errors.Join(err, errCount); err != nil || len(rows) != len(model) || n != len(model) || next != "" {
			t.Fatalf("%s: %d rows, counted %d, want %d: %v", l, len(rows), n, len(model), err)
		}
	}
	for _, want := range model {
		if r, err := tx.Rows().Get(want.Chain); err != nil || r.Updated != want.Updated || r.Bucket != want.Bucket {
			t.Fatalf("row %+v, want %+v: %v", r, want, err)
		}
	}
	for i, who := range names {
		want := 0
		for _, r := range model {
			want += btoi(r.Applicant == who)
		}
		rows, _, err := tx.Rows().Found(Search{Name: who}, "", len(model)+1)
		n, _, errCount := tx.Rows().CountFound(Search{Name: who})
		if err = errors.Join(err, errCount); err != nil || len(rows) != want || n != want {
			t.Fatalf("name %d: %d rows, counted %d, want %d: %v", i, len(rows), n, want, err)
		}
	}
}

// The migration is cut after every batch. Releases 0.2 to 0.7 may have left the rows at any point of their own move.
func TestTheRowsOfTheFirstReleaseAreMovedWhole(t *testing.T) {
	for name, left := range map[string]standing{
		"not begun": {}, "half moved": {Number: 1, Building: generation}, "not yet removed": {Number: generation, Old: 1},
	} {
		t.Run(name, func(t *testing.T) {
			dir, names := t.TempDir(), []string{"Nguyễn Thị Mỹ", "Lý Văn An", "Trần Quý"}
			s, model := open(t, dir), map[digest.Digest]Row{}
			for i := range 3 * movedAtOnce {
				r := asFirstRelease(i, names[i%len(names)], int64(i))
				model[r.Chain] = leaveFirstRow(t, s, r, left, i%2 == 0)
			}

			for cuts := 0; !moveOneBatch(t, s); cuts++ {
				if err := s.Close(); err != nil || cuts > 6 {
					t.Fatalf("after %d cuts: %v", cuts, err)
				}
				s = open(t, dir)
			}

			view(t, s, func(tx *Tx) error {
				wholeLists(t, tx, model, names)
				for _, of := range []table{tRow, tRowTerm, tAgain} {
					if left, err := tx.Rows().some(of.key(), nil, 1); len(left) > 0 || err != nil {
						t.Errorf("table %#x still has %x: %v", of, left, err)
					}
				}
				return nil
			})
		})
	}
}

// leaveFirstRow stores a row as a release with that standing has left it, and returns the one that counts.
func leaveFirstRow(t *testing.T, s *Store, first Row, left standing, wasReached bool) Row {
	counts := first
	if left.Number == generation {
		counts.Updated += 1000
	}

	update(t, s, func(tx *Tx) (err error) {
		if left.Number == generation || left.Building != 0 && wasReached {
			err = tx.Rows().enter(counts)
		}
		return errors.Join(err, tx.put(tStanding.key(), left), tx.put(tRow.of(first.Chain), first),
			tx.set(tRowTerm.of(first.Chain), mark))
	})
	return counts
}

// moveOneBatch tells whether the migration has ended.
func moveOneBatch(t *testing.T, s *Store) bool {
	ctx, cut := context.WithCancel(t.Context())
	defer cut()

	err := s.MoveFirstRows(ctx, func(int) { cut() })
	if err == nil {
		err = s.RenewMovedRows(ctx, func(int) { cut() }, func(_ *Tx, r Row) (Row, error) { return r, nil })
	}
	if err != nil && !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	return err == nil
}
