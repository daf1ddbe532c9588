package press

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/internal/records/reconcile"
	"motcua/node/internal/records/reconcile/finding"
	"motcua/node/ledger"
	"motcua/node/letter"
	"motcua/node/store"
)

func (p *Press) audits() []reconcile.Check {
	return []reconcile.Check{{Name: "letters", Title: finding.Text("differs.in.letters"), Run: p.audit}}
}

// letterNumber is a number in a series of letters.
type letterNumber struct {
	kind   letter.Kind
	year   int
	number uint32
}

// audit finds a number that two letters of the scope bear. Their series keep no entries, so a gap says nothing: a
// number goes with its dossier.
func (p *Press) audit(_ context.Context, scope reconcile.Scope, f *reconcile.Findings) error {
	bearers := map[letterNumber]digest.Digest{}
	return finding.ByDossier(p.Premises, scope, func(t *store.Tx, row store.Row) error {
		chain, _, err := ledger.ReadChain(t, row.Chain)
		for _, e := range chain {
			kind := letter.KindOf(e.Event)
			if kind == "" || e.Event.Office != string(p.Code) {
				continue
			}
			number, err := t.Prints().NumberOf(e.ID())
			if err != nil {
				return err
			}
			f.Compared++
			n := letterNumber{kind, finding.Day(e.Event.At).Time().Year(), number}
			if other, given := bearers[n]; given && number > 0 {
				printed := fmt.Sprintf("%02d/%d", number, n.year)
				d := finding.OfDossier("differs.number_twice", row, ledger.CodeOf(t, other), printed)
				d.Other = other
				f.Add(d)
			}
			bearers[n] = row.Chain
		}
		return err
	})
}
