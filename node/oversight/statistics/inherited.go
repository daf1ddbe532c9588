package statistics

import (
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/custody"
)

// finished has the packed items that a closed office counts, by the time of settling and the chain. They name nobody.
const finished store.Book[[]byte] = "figures/finished"

// firstDay is before every dossier.
const firstDay directory.Date = "2000-01-01"

func settledName(at int64) string { return fmt.Sprintf("%016x", max(0, at)) }

func (ct *Counter) extractFinished() (map[string][]byte, error) {
	rows := map[string][]byte{}
	r := ct.reading(Query{From: firstDay, To: ct.Today()})
	r.all = true
	err := r.each(func(i indicator.Item, _ indicator.Cells, _ *work, chain digest.Digest) error {
		if i.Settled != indicator.Never { // the row outlives the dossier, so it does not name its chain
			rows[settledName(i.Settled)+digest.Of(chain[:]).String()] = i.Pack()
		}
		return nil
	})
	return rows, err
}

// Inherited counts the dossiers that were finished at the closed offices whose books are kept here. They are no part
// of this office's own numbers, because those offices have reported them. Rights and errors are as with Count.
func (ct *Counter) Inherited(actor directory.Account, in Query) (out []OfficeLine, _ error) {
	r, err := ct.readingFor(actor, in)
	if err != nil {
		return nil, err
	}

	err = custody.EachBooks(ct.Store, func(t *store.Tx) error {
		if t.InheritedFrom() == "" {
			return nil
		}

		line := OfficeLine{Ref: ct.Ref(t.InheritedFrom(), ct.Today())}
		err := finished.Each(t, "", settledName(r.period.From), func(_ string, packed []byte) (bool, error) {
			i, err := indicator.Unpack(packed)
			if err == nil && r.workOf(i).seen {
				line.Add(r.period.Cells(i))
			}
			return true, err
		})
		if line.Count[indicator.Received] > 0 {
			out = append(out, line)
		}
		return err
	})
	return out, err
}
