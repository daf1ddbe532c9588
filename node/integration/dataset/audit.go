package dataset

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
)

// audit makes the rows of each dossier, and holds them against the desk's lists and the accounts. Nobody gets them, so
// the access log has no entry.
func (src Source) audit(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	b := src.builderFor(Terms{Purpose: Statistics})
	return finding.ByDossier(src.Env, scope, func(t *store.Tx, row store.Row) error {
		if !src.Ledger.AnswersFor(row) || row.Code == "" {
			return nil
		}
		b.Tables = nil
		clear(b.changed)
		f.Compared++
		want, err := outlineAtDesk(t, row)
		if err != nil {
			return err
		}

		state, _, err := certification.StateOf(t, row.Chain)
		if certentry.Uncertified(state) {
			want.returned = "" // the row has only the time of the entry
		}

		err = errors.Join(err, b.add(t, row.Chain), b.addCertifications(t, row.Chain))
		if errors.Is(err, store.ErrDamaged) {
			return err
		}
		if err != nil || b.outline() != want {
			f.Add(finding.OfDossier("differs.export_differs", row))
		}
		return nil
	})
}

// outline is what the export and the desk must both say of a dossier. A destroyed one has only its money.
type outline struct {
	code, accepted, returned string
	received                 uint64 // đồng
}

func outlineAtDesk(t *store.Tx, row store.Row) (o outline, _ error) {
	if row.Grave != nil {
		all, err := payment.ExtractsOf(t, row.Chain)
		for _, x := range all {
			o.received += dossier.Bill{Payments: x.Payments}.Received()
		}
		return o, err
	}
	o = outline{code: row.Code, accepted: moment(row.Accepted).text, returned: moment(row.Returned).text}
	if ledger.RowSummary(&row).Phase.Uncounted() {
		o.accepted = "" // the right dossier counts as received
	}
	told, errTold := ledger.RowBill(row)
	bill, err := countedBill(t, row.Chain, *cmp.Or(told, &dossier.Bill{}))
	o.received = bill.Received()
	return o, errors.Join(errTold, err)
}

// outline reads a batch of one dossier.
func (b *builder) outline() (o outline) {
	for _, table := range b.Tables {
		for _, row := range table.Rows {
			cell := func(name string) string {
				return row.Value(slices.IndexFunc(table.Columns, func(c Column) bool { return c.Name == name }))
			}
			switch {
			case table.Name == "ho_so":
				o.code = cell("ma_ho_so")
				o.accepted = cell("ngay_tiep_nhan")
				o.returned = cell("ngay_tra")
			case table.Name == "thu_phi" && cell("ngay_hoan") == "":
				amount, _ := strconv.ParseUint(cell("so_tien"), 10, 64) // anything else makes the sum differ
				o.received += amount
			}
		}
	}
	return o
}
