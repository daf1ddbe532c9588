package prefill_test

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/dossier/wizard"
	"motcua/node/testkit/formtest"
	"motcua/node/web/ui/formfield"
)

const eventDay = "2026-12-26"

var hung = dossier.Applicant{
	Name: "Nguyễn Văn Hùng", Identity: "056092001234", Phone: "0905000111",
	Address: "12 Trần Phú, phường Nha Trang, tỉnh Khánh Hòa",
}

var stateProcedures = sync.OnceValue(func() map[string]directory.Procedure {
	return catalogue.Tables{Procedures: khanhhoa.TwoTiers.Procedures(), On: eventDay}.Newest()
})

func stateGuides(t *testing.T) wizard.Book {
	annex, _ := directory.AnnexOn(khanhhoa.TwoTiers.Annexes(), wizard.Annex, eventDay)
	book, err := wizard.Read(annex.Body)
	if err != nil {
		t.Fatal(err)
	}
	return book
}

func jointParts(t *testing.T, e wizard.Event, a wizard.Answers) []wizard.Part {
	joint := e.JointForm()
	for _, s := range e.StepsFor(a) {
		if p, ok := stateProcedures()[s.Procedure]; ok {
			if err := joint.Add(s, p, eventDay); err != nil {
				t.Fatal(err)
			}
		}
	}
	return joint.Parts
}

func everyAnswer(questions []wizard.Question) (out []wizard.Answers) {
	if len(questions) == 0 {
		return []wizard.Answers{{}}
	}
	for _, a := range everyAnswer(questions[1:]) {
		for _, o := range questions[0].Choices() {
			a[questions[0].ID] = o.ID
			out = append(out, maps.Clone(a))
		}
	}
	return out
}

// untouched is the post of a joint form in which Hùng has typed nothing.
func untouched(parts []wizard.Part) url.Values {
	posted := url.Values{}
	for _, part := range parts {
		values := part.Values(nil)
		prefill.FillPart(part, values, hung)
		for id, value := range values {
			posted.Set(part.Name(id), value)
		}
	}
	return posted
}

