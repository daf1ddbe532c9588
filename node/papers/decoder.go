package papers

import (
	"context"
	"io"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/internal/heavy"
	"motcua/node/scan"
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
	pool *heavy.Pool
	*pageCache
}

// pageCache remembers the pages that were drawn last, because no browser may keep them.
type pageCache struct {
	mu     sync.Mutex
	recent []drawn // oldest first
}

type drawn struct {
	blob digest.Digest
	Drawing
	jpeg  []byte // nil for a page that cannot be drawn
	pages int    // of the file; 0 for one that cannot be read
}

// The bounds of a pageCache.
const (
	recentBytes = 6 << 20
	recentCount = 512
)

// input is a file that can be opened again and again.
type input struct {
	size int64
	open func() (io.ReadCloser, error)
}

func (d decoder) sealed(ctx context.Context, a dossier.Attachment) input {
	size := min(a.Size, MaxFile) // a larger one is cut short, and so not decoded
	return input{size, func() (io.ReadCloser, error) { return d.open(ctx, a) }}
}

// with runs a job on the bytes of a file: see [heavy.Pool.Read].
func (d decoder) with(ctx context.Context, a dossier.Attachment, work func(*heavy.Turn, []byte) error) error {
	in := d.sealed(ctx, a)
	return d.pool.Read(ctx, in.size, in.open, work)
}

// budgetOf is the budget of a job on one file, or for one PDF.
func budgetOf(t *heavy.Turn) *scan.Budget { return &scan.Budget{Pixels: scan.MaxPixels, Meter: t} }

func (d decoder) drawSealed(ctx context.Context, a dossier.Attachment, how Drawing) (drawn, error) {
	return d.draw(ctx, a.Blob, how, d.sealed(ctx, a))
}

// draw fails only where the file, or a turn in the pool, cannot be had.
func (d decoder) draw(ctx context.Context, id digest.Digest, how Drawing, in input) (drawn, error) {
	out, ok := d.recall(id, how)
	if ok {
		return out, nil
	}
	err := d.pool.Read(ctx, in.size, in.open, func(t *heavy.Turn, b []byte) error {
		if doc, err := budgetOf(t).Open(b); err == nil {
			if out.pages = doc.Pages(); how.Page >= 0 && how.Page < out.pages {
				out.jpeg, _ = doc.Show(how.Page, how.Turns, how.Side)
			}
		}
		return nil
	})
	if err == nil {
		d.remember(out)
	}
	return out, err
}

func (c *pageCache) recall(id digest.Digest, how Drawing) (drawn, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := slices.IndexFunc(c.recent, func(x drawn) bool { return x.blob == id && x.Drawing == how })
	if i < 0 {
		return drawn{blob: id, Drawing: how}, false
	}
	found := c.recent[i]
	c.recent = append(slices.Delete(c.recent, i, i+1), found)
	return found, true
}

func (c *pageCache) forget(id digest.Digest) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.recent = slices.DeleteFunc(c.recent, func(x drawn) bool { return x.blob == id })
}

func (c *pageCache) remember(x drawn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.recent = append(c.recent, x)
	size := 0
	for i, x := range slices.Backward(c.recent) {
		if size += cap(x.jpeg); size > recentBytes || len(c.recent)-i > recentCount {
			c.recent = slices.Delete(c.recent, 0, i+1)
			return
		}
	}
}
