package printing

import (
	"context"
	"errors"
	"io"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// Printer makes and keeps the sheets of an office. It is safe for concurrent use.
type Printer struct {
	*env.Env
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Lists  *query.Lists // released, and not read
	Nodes  Nodes        // nil: sheets name no portal
	Asker  interface {
		FileFrom(context.Context, env.Citizen, string, peer.Question) (peer.File, io.ReadCloser, error)
	}
	Desk interface {
		SlipOf(ledger.Tree) (query.Slip, error)
	}
	Portal interface {
		OfficeOf(ctx context.Context, code string) (directory.OfficeCode, error)
		RefuseUntold(root digest.Digest) error
		OwnRow(op string, c env.Citizen, code string) (store.Row, error)
		WhereIs(context.Context, env.Citizen, string, store.Row, bool) (string, directory.Track, bool, error)
	}
	Rights interface {
		RequireSight(op string, a directory.Account, procedure string, version uint32) error
		RequireAdmin(op string, a directory.Account) error
		SeesRow(directory.Account, store.Row) bool
	}
	// Staff and Titles say who signs for the office. Without Titles, sheets bear the head's title.
	Staff interface {
		Colleagues(directory.Account) ([]directory.Account, error)
	}
	Titles interface {
		TitleOf(directory.AccountID) string
	}
}

// Nodes finds the node of an office.
type Nodes interface {
	Node(directory.OfficeCode) (directory.Node, bool)
}

// File is a PDF with the name under which it is saved.
type File struct {
	Name  string
	Bytes []byte
}

const op = "print"

func noSuchSheet() error { return directory.Errorf(op, directory.NotFound, "there is no such sheet") }

// Forms are the forms in force on a day.
func (p *Printer) Forms(day directory.Date) printtemplate.Set {
	s, err := printtemplate.On(p.Catalogue, day)
	if err != nil {
		p.Log.Warn("a published form cannot be printed and the built-in one is used; upgrade this node", "err", err)
	}
	return s
}

// Keep returns the PDF of the sheet of a name. The first call words the sheet, with its stamp; every later one gives
// the same bytes. The caller checks who may see it.
func (p *Printer) Keep(ctx context.Context, name string, paper layout.Paper,
	word func() (layout.Sheet, error)) ([]byte, error) {
	return p.once(ctx, pdfName(name, paper), func() ([]byte, error) {
		s, err := p.worded(ctx, name, word)
		if err != nil {
			return nil, err
		}
		return signedqr.Seal(p.Key(), s, paper)
	})
}

func pdfName(name string, paper layout.Paper) string { return pdfPrefix + name + "/" + string(paper) }
func wordsName(name string) string                   { return wordsPrefix + name }

// worded is the sheet of a name as it was first worded.
func (p *Printer) worded(ctx context.Context, name string,
	word func() (layout.Sheet, error)) (s layout.Sheet, err error) {
	b, err := p.once(ctx, wordsName(name), func() ([]byte, error) {
		s, err := word()
		if err != nil {
			return nil, err
		}
		return cbor.Marshal(s)
	})
	if err == nil {
		err = cbor.UnmarshalKept(b, &s)
	}
	return s, err
}

// kept is nil for what is not kept. What the disk has damaged is made again, from the same events.
func (p *Printer) kept(name string) (b []byte, err error) {
	b, err = lifecycle.View(p.Store, func(t *store.Tx) ([]byte, error) { return t.Prints().Get(name) })
	return b, ledger.UnlessDamaged(err)
}

// once returns the bytes that are kept under a name, and makes them if there are none. Of two who make them at once,
// both get those of the first. A crash before the commit leaves nothing, and nobody has seen the sheet.
func (p *Printer) once(ctx context.Context, name string, create func() ([]byte, error)) ([]byte, error) {
	b, err := p.kept(name)
	if b != nil || err != nil {
		return b, err
	}
	if b, err = create(); err != nil {
		return nil, err
	}
	first := b
	err = p.Store.Update(ctx, func(t *store.Tx) (err error) { first, err = t.Prints().Keep(name, b); return err })
	if errors.Is(err, store.ErrFull) { // the dossier was received, and its applicant must not leave without a receipt
		return b, nil
	}
	return first, err
}

// look checks that a member of staff may see a chain, records the look, and returns the chain of its dossier.
func (p *Printer) look(ctx context.Context, actor directory.Account, chain digest.Digest) (digest.Digest, error) {
	if err := p.RequireStaff(op, actor); err != nil {
		return chain, err
	}
	row, err := p.Ledger.PartRow(op, chain)
	if err != nil {
		return chain, err
	}
	if err := p.Rights.RequireSight(op, actor, row.Procedure, row.ProcVersion); err != nil {
		return chain, err
	}
	return rootOf(row), p.Looks.Record(ctx, rootOf(row), actor, p.Looks.AtDesk(ledger.LookWork))
}

func rootOf(r store.Row) digest.Digest {
	if r.Kind == store.RowChild {
		return r.Parent
	}
	return r.Chain
}
