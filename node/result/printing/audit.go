package printing

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
)

func (p *Printer) audits() []consistency.Check {
	return []consistency.Check{{Name: "letters", Title: i18n.Both("differs.in.letters"), Run: p.audit}}
}

// letterNumber is a number in a series of letters.
type letterNumber struct {
	kind   letter.Kind
	year   int
	number uint32
}

// audit finds a number that two letters of the scope bear. Their series keep no entries, so a gap says nothing: a
// number goes with its dossier.
func (p *Printer) audit(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	seen := map[letterNumber]uint64{}           // a bit for each of the 64 numbers from that of the key on
	bearers := map[letterNumber]digest.Digest{} // of the numbers that were given twice
	err := p.eachLetter(scope, func(_ *store.Tx, _ store.Row, n letterNumber) {
		f.Compared++
		first, bit := letterNumber{n.kind, n.year, n.number &^ 63}, uint64(1)<<(n.number%64)
		if seen[first]&bit != 0 && n.number > 0 {
			bearers[n] = digest.Digest{}
		}
		seen[first] |= bit
	})
	if err != nil || len(bearers) == 0 {
		return err
	}

	return p.eachLetter(scope, func(t *store.Tx, row store.Row, n letterNumber) {
		other, twice := bearers[n]
		if !twice {
			return
		}

		bearers[n] = row.Chain
		if !other.IsZero() {
			printed := fmt.Sprintf("%02d/%d", n.number, n.year)
			d := finding.OfDossier("differs.number_twice", row, ledger.CodeOf(t, other), printed)
			d.Other = other
			f.Add(d)
		}
	})
}

func (p *Printer) eachLetter(scope consistency.Scope, visit func(*store.Tx, store.Row, letterNumber)) error {
	return finding.ByDossier(p.Env, scope, func(t *store.Tx, row store.Row) error {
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
			visit(t, row, letterNumber{kind, finding.Day(e.Event.At).Time().Year(), number})
		}
		return err
	})
}
