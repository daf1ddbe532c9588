package result

import (
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/resultkind"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The draft's page where no draft is offered: a ministry's register issues the result, or nobody knows its form.

// onlyRefuses tells whether a refusal is all that the page proposes: what a register issues is recorded, and nobody
// approves it again. An uploaded draft that a released version has stored can still be changed.
func onlyRefuses(k *approval.Case) bool {
	return k.Origin.Kind == resultkind.Register && !k.Proposal.Own
}

// presetRefusal makes the notice the draft of such a case, also before anything is saved.
func (x *proposalRequest) presetRefusal() {
	if onlyRefuses(x.item.Case) {
		x.item.Proposal.Outcome = dossier.Rejected
	}
}

// askForRefusal leaves out what only an approval asks for.
func askForRefusal(form *ProposalForm) {
	form.Hidden = append(form.Hidden, ui.Row{Label: "outcome", Value: "rejected"})
	form.Fields = ui.Without(form.Fields, "outcome", "title", "source", "content")
}

// offersNoDraft tells whether a case has neither a template nor a text that an officer has typed.
func offersNoDraft(k *approval.Case) bool {
	p, o := k.Proposal, k.Origin
	if p.Outcome == dossier.Rejected {
		return false
	}
	typed := p.Source == approval.FromTemplate && (p.Text != "" || !p.File.Blob.IsZero() && p.Stage != approval.Outdated)
	return o.Kind == resultkind.Register || o.Kind == resultkind.Unknown && !o.HasTemplate && !typed
}

// askForFile words the last two fields for a case without a draft, and puts the file first.
func askForFile(l i18n.Lang, all []ui.Field) {
	content := ui.Named(all, "content")
	content.Label, content.Hint, content.Optional = l.T("origin.type"), l.T("origin.type_how"), true
	ui.Named(all, "file").Label = l.T("origin.file")
	slices.Reverse(all[len(all)-2:])
}

// putOrigin shows the register's file in the place of a draft, or says why there is no draft. It is false where
// there is one.
func (x *proposalRequest) putOrigin(out *Proposal) bool {
	k, p := x.item.Case, x.item.Proposal
	switch e := k.Origin.Entry; {
	case p.Outcome == dossier.Rejected:
		return false
	case p.Source == approval.FromRegister && k.Origin.Entered():
		out.NoDraft = x.Lang.T("origin.as_it_is", e.Reference())
		if e.File.MediaType == blob.PDF {
			out.PDF = x.url("/draft/entry")
		}
	case p.Source == approval.FromRegister:
		out.NoDraft = x.Lang.T("origin.no_imitation", k.Plan.Register.Name)
	case p.Source == approval.FromTemplate && offersNoDraft(k):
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
	return scan.ShowBytes(x.Request, blob.PDF, b)
}

// withEntryFirst lets the entry in the register lead the buttons of a dossier, until something is proposed. It is
// false for any other dossier.
func withEntryFirst(c *site.Request, k *approval.Case, v query.Dossier, acts []ui.Act) ([]ui.Act, bool) {
	i := slices.IndexFunc(acts, func(a ui.Act) bool {
		return strings.HasSuffix(a.URL, desk.ActPath(v, action.Registered))
	})
	p := k.Proposal
	untouched := p.Stage == approval.Missing || p.Stage != approval.Proposed && p.Source == approval.FromRegister
	if i < 0 || k.Origin.Kind != resultkind.Register || !untouched {
		return acts, false
	}

	enter := acts[i]
	acts = slices.Delete(acts, i, i+1)
	other := ui.Act{Label: c.Lang.T("origin.otherwise"), URL: c.DeskURL(v.Chain) + "/draft"}
	if len(acts) > 0 && stepsFirst(k, v) {
		return slices.Insert(acts, 1, enter, other), true
	}
	enter.Main, enter.Rare = true, false
	return desk.Leading(acts, enter, other), true
}
