package office_test

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/backup/recovery"
	"motcua/node/casework/query"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// copies is a fee that depends on how many are asked for.
var copies = directory.Fee{
	Name: directory.Text{VI: "Phí cấp bản sao"}, Amount: 8000, Note: directory.Text{VI: "Mỗi bản sao"},
}

// costly is a dossier of xa that costs something, handed in at bien.
func costly(p *officetest.Province, c env.Citizen) (code string, chain digest.Digest) {
	p.T.Helper()
	p.Fees = []directory.Fee{copies}
	alias := p.Submit(bien, c)
	p.Carry()
	code, err := p.Offices[xa].Acts.Accept(p.T.Context(), p.Officer(xa), alias, "accept"+alias)
	must(p.T, err)
	return code, p.Offices[xa].ChainOf(code)
}

func receipt(number string, amount uint64) dossier.Paid {
	return dossier.Paid{Amount: amount, Means: dossier.Cash, Series: "aa/26p ", Number: number}
}

// TestAFeeIsPaidAtTheDesk: charged, paid once for each receipt, taken back, and seen by the applicant at another
// portal, with the office cut off too.
func TestAFeeIsPaidAtTheDesk(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	code, chain := costly(p, c)
	if err := root.Acts.Pay(ctx, officer, chain, receipt("0000001", 8000), "a"); !officetest.Forbidden(err,
		dossier.RuleUncharged) {
		t.Fatalf("paid before anybody said what is owed: %v", err)
	}
	two := []dossier.Charge{{Name: copies.Name.VI, Amount: 16_000}}
	must(t, root.Acts.Charge(ctx, officer, chain, two, "", "b"))
	for range 2 {
		must(t, root.Acts.Pay(ctx, officer, chain, receipt("0000001", 10_000), "c"))
	}
	if err := root.Acts.Pay(ctx, officer, chain, receipt("0000002", 10_000), "c"); !officetest.Forbidden(err,
		dossier.RuleSent) {
		t.Errorf("the same form with a corrected receipt: %v", err)
	}
	if err := root.Acts.Charge(ctx, officer, chain, two, "x", "b"); !officetest.Forbidden(err, dossier.RuleSent) {
		t.Errorf("the same form with a reason: %v", err)
	}
	p.Carry()
	p.Cut[xa] = true
	v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code)
	if err != nil || v.Bill == nil || v.Bill.Received() != 10_000 || v.Bill.Left() != 6000 ||
		v.Bill.Payments[0].Receipt() != "AA/26P 0000001" {
		t.Fatalf("seen at its portal with the office cut off: %+v %v", v.Bill, err)
	}
	must(t, root.Acts.Refund(ctx, officer, chain, v.Bill.Payments[0].ID, "Ghi nhầm số biên lai", "d"))
	must(t, root.Acts.Pay(ctx, officer, chain, receipt("0000002", 16_000), "e"))
	p.Cut[xa] = false
	p.Carry()
	if v, err = p.Offices[bien].Portal.MyDossier(p.As(c), c, code); err != nil || !v.Bill.Settled() ||
		v.Bill.Payments[0].Back == 0 || !v.Fresh {
		t.Errorf("settled: %+v %v", v.Bill, err)
	}
	if s, err := root.Desk.Slip(ctx, officer, code); err != nil || !s.Bill.Settled() {
		t.Errorf("on the slip: %+v %v", s.Bill, err)
	}
	p.SameEverywhere(chain)
}

// TestAReceiptIsGivenOnce: a number that was written down for somebody else was mistyped, now or then. It finds the
// dossier.
func TestAReceiptIsGivenOnce(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	code, first := costly(p, p.Citizen("anh"))
	other := p.Citizen("binh")
	other.Name = "Lê Văn Bình"
	_, second := costly(p, other)
	for _, chain := range []digest.Digest{first, second} {
		must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 8000}}, "",
			"charge"+chain.String()))
	}
	must(t, root.Acts.Pay(ctx, officer, first, receipt("0000007", 8000), "a"))
	if err := root.Acts.Pay(ctx, officer, second, receipt("0000007", 8000), "b"); !officetest.Forbidden(err,
		dossier.RuleReceipt) || !strings.Contains(err.Error(), code) {
		t.Fatalf("the same receipt for somebody else: %v", err)
	}
	namesake := p.Citizen("so-tam") // whose name is found by the same word, and who has not paid anything
	namesake.Name = "0000008 Nha Trang"
	p.Submit(xa, namesake)
	if err := root.Acts.Pay(ctx, officer, second, receipt("0000008", 1000), "x"); err != nil {
		t.Fatalf("a receipt whose number is somebody's name: %v", err)
	}
	must(t, root.Acts.Refund(ctx, officer, second, paymentOf(p, second, 0), "Thử", "y"))
	must(t, root.Acts.Refund(ctx, officer, first, paymentOf(p, first, 0), "Ghi nhầm", "c"))
	must(t, root.Acts.Pay(ctx, officer, second, receipt("0000007", 8000), "d"))
	if s, other := lastSeries(root, officer),
		lastSeries(root, p.Staff("khac", xa, directory.DeskOfficer)); s != "AA/26P" || other != "" {
		t.Errorf("the series used last is %q, by somebody else %q", s, other)
	}
	for _, words := range []string{"0000007", "7", dossier.Reference(code), strings.ToLower(dossier.Reference(code))} {
		found, err := root.Lists.List(ctx, officer, query.Filter{Search: words})
		if err != nil || len(found.Lines) == 0 {
			t.Errorf("%s finds nothing: %v", words, err)
		}
	}
}

