package intake_test

import (
	"crypto/rand"
	"slices"
	"strings"
	"testing"

	"motcua/node/casework/counter"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/store/env"
	ot "motcua/node/testkit/officetest"
)

// received has the commune's counter take some answers for a person.
func (p province) received(c env.Citizen, procedure string, given map[string]string) {
	n := p.Offices[commune]
	x, _ := p.Tables().Current(procedure, "")
	answers, problems := ot.MustOf(n.FormOf(x)).Take(given, false)
	if len(problems) > 0 {
		p.T.Fatal(problems)
	}
	ot.MustOf(n.Reception.Receive(p.T.Context(), p.Officer(commune), counter.Visit{
		Procedure: procedure, Applicant: dossier.Applicant{Name: c.Name, Identity: c.Identity}, Answers: answers,
	}, rand.Text()))
	ot.Must(p.T, n.ReportTracks(p.T.Context()), n.Whom.Pointers.Tell(p.T.Context()))
}

// reused begins a draft at the island, and returns its answers after the items that begin so are taken.
func (p province) reused(c env.Citizen, procedure, item string) map[string]string {
	n := p.Offices[island]
	d, offer := p.begin(n, c, procedure)
	offer = slices.DeleteFunc(offer, func(it reuse.Item) bool { return !strings.HasPrefix(it.ID, item) })
	if failed, err := n.Whom.Use(p.As(c), c, d, offer); len(failed) > 0 || err != nil || len(offer) == 0 {
		p.T.Fatalf("of %d items %d failed: %v", len(offer), len(failed), err)
	}
	return ot.MustOf(n.FormOf(d.Procedure)).Values(ot.MustOf(n.Drafts.View(p.T.Context(), c, d.ID)).Answers)
}

func expectValues(t *testing.T, got, want map[string]string) {
	t.Helper()
	for id, v := range want {
		if got[id] != v {
			t.Errorf("%s is %q, want %q", id, got[id], v)
		}
	}
}

func TestWhatAFormSaysOfThePersonServesInAnotherRole(t *testing.T) {
	p, c := province{ot.NewProvince(t).WithOfficialForms()}, person(1, true)
	p.received(c, ot.Marriage, map[string]string{
		"wife.name": c.Name, "wife.paper.kind": "card", "wife.paper.number": "056180000002", // a namesake
		"wife.residence.street": "1 Trần Phú", "wife.residence.commune": "22366",
		"husband.name": c.Name, "husband.paper.kind": "card", "husband.paper.number": c.Identity,
		"husband.residence.abroad": "true", "husband.residence.country": "AUS", "husband.residence.street": "Sydney",
	})
	expectValues(t, p.reused(c, ot.Birth, "say-person-"), map[string]string{
		"requester.residence.street": "Sydney", "requester.residence.country": "Úc", "requester.residence.commune": "",
		"requester.paper.number": c.Identity, "child.home_town.street": "",
	})
}

func TestTheSameFormBringsItsRowsAndNoDeclaration(t *testing.T) {
	p, c := province{ot.NewProvince(t).WithOfficialForms()}, person(1, true)
	p.received(c, ot.HouseholdBusiness, map[string]string{
		"lines.1.name": "Bán phở", "lines.2.name": "Bán nước", "lines.2.main": "true", "lines.2.code": "5630",
		"seat.site.commune": "22366", "consent": "true",
	})
	expectValues(t, p.reused(c, ot.HouseholdBusiness, "say--"), map[string]string{
		"lines.1.name": "Bán phở", "lines.2.main": "true", "lines.2.code": "5630", "consent": "",
		"seat.site.commune": "Phường Nha Trang, tỉnh Khánh Hòa",
	})
}

func TestParentsAreOfferedFromAnEarlierBirth(t *testing.T) {
	p, c := province{ot.NewProvince(t).WithOfficialForms()}, person(1, true)
	p.received(c, ot.Birth, map[string]string{
		"parents": "both", "mother.name": "Lê Thị Sen", "mother.residence.commune": "22366", "child.name": "An",
	})
	expectValues(t, p.reused(c, "2.000986", "say-parents-"), map[string]string{
		"mother.name": "Lê Thị Sen", "mother.residence.commune": "Phường Nha Trang, tỉnh Khánh Hòa", "child.name": "",
	})
}
