package present

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// typedAnswers shows the answers of a form on paper. Those that nobody has typed are empty.
func typedAnswers(c *site.Request, v query.Dossier) []ui.Group {
	f, err := form.Compile(v.Procedure.Form)
	if err != nil {
		return nil
	}
	rows, answer := f.Show(v.Answers), form.Lookup(v.Answers)
	for i, r := range rows {
		if answer(r.ID) == "" {
			rows[i].Value = directory.Text{}
		}
	}
	return rowGroups(c, f, rows, c.Lang.T("counter.form"), "")
}

// ApplicantRows lists the details of a person that are known.
func ApplicantRows(l i18n.Lang, name, identity, phone, email, address string) []ui.Row {
	return FilledRows(l,
		"register.name", name, "register.identity", l.Identity(identity), "register.phone", phone,
		"register.email", email, "register.address", address,
	)
}

// PersonRows is [ApplicantRows] for a person of a dossier.
func PersonRows(l i18n.Lang, who dossier.Applicant) []ui.Row {
	return ApplicantRows(l, who.Name, who.Identity, who.Phone, who.Email, who.Address)
}

// AnswerGroups shows a form as it was filled in, a group for each section. The first group links to where it can be
// changed.
func AnswerGroups(c *site.Request, p directory.Procedure, answers []byte, change string) (out []ui.Group) {
	f, err := form.Compile(p.Form)
	if err != nil || len(answers) == 0 {
		return nil
	}
	return rowGroups(c, f, f.Show(answers), c.Lang.T("tasks.form"), change)
}

// rowGroups puts answers under their headings, and those before the first heading under a title. The link that
// changes a group of the form leads to that group.
func rowGroups(c *site.Request, f *form.Form, rows []form.Row, title, change string) (out []ui.Group) {
	for _, r := range rows {
		if r.Section.VI != "" || len(out) == 0 {
			g := ui.Group{Title: cmp.Or(c.In(r.Section), title), Change: change}
			if group, _, nested := strings.Cut(r.ID, "."); nested && change != "" {
				g.Change += "#f-" + group
			}
			out = append(out, g)
		}
		g := &out[len(out)-1]
		g.Rows = append(g.Rows, AnswerRow(c, f, r))
	}
	return out
}

// AnswerRow words one row of [form.Form.Show].
func AnswerRow(c *site.Request, f *form.Form, r form.Row) ui.Row {
	value := c.In(r.Value)
	if q, _ := f.Field(r.ID); len(q.Columns()) > 3 { // each row fills several lines
		value = strings.ReplaceAll(value, "\n", "\n\n")
	}
	return ui.Row{Label: c.In(r.Label), Value: value}
}

// FilledRows makes rows of keys and values in turn, and leaves out those without a value.
func FilledRows(l i18n.Lang, pairs ...string) (rows []ui.Row) {
	for p := range slices.Chunk(pairs, 2) {
		if p[1] != "" {
			rows = append(rows, ui.Row{Label: l.T(p[0]), Value: p[1]})
		}
	}
	return rows
}
