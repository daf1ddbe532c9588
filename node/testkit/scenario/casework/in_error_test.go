package casework_test

import (
	"io"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

var rightPerson = dossier.Applicant{Name: "Lê Văn Tám", Identity: "056080000888"}

func receiveAfter(n *ot.Node, taken counter.TakenOver) (dossier.State, error) {
	p := n.Province
	v := counter.Visit{Procedure: "1.001776", InCharge: commune, Applicant: rightPerson, After: &taken}
	return n.Reception.Receive(p.T.Context(), p.Officer(n.Code), v, "")
}

func TestSmallCorrectionsDoNotAddUpToAnotherPerson(t *testing.T) {
	n := ot.NewProvince(t).Offices[commune]
	chain := receive(n, dossier.Applicant{Name: wrongName, Identity: "056199000011"}).Chain
	renumber := func(to string) error {
		return correct(n, chain, func(d *dossier.Details) { d.Applicant.Identity = to })
	}

	must(t, renumber("056199000022"))
	if err := renumber("056199003322"); !ot.Forbidden(err, dossier.RuleOtherPerson) {
		t.Errorf("two more digits: %v", err)
	}

	must(t, renumber(""))
	if err := renumber("056080000888"); !ot.Forbidden(err, dossier.RuleOtherPerson) {
		t.Errorf("another number, once the first was erased: %v", err)
	}
}

func TestADossierInErrorCountsInNoStatistic(t *testing.T) {
	p := ot.NewProvince(t)
	p.Chart()
	p.Now = day(time.November, 16)
	n := p.Offices[commune]
	wrong := receive(n, dossier.Applicant{Name: wrongName})

	p.Now = day(time.November, 17)
	must(t, n.Reception.EndInError(t.Context(), p.Officer(commune), wrong.Chain, "Nhầm thẻ", ""))
	right := of(receiveAfter(n, counter.TakenOver{Chain: wrong.Chain, Time: true}))
	equal(t, "due", right.Due, wrong.Due)

	p.Now = day(time.December, 17)
	counts := atTheDesk(t, n, december)
	equal(t, "received", counts["received"], 1)
	equal(t, "settled", counts["settled"], 0)
	equal(t, "open", counts["open"], 1)

	_, err := receiveAfter(n, counter.TakenOver{Chain: wrong.Chain, Time: true})
	if !ot.Forbidden(err, dossier.RuleFixed) {
		t.Errorf("received again twice: %v", err)
	}
	if n.Endings.Reopen(t.Context(), p.Officer(commune), wrong.Chain, "", "Nhầm", "") == nil {
		t.Error("a dossier in error is reopened")
	}
}

func TestOnlyTheChosenScansFollowADossierInError(t *testing.T) {
	p := ot.NewProvince(t)
	ctx, n, clerk := t.Context(), p.Offices[commune], p.Officer(commune)
	wrong := receive(n, dossier.Applicant{Name: wrongName}).Chain
	var blobs []digest.Digest
	for _, title := range []string{"Đơn", "Thẻ của người khác"} {
		file := scan()
		file.Body = io.MultiReader(file.Body, strings.NewReader("%"+title))
		sealed := of(n.Liaison.Acts.Seal(ctx, *file))
		must(t, n.Acts.AddScan(ctx, clerk, wrong, dossier.Scanned{
			File: sealed, Source: dossier.FromFile, Pages: 1, Paper: dossier.Particulars{Title: title, Owner: wrongName},
		}, ""))
		blobs = append(blobs, sealed.Blob)
	}

	must(t, n.Reception.EndInError(ctx, clerk, wrong, "Nhầm thẻ", ""))
	scans := of(receiveAfter(n, counter.TakenOver{Chain: wrong, Scans: blobs[:1]})).ValidScans()
	if len(scans) != 1 || scans[0].File.Blob != blobs[0] || scans[0].Paper.Owner != rightPerson.Name {
		t.Errorf("scans = %+v, want the first, as the right person's", scans)
	}
}

func TestADossierInErrorIsCalledOffAtTheOfficeInCharge(t *testing.T) {
	p := ot.NewProvince(t)
	desk, inCharge := p.Offices[island], p.Offices[commune]
	wrong := receive(desk, dossier.Applicant{Name: wrongName}).Chain
	p.Carry()

	must(t, desk.Reception.EndInError(t.Context(), p.Officer(island), wrong, "Nhầm thẻ", ""))
	right := of(receiveAfter(desk, counter.TakenOver{Chain: wrong}))
	for range 4 {
		p.Carry()
	}

	equal(t, "the work in charge", inCharge.Only(ledger.BucketWork).Code, right.Code)
	if s := rootAt(desk, wrong); !s.Ended() || !s.IsInError() {
		t.Errorf("the wrong one is %s, in error: %v", s.Status, s.IsInError())
	}
}

func TestAnOverdueDossierLeavesTheStatisticsOnlyByASignatory(t *testing.T) {
	p := ot.NewProvince(t)
	n := p.Offices[commune]
	wrong := receive(n, dossier.Applicant{Name: wrongName}).Chain
	p.Now = p.Now.AddDate(0, 3, 0)
	end := func(a directory.Account) error {
		return n.Reception.EndInError(t.Context(), a, wrong, "Nhầm thẻ", "")
	}

	if err := end(p.Staff("desk", commune, directory.DeskOfficer)); !ot.Forbidden(err, dossier.RuleRole) {
		t.Errorf("by the desk: %v", err)
	}
	must(t, end(p.Officer(commune)))
}
