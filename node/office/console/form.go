package console

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/catalogue/formprint"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier/form"
	"motcua/node/dossier/terms"
)

// CheckForm tells what is wrong with a form that is to be published, or with its printed layout.
func CheckForm(schema []byte) error { return formprint.Lint(schema) }

// WordForms makes a plan say in words what changes inside its forms.
func WordForms(p *catalogue.Plan, t catalogue.Tables) { p.WordForms(t, formbuilder.Diff) }

// FormFindings are the warnings about the forms of entries: their marks of doubt, and a version that holds before its
// form's first day. They also name what a form loses of the one before it.
func FormFindings(c catalogue.Catalogue, t catalogue.Tables) []catalogue.Finding {
	var o admin.Order
	for _, e := range c.Entries {
		o.Procedures = append(o.Procedures, e.Procedure)
	}
	return append(formWarnings(c, t), lostWithForms(o, t)...)
}

// formWarnings are the findings that need no earlier form.
func formWarnings(c catalogue.Catalogue, t catalogue.Tables) (out []catalogue.Finding) {
	for _, e := range c.Entries {
		warn := func(code catalogue.Fault, path string, args ...string) {
			out = append(out, catalogue.Finding{Code: code, Procedure: e.Code, Place: e.Place, Path: path, Args: args})
		}
		if formbuilder.Flat(e.Form) { // such a form has neither marks nor a first day
			continue
		}
		vi, err := formbuilder.Open(e.Form, i18n.VI)
		if err != nil { // the lint names it
			continue
		}
		if day, first := max(e.Valid.From, t.On), vi.Compiled().About().From; day < first {
			warn(catalogue.FormEarly, "form", catalogue.DateWords(day), catalogue.DateWords(first))
		}
		en := vi.In(i18n.EN).Doubts()
		for i, d := range vi.Doubts() {
			warn(catalogue.FormUnsure, strings.TrimSuffix("form."+d.ID, "."), d.Label, en[i].Label, d.Note)
		}
	}
	return out
}

// usedByAnnexes warns of each question that an order takes out of a form while an annex still names it.
func usedByAnnexes(o admin.Order, t catalogue.Tables) (out []catalogue.Finding) {
	newest := t.Newest()
	items := sync.OnceValue(func() []annexItem { return annexItems(o, t) })
	for _, p := range o.Procedures {
		for _, q := range lostQuestions(newest[p.Code].Form, p.Form) {
			var annexes []string
			if len(p.Fees) > 0 && (q.ID == "copies" || q.ID == "pages") { // see tariff.Case.WithAnswers
				annexes = append(annexes, tariff.Annex)
			}
			for _, item := range items() {
				if strings.Contains(item.text, p.Code) && namesQuestion(item.text, q) {
					annexes = append(annexes, item.annex)
				}
			}
			if label := q.FullLabel(); annexes != nil {
				out = append(out, catalogue.Finding{
					Code: catalogue.FormInUse, Procedure: p.Code, Path: "form." + q.ID,
					Args: []string{strings.Join(slices.Compact(annexes), ", "), label.VI, label.In("en")},
				})
			}
		}
	}
	return out
}

// annexItem is one tariff, guide, document or the like, as JSON.
type annexItem struct{ annex, text string }

// annexItems are the items of all annexes as they will be after an order: the members of their outermost lists and
// objects.
func annexItems(o admin.Order, t catalogue.Tables) []annexItem {
	out := resultItems(o, t)
	for _, kind := range AnnexKinds() {
		if kind.Name == terms.Annex { // see lostReadings
			continue
		}

		body := kind.BodyOn(t, max(t.On, o.Terms.From))
		if i := annexIndex(o.Annexes, kind.Name); i >= 0 {
			body = o.Annexes[i].Body
		}
		var members map[string]json.RawMessage
		json.Unmarshal(body, &members) // what is no object has no items
		for _, member := range members {
			var list []json.RawMessage
			var named map[string]json.RawMessage
			json.Unmarshal(member, &list)
			json.Unmarshal(member, &named)
			for _, item := range list {
				out = append(out, annexItem{kind.Name, string(item)})
			}
			for name, item := range named {
				out = append(out, annexItem{kind.Name, name + string(item)})
			}
		}
	}
	return out
}

// namesQuestion finds an id as a value of JSON, behind the code of its procedure, or in the braces of a wording.
// A group counts only where it is printed whole.
func namesQuestion(text string, q form.Field) bool {
	if q.Kind == form.Group {
		return strings.Contains(text, "{"+q.ID+"}")
	}
	return regexp.MustCompile(`["/{]` + regexp.QuoteMeta(q.ID) + `([.=}]|"\s*[^:\s])`).MatchString(text)
}

// lostQuestions are those that a form lacks of the form before it, or asks as another kind.
func lostQuestions(old, now []byte) []form.Field {
	a, errOld := form.Compile(old)
	b, errNow := form.Compile(now)
	if errOld != nil || errNow != nil {
		return nil
	}
	return lostParts(a.Parts(), b)
}

// lostParts has a place or identity document before its questions, and the columns that a kept table has lost.
func lostParts(parts []form.Field, now *form.Form) (lost []form.Field) {
	for _, q := range parts {
		kept, _ := now.Field(q.ID)
		if kept.Kind != q.Kind && (q.Kind != form.Group || q.OneLine()) {
			lost = append(lost, q)
		}
		switch {
		case q.Kind == form.Group:
			lost = append(lost, lostParts(q.Parts, now)...)
		case q.Kind == form.Rows && kept.Kind == form.Rows:
			for _, cell := range lostParts(q.Row(1), now) {
				cell.ID = strings.Replace(cell.ID, ".1.", resulttemplate.AnyRow, 1)
				lost = append(lost, cell)
			}
		}
	}
	return lost
}

// Newer is the version that was published after an entry was taken into a draft, and that it would replace from a day
// on. It is zero if there is none.
func Newer(e catalogue.Entry, t catalogue.Tables, from directory.Date) directory.Procedure {
	for _, p := range t.Current(max(from, t.On, e.Valid.From)) {
		if p.Code == e.Code && p.Version > e.Version {
			return p
		}
	}
	return directory.Procedure{}
}

// Merge takes the changes of a newer version into an entry, which then follows that version. Where the two change the
// same thing, or things that depend on each other, it is false and changes nothing.
func Merge(e *catalogue.Entry, newer directory.Procedure, t catalogue.Tables) bool {
	i := slices.IndexFunc(t.Procedures, func(p directory.Procedure) bool {
		return p.Code == e.Code && p.Version == e.Version
	})
	if i < 0 {
		return false
	}
	var versions [3][]byte
	for j, p := range []directory.Procedure{t.Procedures[i], e.Procedure, newer} {
		p.Version, p.Decision, p.Valid = 0, "", directory.Period{}
		versions[j], _ = json.Marshal(p) // it was read from JSON
	}
	b, ok := formbuilder.Merge(versions[0], versions[1], versions[2])
	var p directory.Procedure
	if !ok || json.Unmarshal(b, &p) != nil || formprint.Lint(p.Form) != nil {
		return false
	}
	p.Version, p.Decision, p.Valid = newer.Version, cmp.Or(e.Decision, newer.Decision), e.Valid
	if e.Valid == t.Procedures[i].Valid {
		p.Valid = newer.Valid
	}
	e.Procedure = p
	return true
}
