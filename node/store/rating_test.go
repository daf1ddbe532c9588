package store

import (
	"errors"
	"fmt"
	"testing"

	"motcua/crypto/golden"
)

// TestTheWorstRatingCounts, on the day on which it was given; keys and values are held still.
func TestTheWorstRatingCounts(t *testing.T) {
	a, b := name("a"), name("b")
	worst, other := Rating{Chain: a, At: 5, Grade: 3}, Rating{Chain: b, At: 7, Grade: 2}
	later := Rating{Chain: a, At: 20, Grade: 1, Reasons: 5, Words: "Cảm ơn"}
	put := func(tx *Tx, file string) error {
		err := tx.PutRating(later)
		k := tRating.of(a)
		golden.Check(t, file, fmt.Appendf(nil, "%x = %x\n%x\n", k, tx.own.writes[string(k)], tRatingAt.key().time(20).id(a)))
		return err
	}
	update(t, open(t, t.TempDir()), func(tx *Tx) error { return put(tx, "rating") })

	s := open(t, t.TempDir())
	update(t, s, func(tx *Tx) error { return errors.Join(tx.PutRating(worst), tx.PutRating(other)) })
	update(t, s, func(tx *Tx) error { return put(tx, "rating-twice") })
	update(t, s, func(tx *Tx) error { return tx.PutRating(later) }) // once more, as after a lost answer

	worst.Others = []Rating{later}
	view(t, s, func(tx *Tx) error {
		for _, c := range []struct {
			from, to int64
			n        int
			want     []Rating
		}{
			{0, 21, 9, []Rating{worst, other}},
			{6, 21, 9, []Rating{other}},
			{0, 99, 1, []Rating{worst}},
			{8, 99, 9, nil},
		} {
			if got, err := tx.Ratings(c.from, c.to, c.n); err != nil || fmt.Sprint(got) != fmt.Sprint(c.want) {
				t.Errorf("from %d to %d: %v, %v; want %v", c.from, c.to, got, err, c.want)
			}
		}
		return nil
	})
}

func TestARatingThatAnEarlierReleaseHasReplacedKeepsItsGrade(t *testing.T) {
	stored := Rating{Chain: name("a"), At: 20, Grade: 1, Before: 3}
	s := open(t, t.TempDir())
	update(t, s, func(tx *Tx) error { return tx.put(tRating.of(stored.Chain), stored) })
	update(t, s, func(tx *Tx) error { return tx.PutRating(Rating{Chain: stored.Chain, At: 30, Grade: 2}) })

	view(t, s, func(tx *Tx) error {
		got, _, err := tx.RatingOf(stored.Chain)
		if all := got.All(); len(all) != 2 || all[0].Before != 3 {
			t.Errorf("ratings = %+v", all)
		}
		return err
	})
}