// TestAReceiptIsCountedOnce: a form that is sent again after a look back, zeros left out, and two officers at one
// moment.
func TestAReceiptIsCountedOnce(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	_, first := costly(p, p.Citizen("anh"))
	other := p.Citizen("binh")
	other.Name = "Lê Văn Bình"
	_, second := costly(p, other)
	for _, chain := range []digest.Digest{first, second} {
		must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "",
			"charge"+chain.String()))
	}
	must(t, root.Acts.Pay(ctx, officer, first, receipt("0000007", 8000), "a"))
	for token, chain := range map[string]digest.Digest{"b": first, "c": second} {
		if err := root.Acts.Pay(ctx, officer, chain, receipt("7", 8000), token); !officetest.Forbidden(err,
			dossier.RuleReceipt) {
			t.Errorf("the same receipt once more: %v", err)
		}
	}
	var errs [2]error
	var both sync.WaitGroup
	for i, chain := range []digest.Digest{first, second} {
		both.Go(func() { errs[i] = root.Acts.Pay(ctx, officer, chain, receipt("8", 8000), "at once"+chain.String()) })
	}
	both.Wait()
	if (errs[0] == nil) == (errs[1] == nil) {
		t.Errorf("one receipt for two people at one moment: %v", errs)
	}
	if got, _, err := root.Till.Takings(officer, root.Today(), root.Today()); err != nil || len(got) != 2 {
		t.Errorf("%d lines in the book: %v", len(got), err)
	}
}

// TestALongNameIsFoundAfterPayments, and a dossier by its transfer whatever its row was written with.
func TestALongNameIsFoundAfterPayments(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	c.Name = "Công ty trách nhiệm hữu hạn một thành viên thương mại dịch vụ xây dựng Minh Phát Khánh Hòa"
	code, chain := costly(p, c)
	must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "", "a"))
	for _, number := range []string{"1", "2", "3"} {
		must(t, root.Acts.Pay(ctx, officer, chain, receipt(number, 8000), number))
	}
	must(t, root.Store.Update(ctx, func(tx *store.Tx) error {
		r, err := tx.Rows().Get(chain)
		// as before fees were taken here
		r.Terms = slices.DeleteFunc(r.Terms, func(w string) bool { return strings.EqualFold(w, dossier.Reference(code)) })
		return errors.Join(err, tx.Rows().Put(r))
	}))
	for _, words := range []string{"Khánh Hòa", dossier.Reference(code), vietqr.PaymentCode(dossier.Reference(code))} {
		if found, err := root.Lists.List(ctx, officer, query.Filter{Search: words}); err != nil ||
			len(found.Lines) != 1 {
			t.Errorf("%s finds %d: %v", words, len(found.Lines), err)
		}
	}
}

func paymentOf(p *officetest.Province, chain digest.Digest, i int) digest.Digest {
	p.T.Helper()
	h, err := p.Offices[xa].Ledger.Load("test", chain)
	must(p.T, err)
	return h.State.Bill.Payments[i].ID
}

