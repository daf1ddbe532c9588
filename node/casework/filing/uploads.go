package filing

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Uploads takes the papers of drafts in pieces, and joins pictures.
type Uploads struct {
	*env.Env
	Drafts Drafts
	Attach func(ctx context.Context, c env.Citizen, id, requirement string, u blob.Upload) error
}

// Transfer is a file that comes in pieces. They are kept with the draft, for one file at a time.
type Transfer struct {
	Draft, Slot, Name string
	Key               string // the same whenever this file is chosen
	Size              int64  // bytes
}

// The bounds of a piece, in bytes. The last may be smaller.
const (
	MinPiece = 32 << 10
	MaxPiece = 2 << 20
)

func (tr Transfer) arrived(d ledger.Draft) (pieces []dossier.Attachment, size int64) {
	for _, p := range d.Pieces {
		if p.Name == tr.Key {
			pieces, size = append(pieces, p), size+p.Size
		}
	}
	return pieces, size
}

// Put adds the piece that begins at an offset, and returns how many bytes of the file are here. Any other piece
// changes nothing.
func (u *Uploads) Put(ctx context.Context, c env.Citizen, tr Transfer, at int64, r io.Reader) (int64, error) {
	d, err := u.Drafts.Load(c, tr.Draft)
	if err == nil && tr.Size > ledger.MaxPaper {
		err = blob.ErrTooLarge
	}
	_, have := tr.arrived(d)
	if err != nil || at != have || have == tr.Size {
		return have, err
	}
	piece, err := u.Blobs.Put(ctx, r, MaxPiece)
	if err != nil {
		return have, err
	}
	if left := tr.Size - at; piece.Size > left || piece.Size < min(left, MinPiece) {
		return have, directory.Errorf("upload", directory.Invalid, "a piece is too short, or ends behind its file")
	}
	piece.Name, piece.MediaType = tr.Key, ""
	err = u.Drafts.Edit(ctx, c, tr.Draft, func(d *ledger.Draft) error {
		if d.Pieces, have = tr.arrived(*d); have == at {
			d.Pieces, have = append(d.Pieces, piece), have+piece.Size
		}
		return nil
	})
	return have, err
}

// Finish makes a paper of the pieces. They are dropped even if it is refused, but stay if the node is busy.
func (u *Uploads) Finish(ctx context.Context, c env.Citizen, tr Transfer) error {
	ctx = context.WithoutCancel(ctx) // all is here: a line that is cut at this moment costs nothing
	d, err := u.Drafts.Load(c, tr.Draft)
	pieces, have := tr.arrived(d)
	if err != nil || have != tr.Size {
		return errors.Join(err, directory.Errorf("upload", directory.Conflict, "pieces of the file are missing"))
	}
	r, w := io.Pipe()
	var writing sync.WaitGroup
	writing.Go(func() { w.CloseWithError(u.write(ctx, w, pieces...)) })
	err = u.Attach(ctx, c, tr.Draft, tr.Slot, blob.Upload{Name: tr.Name, Body: r})
	r.Close()
	writing.Wait()
	if errors.Is(err, workpool.ErrBusy) {
		return err
	}
	return errors.Join(err, u.Drafts.Edit(ctx, c, tr.Draft, func(d *ledger.Draft) error { d.Pieces = nil; return nil }))
}

func (u *Uploads) write(ctx context.Context, w io.Writer, files ...dossier.Attachment) error {
	for _, f := range files {
		r, err := u.Blobs.Open(ctx, f.Blob, f.Key)
		if err != nil {
			return err
		}
		_, err = io.Copy(w, r)
		if err = errors.Join(err, r.Close()); err != nil {
			return err
		}
	}
	return nil
}

// Join makes one PDF of the pictures of a paper, if it has several, in the order in which they came. After an error
// they are as they were.
func (u *Uploads) Join(ctx context.Context, c env.Citizen, id, slot, name string) error {
	d, err := u.Drafts.Load(c, id)
	pictures := slices.DeleteFunc(d.Papers, func(f dossier.Attachment) bool {
		reused := slices.ContainsFunc(d.Reused, func(r dossier.Reused) bool { return r.Blob == f.Blob })
		return reused || f.Requirement != slot || f.MediaType != blob.JPEG && f.MediaType != blob.PNG
	})
	if err != nil || len(pictures) < 2 {
		return err
	}
	var joined dossier.Attachment
	err = u.Blobs.Heavy.Do(ctx, func(t *workpool.Turn) error {
		j := joiner{u.Blobs, t, &scan.Budget{Pixels: joinPixels, Meter: t}}
		b, err := j.join(ctx, pictures)
		if err == nil {
			joined, err = seal(ctx, u.Env, bytes.NewReader(b), dossier.Attachment{Name: name, Requirement: slot})
		}
		return err
	})
	if err != nil {
		return err
	}
	return u.Drafts.Edit(ctx, c, id, func(d *ledger.Draft) error {
		if rest := ledger.Without(d.Papers, pictures); len(rest)+len(pictures) == len(d.Papers) {
			d.Papers = append(rest, joined) // else another tab has removed or joined them
		}
		return nil
	})
}
