package web

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"net/url"

	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/proposal"
)

func (x *proposalCall) draft() error {
	if offersNoDraft(x.item.Case) {
		return x.showWithoutDraft(nil, nil)
	}
	p, outcome := x.item.Proposal, "approved"
	if p.Outcome == dossier.Rejected {
		outcome = "rejected"
	}
	return x.showDraft(url.Values{
		"outcome": {outcome}, "reason": {p.Reason}, "note": {p.Note}, "title": {p.Title}, "number": {p.Number},
		"source": {string(p.Source)}, "content": {p.Text},
	}, nil, nil)
}

func (x *proposalCall) draftFields(v url.Values) []page.Field {
	sources := []page.Option{{Value: string(proposal.FromTemplate), Label: x.l.T("proposal.from_template")}}
	if p := x.item.Proposal; p.Own {
		sources = append(sources, page.Option{Value: string(proposal.FromFile), Label: p.File.Name})
	}
	if !x.item.Final {
		sources = append(sources, page.Option{Value: string(proposal.NoDraft), Label: x.l.T("proposal.from_none")})
	}
	return page.ProposalFields(x.l, v, sources)
}

// showDraft shows the form as v has it. Unfilled is why it was not proposed, if that was for its fields.
func (x *proposalCall) showDraft(v url.Values, unfilled *proposal.Unfilled, faults []page.Problem) error {
	k := x.item.Case
	free, err := x.drafts.Outgoing.Next(k.Proposal.DocumentTitle())
	if err = cmp.Or(k.WhyNotDraft, err); err != nil {
		return err
	}
	in := x.content(v)
	entries, _ := x.drafts.Entries(x.r.Context(), k, in) // the preview says what is wrong with the template
	if unfilled != nil {
		entries = unfilled.Entries
	}
	faults = append(faults, draftFieldProblems(x.l, entries, unfilled != nil)...)
	form := page.ProposalForm{
		Action: x.url("/draft"), Fields: x.draftFields(v),
		Hidden: []page.Row{{Label: "version", Value: fmt.Sprintf("%d.%d", k.Proposal.Version, k.Checks)}},
		Buttons: []page.ProposalButton{
			{Label: x.l.T("proposal.save")},
			{Label: x.l.T("proposal.propose"), Action: x.url("/draft?propose"), Main: true, Key: "S"},
		},
	}
	x.addEntries(&form, in, entries)
	form.Fields = page.Beside(form.Fields, faults)
	if x.around.Next != "" {
		next := page.ProposalButton{Label: x.l.T("work.propose_next"), Action: x.url("/draft?propose&onward"), Key: "X"}
		form.Buttons = append(form.Buttons, next)
	}
	page.Named(form.Fields, "number").Hint = x.l.T("outgoing.number_how", free)
	switch {
	case k.Proposal.Stage == proposal.Signed:
		form = page.ProposalForm{Action: form.Action, Text: x.l.T("clerk.no_change")}
	case k.Checks > 1:
		form.Text, form.Buttons = x.l.T("proposal.checks_left"), form.Buttons[:1]
	case k.Checks == 1 && x.shown.Posted.To >= x.date():
		form.Text, form.Buttons = x.l.T("proposal.posted", x.l.Day(x.shown.Posted.To)), form.Buttons[:1]
	case k.Checks == 1 && x.shown.Next != nil:
		form.Text = x.l.T("proposal.finishes", x.in(x.shown.Next.Step.Name))
	case k.Proposal.Stage == proposal.Proposed:
		form.Text = x.l.T("proposal.takes_back")
	}
	template := x.base() + templatesPath + templateQuery(k.State.Procedure)
	if k.Proposal.Outcome == dossier.Rejected && unfilled == nil {
		entries = nil // they are those of an approval, and the notice is shown
	}
	return x.showBeside(page.Proposal{
		Heading: x.l.T("proposal.draft"), Back: x.url(""), Forms: []page.ProposalForm{form},
		Links: []page.Link{{URL: template, Label: x.l.T("template.title")}}, Unfilled: openEntries(x.l, entries),
	}, proposal.Signatory{Day: x.date()}, x.url("/draft/pdf"), faults)
}

func (x *proposalCall) content(v url.Values) proposal.Content {
	return proposal.Content{
		Outcome: typedOutcome(v), Reason: multiline(v, "reason"), Note: multiline(v, "note"),
		Source: cmp.Or(proposal.Source(v.Get("source")), proposal.FromTemplate),
		Title:  typed(v, "title"), Number: typed(v, "number"), Text: multiline(v, "content"),
		Typed: typedEntries(x.item.Proposal.Typed, v),
	}
}

func (x *proposalCall) save() error {
	v, file, err := x.upload()
	if err != nil {
		return err
	}
	e := proposal.Edit{File: file, Propose: x.r.URL.Query().Has("propose"), Token: x.token(x.actor, v)}
	e.Content = x.content(v)
	if _, err := fmt.Sscanf(v.Get("version"), "%d.%d", &e.Version, &e.Checks); err != nil {
		return errMalformed
	}
	faults := page.Overlong(x.l, x.draftFields(v)...)
	if len(faults) == 0 {
		err = x.saveEdit(e)
	}
	if unfilled, ok := errors.AsType[*proposal.Unfilled](err); ok {
		x.kept.endUpload(x.call, true)
		return x.showDraft(v, unfilled, nil)
	}
	if err != nil {
		faults, err = proposalFault(x.call, err)
	}
	x.kept.endUpload(x.call, err == nil && len(faults) > 0 && faults[0].Field != "file")
	switch {
	case err != nil:
		return err
	case len(faults) > 0 && offersNoDraft(x.item.Case):
		return x.showWithoutDraft(v, faults)
	case len(faults) > 0:
		return x.showDraft(v, nil, faults)
	case !e.Propose:
		return x.seeDone(deskPath(x.shown)+"/draft", "draft_saved")
	}
	if k, err := x.drafts.Case(x.actor, x.shown.Chain); err == nil && len(k.Proposal.Doubts) > 0 {
		return x.seeDone(deskPath(x.shown)+"/draft", "proposed") // the specialist sees them first
	}
	return x.trails.seeDone(x.call, x.actor, x.shown, "proposed")
}

// saveEdit leaves the form's file unread, so that it stays chosen if something else is wrong.
func (x *proposalCall) saveEdit(e proposal.Edit) error {
	if e.File != nil {
		b, err := x.parts.files[0].peek(proposal.MaxFile)
		if err != nil {
			return err
		}
		e.File = &blob.Upload{Name: e.File.Name, Body: bytes.NewReader(b)}
	}
	return x.drafts.Save(x.r.Context(), x.actor, x.shown.Chain, e)
}
