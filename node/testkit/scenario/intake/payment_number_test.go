package intake_test

import (
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func TestNumbersRunWithoutAHoleAndBeginAnewOn1January(t *testing.T) {
	d := newDesk(t)
	var desks sync.WaitGroup
	for _, chain := range []digest.Digest{d.chain, d.chain, d.accept(), d.accept()} {
		desks.Go(func() {
			for paid := 0; paid < 3; { // two desks on one dossier make commits fail
				if err := d.try(chain, cash(1000)); err == nil {
					paid++
				} else if directory.CodeOf(err) != directory.Conflict {
					t.Error(err)
					return
				}
			}
		})
	}
	desks.Wait()
	if err := d.try(d.chain, cash(2_000_000)); !officetest.Forbidden(err, dossier.RuleAmount) {
		t.Error(err)
	}
	// The node stops after a number was signed and before its commit.
	h := officetest.MustOf(d.Ledger.Load("test", d.chain))
	_, err := d.Till.Drawer().Pay(t.Context(), h.State, h.Plan, dossier.Act{
		At: d.Now().UnixMilli(), Office: string(d.Code), Roles: []directory.Role{directory.DeskOfficer},
	}, payment.Tender{Paid: cash(1)}, func(dossier.Event) (dossier.State, error) { return h.State, nil })
	must(t, err)
	d.Close()
	d.Open(officetest.Commune)
	if d.pay("26TAA 00000013"); len(d.today()) != 13 {
		t.Errorf("%d receipts", len(d.today()))
	}
	d.Province.Now = time.Date(2026, 12, 31, 16, 59, 59, 0, time.UTC)
	d.pay("26TAA 00000014")
	d.wait(time.Second)
	d.pay("27TAA 00000001")
	paper := dossier.Paid{Amount: 1, Means: dossier.Cash, Series: "AA/26P", Number: "7"}
	if err := d.try(d.chain, paper); !officetest.Forbidden(err, dossier.RuleReceipt) {
		t.Errorf("a paper receipt in 2027: %v", err)
	}
}

func TestANodeKeepsToItsRange(t *testing.T) {
	d, is := newDesk(t), officetest.Issuer()
	is.First, is.Last = 501, 502
	if err := d.Till.SetIssuer(t.Context(), d.officer, is, nil); err == nil {
		t.Error("set up by somebody who is no admin")
	}
	must(t, d.Till.SetIssuerAs(t.Context(), "test", is, nil))
	d.pay("26TAA 00000501")
	typed := dossier.Paid{Amount: 1, Means: dossier.Transfer, Series: "26taa", Number: "502"}
	if err := d.try(d.chain, typed); !officetest.Forbidden(err, dossier.RuleReceipt) {
		t.Errorf("a typed number of its own range: %v", err)
	}
	d.pay("26TAA 00000502")
	if err := d.try(d.chain, cash(1)); !officetest.Forbidden(err, dossier.RuleReceipt) {
		t.Errorf("beyond the range: %v", err)
	}
	d.warns("left: 0")
	typed.Number = "503"
	must(t, d.try(d.chain, typed))
	is.Last = 900
	err := d.Till.SetIssuerAs(t.Context(), "test", is, new(uint32(501)))
	if !errors.Is(err, receipt.ErrUsed) {
		t.Errorf("the count was put back: %v", err)
	}
	must(t, d.Till.SetIssuerAs(t.Context(), "test", is, nil))
	d.pay("26TAA 00000504")
}

func TestARestoreDoublesNoNumberAndSaysWhatItSkips(t *testing.T) {
	d := newDesk(t)
	d.wait(time.Second)
	d.pay("26TAA 00000001")
	restore := d.backup()
	lost := d.pay("26TAA 00000002")
	kept := officetest.MustOf(d.Ledger.Load("test", d.chain)).Chain

	d.wait(10 * time.Minute)
	restore()
	d.warns("the next receipt is 26TAA 00000222")
	d.pay("26TAA 00000222")
	d.pay("26TAA 00000223")
	must(t, d.Reporter.ReportNow(t.Context(), d.officer))
	if note := d.reports()[0].Summary.Lines[1].Note; !strings.Contains(note, "00000002 đến 00000221") {
		t.Errorf("the tax office is told %q", note)
	}

	d.wait(10 * time.Minute)
	restore()
	d.pay("26TAA 00000242")

	for used, doubled := range map[uint32]bool{2: false, 1: true} { // the admin knows the last number, or errs
		restore()
		must(t, d.Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), &used))
		must(t, d.try(d.accept(), cash(500)))
		last := kept[len(kept)-1:] // another office gives the payment back
		must(t, d.Store.Update(t.Context(), func(t *store.Tx) error {
			return t.Append(d.chain, last[0].Event.Prev, last)
		}))
		must(t, d.Receipts.Recover(t.Context()), d.Receipts.Recover(t.Context()))
		if all := d.today(); doubled {
			d.warns("given twice after a loss of data: 1")
		} else if len(all) != 3 || !all[1].Recovered || all[1].Payment != lost.Payment || all[2].Ref.Number != 3 {
			t.Errorf("%+v", all)
		}
	}
}

