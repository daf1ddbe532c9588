package eligibility_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	. "motcua/node/dossier/eligibility"
)

func builtin(t testing.TB) Body {
	b, ok := Read(nil)
	if !ok {
		t.Fatal("the built-in rules cannot be read")
	}
	return b
}

func dateOf(t time.Time) directory.Date { return directory.Date(t.Format(time.DateOnly)) }

// records writes lives down as an office has them: a list, and dossiers whose names are typed in several ways.
type records struct {
	*rand.Rand
	rules Body
	list  []Resident
	facts []Fact
	n     int
}

func (w *records) person(p *life) Person {
	out := Person{Name: p.name, Identity: p.number, Born: string(dateOf(p.born))}
	if p.yearAlone {
		out.Born = out.Born[:4]
	}
	out.Name = []string{p.name, strings.ToUpper(p.name), norm.NFD.String(p.name), " " + p.name}[w.IntN(4)]
	return out
}

func (w *records) group(p *life, withNumber bool) map[string]any {
	typed := w.person(p)
	out := map[string]any{
		"name": typed.Name, "born": typed.Born,
		"residence": map[string]any{"commune": map[string]any{"code": "22651", "name": "Xã Diên Khánh"}},
	}
	if withNumber {
		out["paper"] = map[string]any{"kind": "card", "number": p.number}
	}
	return out
}

func (w *records) file(procedure string, p paper, applicant *life, answers map[string]any) {
	standing := map[string]Standing{"approved": Granted, "rejected": Rejected, "waiting": Pending, "withdrawn": Dropped}
	if p.state == "" {
		return
	}
	w.n++
	code, by := fmt.Sprintf("D%07d", w.n), w.person(applicant)
	by.Born = ""
	stored, _ := json.Marshal(answers)
	w.facts = append(w.facts, w.rules.Facts(Dossier{
		Chain: digest.Of([]byte(code)), Code: code, Procedure: procedure, Answers: ReadAnswers(stored), Applicant: by,
		Standing: standing[p.state], Day: dateOf(p.day),
	}, "22651")...)
}

func (w *records) write(p *life) {
	type a = map[string]any
	if p.inList {
		r := Resident{Person: w.person(p)}
		for fact, holds := range map[string]bool{
			Poor: p.poor, Insured: p.insured, Foreign: p.foreign, Moved: p.moved, Pension: p.listedPension,
			Allowance: p.listedAllowance, Death: p.listedDeath,
		} {
			if holds {
				r.Facts = append(r.Facts, fact)
			}
		}
		if slices.Sort(r.Facts); p.listedDeath {
			r.Died = dateOf(p.died)
		}
		w.list = append(w.list, r)
	}
	self := w.group(p, true)
	if !p.visited.IsZero() {
		w.file("1.004873", paper{"approved", p.visited}, p, a{"requester": a{"relation": "self"}, "person": self})
	}
	w.file("1.014027", p.pension, p, a{"request_kind": "grant", "person": self})
	if !p.pensionEnded.IsZero() {
		w.file("1.014027", paper{"approved", p.pensionEnded}, p, a{"request_kind": "end", "person": self})
	}
	death := a{"day": dateOf(p.died)}
	w.file("1.000656", p.death, p.relative, a{"deceased": w.group(p, !p.deathLacksNumber), "death": death})
	w.file("1.014028", p.funeral, p.relative, a{"deceased": self, "death": death})
	w.file("1.014027", p.stop, p.relative, a{"request_kind": "end", "person": self})
	w.file("1.001193", p.birth, p.relative, a{"child": w.group(p, false)})
	works := a{"owner": a{"name": p.name, "number": p.number}, "site": a{"sheet": "12", "parcel": 340}}
	w.file("1.013225", p.permit, p, works)
	for _, e := range p.extensions {
		w.file("1.013227", e, p, works)
	}
}

// againstTheOracle wants exactly the open cases that the oracle names, with the same addressees and doubts.
func againstTheOracle(t *testing.T, seed uint64, people int, today time.Time) {
	town, on := makeTown(seed, people, today), dateOf(today)
	w := &records{Rand: rand.New(rand.NewPCG(seed, 1)), rules: builtin(t)}
	numbered := map[string]*life{}
	for _, p := range town.people {
		w.write(p)
		numbered[p.number] = p
	}
	facts := append(w.rules.Listed(w.list, on), w.facts...)
	w.Shuffle(len(facts), func(i, j int) { facts[i], facts[j] = facts[j], facts[i] })
	differs, byRule, keys := map[string]int{}, map[string]int{}, map[string]bool{}
	for _, c := range w.rules.Cases(facts, on) {
		if !c.Open(on) {
			continue
		}
		p := c.Cause.Person
		line := fmt.Sprint(c.Rule.ID, " ", p.Name, " ", cmp.Or(p.Born, BirthYear(p.Identity))[:4], " ", c.To.Identity)
		if c.Doubt {
			line += " doubt"
			byRule["in doubt"]++
		} else if to := numbered[c.To.Identity]; to != nil && !to.died.IsZero() {
			t.Errorf("%s: the addressee is dead", line)
		}
		if keys[c.Keys[0]] {
			t.Errorf("%s: is asked twice", line)
		}
		keys[c.Keys[0]] = true
		differs[normalize.Fold(line)]++
		byRule[c.Rule.ID]++
	}
	want := town.due(today)
	for _, line := range want {
		differs[normalize.Fold(line)]--
	}
	maps.DeleteFunc(differs, func(_ string, n int) bool { return n == 0 })
	for _, line := range slices.Sorted(maps.Keys(differs))[:min(len(differs), 10)] {
		t.Errorf("%+d of %d differences: %s", differs[line], len(differs), line)
	}
	if t.Logf("%d people, %d dossiers, %d due: %v", people, w.n, len(want), byRule); len(byRule) != 9 {
		t.Errorf("not every rule has applied: %v", byRule)
	}
}

