package casework_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/correction"
	"motcua/node/casework/counter"
	"motcua/node/casework/customer"
	"motcua/node/casework/query"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

// The name of every applicant here, as it is on her card, and as it was mistyped.
const (
	rightName = "Nguyễn Thị Ảnh Hà"
	wrongName = "Nguyễn Thị Ánh"
)

func rootAt(n *ot.Node, chain digest.Digest) dossier.State {
	return ot.MustOf(n.Ledger.LoadOpen("test", chain)).Root
}

// edit changes the details that an office has of a chain's dossier.
func edit(n *ot.Node, chain digest.Digest, change func(*dossier.Details)) correction.Edit {
	was := rootAt(n, chain).Details()
	e := correction.Edit{Was: was, Now: was, Reason: "Gõ nhầm"}
	change(&e.Now)
	return e
}

func rename(d *dossier.Details) { d.Applicant.Name = rightName }

func correct(n *ot.Node, chain digest.Digest, change func(*dossier.Details)) error {
	p := n.Province
	return n.Corrections.Correct(p.T.Context(), p.Officer(n.Code), chain, edit(n, chain, change), "")
}

func found(n *ot.Node, words string) []query.Line {
	p := n.Province
	return ot.MustOf(n.Lists.List(p.T.Context(), p.Officer(n.Code), query.Filter{Search: words})).Lines
}

// receive takes a dossier on paper at a counter, for the commune.
func receive(n *ot.Node, who dossier.Applicant) dossier.State {
	p := n.Province
	v := counter.Visit{Procedure: "1.001776", InCharge: ot.Commune, Applicant: who}
	return ot.MustOf(n.Reception.Receive(p.T.Context(), p.Officer(n.Code), v, ""))
}

func TestEveryOfficeFollowsACorrection(t *testing.T) {
	p := ot.NewProvince(t)
	c, code, h, asked := p.UnderWay()
	root, ctx := p.Offices[ot.Commune], t.Context()
	p.Carry()
	e := edit(root, h.State.Chain, rename)
	for range 2 {
		ot.Must(t, root.Corrections.Correct(ctx, p.Officer(ot.Commune), h.State.Chain, e, "once"))
	}
	p.Carry()
	for _, office := range []directory.OfficeCode{ot.Commune, ot.District, ot.Island} {
		n := p.Offices[office]
		for _, r := range n.Rows() {
			if r.Applicant != rightName {
				t.Errorf("%s lists %q", office, r.Applicant)
			}
		}
		all := rootAt(n, h.State.Chain).Corrections
		if len(all) != 1 || all[0].Was.Applicant.Name != c.Name || all[0].Reason != e.Reason {
			t.Errorf("%s has %+v", office, all)
		}
	}
	if lines := found(p.Offices[ot.District], "thi anh ha"); len(lines) != 1 || lines[0].Chain != asked.ID ||
		len(found(root, code)) != 1 {
		t.Errorf("the search finds %+v", lines)
	}
	v := ot.MustOf(p.Offices[ot.Island].Portal.MyDossier(ctx, c, code))
	tr := ot.MustOf(p.Offices[ot.District].Portal.Track(ctx, code, c.Phone[len(c.Phone)-4:]))
	if !v.Fresh || len(v.Corrections) != 1 || tr.Corrected.IsZero() {
		t.Errorf("the applicant sees %+v, and tracks %+v", v.Corrections, tr)
	}
}

func TestAnEndedDossierTakesASignatoryAndReachesWhoWorkedOnIt(t *testing.T) {
	p := ot.NewProvince(t)
	_, _, h := p.Returned()
	root, chain := p.Offices[ot.Commune], h.State.Chain
	by := func(a directory.Account) error {
		return root.Corrections.Correct(t.Context(), a, chain, edit(root, chain, rename), "")
	}
	if err := by(p.Staff("desk", ot.Commune, directory.DeskOfficer)); !ot.Forbidden(err, dossier.RuleEnded) {
		t.Errorf("the desk: %v", err)
	}
	if by(p.Officer(ot.District)) == nil || by(p.Admin(ot.Commune)) == nil {
		t.Error("somebody without a role in this dossier corrects it")
	}
	ot.Must(t, by(p.Staff("head", ot.Commune, directory.Signatory)))
	p.Carry()
	if len(found(p.Offices[ot.District], rightName)) != 1 || rootAt(root, chain).Status != dossier.StatusReturned {
		t.Error("the district does not find the right name, or the dossier has not stayed as it was")
	}
	p.CheckEmpty(ot.Commune, ot.District, ot.Island)
}