// TestAFeeIsTransferred to the account that the office's admin has set; whoever answers for the dossier says which it
// is.
func TestAFeeIsTransferred(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	admin := p.Staff("quan-tri", xa, directory.Admin)
	code, chain := costly(p, c)
	must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "", "a"))
	if v, err := root.Desk.Dossier(ctx, officer, chain); err != nil || v.Giro != nil {
		t.Fatalf("to no account: %+v %v", v.Giro, err)
	}
	to := vietqr.Account{Bank: "970436", Number: "0123 456.789", Holder: "UBND phường Vĩnh Hòa"}
	if err := root.Till.SetFeeAccount(ctx, officer, to); directory.CodeOf(err) != directory.Denied {
		t.Errorf("set by no admin: %v", err)
	}
	if err := root.Till.SetFeeAccount(ctx, admin,
		vietqr.Account{Bank: "123456", Number: "1234", Holder: "A"}); !errors.Is(err, vietqr.ErrBank) {
		t.Errorf("at no bank: %v", err)
	}
	must(t, root.Till.SetFeeAccount(ctx, admin, to))
	p.Carry()
	v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code)
	if err != nil || v.Giro == nil || v.Giro.Amount != 24_000 || v.Giro.Number != "0123456789" ||
		v.Giro.Purpose != "HS223272611250001ZCM" || !strings.Contains(v.Giro.Code, v.Giro.Purpose) {
		t.Fatalf("at another portal: %+v %v", v.Giro, err)
	}
	must(t, root.Acts.Pay(ctx, officer, chain, receipt("0000003", 24_000), "b"))
	if v, err = root.Desk.Dossier(ctx, officer, chain); err != nil || v.Giro != nil {
		t.Errorf("paid, and still to be transferred: %+v %v", v.Giro, err)
	}
	must(t, root.Till.SetFeeAccount(ctx, admin, vietqr.Account{}))
	if _, ok, err := root.Till.FeeAccount(); ok || err != nil {
		t.Errorf("taken away: %v %v", ok, err)
	}
}

// TestEveryAccountIsRemembered: who sends the money elsewhere for an hour is found out, and after a restore no former
// account comes back by itself.
func TestEveryAccountIsRemembered(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	own, other := vietqr.Account{Bank: "970436", Number: "1111111", Holder: "UBND"}, vietqr.Account{
		Bank: "970436", Number: "2222222", Holder: "TRAN VAN A",
	}
	for _, a := range []vietqr.Account{own, other, own, own} {
		must(t, n.Till.SetFeeAccount(ctx, p.Admin(xa), a))
		p.Now = p.Now.Add(time.Minute)
	}
	all, doubtful, err := n.Till.FeeAccounts()
	if err != nil || doubtful || len(all) != 3 || all[1].Account != other || all[1].Who != p.Admin(xa).ID ||
		all[1].At == 0 {
		t.Fatalf("changes: %+v %v %v", all, doubtful, err)
	}
	must(t, n.Store.Update(ctx, func(tx *store.Tx) error { return recovery.MarkRestored(tx, p.Now) }))
	if _, ok, err := n.Till.FeeAccount(); ok || err != nil {
		t.Errorf("an account that may be a former one is shown: %v", err)
	}
	must(t, n.Till.SetFeeAccount(ctx, p.Admin(xa), own))
	if v, ok, err := n.Till.FeeAccount(); !ok || v.Account != own || err != nil {
		t.Errorf("confirmed: %+v %v", v, err)
	}
}

// TestTakingsCloseTheDay: each payment on its day, and what is taken back on the day on which it was.
func TestTakingsCloseTheDay(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	_, chain := costly(p, p.Citizen("anh"))
	must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "", "a"),
		root.Acts.Pay(ctx, officer, chain, receipt("1", 8000), "b"))
	today := root.Today()
	p.Now = p.Now.AddDate(0, 0, 1)
	must(t, root.Acts.Pay(ctx, officer, chain, receipt("2", 16_000), "c"),
		root.Acts.Refund(ctx, officer, chain, paymentOf(p, chain, 0), "Trả lại", "d"))
	sum := func(from, to directory.Date) (n int, sum int64) {
		t.Helper()
		all, whole, err := root.Till.Takings(officer, from, to)
		must(t, err)
		if !whole {
			t.Error("somebody who sees all is told that there is more")
		}
		for _, l := range all {
			n, sum = n+1, sum+l.Sum
		}
		return n, sum
	}
	for _, c := range []struct {
		from, to directory.Date
		n        int
		sum      int64
	}{{today, today, 1, 8000}, {today.AddDays(1), today.AddDays(1), 2, 8000}, {today, today.AddDays(1), 3, 16_000},
		{today.AddDays(2), today.AddDays(3), 0, 0}} {
		if n, s := sum(c.from, c.to); n != c.n || s != c.sum {
			t.Errorf("%s to %s: %d lines of %d, want %d of %d", c.from, c.to, n, s, c.n, c.sum)
		}
	}
	if _, _, err := root.Till.Takings(officer, today,
		today.AddDays(payment.MaxTakingDays)); directory.CodeOf(err) != directory.Invalid {
		t.Errorf("too long a period: %v", err)
	}
	land := directory.Account{
		ID: "dat-dai", Kind: directory.Staff, Grants: []directory.Grant{
			{Office: xa, Role: directory.DeskOfficer, Fields: []string{"land"}},
		},
	}
	if got, whole, err := root.Till.Takings(land, today, today); err != nil || len(got) != 0 || whole {
		t.Errorf("shown to somebody of another field: %+v %v %v", got, whole, err)
	}
	if _, _, err := root.Till.Takings(p.Officer(huyen), today, today); directory.CodeOf(err) != directory.Denied {
		t.Errorf("shown to another office: %v", err)
	}
}

