package team

import (
	"errors"
	"fmt"
	"math"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Aged walks the journals, for the end of their retention. The journal of a chain is one record, and ends whole.
func Aged() store.Walk {
	return journal.Walk(func(t *store.Tx, name string, _ Entry) (store.Aged, error) {
		id, first := strings.CutSuffix(name, "/00000000")
		chain, err := digest.Parse(id)
		if !first || err != nil {
			return store.Aged{}, nil
		}
		all, err := journal.List(t, id, math.MaxInt)
		a := store.Aged{About: []digest.Digest{chain}, Delete: func() (err error) {
			for i := range all {
				err = errors.Join(err, journal.Delete(t, fmt.Sprintf("%s/%08d", id, i)))
			}
			if _, errRow := t.Rows().Get(chain); errRow != nil {
				return errors.Join(err, ledger.UnlessNotFound(errRow))
			}
			return errors.Join(err, t.Rows().Handle(chain, func(h *store.Handling) { h.Notes = 0 }))
		}}
		for _, e := range all {
			a.At = max(a.At, e.At)
		}
		return a, err
	})
}
