package printing

import (
	"bytes"
	"context"
	"io"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/document/pdf"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/peer"
)

// maxFetched bounds a sheet that comes from another office, in bytes.
const maxFetched = 2 << 20

// Mine is a sheet for its applicant, from the office that answers for the dossier. A portal that holds the letter's
// event keeps what it was given. If the office is out of reach before that, the portal prints a copy.
func (p *Printer) Mine(ctx context.Context, c env.Citizen, code string, w letter.Which,
	paper layout.Paper) (File, error) {
	code, ok := dossier.NormalCode(code)
	if !ok || !w.Kind.ForApplicant() {
		return File{}, noSuchSheet()
	}
	row, err := p.Portal.OwnRow(op, c, code)
	held := err == nil
	if held && row.Root == string(p.Code) {
		return p.printMine(ctx, c, row, w, paper)
	}
	b, err := p.fetch(ctx, c, code, row, peer.Printed{Kind: string(w.Kind), N: w.N, Paper: string(paper)})
	f := File{fileName(code, w.Kind), b}
	if !held {
		return f, err
	}
	d, unknown := p.draft(row.Chain, w)
	if unknown != nil || w.N == 0 && w.Kind != letter.Receipt { // the office may have a later one than is known here
		return f, err
	}
	fetched := err == nil
	f.Bytes, err = p.once(ctx, pdfName("fetched/"+d.name, paper), func() ([]byte, error) { return b, err })
	switch {
	case fetched:
		return f, err
	case err == nil:
		return f, p.Looks.RecordApplicant(ctx, row.Chain, c)
	}
	return p.printMine(ctx, c, row, w, paper)
}

func (p *Printer) printMine(ctx context.Context, c env.Citizen, row store.Row, w letter.Which,
	paper layout.Paper) (File, error) {
	if err := p.Looks.RecordApplicant(ctx, row.Chain, c); err != nil {
		return File{}, err
	}
	return p.printOwn(ctx, row.Chain, w, paper)
}

// printOwn prints a letter for a portal.
func (p *Printer) printOwn(ctx context.Context, root digest.Digest, w letter.Which, paper layout.Paper) (File, error) {
	d, err := p.draft(root, w)
	if err != nil {
		return File{}, err
	}
	if d.toFormer || w.Kind == letter.Reject && p.Portal.RefuseUntold(root) != nil {
		return File{}, noSuchSheet()
	}
	return printDraft(ctx, p, d.forPortal(), paper)
}

// forPortal leaves the secret out where an account reads the letter. Its agents read it too, and the secret would
// give them more than their mandates do.
func (d draft) forPortal() draft {
	if d.inAccount && !d.secretOf.IsZero() {
		d.name += "/portal"
		d.secretOf = digest.Digest{}
	}
	return d
}

// fetch asks the office that answers for a dossier. The row is zero where this node has none.
func (p *Printer) fetch(ctx context.Context, c env.Citizen, code string, row store.Row,
	which peer.Printed) ([]byte, error) {
	root, _, _, err := p.Portal.WhereIs(ctx, c, code, row, !row.Chain.IsZero())
	if err != nil {
		return nil, err
	}
	q := peer.Question{Version: 1, Kind: peer.AskPrinted, Code: code, Printed: which}
	info, body, err := p.Asker.FileFrom(ctx, c, root, q)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	b, err := io.ReadAll(io.LimitReader(body, maxFetched))
	if err != nil || int64(len(b)) != info.Size || !pdf.Is(b) {
		return nil, directory.Errorf(op, directory.NoLeader, "the sheet broke off on its way here; try again")
	}
	return b, nil
}

// Serve answers a portal that asks for an applicant. The caller has checked for whom, and recorded the look.
func (p *Printer) Serve(ctx context.Context, root digest.Digest, q peer.Printed) (peer.File, io.ReadCloser, error) {
	w := letter.Which{Kind: letter.Kind(q.Kind), N: q.N}
	paper, ok := layout.ParsePaper(q.Paper)
	if !ok || !w.Kind.ForApplicant() {
		return peer.File{}, nil, noSuchSheet()
	}
	f, err := p.printOwn(ctx, root, w, paper)
	if err != nil {
		return peer.File{}, nil, err
	}
	info := peer.File{Name: f.Name, MediaType: blob.PDF, Size: int64(len(f.Bytes))}
	return info, io.NopCloser(bytes.NewReader(f.Bytes)), nil
}

// Words returns a letter as a portal prints it, and the name of its file. The caller checks who may see it.
func (p *Printer) Words(ctx context.Context, root digest.Digest, w letter.Which) (layout.Sheet, string, error) {
	d, err := p.draft(root, w)
	if err != nil {
		return layout.Sheet{}, "", err
	}

	d = d.forPortal()
	s, err := p.worded(ctx, d.name, p.wording(d))
	return s, fileName(d.values["code"], d.kind), err
}