func TestTheRulesAgreeWithAnOracle(t *testing.T) { againstTheOracle(t, 1, 6000, day(2027, 2, 28)) }

func rulesOf(cases []Case, on directory.Date) (out []string) {
	for _, c := range cases {
		if c.Open(on) {
			out = append(out, c.Rule.ID)
		}
	}
	return out
}

func TestAnAgeIsReachedOnTheFirstDayOnWhichItIsSure(t *testing.T) {
	b := builtin(t)
	for born, first := range map[string]directory.Date{
		"1952-03-04": "2027-03-04", "1952-02-29": "2027-02-28", "1952-02": "2027-02-28", "1952": "2027-12-31",
	} {
		list := []Resident{{Name: "Lê Thị Nở", Identity: "056152000001", Born: born}}
		for on, want := range map[directory.Date]int{first.AddDays(-1): 0, first: 1} {
			if got := b.Cases(b.Listed(list, on), on); len(got) != want {
				t.Errorf("born %s, on %s: %d cases", born, on, len(got))
			}
		}
	}
}

func TestARuleHoldsOnlyOnItsDays(t *testing.T) {
	b := builtin(t)
	list := []Resident{{
		Name: "Lê Thị Nở", Identity: "056140000001", Born: "1940", Died: "2026-09-01",
		Facts: []string{Allowance, Death},
	}}
	for on, want := range map[directory.Date]string{
		"2026-10-04": "", "2026-10-05": "funeral_allowance allowance_end", "2027-09-02": "",
	} {
		if got := strings.Join(rulesOf(b.Cases(b.Listed(list, on), on), on), " "); got != want {
			t.Errorf("on %s: %q, want %q", on, got, want)
		}
	}
}

func TestACaseKeepsAKeyWhenItsNumberIsLearnt(t *testing.T) {
	const on = "2026-12-01"
	b, dead := builtin(t), Person{Name: "Lê Thị Nở", Identity: "056140000001", Born: "1940-05-06"}
	facts := b.Facts(Dossier{
		Chain: digest.Of(nil), Code: "D1", Procedure: "1.000656", Standing: Granted, Day: on, Applicant: dead,
		Answers: Answers{"deceased.name": dead.Name, "deceased.born": dead.Born, "death.day": "2026-11-20"},
	}, "")
	alone := b.Cases(append(b.Listed([]Resident{{Person: dead, Facts: []string{Pension}}}, on), facts...), on)
	later := Resident{Person: dead, Facts: []string{Pension, Death}, Died: "2026-11-21"}
	both := b.Cases(append(b.Listed([]Resident{later}, on), facts...), on)
	if len(alone) != 2 || len(both) != 2 || !slices.Contains(both[0].Keys, alone[0].Keys[0]) {
		t.Fatalf("%+v, and then %+v", alone, both)
	}
	if to := alone[0].To; to.Name != "" || to.Identity != "" {
		t.Errorf("the dossier was filed in the name of the dead, who is written to: %+v", to)
	}
}

func TestANamesakesDossierCostsNobodyAService(t *testing.T) {
	const on = "2026-12-01"
	b, dead := builtin(t), Person{Name: "Hồ Xuân Dũng", Identity: "056047000001", Born: "1947-05-06"}
	facts := b.Listed([]Resident{{Person: dead, Facts: []string{Pension}}}, on)
	for i, d := range []Dossier{
		{Procedure: "1.000656", Answers: Answers{"deceased.name": dead.Name, "deceased.born": dead.Born, "death.day": on}},
		{Procedure: "1.014027", Answers: Answers{
			"request_kind": "end", "person.name": dead.Name, "person.born": "1947", "person.identity": "056047000002",
		}},
	} {
		d.Chain, d.Standing, d.Day = digest.Of([]byte{byte(i)}), Granted, "2026-01-05"
		facts = append(facts, b.Facts(d, "")...)
	}
	if got := strings.Join(rulesOf(b.Cases(facts, on), on), " "); got != "funeral_pension pension_end" {
		t.Errorf("the cases are %q", got)
	}
}

