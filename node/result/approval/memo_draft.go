package approval

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/store/blob"
	"motcua/node/store/env"
)

// MemoEdit is the part of an [Edit] that only a memo has.
type MemoEdit struct {
	Verdict     dossier.Verdict
	Draft       string       // the text of the draft decision
	DraftFile   *blob.Upload // a DOCX or PDF; nil keeps the one that is there
	Attachments []blob.Upload
	Drop        []string // the blobs of the files to remove
}

// maxEnclosed bounds the files that go with a memo.
const maxEnclosed = 20

// editMemo puts the conclusion and files of an edit into the proposal of a case. It does nothing to a decision.
func (ds *Drafts) editMemo(ctx context.Context, c *Case, e *Edit) error {
	in, m := e.Memo, &c.Proposal.Memo
	switch {
	case c.IsMemo() != (in != nil):
		return ErrNoDecision
	case in == nil:
		return nil
	case e.Propose && in.Verdict == 0, in.Verdict > dossier.Lacks, in.Verdict == dossier.Lacks && m.Step != "":
		return form.Wrong("outcome", "liaison.choose")
	case e.Propose && in.Verdict != dossier.Agrees && e.Reason == "":
		return form.Wrong("reason", "memo.need_reason")
	}

	e.Outcome, e.Title = dossier.Approved, suggestedTitle(c)
	m.Opinion = dossier.Opinion{Verdict: in.Verdict, Text: e.Reason}
	m.Draft = in.Draft
	m.Files = slices.DeleteFunc(slices.Clone(m.Files), func(a dossier.Attachment) bool {
		replaced := a.Requirement == dossier.MemoTypedDraft || a.Requirement == dossier.MemoDraft && in.DraftFile != nil
		return replaced || slices.Contains(in.Drop, a.Blob.String())
	})

	for _, u := range in.Attachments {
		a, err := ds.Blobs.PutPaper(ctx, u.Body, MaxFile)
		if err != nil {
			return err
		}
		a.Name, a.Requirement = env.FileName(u.Name, a.MediaType), dossier.MemoAttachment
		m.Files = append(m.Files, a)
	}
	if err := ds.encloseUpload(ctx, m, in.DraftFile); err != nil {
		return atField("file-decision", err)
	}
	if err := ds.encloseTyped(ctx, c); err != nil {
		return atField("decision", err)
	}

	if len(m.Files) > maxEnclosed {
		return form.Wrong("file-attachment", "memo.too_many")
	}
	return nil
}

// encloseUpload refuses a draft decision that the deciding office could not print. The upload may be nil.
func (ds *Drafts) encloseUpload(ctx context.Context, m *dossier.Memo, u *blob.Upload) error {
	if u == nil {
		return nil
	}

	b, err := readUpload(*u)
	if err == nil && !isPDF(b) {
		err = withFilled(ctx, ds.Templates, b, nil, nil, func(f *docx.File, _ []string) error {
			_, err := f.Layout()
			return err
		})
	}
	if err != nil {
		return err
	}
	return ds.enclose(ctx, m, dossier.MemoDraft, u.Name, b)
}

// encloseTyped prints a typed draft decision under the letterhead of the office that decides.
func (ds *Drafts) encloseTyped(ctx context.Context, c *Case) error {
	m := &c.Proposal.Memo
	if m.Draft == "" {
		return nil
	}

	head := letter.HeadAt(directory.OfficeCode(m.To), ds.Now(), ds.Directory.Office)
	above, issuer := letterhead.Letterhead(head.Name, head.Above)
	set, title := ds.Templates.documents(), suggestedTitle(&Case{Held: c.Held})
	in := Content{Title: i18n.VI.T("memo.draft_of", title), Text: m.Draft}
	values := valuesOf(ds.Templates.dossierFields(c.Root, c.Plan.Procedure, resulttemplate.Document{}, in))
	maps.Copy(values, valuesOf(append(signingFields("", Signatory{Title: set.Post(head.Name), Day: ds.Today()}),
		Field{Name: "người đứng đầu", Value: set.Head(head.Name)},
		Field{Name: "cơ quan chủ quản", Value: above}, Field{Name: "cơ quan ban hành", Value: issuer},
		Field{Name: "địa danh", Value: i18n.Upper(head.Place)}, Field{Name: dayField, Value: "ngày … tháng … năm …"},
	)))

	b, err := docx.Pack(resulttemplate.General(title, m.Draft, set.Head(head.Name) != "").XML())
	if err == nil {
		b, err = ds.Templates.print(ctx, b, nil, values)
	}
	if err != nil {
		return err
	}
	return ds.enclose(ctx, m, dossier.MemoTypedDraft, in.Title+".pdf", b)
}

