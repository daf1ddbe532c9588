package intake_test

import (
	"strings"
	"testing"
	"time"

	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

func TestAReceiptReachesTheTaxOfficeOnceAfterALoss(t *testing.T) {
	for name, c := range map[string]struct {
		summarised bool   // before the backup
		reference  string // "" if the lost machine has sent nothing
	}{
		"the summary is lost":      {false, "TB-1"},
		"its delivery is lost":     {true, "TB-1"},
		"no summary was made":      {false, ""},
		"the summary was not sent": {true, ""},
	} {
		t.Run(name, func(t *testing.T) {
			d, ctx := newDesk(t), t.Context()
			gateway, taken := d.taxOffice()
			report := func() {
				d.ConnectSigner()
				d.Reporter.Connect(gateway)
				must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Work(ctx))
			}

			d.pay("26TAA 00000001")
			if c.summarised {
				must(t, d.Reporter.ReportNow(ctx, d.officer))
			}
			restore := d.backup()
			if c.reference != "" {
				report()
			}

			d.wait(10 * time.Minute)
			restore()
			d.wait(time.Second)
			must(t, d.try(d.chain, cash(500)))
			report()
			d.warns("held after a restore: 1")
			must(t, d.Reporter.Settle(ctx, d.officer, d.reports()[0].Name(), c.reference), d.Reporter.Work(ctx))
			d.warns("")

			var told string
			for len(taken) > 0 {
				told += string(<-taken)
			}
			for _, amount := range []string{"<STien>8000<", "<STien>500<"} {
				if n := strings.Count(told, amount); n != 1 {
					t.Errorf("%s was reported %d times", amount, n)
				}
			}
		})
	}
}

func TestARefundReachesTheTaxOfficeOnceAfterALoss(t *testing.T) {
	for name, c := range map[string]struct {
		reference string
		after     time.Duration
	}{
		"entered again":       {"TB-2", time.Minute},
		"entered again late":  {"TB-2", 100 * 24 * time.Hour},
		"made after the loss": {"", time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			d, ctx := newDesk(t), t.Context()
			gateway, taken := d.taxOffice()
			r := d.pay("26TAA 00000001")
			must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Settle(ctx, d.officer, "2026-11-25-001", "TB-1"))
			refund := func() {
				d.ConnectSigner()
				d.Reporter.Connect(gateway)
				must(t, d.Acts.Refund(ctx, d.officer, d.chain, r.Payment, "Rút hồ sơ", "refund"))
				must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Work(ctx))
			}

			restore := d.backup()
			if c.reference != "" {
				refund()
			}
			d.wait(10 * time.Minute)
			restore()
			d.wait(c.after)
			refund()

			d.warns("held after a restore: 1")
			all := d.reports()
			must(t, d.Reporter.Settle(ctx, d.officer, all[len(all)-1].Name(), c.reference), d.Reporter.Work(ctx))
			if len(taken) != 1 {
				t.Errorf("the refund was reported %d times", len(taken))
			}
		})
	}
}

func TestAReplacementThatIsMadeAgainAfterALossIsHeld(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	gateway, taken := d.taxOffice()
	r := d.pay("26TAA 00000001")
	must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Settle(ctx, d.officer, "2026-11-25-001", "TB-1"))
	replace := func() {
		d.ConnectSigner()
		d.Reporter.Connect(gateway)
		must(t, d.Acts.Refund(ctx, d.officer, d.chain, r.Payment, "Thu thừa", "refund"), d.try(d.chain, cash(500)))
		must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Work(ctx))
	}

	restore := d.backup()
	replace()
	d.wait(10 * time.Minute)
	restore()
	d.wait(time.Minute)
	replace()

	d.warns("held after a restore: 1")
	if len(taken) != 1 {
		t.Errorf("the replacement was reported %d times", len(taken))
	}
}

func TestASummaryThatComesBackIsNotRepeated(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	d.pay("26TAA 00000001")
	restore := d.backup()
	must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Settle(ctx, d.officer, "2026-11-25-001", "TB-1"))
	lost := d.reports()[0]

	const book store.Book[payment.Report] = "report"
	for _, heldFirst := range []bool{false, true} {
		restore()
		if heldFirst {
			must(t, d.Reporter.ReportNow(ctx, d.officer))
		}
		table, _ := d.Till.LifeCycles.Find(lifecycle.Book(book))
		must(t, d.Store.Update(ctx, func(tx *store.Tx) error {
			if err := book.Put(tx, lost.Name(), lost); err != nil {
				return err
			}
			return table.Merger.Arrived(tx, lifecycle.Book(book), lost.Name())
		}))
		must(t, d.Reporter.ReportNow(ctx, d.officer))

		var lines []receipt.Line
		for _, r := range d.reports() {
			lines = append(lines, r.Summary.Lines...)
		}
		if len(lines) != 1 {
			t.Errorf("held first %t: lines = %+v, want one", heldFirst, lines)
		}
		if held := officetest.MustOf(d.Reporter.Standing()).Held; held != 0 {
			t.Errorf("held first %t: %d summaries wait", heldFirst, held)
		}
	}
}

func TestTheKeeperReportsTheReceiptsOfAnOfficeWithoutItsNode(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	gateway, taken := d.taxOffice()
	d.pay("26TAA 00000001")
	p := d.Province
	p.Merge(officetest.Commune, officetest.Successor)

	heir, cashier := p.Offices[officetest.Successor], p.Officer(officetest.Successor)
	heir.ConnectSigner()
	heir.Reporter.Connect(gateway)
	inherited := heir.Reporter.For(heir.Till.Books(officetest.Commune))
	if inherited.ReportNow(ctx, cashier) == nil {
		t.Fatal("reported beside the closed office's node")
	}

	p.Book.Revoke(replication.Name(officetest.Commune), p.Now)
	must(t, heir.Reporter.Work(ctx))
	if len(taken) > 0 {
		t.Fatal("sent before the cashier has asked the tax office")
	}

	must(t, inherited.Settle(ctx, cashier, "2026-11-25-501", ""), heir.Reporter.Work(ctx), heir.Reporter.Work(ctx))
	if len(taken) != 1 {
		t.Fatalf("summaries sent = %d, want 1", len(taken))
	}
	if !strings.Contains(string(<-taken), "<STien>8000<") {
		t.Error("the summary lacks the receipt")
	}
}