func TestAReceiptIsMadeAgainFromABackupThatIsMonthsOld(t *testing.T) {
	d := newDesk(t)
	d.wait(time.Second)
	d.pay("26TAA 00000001")
	restore := d.backup()
	lost := d.pay("26TAA 00000002")
	kept := officetest.MustOf(d.Ledger.Load("test", d.chain)).Chain
	d.wait(100 * 24 * time.Hour)
	restore()
	last := kept[len(kept)-1:] // another office gives the payment back
	must(t, d.Store.Update(t.Context(), func(t *store.Tx) error { return t.Append(d.chain, last[0].Event.Prev, last) }))
	must(t, d.Receipts.Recover(t.Context()))
	r := officetest.MustOf(d.Receipts.AtDesk(t.Context(), d.officer, lost.Payment.String()))
	if r.Ref != lost.Ref {
		t.Errorf("receipt = %v, want %v", r.Ref, lost.Ref)
	}
}

func TestAnOfficeWithoutReceiptsKnowsWhetherItTakesFees(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
	_, _, h, _ := p.UnderWay()
	n := p.Offices[officetest.Commune]
	before := officetest.MustOf(n.Reporter.Standing())
	paid := dossier.Paid{Amount: 8000, Means: dossier.Cash, Series: "AA/26P", Number: "7"}
	must(t, n.Acts.Pay(t.Context(), p.Officer(n.Code), h.State.Chain, paid, "pay"))
	if after := officetest.MustOf(n.Reporter.Standing()); before.TakesFees || !after.TakesFees {
		t.Errorf("before its first fee %v, after it %v", before.TakesFees, after.TakesFees)
	}
}

func TestTwoRestoresInARowDoubleNoNumber(t *testing.T) {
	d := newDesk(t)
	d.wait(time.Second)
	d.pay("26TAA 00000001")
	restore := d.backup()
	var replaced []int64
	for _, next := range []string{"26TAA 00000202", "26TAA 00000802", "26TAA 00001402"} {
		d.wait(time.Second)
		replaced = append(replaced, d.Now().Unix())
		restore()
		must(t, d.Store.Update(t.Context(), func(t *store.Tx) error { return ledger.SetLostMachines(t, replaced) }))
		d.pay(next)
	}
}

func TestClosingsAndSummariesRepeatNoNumberAfterALoss(t *testing.T) {
	d := newDesk(t)
	closes := func(day directory.Date) int {
		t.Helper()
		in := payment.Handing{Day: day, Count: payment.Count{Amount: 8000}, To: "Thủ quỹ"}
		name := officetest.MustOf(d.Cash.Close(t.Context(), d.officer, in, rand.Text()))
		reports := officetest.MustOf(d.Reporter.Reports(d.officer, day))
		reports = slices.DeleteFunc(reports, func(r payment.Report) bool { return r.Summary.Day != day })
		if got := reports[len(reports)-1].Name(); got != name {
			t.Errorf("last summary = %s, want %s", got, name)
		}
		return officetest.MustOf(d.Cash.Closing(d.officer, name)).Number
	}
	day := d.Today()
	must(t, d.try(d.chain, cash(8000)))
	restore := d.backup()
	lost := closes(day)

	d.wait(time.Minute)
	restore()
	first := closes(day)
	if first <= lost {
		t.Errorf("after the loss = %d, want above %d", first, lost)
	}
	must(t, d.try(d.chain, cash(8000)))
	if got := closes(day); got != first+1 {
		t.Errorf("the next = %d, want %d", got, first+1)
	}

	d.wait(24 * time.Hour)
	restore()
	if got := closes(day); got <= first+1 {
		t.Errorf("yesterday's after a second loss = %d, want above %d", got, first+1)
	}
	d.wait(24 * time.Hour)
	must(t, d.try(d.chain, cash(8000)))
	if got := closes(d.Today()); got != 1 {
		t.Errorf("on the day after the loss = %d, want 1", got)
	}
}
