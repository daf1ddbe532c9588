package intake_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/store/env"
	ot "motcua/node/testkit/officetest"
)

const maritalStatus = "1.004873"

// marries has a man file his marriage from his own account.
func (p province) marries(c env.Citizen) {
	n, ctx, v := p.Offices[commune], p.T.Context(), url.Values{"copies_wanted": {"no"}, "declaration": {"true"}}
	couple := map[string][2]string{"husband": {c.Name, c.Identity}, "wife": {"Lê Thị Sen", "056180000009"}}
	for group, who := range couple {
		for id, value := range map[string]string{
			"name": who[0], "born": "02/03/1980", "ethnicity": "Kinh", "nationality": "VNM", "nth": "1", "status": "never",
			"residence.street": "1 Trần Phú", "residence.commune": "22366", "paper.kind": "card", "paper.number": who[1],
			"paper.issued": "05/08/2024", "paper.issuer": "Bộ Công an",
		} {
			v.Set(group+"."+id, value)
		}
	}
	id := ot.MustOf(n.Drafts.Start(ctx, c, ot.Marriage, n.Code))
	if problems := ot.MustOf(n.Drafts.SaveAnswers(ctx, c, id, v)); len(problems) > 0 {
		p.T.Fatal(problems)
	}
	ot.MustOf(n.Drafts.Submit(ctx, c, id, "vi"))
	ot.Must(p.T, n.ReportTracks(ctx))
}

// shown is what the form of a draft at the island shows before anything is typed.
func (p province) shown(c env.Citizen, procedure string) map[string]string {
	n, ctx, claim := p.Offices[island], p.As(c), reuse.ClaimOf(c)
	d, _ := p.begin(n, c, procedure)
	f := ot.MustOf(n.FormOf(d.Procedure))
	values := prefill.Known(f, prefill.Person{Applicant: env.Details(c.Account)}, nil)
	reuse.Overlay(f, values, n.Whom.Finder.Take(ctx, claim, n.Whom.Recall(c, d, n.Whom.Finder.Find(ctx, claim))).Values)
	return values
}

func groom() env.Citizen {
	c := person(1, true)
	c.Identity, c.Address = "056080000001", ""
	return c
}

func TestWhatWasToldOnceIsNotAskedAgain(t *testing.T) {
	p, c := province{ot.NewProvince(t).WithOfficialForms()}, groom()
	p.marries(c)
	expectValues(t, p.shown(c, maritalStatus), map[string]string{
		"person.born": "1980-03-02", "person.ethnicity": "Kinh", "person.residence.street": "1 Trần Phú",
		"requester.paper.kind": "card", "requester.paper.issuer": "Bộ Công an", "spouse": "Lê Thị Sen",
		"status": "", "declaration": "",
	})
	expectValues(t, p.shown(c, ot.Marriage), map[string]string{
		"husband.born": "1980-03-02", "husband.nth": "", "husband.status": "", "wife.name": "", "wife.born": "",
	})

	c.Address = "9 Lê Lợi" // the account's is the later one
	expectValues(t, p.shown(c, maritalStatus), map[string]string{
		"person.residence.street": "9 Lê Lợi", "person.residence.commune": "", "person.born": "1980-03-02",
	})
}

func TestNothingIsRecalledFromAnotherAccount(t *testing.T) {
	p, c := province{ot.NewProvince(t).WithOfficialForms()}, groom()
	p.received(c, ot.Marriage, map[string]string{
		"husband.name": c.Name, "husband.paper.kind": "card", "husband.paper.number": c.Identity,
		"husband.born": "02/03/1980",
	})
	expectValues(t, p.shown(c, maritalStatus), map[string]string{"person.born": ""})

	p.marries(c)
	wife := person(9, true)
	wife.Name = "Lê Thị Sen"
	expectValues(t, p.shown(wife, maritalStatus), map[string]string{"person.born": "", "spouse": ""})
}

func TestACoupleIsOfferedAsParentsButNotFilledIn(t *testing.T) {
	p, c := province{ot.NewProvince(t).WithOfficialForms()}, groom()
	p.marries(c)
	expectValues(t, p.shown(c, ot.Birth), map[string]string{"father.born": "", "mother.name": ""})
	_, offer := p.begin(p.Offices[island], c, ot.Birth)
	ticked := func(it reuse.Item) bool { return it.Proposed && strings.HasPrefix(it.ID, "say-as-") }
	if slices.ContainsFunc(offer, ticked) {
		t.Error("parenthood is ticked in advance")
	}
	expectValues(t, p.reused(c, ot.Birth, "say-as-"), map[string]string{
		"father.name": c.Name, "mother.name": "Lê Thị Sen", "mother.paper.number": "056180000009", "child.name": "",
	})
}

// recalls tells whether a question about somebody is filled in from one earlier dossier.
func recalls(t *testing.T, past reuse.Past, who dossier.Applicant, q form.Field) bool {
	book, err := documentkind.Read(documentkind.Builtin())
	ot.Must(t, err)
	past.Subject.Account = "id-1"
	found := reuse.Found{Dossiers: []reuse.Past{past}}
	return len(found.Recall(book, reuse.Need{Subject: who, Fields: []form.Field{q}})) > 0
}

func TestRelativesWithLikeNamesAreNotFilledInForEachOther(t *testing.T) {
	father := dossier.Applicant{Name: "Nguyễn Văn Hùng", Identity: "056080000001"}
	son, daughter := dossier.Applicant{Name: "Nguyễn Văn Hưng"}, dossier.Applicant{Name: "Nguyễn Thị Thúy"}
	unmarked := dossier.Applicant{Name: "Nguyen Van Hung", Identity: father.Identity}
	about := func(who dossier.Applicant) reuse.Past {
		return reuse.Past{Subject: who, Answered: []string{"_self.born"}}
	}
	byFather := reuse.Past{Subject: daughter, Filer: father.Name, Relation: "parent", Answered: []string{"_filer.born"}}
	for name, c := range map[string]struct {
		past reuse.Past
		who  dossier.Applicant
		want bool
	}{
		"father for son":        {about(father), son, false},
		"son for father":        {about(son), father, false},
		"filing father for son": {byFather, son, false},
		"sister for sister":     {about(daughter), dossier.Applicant{Name: "Nguyễn Thị Thùy"}, false},
		"filing father":         {byFather, father, true},
		"child in capitals":     {about(daughter), dossier.Applicant{Name: "NGUYỄN THỊ THUÝ"}, true},
		"number without marks":  {about(father), unmarked, true},
	} {
		if got := recalls(t, c.past, c.who, form.Field{ID: "person_born"}); got != c.want {
			t.Errorf("%s: recalled is %v", name, got)
		}
	}
}

// A widower names his late wife to get a certificate of marital status. She does not adopt a child with him.
func TestASpouseIsNotFilledInWhereNobodyHasSaidThatThereIsOne(t *testing.T) {
	who := env.Details(groom().Account)
	past := reuse.Past{Subject: who, Answered: []string{"spouse", "status"}}
	if recalls(t, past, who, form.Field{ID: "spouse_name"}) {
		t.Error("the spouse of an earlier dossier is filled in")
	}
}
