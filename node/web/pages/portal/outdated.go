package portal

import (
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/terms"
	"motcua/node/store/env"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Outdated takes the place of task list and check page while a draft's version or office is not the one in force.
type Outdated struct {
	ui.Form
	Draft     ui.Draft
	Procedure string // its code
	Why       string
	MayUpdate bool
	Changes   []ui.Row
	Unfit     []ui.Row // the answers that an update drops
	Answers   []ui.Group
	Slots     []ui.Slot
}

func (Outdated) PageFile() string             { return "draft-outdated" }
func (Outdated) PageTitle(l i18n.Lang) string { return l.T("changes.title") }

func (dp *draftPages) showOutdated(c *site.Request, d query.Draft, head ui.Draft) error {
	today := d.Outdated
	out := Outdated{
		Form: site.NewForm(), Draft: head, Procedure: d.Procedure.Code,
		Why: c.In(today.Why), MayUpdate: today.Office.Code != "",
		Answers: present.AnswerGroups(c, d.Procedure, d.Answers, ""), Slots: draftSlots(c, d),
	}
	if out.MayUpdate {
		out.Changes = changesOf(c.Lang, dp.factsOf(c, d.Terms, d.Office), dp.factsOf(c, today.Terms, today.Office),
			"changes.before", "changes.today")
	}
	for _, answer := range today.Unfit {
		out.Unfit = append(out.Unfit, ui.Row{Label: c.In(answer.Label), Value: c.In(answer.Value)})
	}
	return c.Show(out)
}

// fact is one aspect of some terms, worded as lines that can be compared.
type fact struct {
	label string
	lines []string
}

func (dp *draftPages) factsOf(c *site.Request, t terms.Terms, office overview.Ref) []fact {
	mark := func(line string, optional bool) string {
		if optional {
			return line + " " + c.Lang.T("optional")
		}
		return line
	}

	var fees, documents, questions []string
	for _, fee := range dp.guides.FeeRows(c, t, office.Code) {
		fees = append(fees, fee.Label+", "+fee.Value)
	}
	for _, doc := range t.Documents {
		documents = append(documents, mark(c.In(doc.Name)+", "+catalogue.UseWords(c.Lang, doc), doc.Optional))
	}
	if f, err := site.CompileForm(c, t.Procedure); err == nil { // the draft's view has compiled both forms
		for _, q := range f.Fields() {
			questions = append(questions, mark(c.In(q.FullLabel()), !q.Required))
		}
	}

	return []fact{
		{c.Lang.T("label.office"), []string{c.OfficeName(office)}},
		{c.Lang.T("procedure.limit"), []string{catalogue.LimitWords(c, t)}},
		{c.Lang.T("procedure.fees"), fees},
		{c.Lang.T("tasks.papers"), documents},
		{c.Lang.T("tasks.form"), questions},
	}
}

// changesOf has a row for each fact that has lost or gained a line. Lost and gained are the keys that word those.
func changesOf(l i18n.Lang, before, after []fact, lost, gained string) (rows []ui.Row) {
	only := func(key string, in, notIn fact) (lines []string) {
		for _, line := range in.lines {
			if !slices.Contains(notIn.lines, line) {
				lines = append(lines, l.T(key, line))
			}
		}
		return lines
	}

	for i, was := range before {
		lines := append(only(lost, was, after[i]), only(gained, after[i], was)...)
		if len(lines) > 0 {
			rows = append(rows, ui.Row{Label: was.label, Value: strings.Join(lines, "\n")})
		}
	}
	return rows
}

func (dp *draftPages) update(c *site.Request, who env.Citizen) error {
	if _, err := c.Post(); err != nil {
		return err
	}

	id := c.R.PathValue("id")
	if err := dp.drafts.Update(c.R.Context(), who, id); err != nil {
		return err
	}
	return c.RedirectDone("/drafts/"+id, "saved")
}
