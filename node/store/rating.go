package store

import "motcua/crypto/digest"

// Rating is what an applicant says of how a dossier was dealt with. peer.Opinion gives its fields their meaning.
type Rating struct {
	Chain   digest.Digest `cbor:"1,keyasint"`
	At      int64         `cbor:"2,keyasint"` // Unix milliseconds
	Grade   uint8         `cbor:"3,keyasint"`
	Reasons uint32        `cbor:"4,keyasint,omitempty"`
	Words   string        `cbor:"5,keyasint,omitempty"`
	// the highest grade among those that it replaced; PutRating sets it
	Before uint8 `cbor:"6,keyasint,omitempty"`
}

// PutRating stores a rating in the place of the one before.
func (t *Tx) PutRating(r Rating) error {
	old, rated, err := load[Rating](t, tRating.of(r.Chain))
	if err != nil {
		return t.fail(err)
	}
	if rated {
		r.Before = max(old.Before, old.Grade)
	}
	return t.put(tRating.of(r.Chain), r)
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
