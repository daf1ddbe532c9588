package casework_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/termination"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func carryAll(p *officetest.Province) {
	for range 6 {
		p.Carry()
	}
}

func stateAt(p *officetest.Province, at directory.OfficeCode, chain digest.Digest) dossier.State {
	return officetest.MustOf(p.Offices[at].Ledger.Load("test", chain)).State
}

// wantLetters checks the kinds of a dossier's letters, and that the last says some words.
func wantLetters(p *officetest.Province, at directory.OfficeCode, chain digest.Digest, kinds string, words ...string) {
	p.T.Helper()
	n := p.Offices[at]
	tree := officetest.MustOf(n.Ledger.ReadTree("test", chain))
	var got []string
	var last string
	for _, l := range letter.All(tree.Chain, tree.Kids) {
		s, err := n.Press.Sheet(p.T.Context(), p.Officer(at), chain, letter.Which{Kind: l.Kind, N: l.N})
		must(p.T, err)
		got, last = append(got, string(l.Kind)), s.Text()
	}
	if strings.Join(got, " ") != kinds ||
		slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(last, w) }) {
		p.T.Fatalf("letters %v, want %s with %q; the last:\n%s", got, kinds, words, last)
	}
}

func TestWithdrawnWhileAnotherOfficeHasIt(t *testing.T) {
	for _, where := range []string{"in the outbox", "on the desk", "in hand"} {
		p, ctx := officetest.NewProvince(t), t.Context()
		who, code, h, asked := p.UnderWay()
		chain, root := h.State.Chain, p.Offices[commune]
		if p.Patient = true; where != "in the outbox" {
			carryAll(p)
		}
		if where == "in hand" {
			must(t, p.Offices[district].Acts.Receive(ctx, p.Officer(district), asked.ID, ""))
		}
		p.Cut[district] = true
		must(t, root.Drafts.Withdraw(ctx, who, code, "Không cần nữa", "w"))
		carryAll(p)
		wantLetters(p, commune, chain, "receipt withdraw", "Mẫu số 05", "Không cần nữa")
		err := root.Acts.Stop(ctx, p.Officer(commune), chain, dossier.Withdrawn, "", "")
		if !officetest.Forbidden(err, dossier.RuleStopping) {
			t.Errorf("%s: stopped twice: %v", where, err)
		}
		p.Cut[district], p.Now = false, p.Now.AddDate(0, 0, 1)
		carryAll(p)
		wantLetters(p, commune, chain, "receipt withdraw stop", "Mẫu số 06", "chưa có quyết định",
			"Thời gian yêu cầu: 09 giờ 00 phút, ngày 25/11/2026")
		if s := stateAt(p, district, asked.ID); !s.Ended() || s.Cause != dossier.Withdrawn {
			t.Errorf("%s: the district's part: %+v", where, s)
		}
		p.CheckEmpty(commune, district)
	}
}

func TestADecisionThatWasFirstStands(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, asked := p.UnderWay()
	carryAll(p)
	p.Decided(asked.ID)
	root, chain := p.Offices[commune], h.State.Chain
	must(t, root.Acts.Stop(t.Context(), p.Officer(commune), chain, dossier.Withdrawn, "", ""))
	carryAll(p)
	h = officetest.MustOf(root.Ledger.Load("test", chain))
	if last := h.Chain[len(h.Chain)-1].Event.Kind; last != action.StopDeclined {
		t.Errorf("the last event is of kind %d", last)
	}
	must(t, root.Acts.Return(t.Context(), p.Officer(commune), chain, dossier.AtDesk, ""))
}

func TestWithdrawnAtTheCounterThatReceivedItForAnother(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	p.Patient = true
	s := p.Offices[island].ReceivesBirth()
	must(t, p.Offices[island].Acts.Stop(t.Context(), p.Officer(island), s.Chain, dossier.Withdrawn, "", ""))
	carryAll(p)
	wantLetters(p, island, s.Chain, "receipt withdraw appoint stop")
	p.CheckEmpty(commune, island)
}

