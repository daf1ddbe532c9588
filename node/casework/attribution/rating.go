package attribution

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// inheritedRatings has the times of the ratings that came with a closed office's dossiers, by chain. That office has
// counted them.
const inheritedRatings store.Book[int64] = "charge/inherited-ratings"

func packRating(t *store.Tx, row store.Row) ([]store.Rating, []dossier.Attachment, error) {
	r, rated, err := t.RatingOf(row.Chain)
	if !rated {
		return nil, nil, ledger.UnlessDamaged(err)
	}
	return []store.Rating{r}, nil, nil
}

func takeRating(t *store.Tx, chain digest.Digest, r store.Rating) error {
	if _, rated, err := t.RatingOf(chain); rated || err != nil || r.Chain != chain {
		return err
	}
	return errors.Join(t.PutRating(r), inheritedRatings.Put(t, chain.String(), r.At))
}

// Ratings returns those that an office counts. Times are as in [store.Tx.Ratings].
func Ratings(t *store.Tx, here directory.OfficeCode, from, to int64) ([]store.Rating, error) {
	all, err := RatingsToRead(t, here, from, to)
	all = slices.DeleteFunc(all, func(r store.Rating) bool {
		at, _, fault := inheritedRatings.Get(t, r.Chain.String())
		err = cmp.Or(err, fault)
		return at == r.At
	})
	return all, err
}

// RatingsToRead is [Ratings] with the inherited ones.
func RatingsToRead(t *store.Tx, here directory.OfficeCode, from, to int64) (out []store.Rating, _ error) {
	all, err := t.Ratings(from, to, math.MaxInt)
	for _, r := range all {
		e, err := Of(t, r.Chain)
		if err != nil {
			return nil, err
		}
		if e.Office == "" || e.Office == here {
			out = append(out, r)
		}
	}
	return out, err
}
