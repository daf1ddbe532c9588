package web

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/internal/resultkind"
	"motcua/node/page"
	"motcua/node/proposal"
	"motcua/node/view"
)

// The draft's page where no draft is offered: a ministry's register issues the result, or nobody knows its form.

// offersNoDraft tells whether a case has neither a template nor a text that an officer has typed.
func offersNoDraft(k *proposal.Case) bool {
	p, o := k.Proposal, k.Origin
	if p.Outcome == dossier.Rejected {
		return false
	}
	typed := p.Source == proposal.FromTemplate && (p.Text != "" || !p.File.Blob.IsZero() && p.Stage != proposal.Outdated)
	return o.Kind == resultkind.Register || o.Kind == resultkind.Unknown && !o.HasTemplate && !typed
}

// showWithoutDraft asks for a proposal with the register's file or the office's own. Typed is nil until the form
// was sent.
func (x *proposalCall) showWithoutDraft(typed url.Values, faults []page.Problem) error {
	k, p := x.item.Case, x.item.Proposal
	if k.WhyNotDraft != nil {
		return k.WhyNotDraft
	}
	if typed == nil {
		typed = url.Values{
			"outcome": {"approved"}, "note": {p.Note}, "title": {p.Title}, "number": {p.Number},
			"source": {string(p.Source)},
		}
	}
	form := page.ProposalForm{
		Action: x.url("/draft"), Fields: page.Beside(x.fieldsWithoutDraft(typed), faults),
		Hidden: []page.Row{{Label: "version", Value: fmt.Sprintf("%d.%d", p.Version, k.Checks)}},
		Buttons: []page.ProposalButton{
			{Label: x.l.T("proposal.save")},
			{Label: x.l.T("proposal.propose"), Action: x.url("/draft?propose"), Main: true, Key: "S"},
		},
	}
	if k.Checks > 1 {
		form.Text, form.Buttons = x.l.T("proposal.checks_left"), form.Buttons[:1]
	} else if k.Checks == 1 && x.shown.Next != nil {
		form.Text = x.l.T("proposal.finishes", x.in(x.shown.Next.Step.Name))
	}
	out := page.Proposal{Heading: x.l.T("origin.propose"), Back: x.url(""), Forms: []page.ProposalForm{form}}
	if k.Origin.Kind == resultkind.Register {
		out.Instead = page.Link{URL: x.base() + actPath(x.shown, act.Registered), Label: x.l.T("act.register")}
	} else {
		free, err := x.drafts.Outgoing.Next(p.Title)
		if err != nil {
			return err
		}
		page.Named(form.Fields, "number").Hint = x.l.T("outgoing.number_how", free)
		out.Instead = page.Link{
			URL: x.base() + templatesPath + templateQuery(k.State.Procedure), Label: x.l.T("origin.put_template"),
		}
	}
	return x.showBeside(out, proposal.Signatory{Day: x.date()}, x.url("/draft/pdf"), faults)
}

func (x *proposalCall) fieldsWithoutDraft(typed url.Values) []page.Field {
	k := x.item.Case
	first := page.Option{Value: string(proposal.FromTemplate), Label: x.l.T("origin.type")}
	if k.Origin.Kind == resultkind.Register {
		first = page.Option{Value: string(proposal.FromRegister), Label: x.l.T("origin.from_register")}
	}
	sources := []page.Option{first}
	if k.Proposal.Own {
		sources = append(sources, page.Option{Value: string(proposal.FromFile), Label: k.Proposal.File.Name})
	}
	if !k.Final {
		sources = append(sources, page.Option{Value: string(proposal.NoDraft), Label: x.l.T("proposal.from_none")})
	}
	all := page.ProposalFields(x.l, typed, sources)
	content := *page.Named(all, "content")
	page.Named(all, "file").Label = x.l.T("origin.file")
	all = slices.DeleteFunc(all, func(f page.Field) bool { return f.Name == "content" })
	if k.Origin.Kind != resultkind.Register {
		content.Label, content.Hint, content.Optional = x.l.T("origin.type"), x.l.T("origin.type_how"), true
		return append(all, content)
	}
	// Title and number are those of a file that is signed here.
	for _, name := range []string{"title", "number"} {
		f := page.Named(all, name)
		f.Optional, f.Hint = true, x.l.T("origin.with_file")
	}
	return all
}

// putOrigin shows the register's file in the place of a draft, or says why there is no draft. It is false where
// there is one.
func (x *proposalCall) putOrigin(out *page.Proposal) bool {
	k, p := x.item.Case, x.item.Proposal
	switch e := k.Origin.Entry; {
	case p.Outcome == dossier.Rejected:
		return false
	case p.Source == proposal.FromRegister && k.Origin.Entered():
		out.NoDraft = x.l.T("origin.as_it_is", e.Reference())
		if e.File.MediaType == blob.PDF {
			out.PDF = x.url("/draft/entry")
		}
	case p.Source == proposal.FromRegister:
		out.NoDraft = x.l.T("origin.no_imitation", k.Plan.Register.Name)
	case p.Source == proposal.FromTemplate && offersNoDraft(k):
		out.NoDraft = x.l.T("origin.upload")
	default:
		return false
	}
	return true
}

func (x *proposalCall) entryFile() error {
	b, err := x.drafts.EntryFile(x.r.Context(), x.actor, x.item.Case)
	if err != nil {
		return x.refuse(err)
	}
	if x.item.Origin.Entry.File.MediaType != blob.PDF {
		return errNotFound
	}
	return showBytes(x.call, blob.PDF, b)
}

// withEntryFirst lets the entry in the register lead the buttons of a dossier, until it is recorded or something is
// proposed. It is false for any other dossier.
func withEntryFirst(c *call, k *proposal.Case, v view.Dossier, acts []page.Act) ([]page.Act, bool) {
	i := slices.IndexFunc(acts, func(a page.Act) bool { return strings.HasSuffix(a.URL, actPath(v, act.Registered)) })
	p := k.Proposal
	untouched := p.Stage == proposal.Missing || p.Stage == proposal.Outdated && p.Source == proposal.FromRegister
	if i < 0 || k.Origin.Kind != resultkind.Register || k.Origin.Entered() || !untouched {
		return acts, false
	}
	enter := acts[i]
	acts = slices.Delete(acts, i, i+1)
	other := page.Act{Label: c.l.T("origin.propose"), URL: c.base() + deskPath(v) + "/draft"}
	if len(acts) > 0 && (k.Checks > 1 || k.State.Paused() || len(v.Wished) > 0) {
		return slices.Insert(acts, 1, enter, other), true
	}
	for i := range acts {
		acts[i].Main = false
	}
	enter.Main, enter.Rare = true, false
	return slices.Insert(acts, 0, enter, other), true
}
