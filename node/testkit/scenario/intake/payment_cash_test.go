package intake_test

import (
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/result"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/printtest"
)

func (d *desk) logSize() (n uint64) {
	must(d.t, d.Store.View(func(t *store.Tx) error { h, err := t.LogHead(); n = h.Size; return err }))
	return n
}

func TestCashIsInTodaysBookAfterAnActWithAWrongClock(t *testing.T) {
	const ahead = 40 * 24 * time.Hour // in the next year
	d := newDesk(t)
	d.wait(ahead)
	must(t, d.Acts.FinishStep(t.Context(), d.officer, d.chain, "", "a"))
	d.wait(time.Minute - ahead)
	d.pay("26TAA 00000001")
	_, open, err := d.Cash.Day(d.officer, d.Today())
	if err != nil || len(open) != 1 || open[0].Sum(dossier.Cash) != 8000 {
		t.Errorf("today's till: %+v, %v", open, err)
	}
}

func TestEachTakingIsClosedOnce(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	first := d.pay("26TAA 00000001")
	must(t, d.try(d.chain, dossier.Paid{Amount: 5000, Means: dossier.Transfer}))
	good, logged := payment.Handing{Day: d.Today(), Count: payment.Count{Amount: 8000}, To: "Thủ quỹ"}, d.logSize()
	for rule, spoil := range map[dossier.RuleCode]func(*payment.Handing){
		dossier.RuleReason:    func(h *payment.Handing) { h.Count.Amount = 13_000 },
		dossier.RuleAmount:    func(h *payment.Handing) { h.Entries = 1 },
		dossier.RuleAddressee: func(h *payment.Handing) { h.To = "" },
		dossier.RuleSettled:   func(h *payment.Handing) { h.Day = h.Day.AddDays(-1) },
	} {
		h := good
		spoil(&h)
		if _, err := d.Cash.Close(ctx, d.officer, h, "a"); !officetest.Forbidden(err, rule) {
			t.Errorf("%s: %v", rule, err)
		}
	}
	other := d.Province.Staff("quy", officetest.Commune, directory.DeskOfficer)
	for range 2 {
		name, err := d.Cash.Close(ctx, d.officer, good, "a")
		if must(t, err); d.Cash.TakeOver(ctx, d.officer, name, good.Count) == nil {
			t.Error("handed over to oneself")
		}
		must(t, d.Cash.TakeOver(ctx, other, name, good.Count))
	}
	if d.logSize() != logged+2 || len(d.reports()) != 1 {
		t.Errorf("%d acts in the log, %d summaries", d.logSize()-logged, len(d.reports()))
	}
	must(t, d.Acts.Refund(ctx, d.officer, d.chain, first.Payment, "Rút hồ sơ", "b"))
	if all := officetest.MustOf(d.Recalls.ForStamps()); len(all) != 1 || len(all[0].Ref) != dossier.RefLength {
		t.Errorf("the QR of a cancelled receipt is not recalled: %v", all)
	}
	closed, open, err := d.Cash.Day(other, d.Today())
	if err != nil || len(closed) != 1 || closed[0].Sum(dossier.Transfer) != 5000 || closed[0].Taken.By != other.Name ||
		len(open) != 1 || open[0].Sum(dossier.Cash) != -8000 {
		t.Errorf("%+v %+v %v", closed, open, err)
	}
}

func TestTheCashSheetSumsByKindOfFee(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	first := d.pay("26TAA 00000001")
	must(t, d.try(d.chain, cash(30_000)))
	must(t, d.try(d.chain, dossier.Paid{Amount: 5000, Means: dossier.Transfer}))
	must(t, d.Acts.Refund(ctx, d.officer, d.chain, first.Payment, "Ghi nhầm", "b"))

	handing := payment.Handing{Day: d.Today(), Count: payment.Count{Amount: 30_000}, To: "Thủ quỹ"}
	name, err := d.Cash.Close(ctx, d.officer, handing, "a")
	must(t, err)
	closed, _, err := d.Cash.Day(d.officer, d.Today())
	must(t, err)
	file, err := d.Cash.PDF(ctx, closed[0], layout.A4)
	must(t, err)
	printtest.Save(t, "cash.pdf", file)

	words, err := result.Words(file)
	if err != nil || !strings.Contains(words, "Lệ phí"+"35.000"+"30.000"+"5.000") {
		t.Errorf("the sheet of %s: %s, %v", name, words, err)
	}
}
