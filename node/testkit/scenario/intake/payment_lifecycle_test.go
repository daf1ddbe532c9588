package intake_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/integration/dataset"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/records/destruction/erasure"
	"motcua/node/records/privacy/inventory"
	"motcua/node/store"
	ot "motcua/node/testkit/officetest"
)

func same[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s = %.1500s, want %.1500s", what, fmt.Sprint(got), fmt.Sprint(want))
	}
}

// paidDesk has an ended dossier with a receipt, a refunded one and a paper one: 13,000 đồng in four takings.
func paidDesk(t *testing.T) (*desk, receipt.Receipt) {
	d := newDesk(t)
	d.Province.WithFields()
	r := d.pay("26TAA 00000001")
	must(t, d.Acts.Refund(t.Context(), d.officer, d.chain, d.pay("26TAA 00000002").Payment, "Nhầm", "r"))
	must(t, d.try(d.chain, dossier.Paid{Amount: 5000, Means: dossier.Cash, Series: "AA/26P", Number: "7"}))
	must(t, d.Acts.StopFor(t.Context(), d.officer, d.chain, "Anh", "Rút hồ sơ", "s"))
	d.Province.Carry()
	return d, r
}

func (d *desk) closeCash(day directory.Date) {
	h := payment.Handing{Day: day, Count: payment.Count{Amount: 13_000}, To: "Thủ quỹ"}
	ot.MustOf(d.Cash.Close(d.t.Context(), d.officer, h, "c"))
}

func (d *desk) destroyAt(n *ot.Node) {
	done := ot.MustOf(n.Eraser.Destroy(d.t.Context(), erasure.Decision{Number: "1"}, []digest.Digest{d.chain}, nil))
	same(d.t, "certificates", len(done), 1)
	n.Erase()
}

func takings(n *ot.Node, of directory.OfficeCode, day directory.Date) []payment.Taking {
	all, _, err := n.Till.Books(of).Takings(n.Province.Officer(n.Code), day, day)
	must(n.Province.T, err)
	return all
}

// exported returns the payments of the batch after a cursor, and moves that on.
func exported(n *ot.Node, cursor *string) (rows []dataset.Row) {
	source := dataset.Source{Env: n.Env, Ledger: &n.Ledger, Looks: &n.Looks}
	r := dataset.Request{Purpose: dataset.Statistics, Cursor: *cursor}
	b := ot.MustOf(source.Next(n.Province.T.Context(), r))
	*cursor = b.Cursor
	for _, table := range b.Tables {
		if table.Name == "thu_phi" {
			rows = table.Rows
		}
	}
	return rows
}

func (d *desk) isHeldAt(n *ot.Node) (held bool) {
	must(d.t, n.Store.View(func(t *store.Tx) error {
		for _, table := range payment.Module(&n.Till).Tables {
			if read := table.Kept.Hold.Read; read != nil {
				held = ot.MustOf(ot.MustOf(read(t))(ot.MustOf(t.Rows().Get(d.chain))))
			}
		}
		return nil
	}))
	return held
}

func (d *desk) leavesUnsettled(words string) bool {
	return strings.Contains(fmt.Sprintf("%#v", ot.MustOf(d.Giver.Remainder()).Unsettled), words)
}

func TestTakingsOutliveTheirDossierAndEndWithTheReceipts(t *testing.T) {
	d, r := paidDesk(t)
	var cursor string
	lines, rows := takings(d.Node, "", r.Day()), exported(d.Node, &cursor)
	pdf := ot.MustOf(d.Receipts.PDF(t.Context(), r, layout.A4))
	listed := d.today()
	same(t, "takings and exported rows", []int{len(lines), len(rows)}, []int{4, 3})
	d.destroyAt(d.Node)
	must(t, d.Credits.RebuildTakings(t.Context()))
	same(t, "takings", takings(d.Node, "", r.Day()), lines)
	same(t, "receipts", d.today(), listed)
	same(t, "continued export", exported(d.Node, &cursor), rows)
	same(t, "fresh export", exported(d.Node, new(string)), rows)
	same(t, "PDF", ot.MustOf(d.Receipts.PDF(t.Context(), r, layout.A4)), pdf)
	same(t, "may lack", ot.MustOf(d.Till.Books("").MayLack(r.Day(), r.Day())), false)
	land := ot.OnlyIn(d.Province.Staff("dat", ot.Commune, directory.DeskOfficer), directory.DeskOfficer, "land")
	_, err := d.Receipts.AtDesk(t.Context(), land, r.Payment.String())
	same(t, "for another field", directory.CodeOf(err), directory.Denied)
	d.closeCash(r.Day())

	must(t, d.Store.Update(t.Context(), func(tx *store.Tx) error {
		var all []store.Aged
		for _, table := range payment.Module(&d.Till).Tables {
			for _, walk := range table.Kept.Walks {
				must(t, walk(tx, "", func(_ string, a store.Aged) bool { all = append(all, a); return true }))
			}
		}
		for _, a := range all {
			must(t, a.Delete())
		}
		same(t, "prints", len(ot.MustOf(tx.Prints().Under("pdf/money/", 1))), 0)
		return nil
	}))
	same(t, "takings at their end", len(takings(d.Node, "", r.Day())), 0)
}

