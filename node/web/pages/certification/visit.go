package certification

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/document/idcard"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (p *pages) certifiesAtCounter(a directory.Account) bool {
	return slices.Contains(p.books.Roles(a), directory.DeskOfficer) && p.books.MayRead(a)
}

// visit is the screen for copies, signatures and translations: the card, then a line for each paper.
func (p *pages) visit(c *site.Request, a directory.Account) error {
	if sent, err := p.leadsToScan(c, a); sent {
		return err
	}
	s, err := p.begin(c, a, fillVisit)
	if err != nil {
		return err
	}
	out := Screen{Heading: c.Lang.T("certify.title"), Papers: s.wording.Papers}
	kinds := s.kinds(certentry.Copies, certentry.Signatures, certentry.Translations)
	if len(kinds) == 0 {
		out.Empty = c.Lang.T("certify.none")
		return c.Show(out)
	}
	s.Begin(c.Lang.T("certify.requester"))
	who := s.Person("", "copies.identity", "register.name")
	s.applicant = s.Whole("", who)
	s.honorific = honorifics[who.Sex()]
	s.Need(s.applicant.Name == "" && s.applicant.Identity == "", "identity", "certify.no_person")
	s.Need(s.applicant.Name == "", "name", "counter.no_name")
	s.NextPane()
	s.takeUsual()
	lines := s.askLines(kinds)
	s.askPlace()
	s.NextPane()
	s.askEnd()
	s.checkKeys()
	s.noteFees(lines)
	return s.finish(out, len(s.entries) == 0 && s.applicant.Name == "" && s.applicant.Identity == "")
}

func linePrefix(i int) string { return fmt.Sprintf("p%d-", i+1) }

// takeUsual puts the usual paper whose button was pressed into the first line that has no title.
func (s *screen) takeUsual() {
	n := s.Values.Get("usual")
	for i := 0; n != "" && s.Posts && i < certification.MaxPapers; i++ {
		if s.Grew = true; !s.typed(linePrefix(i), "paper") {
			s.Values.Set(linePrefix(i)+"paper", n)
			return
		}
	}
}

// askLines asks for the papers. There is an empty line after the last. It returns the part of each entry.
func (s *screen) askLines(kinds []certentry.Kind) (parts []int) {
	used := func(i int) bool { return s.typed(linePrefix(i), "paper", "pages", "copies", "electronic") }
	lines := 2
	for i := range certification.MaxPapers {
		if used(i) {
			lines = min(i+2, certification.MaxPapers)
		}
	}
	for i := range lines {
		prefix := linePrefix(i)
		s.Begin(s.Lang.T("certify.paper_n", i+1))
		if !used(i) {
			s.rest = cmp.Or(s.rest, prefix+"paper")
			s.askPaper(prefix, kinds, false)
			continue
		}
		parts = append(parts, len(s.Parts)-1)
		s.entries = append(s.entries, s.askEntry(prefix, kinds))
	}
	s.Need(len(s.entries) == 0, s.rest, "certify.fault.paper")
	return parts
}

// signedPaper is the usual paper that people bring to sign, not to copy.
const signedPaper = "Sơ yếu lý lịch"

