package page

import (
	"net/url"

	"motcua/node/dossier"
	"motcua/node/printout"
	"motcua/node/text"
)

func sampleProposals(s *sampler) {
	l, at := s.l, "/"+string(s.l)+"/desk/signing"
	good, back := Tag{l.Outcome(dossier.Approved), text.Good}, Tag{l.T("proposal.stage.back"), text.Bad}
	sources := []Option{{Value: "template", Label: l.T("proposal.from_template")}, {Value: "file", Label: "qd.docx"}}
	typed := url.Values{"outcome": {"approved"}, "title": {"Quyết định"}, "source": {"template"}}
	faults := []Problem{{"number", l.T("proposal.need_number")}}
	p := Proposal{
		Form: Form{"once", faults}, Bar: s.bar(dossier.StatusProcessing, false), Heading: l.T("proposal.draft"),
		Back: at, Stage: back, Groups: s.groups(), Warnings: []string{l.T("proposal.doubt.person")},
		PDF: at + "/pdf", Source: at + "/source", Links: []Link{{at, l.T("proposal.queue")}},
		Forms: []ProposalForm{{
			Action: at, Fields: Beside(ProposalFields(l, typed, sources), faults),
			Buttons: []ProposalButton{{Label: l.T("proposal.save")}, {l.T("proposal.propose"), at, true, "S"}},
		}},
	}
	s.addDesk("proposal-draft-errors", p)
	p.Pages = []printout.Drawing{{Width: 595, Height: 842, Shapes: []printout.Shape{
		{X: 250, Y: 140, W: 92, H: 14, Text: "QUYẾT ĐỊNH", Bold: true}, {X: 266, Y: 148, W: 60, H: 0.5},
	}}}
	s.addDesk("proposal-drawn-errors", p)
	p.Pages = nil

	sign := ProposalForm{
		Title: l.T("proposal.sign_one"), Action: at, Fields: []Field{PINField(l)}, Text: l.T("proposal.sign_how"),
		Buttons: []ProposalButton{{Label: l.T("proposal.sign")}},
	}
	p.Problems, p.Warnings, p.PDF, p.Source, p.NoDraft = nil, nil, "", "", l.T("proposal.no_file")
	p.Heading, p.Rows = l.T("proposal.review"), []Row{{l.T("proposal.outcome"), l.Outcome(dossier.Rejected)}}
	p.Forms = []ProposalForm{sign, {
		Title: l.T("proposal.back"), Action: at, Fields: []Field{BackField(l, "")},
		Buttons: []ProposalButton{{Label: l.T("proposal.back")}},
	}}
	s.addDesk("proposal-review", p)

	s.addDesk("proposal-queue-empty", SignQueue{})
	q := SignQueue{Form: Form{Once: "once"}, Sign: sign, First: at, All: at, None: at, More: at}
	for i, c := range s.cases(dossier.StatusProcessing, 3) {
		line := QueueLine{URL: c.URL, Code: c.Code, Applicant: c.Applicant, Procedure: c.Procedure, Tag: back}
		q.Others, q.Decided = append(q.Others, line), append(q.Decided, Link{c.URL, c.Code})
		line.Choice, line.Ticked, line.Tag, line.Draft = c.Code, i > 0, good, Link{at, "Quyết định 125/QĐ-UBND"}
		q.Ready = append(q.Ready, line)
	}
	q.Ready[0].Warnings = []string{l.T("proposal.doubt.changed")}
	s.addDesk("proposal-queue", q)
}
