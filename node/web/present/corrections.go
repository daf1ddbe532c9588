package present

import (
	"slices"

	"motcua/directory"
	"motcua/node/casework/correction"
	"motcua/node/casework/query"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// correctionGroups show each correction with its reason, and its values before and after.
func correctionGroups(c *site.Request, v query.Dossier) (out []ui.Group) {
	for _, k := range v.Corrections {
		by := k.By
		if k.From.Office != "" {
			by += ", " + c.Lookup.OfficeName(c, directory.OfficeCode(k.From.Office))
		}
		rows := FilledRows(c.Lang, "rectify.by", by, "rectify.reason", k.Reason)
		out = append(out, ui.Group{
			Title: c.Lang.T("rectify.title", c.Lang.Time(env.Millis(k.At))),
			Rows:  append(rows, historyRows(c, correction.Changes(c.Lang, v.Procedure, k.Was, k.Now))...),
		})
	}
	return out
}

// historyRows is [ChangeRows], but only counts the answers of a form that was entered later if there are many. The
// page shows that form above.
func historyRows(c *site.Request, all []correction.Change) []ui.Row {
	const mostListed = 12
	rest := slices.DeleteFunc(slices.Clone(all), func(ch correction.Change) bool { return ch.OfAnswer() && ch.Was == "" })
	if added := len(all) - len(rest); added > mostListed {
		count := ui.Row{Label: c.Lang.T("counter.form"), Value: c.Lang.T("rectify.entered", added)}
		return append(ChangeRows(c, rest), count)
	}
	return ChangeRows(c, all)
}

// ChangeRows makes a row of each change, with its values before and after.
func ChangeRows(c *site.Request, all []correction.Change) (out []ui.Row) {
	for _, ch := range all {
		out = append(out, ui.Row{Label: ch.Label, Value: ch.Words(c.Lang)})
	}
	return out
}
