package destruction

import (
	"context"
	"fmt"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/tombstone"
)

// audit holds what was destroyed against the orders in force. Nothing brings a record back, so a difference ends when
// a leader lifts its order, and gives the ground.
func (s *Service) audit(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	var holding []Order
	err := s.Store.View(func(t *store.Tx) error {
		status, err := tombstone.StatusIn(t)
		if err != nil || !status.CaughtUp() { // a lifting may be missing
			return err
		}
		if holding, err = inForce(t); err != nil {
			return err
		}
		return lists.Each(t, "", "", func(_ string, l List) (bool, error) {
			auditBooks(l, holding, f)
			return true, nil
		})
	})
	if err != nil || len(holding) == 0 {
		return err
	}
	return finding.ByDossier(s.Env, scope, func(_ *store.Tx, row store.Row) error {
		if row.Grave == nil || row.Kind == store.RowChild {
			return nil
		}
		f.Compared++
		for _, o := range holding {
			if o.Entered.At < row.Grave.At && (o.names(row) || s.yearHeld(o, row)) {
				d := o.broken(row.Grave.Code, row.Grave.Number)
				d.Chain = row.Chain
				f.Add(d)
			}
		}
		return nil
	})
}

// yearHeld tells whether the year of an order holds a dossier that this office has destroyed. Of the offices that had
// a part in it, only the one in its code is still known.
func (s *Service) yearHeld(o Order, row store.Row) bool {
	inScope := o.Scope() == "" || strings.HasPrefix(row.Code, string(o.Scope())+"-")
	return row.Grave.Office == string(s.Code) && inScope && o.spans(row)
}

// auditBooks finds the books of a held year of which a list has destroyed entries.
func auditBooks(l List, holding []Order, f *consistency.Findings) {
	for _, p := range l.Parts {
		if p.Book == "" || p.Destroyed == 0 {
			continue
		}
		f.Compared++
		for _, o := range holding {
			if o.Year == p.Year && o.Scope() == "" && o.Entered.At < l.Begun {
				d := o.broken(fmt.Sprint(p.Title.VI, " ", p.Year), l.Number)
				d.Day = finding.Day(l.Begun)
				finding.Add(f, d)
			}
		}
	}
}

func (o Order) broken(record, list string) consistency.Difference {
	d := finding.Of("differs.destroyed_under_hold", record, list, o.Reference)
	d.Remedy = i18n.Both("differs.do.tell_issuer")
	d.Page = "/desk/records/holds"
	return d
}
