package payment

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

func (tl *Service) audits() []consistency.Check {
	return []consistency.Check{
		tl.check("receipts", "differs.in.receipts", auditor.payments, auditor.receipts),
		tl.check("summaries", "differs.in.summaries", auditor.summaries),
		tl.check("cash", "differs.in.cash", auditor.cash),
	}
}

// auditor compares some days of one month, in the books of one office.
type auditor struct {
	Books
	t     *store.Tx
	days  directory.Period
	loss  int64 // see [ledger.LastLoss]
	found *consistency.Findings
}

func (tl *Service) check(name, title string, steps ...func(auditor) error) consistency.Check {
	run := func(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
		period, err := finding.Days(tl.Env, scope, lifecycle.Book(byDay), lifecycle.Book(closings))
		if err != nil {
			return err
		}
		return finding.ByMonth(ctx, tl.Env, period, func(t *store.Tx, days directory.Period) error {
			loss, err := ledger.LastLoss(t)
			for _, step := range steps {
				err = errors.Join(err, step(auditor{Books{tl, t.InheritedFrom()}, t, days, loss, f}))
			}
			return err
		})
	}
	return consistency.Check{Name: name, Title: i18n.Both(title), Run: run}
}

// add lists a difference. Unless it has a page, its remedy begins at the cash of its day.
func (a auditor) add(day directory.Date, d consistency.Difference) {
	d.Day = day
	d.Page = cmp.Or(d.Page, finding.Page(a.t, "/desk/cash?day="+string(day)))
	finding.Add(a.found, d)
}

// eachIn visits the rows of the auditor's days, in a book whose names begin with a day.
func eachIn[T any](a auditor, book store.Book[T], visit func(T) error) error {
	end := string(a.days.To.AddDays(1))
	month := string(a.days.From[:len("2006-01")])
	return book.Each(a.t, month, string(a.days.From), func(name string, v T) (bool, error) {
		if name >= end {
			return false, nil
		}
		return true, visit(v)
	})
}

// eachReceipt visits the receipts that were made or cancelled on those days.
func (a auditor) eachReceipt(visit func(receipt.Receipt) error) error {
	return eachIn(a, byDay, func(ref receipt.Ref) error {
		r, kept, err := receipts.Get(a.t, ref.String())
		if !kept {
			return err
		}
		a.found.Compared++
		return visit(r)
	})
}

func (a auditor) mayBeDestroyed() bool {
	return finding.MayBeDestroyed(a.till.Env, retention.Receipts, a.days.From)
}

// knowsPayments tells whether these books must have all payments of a dossier on a day, by its chain or its extract.
func (a auditor) knowsPayments(row store.Row, day directory.Date) (bool, error) {
	if row.Chain.IsZero() || !a.AreOwn() && row.Root != string(a.till.Code) {
		return false, nil
	}
	if row.Grave == nil {
		// A closing may have a payment that was entered from its print before a late backup brought it too.
		// That dossier is reported as a conflict.
		all, err := a.t.Inherited("").Damages()
		isConflict := func(d damage.Damage) bool { return d.Kind == damage.Conflict && d.Code == ledger.LineCode(row) }
		return !slices.ContainsFunc(all, isConflict), err
	}
	lacks, err := mayLack(a.t.Inherited(""), day, day)
	return !lacks && !a.mayBeDestroyed(), err
}
