package filing

import (
	"cmp"
	"context"
	"errors"

	"motcua/node/base/workpool"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
)

const (
	// joinPixels bounds what is decoded for one paper: 20 photos of 12 megapixels.
	joinPixels = 250_000_000
	// smallerSide is the long side of pictures that are too large together, in pixels: A4 at 200 dpi.
	smallerSide = 2340
	// maxJoined bounds the pages of the PDF, in bytes. The rest of a paper is for their list.
	maxJoined = ledger.MaxPaper - 64<<10
)

// joiner is a job of the pool that makes one PDF of pictures.
type joiner struct {
	blobs  *blob.Store
	turn   *workpool.Turn
	budget *scan.Budget
}

// join binds the pictures as they are, and smaller where that is too large. Before each try it tells from their
// headers whether the budget allows it.
func (j joiner) join(ctx context.Context, pictures []dossier.Attachment) ([]byte, error) {
	var toDraw, toBind int64
	err := j.each(ctx, pictures, func(page *scan.Document) error {
		draw, bind := page.Work(0)
		toDraw, toBind = toDraw+draw, toBind+bind
		return nil
	})
	if err != nil {
		return nil, err
	}
	b, err := j.bind(ctx, pictures, toBind, false)
	if errors.Is(err, blob.ErrTooLarge) {
		return j.bind(ctx, pictures, toDraw, true)
	}
	return b, err
}

func (j joiner) bind(ctx context.Context, pictures []dossier.Attachment, pixels int64, smaller bool) ([]byte, error) {
	if pixels > j.budget.Pixels {
		return nil, scan.ErrTooLarge
	}
	out := pdf.NewBinder()
	err := j.each(ctx, pictures, func(page *scan.Document) (err error) {
		if smaller {
			page, err = reduced(page)
		}
		if err == nil {
			err = page.Bind(out, 0, 0)
		}
		if err == nil && out.Size() > maxJoined {
			err = blob.ErrTooLarge
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

// each has one picture in memory at a time, and lets other jobs go first between two.
func (j joiner) each(ctx context.Context, pictures []dossier.Attachment, do func(*scan.Document) error) error {
	for _, f := range pictures {
		page, err := j.open(ctx, f)
		if err != nil {
			return err
		}
		if err := cmp.Or(do(page), j.turn.Pause()); err != nil {
			return err
		}
	}
	return nil
}

func (j joiner) open(ctx context.Context, f dossier.Attachment) (*scan.Document, error) {
	r, err := j.blobs.Open(ctx, f.Blob, f.Key)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	b, err := j.turn.Read(r, f.Size)
	if err != nil {
		return nil, err
	}
	return j.budget.Open(b)
}

func reduced(page *scan.Document) (*scan.Document, error) {
	b, err := page.Draw(0, 0, smallerSide)
	if err != nil {
		return nil, err
	}
	return scan.Open(b)
}
