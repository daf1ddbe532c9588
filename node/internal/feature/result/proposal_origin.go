package result

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/internal/casework/resultkind"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/feature/scanning"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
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
func (x *proposalRequest) showWithoutDraft(typed url.Values, faults []ui.Problem) error {
	k, p := x.item.Case, x.item.Proposal
	if k.WhyNotDraft != nil {
		return k.WhyNotDraft
	}
	if typed == nil {
		typed = url.Values{
			"outcome": {"approved"}, "note": {p.Note}, "title": {p.Title}, "number": {p.Number},
			"source": {string(p.Source)}, "content": {p.Text},
		}
	}
	form := ProposalForm{
		Action: x.url("/draft"), Fields: ui.Beside(x.fieldsWithoutDraft(typed), faults),
		Hidden: []ui.Row{{Label: "version", Value: fmt.Sprintf("%d.%d", p.Version, k.Checks)}},
		Buttons: []ProposalButton{
			{Label: x.Lang.T("proposal.save")},
			{Label: x.Lang.T("proposal.propose"), Action: x.url("/draft?propose"), Main: true, Key: "S"},
		},
	}
	x.tellChecks(&form, k.Checks)
	out := Proposal{Heading: x.Lang.T("origin.propose"), Back: x.url(""), Forms: []ProposalForm{form}}
	if k.Origin.Kind == resultkind.Register {
		out.Instead = ui.Link{URL: x.Base() + desk.ActPath(x.shown, act.Registered), Label: x.Lang.T("act.register")}
	} else {
		free, err := x.drafts.Outgoing.Next(p.Title)
		if err != nil {
			return err
		}
		ui.Named(form.Fields, "number").Hint = x.Lang.T("outgoing.number_how", free)
		out.Instead = ui.Link{
			URL: x.Base() + TemplatesPath + templateQuery(k.State.Procedure), Label: x.Lang.T("origin.put_template"),
		}
	}
	return x.showBeside(out, proposal.Signatory{Day: x.Date()}, x.url("/draft/pdf"), faults)
}

func (x *proposalRequest) fieldsWithoutDraft(typed url.Values) []ui.Field {
	k := x.item.Case
	sources := []ui.Option{{Value: string(proposal.FromTemplate), Label: x.Lang.T("origin.type")}}
	if k.Proposal.Own {
		sources = append(sources, ui.Option{Value: string(proposal.FromFile), Label: k.Proposal.File.Name})
	}
	if !k.Final {
		sources = append(sources, ui.Option{Value: string(proposal.NoDraft), Label: x.Lang.T("proposal.from_none")})
	}
	all := ProposalFields(x.Lang, typed, sources)
	content := *ui.Named(all, "content")
	ui.Named(all, "file").Label = x.Lang.T("origin.file")
	all = slices.DeleteFunc(all, func(f ui.Field) bool { return f.Name == "content" })
	if k.Origin.Kind != resultkind.Register {
		content.Label, content.Hint, content.Optional = x.Lang.T("origin.type"), x.Lang.T("origin.type_how"), true
		return append(all, content)
	}
	// Title and number are those of a file that is signed here.
	for _, name := range []string{"title", "number"} {
		f := ui.Named(all, name)
		f.Optional, f.Hint = true, x.Lang.T("origin.with_file")
	}
	return all
}

// putOrigin shows the register's file in the place of a draft, or says why there is no draft. It is false where
// there is one.
func (x *proposalRequest) putOrigin(out *Proposal) bool {
	k, p := x.item.Case, x.item.Proposal
	switch e := k.Origin.Entry; {
	case p.Outcome == dossier.Rejected:
		return false
	case p.Source == proposal.FromRegister && k.Origin.Entered():
		out.NoDraft = x.Lang.T("origin.as_it_is", e.Reference())
		if e.File.MediaType == blob.PDF {
			out.PDF = x.url("/draft/entry")
		}
	case p.Source == proposal.FromRegister:
		out.NoDraft = x.Lang.T("origin.no_imitation", k.Plan.Register.Name)
	case p.Source == proposal.FromTemplate && offersNoDraft(k):
		out.NoDraft = x.Lang.T("origin.upload")
	default:
		return false
	}
	return true
}

func (x *proposalRequest) entryFile() error {
	b, err := x.drafts.EntryFile(x.R.Context(), x.actor, x.item.Case)
	if err != nil {
		return x.refuse(err)
	}
	if x.item.Origin.Entry.File.MediaType != blob.PDF {
		return site.ErrNotFound
	}
	return scanning.ShowBytes(x.Request, blob.PDF, b)
}

// withEntryFirst lets the entry in the register lead the buttons of a dossier, until something is proposed. It is
// false for any other dossier.
func withEntryFirst(c *site.Request, k *proposal.Case, v view.Dossier, acts []ui.Act) ([]ui.Act, bool) {
	i := slices.IndexFunc(acts, func(a ui.Act) bool { return strings.HasSuffix(a.URL, desk.ActPath(v, act.Registered)) })
	p := k.Proposal
	untouched := p.Stage == proposal.Missing || p.Stage != proposal.Proposed && p.Source == proposal.FromRegister
	if i < 0 || k.Origin.Kind != resultkind.Register || !untouched {
		return acts, false
	}

	enter := acts[i]
	acts = slices.Delete(acts, i, i+1)
	other := ui.Act{Label: c.Lang.T("origin.otherwise"), URL: c.Base() + desk.DossierPath(v) + "/draft"}
	if len(acts) > 0 && stepsFirst(k, v) {
		return slices.Insert(acts, 1, enter, other), true
	}
	enter.Main, enter.Rare = true, false
	return leading(acts, enter, other), true
}