// askPaper asks for what every line has. A number in the place of the title stands for one of the usual papers.
func (s *screen) askPaper(prefix string, kinds []certentry.Kind, needed bool) (e certentry.Entry) {
	n, err := strconv.Atoi(site.Typed(s.Values, prefix+"paper"))
	if err == nil && n >= 1 && n <= len(s.wording.Papers) {
		s.Values.Set(prefix+"paper", s.wording.Papers[n-1])
		if s.wording.Papers[n-1] == signedPaper && !s.typed(prefix, "kind", "electronic") {
			s.Values.Set(prefix+"kind", string(certentry.Signature))
		}
		s.Grew = true
	} else {
		s.Fault(err == nil, prefix+"paper", "certify.no_such_paper", len(s.wording.Papers))
	}
	e.Paper = s.Line(prefix+"paper", "certify.paper")
	s.Part().Fields[0].Datalist = "papers"
	e.Pages = uint32(s.Number(prefix+"pages", "copies.pages", certification.MaxPages))
	electronic := s.wantsECopy(prefix)
	e.Copies = uint32(s.Number(prefix+"copies", "till.copies", certification.MaxCopies))
	var options []option
	for _, k := range kinds {
		options = append(options, option{string(k), s.Lang.T("certify.kind." + string(k))})
	}
	e.Kind = certentry.Kind(s.pick(prefix+"kind", "certify.kind", options))
	s.askECopy(prefix, &e)
	missing := func(name string) bool { return needed && !s.typed(prefix, name) }
	s.Need(missing("paper"), prefix+"paper", "certify.fault.paper")
	s.Need(missing("pages") && e.Kind == certentry.Copy, prefix+"pages", "counter.no_count", s.Lang.T("copies.pages"))
	s.Need(missing("copies") && !electronic, prefix+"copies", "counter.no_count", s.Lang.T("till.copies"))
	return e
}

func (s *screen) askEntry(prefix string, kinds []certentry.Kind) certentry.Entry {
	e := s.askPaper(prefix, kinds, true)
	person := certentry.Person{Name: s.applicant.Name, Identity: s.applicant.Identity}
	signs := e.Kind == certentry.Signature || e.Kind == certentry.OwnTranslation
	s.Need(signs && person.Identity == "", "identity", "certify.fault.identity")
	switch e.Persons = []certentry.Person{person}; e.Kind.Book() {
	case certentry.Signatures:
		s.Begin("")
		e.Persons[0].Honorific = s.honorific
		e.Persons[0].Way = s.pickWay(prefix + "way")
		e.Persons = append(e.Persons, s.askPersons(prefix+"with", "certify.persons.with", true, false)...)
	case certentry.Translations:
		s.Begin("")
		e.Translation = s.askLanguages(prefix, e.Kind)
	}
	return e
}

var honorifics = map[string]string{idcard.Male: "Ông", idcard.Female: "Bà"}

func personPrefix(list string, i int) string { return fmt.Sprintf("%s%d-", list, i+1) }

// askPersons asks for a list of persons, with an empty line after the last. An empty list that is not needed is
// folded.
func (s *screen) askPersons(list, title string, withWay, needed bool) (out []certentry.Person) {
	used := func(i int) bool { return s.typed(personPrefix(list, i), "identity", "name") }
	lines := 1
	for i := range certentry.MaxPersons {
		if used(i) {
			lines = min(i+2, certentry.MaxPersons)
		}
	}
	s.Begin(s.Lang.T(title))
	for i := range lines {
		prefix, isUsed := personPrefix(list, i), used(i)
		if i > 0 && s.typed(personPrefix(list, i-1), "org") { // or the line would seem to belong to that organisation
			s.Begin(s.Lang.T(title))
		} else if i > 0 {
			s.Begin("")
		}
		who := s.Person(prefix, "copies.identity", "register.name")
		person := certentry.Person{Name: who.Name, Identity: who.Identity, Honorific: honorifics[who.Sex()]}
		if withWay {
			person.Way = s.pickWay(prefix + "way")
		}
		if !isUsed {
			continue
		}
		s.Need(person.Identity == "", prefix+"identity", "certify.fault.identity")
		s.Need(person.Name == "", prefix+"name", "counter.no_name")
		if whole := s.Whole(prefix, who); s.applicant.Name == "" {
			s.applicant = whole
		}
		if s.hasSides && withWay {
			person.For = s.askOrganisation(prefix)
		}
		out = append(out, person)
	}
	s.Need(needed && len(out) == 0, personPrefix(list, 0)+"identity", "certify.no_person")
	if lines == 1 && !needed {
		s.Part().Folded = true
	}
	return out
}

