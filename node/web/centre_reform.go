package web

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
	plans "motcua/directory/reform/workbook"
	"motcua/node/centre"
	"motcua/node/page"
)

func chapterSection(s stewardCall, c centre.Chapter) page.BoardSection {
	out := page.BoardSection{
		Title: c.Title, Text: c.Text, Heads: s.heads("centre.what", "centre.details"), Narrow: true,
	}
	for _, x := range c.Items {
		out.Lines = append(out.Lines, lineOfCells(page.BoardCell{Text: x.Subject, Late: x.Grave},
			page.BoardCell{Text: x.Lines[0], Small: strings.Join(x.Lines[1:], " · ")}))
	}
	return out
}

// maxUnfolded bounds the lines of details that stand between a preview and its form.
const maxUnfolded = 12

func previewSections(s stewardCall, all []reform.Preview) (out []page.BoardSection) {
	for _, p := range all {
		for i, c := range centre.PreviewChapters(s.l, p) {
			section := chapterSection(s, c)
			if i >= centre.BriefChapters && len(c.Items) > maxUnfolded {
				section.Folded = s.l.T("reform.unfold", len(c.Items))
			}
			out = append(out, section)
		}
	}
	return out
}

// provinceReforms shows each plan with its decisions, and how far its offices have come.
func provinceReforms(s stewardCall) error {
	var all []reform.Status
	if err := s.tool.Get(s.ctx, "/reforms/status", &all); err != nil {
		return err
	}
	b := page.Board{Heading: s.l.T("reform.title"), Terms: provinceTabs(s, "/reforms")}
	if len(all) == 0 {
		b.Answer = s.l.T("reform.none")
	}
	for _, st := range slices.Backward(all) {
		section := chapterSection(s, centre.StatusChapter(s.l, st))
		if st.Stands() {
			section.Links = []page.Link{planLink(s, st.Plan)}
		}
		b.Sections = append(b.Sections, section)
	}
	if s.has(directory.Registrar) {
		b.Sections = append(b.Sections, page.BoardSection{
			Action: s.url("/begin/" + string(directory.Registrar)), Button: s.l.T("reform.begin"),
		})
	}
	return s.board(b, "reform status", nil)
}

func planLink(s stewardCall, p reform.Plan) page.Link {
	return page.Link{
		Label: s.l.T("reform.of", s.l.Day(p.On)) + " (.xlsx)", URL: s.url("/reforms/export?on=" + string(p.On)),
	}
}

// exampleAhead is in how many days the example takes effect.
const exampleAhead = 30

func exportReform(s stewardCall) error {
	on, example := directory.Date(s.r.FormValue("on")), s.r.URL.Query().Has("example")
	if example {
		on = s.date().AddDays(exampleAhead)
	}
	b, err := centre.ReformWorkbook(s.ctx, s.tool, s.l, s.date(), on, example)
	if err != nil {
		return err
	}
	return s.made.send(s.call, "phuong-an-sap-xep.xlsx", workbook, b)
}

// mayReform tells whether a draft can take a reform, which is proposed without single changes beside it.
func mayReform(d draftCall) bool {
	return d.draft.Role == directory.Registrar && len(d.draft.Offices.Offices)+len(d.draft.Offices.Levels) == 0
}

func reformLinks(d draftCall) []page.Link {
	out := []page.Link{d.link("reform.file", d.at+"/reform")}
	plans, _ := centre.StandingPlans(d.ctx, d.tool) // without the directory a draft still opens
	for _, act := range []reform.Act{reform.Postpone, reform.Cancel, reform.Undo} {
		if len(planChoices(d, act, plans)) > 0 {
			out = append(out, d.link("reform.act."+string(act), d.at+"/reform/"+string(act)))
		}
	}
	return out
}

func planChoices(d draftCall, act reform.Act, plans []reform.Plan) (out []page.Option) {
	for _, p := range plans {
		if (p.On <= d.date()) == (act == reform.Undo) {
			out = append(out, page.Option{Value: string(p.On), Label: d.l.T("reform.of", d.l.Day(p.On))})
		}
	}
	return out
}

func fileForReform(d draftCall) (fault error) {
	if !mayReform(d) {
		return errNotFound
	}
	if d.posted() {
		if fault = takeReformFile(d); fault == nil {
			return d.see(provincePath + d.at)
		}
		d.drain()
	}
	plans, err := centre.StandingPlans(d.ctx, d.tool)
	help := page.BoardSection{Title: d.l.T("reform.how"), Notes: centre.ReformGuide(d.l), Links: []page.Link{
		d.link("reform.blank", "/reforms/export"), d.link("reform.example", "/reforms/export?example"),
	}}
	for _, p := range plans {
		help.Links = append(help.Links, planLink(d.stewardCall, p))
	}
	control := d.fields(fileControl, nil, nil)
	control[0].Kind, control[0].Hint = page.FileField, d.l.T("reform.file_hint")
	return d.board(page.Board{
		Over: d.of(d.draft.Role), Heading: d.l.T("reform.file"), Back: d.url(d.at),
		Sections: []page.BoardSection{{Action: d.action(), Button: d.l.T("centre.save"), Fields: control}, help},
	}, "reform export | check | preview", d.faults(cmp.Or(fault, err)))
}

func takeReformFile(d draftCall) error {
	name, b, err := uploadedFile(d)
	if err != nil {
		return err
	}
	var read []reform.Plan
	t, err := tablesInForce(d.stewardCall)
	if err == nil {
		err = inPool(d.call, func() (err error) { read, err = plans.Read(name, b, t); return err })
	}
	if err == nil {
		d.draft.Reform, err = centre.ReformOf(d.ctx, d.tool, read, d.date())
	}
	if err != nil {
		return err
	}
	d.draft.Terms.Decision = d.draft.Reform.Decision
	return d.centre.Save(d.ctx, d.who, d.draft)
}

// reviseReform asks which plan is to be postponed, cancelled or undone.
func reviseReform(d draftCall) error {
	act := reform.Act(d.r.PathValue("act"))
	fields := map[reform.Act]string{reform.Postpone: "plan later", reform.Cancel: "plan", reform.Undo: "plan"}[act]
	plans, err := centre.StandingPlans(d.ctx, d.tool)
	if err != nil {
		return err
	}
	choices := planChoices(d, act, plans)
	if fields == "" || len(choices) == 0 || !mayReform(d) {
		return errNotFound
	}
	return d.ask(draftForm{
		Board: page.Board{Heading: d.l.T("reform.act." + string(act)), Answer: d.l.T("reform.does." + string(act))},
		names: fields, command: "reform " + string(act), lists: optionLists{"plan": choices},
		values: url.Values{"plan": {choices[0].Value}},
		apply: func(v url.Values) (string, error) {
			d.draft.Terms.Decision, d.draft.Reform = "", &command.Reform{
				Act: act, Plans: []reform.Plan{{On: checkedDate(v, "plan")}}, To: checkedDate(v, "later"),
			}
			return "", nil
		},
	})
}
