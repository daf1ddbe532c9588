package offer

import (
	"net/url"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/dossier/form"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// The controls beside a form. No question has such an id.
const (
	doControl    = "_do"
	wholeControl = "_whole" // the page has all questions
	markControl  = "_mark"
	lastControl  = "_last"
	cardControl  = "_card"
)

// What a button does besides the words of package offer.
const (
	sayYes    = "yes"
	showWhole = "whole"
)

// filled is a draft on a page: what the office has filled in, and the questions that are left. The template
// "offer-draft" draws it.
type filled struct {
	Rows   []ui.Row
	Fields []ui.Field // the form, and the controls beside it
	Visit  []ui.Field // what a counter notes of who is there
	Mark   string
	Whole  bool
}

// typedDraft is a draft with what a post has of it.
type typedDraft struct {
	offer.Draft
	posted url.Values // of the whole form; nil before any
	whole  bool
}

func typed(d offer.Draft, v url.Values) typedDraft {
	switch {
	case !v.Has(markControl):
		return typedDraft{Draft: d}
	case v.Has(wholeControl):
		return typedDraft{d, v, true}
	}
	return typedDraft{d, d.With(v), v.Get(doControl) == showWhole}
}

func (d typedDraft) agrees() bool {
	return d.posted.Get(doControl) == sayYes && !formfield.AddsRow(d.posted)
}

func (d typedDraft) consent(l i18n.Lang) offer.Consent {
	v := d.posted
	return offer.Consent{
		Values: v, Mark: v.Get(markControl), Phone: v.Get(offer.PhoneField), Lang: string(l),
		Filer: v.Get(offer.FilerField), Relation: v.Get(offer.RelationField), CardSeen: v.Has(cardControl),
	}
}

// phone is what was typed, or else the addressee's.
func (d typedDraft) phone(it offer.Item) string {
	if d.posted == nil {
		return it.To.Phone
	}
	return site.Typed(d.posted, offer.PhoneField)
}

// widget asks what is left. It asks all if the person wants that, or if a fault lies in what was filled in.
func (d *typedDraft) widget(faults []ui.Problem) formfield.Widget {
	w := site.FormWidget(d.Form, d.Answers, d.posted)
	d.whole = d.whole || slices.ContainsFunc(faults, func(p ui.Problem) bool {
		q, isQuestion := d.Form.Field(p.Field)
		return isQuestion && q.Kind != form.Group && !d.Asked[p.Field]
	})
	if !d.whole {
		w.Asks, w.Notes = func(id string) bool { return d.Asked[id] }, map[string]string{}
	}
	return w
}

func (d typedDraft) page(l i18n.Lang, fields []ui.Field, faults []ui.Problem) *filled {
	out := &filled{Fields: ui.Beside(fields, faults), Mark: d.Mark(), Whole: d.whole}
	if !d.whole {
		out.Rows = d.rows(l)
	}
	for _, paper := range d.Papers {
		out.Rows = append(out.Rows, ui.Row{Label: l.T("offers.attached"), Value: paper.Name})
	}
	return out
}

// rows are the answers that the office has filled in. Those of one group about somebody are one row.
func (d typedDraft) rows(l i18n.Lang) (out []ui.Row) {
	values, group := d.Form.Values(d.Answers), ""
	for _, r := range d.Form.Show(d.Answers) {
		has := slices.ContainsFunc(d.Form.Fields(), func(q form.Field) bool {
			return q.Under(r.ID) && values[q.ID] != "" && !d.Asked[q.ID]
		})
		outer, _, nested := strings.Cut(r.ID, ".")
		label, value := r.Label.In(string(l)), r.Value.In(string(l))
		switch {
		case !has:
			continue
		case !nested:
			out = append(out, ui.Row{Label: label, Value: value})
		case outer == group:
			out[len(out)-1].Value += "\n" + label + ": " + value
		default:
			parts := d.Form.Parts()
			q := parts[slices.IndexFunc(parts, func(q form.Field) bool { return q.ID == outer })]
			out = append(out, ui.Row{Label: q.Label.In(string(l)), Value: label + ": " + value})
		}
		group = outer
	}
	return out
}
