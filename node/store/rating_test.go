package store

import (
	"errors"
	"fmt"
	"testing"

	"motcua/crypto/golden"
)

// TestTheLastRatingCounts, on the day on which it was given; keys and values are held still.
func TestTheLastRatingCounts(t *testing.T) {
	a, b := name("a"), name("b")
	last := Rating{Chain: a, At: 20, Grade: 1, Reasons: 5, Words: "Cảm ơn"}
	put := func(tx *Tx, file string) error {
		err := tx.PutRating(last)
		k := tRating.of(a)
		golden.Check(t, file, fmt.Appendf(nil, "%x = %x\n%x\n", k, tx.own.writes[string(k)], tRatingAt.key().time(20).id(a)))
		return err
	}
	update(t, open(t, t.TempDir()), func(tx *Tx) error { return put(tx, "rating") })
	s := open(t, t.TempDir())
	update(t, s, func(tx *Tx) error {
		return errors.Join(tx.PutRating(Rating{Chain: a, At: 5, Grade: 3}), tx.PutRating(Rating{Chain: b, At: 7, Grade: 2}))
	})
	update(t, s, func(tx *Tx) error { return put(tx, "rating-changed") })
	last.Before = 3
	view(t, s, func(tx *Tx) error {
		for _, c := range []struct {
			from, to int64
			n        int
			want     []Rating
		}{{0, 20, 9, []Rating{{Chain: b, At: 7, Grade: 2}}}, {7, 21, 9, []Rating{{Chain: b, At: 7, Grade: 2}, last}},
			{0, 99, 1, []Rating{{Chain: b, At: 7, Grade: 2}}}, {8, 20, 9, nil}} {
			if got, err := tx.Ratings(c.from, c.to, c.n); err != nil || fmt.Sprint(got) != fmt.Sprint(c.want) {
				t.Errorf("from %d to %d: %v, %v; want %v", c.from, c.to, got, err, c.want)
			}
		}
		return nil
	})
}
