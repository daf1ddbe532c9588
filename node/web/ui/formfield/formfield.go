// Package formfield is the form widget: it turns the form of a procedure into one field of a page. Every page that
// asks such a form uses it: portal, counter, supplement, life event and the editor's preview. It is pure.
//
// The controls are named by the ids of their questions, after a prefix, so [form.Form.Decode] reads what is posted.
// None is marked as required in HTML, and so a hidden control never keeps a browser from sending the form.
//
// [Split] divides a form into pages of one topic, and a [Pager] leads through those that apply.
//
// A page hides parts for at most 36 conditions of a form, and four of
// each row. Further parts are always shown, below a line that says when to fill them in.
package formfield

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/node/base/codelist"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
	"motcua/node/web/ui"
)

// Widget says how a page asks a form.
type Widget struct {
	Lang   i18n.Lang
	Form   *form.Form
	Prefix string // of the names of all controls
	// Values are what the controls show: those of [form.Form.Values], or of [form.Form.Posted] after a post.
	Values map[string]string
	// Posted is the post that the page answers, with the prefix in its names; nil for none. Its empty rows stay.
	Posted url.Values
	// Asks chooses the questions by their ids; nil for all. One that is left out decides by its value what is shown.
	Asks func(id string) bool
	// Elsewhere chooses among those the questions that another part of the page asks; nil for none.
	Elsewhere func(id string) bool
	// Moved chooses the cells of tables that the page asks outside the form; nil for none.
	Moved func(id string) bool
	// Notes stand before the hints of some questions and groups, by id. A form with notes has no head and no headings.
	Notes map[string]string
	// Recalled are the ids of the questions whose values come from an earlier dossier. Their hints say so.
	Recalled []string
	// Ticks are the ids of the ticked shortcuts.
	Ticks []string
	// Page is the page of [Split] that is asked, nil for the whole form. Its topic gets no heading in the form.
	Page *Page

	Dense   bool   // in columns, for an officer who types from a paper
	Partial bool   // any answer may be left out, so none is marked as optional
	Later   string // name of the button that saves a long form unfinished, "" for none
	Search  string // see [ui.Nest]
}

// longForm is the number of questions from which a form has a table of contents.
const longForm = 25

// Field is the whole form. [ui.Field.With] puts problems beside its controls.
func (w Widget) Field() ui.Field {
	b := &builder{Widget: w, lists: map[string]*codelist.List{}}
	b.long = !w.Dense && w.Notes == nil && len(slices.DeleteFunc(slices.Clone(w.Form.Fields()), b.skips)) >= longForm
	nest := &ui.Nest{Search: w.Search}
	conditions := b.numberShortcuts(b.number(w.Form.Parts(), 0, ui.FormConditions))
	nest.Parts = b.parts(w.Form.Parts(), place{conditions: conditions, top: true})
	nest.Tables = b.buttons
	if w.Dense {
		nest.Class = "dense"
	}
	if w.Notes == nil {
		nest.About = w.about()
	}
	if b.long && len(b.contents) > 1 {
		nest.Contents = b.contents
	}
	for _, name := range sorting.Keys(b.lists) {
		nest.Datalists = append(nest.Datalists, w.datalist(name, b.lists[name]))
	}
	return ui.Field{Kind: ui.FormField, Name: w.Prefix + "_form", Nest: nest}
}

// about names an official form, its source and who signs it.
func (w Widget) about() []string {
	about, signers := w.Form.About(), w.in(w.Form.WhoSigns())
	if about.Source == "" && signers == "" {
		return nil
	}
	out := []string{w.in(about.Name)}
	if about.Source != "" {
		out = append(out, w.Lang.T("form.source", about.Source))
	}
	return append(out, w.Lang.T("form.signers", cmp.Or(signers, w.Lang.T("form.applicant"))))
}

func (w Widget) datalist(name string, list *codelist.List) ui.Datalist {
	out := ui.Datalist{ID: w.datalistID(name)}
	for _, e := range list.All() {
		out.Names = append(out.Names, w.in(e.Name))
	}
	return out
}

func (w Widget) datalistID(name string) string { return "l-" + w.Prefix + name }