type noExtracts struct{}

func (noExtracts) KeepExtracts(*store.Tx, store.Row) error { return nil }

func TestTakingsWithoutAnExtractAreRebuilt(t *testing.T) {
	d, r := paidDesk(t)
	d.closeCash(r.Day())
	byEvent := func() map[digest.Digest]string {
		all := map[digest.Digest]string{}
		for _, x := range takings(d.Node, "", r.Day()) {
			all[x.Event] = fmt.Sprint(x.Paid, x.Sum, x.Code, x.Applicant, x.Cashier, x.Reason, x.Procedure)
		}
		return all
	}
	before := byEvent()
	d.Eraser.Takings = noExtracts{}
	d.destroyAt(d.Node)
	var cursor string
	same(t, "before the rebuild", len(byEvent())+len(exported(d.Node, &cursor)), 0)
	must(t, d.Store.Update(t.Context(), func(tx *store.Tx) error { // as release 0.3 has left it
		return store.Book[directory.Date]("till/progress").Delete(tx, "rebuilt")
	}))
	must(t, d.Credits.RebuildTakings(t.Context()))
	same(t, "takings", byEvent(), before)
	same(t, "exported rows", len(exported(d.Node, &cursor)), 3)
	for day, want := range map[directory.Date]bool{r.Day(): true, r.Day().AddDays(1): false} {
		same(t, "may lack on "+string(day), ot.MustOf(d.Till.Books("").MayLack(day, day)), want)
	}
}

func TestOpenCashHoldsItsDossierAndTheHandOver(t *testing.T) {
	for _, way := range []string{"closing", "clearance"} {
		d, r := paidDesk(t)
		d.wait(40 * 24 * time.Hour)
		clerk := d.Province.Staff("quy", ot.Commune, directory.DeskOfficer)
		err := d.Till.Books("").Clear(t.Context(), clerk, r.Day(), "Sổ quỹ")
		same(t, "a clerk's clearance", directory.CodeOf(err), directory.Denied)
		same(t, "held", d.isHeldAt(d.Node), true)
		same(t, "named", d.leavesUnsettled("13,000 ₫"), true)
		same(t, "says where", d.leavesUnsettled("on this machine"), true)
		if way == "closing" {
			d.closeCash(r.Day())
			same(t, "summary named", d.leavesUnsettled("has not accepted: 1"), true)
		} else {
			must(t, d.Till.Books("").Clear(t.Context(), d.Province.Admin(ot.Commune), r.Day(), "Sổ quỹ"))
		}
		same(t, "held after a "+way, d.isHeldAt(d.Node), false)
		same(t, "named after a "+way, d.leavesUnsettled("13,000 ₫"), false)
	}
}

func TestInheritedTakingsOutliveTheirDossier(t *testing.T) {
	d, r := paidDesk(t)
	before, keeper := takings(d.Node, "", r.Day()), d.Province.Offices[ot.District]
	d.Province.Merge(ot.Commune, ot.District)
	same(t, "inherited", takings(keeper, ot.Commune, r.Day()), before)
	same(t, "held by inherited cash", d.isHeldAt(keeper), true)
	d.destroyAt(keeper)
	d.Erase()
	same(t, "the old office has the dossier", d.Till.HasDossier(d.chain), false)
	same(t, "at the old office", takings(d.Node, "", r.Day()), before)
	same(t, "at the keeper", takings(keeper, ot.Commune, r.Day()), before)
	same(t, "the keeper's own", len(takings(keeper, "", r.Day())), 0)
}