// TestAFeeIsSettledAfterTheReturn: a result is handed over unpaid for a reason, and paid later; a cashier needs no
// step of the route.
func TestAFeeIsSettledAfterTheReturn(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	code, chain := costly(p, p.Citizen("anh"))
	must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 8000}}, "", "a"))
	must(t, root.Acts.FinishStep(ctx, officer, chain, "", "b"), root.Acts.Forward(ctx, officer, chain, "", "c"))
	cashier := directory.Account{
		ID: "thu-ngan", Name: "Thu ngân", Kind: directory.Staff, Grants: []directory.Grant{
			{Office: xa, Role: directory.DeskOfficer, Steps: []string{"accept"}},
		},
	}
	if v, err := root.Desk.Dossier(ctx, cashier, chain); err != nil || officetest.WhyNot(v.Allowed, action.Paid) != nil ||
		officetest.WhyNot(v.Allowed, action.Stopped) == nil {
		t.Errorf("what a cashier may do while the district works on it: %+v %v", v.Allowed, err)
	}
	p.Carry()
	p.DecidedAtTheDistrict(code)
	if err := root.Acts.Return(ctx, officer, chain, dossier.AtDesk, "d"); !officetest.Forbidden(err, dossier.RuleOwed) {
		t.Fatalf("returned unpaid: %v", err)
	}
	must(t, root.Acts.ReturnUnpaid(ctx, officer, chain, dossier.AtDesk, "Người nộp chuyển khoản trong ngày", "e"))
	returned := p.Now
	p.Now = p.Now.AddDate(0, 0, 1)
	must(t, root.Acts.Pay(ctx, cashier, chain, receipt("0000009", 8000), "f"))
	v, err := root.Desk.Dossier(ctx, officer, chain)
	if err != nil || !v.Bill.Settled() || v.Status != dossier.StatusReturned ||
		v.Returned.Time().After(returned.Add(1e9)) {
		t.Errorf("paid after the return: %+v %v", v, err)
	}
}

// TestAPortalLearnsOfNothingButTheFee: what else the office has written since the acceptance stays there.
func TestAPortalLearnsOfNothingButTheFee(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	code, chain := costly(p, c)
	must(t, root.Acts.FinishStep(ctx, officer, chain, "Ghi chú nội bộ", "a"))
	must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "", "b"))
	must(t, root.Acts.Pay(ctx, officer, chain, receipt("1", 8000), "c"))
	p.Carry()
	held, err := p.Offices[bien].Ledger.Load("test", chain)
	if err != nil || len(held.Chain) != 1 {
		t.Errorf("the portal holds %d events: %v", len(held.Chain), err)
	}
	p.Cut[xa] = true
	if v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code); err != nil || v.Bill.Left() != 16_000 ||
		v.Bill.Payments[0].Receipt() != "AA/26P 1" {
		t.Errorf("and shows %+v: %v", v.Bill, err)
	}
}

