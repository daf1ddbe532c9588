package results_test

import (
	"bytes"
	"math"
	"net/url"
	"testing"

	"motcua/directory"
	"motcua/node/casework/attribution"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/records/destruction"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/peer"
	ot "motcua/node/testkit/officetest"
)

// mergeAndWipe closes an office, and returns its successor. The closed office's machine answers no more.
func mergeAndWipe(p *ot.Province, office directory.OfficeCode) *ot.Node {
	p.Merge(office, ot.Successor)
	p.Cut[office] = true
	return p.Offices[ot.Successor]
}

func TestTheKeeperHasRatingsAndStatisticsApartFromItsOwn(t *testing.T) {
	p := ot.NewProvince(t).WithFields()
	old, ctx := p.Offices[ot.Commune], t.Context()
	_, code, _ := p.Returned()
	old.ReceivesBirth() // is handed over, and counts there
	ot.Must(t, old.Ratings.Rate(ctx, old.SlipHolder(code), code, peer.Opinion{Grade: peer.VerySatisfied}))
	year := statistics.Query{From: "2026-01-01", To: "2026-12-31"}

	heir := mergeAndWipe(p, ot.Commune)
	head := p.Officer(ot.Successor)
	if all := ot.MustOf(heir.Ratings.Opinions(head, year.From, year.To)); len(all) != 1 {
		t.Errorf("ratings = %d, want 1", len(all))
	}
	ot.Must(t, heir.Store.View(func(tx *store.Tx) error {
		counted, err := attribution.Ratings(tx, ot.Successor, 0, math.MaxInt64)
		if len(counted) > 0 {
			t.Error("the rating counts at both offices")
		}
		return err
	}))

	want := ot.MustOf(old.Figures.Count(p.Officer(ot.Commune), year)).Total
	if got := ot.MustOf(heir.Figures.Inherited(head, year)); len(got) != 1 || got[0].Count != want {
		t.Errorf("inherited = %v, want %v", got, want)
	}
	if own := ot.MustOf(heir.Figures.Count(head, year)).Total[indicator.Settled]; own != 0 {
		t.Errorf("settled by the successor itself = %d, want 0", own)
	}
}

func TestABarFollowsToTheSuccessor(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	clerk := p.Staff("thu", ot.Commune, directory.DeskOfficer)
	bars := func(n *ot.Node, id directory.AccountID, barred bool) {
		admin := p.Staff("quan"+string(n.Code), n.Code, directory.Admin)
		member := clerk
		member.ID = id
		member.Login = string(id)
		member.Grants = []directory.Grant{{Office: n.Code, Role: directory.DeskOfficer}}
		ot.Must(t, n.Store.Update(ctx, func(tx *store.Tx) error { return tx.Accounts().Put(member) }))
		ot.Must(t, n.Staff.SetBarred(ctx, admin, id, barred))
	}
	old := p.Offices[ot.Commune]
	bars(old, clerk.ID, true)
	p.Merge(ot.Commune, ot.Successor)
	heir := p.Offices[ot.Successor]
	if !heir.Rights.Barred(clerk) {
		t.Fatal("the successor lets the barred clerk in")
	}

	bars(heir, clerk.ID, false)
	bars(old, "id-other", true) // all bars are sent again
	p.FinishHandOvers()
	if !heir.Rights.Barred(directory.Account{ID: "id-other", Kind: directory.Staff}) || heir.Rights.Barred(clerk) {
		t.Error("the later bar has not come, or the lifted one is back")
	}
}

func TestTheKeeperIssuesTheFollowUpBookOfAnEarlierPeriod(t *testing.T) {
	p := ot.NewProvince(t).WithFields()
	p.Returned()
	old := p.Offices[ot.Commune]
	old.ReceivesBirth()
	period := directory.Period{From: "2026-01-01", To: old.Today()}
	lines := func(n *ot.Node) int {
		ot.MustOf(n.Press.IssueBook(t.Context(), p.Officer(n.Code), "", period, ""))
		return ot.MustOf(n.Press.Issued(p.Officer(n.Code), 1))[0].Count
	}

	want := lines(old)
	if got := lines(mergeAndWipe(p, ot.Commune)); got != want || got != 2 {
		t.Errorf("lines = %d at the successor and %d before, want 2", got, want)
	}
}

func TestDraftsMoveToTheKeeperOnce(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	old, who := p.Offices[ot.Island], p.Citizen("anh")
	id := ot.MustOf(old.Drafts.Start(ctx, who, "1.001776", ot.Commune))
	ot.Must(t, old.Drafts.Attach(ctx, who, id, "form", blob.Upload{Name: "a.pdf", Body: bytes.NewReader(ot.PDF)}))
	p.Merge(ot.Island, ot.Successor)
	heir := p.Offices[ot.Successor]

	ot.MustOf(old.Drafts.SaveAnswers(ctx, who, id, url.Values{"reason": {"Người cao tuổi"}}))
	p.FinishHandOvers()
	ot.MustOf(heir.Drafts.Submit(ctx, who, id, "vi")) // with the later answer, and the file
	p.Carry()

	other := ot.MustOf(old.Drafts.Start(ctx, p.Citizen("binh"), "1.001776", ot.Commune))
	p.FinishHandOvers()
	ot.Must(t, heir.Filing.Pointers.Announce(ctx))
	ot.Must(t, heir.Store.View(func(tx *store.Tx) error { _, err := tx.Drafts().Get(other); return err }))
	for _, n := range []*ot.Node{old, heir} {
		if _, err := n.Drafts.Load(who, id); err == nil {
			t.Errorf("the submitted draft is at %s", n.Code)
		}
	}
}

func TestTheKeeperHasTheUsesOfKeys(t *testing.T) {
	s := begin(t)
	s.reported()
	s.Carry()
	want := ot.MustOf(s.district.Signing.Uses(math.MaxInt64, 100))
	got := ot.MustOf(mergeAndWipe(s.Province, ot.District).Signing.Uses(math.MaxInt64, 100))
	if len(got) != len(want) || len(got) == 0 {
		t.Errorf("uses = %d, want %d", len(got), len(want))
	}
}

func TestTheKeeperHasTheCertificateOfADestruction(t *testing.T) {
	s := newStory(t)
	s.closed(1)
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	s.after(destruction.Wait, number)
	s.Chart()
	keys := ot.MustOf(s.n.Disposal.KeyFile()) // the file has an edition, and the merger makes another
	s.n.Disposal.KeyFile = func() (signedqr.KeyFile, error) { return keys, nil }
	want := ot.MustOf(s.n.Disposal.Certificate(s.head, ot.MustOf(s.n.Disposal.List(s.head, number))))

	heir := mergeAndWipe(s.Province, ot.Commune).Disposal
	heir.KeyFile = s.n.Disposal.KeyFile
	head := s.Officer(ot.Successor)
	all := ot.MustOf(heir.Lists(head))
	if len(all) != 1 {
		t.Fatalf("lists = %d, want 1", len(all))
	}
	if got := ot.MustOf(heir.Certificate(head, ot.MustOf(heir.List(head, all[0].Number)))); !bytes.Equal(got, want) {
		t.Error("the certificate differs from the closed office's")
	}
}
