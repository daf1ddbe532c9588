package intake_test

import (
	"bytes"
	"context"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/taxoffice"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/taxmock"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
	"motcua/replication/job"
)

func (d *desk) reports() []payment.Report {
	return officetest.MustOf(d.Reporter.Reports(d.officer, d.Today()))
}

// taxOffice connects a mock, and returns what it accepts.
func (d *desk) taxOffice(faults ...taxmock.Fault) (*taxoffice.Gateway, chan []byte) {
	taken := make(chan []byte, 10)
	s := httptest.NewServer(&taxmock.Office{Faults: faults, Take: func(_ string, b []byte) { taken <- b }})
	d.t.Cleanup(s.Close)
	g := &taxoffice.Gateway{URL: s.URL, Sender: "K0000000000"}
	d.Reporter.Connect(g)
	return g, taken
}

func TestTheCounterGoesOnWithTheTokenAway(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	r := d.pay("26TAA 00000001")
	before, err := d.Receipts.PDF(ctx, r, layout.Roll)
	must(t, err)
	if _, err := d.Receipts.XML(ctx, r); !officetest.Forbidden(err, dossier.RuleReceipt) ||
		d.Reporter.Work(ctx) == nil {
		t.Errorf("signed without a key: %v", err)
	}
	d.warns("cannot be signed")
	d.wait(time.Hour)
	d.ConnectSigner()
	d.warns("wait for their signature: 1")
	must(t, d.Reporter.Work(ctx))
	d.warns("")
	file := officetest.MustOf(d.Receipts.XML(ctx, r))
	if !bytes.Contains(file, []byte("T10:00:00</SigningTime>")) || !bytes.Contains(file, []byte("Tám nghìn")) {
		t.Errorf("%s", file)
	}
	if bytes.Equal(before, officetest.MustOf(d.Receipts.PDF(ctx, r, layout.Roll))) {
		t.Error("the sheet still says that it is not signed")
	}
	if uses := officetest.MustOf(d.Signing.Uses(d.Now().UnixMilli()+1, 9)); len(uses) != 1 {
		t.Errorf("the key was used %d times", len(uses))
	}
}

func TestSummariesArriveOnceAndInOrderThroughABadGateway(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	wrong := d.pay("26TAA 00000001")
	d.wait(24 * time.Hour)
	for range 2 {
		must(t, d.Acts.ReplaceReceipt(ctx, d.officer, d.chain, dossier.Refunded{Payment: wrong.Payment, Reason: "Sai"},
			payment.Tender{Paid: cash(9000)}, "replace"))
	}
	d.wait(8 * time.Hour)
	d.ConnectSigner()
	g, taken := d.taxOffice(
		taxmock.Down, taxmock.Maintenance, taxmock.WrongAnswer, taxmock.Down, taxmock.LostAnswer, taxmock.None)
	for failures := 0; d.Reporter.Work(ctx) != nil; failures++ {
		if failures == 4 {
			d.warns("tax office lacks: 1")
			d.Close()
			d.Open(officetest.Commune)
			d.ConnectSigner()
			d.Reporter.Connect(g)
			d.wait(time.Minute) // a second signature would differ
		} else if failures == 10 {
			t.Fatal("never delivered")
		}
	}
	d.warns("")
	if len(taken) != 2 || !bytes.Contains(<-taken, []byte("<KDLieu>25/11/2026<")) {
		t.Errorf("not two summaries in their order: %d", len(taken))
	}
	l := d.reports()[0].Summary.Lines
	if len(l) != 1 || l[0].Status != receipt.Replacing || l[0].Related != wrong.Ref || l[0].Period != "2026-11-25" {
		t.Errorf("%+v", l)
	}
}

func TestASummaryThatWasOnlyReceivedIsAskedForAgain(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	d.ConnectSigner()
	d.taxOffice(taxmock.Pending, taxmock.None)
	r := d.pay("26TAA 00000001")
	must(t, d.Acts.Refund(ctx, d.officer, d.chain, r.Payment, "Rút hồ sơ", "refund"))
	must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Work(ctx), d.Reporter.Work(ctx))
	if got := d.reports()[0]; got.Status != taxoffice.Received || got.Summary.Lines[1].Status != receipt.Explained {
		t.Fatalf("%+v", got)
	}
	d.wait(5 * time.Minute)
	if must(t, d.Reporter.Work(ctx)); d.reports()[0].Status != taxoffice.Accepted {
		t.Errorf("%+v", d.reports())
	}
}

func TestAKeyThatTheTaxOfficeDoesNotTakeSignsNoReceipt(t *testing.T) {
	d := newDesk(t)
	ca := trustmock.NewAuthority(trustmock.ECDSA(), d.Now)
	d.Signing.Connect(ca.Program(ca.Issue("UBND", trustmock.ECDSA()).Slot(signer.Office)))
	officetest.Trust(t, &d.Signing, ca)
	if d.pay("26TAA 00000001"); d.Reporter.Work(t.Context()) == nil || d.today()[0].SignedAt > 0 {
		t.Error("signed with ECDSA")
	}
	d.warns("only RSA")
	d.ConnectSigner()
	must(t, d.Reporter.Work(t.Context()))
	d.warns("")
}

func TestARefusedSummaryWaitsForAPerson(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	d.ConnectSigner()
	g, taken := d.taxOffice(taxmock.Refusing, taxmock.None, taxmock.None, taxmock.Silent)
	for _, number := range []string{"26TAA 00000001", "26TAA 00000002"} {
		d.pay(number)
		must(t, d.Reporter.ReportNow(ctx, d.officer), d.Reporter.Work(ctx))
	}
	d.warns("has refused: 1")
	must(t, d.Reporter.Settle(ctx, d.officer, "2026-11-25-001", ""), d.Reporter.Work(ctx))
	if d.warns(""); len(taken) != 2 {
		t.Errorf("%d accepted", len(taken))
	}
	ctx, cancel := context.WithTimeout(ctx, 20*time.Millisecond)
	defer cancel()
	if _, err := g.Send(ctx, <-taken); err == nil {
		t.Error("silence was taken for an answer")
	}
}

func TestClosingTheCashSendsTheSummaryByItself(t *testing.T) {
	d := newDesk(t)
	d.ConnectSigner()
	_, taken := d.taxOffice()
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() { job.Run(t.Context(), d.Log, d.Reporter.Jobs()...) })
	d.pay("26TAA 00000001")
	in := payment.Handing{Day: d.Today(), Count: payment.Count{Amount: 8000}, To: "Thủ quỹ"}
	officetest.MustOf(d.Cash.Close(t.Context(), d.officer, in, "a"))
	if summary := <-taken; !bytes.Contains(summary, []byte("<STien>8000<")) {
		t.Errorf("%s", summary)
	}
}