func TestASuccessorCorrectsAndScansAnEndedDossier(t *testing.T) {
	p := ot.NewProvince(t)
	_, _, h := p.Returned()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	p.HandOver(ot.Commune, ot.Successor)
	p.FinishHandOvers()
	keeper, chain := p.Offices[ot.Successor], h.State.Chain

	ot.Must(t, correct(keeper, chain, rename))
	ot.Must(t, keeper.Acts.AddScan(t.Context(), p.Officer(ot.Successor), chain, dossier.Scanned{
		File: ot.MustOf(keeper.Liaison.Acts.Seal(t.Context(), *scan())), Source: dossier.FromFile, Pages: 1,
		Paper: dossier.Particulars{Title: "Đơn", Owner: rightName},
	}, ""))
	p.Carry()

	for _, office := range []directory.OfficeCode{ot.Successor, ot.Commune, ot.District, ot.Island} {
		for _, r := range p.Offices[office].Rows() {
			if r.Applicant != rightName {
				t.Errorf("%s lists %q", office, r.Applicant)
			}
		}
	}
	if n := len(rootAt(p.Offices[ot.Commune], chain).Scans); n != 1 {
		t.Errorf("scans at the closed office = %d, want 1", n)
	}
	p.CheckEmpty(ot.Successor)
}

func TestAnAskedOfficeCorrectsThroughTheRoot(t *testing.T) {
	p := ot.NewProvince(t)
	desk, inCharge := p.Offices[ot.Island], p.Offices[ot.Commune]
	root := receive(desk, dossier.Applicant{Name: wrongName}).Chain
	p.Carry()
	part := inCharge.Only(ledger.BucketWork).Chain
	ot.Must(t, correct(inCharge, part, func(d *dossier.Details) { d.Answers = []byte(`{"reason":"Người cao tuổi"}`) }))
	if err := correct(inCharge, part, rename); !ot.Forbidden(err, correction.RuleWaits) {
		t.Errorf("a second one before the answer: %v", err)
	}
	ot.Must(t, correct(desk, root, rename)) // another value, at the same time
	for range 3 {
		p.Carry()
	}
	s := rootAt(inCharge, part)
	if len(s.Corrections) != 2 || s.Corrections[1].From.Office != string(ot.Commune) || s.Corrections[1].By == "" ||
		s.Submission.Applicant.Name != rightName || !bytes.Contains(s.Submission.Answers, []byte("cao tuổi")) ||
		ot.MustOf(inCharge.Corrections.Open(part)).At != 0 {
		t.Fatalf("the office in charge has %+v", s.Corrections)
	}

	ot.Must(t, correct(inCharge, part, func(d *dossier.Details) { d.Applicant.Name = "Nguyễn Thị Ánh Một" }),
		correct(desk, root, func(d *dossier.Details) { d.Applicant.Name = "Nguyễn Thị Ánh Hai" }))
	for range 3 {
		p.Carry()
	}
	r := ot.MustOf(inCharge.Corrections.Open(part))
	if r.Waits() || !strings.Contains(r.Declined.EN, "meanwhile") || len(found(inCharge, "hai")) != 1 {
		t.Errorf("after both changed the name: %+v", r)
	}
	ot.Must(t, correct(inCharge, part, rename))
}

func TestAnotherNumberTakesTheDossierFromTheStranger(t *testing.T) {
	p := ot.NewProvince(t)
	n, ctx, officer := p.Offices[ot.Commune], t.Context(), p.Officer(ot.Commune)
	stranger := p.Citizen("anh")
	s := receive(n, dossier.Applicant{Name: stranger.Name, Identity: stranger.Identity})
	ot.MustOf(n.Links.Confirm(ctx, officer, stranger.Identity, customer.Code(stranger.ID)))
	p.Report()
	ot.MustOf(p.Offices[ot.Island].Portal.MyDossier(ctx, stranger, s.Code))

	ot.Must(t, correct(n, s.Chain, func(d *dossier.Details) { d.Applicant.Identity = "056199000002" }))
	p.Report()
	for _, at := range []*ot.Node{n, p.Offices[ot.Island]} {
		list, _, err := at.Portal.MyDossiers(ctx, stranger)
		_, errOpen := at.Portal.MyDossier(ctx, stranger, s.Code)
		_, errTrack := at.Portal.Track(ctx, s.Code, stranger.Identity[8:])
		if err != nil || len(list) != 0 || errOpen == nil || errTrack == nil {
			t.Errorf("at %s the stranger lists %+v (%v), opens: %v, tracks: %v", at.Code, list, err, errOpen, errTrack)
		}
	}
	if known := ot.MustOf(n.Persons.Find(ctx, officer, stranger.Identity)); known.Name != "" {
		t.Errorf("the counter knows %+v under the wrong number", known)
	}
	ot.Must(t, correct(n, s.Chain, func(d *dossier.Details) {
		d.Applicant = dossier.Applicant{Name: stranger.Name, Identity: stranger.Identity}
	}))
	ot.MustOf(n.Portal.MyDossier(ctx, stranger, s.Code)) // a confirmed account gets what is its own
}

