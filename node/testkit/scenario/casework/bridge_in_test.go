package casework_test

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/national"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/nationmock"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
)

func TestAFilingStaysOneDossierThroughDoublesANewBridgeAndAMerger(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	w.nation.SetFaults(nationmock.Doubled, nationmock.Changed)
	origin := w.nation.File(string(ot.Commune), w.filing())
	w.shows(origin, national.Filed)
	chain, alias := w.commune.Only(ledger.BucketNew).Chain, w.commune.Branch.FiledAs(origin)
	v, err := w.commune.Desk.Submission(ctx, w.officer, alias)
	equal(t, "its paper is here", err == nil && v.Papers[0].Here, true)
	code, err := w.commune.Acts.Accept(ctx, w.officer, alias, "")
	ot.Must(t, err, w.commune.Acts.Ask(ctx, w.officer, chain, ot.Demand(ot.NoForm, ot.NoReason), ""))
	equal(t, "the office's code", w.shows(origin, national.Supplement).Slip, code)

	w.nation.Post(national.KindWish, "", origin, national.Wish{
		ID: "BS01", Papers: w.filing().Papers, Answers: map[string]string{"reason": "Hộ nghèo"},
	})
	equal(t, "papers", len(w.shows(origin, national.Accepted).Papers), 2)

	w.giveRole(ot.Island) // it reads all letters again
	equal(t, "papers", len(w.shows(origin, national.Accepted).Papers), 2)
	equal(t, "rows at the commune", len(w.commune.Rows()), 1)

	w.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	w.HandOver(ot.Commune, ot.Successor)
	says(t, w.shows(origin, national.Accepted).Office, "Bắc Nha Trang")
	w.nation.Post(national.KindWish, "", origin, national.Wish{ID: "RUT1", Withdraw: true})
	w.shows(origin, national.Withdrawn)
	equal(t, "dossiers at the nation", len(w.nation.Dossiers()), 1)
	w.nation.Post(national.KindWish, "", origin, national.Wish{ID: "RUT2", Withdraw: true})
	says(t, w.pass(3).Strays, "not_allowed")
}

func TestALetterThatCannotBePlacedIsNamedAndHoldsUpNoOther(t *testing.T) {
	w, ctx, commune := newWorld(t), t.Context(), string(ot.Commune)
	w.nation.SetFaults(nationmock.Doubled)
	file := func(change func(*national.Filing)) string {
		f := w.filing()
		change(&f)
		return w.nation.File(commune, f)
	}
	lost, unknown := w.nation.File("H99.1", w.filing()), file(func(f *national.Filing) { f.Procedure = "9.999999" })
	w.nation.Post(national.KindPayment, commune, "PAY-1", map[string]any{"MaGiaoDich": "GD01", "SoTien": "8.000"})
	w.nation.Post("Khac", commune, "NEW-1", nil)
	want := map[string]string{lost: "H99.1", unknown: "9.999999", "PAY-1": "8.000", "NEW-1": "LoaiBanTin"}
	w.nation.Post(national.KindPayment, commune, "PAY-2", national.Payment{ID: "GD02", Amount: 1, Outcome: "OK"})
	want["PAY-2"] = "MaLoi"
	want[file(func(f *national.Filing) { f.Applicant = " " })] = "ChuHoSo"
	want[file(func(f *national.Filing) { f.Answers["LyDo"] = "x" })] = "LyDo"
	want[file(func(f *national.Filing) { f.Papers[0] = w.nation.Paper("a.txt", "", []byte("text")) })] = "a.txt"
	w.nation.File(commune, w.filing())
	d := w.pass(2)
	w.commune.Only(ledger.BucketNew)
	equal(t, "strays", len(d.Strays), len(want))
	for _, s := range d.Strays {
		if says(t, s.Words(i18n.EN), want[s.Code]); s.Code == lost {
			says(t, w.bridge.Assign(ctx, w.leader, s.ID, string(ot.District)), "not in charge")
			ot.Must(t, w.bridge.Assign(ctx, w.leader, s.ID, commune))
			continue
		}
		says(t, w.bridge.Settle(ctx, w.leader, s.ID, " "), "reason")
		ot.Must(t, w.bridge.Settle(ctx, w.leader, s.ID, "Hãy nộp lại"))
	}
	equal(t, "reason", w.shows(unknown, national.Refused).Note, "Hãy nộp lại")
	equal(t, "submissions", len(w.commune.Rows()), 2)
	w.giveRole(ot.Island)
	equal(t, "the assigned filing is a stray again", strings.Contains(fmt.Sprint(w.pass(3).Strays), lost), false)
}

