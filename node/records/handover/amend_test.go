package handover_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func offersRecall(n *officetest.Node, chain digest.Digest) bool {
	v := officetest.MustOf(n.Desk.Dossier(n.Province.T.Context(), n.Province.Officer(n.Code), chain))
	return slices.ContainsFunc(v.Allowed, func(a dossier.Action) bool {
		return a.Kind == action.Recalled && a.Why == nil
	})
}

func TestASuccessorAmendsTheResultOfAFinishedDossier(t *testing.T) {
	type heirs = map[directory.OfficeCode]directory.OfficeCode
	for name, closed := range map[string]heirs{
		"the root stays": {huyen: moi}, "one successor": {huyen: moi, xa: moi}, "two successors": {huyen: moi, xa: bien},
	} {
		t.Run(name, func(t *testing.T) {
			p := officetest.NewProvince(t)
			ctx := t.Context()
			citizen, code, h := p.Returned()
			part := h.State.Children[0].ID
			settle := func() {
				for i := 0; i < 10 && p.Carry() > 0; i++ {
				}
				p.Report()
			}
			p.CloseOffices(closed)
			for from, to := range closed {
				p.HandOver(from, to)
			}
			settle()
			heir := p.Offices[moi]
			if !offersRecall(heir, part) {
				t.Error("the successor's desk offers no recall")
			}
			first := officetest.MustOf(heir.Ledger.Load("test", part)).State.Issues[0]
			given := office.Given{File: &blob.Upload{Name: "dung.pdf", Body: bytes.NewReader(officetest.PDF)}}
			must(t, heir.Results.Correct(ctx, p.Officer(moi), part, first.Files[0].Blob, "Sai tên", given, "c"))
			settle()
			p.Reopen(huyen, p.Now)
			second := officetest.MustOf(heir.Ledger.Load("test", part)).State.Results[1]
			must(t, heir.Results.Recall(ctx, p.Officer(moi), part, second.Blob, "Cấp nhầm", "r"))
			settle()
			for at, n := range p.Offices {
				if s := officetest.MustOf(n.Recalls.Ask(ctx, huyen, first.Ref)); !s.Amended.Corrected {
					t.Errorf("a check at %s says %+v", at, s)
				}
				results := officetest.MustOf(n.Portal.MyDossier(p.As(citizen), citizen, code)).Results
				if len(results) != 2 || results[1].Amended.IsZero() {
					t.Errorf("the citizen sees at %s: %+v", at, results)
				}
			}
			for _, at := range []directory.OfficeCode{huyen, xa} {
				if _, s, _ := p.Offices[at].Ledger.ChainHere(part); len(s.Issues) != 2 || s.Issues[1].Amended.IsZero() {
					t.Errorf("the copy at %s has %+v", at, s.Issues)
				}
			}
			p.SameEverywhere(part)
			p.SameEverywhere(h.State.Chain)
		})
	}
}

func TestOnlyItsKeeperAmendsAFinishedChain(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h := p.Returned()
	old := p.Offices[huyen]
	part := officetest.MustOf(old.Ledger.Load("test", h.State.Children[0].ID))
	file := part.State.Results[0].Blob
	if !offersRecall(old, part.State.Chain) {
		t.Fatal("no recall is offered before the merger")
	}
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{huyen: moi})
	p.HandOver(huyen, moi)
	p.Reopen(huyen, p.Now)
	for _, when := range []string{"under way", "taken"} {
		err := old.Results.Recall(t.Context(), p.Officer(huyen), part.State.Chain, file, "Cấp nhầm", when)
		if rule, ok := errors.AsType[*dossier.Rule](err); !ok || rule.Code != dossier.RuleHandedOver {
			t.Errorf("%s: the reopened office recalls: %v", when, err)
		}
		if offersRecall(old, part.State.Chain) {
			t.Errorf("%s: the reopened office's desk offers a recall", when)
		}
		p.Carry()
	}
	for at, want := range map[directory.OfficeCode]error{moi: nil, bien: dossier.ErrKeeper} {
		n := p.Offices[at]
		part.State.Keeper = string(at)
		by := n.System()
		by.Roles = []directory.Role{directory.Signatory}
		e := officetest.MustOf(dossier.Amend(action.Recalled, part.State, part.Plan, by, file,
			dossier.Decision{Reason: "x"}))
		signed, _, err := n.Ledger.Sign(part.State, e)
		must(t, err)
		if _, err := dossier.VerifiedAmong(append(part.Chain, signed), n.KeyOf, n.Directory.Office); !errors.Is(err, want) {
			t.Errorf("a recall by %s: %v, want %v", at, err, want)
		}
	}
}

func TestAnAmendedDossierIsCountedOnceAndHandedOn(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	ctx := t.Context()
	old := p.Offices[xa]
	chain := old.ReceivesBirth().Chain
	file := func() *blob.Upload { return &blob.Upload{Name: "ks.pdf", Body: bytes.NewReader(officetest.PDF)} }
	must(t, old.Acts.FinishStep(ctx, p.Officer(xa), chain, "", "s"))
	must(t, old.Acts.Decide(ctx, p.Officer(xa), chain, dossier.Approved, "", file(), "d"))
	must(t, old.Acts.ReturnUnpaid(ctx, p.Officer(xa), chain, dossier.AtDesk, "Miễn", "r"))
	p.CloseOffices(nil)
	from := xa
	for i, to := range []directory.OfficeCode{moi, bien} {
		p.Closed[from] = []directory.OfficeCode{to}
		p.HandOver(from, to)
		p.Carry()
		n := p.Offices[to]
		if !offersRecall(n, chain) || offersRecall(p.Offices[from], chain) {
			t.Errorf("want a recall offered at %s, and none at %s", to, from)
		}
		last := officetest.MustOf(n.Ledger.Load("test", chain)).State.Results[i]
		must(t, n.Results.Correct(ctx, p.Officer(to), chain, last.Blob, "Sai tên", office.Given{File: file()}, "c"))
		p.Carry()
		if row := officetest.MustOf(n.Ledger.Load("test", chain)).Row; row.Root != string(to) || row.Figure != nil {
			t.Errorf("want it kept and not counted at %s: %+v", to, row)
		}
		if _, s, _ := old.Ledger.ChainHere(chain); len(s.Results) != i+2 {
			t.Errorf("results at the closed office = %d, want %d", len(s.Results), i+2)
		}
		from = to
	}
	p.SameEverywhere(chain)
}

func TestThePortalHearsOfAFeeThatTheKeeperCharges(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h := p.Returned()
	portal := p.Offices[directory.OfficeCode(h.State.Submission.Portal)]
	listed := func() (row store.Row) {
		must(t, portal.Store.View(func(tx *store.Tx) (err error) {
			row, err = tx.Rows().Get(h.State.Chain)
			return err
		}))
		return row
	}
	p.Merge(xa, moi)
	if root := listed().Root; root != string(xa) {
		t.Fatalf("before: the portal names %s, want %s", root, xa)
	}
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, ByRule: true}}
	fee := []dossier.Charge{{Name: "Lệ phí", Amount: 8000}}
	must(t, p.Offices[moi].Acts.Charge(t.Context(), p.Officer(moi), h.State.Chain, fee, "Tính lại", "c"))
	p.Carry()
	if root := listed().Root; root != string(moi) {
		t.Errorf("the portal names %s, want %s", root, moi)
	}
	if bill := officetest.MustOf(ledger.RowBill(listed())); bill == nil || bill.Owed() != 8000 {
		t.Errorf("bill at the portal = %+v, want 8000 owed", bill)
	}
}
