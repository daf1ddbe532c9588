package result

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/resultkind"
	"motcua/node/result/approval"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// A signatory decides and corrects on the page of a draft. A file may take the place of the template.

// seenControl has [approval.Preview.Seen].
const seenControl = "seen"

// besideDraft tells the form beside a document from that of a result which a register or another body issues.
func besideDraft(x *desk.ActRequest) bool { return x.Typed.Has(seenControl) }

// wantsView tells whether the form asks to be shown again, with the document as it is typed.
func wantsView(x *desk.ActRequest) bool { return x.HasParam("view") }

// fromTemplate tells whether a post gives a result from the template. A rejection has its notice.
func fromTemplate(x *desk.ActRequest) bool {
	return besideDraft(x) && x.Input.File == nil && desk.TypedOutcome(x.Typed) != dossier.Rejected
}

// replacedFile is the file that a correction replaces: that of the form, that of the address, or else the last.
func replacedFile(x *desk.ActRequest) (file digest.Digest) {
	if x.Entry.Kind != action.Corrected {
		return file
	}
	if named, err := digest.Parse(cmp.Or(x.Typed.Get("result"), x.Param("result"))); err == nil {
		return named
	}
	for _, r := range x.Dossier.Given {
		if r.Amended.Takes(action.Corrected) {
			file = r.Blob
		}
	}
	return file
}

// directCase is the case with what the form says. It is nil where only a file can be given: a register or another
// body issues the result.
func (h *resultActs) directCase(x *desk.ActRequest) (*approval.Case, error) {
	k, err := h.queue.Drafts.DirectCase(x.Actor, x.Dossier.Chain, replacedFile(x))
	if errors.Is(err, approval.ErrNoDecision) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	in := k.Proposal.Content
	notice := replacesNotice(x, k)
	if k.Origin.Kind == resultkind.Register && !notice {
		return nil, nil
	}
	if len(x.Typed) > 0 {
		in = typedContent(in.Typed, x.Typed)
		if notice {
			in.Reason, in.Text = in.Text, ""
		}
	}
	in.Outcome = cmp.Or(desk.TypedOutcome(x.Typed), dossier.Approved)
	return k.With(in), nil
}

// replacesNotice tells whether a rejection's notice is corrected. Its text is the reason of the rejection.
func replacesNotice(x *desk.ActRequest, k *approval.Case) bool {
	return x.Entry.Kind == action.Corrected && k.Proposal.Outcome == dossier.Rejected
}

func (h *resultActs) signFromTemplate(ctx context.Context, x *desk.ActRequest, token string) error {
	k, err := h.directCase(x)
	if err != nil {
		return err
	}
	in := approval.Direct{
		Content: typedContent("", x.Typed), Replaces: replacedFile(x), Why: x.Input.Reason,
		Seen: x.Typed.Get(seenControl), PIN: strings.TrimSpace(x.Typed.Get(site.PINControl)),
	}
	if k != nil { // else it is a repeat, or is refused
		in.Content = k.Proposal.Content
	}
	done, err := h.queue.SignDirect(ctx, x.Actor, x.Dossier.Chain, in, token)
	if done.How == approval.AtClerk {
		x.Input.Done = "at_clerk"
	}
	return err
}

// templateFault words why a result from the template, or a notice, was not signed.
func templateFault(x *desk.ActRequest, err error) []ui.Problem {
	if unfilled, ok := errors.AsType[*approval.Unfilled](err); ok {
		return draftFieldProblems(x.Lang, unfilled.Entries, true)
	}
	faults, err := proposalFault(x.Request, err)
	if err != nil {
		return nil
	}
	return faults
}

// showDirect puts the form of a decision or correction beside its document.
func (h *resultActs) showDirect(x *desk.ActRequest, do desk.Do) error {
	k, err := h.directCase(x)
	if err != nil {
		return err
	}
	if k == nil {
		do.Before = append(do.Before, otherResults(x)...)
		return x.ShowWarned(do, entered(x).warnings)
	}
	ctx := x.R.Context()
	by := h.queue.Signatory(ctx, x.Actor)
	out := Proposal{Form: do.Form, Bar: do.Bar, Heading: do.Heading, Back: do.Back, Links: otherResults(x)}
	seen, err := h.drawDirect(x, k, by, &out)
	if err != nil {
		return err
	}
	if x.Entry.Kind == action.Decided {
		out.Other = drawOther(x.Request, h.queue.Drafts, x.Actor, k, by)
	}

	form := ProposalForm{
		Action: do.Action, Text: do.Text, Fields: directFields(x, k, by, do.Fields), AskTitle: askTitle(x.Request, by),
		Hidden: append(do.Hidden, ui.Row{Label: seenControl, Value: seen}),
		Buttons: []ProposalButton{
			{Label: do.Button, Main: true, Key: "S"},
			{Label: x.Lang.T("direct.view"), Action: do.Action + "?view"},
		},
	}
	if x.Around.Next != "" {
		next := ProposalButton{Label: x.Lang.T("direct.next"), Action: do.Action + "?onward", Key: "X"}
		form.Buttons = append(form.Buttons, next)
	}
	if reviewed := h.reviewedWords(x, k); reviewed != "" {
		form.Text = reviewed + " " + form.Text
	}
	if by.Refusal != "" {
		form.Text += " " + signForm(x.Request, by, "proposal.sign").Text
	}
	if !replacesNotice(x, k) {
		entries, _ := h.queue.Drafts.Entries(ctx, k, k.Proposal.Content) // the preview says what is wrong with the template
		addEntries(x.Request, k, &form, k.Proposal.Content, entries, "content")
	}
	form.Fields = ui.Beside(form.Fields, do.Problems)
	out.Forms = []ProposalForm{form}
	x.InlinePictures = true
	return x.ShowWarned(out, entered(x).warnings)
}