func TestEachPlotHasItsOwnPermit(t *testing.T) {
	const on = "2027-08-01"
	b, owner := builtin(t), Person{Name: "Võ Văn Phú", Identity: "056080000001"}
	var facts []Fact
	for i, x := range []struct{ procedure, parcel string }{{"1.013225", "7"}, {"1.013225", "8"}, {"1.013227", "7"}} {
		facts = append(facts, b.Facts(Dossier{
			Chain: digest.Of([]byte{byte(i)}), Code: fmt.Sprint("D", i), Procedure: x.procedure, Standing: Granted,
			Day: directory.Date(fmt.Sprintf("2026-09-0%d", i+1)), Applicant: owner, Answers: Answers{"site.parcel": x.parcel},
		}, "")...)
	}
	open := slices.DeleteFunc(b.Cases(facts, on), func(c Case) bool { return !c.Open(on) })
	if len(open) != 1 || open[0].Cause.Code != "D1" || open[0].Until != "2027-09-02" {
		t.Errorf("%+v", open)
	}
}

func TestParentsAreNotRemindedOfAChildWhoMayHaveDied(t *testing.T) {
	const on = "2026-12-01"
	b, mother := builtin(t), Person{Name: "Võ Thị Mai", Identity: "056195000001"}
	answers := Answers{"child.name": "Võ An", "child.born": on, "deceased.name": "Võ An", "deceased.born": on}
	d := Dossier{Chain: digest.Of(nil), Procedure: "1.001193", Standing: Granted, Applicant: mother, Answers: answers}
	facts := b.Facts(d, "")
	d.Procedure, d.Standing = "1.000656", Pending
	if got := b.Cases(append(facts, b.Facts(d, "")...), on); len(got) != 1 || !got[0].Doubt {
		t.Errorf("%+v", got)
	}
}

func TestADeathUnderAnotherNumberIsNotMissed(t *testing.T) {
	const on = "2026-12-01"
	b, p := builtin(t), Person{Name: "Lê Thị Nở", Identity: "056140000001", Born: "1940-05-06"}
	for _, x := range []struct{ paper, number, born, want string }{
		{"an old card", "225001234", p.Born, "[]"},
		{"a passport", "B1234567", p.Born, "[]"},
		{"an old card and a year", "225001234", "1940", "[doubt true]"},
		{"a mistyped number", "056140000010", p.Born, "[doubt true]"},
		{"a namesake's number", "056140000010", "1940-05-07", "[doubt false]"},
	} {
		facts := b.Facts(Dossier{
			Chain: digest.Of(nil), Procedure: "1.000656", Standing: Granted, Day: on,
			Answers: Answers{"deceased.name": p.Name, "deceased.born": x.born, "deceased.paper.number": x.number},
		}, "")
		var got []string
		for _, c := range b.Cases(append(facts, b.Listed([]Resident{{Person: p}}, on)...), on) {
			got = append(got, fmt.Sprint("doubt ", c.Doubt))
		}
		if fmt.Sprint(got) != x.want {
			t.Errorf("with %s: %v, want %s", x.paper, got, x.want)
		}
	}
}

func TestWhoHasAnOldCardAndAPersonalNumberIsAskedOnce(t *testing.T) {
	const on = "2026-12-01"
	b, p := builtin(t), Person{Name: "Lê Thị Nở", Identity: "056140000001", Born: "1940"}
	facts := b.Facts(Dossier{
		Chain: digest.Of(nil), Procedure: "1.004873", Standing: Granted, Day: on,
		Applicant: Person{Name: p.Name, Identity: "225001234"},
		Answers: Answers{
			"requester.relation": "self", "person.name": p.Name, "person.born": p.Born, "person.residence.commune": "22651",
		},
	}, "22651")
	if got := b.Cases(append(facts, b.Listed([]Resident{{Person: p}}, on)...), on); len(got) != 1 {
		t.Errorf("%d cases", len(got))
	}
}

func TestWhoOnlyHandedADossierInIsNotAsked(t *testing.T) {
	const on = "2026-12-01"
	b, dead := builtin(t), Person{Name: "Lê Thị Nở", Identity: "056140000001", Born: "1940-05-06"}
	son, bearer := Person{Name: "Hồ Văn Tâm", Identity: "056070000002"}, Person{Name: "Cao Thị Mai"}
	for applicant, want := range map[Person]Person{son: son, dead: bearer} {
		facts := b.Facts(Dossier{
			Chain: digest.Of(nil), Procedure: "1.000656", Standing: Granted, Day: on, Applicant: applicant, Filer: bearer,
			Answers: Answers{"deceased.name": dead.Name, "deceased.born": dead.Born, "death.day": on},
		}, "")
		facts = append(facts, b.Listed([]Resident{{Person: dead, Facts: []string{Pension}}}, on)...)
		if got := b.Cases(facts, on)[0].To; got != want {
			t.Errorf("%s has applied, and %s is asked", applicant.Name, got.Name)
		}
	}
}
