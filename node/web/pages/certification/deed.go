package certification

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/land"
	"motcua/node/dossier/terms"
	"motcua/node/result/certification"
	"motcua/node/web/pages/plots"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// deed is the screen for a transaction, a will or an estate.
func (p *pages) deed(c *site.Request, a directory.Account) error {
	s, err := p.begin(c, a, fillDeed)
	if err != nil {
		return err
	}
	out := Screen{Heading: c.Lang.T("certify.deed")}
	kinds := s.kinds(certentry.Transactions)
	if len(kinds) == 0 {
		out.Empty = c.Lang.T("certify.none")
		return c.Show(out)
	}
	e := s.askDeed(kinds)
	s.NextPane()
	e.Persons = s.askParties(e.Kind)
	s.askProperty(&e)
	s.askHelpers(&e)
	s.NextPane()
	s.askOutcome(&e)
	s.entries = []certentry.Entry{e}
	s.askPlace()
	s.checkDeed(s.entries[0])
	s.askEnd()
	return s.finish(out, e.Paper == "" && len(e.Persons) == 0)
}

// askDeed asks what the paper is.
func (s *screen) askDeed(kinds []certentry.Kind) certentry.Entry {
	var names []string
	for _, k := range kinds {
		names = append(names, string(k))
	}
	s.Begin("")
	e := certentry.Entry{Kind: certentry.Kind(s.Choice("kind", "certify.kind", names...)), Deed: new(certentry.Deed)}
	s.Begin("")
	e.Paper = s.Line("paper", "certify.deed_title")
	s.Need(e.Paper == "", "paper", "certify.fault.paper")
	switch {
	case e.Kind == certentry.Amendment:
		s.askContract(&e)
		s.Need(e.Deed.Amends == "", "amends", "certify.fault.amended")
	case e.Kind.OfEstate():
		e.Deed.Deceased = s.Line("deceased", "certify.deceased")
		s.Need(e.Deed.Deceased == "", "deceased", "certify.fault.deceased")
	}
	e.Deed.Sheets = s.count("sheets", "certify.sheets", certification.MaxPages)
	e.Pages = s.count("pages", "copies.pages", certification.MaxPages)
	e.Copies = s.count("copies", "certify.originals", certification.MaxCopies)
	return e
}

// askParties asks for those who sign. The first is the applicant of the dossier.
func (s *screen) askParties(kind certentry.Kind) []certentry.Person {
	switch kind {
	case certentry.Will:
		return s.askPersons("a", "certify.persons.will", true, true)
	case certentry.Division, certentry.Claim, certentry.Disclaimer:
		return s.askPersons("a", "certify.persons.heirs", true, true)
	}
	s.hasSides = true
	a := s.askPersons("a", "certify.persons.a", true, true)
	b := s.askPersons("b", "certify.persons.b", true, kind == certentry.Transaction)
	all := slices.Concat(a, b)
	for i := range all {
		if all[i].Side = "A"; i >= len(a) {
			all[i].Side = "B"
		}
	}
	return all
}

// askOrganisation asks for whom a person signs, if for an organisation.
func (s *screen) askOrganisation(prefix string) certentry.Organisation {
	s.Begin(s.Lang.T("certify.represents"))
	o := certentry.Organisation{
		Name:     s.Line(prefix+"org", "certify.org"),
		Code:     s.Line(prefix+"org-code", "certify.org_code"),
		Capacity: s.Line(prefix+"capacity", "certify.capacity"),
	}
	s.FoldIfEmpty()
	s.Need(o.Name == "" && o != certentry.Organisation{}, prefix+"org", "certify.need_org")
	s.Need(o.Name != "" && o.Capacity == "", prefix+"capacity", "certify.need_capacity")
	return o
}

func plotPrefix(i int) string { return fmt.Sprintf("plot%d-", i+1) }

// askProperty asks for the plots, with an empty line after the last, and for other property in words. An empty
// line has the office's commune.
func (s *screen) askProperty(e *certentry.Entry) {
	here, _ := s.Call.Lookup.Offices.Office(s.Call.Here)
	preset := land.Plot{Commune: here.PlaceOn(s.Call.Date()).VI}
	typed := func(i int) land.Plot { return cmp.Or(plots.Typed(s.Values, plotPrefix(i)), preset) }

	lines, wrong := 1, len(s.Faults)
	for i := range land.MaxPlots {
		if typed(i) != preset {
			lines = min(i+2, land.MaxPlots)
		}
	}
	for i := range lines {
		plot := typed(i)
		s.Begin(s.Lang.T("certify.plot_n", i+1))
		s.Add(plots.Fields(s.Lang, plotPrefix(i), plot)...)
		if s.Part().Folded = i > 0 && plot == preset; plot != preset {
			e.Deed.Plots, s.Faults = append(e.Deed.Plots, plot), append(s.Faults, plots.Faults(s.Call, plotPrefix(i), plot)...)
		}
	}
	if s.warningAt = len(s.Parts); len(s.Faults) == wrong {
		s.warn(e.Deed, e.Contract)
	}
	s.Begin("")
	f := s.Field("property", s.Lang.T("certify.property_words"), ui.TextField)
	f.Max, f.MaxBytes = certentry.MaxProperty, dossier.MaxNote
	s.Add(f)
	e.Deed.Property = f.Value
}

