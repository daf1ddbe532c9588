package party

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/land"
	"motcua/node/store"
)

// Matter is what a dossier is about. Only staff and the applicant may be told.
type Matter struct {
	Applicant string
	// Persons are the child, the deceased or the couple. It is empty where the form concerns only the applicant.
	Persons []Person
	// Object briefly names the first plot of land, or the business.
	Object string
	// Plots are all plots in full. A row does not have them.
	Plots []land.Plot
}

const maxPersons = 2

// About reads the matter from the answers of a dossier.
func About(s dossier.Submission) Matter {
	persons := slices.DeleteFunc(Of(s), func(p Person) bool { return !p.Role.Concerned() || p.Name == "" })
	if len(persons) == 1 && persons[0].is(Person{Name: s.Applicant.Name, Identity: s.Applicant.Identity}) {
		persons = nil
	}

	answers := answersOf(s)
	persons = persons[:min(len(persons), maxPersons)]
	m := Matter{s.Applicant.Name, persons, answers.Get(meaning.Business), plotsIn(answers)}
	if m.Plots != nil {
		m.Object = m.Plots[0].Brief()
	}
	if len(m.Plots) > 1 && m.Object != "" {
		m.Object += ", …"
	}
	return m
}

const (
	// LandCertificate begins the name of the document whose serial number a form asks for. The catalogue marks it in
	// no other way.
	LandCertificate = "Bản gốc Giấy chứng nhận"
	// SerialWords stand between the name of a document and its serial number.
	SerialWords = ", số phát hành "
)

// WithSerial adds to the name of a document its serial number. Where no form asks for that, the counter has noted it
// in the subject, between semicolons: every release reads, prints and corrects a subject.
func WithSerial(document string, d dossier.Details) string {
	_, noted, _ := strings.Cut("; "+d.Subject, "; "+document+SerialWords)
	serial, _, _ := strings.Cut(noted, ";")
	if serial == "" && strings.HasPrefix(document, LandCertificate) {
		serial = answersOf(dossier.Submission{Answers: d.Answers}).Get(meaning.Serial)
	}

	if serial == "" {
		return document
	}
	return document + SerialWords + serial
}

// InLetter is how a letter names the person. A child has no number yet, so it is known by its day of birth.
func (p Person) InLetter(s dossier.Submission) string {
	born := directory.Date(answersOf(s).Get(p.Role.ID(meaning.Born)))
	if p.Role != meaning.Child || born.Validate() != nil {
		return p.Name
	}
	return p.Name + ", sinh ngày " + i18n.VI.Day(born)
}

// Whom names the persons concerned, or else the applicant.
func (m Matter) Whom() string { return cmp.Or(m.names(), m.Applicant) }

func (m Matter) names() string {
	var names []string
	for _, p := range m.Persons {
		names = append(names, p.Name)
	}
	return strings.Join(names, " và ")
}

// String is the one line of lists and headings: "Đinh Thị Quế · thửa 214, tờ bản đồ 37". Like an address, it is
// Vietnamese on every page.
func (m Matter) String() string { return i18n.Address(m.Whom(), m.Object) }

// Beside is the line for a place that names the applicant already. It may be empty.
func (m Matter) Beside() string { return i18n.Address(m.names(), m.Object) }

// Terms are what a row keeps for [OfRow]: a role and a name each, and the object without a role. A row has no field
// for them, because an earlier release could not read it after a rollback.
func (m Matter) Terms() (terms []string) {
	for _, p := range m.Persons {
		terms = append(terms, store.MarkAbout+string(p.Role)+" "+p.Name)
	}
	if m.Object != "" {
		terms = append(terms, store.MarkAbout+" "+m.Object)
	}
	return terms
}

// OfRow is [About] of a row's dossier, without identity numbers.
func OfRow(r store.Row) Matter {
	m := Matter{Applicant: r.Applicant}
	for _, term := range r.Terms {
		rest, marked := strings.CutPrefix(term, store.MarkAbout)
		role, name, _ := strings.Cut(rest, " ")
		switch {
		case marked && role == "":
			m.Object = name
		case marked:
			m.Persons = append(m.Persons, Person{Role: meaning.Role(role), Name: name})
		}
	}
	return m
}
