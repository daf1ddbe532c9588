package attachment

import (
	"context"
	"io"

	"motcua/crypto/digest"
	"motcua/node/base/workpool"
	"motcua/node/document/scan"
	"motcua/node/dossier"
)

// MaxFile bounds a file that is scanned or looked at, and the PDF that is made, in bytes.
const MaxFile = 50 << 20

// The longest sides of the pictures of a page, in pixels.
const (
	Thumbnail = 240
	Screen    = 2400
)

// Drawing says how a page is shown.
type Drawing struct {
	Page  int // from 0
	Turns int // quarters, clockwise
	Side  int // Thumbnail or Screen
}

// decoder reads files in the pool of heavy work.
type decoder struct {
	open func(context.Context, dossier.Attachment) (io.ReadCloser, error)
	pool *workpool.Pool
	*pageCache
}

// input is a file that can be opened again and again.
type input struct {
	size    int64
	open    func() (io.ReadCloser, error)
	browsed bool // who asks for one page will ask for its neighbours
}

func (d decoder) sealed(ctx context.Context, a dossier.Attachment) input {
	size := min(a.Size, MaxFile) // a larger one is cut short, and so not decoded
	return input{size, func() (io.ReadCloser, error) { return d.open(ctx, a) }, true}
}

// with runs a job on the bytes of a file: see [workpool.Pool.Read].
func (d decoder) with(ctx context.Context, a dossier.Attachment, work func(*workpool.Turn, []byte) error) error {
	in := d.sealed(ctx, a)
	return d.pool.Read(ctx, in.size, in.open, work)
}

// budgetOf is the budget of a job on one file, or for one PDF.
func budgetOf(t *workpool.Turn) *scan.Budget { return &scan.Budget{Pixels: scan.MaxPixels, Meter: t} }

func (d decoder) drawSealed(ctx context.Context, a dossier.Attachment, how Drawing) (drawn, error) {
	return d.draw(ctx, a.Blob, how, d.sealed(ctx, a))
}

// draw fails only where the file, or a turn in the pool, cannot be had.
func (d decoder) draw(ctx context.Context, id digest.Digest, how Drawing, in input) (drawn, error) {
	out, ok := d.recall(id, how)
	if ok {
		return out, nil
	}
	err := d.pool.Read(ctx, in.size, in.open, func(t *workpool.Turn, b []byte) error {
		if out, ok = d.recall(id, how); ok { // a job before this one has drawn it
			return nil
		}
		doc, err := budgetOf(t).Open(b)
		if err != nil {
			return nil
		}
		if out.pages = doc.Pages(); how.Page < 0 || how.Page >= out.pages {
			return nil
		}
		if in.browsed && in.size <= pairedFile {
			out.jpeg = d.drawPair(doc, out)
		}
		if out.jpeg == nil {
			out.jpeg, _ = doc.Show(how.Page, how.Turns, how.Side)
		}
		if in.browsed && t.Err() == nil {
			d.readAhead(doc, out)
		}
		return nil
	})
	if err == nil {
		d.remember(out)
	}
	return out, err
}