// memoText is the Requirement of the file with the text of a typed draft decision.
const memoText = "memo:text"

// encloseText moves a typed draft decision into a file. The applicant's evidence has every event, but no memo's file.
func (ds *Drafts) encloseText(ctx context.Context, m *dossier.Memo) error {
	if m.Draft == "" {
		return nil
	}

	a, err := ds.Blobs.Put(ctx, strings.NewReader(m.Draft), int64(len(m.Draft)))
	if err != nil {
		return fmt.Errorf("store the draft decision: %w", err)
	}
	a.Name, a.MediaType, a.Requirement = "Nội dung dự thảo.txt", "text/plain", memoText
	m.Files = append(m.Files, a)
	m.Draft = ""
	return nil
}

// enclosedText reads the typed draft decision of an issued memo. A lost file stops no decision: the text is empty.
func (ds *Drafts) enclosedText(m dossier.Memo) string {
	i := slices.IndexFunc(m.Files, func(a dossier.Attachment) bool { return a.Requirement == memoText })
	if i < 0 || m.Files[i].Size > MaxFile {
		return ""
	}

	b, err := ds.Templates.read(context.Background(), m.Files[i])
	if err != nil {
		ds.Log.Warn("draft decision not read", "err", err)
	}
	return strings.ToValidUTF8(string(b), "")
}

func (ds *Drafts) enclose(ctx context.Context, m *dossier.Memo, requirement, name string, b []byte) error {
	a, err := ds.Templates.seal(ctx, name, b)
	a.Requirement = requirement
	m.Files = append(m.Files, a)
	return err
}

func memoTemplate(c *Case) ([]byte, error) {
	if c.memo.Step == "" {
		return docx.Pack(resulttemplate.OpinionXML())
	}
	return docx.Pack(resulttemplate.MemorandumXML())
}

// fillMemo gives a filler the fields of a memo's template.
func (ds *Drafts) fillMemo(f *filler, c *Case) {
	m := c.Proposal.Memo
	var attached []string
	if m.Step != "" {
		attached = append(attached, i18n.VI.T("memo.dossier", c.Root.Code))
	}
	for _, a := range m.Files {
		attached = append(attached, strings.TrimSuffix(a.Name, path.Ext(a.Name)))
	}

	enclosures := ""
	if len(attached) > 0 {
		enclosures = i18n.VI.T("memo.attached", strings.Join(attached, "; "))
	}

	for id, value := range map[string]string{
		"to": ds.officeName(m.To), "laws": ds.legalBasis(c), "question": c.State.Question,
		"verdict":  strings.TrimRight(c.Conclusion(i18n.VI)+". "+m.Opinion.Text, ". "),
		"attached": enclosures,
	} {
		f.fix(resulttemplate.Prefix+id, value)
	}
}

// Conclusion says in a word what is proposed: the outcome of a decision, or the verdict of a memo.
func (c *Case) Conclusion(l i18n.Lang) string {
	switch verdict := c.Proposal.Memo.Opinion.Verdict; {
	case !c.IsMemo():
		return i18n.Upper(label.Outcome(l, c.Proposal.Outcome))
	case verdict == 0:
		return blank
	default:
		return l.T(fmt.Sprint("liaison.verdict_", verdict))
	}
}