// warn tells what the province knows of the plots. What was found needs a tick, and a further finding takes it back.
func (s *screen) warn(d *certentry.Deed, amended certentry.Contract) {
	if s.Again { // its answer was lost: a lookup would find the deed itself, and make another form of it
		n, _ := strconv.ParseUint(s.Values.Get("was-warnings"), 10, 32)
		d.Warned = uint32(n)
		return
	}
	var except []string
	if amended.Office == s.Call.Here {
		except = append(except, amended.Ref.String())
	}
	s.warning = s.pages.land.Warn(s.Call, s.actor, d.Plots, except...)
	if d.Warned = uint32(len(s.warning.Found.Rows)); d.Warned == 0 {
		return
	}
	seen := digest.Of(fmt.Append(nil, d.Plots, s.warning.Found)).Short()
	if s.Values.Get("was-warned") != seen {
		s.Forget("warned")
	}
	s.Hidden = append(s.Hidden, ui.Row{Label: "was-warned", Value: seen},
		ui.Row{Label: "was-warnings", Value: fmt.Sprint(d.Warned)})
	s.Begin("")
	s.Need(!s.Tick("warned", "certify.seen_warning"), "warned", "certify.need_warning")
}

// askHelpers asks for witnesses and an interpreter.
func (s *screen) askHelpers(e *certentry.Entry) {
	e.Deed.Witnesses = s.askPersons("w", "certify.persons.witnesses", false, false)
	s.Begin(s.Lang.T("certify.interpreter"))
	who := s.Person("i-", "copies.identity", "register.name")
	s.FoldIfEmpty()
	s.Need(who.Identity != "" && who.Name == "", "i-name", "counter.no_name")
	s.Need(who.Identity == "" && who.Name != "", "i-identity", "certify.fault.identity")
	e.Deed.Interpreter = certentry.Person{Name: who.Name, Identity: who.Identity}
}

// askOutcome asks whether the deed is certified now, and for the posting of an estate. A procedure whose route has a
// posting can only be received; for any other the office decides whether it posts.
func (s *screen) askOutcome(e *certentry.Entry) {
	p, _ := s.pages.books.Procedure(e.Kind)
	days, inRoute := s.wording.Kinds[e.Kind].PostingDays, slices.ContainsFunc(p.Route, terms.Posts)
	if s.Begin(""); s.earlier == nil {
		outcomes := []string{"now", "later"}
		if inRoute {
			outcomes = outcomes[1:]
		}
		s.later = s.Choice("outcome", "certify.outcome", outcomes...) == "later"
	}
	if days == 0 || !inRoute && !s.Tick("posted", "certify.is_posted") {
		return
	}
	if today := s.Call.Date(); s.later && !s.typed("posted-", "from", "to") {
		s.Values.Set("posted-from", i18n.VI.Day(today))
		s.Values.Set("posted-to", i18n.VI.Day(today.AddDays(days)))
	}
	e.Deed.Posting = directory.Period{
		From: s.day("posted-from", "certify.posted_from"), To: s.day("posted-to", "certify.posted_to"),
	}
}

// day asks for a date that must be given.
func (s *screen) day(name, label string) directory.Date {
	if s.Line(name, label) == "" {
		s.Need(true, name, "fault.date")
		return ""
	}
	day, faults := site.TypedDay(s.Lang, s.Values, name)
	s.Faults = append(s.Faults, faults...)
	return day
}

// deedFields are where the faults of a deed are mended.
var deedFields = map[certentry.Fault]string{
	certentry.NoCount: "sheets", certentry.NoProperty: "plot1-serial", certentry.NoWitnesses: "w1-identity",
	certentry.PostingShort: "posted-to", certentry.PostingRunning: "posted-to",
}

// checkDeed tells what a deed lacks as a whole, once each field has been given.
func (s *screen) checkDeed(e certentry.Entry) {
	fault := e.Check(s.Call.Date(), s.wording.Kinds[e.Kind].PostingDays)
	switch {
	case s.Lacks() > 0 || fault == "" || fault == certentry.PostingRunning && s.later:
	case fault == certentry.NoProperty:
		s.Need(true, deedFields[fault], "certify.fault."+string(fault))
	default:
		s.Fault(true, deedFields[fault], "certify.fault."+string(fault))
	}
}

func fillPlots(v url.Values, all []land.Plot) {
	for i, plot := range all {
		for _, f := range plots.Fields(i18n.VI, plotPrefix(i), plot) {
			v.Set(f.Name, f.Value)
		}
	}
}

func fillSides(v url.Values, e certentry.Entry) {
	onSideB := func(p certentry.Person) bool { return p.Side == "B" }
	b := slices.IndexFunc(e.Persons, onSideB)
	if b < 0 {
		b = len(e.Persons)
	}
	fillPersons(v, "a", e.Persons[:b])
	fillPersons(v, "b", e.Persons[b:])
}

func fillDeed(v url.Values, known []certentry.Entry) {
	e := known[0]
	fillSides(v, e)
	fillContract(v, e.Contract)
	fillCount(v, "pages", e.Pages)
	fillCount(v, "copies", e.Copies)
	v.Set("paper", e.Paper)
	v.Set("place", e.Place)
	d := e.Deed
	if d == nil {
		return
	}
	fillCount(v, "sheets", d.Sheets)
	fillPersons(v, "w", d.Witnesses)
	fillPerson(v, "i-", d.Interpreter)
	fillPlots(v, d.Plots)
	v.Set("property", d.Property)
	v.Set("deceased", d.Deceased)
	v.Set("amends", d.Amends)
	if d.Posting.From != "" {
		v.Set("posted", "true")
		v.Set("posted-from", i18n.VI.Day(d.Posting.From))
		v.Set("posted-to", i18n.VI.Day(d.Posting.To))
	}
}