func TestAMinistrysResultIsHandedOverWithTheLineCut(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	mirrors := &w.commune.Mirrors
	w.nation.SetFaults(nationmock.Doubled, nationmock.Disorder)
	code := w.nation.Ministry(string(ot.Commune),
		national.Dossier{Applicant: "Người nộp thử", State: national.Processing})
	w.agree()
	says(t, mirrors.Hand(ctx, w.officer, code, "Người nhận", "a"), "not ready")
	older := w.nation.Dossiers()[code].Dossier
	w.nation.Ministry(string(ot.Commune), national.Dossier{Code: code, State: national.Done})
	w.agree()
	w.nation.Post(national.KindForeign, string(ot.Commune), code,
		national.Foreign{Dossier: older, Changed: older.Accepted})
	w.agree()
	n, err := mirrors.Count(w.officer, indicator.Days("2026-11-01", "2026-11-30", w.Now))
	equal(t, "figures", fmt.Sprint(n[indicator.Received], n[indicator.Before], n[indicator.Open], err), "1 1 0 <nil>")
	_, err = mirrors.Open(ctx, w.leader, code)
	equal(t, "to a stranger", directory.CodeOf(err), directory.NotFound)

	w.Cut[ot.Commune] = true
	ot.Must(t, mirrors.Hand(ctx, w.officer, code, "Người nhận", "b"),
		mirrors.Hand(ctx, w.officer, code, "Người nhận", "b"))
	says(t, mirrors.Hand(ctx, w.officer, code, "Người khác", "c"), "handed over before")
	w.Cut[ot.Commune] = false
	w.giveRole(ot.Island) // the message goes to the former bridge
	says(t, w.shows(code, national.Returned).Steps, "Người nhận")

	for _, state := range []national.State{national.Processing, national.Done} { // a corrected result
		w.nation.Ministry(string(ot.Commune), national.Dossier{Code: code, State: state})
		w.pass(1)
	}
	ot.Must(t, mirrors.Hand(ctx, w.officer, code, "Người nhận", "d"))
}

func TestAPaymentOnThePlatformIsBookedOnce(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	w.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
	w.commune.SetUpReceipts()
	w.nation.SetFaults(nationmock.Doubled)
	s := w.receive(ot.Commune)
	bill := func() dossier.Bill {
		w.agree()
		ot.Must(t, w.commune.Credits.Turn(ctx))
		h, _ := w.commune.Ledger.Load("test", s.Chain)
		return h.Plan.Bill(h.State)
	}
	address, err := w.Offices[ot.Island].Branch.Checkout(ctx, s.Code, s.Office, bill(), "/back")
	ot.Must(t, err)
	for _, try := range []struct {
		form string
		paid uint64
	}{{"cancel=1", 0}, {"", 8000}, {"", 8000}} {
		r := httptest.NewRequest("POST", address, strings.NewReader(try.form))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		w.RoundTrip(r)
		equal(t, "paid", bill().Received(), try.paid)
	}
	all, _ := w.commune.Credits.OfDay(w.officer, "2026-11-25")
	equal(t, "credits", len(all), 1)
	says(t, all[0].Uses, "26TAA")
}