func TestWhatWasPrintedStaysAndTheCorrectedSlipSaysBoth(t *testing.T) {
	p := ot.NewProvince(t)
	n, ctx, officer := p.Offices[ot.Commune], t.Context(), p.Officer(ot.Commune)
	chain := receive(n, dossier.Applicant{Name: wrongName}).Chain
	slip := func(paper layout.Paper) []byte {
		return ot.MustOf(n.Press.Print(ctx, officer, chain, letter.Which{Kind: letter.Receipt}, paper)).Bytes
	}
	before := slip(layout.A4)
	ot.Must(t, correct(n, chain, func(d *dossier.Details) {
		d.Applicant.Name, d.Papers = rightName, []dossier.Handed{{Title: "Sổ hộ nghèo", Copies: 2}}
	}))
	if !bytes.Equal(before, slip(layout.A4)) {
		t.Error("the receipt has changed")
	}
	s := ot.MustOf(n.Press.Sheet(ctx, officer, chain, letter.Which{Kind: letter.Rectified}))
	last := s.Blocks[len(s.Blocks)-1]
	if !strings.Contains(s.Subtitle, "đính chính") || s.Blocks[1].Text != rightName || len(last.Table.Rows) != 2 ||
		!slices.Equal(last.Table.Rows[0][1:], []string{wrongName, rightName}) || !strings.Contains(last.Text, "Gõ nhầm") {
		t.Errorf("%q: %+v, %+v", s.Subtitle, s.Blocks, last.Table)
	}
}

func TestWhatIsRefused(t *testing.T) {
	p := ot.NewProvince(t)
	n := p.Offices[ot.Commune]
	online := n.ChainOf(p.Accepted(p.HandedIn(p.Citizen("anh"))))
	paper := receive(n, dossier.Applicant{Name: wrongName}).Chain
	for name, c := range map[string]struct {
		chain  digest.Digest
		change func(*dossier.Details)
		rule   dossier.RuleCode
	}{
		"nothing": {paper, func(*dossier.Details) {}, dossier.RuleUnchanged},
		"no name": {paper, func(d *dossier.Details) { d.Applicant.Name = "" }, correction.RulePerson},
		"another": {paper, func(d *dossier.Details) { d.Applicant.Name = "Lê Văn Tám" }, dossier.RuleOtherPerson},
		"a filer": {paper, func(d *dossier.Details) { d.Filer.Name = "Ba" }, correction.RulePerson},
		"a paper": {paper, func(d *dossier.Details) {
			d.Papers = []dossier.Handed{{Requirement: "none", Shown: true}}
		}, correction.RulePapers},
		"an answer":   {paper, func(d *dossier.Details) { d.Answers = []byte(`{"reason":7}`) }, correction.RuleAnswers},
		"half a form": {online, func(d *dossier.Details) { d.Answers = []byte(`{}`) }, correction.RuleAnswers},
	} {
		if err := correct(n, c.chain, c.change); !ot.Forbidden(err, c.rule) {
			t.Errorf("%s: %v", name, err)
		}
	}
	asked := ot.Demand(dossier.Want{Field: "reason", Reason: "Ghi rõ hơn"})
	ot.Must(t, n.Acts.Ask(t.Context(), p.Officer(ot.Commune), online, asked, ""), correct(n, online, rename))
	err := correct(n, online, func(d *dossier.Details) { d.Answers = []byte(`{"reason":"Khác"}`) })
	if !ot.Forbidden(err, dossier.RuleFixed) {
		t.Errorf("answers that the applicant is amending: %v", err)
	}
}
