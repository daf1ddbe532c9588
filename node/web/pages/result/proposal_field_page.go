package result

import (
	"cmp"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/web/ui"
)

// draftFieldPrefix begins the name of the control of a draft's field.
const draftFieldPrefix = "field-"

// draftField asks for a field of a draft, and says what the dossier has if that differs.
func draftField(l i18n.Lang, e resulttemplate.Entry) ui.Field {
	f := ui.Field{Name: draftFieldPrefix + e.ID, Label: e.Label.In(string(l)), Kind: ui.TextField, Value: e.Value}
	hints := []string{e.Hint.In(string(l))}
	switch e.Kind {
	case resulttemplate.Lines:
		f.Kind = ui.AreaField
	case resulttemplate.Bases:
		f.Kind, f.Hint = ui.AreaField, strings.TrimSpace(hints[0]+" "+l.T("draft_field.how.bases"))
		return f
	case resulttemplate.Choice:
		f.Kind = ui.SelectField
		for _, o := range e.Options {
			ui.Offer(&f, o.ID, o.Label.In(string(l)), e.Value)
		}
		if e.Optional {
			ui.Offer(&f, resulttemplate.Struck, l.T("draft_field.none"), e.Value)
		}
	case resulttemplate.Rows:
		f.Width = "m"
		hints = append(hints, l.T("draft_field.how.rows"))
	case resulttemplate.Date, resulttemplate.Past, resulttemplate.Month, resulttemplate.Number,
		resulttemplate.Whole, resulttemplate.Money:
		if f.Width = "m"; e.Fault != "" {
			hints = append(hints, l.T("draft_field.how."+string(e.Kind)))
		}
	}
	if e.Optional && e.Fault == resulttemplate.Empty && e.Kind != resulttemplate.Choice {
		hints = append(hints, l.T("draft_field.strike"))
	}
	if e.Taken != "" && e.Value != e.Taken {
		hints = append(hints, l.T("draft_field.differs", draftFieldWords(l, e, e.Taken)))
	}
	f.Hint = strings.TrimSpace(strings.Join(hints, " "))
	return f
}

// departureRow shows a field in which a draft says something else than the dossier.
func departureRow(l i18n.Lang, e resulttemplate.Entry) ui.Row {
	typed, taken := draftFieldWords(l, e, e.Value), draftFieldWords(l, e, e.Taken)
	return ui.Row{Label: e.Label.In(string(l)), Value: l.T("draft_field.departure", typed, taken)}
}

func draftFieldWords(l i18n.Lang, e resulttemplate.Entry, value string) string {
	return cmp.Or(e.Option(value).Label.In(string(l)), value)
}
