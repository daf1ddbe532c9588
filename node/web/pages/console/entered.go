package console

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/entered"
	"motcua/node/dossier/localterms"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// enteredVersion is one entry, with the offices that have made it alike.
type enteredVersion struct {
	id      string
	entry   localterms.Entry
	offices []directory.OfficeCode
}

// askEntered asks all offices for the procedures that they have entered and the catalogue still lacks. The entries
// that most offices have come first.
func askEntered(s stewardRequest) (all []*enteredVersion, asked, answered int) {
	var offices []directory.OfficeCode
	for _, o := range s.offices.Offices(s.Date()) {
		if s.Lookup.Enrolled(s.Request, o.Code) {
			offices = append(offices, o.Code)
		}
	}

	byID := map[string]*enteredVersion{}
	for _, told := range s.memory.Ask(env.WithPatience(s.ctx, env.PortalGlance), offices...) {
		if told.Err == nil {
			answered++
		}
		for _, r := range told.Entries {
			id := fmt.Sprint(r.Entry.Code, "-", r.Entry.Version())
			if byID[id] == nil {
				byID[id] = &enteredVersion{id: id, entry: r.Entry}
				all = append(all, byID[id])
			}
			byID[id].offices = append(byID[id].offices, told.Office)
		}
	}

	inForce := s.finder.At(s.Date())
	all = slices.DeleteFunc(all, func(v *enteredVersion) bool { return s.memory.Overruled(&v.entry, inForce) })
	sorting.SortFunc(all, func(a, b *enteredVersion) int {
		return cmp.Or(cmp.Compare(len(b.offices), len(a.offices)), cmp.Compare(a.id, b.id))
	})
	return all, len(offices), answered
}

// showEntered lists what offices have entered. A post adopts one entry.
func showEntered(s stewardRequest) error {
	if !s.has(directory.Editor) {
		return site.ErrNotFound
	}

	all, asked, answered := askEntered(s)
	var faults []ui.Problem
	posted, err := site.PostedForm(s.Request)
	if err != nil {
		return err
	}
	if posted != nil {
		id, err := adoptEntered(s, all, posted)
		if err == nil {
			return s.redirect("/drafts/" + id)
		}
		faults = s.faults(err)
	}

	b := ui.Board{Heading: s.Lang.T("adoption.title"), Answer: s.Lang.T("adoption.sum", len(all), answered, asked)}
	for _, v := range all[:min(len(all), maxListed)] {
		b.Sections = append(b.Sections, enteredSection(s, v, posted))
	}
	return s.board(b, "", faults)
}

func enteredSection(s stewardRequest, v *enteredVersion, posted url.Values) ui.BoardSection {
	e, l := &v.entry, s.Lang
	var offices, documents []string
	for _, code := range v.offices {
		offices = append(offices, s.officeName(code))
	}
	for _, r := range e.Procedure().Requirements {
		line := r.Name.VI + ": " + present.CopiesWords(l, r)
		if r.Optional {
			line += " " + l.T("optional")
		}
		documents = append(documents, line)
	}

	out := ui.BoardSection{
		Title: s.In(e.Name), Text: strings.Join(offices, ", "),
		Rows: ui.Rows(l,
			"local.field", s.Lookup.FieldName(s.Request, e.Field),
			"local.decision", e.Decision,
			"local.documents", strings.Join(documents, "\n"),
			"procedure.limit", l.Limit(e.Limit),
			"local.fee", entered.FeeOf(e).In(l),
			"procedure.result", e.Result),
		Action: s.url("/entered?adopt=" + v.id), Button: l.T("adoption.adopt"), Fields: adoptionFields(s, v, posted),
	}
	if _, office := s.Routes.Heirs().InCharge(e.Procedure()); office != "" {
		out.Rows = slices.Insert(out.Rows, 1, ui.Row{Label: l.T("centre.f.office"), Value: s.officeName(office)})
	}
	if !localterms.IsStandIn(e.Code) {
		out.Title = e.Code + " " + out.Title
	}
	return out
}

