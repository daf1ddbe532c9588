package intake_test

import (
	"crypto/rand"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/testkit/officetest"
)

func TestALostReceiptIsEnteredOnceFromItsPrint(t *testing.T) {
	d := newDesk(t)
	d.wait(time.Second)
	d.pay("26TAA 00000001")
	restore := d.backup()
	lost := d.pay("26TAA 00000002")
	d.wait(24 * time.Hour)

	enter := func(number string, day directory.Date) error {
		paid := dossier.Paid{Amount: lost.Amount, Means: dossier.Cash, Series: "26TAA", Number: number}
		return d.Acts.PayAs(t.Context(), d.officer, d.chain, payment.Tender{Paid: paid, Day: day}, rand.Text())
	}
	refused := func(number string, day directory.Date) {
		t.Helper()
		if err := enter(number, day); !officetest.Forbidden(err, dossier.RuleReceipt) {
			t.Errorf("number %s of %s: %v", number, day, err)
		}
	}
	refused("3", lost.Day())

	for when, first := range map[string]func(){
		"at once":         func() {},
		"after a payment": func() { must(t, d.try(d.chain, cash(500))) },
		"after the last number was set": func() {
			must(t, d.Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), new(uint32(2))))
		},
	} {
		restore()
		first()
		refused("1", lost.Day())
		refused("99999", lost.Day())
		refused("2", lost.Day().AddDays(-1))
		refused("2", lost.Day().AddDays(2))
		must(t, enter("2", lost.Day()))
		refused("2", lost.Day())
		must(t, d.try(d.chain, cash(500)), d.Reporter.ReportNow(t.Context(), d.officer))

		// The tax office refuses a number that it knows with another day or amount.
		lines := officetest.MustOf(d.Reporter.Reports(d.officer, lost.Day()))[0].Summary.Lines
		if got := lines[len(lines)-1]; got.Ref != lost.Ref || got.Day != lost.Day() || got.Amount != lost.Amount {
			t.Errorf("%s: the tax office is told %+v", when, got)
		}
	}
}
