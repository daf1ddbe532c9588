package statistics

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
)

func (ct *Counter) audits() []consistency.Check {
	return []consistency.Check{{Name: "statistics", Title: i18n.Both("differs.in.statistics"), Run: ct.audit}}
}

// audit holds the index that all statistics are counted from against the signed chains.
func (ct *Counter) audit(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	err := finding.ByDossier(ct.Env, scope, func(t *store.Tx, row store.Row) error {
		f.Compared++
		indexed, errIndex := isIndexed(t, row)
		told, errEntry := attribution.Agrees(t, ct.Code, row)
		right, err := ct.countsRight(t, row)
		if err = errors.Join(errIndex, errEntry, err); err != nil {
			return err
		}
		if !indexed || !right || !told {
			f.Add(finding.OfDossier("differs.miscounted", row))
		}
		return nil
	})
	if err != nil || !scope.Whole {
		return err
	}
	return ct.Store.View(func(t *store.Tx) error {
		err := t.Rows().Figures(nil, nil, func(figure []byte, chain digest.Digest) bool {
			row, err := t.Rows().Get(chain)
			if ledger.UnlessNotFound(err) == nil && !bytes.Equal(figure, row.Figure) {
				row.Chain = chain
				d := finding.OfDossier("differs.miscounted", row)
				d.Chain = digest.Digest{} // only a whole audit finds it again
				finding.Add(f, d)
			}
			return ctx.Err() == nil
		})
		if err != nil {
			return err
		}
		return ctx.Err()
	})
}

// isIndexed tells whether the index has the figure of a row, if there is one. The check of the lists asks that of
// all but the destroyed dossiers.
func isIndexed(t *store.Tx, row store.Row) (found bool, err error) {
	if len(row.Figure) == 0 || row.Grave == nil {
		return true, nil
	}
	key := slices.Concat(row.Figure, row.Chain[:])
	err = t.Rows().Figures(key, key, func([]byte, digest.Digest) bool {
		found = true
		return false
	})
	return found, err
}

// countsRight compares the dates of a dossier's figure with its chain and its entries in the books. It leaves out
// what a later calendar changes.
func (ct *Counter) countsRight(t *store.Tx, row store.Row) (bool, error) {
	if row.Grave != nil || row.Kind != store.RowRoot || row.Code == "" {
		return true, nil
	}
	_, s, err := ledger.ReadChain(t, row.Chain)
	if err != nil {
		return false, err
	}
	s.Keeper = "" // it counts where it ended
	if !s.Holds(string(ct.Code)) || status.Ending(&s).Uncounted() {
		return len(row.Figure) == 0, nil
	}
	days, errDays := ct.Days()
	plan, errPlan := ct.Routes.PlanOf(s)
	if errDays != nil || errPlan != nil { // the edition lacks what it is measured by
		return true, nil
	}
	counted, err := ct.Ledger.AsCounted(t, s, &plan)
	if err != nil {
		return false, err
	}

	want := indicator.OfDossier(counted, plan, days)
	got, err := indicator.Unpack(row.Figure)
	sameDue := got.Due == want.Due || len(dossier.Uncounted(s)) > 0
	return err == nil && got.Begun == want.Begun && got.Settled == want.Settled && sameDue, nil
}