// rolesOfHung lists the outermost groups and questions that hold any of his details.
func rolesOfHung(values map[string]string) (out []string) {
	for id, value := range values {
		if slices.Contains([]string{hung.Name, hung.Identity, hung.Phone, "12 Trần Phú", "male"}, value) {
			group, _, _ := strings.Cut(id, ".")
			out = append(out, group)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func TestEveryLifeEventFillsOnlyTheRoleOfTheAccount(t *testing.T) {
	want := map[string]string{
		"birth":            "1.000689/requester 2.000528/requester 2.000986/requester",
		"death":            "2.002622/requester",
		"marriage":         "1.000894/husband 2.000806/husband",
		"shop":             "1.001612/owner",
		"house":            "1.013225/owner 1.013978/user",
		"land_sale":        "1.011443/applicant 1.012784/user 1.013831/giver 1.013978/user 2.001035/side_a",
		"land_inheritance": "1.013831/user 1.013978/user 2.002622/requester",
	}
	book := stateGuides(t)
	for _, e := range book.Events {
		roles := map[string]bool{}
		for _, a := range everyAnswer(book.Ask(e.Questions)) {
			parts := jointParts(t, e, a)
			posted := untouched(parts)
			for _, part := range parts {
				answers, _ := part.Answers(posted)
				values := part.Form().Values(answers)
				if !part.Unnamed(answers) { // the draft is opened
					prefill.FillOwn(part.Form(), values, prefill.Person{Applicant: hung}, nil)
				}
				for _, role := range rolesOfHung(values) {
					roles[part.Procedure.Code+"/"+role] = true
				}
			}
		}
		if got := strings.Join(slices.Sorted(maps.Keys(roles)), " "); got != want[e.ID] {
			t.Errorf("%s fills %q, want %q", e.ID, got, want[e.ID])
		}
	}
}

func TestAProvincesOwnRequestForCopiesIsNotAboutTheFiler(t *testing.T) {
	e := wizard.Event{
		Steps: []wizard.Step{{Procedure: "2.000986"}, {Procedure: "2.000635"}},
		Same:  [][]string{{"child", "person"}},
	}
	posted := untouched(jointParts(t, e, nil))
	for id, want := range map[string]string{"requester.paper.number": hung.Identity, "person.identity": ""} {
		if got := posted.Get("2_000635-" + id); got != want {
			t.Errorf("%s = %q, want %q", id, got, want)
		}
	}
}

func TestEveryFormFillsOnlyTheRoleOfTheAccount(t *testing.T) {
	me := prefill.Person{Applicant: hung}
	roles, seen := map[string]bool{}, map[string]bool{}
	for code, p := range stateProcedures() {
		if seen[string(p.Form)] {
			continue
		}
		seen[string(p.Form)] = true
		f, err := form.Compile(p.Form)
		if err != nil {
			t.Fatal(err)
		}
		filled := func(values map[string]string) []string {
			prefill.FillOwn(f, values, me, nil)
			return rolesOfHung(values)
		}
		own := filled(map[string]string{})
		for _, role := range own {
			roles[role] = true
			if slices.Contains(filled(map[string]string{role + ".name": "Nguyễn Văn Hưng"}), role) {
				t.Errorf("%s: his son as %s gets his details", code, role)
			}
		}
		if slices.Contains(filled(map[string]string{"role": "mortgagee"}), "mortgagor") {
			t.Errorf("%s: the lender is filled in as the borrower", code)
		}
		if slices.Contains(own, "requester") {
			asRelative := filled(map[string]string{"requester.relation": "other"})
			asFiler := rolesOfHung(prefill.Known(f, prefill.Person{}, &me))
			if got := fmt.Sprint(asRelative, asFiler); got != "[requester] [requester]" {
				t.Errorf("%s: filing for another, he is %s", code, got)
			}
		}
		for _, sample := range formtest.Samples(f) {
			_, before := f.Decode(sample)
			if _, after := f.WithHolders().Decode(sample); len(after) != len(before) {
				t.Errorf("%s: people with their own numbers are refused: %v", code, after)
			}
		}
	}
	const want = "applicant child husband mortgagor owner person requester user" // child: one's own birth, once more
	if got := strings.Join(slices.Sorted(maps.Keys(roles)), " "); got != want {
		t.Errorf("roles = %s, want %s", got, want)
	}
}

func TestABirthTakesFifteenAnswersAndOneDossier(t *testing.T) {
	e, _ := stateGuides(t).Event("birth")
	a := wizard.Answers{"foreign_birth": "no", "parents": "married", "extra_copies": "yes", "poor_single": "no"}
	parts := jointParts(t, e, a)
	if len(parts) != 1 {
		t.Fatalf("dossiers = %d, want 1", len(parts))
	}
	part, posted := parts[0], untouched(parts)
	page := formfield.Widget{Lang: i18n.EN, Form: part.Form(), Values: part.Values(posted)}.Field()
	controls := map[string]bool{}
	for _, control := range page.All() {
		controls[control.Name] = true
	}
	for _, answer := range [15][2]string{
		{"requester.relation", "father"}, {"child.name", "Nguyễn An"}, {"child.born", "20/12/2026"},
		{"child.sex", "female"}, {"child.ethnicity", "Kinh"}, {"child.birthplace.commune", "22366"},
		{"child.home_town.commune", "22366"}, {"mother.name", "Lê Thị Hoa"}, {"mother.born", "1994"},
		{"mother.ethnicity._same", "true"}, {"father.born", "1992"}, {"father.ethnicity._same", "true"},
		{"residence.place.street._same", "true"}, {"clinic", "Trạm y tế"}, {"declaration", "true"},
	} {
		if !controls[answer[0]] {
			t.Errorf("the page lacks %s", answer[0])
		}
		posted.Set(part.Name(answer[0]), answer[1])
	}
	answers, _ := part.Answers(posted)
	left, _ := part.Form().WithHolders().Validate(answers)
	if len(left) != 1 || left[0].Field != "copies" {
		t.Errorf("left to answer: %v, want only the number of copies", left)
	}
	got := part.Form().Values(answers)
	for id, want := range map[string]string{
		"father.name": hung.Name, "father.ethnicity": "Kinh", "mother.residence.street": "12 Trần Phú",
		"mother.paper.number": "", "residence.head_identity": hung.Identity, "residence.head_relation": "Con",
	} {
		if got[id] != want {
			t.Errorf("%s = %q, want %q", id, got[id], want)
		}
	}
	if hint := prefill.FixedHint(i18n.EN, part); !strings.Contains(hint, "Nationality (Mother): Viet") {
		t.Errorf("what is not asked is not shown: %q", hint)
	}
}

func TestALifeEventDoesNotAskItsQuestionsAgain(t *testing.T) {
	book := stateGuides(t)
	for id, answered := range map[string][]string{
		"birth":     {"-parents", "-copies_wanted", "2_000635-copies"},
		"death":     {"-funeral", "-copies_wanted", "2_000635-copies", "-giver"},
		"land_sale": {"2_001035-kind", "1_013831-kind", "-giver", "1_013831-user.name"},
		"old_age":   {"1_014027-group", "1_014027-pension.age"},
	} {
		e, _ := book.Event(id)
		for _, a := range everyAnswer(book.Ask(e.Questions)) {
			for _, part := range jointParts(t, e, a) {
				for _, q := range part.Asks {
					if slices.ContainsFunc(answered, func(end string) bool { return strings.HasSuffix(q.ID, end) }) {
						t.Fatalf("%s with %v asks %s", id, a, q.ID)
					}
				}
			}
		}
	}
}
