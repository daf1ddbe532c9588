package intake_test

import (
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/document/layout"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/payment"
	ot "motcua/node/testkit/officetest"
)

// change receives a dossier again under a procedure with another fee, and lets the office audit itself.
func (d bankDesk) change(wrong dossier.State, fee uint64, rest dossier.Means) dossier.State {
	d.t.Helper()
	p, _ := d.Catalogue.Current(wrong.Procedure, d.Today())
	p.Field = "social_protection" // the export needs a field of the catalogue
	d.Province.Procedures = append(d.Province.Procedures, p)
	d.Accounts.RefreshStaff(d.t.Context()) // else the audit finds nobody who can act

	p.Code, p.Fees = "1.009999", nil
	if fee > 0 {
		p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí khác"}, Amount: fee}}
	}
	d.Province.Procedures = append(d.Province.Procedures, p)
	d.Province.Now = d.Province.Now.Add(time.Hour)

	v := counter.Visit{
		Procedure: p.Code, Applicant: wrong.Submission.Applicant, Replaces: wrong.Chain, Fee: payment.Choice{Means: rest},
	}
	right := ot.MustOf(d.Reception.Receive(d.t.Context(), d.officer, v, ""))

	for _, check := range ot.MustOf(d.SelfAudit().Whole(d.t.Context())).Checks {
		if len(check.Differences) > 0 {
			d.t.Errorf("audit of %s: %+v", check.Name, check.Differences)
		}
	}
	return right
}

func TestAChangedProcedureKeepsItsPayment(t *testing.T) {
	for name, c := range map[string]struct {
		fee, paid uint64
		rest      dossier.Means
	}{
		"same":            {8000, 8000, dossier.Cash},
		"lower":           {5000, 5000, 0},
		"free":            {0, 0, 0},
		"higher, owed":    {20_000, 8000, 0},
		"higher, taken":   {20_000, 20_000, dossier.Cash},
		"higher, by bank": {20_000, 20_000, dossier.Transfer},
	} {
		t.Run(name, func(t *testing.T) {
			d := newBankDesk(t)
			d.SetUpReceipts()
			wrong := d.receive()
			ot.Must(t, d.Acts.Pay(t.Context(), d.officer, wrong.Chain, cash(8000), ""))

			right := d.change(wrong, c.fee, c.rest)
			same(t, "paid", right.Bill.Received(), c.paid)
			same(t, "owed", right.Bill.Left(), c.fee-c.paid)

			var sum int64
			for _, line := range takings(d.Node, d.Code, d.Today()) {
				sum += line.Sum
			}
			same(t, "takings", sum, int64(c.paid))

			refund := ot.MustOf(d.Press.Sheet(t.Context(), d.officer, wrong.Chain, letter.Which{Kind: letter.Refunded}))
			amount := slices.IndexFunc(refund.Blocks, func(b layout.Block) bool { return b.Label == "Số tiền" })
			same(t, "signed for", refund.Blocks[amount].Text, i18n.VI.Money(8000-min(8000, c.fee)))

			if c.paid > 0 {
				receipt := ot.MustOf(d.Receipts.AtDesk(t.Context(), d.officer, right.Bill.Payments[0].ID.String()))
				same(t, "replaced receipt", receipt.Replaces.Number, 1)
			}
		})
	}
}

func TestAChangedProcedureKeepsItsTransfers(t *testing.T) {
	d := newBankDesk(t)
	d.SetUpReceipts()
	wrong := d.receive()
	reference := vietqr.PaymentCode(dossier.Reference(wrong.Code))
	d.bank.Transfer(bankAccount, 8000, reference)
	d.stands(wrong, 8000, "")

	right := d.change(wrong, 20_000, 0)
	d.stands(right, 8000, "")
	same(t, "booked on", ot.MustOf(d.Credits.OfDay(d.officer, d.Today()))[0].Uses[0].Code, right.Code)

	d.bank.Transfer(bankAccount, 12_000, reference) // by the first slip
	d.stands(right, 20_000, "")
}