// reviewedWords say which outcome the head of division has reviewed, for the form offers the other one too.
func (h *resultActs) reviewedWords(x *desk.ActRequest, k *approval.Case) string {
	head := k.Proposal.Reviewed
	if x.Entry.Kind != action.Decided || head.Account == "" || head.Account == x.Actor.ID {
		return ""
	}

	stored, err := h.queue.Drafts.Case(x.Actor, x.Dossier.Chain) // k has the outcome of the form
	if err != nil || stored.Proposal.Stage != approval.Proposed {
		return ""
	}
	if stored.Proposal.Outcome == dossier.Rejected {
		return x.Lang.T("direct.reviewed_rejection")
	}
	return x.Lang.T("direct.reviewed_approval")
}

// drawDirect adds the document to the page, or says why there is none. It returns the value of seenControl.
func (h *resultActs) drawDirect(
	x *desk.ActRequest, k *approval.Case, by approval.Signatory, out *Proposal,
) (seen string, _ error) {
	if !k.Proposal.HasDocument() {
		out.NoDraft = x.Lang.T("proposal.no_draft")
		return "", nil
	}
	preview, err := h.queue.Drafts.Preview(x.R.Context(), x.Actor, k, by)
	if err == nil {
		out.Pages, err = h.queue.Drafts.Drawings(x.R.Context(), x.Actor, k, by)
	}
	if err != nil {
		faults, err := proposalFault(x.Request, err)
		out.NoDraft = faults[0].Text
		return "", err
	}
	if x.Input.File == nil && entered(x).warnings == nil { // else checkGiven has the document
		entered(x).warnings = preview.Warnings
	}
	return preview.Seen, nil
}

// directFields are the act's own fields, and then those of the document.
func directFields(x *desk.ActRequest, k *approval.Case, by approval.Signatory, ofAct []ui.Field) (out []ui.Field) {
	for _, f := range ofAct {
		if f.Name == "outcome" || f.Name == "result" || f.Name == "reason" {
			out = append(out, f)
		}
	}
	p := k.Proposal
	all := ProposalFields(x.Lang, url.Values{"title": {p.Title}, "number": {p.Number}, "content": {p.Text}}, nil)
	content := *ui.Named(all, "content")
	if replacesNotice(x, k) {
		content.Label, content.Value = x.Lang.T("proposal.reason"), p.Reason
		out = append(out, content)
	} else {
		content.Hint = x.Lang.T("direct.whole_text")
		out = append(out, content, *ui.Named(all, "title"))
	}
	file := ResultFileField(x.Lang)
	file.Label, file.Optional = x.Lang.T("direct.file"), true
	out = append(out, *ui.Named(all, "number"))
	if by.Keyless() {
		return append(out, file)
	}
	file.Hint = x.Lang.T("direct.file_how")
	return append(out, file, keyField(x, by.Place))
}

// otherResults lead to the corrections of a dossier's further results.
func otherResults(x *desk.ActRequest) (out []ui.Link) {
	for _, r := range x.Dossier.Given {
		if x.Entry.Kind == action.Corrected && r.Amended.Takes(action.Corrected) && r.Blob != replacedFile(x) {
			at := x.Base() + desk.ActPath(x.Dossier, action.Corrected) + "?result=" + r.Blob.String()
			out = append(out, ui.Link{URL: at, Label: x.Lang.T("act.correct") + ": " + r.Name})
		}
	}
	return out
}

// sendPreview answers with the document as a PDF.
func (h *resultActs) sendPreview(ctx context.Context, x *desk.ActRequest) error {
	k, err := h.directCase(x)
	if err != nil {
		return err
	}
	if k == nil {
		return approval.ErrNoDecision
	}
	file, err := h.queue.Drafts.PDF(ctx, x.Actor, k, h.queue.Signatory(ctx, x.Actor))
	if err != nil {
		return err
	}
	if err := site.SendPDF(x.Request, k.Proposal.DocumentTitle()+".pdf", file); err != nil {
		return err
	}
	return desk.ErrAnswered
}
