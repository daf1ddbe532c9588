package store

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory/normalize"
)

// TestEverySearchFindsAllOnce compares what is found with a plain model, page by page.
func TestEverySearchFindsAllOnce(t *testing.T) {
	s := open(t, t.TempDir())
	model := map[digest.Digest]Row{}
	words := []string{"Ngân", "Nga", "Ngọc", "Nguyễn", "Ly", "Lý", "Quý", "Quyền", "An"}
	testenv.Property(t, func(t *rapid.T) {
		who := strings.Join(rapid.SliceOfN(rapid.SampledFrom(words), 1, 3).Draw(t, "name"), " ")
		r := Row{Chain: name(fmt.Sprint(rapid.IntRange(0, 30).Draw(t, "row"))), Kind: RowRoot, Applicant: who,
			Updated:   rapid.Int64Range(0, 9).Draw(t, "updated"),
			Procedure: rapid.SampledFrom([]string{"1", "2"}).Draw(t, "procedure"), ProcVersion: 1}
		r.Terms = append(normalize.Words(who), "h32-"+r.Chain.Short())
		if err := s.Update(t.Context(), func(tx *Tx) error { return tx.Rows().Put(r) }); err != nil {
			t.Fatal(err)
		}
		model[r.Chain] = r
		typed := rapid.SliceOfN(rapid.SampledFrom([]string{"n", "ng", "nga", "ngoc", "quy", "l", "ly", "an",
			"nguyen"}), 1, 2).Draw(t, "typed")
		q := Search{Name: strings.Join(typed, " "), Sees: func(r Row) bool { return r.Procedure == "1" }}
		want := map[digest.Digest]bool{}
		for _, r := range model {
			has, last := wordsOf(r.Applicant), typed[len(typed)-1]
			fits := r.Procedure == "1" && slices.ContainsFunc(has, func(w string) bool {
				return strings.HasPrefix(w, last) || strings.HasPrefix(w, wordsOf(last)[0])
			})
			if len(typed) == 2 {
				fits = fits && slices.Contains(has, wordsOf(typed[0])[0])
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
					exact := btoi(!slices.Contains(wordsOf(r.Applicant), wordsOf(typed[len(typed)-1])[0]))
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