// adoptionFields ask for what an entry lacks. Their names end in its id, because one page has all entries.
func adoptionFields(s stewardRequest, v *enteredVersion, posted url.Values) (out []ui.Field) {
	add := func(name, label string, kind ui.FieldKind) *ui.Field {
		name += "-" + v.id
		out = append(out, ui.Field{Name: name, Label: s.Lang.T(label), Kind: kind, Value: site.Multiline(posted, name)})
		return &out[len(out)-1]
	}

	if localterms.IsStandIn(v.entry.Code) {
		add("code", "adoption.code", ui.TextField).Width = "m"
	}
	add("legal", "centre.f.legal", ui.AreaField).Hint = s.Lang.T("adoption.legal")
	who := add("subjects", "centre.f.subjects", ui.TicksField)
	for _, id := range applicantKinds {
		who.Options = append(who.Options, ui.Option{
			Value: id, Label: s.Lang.T("subject." + id), Chosen: slices.Contains(posted[who.Name], id),
		})
	}
	add("propose", "adoption.propose", ui.CheckField)
	return out
}

var applicantKinds = []string{"citizen", "business", "organisation"}

// adopted makes the procedure of an entry and the editor's answers. What nobody has compared is marked to be checked.
func adopted(s stewardRequest, v *enteredVersion, posted url.Values) (editing.Entry, error) {
	e := editing.Entry{Procedure: v.entry.Procedure()}
	e.Version = 1
	e.Level, e.Office = s.Routes.Heirs().InCharge(e.Procedure)
	if field := "code-" + v.id; localterms.IsStandIn(e.Code) {
		e.Code = site.TypedCode(posted, field)
		if !localterms.IsNational(e.Code) || s.memory.IsPublished(e.Code) {
			return e, s.fault(field, "adoption.bad_code")
		}
	}

	lines := strings.Split(site.Multiline(posted, "legal-"+v.id), "\n")
	e.LegalBasis = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	e.Subjects = slices.DeleteFunc(slices.Clone(applicantKinds), func(id string) bool {
		return !slices.Contains(posted["subjects-"+v.id], id)
	})

	switch {
	case !posted.Has("propose-" + v.id):
		e.Check = append(e.Check, editing.MarkOffice, editing.MarkLimit, editing.MarkFee, editing.MarkRequirements)
	case len(e.LegalBasis) == 0:
		return e, s.missing("legal-"+v.id, "centre.f.legal")
	case len(e.Subjects) == 0:
		return e, s.missing("subjects-"+v.id, "centre.f.subjects")
	}
	return e, nil
}

// adoptEntered makes a draft of the entry that the post names, and proposes it if the editor says so. A draft with
// errors is not proposed: its page lists them.
func adoptEntered(s stewardRequest, all []*enteredVersion, posted url.Values) (draft string, _ error) {
	i := slices.IndexFunc(all, func(v *enteredVersion) bool { return v.id == s.Param("adopt") })
	if i < 0 {
		return "", s.fault("", "adoption.gone")
	}
	e, err := adopted(s, all[i], posted)
	if err != nil {
		return "", err
	}

	id, err := s.centre.Begin(s.ctx, s.who, directory.Editor, s.Once(posted))
	if err != nil {
		return "", err
	}
	d, err := s.centre.Open(s.who, id)
	if err != nil || d.Proposal != "" { // the post is a repeat
		return id, err
	}

	d.Put(e)
	d.Terms.Decision = e.Decision
	if err := s.centre.Save(s.ctx, s.who, d); err != nil || !posted.Has("propose-"+all[i].id) {
		return id, err
	}
	return id, proposeSound(s, id)
}

// proposeSound proposes a saved draft, unless it has errors.
func proposeSound(s stewardRequest, id string) error {
	d, err := s.centre.Open(s.who, id)
	if err != nil {
		return err
	}
	p, err := d.Prepare(s.ctx, s.tool, s.Now())
	if err != nil || !p.Sound() {
		return err
	}
	return s.centre.Propose(s.ctx, s.who, d, p.Order)
}