func TestWhatIsPaidWithAFilingIsBookedAtItsAcceptance(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	w.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
	w.commune.SetUpReceipts()
	origin := w.nation.File(string(ot.Commune), w.filing())
	w.nation.Post(national.KindPayment, string(ot.Commune), origin,
		national.Payment{ID: "GD01", Amount: 8000, At: national.TimeOf(w.Now.UnixMilli()), Outcome: national.Paid})
	says(t, w.pass(1).Dossiers, origin) // its office has not reported it yet
	ot.Must(t, w.commune.Credits.Turn(ctx))
	_, err := w.commune.Acts.Accept(ctx, w.officer, w.commune.Branch.FiledAs(origin), "")
	ot.Must(t, err, w.commune.Credits.Turn(ctx))
	h := w.shows(origin, national.Accepted)
	equal(t, "for the index", fmt.Sprint(h.PaidOnline, h.Numbers), "1[{1 056190000002}]")
}

func TestALetterForAnOfficeWithoutKeysHoldsUpNoOther(t *testing.T) {
	w := newWorld(t)
	offices := append(w.bridge.Offices(), "H32.999")
	w.bridge.Offices = func() []replication.Name { return offices }
	w.Cut["H32.999"] = true
	w.nation.Ministry("H32.999", national.Dossier{Applicant: "Người nộp thử", State: national.Done})
	w.nation.File(string(ot.Commune), w.filing())
	says(t, w.pass(1).Strays, "not_passed")
	w.commune.Only(ledger.BucketNew)
}

func TestABridgeThatComesAfterAMergerRepeatsNothing(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	origin := w.nation.File(string(ot.Commune), w.filing())
	foreign := w.nation.Ministry(string(ot.Commune), national.Dossier{Applicant: "Người khác", State: national.Done})
	w.agree()
	code, err := w.commune.Acts.Accept(ctx, w.officer, w.commune.Branch.FiledAs(origin), "")
	w.nation.Post(national.KindWish, "", origin, national.Wish{ID: "RUT1", Withdraw: true})
	w.shows(origin, national.Withdrawn)
	ot.Must(t, err, w.commune.Endings.Reopen(ctx, w.officer, w.commune.ChainOf(code), "", "Rút nhầm", ""))
	late := w.nation.File(string(ot.Commune), w.filing()) // no bridge reads it before the office closes

	w.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	heir := w.Offices[ot.Successor]
	w.commune.Branch.HandOver(ctx)
	w.Carry()
	ot.Must(t, heir.Mirrors.Hand(ctx, w.Officer(ot.Successor), foreign, "Người khác", ""))
	w.giveRole(ot.Island) // before the chains are handed over
	w.agree()
	w.commune.Branch.HandOver(ctx)
	w.HandOver(ot.Commune, ot.Successor)
	says(t, w.shows(late, national.Filed).Office, "Bắc Nha Trang")
	equal(t, "rows at the successor", len(heir.Rows()), 2)
	equal(t, "found by the nation's code", heir.Branch.FiledAs(origin) != "", true)
	w.giveRole(ot.Successor) // and after
	w.shows(origin, national.Processing)
	equal(t, "dossiers at the nation", len(w.nation.Dossiers()), 3)
}

func TestADeskHandsOutOnlyTheMinistriesResultsOfItsField(t *testing.T) {
	w := newWorld(t)
	done := national.Dossier{Applicant: "Người khác", Procedure: "1.001776", State: national.Done}
	code := w.nation.Ministry(string(ot.Commune), done)
	w.agree()
	hand := func(field string) error {
		return w.commune.Mirrors.Hand(t.Context(), ot.OnlyIn(w.officer, directory.DeskOfficer, field), code, "An", "")
	}
	equal(t, "the desk for land", directory.CodeOf(hand("land")), directory.Denied)
	ot.Must(t, hand("social"))
}
