package result

import (
	"bytes"
	"cmp"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// verdictValues are the values of the control "outcome" of a memo, by verdict.
var verdictValues = []string{"", "approved", "rejected", "lacks"}

// draftHeading names what is drafted for a case.
func draftHeading(l i18n.Lang, k *approval.Case) string {
	switch {
	case !k.IsMemo():
		return l.T("proposal.draft")
	case k.State.Question != "":
		return l.T("memo.draft_opinion")
	}
	return l.T("memo.draft_memorandum")
}

// optionalMemo tells that nobody has begun a memorandum, and that a plain forwarding will do.
func optionalMemo(ds *approval.Drafts, k *approval.Case) bool {
	m := k.Proposal.Memo
	return m.Step != "" && k.Proposal.Stage == approval.Missing && !ledger.ExpectsMemo(ds.Env, k.State.Office, m.To)
}

// memoFields turns the fields of a proposal into those of a memo.
func (x *proposalRequest) memoFields(fields []ui.Field, v url.Values) []ui.Field {
	l, m := x.Lang, x.item.Proposal.Memo
	outcome := ui.Field{Name: "outcome", Label: l.T("liaison.verdict"), Kind: ui.RadioField}
	for verdict := dossier.Agrees; verdict <= dossier.Lacks; verdict++ {
		ui.Offer(&outcome, verdictValues[verdict], present.VerdictWords(l, verdict), v.Get("outcome"))
	}

	reason := ui.NoteField(l, v.Get("reason"))
	reason.Name, reason.Label, reason.Hint = "reason", l.T("memo.reason"), l.T("liaison.seen")
	content := *ui.Named(fields, "content")
	content.Label = l.T("memo.content")
	enclosed := []ui.Field{{
		Name: "file-attachment", Label: l.T("memo.attachment"), Hint: l.T("memo.attachment_how"), Kind: ui.FileField,
	}}

	if m.Step != "" {
		outcome.Options = outcome.Options[:dossier.Objects]
		enclosed = append(enclosed, ui.Field{
			Name: "decision", Label: l.T("memo.decision"), Hint: l.T("memo.decision_how"), Kind: ui.AreaField,
			Value: v.Get("decision"), Max: content.Max,
		}, ui.Field{Name: "file-decision", Label: l.T("memo.decision_file"), Kind: ui.FileField})
	}
	for _, a := range m.Files {
		if name := "drop-" + a.Blob.String(); a.Requirement != dossier.MemoTypedDraft {
			drop := ui.Field{Name: name, Label: l.T("memo.drop", a.Name), Kind: ui.CheckField, Value: v.Get(name)}
			enclosed = append(enclosed, drop)
		}
	}
	for i := range enclosed {
		enclosed[i].Optional = true
	}

	rest := ui.Without(fields, "outcome", "reason", "title", "content")
	return slices.Concat([]ui.Field{outcome, reason, content}, enclosed, rest)
}

// maxPosted bounds the files of one post, which are held in memory: a chosen and a kept one for each control.
const maxPosted = 6

// readMemo reads the form of a memo. It leaves the files unread, so that they stay chosen if something is wrong.
func (x *proposalRequest) readMemo(file *site.UploadReader, e *approval.Edit) error {
	e.Memo = &approval.MemoEdit{}
	for file != nil {
		if len(x.Parts.Files) > maxPosted {
			return site.ErrMalformed
		}
		b, err := file.Peek(approval.MaxFile)
		if err != nil {
			return err
		}

		u := &blob.Upload{Name: file.Name, Body: bytes.NewReader(b)}
		switch file.Slot() { // a kept file comes last, and gives way
		case "attachment":
			e.Memo.Attachments = append(e.Memo.Attachments, *u)
		case "decision":
			e.Memo.DraftFile = cmp.Or(e.Memo.DraftFile, u)
		default:
			e.File = cmp.Or(e.File, u)
		}
		if file, err = x.Parts.Next(); err != nil {
			return err
		}
	}

	v := x.Parts.Values
	e.Memo.Verdict = dossier.Verdict(max(0, slices.Index(verdictValues, v.Get("outcome"))))
	e.Memo.Draft = site.Multiline(v, "decision")
	for _, a := range x.item.Proposal.Memo.Files {
		if v.Get("drop-"+a.Blob.String()) != "" {
			e.Memo.Drop = append(e.Memo.Drop, a.Blob.String())
		}
	}
	return nil
}

// memoLinks lead to the memos that have come with a case, and to what is to go with its own.
func memoLinks(c *site.Request, ds *approval.Drafts, k *approval.Case) (out []doneList) {
	chains, err := ledger.MemoChains(ds.Store, k.Root)
	if err != nil { // the warnings say that the dossier was not checked
		c.Log.Error("memos not read", "chain", k.State.Chain.Short(), "err", err)
	}

	for _, m := range slices.Backward(ledger.MemosInForce(chains)) {
		office := c.Lookup.OfficeName(c, directory.OfficeCode(m.Event.Office))
		list := doneList{Heading: i18n.Address(office, m.Event.Actor.Name, present.VerdictWords(c.Lang, m.Opinion.Verdict))}
		for _, a := range m.Files {
			link := ui.Link{URL: desk.FileURL(c, k.State.Chain)(a.Blob), Label: env.FileName(a.Name, a.MediaType)}
			if a.Requirement == dossier.MemoPrint {
				link.Label = c.Lang.T("memo.print", link.Label)
			}
			link.Label = c.MarkUnscanned(a.Blob, link.Label)
			list.Links = append(list.Links, link)
		}
		out = append(out, list)
	}

	own := doneList{Heading: c.Lang.T("memo.enclosed")}
	for _, a := range k.Proposal.Memo.Files {
		at := c.DeskURL(k.State.Chain) + "/draft/enclosed/" + a.Blob.String()
		own.Links = append(own.Links, ui.Link{URL: at, Label: a.Name})
	}
	if len(own.Links) > 0 {
		out = append(out, own)
	}
	return out
}

// enclosed sends a file that is to go with a memo.
func (x *proposalRequest) enclosed() error {
	ctx, looks := x.R.Context(), x.drafts.Looks
	_, id, err := desk.FileOfPath(x.Request)
	if err == nil {
		err = looks.Record(ctx, x.item.Root.Chain, x.actor, looks.AtDesk(ledger.LookFile))
	}
	if err != nil {
		return err
	}

	info, body, err := x.files.Open(ctx, x.item.Proposal.Memo.Files, id)
	if err != nil {
		return err
	}
	defer body.Close()
	return site.SendFile(x.Request, id, info, body)
}