func TestARefundCancelsAnInheritedReceipt(t *testing.T) {
	for _, undoFirst := range []bool{false, true} {
		d := newDesk(t)
		p, r := d.Province, d.pay("26TAA 00000001")
		next := p.Offices[ot.District]
		p.Merge(ot.Commune, ot.District)
		same(t, "cancelled at", ot.MustOf(next.Receipts.LookUp(r.Lookup)).CancelledAt, 0)
		if undoFirst {
			p.UndoMerger(ot.Commune)
		}
		must(t, next.Acts.Refund(t.Context(), p.Officer(ot.District), d.chain, r.Payment, "Nhầm", "r"))
		if !undoFirst {
			p.UndoMerger(ot.Commune)
		}
		p.Carry()
		same(t, fmt.Sprint("reason, undone first: ", undoFirst), ot.MustOf(d.Receipts.LookUp(r.Lookup)).Reason, "Nhầm")
	}
}

func TestTheKeeperOfASplitHasAllTakings(t *testing.T) {
	d := newDesk(t)
	p, r := d.Province, d.pay("26TAA 00000001")
	before := takings(d.Node, "", r.Day())
	keeper, other := p.Offices[ot.District], p.Offices[ot.Island]
	p.CloseOffices(nil)
	p.Closed[ot.Commune] = []directory.OfficeCode{ot.District, ot.Island}
	p.HandOver(ot.Commune, ot.Island)
	same(t, "to copy", d.leavesUnsettled("yet to copy: 1"), true)
	must(t, d.Till.ExtractForSplit(t.Context()))
	same(t, "to copy afterwards", d.leavesUnsettled("yet to copy"), false)
	p.FinishHandOvers()
	same(t, "the keeper has the dossier", keeper.Till.HasDossier(d.chain), false)
	same(t, "takings", takings(keeper, ot.Commune, r.Day()), before)
	must(t, other.Acts.Refund(t.Context(), p.Officer(ot.Island), d.chain, r.Payment, "Nhầm", "r"))
	p.Carry()
	got := ot.MustOf(keeper.Receipts.AtDesk(t.Context(), p.Officer(ot.District), r.Payment.String()))
	same(t, "reason", got.Reason, "Nhầm")
}

func TestACancellationSurvivesAnOldDisk(t *testing.T) {
	d := newDesk(t)
	r := d.pay("26TAA 00000001")
	rollBack := d.DiskImage()
	must(t, d.Acts.Refund(t.Context(), d.officer, d.chain, r.Payment, "Nhầm", "r"))
	d.Province.Report()
	rollBack()
	same(t, "reason on the old disk", d.today()[0].Reason, "")
	d.Province.Report()
	same(t, "reason", d.today()[0].Reason, "Nhầm")
}

func TestTheKeeperCorrectsThePaymentOfAnEndedDossier(t *testing.T) {
	for _, replaces := range []bool{false, true} {
		d, r := paidDesk(t)
		p := d.Province
		p.Merge(ot.Commune, ot.District)
		next, officer := p.Offices[ot.District], p.Officer(ot.District)
		received := func(n *ot.Node) uint64 { return ot.MustOf(n.Ledger.Load("test", d.chain)).State.Bill.Received() }
		same(t, "received before", received(next), 13_000)
		want := uint64(5000)
		if replaces {
			right := payment.Tender{Amount: 1000, Means: dossier.Cash, Series: "BB/26P", Number: "1"}
			wrong := dossier.Refunded{Payment: r.Payment, Reason: "Nhầm"}
			must(t, next.Acts.ReplaceReceipt(t.Context(), officer, d.chain, wrong, right, "k"))
			want += right.Amount
		} else {
			must(t, next.Acts.Refund(t.Context(), officer, d.chain, r.Payment, "Nhầm", "k"))
		}
		same(t, "received", received(next), want)
		p.Carry()
		p.UndoMerger(ot.Commune)
		same(t, "received, in the reopened office's copy", received(d.Node), want)
		same(t, "reason there", ot.MustOf(d.Receipts.LookUp(r.Lookup)).Reason, "Nhầm")
	}
}

func TestTheInventoryCountsAPaidDossierAndGivesOneTerm(t *testing.T) {
	d, _ := paidDesk(t)
	kinds := map[string]inventory.Kind{}
	for _, k := range ot.MustOf(inventory.Take(t.Context(), d.Env, i18n.EN)).Kinds {
		kinds[k.Title] = k
		same(t, "terms of "+k.Title, len(k.Kept), 1)
	}
	same(t, "dossiers", kinds["Dossiers"].Rows, 1)
	same(t, "receipts' term", strings.Contains(kinds["Receipts and their summaries"].Kept[0], "10 years"), true)
	same(t, "some sheets stay", strings.Contains(kinds["Printed sheets"].Kept[0], "permanently"), true)
	same(t, "fees after a loss", kinds["Fees taken"].Loss[0], i18n.EN.T("inventory.loss.lost"))
}
