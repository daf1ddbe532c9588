package attachment

import (
	"bytes"
	"context"
	"io"

	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// previewSide is the longest side of a preview, in pixels. It makes a JPEG of some 4 KB, for a phone on a slow line.
const previewSide = 160

// Preview draws the first page of a file very small. Unlike [Viewer.Look], it leaves it to the caller to check who
// may see the file, and to record the look.
func (v *Viewer) Preview(ctx context.Context, a dossier.Attachment) (Sight, error) {
	d, err := v.decoder().drawSealed(ctx, a, Drawing{Side: previewSide})
	return Sight{Pages: d.pages, JPEG: d.jpeg}, err
}

// PreviewBytes is [Viewer.Preview] for a file that is not stored here.
func (v *Viewer) PreviewBytes(ctx context.Context, file []byte) (Sight, error) {
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(file)), nil }
	in := input{size: int64(len(file)), open: open}
	d, err := v.decoder().draw(ctx, digest.Of(file), Drawing{Side: previewSide}, in)
	return Sight{Pages: d.pages, JPEG: d.jpeg}, err
}
