package result

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/result/approval"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// takenPrefix begins the name of a hidden control that has what the dossier said of a field when the page was made.
// A field that comes back so was not typed, and follows a correction of the dossier.
const takenPrefix = "taken-"

// typedEntries adds the fields of a post to those that were typed before.
func typedEntries(before approval.Typed, v url.Values) approval.Typed {
	all, posted := before.Values(), false
	for name := range v {
		id, ok := strings.CutPrefix(name, draftFieldPrefix)
		if !ok {
			continue
		}
		all[id], posted = site.Multiline(v, name), true
		if v.Has(takenPrefix+id) && site.Multiline(v, takenPrefix+id) == all[id] {
			delete(all, id)
		}
	}
	if !posted {
		return before
	}
	return approval.TypedOf(all)
}

// addEntries puts the fields of a draft before the field with a name. Those that the dossier answers become Known.
func addEntries(
	c *site.Request, k *approval.Case, form *ProposalForm, in approval.Content, entries []resulttemplate.Entry,
	before string,
) {
	var fields []ui.Field
	hasDocument, focused := false, c.R.Method != http.MethodGet || form.Fields[0].Focus
	reveals := revealsOf(entries)
	for _, e := range reveals.arrange(entries) {
		if e.ID != approval.TextEntry {
			f := draftField(c.Lang, e)
			printed := hasEntry(entries, e.ID)
			if printed && e.Fault != "" && !focused { // typing begins at the first that is left to be filled in
				f.Focus, focused = true, true
			}

			if isKnown := e.Fault == "" && e.Value == e.Taken; printed && isKnown {
				form.Known = append(form.Known, reveals.tie(e.ID, f))
			} else {
				fields = append(fields, reveals.tie(e.ID, f))
			}
			form.Hidden = append(form.Hidden, ui.Row{Label: takenPrefix + e.ID, Value: e.Taken})
		}
		hasDocument = hasDocument || k.InDocument(e)
	}
	switch content := ui.Named(form.Fields, "content"); {
	case slices.ContainsFunc(entries, resulttemplate.Entry.InTemplate):
		content.Label, content.Hint = c.Lang.T("draft_field.content"), c.Lang.T("draft_field.no_place")
		content.Optional = true
		if labels := k.LeftOut(); len(labels) > 0 {
			content.Hint += " " + c.Lang.T("draft_field.left_out", strings.Join(labels, "; "))
		}
	case hasDocument:
		content.Label, content.Hint, content.Optional = c.Lang.T("draft_field.content"), c.Lang.T("draft_field.content_how"),
			true
	}

	at := ui.IndexOf(form.Fields, before)
	form.Fields = slices.Insert(form.Fields, at, fields...)
}

// draftFieldProblems names the fields that cannot be printed. Those that are only empty count if a draft is proposed.
func draftFieldProblems(l i18n.Lang, entries []resulttemplate.Entry, proposing bool) (out []ui.Problem) {
	for _, e := range entries {
		if e.Fault == "" || !proposing && (e.Fault == resulttemplate.Empty || e.Value == e.Taken) {
			continue
		}
		control := draftFieldPrefix + e.ID
		if e.ID == approval.TextEntry {
			control = "content"
		}
		why := l.T("draft_field.fault."+string(e.Fault), e.Label.In(string(l)))
		out = append(out, ui.Problem{Field: control, Text: why})
	}
	return out
}
