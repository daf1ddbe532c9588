package periodic

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attribution"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/retention"
)

// Totals are the main numbers that a report has printed. Keys are append only.
type Totals struct {
	Period   directory.Period `cbor:"1,keyasint"`
	AsOf     int64            `cbor:"2,keyasint"` // Unix milliseconds
	Received int              `cbor:"3,keyasint"`
	Settled  int              `cbor:"4,keyasint"`
	Late     int              `cbor:"5,keyasint"`
}

// totals are kept by the ID of their report. One of an older release has none.
const totals = store.Book[Totals]("reports/totals")

// TotalsOf reads them from a table. They are zero unless it counts all the office's dossiers. Those that go on in
// another system count as their chains say, so that no later list disturbs the audit.
func TotalsOf(in statistics.Query, table statistics.Table) Totals {
	if !table.Whole {
		return Totals{}
	}
	return Totals{
		Period:   directory.Period{From: in.From, To: in.To},
		AsOf:     table.AsOf.UnixMilli(),
		Received: table.Total[indicator.Received] + table.Entered[indicator.Received],
		Settled:  table.Total[indicator.Settled] + table.Entered[indicator.Settled],
		Late:     table.Total[indicator.Late] + table.Entered[indicator.Late],
	}
}

// audit holds the reports that were signed in the scope against the register and the dossiers.
func (rs *Reports) audit(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	var all []Signed
	var stated []Totals
	err := rs.Register.Store.View(func(t *store.Tx) error {
		return signed.Each(t, "", "", func(id string, s Signed) (bool, error) {
			x, _, err := totals.Get(t, id)
			all = append(all, s)
			stated = append(stated, x)
			return true, err
		})
	})
	for i, s := range all {
		if err != nil || !scope.Contains(finding.Day(s.At)) {
			continue
		}
		f.Compared++
		err = errors.Join(rs.auditNumber(s, f), ctx.Err())
		replaces := func(x Totals) bool { return x.Period == stated[i].Period && x.AsOf > stated[i].AsOf }
		if err == nil && stated[i].AsOf > 0 && !slices.ContainsFunc(stated, replaces) {
			err = rs.auditTotals(s, stated[i], f)
		}
	}
	return err
}

func (rs *Reports) auditNumber(s Signed, f *consistency.Findings) error {
	if s.Number == "" {
		return nil
	}
	d, err := rs.Register.OfResult(s.ID, time.UnixMilli(s.At))
	if err != nil || d.Number == s.Number {
		return err
	}
	if !finding.MayBeDestroyed(rs.Register.Env, retention.Outgoing, finding.Day(s.At)) {
		f.Add(s.difference("differs.report_unregistered"))
	}
	return nil
}

// auditTotals counts the period again. Each dossier that has changed since explains a difference of one.
func (rs *Reports) auditTotals(s Signed, stated Totals, f *consistency.Findings) error {
	var now indicator.Count
	count := func(_ digest.Digest, _ indicator.Item, cells indicator.Cells) { now.Add(cells) }
	err := rs.Figures.Each(stated.Period.From, stated.Period.To, time.UnixMilli(stated.AsOf), count)
	off := []int{
		now[indicator.Received] - stated.Received,
		now[indicator.Settled] - stated.Settled,
		now[indicator.Late] - stated.Late,
	}
	unexplained := max(slices.Max(off), -slices.Min(off))
	if err != nil || unexplained == 0 {
		return err
	}
	return rs.Register.Store.View(func(t *store.Tx) error {
		if explained, err := finding.MayLackDossiers(rs.Register.Env, t, stated.Period.From); explained || err != nil {
			return err
		}
		changed, err := attribution.ChangedUntil(t, stated.Period.To, stated.AsOf)
		if err != nil {
			return err
		}
		if unexplained > changed {
			d := s.difference("differs.report_differs")
			d.Remedy = i18n.Both("differs.do.sign_again")
			f.Add(d)
		}
		return nil
	})
}

func (s Signed) difference(key string) consistency.Difference {
	d := finding.Of(key, cmp.Or(s.Number, s.Title))
	d.Day = finding.Day(s.At)
	d.Page = "/desk/report"
	return d
}