// askLanguages asks from and into which language a paper is translated, and by whom of the office's list.
func (s *screen) askLanguages(prefix string, kind certentry.Kind) *certentry.Language {
	out := new(certentry.Language)
	out.From = certentry.LanguageName(s.Line(prefix+"from", "certify.from"))
	out.To = certentry.LanguageName(s.Line(prefix+"to", "certify.to"))
	s.Need(out.From == "", prefix+"from", "certify.fault.language")
	s.Need(out.To == "", prefix+"to", "certify.fault.language")
	if kind != certentry.Translation {
		return out
	}
	settings, err := s.pages.books.Settings()
	s.Err = cmp.Or(s.Err, err)
	options := []option{{"", s.Lang.T("choose")}}
	for _, t := range settings.Translators {
		options = append(options, option{t.Identity, t.Name + " (" + languagesOf(t) + ")"})
	}
	t, listed := settings.Translator(s.pick(prefix+"translator", "certify.translator", options))
	s.Need(!listed, prefix+"translator", "certify.not_listed")
	out.Translator = certentry.Person{Name: t.Name, Identity: t.Identity}
	return out
}

// askPlace asks where signatures were given, if not in the office.
func (s *screen) askPlace() {
	if !slices.ContainsFunc(s.entries, func(e certentry.Entry) bool { return e.Kind != certentry.Copy }) {
		return
	}
	s.Begin(s.Lang.T("certify.outside"))
	place := s.Line("place", "certify.place")
	s.FoldIfEmpty()
	for i, e := range s.entries {
		if e.Kind != certentry.Copy {
			s.entries[i].Place = place
		}
	}
}

// noteFees puts the fee of each paper into the title of its line.
func (s *screen) noteFees(parts []int) {
	for i, e := range s.entries {
		if e.Fee > 0 && e.Copies > 0 && (e.Pages > 0 || e.Kind != certentry.Copy) {
			s.Parts[parts[i]].Title += ": " + s.Lang.Money(e.Fee)
		}
	}
}

func fillVisit(v url.Values, known []certentry.Entry) {
	fillPerson(v, "", known[0].Persons[0])
	for i, e := range known {
		prefix := linePrefix(i)
		v.Set(prefix+"paper", e.Paper)
		v.Set(prefix+"way", string(e.Persons[0].Way))
		v.Set("place", cmp.Or(v.Get("place"), e.Place))
		fillCount(v, prefix+"pages", e.Pages)
		fillCount(v, prefix+"copies", e.PaperCopies())
		if e.Electronic {
			v.Set(prefix+"electronic", "true")
		}
		fillPersons(v, prefix+"with", e.Persons[1:])
		if t := e.Translation; t != nil {
			v.Set(prefix+"from", t.From)
			v.Set(prefix+"to", t.To)
			v.Set(prefix+"translator", t.Translator.Identity)
		}
	}
}

func fillCount(v url.Values, name string, n uint32) {
	if n > 0 {
		v.Set(name, strconv.Itoa(int(n)))
	}
}

func fillPerson(v url.Values, prefix string, p certentry.Person) {
	v.Set(prefix+"identity", p.Identity)
	v.Set("was-"+prefix+"identity", p.Identity)
	v.Set(prefix+"name", p.Name)
	v.Set(prefix+"way", string(p.Way))
	v.Set(prefix+"org", p.For.Name)
	v.Set(prefix+"org-code", p.For.Code)
	v.Set(prefix+"capacity", p.For.Capacity)
	for sex, honorific := range honorifics {
		if honorific == p.Honorific {
			v.Set(prefix+"card-details", url.Values{"of": {p.Identity}, "sex": {sex}}.Encode())
		}
	}
}

func fillPersons(v url.Values, list string, all []certentry.Person) {
	for i, p := range all {
		fillPerson(v, personPrefix(list, i), p)
	}
}

// UsualPapers number the usual titles, as a clerk types them.
func (p Screen) UsualPapers() (out []ui.Row) {
	for i, title := range p.Papers {
		out = append(out, ui.Row{Label: strconv.Itoa(i + 1), Value: title})
	}
	return out
}
