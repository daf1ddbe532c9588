package web

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/internal/rectify"
	"motcua/node/page"
	"motcua/node/papers"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

// filedGroups show what was filed: what a counter has recorded, and the answers. Of a form on paper, only those that
// somebody has typed are shown.
func filedGroups(c *call, v view.Dossier) []page.Group {
	in := v.Intake
	if in == nil {
		out := append(whomGroups(c, v), answerGroups(c, v.Procedure, v.Answers, "")...)
		if handed := handedGroup(c, v); len(handed.Rows) > 0 {
			out = append(out, handed)
		}
		return append(out, correctionGroups(c, v)...)
	}
	out := []page.Group{{Title: c.l.T("counter.filer"), Rows: filerRows(c.l, in)}, intakeGroup(c, in)}
	if v.Earlier != nil {
		out = earlierGroups(c.l, v.Earlier)
	}
	out = slices.Concat(append(out, handedGroup(c, v)), typedAnswers(c, v), whomGroups(c, v), correctionGroups(c, v))
	for i := range out {
		out[i].Rows = slices.DeleteFunc(out[i].Rows, func(r page.Row) bool { return r.Value == "" })
	}
	return slices.DeleteFunc(out, func(g page.Group) bool { return len(g.Rows) == 0 })
}

func handedGroup(c *call, v view.Dossier) page.Group {
	out := page.Group{Title: c.l.T("counter.papers")}
	for _, h := range v.Details().Papers {
		name := cmp.Or(h.Title, c.in(papers.Requirement(v.Procedure, h.Requirement).Name), h.Requirement)
		out.Rows = append(out.Rows, page.Row{Label: name, Value: handedWords(c.l, h)})
	}
	return out
}

// typedAnswers shows the answers of a form on paper. Those that nobody has typed are empty.
func typedAnswers(c *call, v view.Dossier) []page.Group {
	f, err := form.Compile(v.Procedure.Form)
	if err != nil {
		return nil
	}
	rows := f.Show(v.Answers)
	for i, r := range rows {
		if form.At(v.Answers, r.ID) == "" {
			rows[i].Value = directory.Text{}
		}
	}
	return rowGroups(c, f, rows, c.l.T("counter.form"), "")
}

// nameIn is the name that a table gives to a value.
func nameIn[T comparable](table map[string]T, value T) string {
	for name, v := range table {
		if v == value {
			return name
		}
	}
	return ""
}

func filerRows(l text.Lang, in *dossier.Intake) []page.Row {
	who, right, date := in.Filer, in.Authority, ""
	if who.Name == "" {
		return nil
	}
	ground := l.T("counter.ground." + nameIn(grounds, right.Kind))
	if right.Mandate {
		ground = l.T("mandate.ground")
	}
	if right.Date != "" {
		date = l.Day(right.Date)
	}
	return append(applicantRows(l, who.Name, who.Identity, who.Phone, who.Email, who.Address), []page.Row{
		{Label: l.T("counter.ground"), Value: ground},
		{Label: l.T("counter.ground_number"), Value: right.Number}, {Label: l.T("counter.ground_date"), Value: date},
		{Label: l.T("counter.relation"), Value: right.Relation},
	}...)
}

func intakeGroup(c *call, in *dossier.Intake) page.Group {
	l, officer, inCharge := c.l, in.Officer, ""
	if in.CardSeen {
		officer += "\n" + l.T("counter.card")
	}
	if in.InCharge != "" {
		inCharge = c.lookup.officeName(c, directory.OfficeCode(in.InCharge))
	}
	return page.Group{Title: l.T("counter.title"), Rows: []page.Row{
		{Label: l.T("counter.channel"), Value: l.T("counter.channel." + nameIn(channels, in.Channel))},
		{Label: l.T("counter.item"), Value: in.PostItem},
		{Label: l.T("counter.officer"), Value: officer},
		{Label: l.T("counter.helper"), Value: in.Helper.Name},
		{Label: l.T("label.office"), Value: inCharge},
		{Label: l.T("counter.matter"), Value: in.Subject},
		{Label: l.T("counter.sets"), Value: strconv.Itoa(max(int(in.Sets), 1))},
	}}
}

func handedWords(l text.Lang, h dossier.Handed) string {
	return strings.Join(rectify.PaperWords(l, h), "\n")
}

// deskPapers are the papers of a dossier. One that a counter has received is not missing for want of a scan.
func deskPapers(c *call, v view.Dossier) []page.Slot {
	out := paperSlots(c, v.Procedure.Requirements, v.Papers, deskFile(c, v.Chain))
	for i, s := range out {
		_, out[i].OnPaper = receivedPaper(v, s.ID)
		out[i].Typed = typedForm(c, v.Procedure, s.ID, v.Answers)
		out[i].Served = slices.ContainsFunc(v.History, func(e sheet.Event) bool { return e.Kind == act.Served })
	}
	return out
}

// typedForm tells whether a paper is the procedure's form, and complete answers stand in its place.
func typedForm(c *call, p directory.Procedure, requirement string, answers []byte) bool {
	if requirement != formPaper {
		return false
	}
	f, err := compileForm(c, p)
	if err != nil {
		return false
	}
	problems, err := f.Validate(answers)
	return err == nil && len(problems) == 0 && len(f.Values(answers)) > 0
}

// receivedPaper is how a paper of the procedure was received on paper; false if it was not.
func receivedPaper(v view.Dossier, requirement string) (dossier.Handed, bool) {
	for _, h := range v.Details().Papers {
		if h.Requirement == requirement {
			return h, true
		}
	}
	return dossier.Handed{}, false
}
