package result

import (
	"net/url"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// withDraftFields gives a draft the fields of a decision on funeral money: some taken, one changed, the rest empty.
func withDraftFields(l i18n.Lang, p Proposal) Proposal {
	d, _ := resulttemplate.On(noAnnexes{}, "").For("1.001731")
	facts := resulttemplate.Facts{
		Answers: map[string]string{"deceased_name": "Nguyễn Văn Tám", "deceased_on": "02/11/2026"}, Today: "2026-11-25",
	}
	form := p.Forms[0]
	form.Fields, form.Rest = nil, form.Fields
	for _, e := range d.Entries(facts, map[string]string{"died": "03/11/2026"}) {
		form.Fields = append(form.Fields, draftField(l, e))
	}
	form.Known, form.Fields = form.Fields[:1], form.Fields[1:]
	amount := ui.Named(form.Fields, draftFieldPrefix+"amount")
	amount.Error = l.T("draft_field.fault.empty", amount.Label)
	p.Problems = []ui.Problem{{Field: amount.Name, Text: amount.Error}}
	p.Forms = []ProposalForm{form}
	return p
}

type noAnnexes struct{}

func (noAnnexes) Annex(string, directory.Date) (directory.Annex, bool) {
	return directory.Annex{}, false
}

func sampleProposals(s *sampler.Sampler) {
	l, at := s.Lang, "/"+string(s.Lang)+"/desk/signing"
	good := ui.Tag{Label: label.Outcome(l, dossier.Approved), Tone: i18n.Good}
	back := site.Tag(l, "proposal.stage.back", i18n.Bad)
	sources := []ui.Option{{Value: "template", Label: l.T("proposal.from_template")}, {Value: "file", Label: "qd.docx"}}
	typed := url.Values{"outcome": {"approved"}, "title": {"Quyết định"}, "source": {"template"}}
	faults := ui.FaultAt(l, "number", "proposal.need_number")
	p := Proposal{
		Once: "once", Problems: faults, Bar: sampler.Bar(s, dossier.StatusProcessing, false),
		Heading: l.T("proposal.draft"),
		Back:    at, Stage: back, Warnings: []string{l.T("warning.draft_person")},
		PDF: at + "/pdf", Source: at + "/source", Links: []ui.Link{{URL: at, Label: l.T("proposal.queue")}},
		Forms: []ProposalForm{{
			Action: at, Fields: ui.Beside(ProposalFields(l, typed, sources), faults),
			Buttons: []ProposalButton{
				{Label: l.T("proposal.save")}, {Label: l.T("proposal.propose"), Action: at, Main: true, Key: "S"},
			},
		}},
	}
	desk.SampleBeside(s, "proposal-draft-errors", p)
	p.Pages = []layout.Drawing{{Width: 595, Height: 842, Shapes: []layout.Shape{
		{X: 250, Y: 140, W: 92, H: 14, Text: "QUYẾT ĐỊNH", Bold: true}, {X: 266, Y: 148, W: 60, H: 0.5},
	}}}
	desk.SampleBeside(s, "proposal-drawn-errors", p)
	desk.SampleBeside(s, "proposal-fields-errors", withDraftFields(l, p))
	p.Pages = nil

	sign := ProposalForm{
		Title: l.T("proposal.sign_one"), Action: at, Fields: []ui.Field{PINField(l)}, Text: l.T("proposal.sign_how"),
		Buttons: []ProposalButton{{Label: l.T("proposal.sign")}},
	}
	p.Problems, p.Warnings, p.PDF, p.Source, p.NoDraft = nil, nil, "", "", l.T("proposal.no_draft")
	p.Heading, p.Rows = l.T("proposal.review"), ui.Rows(l, "proposal.outcome", label.Outcome(l, dossier.Rejected))
	p.Forms = []ProposalForm{sign, {
		Title: l.T("proposal.back"), Action: at, Fields: []ui.Field{BackField(l, "")},
		Buttons: []ProposalButton{{Label: l.T("proposal.back")}},
	}}
	desk.SampleBeside(s, "proposal-review", p)

	s.AddDesk("proposal-queue-empty", SignQueue{})
	q := SignQueue{Once: "once", Sign: sign, First: at, All: at, None: at, More: at}
	for i, c := range desk.SampleCases(s, dossier.StatusProcessing, 3) {
		line := QueueLine{URL: c.URL, Code: c.Code, Applicant: c.Applicant, Procedure: c.Procedure, Tag: back}
		q.Others = append(q.Others, line)
		line.Choice, line.Ticked, line.Tag, line.Draft = c.Code, i > 0, good,
			ui.Link{URL: at, Label: "Quyết định 125/QĐ-UBND"}
		q.Ready = append(q.Ready, line)
	}
	q.Ready[0].Warnings = []string{l.T("warning.draft_changed")}
	q.Ready[0].Shown, q.Beside = true, &QueueDraft{QueueLine: q.Ready[0], Pages: p.Pages, NoDraft: p.NoDraft}
	s.AddDesk("proposal-queue", q)

	s.AddDesk("proposal-issue-empty", SignQueue{Issuing: true})
	q.Issuing, q.Others, q.First, q.More, q.Register = true, nil, "", "", at
	q.Also = []doneList{{Heading: l.N("done.issued", 1), Links: p.Links}}
	q.Warnings = []string{l.T("outgoing.lost", "415/QĐ-UBND")}
	q.Sign = ProposalForm{
		Action: at, Text: l.T("clerk.how"), Buttons: []ProposalButton{{Label: l.T("clerk.issue")}},
	}
	s.AddDesk("proposal-issue", q)
}