// Unprefixed returns the posted values of one form, under the ids of its questions.
func Unprefixed(posted url.Values, prefix string) url.Values {
	out := url.Values{}
	for name, values := range posted {
		if id, ok := strings.CutPrefix(name, prefix); ok {
			out[id] = values
		}
	}
	return out
}

// AddsRow tells whether a post only asks for one more row. The page then comes back as it was, without complaint.
func AddsRow(posted url.Values) bool { return posted.Has(ui.AddRow) }

// builder makes the fields of one form.
type builder struct {
	Widget
	long     bool
	buttons  bool
	contents []ui.Entry
	lists    map[string]*codelist.List // the small ones that are used
}

// place is where some parts stand.
type place struct {
	conditions numbered
	top        bool // in no group
	inRow      bool
	optional   bool // in a group or row that may be left out
	hidden     bool // by the values at hand
}

// skips tells whether the page asks nothing of a question or group.
func (b *builder) skips(q form.Field) bool {
	if q.Kind == form.Group {
		return !slices.ContainsFunc(q.Parts, func(p form.Field) bool { return !b.skips(p) })
	}
	return b.Asks != nil && !b.Asks(q.ID)
}

func (b *builder) parts(all []form.Field, at place) (out []ui.Field) {
	for i, q := range all {
		repeats := at.top && q.Section == q.Label && q.Parts != nil && !q.OneLine() // the group's own label is enough
		headed := q.Section.VI != "" && b.Notes == nil && !repeats && !b.hasTopic(at)
		if headed {
			out = append(out, b.heading(all[i:], at)...)
		}
		if !b.stands(q, at) {
			continue
		}
		inner := at
		inner.hidden = at.hidden || slices.ContainsFunc(q.Shown, func(c form.Condition) bool { return !c.Holds(b.Values) })
		f := b.part(q, inner)
		if f.Nest != nil && headed {
			f.Nest.Top = false // it stands under that heading
		}
		f = b.listInContents(f, b.when(q.Shown, q, at, f))
		out = append(out, b.withShortcut(q, at, f)...)
	}
	return out
}

// hasTopic tells whether the heading of the page stands for that of an outermost part.
func (b *builder) hasTopic(at place) bool {
	return at.top && b.Page != nil && b.Page.Topic.VI != ""
}

// topic is a group that has the page to itself, and so needs no frame or label.
func (b *builder) topic(q form.Field, at place) ui.Field {
	at.top = false
	at.optional = !q.Required
	f := ui.Field{Kind: ui.WhenField, Nest: &ui.Nest{Parts: b.parts(q.Parts, at)}}
	if !b.Page.Continued {
		f.Hint = b.hint(q)
	}
	return f
}

// listInContents notes an outermost group or heading, which is hidden there as it is in the form. It returns wrapped.
func (b *builder) listInContents(f, wrapped ui.Field) ui.Field {
	if f.Nest != nil && f.Nest.Top {
		b.contents = append(b.contents, ui.Entry{Name: f.Name, Label: f.Label, Class: wrapped.Nest.Class})
	}
	return wrapped
}

// stands tells whether the page has a part: it is asked, and no settled answer rules it out.
func (b *builder) stands(q form.Field, at place) bool {
	rulesOut := func(c form.Condition) bool { return b.settled(c, at) && !c.Holds(b.Values) }
	if at.inRow {
		return b.Moved == nil || !b.Moved(q.ID)
	}
	return !b.skips(q) && !slices.ContainsFunc(q.Shown, rulesOut)
}

// heading is the heading of the first of some parts. It is hidden when all that stand under it are.
func (b *builder) heading(parts []form.Field, at place) []ui.Field {
	var under []form.Field
	for i, q := range parts {
		if i > 0 && q.Section.VI != "" {
			break
		}
		if b.stands(q, at) {
			under = append(under, q)
		}
	}
	if len(under) == 0 {
		return nil
	}
	common := slices.DeleteFunc(slices.Clone(under[0].Shown), func(c form.Condition) bool {
		return slices.ContainsFunc(under, func(q form.Field) bool {
			return !slices.ContainsFunc(q.Shown, func(d form.Condition) bool { return alike(c, d) && c.Not == d.Not })
		})
	})
	f := ui.Field{
		Kind: ui.HeadingField, Name: b.Prefix + parts[0].ID + "._heading", Label: b.in(parts[0].Section),
		Nest: &ui.Nest{Top: at.top},
	}
	wrapped := b.listInContents(f, b.when(common, under[0], at, f))
	wrapped.Hint = "" // each part says when
	return []ui.Field{wrapped}
}

