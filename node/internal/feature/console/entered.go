package console

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/node/centre"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/catalogue/local"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/present"
	"motcua/node/premises"
)

// enteredVersion is one entry, with the offices that have made it alike.
type enteredVersion struct {
	id      string
	entry   local.Entry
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
	for _, told := range s.memory.Ask(premises.WithPatience(s.ctx, premises.PortalGlance), offices...) {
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

// showEntered lists what offices have entered. A post makes a draft of one entry.
func showEntered(s stewardRequest) error {
	if !s.has(directory.Editor) {
		return site.ErrNotFound
	}

	all, asked, answered := askEntered(s)
	var faults []ui.Problem
	if s.posted() {
		id, err := adoptEntered(s, all)
		if err == nil {
			return s.Redirect(site.ProvincePath + "/drafts/" + id)
		}
		if errors.Is(err, centre.ErrTooMany) {
			return &site.Refusal{Code: http.StatusConflict, Page: ui.BrokenRule(s.Lang, s.Lang.T("centre.too_many"))}
		}
		faults = s.faults(err)
	}

	b := ui.Board{Heading: s.Lang.T("adoption.title"), Answer: s.Lang.T("adoption.sum", len(all), answered, asked)}
	for _, v := range all[:min(len(all), maxListed)] {
		b.Sections = append(b.Sections, enteredSection(s, v))
	}
	return s.board(b, "", faults)
}

func enteredSection(s stewardRequest, v *enteredVersion) ui.BoardSection {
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

	fee := l.T("fee.free")
	if e.FeeByRule {
		fee = l.T("local.fee.by_rule")
	} else if e.Fee > 0 {
		fee = l.Money(e.Fee)
	}

	out := ui.BoardSection{
		Title: s.In(e.Name), Text: strings.Join(offices, ", "),
		Rows: []ui.Row{
			{Label: l.T("local.field"), Value: s.Lookup.FieldName(s.Request, e.Field)},
			{Label: l.T("local.decision"), Value: e.Decision},
			{Label: l.T("local.documents"), Value: strings.Join(documents, "\n")},
			{Label: l.T("procedure.limit"), Value: l.Limit(e.Limit)},
			{Label: l.T("local.fee"), Value: fee},
			{Label: l.T("procedure.result"), Value: e.Result},
		},
		Action: s.url("/entered?adopt=" + v.id), Button: l.T("adoption.adopt"),
	}
	if local.IsStandIn(e.Code) {
		out.Fields = []ui.Field{{Name: "code-" + v.id, Label: l.T("adoption.code"), Kind: ui.TextField, Width: "m"}}
	} else {
		out.Title = e.Code + " " + out.Title
	}
	return out
}

// adoptEntered begins a draft with the entry that the post names, and marks all its parts as still to be checked.
func adoptEntered(s stewardRequest, all []*enteredVersion) (draft string, _ error) {
	posted, err := s.Post()
	if err != nil {
		return "", err
	}
	i := slices.IndexFunc(all, func(v *enteredVersion) bool { return v.id == s.R.URL.Query().Get("adopt") })
	if i < 0 {
		return "", s.fault("", "adoption.gone")
	}

	p := all[i].entry.Procedure()
	p.Version = 1
	if field := "code-" + all[i].id; local.IsStandIn(p.Code) {
		p.Code = site.TypedCode(posted, field)
		if !local.IsNational(p.Code) || s.memory.IsPublished(p.Code) {
			return "", s.fault(field, "adoption.bad_code")
		}
	}

	id, err := s.centre.Begin(s.ctx, s.who, directory.Editor, s.Once(posted))
	if err != nil {
		return "", err
	}
	d, err := s.centre.Open(s.who, id)
	if err != nil {
		return "", err
	}
	d.Put(editing.Entry{Procedure: p, Check: []editing.Mark{
		editing.MarkOffice, editing.MarkLimit, editing.MarkFee, editing.MarkRequirements, editing.MarkRoute,
		editing.MarkForm,
	}})
	return id, s.centre.Save(s.ctx, s.who, d)
}
