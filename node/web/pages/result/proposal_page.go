package result

import (
	"net/url"
	"slices"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/web/ui"
)

// Proposal shows a proposal beside its draft: to the specialist who writes it, or to the signatory.
type Proposal struct {
	ui.Form
	Bar           ui.Bar
	Heading, Back string
	Stage         ui.Tag
	Warnings      []string
	Memos         []doneList
	Rows          []ui.Row
	Forms         []ProposalForm
	PDF, Source   string           // addresses of the draft, "" for none
	NoDraft       string           // why none is shown
	Instead       ui.Link          // what to do where no draft is offered
	Pages         []layout.Drawing // of the PDF; without them the browser shows it
	Other         *otherPaper      // nil unless the form offers both outcomes
	Links         []ui.Link
}

// otherPaper takes the place of the draft while the form has the other outcome chosen.
type otherPaper struct {
	Outcome string           // as the form sends it
	Pages   []layout.Drawing // nil where it cannot be drawn yet
}

// ProposalForm is one thing to do with a proposal. With a Title it is folded away until it has a fault.
type ProposalForm struct {
	Title, Action, Text string
	Hidden              []ui.Row // name and value
	Fields              []ui.Field
	Known               []ui.Field // shown as text; one fold corrects them
	Rest                []ui.Field // seldom needed, and folded
	Buttons             []ProposalButton
	AskTitle            string // where a signatory without a title enters it; "" for one who has it
}

// ProposalButton sends a form, to its own address if it has one.
type ProposalButton struct {
	Label, Action string
	Main          bool
	Disabled      bool
	Key           string // its access key, "" for none
}

// Upload tells whether the form takes a file.
func (f ProposalForm) Upload() bool { return ui.TakesFile(slices.Concat(f.Fields, f.Rest)) }

// Open tells whether a folded form has something to show.
func (f ProposalForm) Open() bool {
	return slices.ContainsFunc(f.Fields, func(f ui.Field) bool { return f.Error != "" || f.Value != "" })
}

func (Proposal) PageFile() string             { return "proposal" }
func (p Proposal) PageTitle(i18n.Lang) string { return p.Heading }

// Script is the address of the script that marks typed values in the paper.
func (Proposal) Script() string { return ui.ScriptNamed("marks").Path }

// PINField asks for the PIN of a signing key.
func PINField(l i18n.Lang) ui.Field { return *ui.Named(SignFields(l, nil), "pin") }

// ProposalFields ask for a proposal. Sources are what its draft may be made of.
func ProposalFields(l i18n.Lang, typed url.Values, sources []ui.Option) []ui.Field {
	decision, sign := ui.DecideFields(l, typed.Get("outcome"), typed.Get("reason")), SignFields(l, typed)
	outcome, reason := *ui.Named(decision, "outcome"), *ui.Named(decision, "reason")
	title, content := *ui.Named(sign, "title"), *ui.Named(sign, "content")
	outcome.Label, reason.Label = l.T("proposal.outcome"), l.T("proposal.reason")
	reason.Hint, title.Section, content.Hint = l.T("refusal.reason_how"), "", l.T("proposal.content_how")
	out := []ui.Field{outcome, reason, {
		Name: "note", Label: l.T("proposal.note"), Hint: l.T("proposal.note_how"), Kind: ui.AreaField, Optional: true,
		Value: typed.Get("note"), Max: 1900,
	}, title, *ui.Named(sign, "number")}
	if len(sources) > 1 {
		ui.Choose(sources, typed.Get("source"))
		out = append(out, ui.Field{Name: "source", Label: l.T("proposal.source"), Kind: ui.RadioField, Options: sources})
	}
	return append(out, content, ui.Field{
		Name: "file", Label: l.T("proposal.file"), Hint: l.T("proposal.file_how"), Kind: ui.FileField, Optional: true,
	})
}

// BackField asks why a proposal is sent back.
func BackField(l i18n.Lang, reason string) ui.Field {
	return ui.Field{
		Name: "reason", Label: l.T("proposal.back_why"), Hint: l.T("proposal.note_how"), Kind: ui.AreaField,
		Value: reason, Max: 1900,
	}
}

// EmptyMargins tells whether nothing stands in the margins that the class "trimmed" cuts off.
func (p Proposal) EmptyMargins() bool {
	const left, right = 13.0 / 120, 113.0 / 120 // shares of the width, as in desk-proposal.css
	for _, page := range p.Pages {
		for _, s := range page.Shapes {
			if s.X < left*page.Width || s.X+s.W > right*page.Width {
				return false
			}
		}
	}
	return true
}