func (b *builder) part(q form.Field, at place) ui.Field {
	if q.Kind != form.Group && q.Kind != form.Rows {
		return b.question(q, at)
	}
	if isDivisible(q) && b.hasTopic(at) {
		return b.topic(q, at)
	}
	f := ui.Field{
		Kind: ui.GroupField, Name: b.Prefix + q.ID, Label: b.in(q.Label), Hint: b.hint(q),
		Optional: !q.Required && !b.Partial, Nest: &ui.Nest{Top: at.top && !q.OneLine()},
	}
	if f.Nest.Top && b.long && b.Later != "" {
		f.Nest.Later, b.buttons = b.Later, true
	}
	at.top, at.optional = false, at.optional || !q.Required
	if q.Kind == form.Group {
		f.Nest.Parts = b.parts(q.Parts, at)
		return f
	}
	return b.table(f, q, at)
}

// table gives a table its rows: those that are filled in, the empty ones of the page before, and at least one.
func (b *builder) table(f ui.Field, q form.Field, at place) ui.Field {
	filled := q.RowsIn(b.Values)
	posted := Unprefixed(b.Posted, b.Prefix)
	count, adds := q.RowsPosted(posted), b.Posted.Get(ui.AddRow) == f.Name
	if adds {
		count++
	}
	count = max(filled, min(max(count, q.MinRows, 1), q.MaxRows))
	f.Kind, f.Nest.MaxRows, b.buttons = ui.TableField, q.MaxRows, true
	empty := filled+q.RowsIn(b.Form.Posted(posted)) == 0 && count == 1 && !adds
	alone := b.Page != nil && len(b.Page.Questions) == 1
	f.Nest.Folded = empty && !alone && !q.Required && len(q.Shown) == 0 && b.Notes == nil
	at.inRow = true
	for n := 1; n <= count; n++ {
		cells, name := q.Row(n), f.Name+"."+strconv.Itoa(n)
		at.conditions = b.number(cells, ui.FormConditions, ui.RowConditions)
		drop := ui.Field{Kind: ui.CheckField, Name: name + "." + form.DropRow, Label: b.Lang.T("form.drop_row")}
		f.Nest.Parts = append(f.Nest.Parts, ui.Field{
			Kind: ui.RowField, Name: name, Label: b.Lang.T("form.row"), Value: strconv.Itoa(n),
			Nest: &ui.Nest{Parts: append(b.parts(cells, at), drop)},
		})
	}
	if adds {
		last := f.Nest.Parts[count-1].All()
		last[slices.IndexFunc(last, func(f *ui.Field) bool { return f.Nest == nil })].Focus = true
	}
	if b.Page != nil && count > 1 && rowsHeight(q, count) > maxHeight && !slices.Contains(b.Recalled, q.ID) {
		open := filled // the first empty row
		if adds {
			open = count - 1
		}
		b.foldRows(f.Nest.Parts, open)
	}
	return f
}

// foldRows hides the cells of each row but one behind its first text. The box that drops a row stays in sight.
func (b *builder) foldRows(rows []ui.Field, open int) {
	for i, row := range rows {
		if i == open {
			continue
		}
		last := len(row.Nest.Parts) - 1
		fold := ui.Field{
			Kind: ui.GroupField, Name: row.Name + "._cells", Label: b.Lang.T("form.open_row"),
			Nest: &ui.Nest{Folded: true, Parts: row.Nest.Parts[:last]},
		}
		for _, cell := range fold.All() {
			if cell.Kind == ui.TextField && cell.Value != "" {
				fold.Label = cell.Value
				break
			}
		}
		row.Nest.Parts = []ui.Field{fold, row.Nest.Parts[last]}
	}
}
