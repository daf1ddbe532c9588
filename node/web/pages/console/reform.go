package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/command"
	"motcua/directory/reform"
	plans "motcua/directory/reform/workbook"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func chapterSection(s stewardRequest, c console.Chapter) ui.BoardSection {
	out := ui.BoardSection{
		Title: c.Title, Text: c.Text, Heads: s.heads("centre.what", "centre.details"), Narrow: true,
	}
	for _, x := range c.Items {
		out.Lines = append(out.Lines, lineOfCells(ui.Cell{Text: x.Subject, Late: x.Grave},
			ui.Cell{Text: x.Lines[0], Small: strings.Join(x.Lines[1:], " · ")}))
	}
	return out
}

// maxUnfolded bounds the lines of details that stand between a preview and its form.
const maxUnfolded = 12

func previewSections(s stewardRequest, all []reform.Preview) (out []ui.BoardSection) {
	records := s.records()
	for _, p := range all {
		for i, c := range records.Chapters(s.Lang, p) {
			section := chapterSection(s, c)
			if i >= console.BriefChapters && len(c.Items) > maxUnfolded {
				section.Folded = s.Lang.T("reform.unfold", len(c.Items))
			}
			out = append(out, section)
		}
	}
	return out
}

// provinceReforms shows each plan with its decisions, and how far its offices have come.
func provinceReforms(s stewardRequest) error {
	var all []reform.Status
	if err := s.tool.Get(s.ctx, "/reforms/status", &all); err != nil {
		return err
	}
	b := ui.Board{Heading: s.Lang.T("reform.title")}
	if len(all) == 0 {
		b.Answer = s.Lang.T("reform.none")
	}
	for _, st := range slices.Backward(all) {
		section := chapterSection(s, console.StatusChapter(s.Lang, st))
		if st.Stands() {
			section.Links = []ui.Link{planLink(s, st.Plan)}
		}
		b.Sections = append(b.Sections, section)
	}
	if s.has(directory.Registrar) {
		b.Sections = append(b.Sections, ui.BoardSection{
			Action: s.url("/begin/" + string(directory.Registrar)), Button: s.Lang.T("reform.begin"),
		})
	}
	return s.board(b, "reform status", nil)
}

func planLink(s stewardRequest, p reform.Plan) ui.Link {
	return ui.Link{
		Label: s.Lang.T("reform.of", s.Lang.Day(p.On)) + " (.xlsx)", URL: s.url("/reforms/export?on=" + string(p.On)),
	}
}

// exampleAhead is in how many days the example takes effect.
const exampleAhead = 30

func exportReform(s stewardRequest) error {
	on, example := directory.Date(s.R.FormValue("on")), s.HasParam("example")
	if example {
		on = s.Date().AddDays(exampleAhead)
	}
	b, err := console.ReformWorkbook(s.ctx, s.tool, s.Lang, s.Date(), on, example)
	if err != nil {
		return err
	}
	return s.made.Send(s.Request, "phuong-an-sap-xep.xlsx", site.WorkbookType, b)
}

// mayReform tells whether a draft can take a reform, which is proposed without single changes beside it.
func mayReform(d draftRequest) bool {
	return d.draft.Role == directory.Registrar && len(d.draft.Offices.Offices)+len(d.draft.Offices.Levels) == 0
}

func reformLinks(d draftRequest) []ui.Link {
	out := []ui.Link{d.link("reform.file", d.at+"/reform")}
	plans, _ := console.StandingPlans(d.ctx, d.tool) // without the directory a draft still opens
	for _, act := range []reform.Act{reform.Postpone, reform.Cancel, reform.Undo} {
		if len(planChoices(d, act, plans)) > 0 {
			out = append(out, d.link("reform.act."+string(act), d.at+"/reform/"+string(act)))
		}
	}
	return out
}

func planChoices(d draftRequest, act reform.Act, plans []reform.Plan) (out []ui.Option) {
	for _, p := range plans {
		if (p.On <= d.Date()) == (act == reform.Undo) {
			out = append(out, ui.Option{Value: string(p.On), Label: d.Lang.T("reform.of", d.Lang.Day(p.On))})
		}
	}
	return out
}

func fileForReform(d draftRequest) (fault error) {
	if !mayReform(d) {
		return site.ErrNotFound
	}
	if d.posted() {
		if fault = takeReformFile(d); fault == nil {
			return toPreview(d)
		}
	}
	plans, err := console.StandingPlans(d.ctx, d.tool)
	help := ui.BoardSection{Title: d.Lang.T("reform.how"), Notes: console.ReformGuide(d.Lang), Links: []ui.Link{
		d.link("reform.blank", "/reforms/export"), d.link("reform.example", "/reforms/export?example"),
	}}
	for _, p := range plans {
		help.Links = append(help.Links, planLink(d.stewardRequest, p))
	}
	return d.board(ui.Board{
		Over: d.of(d.draft.Role), Heading: d.Lang.T("reform.file"), Back: d.url(d.at),
		Sections: []ui.BoardSection{d.uploadForm(d.action(), "centre.save", d.Lang.T("reform.file_hint")), help},
		Meanings: tableQuestions(d),
	}, "reform export | check | preview", d.faults(cmp.Or(fault, err)))
}

func takeReformFile(d draftRequest) error {
	file, err := postedTable(d)
	if err != nil {
		return err
	}

	var read []reform.Plan
	err = readTable(d, ofReform, file, func(t editing.Tables) (err error) {
		read, err = plans.Read(file.Name, file.Body, t)
		return err
	})
	if err == nil {
		d.draft.Reform, err = console.ReformOf(d.ctx, d.tool, read, d.Date())
	}
	if err != nil {
		return err
	}
	d.draft.Terms.Decision = d.draft.Reform.Decision
	return d.saveDraft()
}

// reviseReform asks which plan is to be postponed, cancelled or undone.
func reviseReform(d draftRequest) error {
	act := reform.Act(d.R.PathValue("act"))
	fields := map[reform.Act]string{reform.Postpone: "plan later", reform.Cancel: "plan", reform.Undo: "plan"}[act]
	plans, err := console.StandingPlans(d.ctx, d.tool)
	if err != nil {
		return err
	}
	choices := planChoices(d, act, plans)
	if fields == "" || len(choices) == 0 || !mayReform(d) {
		return site.ErrNotFound
	}
	return d.ask(draftForm{
		Heading: d.Lang.T("reform.act." + string(act)), Answer: d.Lang.T("reform.does." + string(act)),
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
