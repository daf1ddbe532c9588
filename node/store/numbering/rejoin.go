package numbering

import (
	"errors"
	"fmt"
	"strings"

	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Rejoin is the [lifecycle.Rejoin] of a book's places. A series goes on behind the numbers of both sides.
// A book that only the backup has comes with what it knew of losses, or its gap would span the whole year.
func (b Book[T]) Rejoin(t *store.Tx, v store.Versions) (bool, error) {
	entries, counts, losses := b.Places()
	switch {
	case v.Place == entries && v.Both:
		s, number := seriesIn(v.Row.Name), v.Row.Name[strings.LastIndex(v.Row.Name, "/")+1:]
		return true, lifecycle.Conflict(fmt.Sprintf("%s/%d/%s", strings.TrimLeft(number, "0~"), s.Year, s.Kind))
	case v.Place == counts && v.Theirs != nil:
		ours, _, errOurs := b.counts().Get(t, v.Row.Name)
		theirs, err := store.DecodeBytes[count](v.Theirs)
		if v.Both {
			theirs = theirs.joined(ours)
		}
		begun, errBegun := b.Begun(t)
		if begun && t.InheritedFrom() == "" {
			theirs.Allowed = ours.Allowed
		}
		return true, errors.Join(errOurs, errBegun, err, b.counts().Put(t, v.Row.Name, theirs))
	case v.Place == losses && v.Ours == nil && v.Theirs != nil:
		return true, v.Take()
	}
	return v.Place == losses && t.InheritedFrom() == "", nil
}

// joined adds what another count knows of higher numbers, and of destroyed ones.
func (c count) joined(other count) count {
	for _, r := range other.Runs {
		for n := r.First; r.Cause == Destroyed && n <= min(r.Last, c.Last); n++ {
			c.Runs = withDestroyed(c.Runs, n)
		}
		if r.Last > c.Last {
			r.First = max(r.First, c.Last+1)
			c.Runs = append(c.Runs, r)
		}
	}

	c.Last = max(c.Last, other.Last)
	c.Given = max(c.Given, other.Given)
	return c
}
