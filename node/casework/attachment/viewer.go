package attachment

import (
	"cmp"
	"context"
	"io"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/store/blob"
)

// Viewer shows staff the pages of papers and results. Every call checks the actor's right and records the look.
type Viewer struct {
	Desk interface {
		Attachment(ctx context.Context, actor directory.Account, chain, blob digest.Digest) (dossier.Attachment, error)
	}
	Mender interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
	// Heavy is the node's pool. Without one, the viewer uses its own.
	Heavy *workpool.Pool
	// Trays share their pictures with the viewer, so that a scan is decoded once. It may be nil.
	Trays *Trays

	once  sync.Once
	pool  *workpool.Pool
	pages *pageCache
}

func (v *Viewer) decoder() decoder {
	v.once.Do(func() { v.pool, v.pages = cmp.Or(v.Heavy, new(workpool.Pool)), &cmp.Or(v.Trays, new(Trays)).pages })
	return decoder{open: v.Mender.OpenWhole, pool: v.pool, pageCache: v.pages}
}

// Sight is a page of a file. What cannot be made of the file is zero.
type Sight struct {
	Pages      int
	JPEG       []byte
	Paragraphs []string // of a word processor's file
}

// Look draws a page.
func (v *Viewer) Look(
	ctx context.Context, actor directory.Account, chain, file digest.Digest, how Drawing,
) (out Sight, err error) {
	a, err := v.Desk.Attachment(ctx, actor, chain, file)
	if err != nil {
		return out, err
	}
	if a.MediaType != blob.DOCX && a.MediaType != blob.ODT || how.Side == Thumbnail {
		d, err := v.decoder().drawSealed(ctx, a, how)
		return Sight{Pages: d.pages, JPEG: d.jpeg}, err
	}
	err = v.decoder().with(ctx, a, func(t *workpool.Turn, b []byte) error {
		if t.Large() == nil {
			out.Paragraphs, _ = scan.Paragraphs(b)
		}
		return nil
	})
	return out, err
}

// Turned returns a copy of a PDF for the screen, with all pages turned clockwise; nil where none can be made.
func (v *Viewer) Turned(
	ctx context.Context, actor directory.Account, chain, file digest.Digest, turns int,
) (out []byte, err error) {
	a, err := v.Desk.Attachment(ctx, actor, chain, file)
	if err != nil {
		return nil, err
	}
	err = v.decoder().with(ctx, a, func(t *workpool.Turn, b []byte) error {
		out = turned(budgetOf(t), b, turns)
		return nil
	})
	return out, err
}

func turned(budget *scan.Budget, file []byte, turns int) []byte {
	doc, err := budget.Open(file)
	if err != nil || !doc.IsPDF() {
		return nil
	}
	b := pdf.NewBinder()
	for page := range doc.Pages() {
		if doc.Bind(b, page, turns) != nil {
			return nil
		}
	}
	return b.Bytes()
}
