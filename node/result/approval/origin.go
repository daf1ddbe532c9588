package approval

import (
	"bytes"
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/document/docx"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/resultkind"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// FromRegister is the source of an approval that gives the file of a ministry's register. Nothing is drafted or
// signed for it.
const FromRegister Source = "register"

// Origin is where the result of a case comes from.
type Origin struct {
	Kind  resultkind.Kind
	Entry dossier.Registered // in the register; zero before it is recorded
	// HasTemplate tells of a result that is not known that the office or the catalogue has a template for it.
	HasTemplate bool
}

// Entered tells whether the register's number and file are recorded.
func (o Origin) Entered() bool { return o.Entry.Number != "" }

func (ds *Drafts) kindsOf(c *Case) resultkind.Book {
	return ds.Routes.ResultKinds(directory.DateOf(env.Millis(c.Root.Begun)))
}

// judgeOrigin finds the origin of a case. A draft that imitates a register's paper is dropped: an earlier release
// may have stored one.
func (ds *Drafts) judgeOrigin(c *Case) error {
	o, p, kinds := &c.Origin, &c.Proposal, ds.kindsOf(c)
	switch {
	case c.IsMemo():
		o.Kind = resultkind.Own
	case c.Plan.Register.Step == c.Decision.ID:
		o.Kind = resultkind.Register
		o.Entry, _ = dossier.EntryOf(c.State, c.Decision.ID)
	case kinds.Of(c.State.Procedure).Kind == resultkind.Own:
		o.Kind = resultkind.Own
	default:
		o.Kind = resultkind.Unknown
	}
	_, imitates := kinds.Issuer(p.Title)
	drafted := p.Outcome == dossier.Approved && p.Source == FromTemplate
	if drafted && o.Kind == resultkind.Register {
		p.Source, p.Text = FromRegister, ""
	}
	if drafted && (imitates || o.Kind == resultkind.Register) || p.Source == FromRegister && !o.Entered() {
		if p.Stage == Proposed {
			p.Stage = Outdated
		}
		if !p.Own {
			p.File = dossier.Attachment{}
		}
	}
	if o.HasTemplate = c.document.Exists(); o.HasTemplate || o.Kind != resultkind.Unknown {
		return nil
	}
	return ds.Store.View(func(t *store.Tx) (err error) {
		if _, o.HasTemplate, err = templates.Get(t, templateName(c.State.Procedure)); err == nil && !o.HasTemplate {
			_, o.HasTemplate, err = templates.Get(t, templateName(""))
		}
		return err
	})
}

// templateFault forbids making an approval from a template: for a register's paper, and where neither the catalogue
// nor the office nor the officer has said what it is to say.
func (ds *Drafts) templateFault(c *Case, in Content) error {
	system, imitates := ds.kindsOf(c).Issuer(in.Title)
	switch o := c.Origin; {
	case in.Outcome != dossier.Approved:
	case o.Kind == resultkind.Register:
		return form.Wrong("file", "origin.no_imitation", c.Plan.Register.Name)
	case o.Kind == resultkind.Unknown && !o.HasTemplate && in.Text == "":
		return form.Wrong("file", "origin.no_template")
	case imitates:
		return form.Wrong("title", "origin.title_taken", system.Name.VI)
	}
	return nil
}

// checkOrigin refuses an edit that names an entry which is not there, or would fill the title of a register's paper
// into an uploaded template.
func (ds *Drafts) checkOrigin(ctx context.Context, c *Case, e *Edit) error {
	system, imitates := ds.kindsOf(c).Issuer(e.Title)
	switch {
	case e.Outcome != dossier.Approved && e.Source == FromRegister:
		e.Source = FromTemplate
	case e.Outcome != dossier.Approved:
	case e.File == nil && e.Source == FromTemplate && e.Text == "" && c.Origin.Entered():
		e.Source = FromRegister
	case e.File == nil && e.Source == FromRegister && !c.Origin.Entered():
		return form.Wrong("file", "origin.not_entered")
	case e.File != nil && imitates:
		b, err := readUpload(*e.File)
		if e.File = (&blob.Upload{Name: e.File.Name, Body: bytes.NewReader(b)}); err != nil || isPDF(b) {
			return err
		}
		return withFilled(ctx, ds.Templates, b, nil, nil, func(_ *docx.File, left []string) error {
			if slices.ContainsFunc(left, func(name string) bool { return docx.Key(name) == docx.Key("tên văn bản") }) {
				return form.Wrong("title", "origin.title_taken", system.Name.VI)
			}
			return nil
		})
	}
	return nil
}

// MayDraft tells whether somebody is a specialist or signatory of a procedure.
func (ds *Drafts) MayDraft(actor directory.Account, p directory.Procedure) bool {
	return hasRole(ds.Rights, actor, p, p.Route, directory.Specialist, directory.Signatory)
}

// EntryFile returns the file that was recorded from the register, and records the look.
func (ds *Drafts) EntryFile(ctx context.Context, actor directory.Account, c *Case) ([]byte, error) {
	if !c.Origin.Entered() {
		return nil, form.Wrong("", "origin.not_entered")
	}
	return ds.show(ctx, actor, c, c.Origin.Entry.File)
}

// show reads a file of a dossier for somebody, and records the look.
func (ds *Drafts) show(ctx context.Context, actor directory.Account, c *Case, a dossier.Attachment) ([]byte, error) {
	if err := ds.Looks.Record(ctx, c.Root.Chain, actor, ds.Looks.AtDesk(ledger.LookFile)); err != nil {
		return nil, err
	}
	return ds.Templates.read(ctx, a)
}
