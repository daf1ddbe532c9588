package store

import (
	"cmp"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
)

// Rating is what an applicant says of how a dossier was dealt with. peer.Opinion gives its fields their meaning.
type Rating struct {
	Chain   digest.Digest `cbor:"1,keyasint"`
	At      int64         `cbor:"2,keyasint"` // Unix milliseconds
	Grade   uint8         `cbor:"3,keyasint"`
	Reasons uint32        `cbor:"4,keyasint,omitempty"`
	Words   string        `cbor:"5,keyasint,omitempty"`
	// Before is the worst grade among those that releases up to 0.7 have replaced.
	Before uint8 `cbor:"6,keyasint,omitempty"`
	// Others are the dossier's further ratings, the earliest first. PutRating sets them.
	Others []Rating `cbor:"7,keyasint,omitempty"`
}

// All returns each rating of the dossier by itself, the earliest first. The zero Rating has none.
func (r Rating) All() []Rating {
	if r.Chain.IsZero() {
		return nil
	}

	all := slices.Clone(r.Others)
	r.Others = nil
	all = append(all, r)
	sorting.SortStableFunc(all, func(a, b Rating) int { return cmp.Compare(a.At, b.At) })
	return all
}

// PutRating adds ratings to those of their dossier. The first with the worst grade counts: staff can read a slip's
// secret, and must not be able to improve a rating.
func (t *Tx) PutRating(r Rating) error {
	known, _, err := load[Rating](t, tRating.of(r.Chain))
	if err != nil {
		return t.fail(err)
	}

	all := known.All()
	for _, next := range r.All() {
		saysTheSame := func(o Rating) bool {
			return o.Grade == next.Grade && o.Reasons == next.Reasons && o.Words == next.Words
		}
		if !slices.ContainsFunc(all, saysTheSame) {
			all = append(all, next)
		}
	}

	worst := 0
	for i := range all {
		if all[i].Grade > all[worst].Grade {
			worst = i
		}
	}
	counted := all[worst]
	counted.Others = slices.Delete(all, worst, worst+1)
	return t.put(tRating.of(r.Chain), counted)
}

// Ratings returns those of [from, to), Unix milliseconds, the earliest first, at most n.
func (t *Tx) Ratings(from, to int64, n int) (out []Rating, err error) {
	err = t.scan(tRatingAt.key(), tRatingAt.key().time(from), func(k key) (bool, error) {
		at := timeIn(k[1:])
		if at >= to || len(out) >= n {
			return false, nil
		}
		r, ok, err := load[Rating](t, tRating.of(tail(k)))
		if ok && r.At == at {
			out = append(out, r)
		}
		return true, err
	})
	return out, err
}

// RatingOf returns the rating of a dossier, false if it has none.
func (t *Tx) RatingOf(chain digest.Digest) (Rating, bool, error) {
	return load[Rating](t, tRating.of(chain))
}