// TestNobodyIsAskedForWhatCannotBePaid: after a withdrawal, and for a result that went out unpaid before its office
// closed.
func TestNobodyIsAskedForWhatCannotBePaid(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	must(t,
		root.Till.SetFeeAccount(ctx, p.Admin(xa), vietqr.Account{Bank: "970436", Number: "1111111", Holder: "UBND"}))
	owing := func(code string, want uint64) query.Dossier {
		t.Helper()
		v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code)
		if err != nil || v.Bill.Owed() != want || v.Bill.Left() != 24_000 || (v.Giro != nil) != (want > 0) {
			t.Errorf("asked for %d by %+v, want %d: %v", v.Bill.Owed(), v.Giro, want, err)
		}
		found, err := root.Lists.List(ctx, officer, query.Filter{Search: code})
		if err != nil || len(found.Lines) != 1 || found.Lines[0].Owed != want {
			t.Errorf("in the lists of the desk: %+v %v", found.Lines, err)
		}
		return v
	}
	code, chain := costly(p, c)
	must(t, root.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "", "a"))
	must(t, root.Acts.FinishStep(ctx, officer, chain, "", "b"), root.Acts.Forward(ctx, officer, chain, "", "c"))
	p.Carry()
	p.DecidedAtTheDistrict(code)
	must(t, root.Acts.ReturnUnpaid(ctx, officer, chain, dossier.AtDesk, "Trả sau", "d"))
	withdrawn, other := costly(p, c)
	must(t, root.Acts.Charge(ctx, officer, other, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "", "e"))
	p.Carry()
	owing(code, 24_000)
	owing(withdrawn, 24_000)
	must(t, root.Acts.Stop(ctx, officer, other, dossier.Withdrawn, "", "f"))
	p.Carry()
	owing(withdrawn, 0)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	if v := owing(code, 0); v.FeeHelp.Code != moi {
		t.Errorf("asks %s about it", v.FeeHelp.Code)
	}
	p.HandOver(xa, moi)
	for p.Carry() > 0 {
	}
	if v := owing(code, 0); v.FeeHelp.Code != moi {
		t.Errorf("after the hand-over, asks %s about it", v.FeeHelp.Code)
	}
	p.Cut[xa], p.Cut[moi] = true, true
	if v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code); err != nil || v.Fresh || v.Bill.Owed() != 0 {
		t.Errorf("as far as its portal knows: %+v %v", v.Bill, err)
	}
}

// TestAFeeGoesOnWithItsDossier: the office closes, and the one that takes the dossier over takes the rest of the
// money; each has in its book what it took itself. What had ended is changed by nobody any more.
func TestAFeeGoesOnWithItsDossier(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	_, chain := costly(p, p.Citizen("anh"))
	binh := p.Citizen("binh")
	binh.Name = "Lê Văn Bình"
	_, ended := costly(p, binh)
	for number, c := range map[string]digest.Digest{"1": chain, "4": ended} {
		must(t, root.Acts.Charge(ctx, officer, c, []dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "",
			"a"+number), root.Acts.Pay(ctx, officer, c, receipt(number, 8000), "b"+number))
	}
	must(t, root.Acts.Stop(ctx, officer, ended, dossier.Withdrawn, "", "c"))
	must(t, root.Acts.Pay(ctx, officer, ended, receipt("2", 8000), "d"))
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	if err := root.Acts.Pay(ctx, officer, ended, receipt("3", 8000), "e"); !officetest.Forbidden(err,
		dossier.RuleEnded) {
		t.Errorf("paid for a dossier that had ended, at an office that has closed: %v", err)
	}
	p.HandOver(xa, moi)
	for p.Carry() > 0 {
	}
	next, cashier := p.Offices[moi], p.Officer(moi)
	// of its own receipts, which may be numbered as the former office's were
	must(t, next.Acts.Pay(ctx, cashier, chain, receipt("4", 16_000), "f"))
	v, err := next.Desk.Dossier(ctx, cashier, chain)
	if err != nil || !v.Bill.Settled() || len(v.Bill.Payments) != 2 {
		t.Errorf("at the successor: %+v %v", v.Bill, err)
	}
	if got, _, err := next.Till.Takings(cashier, "2026-12-01", "2026-12-01"); err != nil || len(got) != 1 ||
		got[0].Sum != 16_000 {
		t.Errorf("taken by the successor: %+v %v", got, err)
	}
	if got, _, err := next.Till.Takings(cashier, "2026-11-25", "2026-11-25"); err != nil || len(got) != 0 {
		t.Errorf("taken by the former office: %+v %v", got, err)
	}
	p.SameEverywhere(chain)
	p.SameEverywhere(ended)
}

// TestAFormerOfficeShowsWhatItKnowsOfAFee to those who handed in there, while its successor is out of reach.
func TestAFormerOfficeShowsWhatItKnowsOfAFee(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Fees = []directory.Fee{copies}
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	code, err := root.Acts.Accept(ctx, officer, p.Submit(xa, c), "a")
	must(t, err, root.Acts.Charge(ctx, officer, root.ChainOf(code),
		[]dossier.Charge{{Name: copies.Name.VI, Amount: 24_000}}, "", "b"))
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	for p.Carry() > 0 {
	}
	p.Cut[moi] = true
	if v, err := root.Portal.MyDossier(p.As(c), c, code); err != nil || v.Fresh || v.Bill == nil ||
		v.Bill.Owed() != 24_000 {
		t.Errorf("%+v %v", v.Bill, err)
	}
}

func lastSeries(n *officetest.Node, a directory.Account) string {
	return n.Till.Offer(a, directory.Procedure{}, tariff.Case{}).Series
}
