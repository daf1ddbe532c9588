package store

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
)

// asFirstRelease are rows as release 0.1 wrote them: words folded its way among the terms.
func asFirstRelease(i int, who string, updated int64) Row {
	return Row{
		Chain: name(fmt.Sprint("old", i)), Kind: RowRoot, Applicant: who, Procedure: "1.000000", ProcVersion: 1,
		Bucket: "work", Due: int64(100 + i), Updated: updated,
		Account: "me", Terms: append(firstRows.wordsOf(who), fmt.Sprintf("h32-%d", i)), Figure: []byte("old"),
	}
}

// TestNoDossierIsMissingWhileRowsAreRebuilt rebuilds step by step, with rows that change and come between the steps,
// and restarts. At every moment each row is found by its name, by either way of typing it once the new words answer,
// and stands once in each of its lists.
func TestNoDossierIsMissingWhileRowsAreRebuilt(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	model := map[digest.Digest]Row{}
	names := []string{"Nguyễn Thị Mỹ", "Lý Văn An", "Trần Quý"}
	put := func(i int, updated int64) {
		r := asFirstRelease(i, names[i%len(names)], updated)
		update(t, s, func(tx *Tx) error { return tx.Rows().Put(r) })
		model[r.Chain] = r
	}
	update(t, s, func(tx *Tx) error { return tx.Rows().putStanding(standing{Number: firstRows}) })
	for i := range 3 * rebuiltRows {
		put(i, int64(i))
	}
	renew := func(_ *Tx, r Row) (Row, error) { r.Figure = []byte("new"); return r, nil }
	check := func() (g generation) {
		view(t, s, func(tx *Tx) error {
			now, err := tx.Rows().standing()
			g = now.Number
			wholeLists(t, tx, model, names)
			return err
		})
		return g
	}
	steps := 0
	for done, i := false, 0; !done; steps++ {
		var err error
		if done, err = s.RebuildSome(t.Context(), renew); err != nil {
			t.Fatal(err)
		}
		if steps < 8 {
			put(i, int64(1000+steps)) // one that was there
			put(1000+steps, 1)
			i += 17
		}
		if steps%3 == 1 {
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			s = open(t, dir)
		}
		if g := check(); done && g != newestRows {
			t.Fatalf("generation %d answers at the end", g)
		}
	}
	if steps < 6 {
		t.Errorf("%d steps: nothing was tried in between", steps)
	}
	view(t, s, func(tx *Tx) error {
		for _, of := range []table{tRow, tRowBucket, tRowNewest, tRowTerm, tRowFigure, tAgain} {
			if left, err := tx.Rows().some(of.key(), nil, 1); len(left) > 0 || err != nil {
				t.Errorf("table %#x still has %x: %v", of, left, err)
			}
		}
		return nil
	})
	for _, typed := range []string{"mi", "my", "Mĩ", "ly", "lí", "quí"} {
		view(t, s, func(tx *Tx) error {
			n, _, err := tx.Rows().CountFound(Search{Name: typed})
			if n == 0 {
				t.Errorf("%q finds nobody", typed)
			}
			return err
		})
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

// TestEverySearchFindsAllOnce compares what is found with a plain model, page by page.
func TestEverySearchFindsAllOnce(t *testing.T) {
	for _, g := range []generation{firstRows, newestRows} {
		t.Run(fmt.Sprint("generation ", g), func(t *testing.T) { testSearches(t, g) })
	}
}

func testSearches(t *testing.T, g generation) {
	s := open(t, t.TempDir())
	update(t, s, func(tx *Tx) error { return tx.Rows().putStanding(standing{Number: g}) })
	model := map[digest.Digest]Row{}
	words := []string{"Ngân", "Nga", "Ngọc", "Nguyễn", "Ly", "Lý", "Quý", "Quyền", "An"}
	testenv.Property(t, func(t *rapid.T) {
		who := strings.Join(rapid.SliceOfN(rapid.SampledFrom(words), 1, 3).Draw(t, "name"), " ")
		r := Row{Chain: name(fmt.Sprint(rapid.IntRange(0, 30).Draw(t, "row"))), Kind: RowRoot, Applicant: who,
			Updated:   rapid.Int64Range(0, 9).Draw(t, "updated"),
			Procedure: rapid.SampledFrom([]string{"1", "2"}).Draw(t, "procedure"), ProcVersion: 1}
		r.Terms = append(firstRows.wordsOf(who), "h32-"+r.Chain.Short())
		if err := s.Update(t.Context(), func(tx *Tx) error { return tx.Rows().Put(r) }); err != nil {
			t.Fatal(err)
		}
		model[r.Chain] = r
		typed := rapid.SliceOfN(rapid.SampledFrom([]string{"n", "ng", "nga", "ngoc", "quy", "l", "ly", "an",
			"nguyen"}), 1, 2).Draw(t, "typed")
		q := Search{Name: strings.Join(typed, " "), Sees: func(r Row) bool { return r.Procedure == "1" }}
		want := map[digest.Digest]bool{}
		for _, r := range model {
			has, last := g.wordsOf(r.Applicant), typed[len(typed)-1]
			fits := r.Procedure == "1" && slices.ContainsFunc(has, func(w string) bool {
				return strings.HasPrefix(w, last) || strings.HasPrefix(w, g.wordsOf(last)[0])
			})
			if len(typed) == 2 {
				fits = fits && slices.Contains(has, g.wordsOf(typed[0])[0])
			}
			if fits {
				want[r.Chain] = true
			}
		}
		all := len(want)
		err := s.View(func(tx *Tx) error {
			if n, _, err := tx.Rows().CountFound(q); n != all || err != nil {
				t.Fatalf("%q: counted %d, want %d: %v", q.Name, n, all, err)
			}
			for from, last := Cursor(""), ""; ; {
				rows, next, err := tx.Rows().Found(q, from, 3)
				if err != nil || len(rows) > 3 {
					t.Fatalf("%q: %d rows: %v", q.Name, len(rows), err)
				}
				for _, r := range rows {
					exact := btoi(!slices.Contains(g.wordsOf(r.Applicant), g.wordsOf(typed[len(typed)-1])[0]))
					place := fmt.Sprintf("%d %d", exact, 9-r.Updated)
					if !want[r.Chain] || place < last {
						t.Fatalf("%q: %s once too often, or at the wrong place: %s after %s", q.Name, r.Applicant, place, last)
					}
					delete(want, r.Chain)
					last = place
				}
				if from = next; from == "" {
					break
				}
			}
			return nil
		})
		if err != nil || len(want) > 0 {
			t.Fatalf("%q: %d of %d are on no page: %v", q.Name, len(want), all, err)
		}
	})
}
