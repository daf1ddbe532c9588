package personfact

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form/meaning"
)

// person is what one dossier says of somebody. Any part may be missing.
type person struct {
	role           meaning.Role
	name, identity string
	born, died     string   // yyyy-mm-dd, yyyy-mm or yyyy
	mother         *person  // of a child
	relatives      []string // the numbers of the applicant and of a child's parents, and its mother's name and birthday
	secret         secret   // of a spouse at another office, of whom nothing else is known
}

// marks each suffice to find a person: the number, or the name with a whole date or with a relative.
func (p person) marks() (all []string) {
	if p.identity != "" {
		all = append(all, p.identity)
	}

	name := normalize.Name(p.name)
	add := func(what, value string, known bool) {
		if known && name != "" {
			all = append(all, name+"/"+what+"/"+value)
		}
	}
	add("born", p.born, len(p.born) == len("2006-01-02"))
	add("died", p.died, len(p.died) == len("2006-01-02"))
	for _, number := range p.relatives {
		add("relative", number, number != "")
	}
	return all
}

// sharedMarks are those by which other offices find a person. Each has the name, with the own number first or
// with a relative.
func (p person) sharedMarks() (all []string) {
	name := normalize.Name(p.name)
	if name == "" {
		return nil
	}

	if p.identity != "" {
		all = append(all, name+"/number/"+p.identity)
	}
	for _, number := range p.relatives {
		mark := name + "/relative/" + number
		if number != "" && number != p.identity && !slices.Contains(all, mark) {
			all = append(all, mark)
		}
	}
	return all
}

// is tells whether two dossiers mean one person.
func (p person) is(q person) bool {
	theirs := q.marks()
	return slices.ContainsFunc(p.marks(), func(m string) bool { return slices.Contains(theirs, m) }) && p.mayBe(q)
}

// mayBe tells that nothing sets two persons apart. Only a personal number is for life: one has several passports.
func (p person) mayBe(q person) bool {
	bothForLife := eligibility.BirthYear(p.identity) != "" && eligibility.BirthYear(q.identity) != ""
	if bothForLife || p.identity != "" && p.identity == q.identity {
		return p.identity == q.identity
	}
	if p.mother != nil && q.mother != nil && !p.mother.mayBe(*q.mother) {
		return false
	}

	// No family gives two children one name, so there the birthdays do not count.
	isShared := func(number string) bool { return number != "" && slices.Contains(q.relatives, number) }
	if p.role == meaning.Child && q.role == meaning.Child && slices.ContainsFunc(p.relatives, isShared) {
		return sameName(p.name, q.name)
	}

	a, b := cmp.Or(p.born, eligibility.BirthYear(p.identity)), cmp.Or(q.born, eligibility.BirthYear(q.identity))
	return sameName(p.name, q.name) && (strings.HasPrefix(a, b) || strings.HasPrefix(b, a))
}

// sameName heeds the marks, unless a name is typed without any: twins are called Thúy and Thủy.
func sameName(a, b string) bool {
	unmarked := normalize.Plain(a) == a || normalize.Plain(b) == b
	spelling := strings.NewReplacer("y", "i")
	return normalize.Name(a) == normalize.Name(b) &&
		(unmarked || spelling.Replace(normalize.Key(a)) == spelling.Replace(normalize.Key(b)))
}

// String is how a warning calls the person.
func (p person) String() string {
	if p.name == "" || p.identity == "" {
		return p.name + p.identity
	}
	return p.name + ", " + p.identity
}

// form is what a dossier says: its answers, with what was typed for its result.
type form struct {
	answers   eligibility.Answers
	applicant dossier.Applicant
}

func formOf(s dossier.Submission, typed map[string]string) form {
	f := form{eligibility.ReadAnswers(s.Answers), s.Applicant}
	for id, value := range typed {
		f.answers["draft."+id] = strings.TrimSpace(value)
	}
	return f
}

// first is the first answer to some questions.
func (f form) first(questions string) string {
	for id := range strings.FieldsSeq(questions) {
		if answer := f.answers.At(id); answer != "" {
			return answer
		}
	}
	return ""
}

var dayInText = lazy.Regexp(`\b\d\d?(/|-|\.| tháng )\d\d?(/|-|\.| năm )\d{4}\b`)

// date also finds the day in the citation of a document.
func (f form) date(questions string) string {
	typed := f.first(questions)
	typed = cmp.Or(dayInText().FindString(typed), typed)
	if day, ok := input.Date(typed); ok {
		return day
	}
	partial, _ := input.PartialDate(typed)
	return partial
}

// count counts the questions that have one of the given answers.
func (f form) count(wanted answered, role meaning.Role) (n int) {
	for questions, answers := range wanted {
		if slices.Contains(answers, f.first(strings.ReplaceAll(questions, "ROLE", string(role)))) {
			n++
		}
	}
	return n
}

// persons reads those in some roles. A form need not repeat its applicant, who then has the first role that fits.
func (f form) persons(roles []meaning.Role) (all []person) {
	for _, role := range roles {
		all = append(all, f.person(role))
	}

	applicant := person{name: f.applicant.Name, identity: f.applicant.Identity}
	i := slices.IndexFunc(all, applicant.mayBe)
	if i < 0 && !meaning.Read(f.answers).ForAnother() {
		i = slices.IndexFunc(all, func(p person) bool { return p.name == "" && p.identity == "" })
	}
	if i >= 0 && all[i].role.Acts() { // a son may bear the name of the deceased
		all[i].name, all[i].relatives = cmp.Or(all[i].name, applicant.name), nil
		if eligibility.BirthYear(all[i].identity) == "" {
			all[i].identity = cmp.Or(applicant.identity, all[i].identity)
		}
	}
	return all
}

var longNumber = lazy.Regexp(`\d{9,}`)

// person prefers the result to the form: that is what gets signed, and a dossier on paper may have nothing else.
func (f form) person(role meaning.Role) person {
	filed := eligibility.PersonIn(f.answers, string(role))
	p := person{role: role, name: filed.Name, identity: filed.Identity, born: filed.Born}
	p.relatives = []string{f.applicant.Identity}

	switch role {
	case meaning.Person:
		p.name = cmp.Or(f.first("draft.name"), p.name)
		p.born = cmp.Or(f.date("draft.born"), p.born)
		paper := strings.ReplaceAll(f.first("draft.identity draft.paper"), " ", "")
		p.identity = cmp.Or(longNumber().FindString(paper), p.identity)
	case meaning.Deceased:
		p.name = cmp.Or(f.first("draft.deceased draft.veteran"), p.name)
		p.born = cmp.Or(f.date("draft.deceased_born draft.veteran_born"), p.born)
		p.died = f.date("draft.died death.day " + meaning.DayOfDeath)
	case meaning.Mother:
		if p.name == "" && f.first("requester.relation") == "mother" {
			p.name, p.identity = f.applicant.Name, f.applicant.Identity
		}
	case meaning.Child:
		mother := f.person(meaning.Mother)
		p.relatives = append(p.relatives, mother.identity, f.person(meaning.Father).identity)
		if mother.name != "" && len(mother.born) == len(time.DateOnly) { // she may have given no number
			p.relatives = append(p.relatives, normalize.Name(mother.name)+" "+mother.born)
		}
		if mother.name != "" {
			p.mother = &mother
		}
	}
	return p
}