func TestAStopOutlastsTheClosingOfEitherOffice(t *testing.T) {
	for closes, root := range map[directory.OfficeCode]directory.OfficeCode{commune: successor, district: commune} {
		p := officetest.NewProvince(t)
		_, _, h, _ := p.UnderWay()
		carryAll(p)
		p.Enrol(successor)
		p.Patient = true
		must(t, p.Offices[commune].Acts.Stop(t.Context(), p.Officer(commune), h.State.Chain, dossier.Withdrawn, "", ""))
		p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{closes: successor})
		p.HandOver(closes, successor)
		carryAll(p)
		if s := stateAt(p, root, h.State.Chain); s.Status != dossier.StatusStopped {
			t.Errorf("after %s closed it is %s", closes, s.Status)
		}
	}
}

func TestOnlyTheOfficeThatAskedCallsOff(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, asked := p.UnderWay()
	carryAll(p)
	m := termination.CallOff{Parent: h.State.Chain, Child: asked.ID, Cause: dossier.Withdrawn}
	if _, err := p.Offices[district].Endings.Take(t.Context(), string(island), m); err == nil {
		t.Error("a third office has called the part off")
	}
}

func TestStoppedOnOtherGroundsAndReopened(t *testing.T) {
	for ground, daysGained := range map[dossier.Cause]int64{dossier.InError: 0, dossier.Ordered: 7} {
		p, ctx := officetest.NewProvince(t), t.Context()
		_, _, h, _ := p.UnderWay()
		carryAll(p)
		root, chain, head := p.Offices[commune], h.State.Chain, p.Officer(commune)
		clerk := p.Staff("mc", commune, directory.DeskOfficer)
		for rule, err := range map[dossier.RuleCode]error{
			dossier.RuleRole:     root.Endings.Discontinue(ctx, clerk, chain, ground, "x", ""),
			dossier.RuleReason:   root.Endings.Discontinue(ctx, head, chain, ground, " ", ""),
			dossier.RuleNotEnded: root.Endings.Reopen(ctx, head, chain, "", "x", ""),
		} {
			if !officetest.Forbidden(err, rule) {
				t.Errorf("%v, want the rule %s", err, rule)
			}
		}
		must(t, root.Endings.Discontinue(ctx, head, chain, ground, "Văn bản số 12", ""))
		carryAll(p)
		wantLetters(p, commune, chain, "receipt discontinue", "Văn bản số 12", "01/TBCD")
		p.Now = p.Now.AddDate(0, 0, 7)
		for range 2 {
			must(t, root.Endings.Reopen(ctx, head, chain, "", "Hết lý do dừng", "once"))
		}
		wantLetters(p, commune, chain, "receipt discontinue reopen", "Hết lý do dừng")
		if got := stateAt(p, commune, chain).Due - h.State.Due; got != daysGained*24*3600 {
			t.Errorf("ground %d: due %d s later, want %d days", ground, got, daysGained)
		}
		must(t, root.Acts.Forward(ctx, head, chain, "", ""))
		carryAll(p)
		p.Decided(p.Offices[district].Only(ledger.BucketArrived).Chain)
		carryAll(p)
		must(t, root.Acts.Return(ctx, head, chain, dossier.AtDesk, ""))
	}
}

func TestDecidedAgainOnlyOnceTheResultIsRecalled(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	_, _, h := p.Returned()
	root, chain, head := p.Offices[commune], h.State.Chain, p.Officer(commune)
	must(t, root.Endings.Reopen(ctx, head, chain, "", "Ghi trả nhầm", ""))
	must(t, root.Acts.Return(ctx, head, root.Only(ledger.BucketReturn).Chain, dossier.AtDesk, ""))
	step := h.Plan.Procedure.Route[1].ID
	for from, rule := range map[string]dossier.RuleCode{step: dossier.RuleResultHolds, "x": dossier.RuleReopenStep} {
		if err := root.Endings.Reopen(ctx, head, chain, from, "x", ""); !officetest.Forbidden(err, rule) {
			t.Errorf("from %s: %v", from, err)
		}
	}
	p.Recalls(h.State.Children[0].ID)
	carryAll(p)
	p.Now = p.Now.AddDate(0, 1, 0)
	must(t, root.Endings.Reopen(ctx, head, chain, step, "Khiếu nại đúng", ""))
	if root.Only(ledger.BucketWork).Overdue {
		t.Error("it is late from its first minute")
	}
	must(t, root.Acts.Forward(ctx, head, chain, "", ""))
	carryAll(p)
	p.Offices[district].Only(ledger.BucketArrived)
}
