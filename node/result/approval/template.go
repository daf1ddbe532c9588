package approval

import (
	"context"
	"errors"
	"io"
	"math"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// MaxFile bounds a template or draft, in bytes.
const MaxFile = 20 << 20

// Templates keeps the templates of an office, and the files of drafts. It is safe for concurrent use.
type Templates struct {
	*env.Env
	Rights *account.Rights
	Files  interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
}

// Template is the office's template for one procedure or, with the code "", for all that have none.
type Template struct {
	Procedure string             `cbor:"1,keyasint"`
	File      dossier.Attachment `cbor:"2,keyasint"`
	By        Hand               `cbor:"3,keyasint"`
	Fault     docx.Fault         `cbor:"4,keyasint"` // why its drafts must come back as PDF; "" for no reason
}

const templates = store.Book[Template]("proposal/templates")

func templateName(procedure string) string { return "/" + procedure }

// List returns the office's own templates.
func (ts *Templates) List() (all []Template, err error) {
	return lifecycle.List(ts.Store, templates, "", math.MaxInt)
}

// For returns the template that holds for a procedure.
func (ts *Templates) For(ctx context.Context, procedure string) ([]byte, error) {
	d, _ := ts.documents().For(procedure)
	return ts.choose(ctx, procedure, d, nil, Content{})
}

// choose takes the first that there is: the office's template for a procedure, the catalogue's document, the office's
// general template, the built-in general one.
func (ts *Templates) choose(
	ctx context.Context, procedure string, d resulttemplate.Document, entries []resulttemplate.Entry, in Content,
) ([]byte, error) {
	var own Template
	var found bool
	err := ts.Store.View(func(t *store.Tx) (err error) {
		if own, found, err = templates.Get(t, templateName(procedure)); err == nil && !found && !d.Exists() {
			own, found, err = templates.Get(t, templateName(""))
		}
		return err
	})
	switch {
	case err != nil:
		return nil, err
	case found:
		return ts.read(ctx, own.File)
	case d.Template != nil:
		return ts.original(ctx, d.Template, entries)
	case d.Lines == nil:
		d = resulttemplate.General(in.Title, in.Text, ts.documents().Head(ts.head().Name) != "")
	}
	return docx.Pack(d.XML())
}

// MayChange tells whether somebody leads the field of a procedure, or is its specialist. The general template is for
// who leads all fields.
func (ts *Templates) MayChange(actor directory.Account, p directory.Procedure) bool {
	return ts.Rights.Leads(actor.In(p.Field)) || hasRole(ts.Rights, actor, p, p.Route, directory.Specialist)
}

// Put sets the template of a procedure, and the general one for the zero Procedure. A nil file removes it. Drafts
// that were saved stay as they are.
func (ts *Templates) Put(
	ctx context.Context, actor directory.Account, p directory.Procedure, u *blob.Upload,
) (err error) {
	if !ts.MayChange(actor, p) {
		return errNotSpecialist
	}
	next, name := Template{Procedure: p.Code, By: ts.hand(actor)}, templateName(p.Code)
	if u != nil {
		if next.File, next.Fault, err = ts.take(ctx, p, *u); err != nil {
			return err
		}
	}
	return ts.Store.Update(ctx, func(t *store.Tx) error {
		old, _, err := templates.Get(t, name)
		if err = errors.Join(err, swapFile(t, old.File, next.File)); u == nil {
			return errors.Join(err, templates.Delete(t, name))
		}
		return errors.Join(err, templates.Put(t, name, next))
	})
}

func (ts *Templates) take(
	ctx context.Context, p directory.Procedure, u blob.Upload,
) (file dossier.Attachment, fault docx.Fault, err error) {
	b, err := readUpload(u)
	if err != nil {
		return file, "", err
	}
	err = withFilled(ctx, ts, b, nil, valuesOf(ts.Fields(p)), func(f *docx.File, left []string) error {
		_, err := f.Layout()
		fault, _ = errors.AsType[docx.Fault](err)
		return unknownFields(left)
	})
	if err == nil {
		file, err = ts.seal(ctx, u.Name, b)
	}
	return file, fault, err
}

func (ts *Templates) hand(a directory.Account) Hand { return Hand{a.ID, a.Name, ts.Now().UnixMilli()} }
