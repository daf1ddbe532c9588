package attachment

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/workpool"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/store/blob"
)

// trayBytes bounds the files of a tray.
const trayBytes = 5 * MaxFile

// photoSide bounds a phone's picture, in pixels. It is packed anew, since it travels over slow lines. A larger one is
// halved, and that must leave A4 at 200 dpi.
const photoSide = 4700

// AddFile checks the pages of a file and puts them last. Of a file that is in the tray, only the removed pages are
// added again. It returns the file's pages, or an error of package scan or blob.
func (t *Tray) AddFile(ctx context.Context, r io.Reader) ([]Page, error) {
	return t.add(ctx, r, &source{way: dossier.FromFile})
}

// Waiting lists the files of the scanner's folder that are not in the tray, or have lost a written page there.
func (t *Tray) Waiting() ([]Found, error) {
	files, err := t.room.Folder.List()
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(files, func(f Found) bool {
		return slices.ContainsFunc(t.pages, func(p Page) bool { return p.from.found.ID == f.ID && !p.from.lacksWriting() })
	}), err
}

// AddFound is AddFile for a file of the scanner's folder.
func (t *Tray) AddFound(ctx context.Context, id digest.Digest) ([]Page, error) {
	f, err := t.room.Folder.find(id)
	if err != nil {
		return nil, err
	}
	b, err := t.room.Folder.read(f)
	if err != nil {
		return nil, err
	}
	return t.add(ctx, bytes.NewReader(b), &source{way: dossier.FromScanner, found: f})
}

// DrawFound returns a thumbnail of the first page of a file of the scanner's folder, nil where there is none.
func (t *Tray) DrawFound(ctx context.Context, id digest.Digest) []byte {
	f, err := t.room.Folder.find(id)
	if err != nil {
		return nil
	}
	open := func() (io.ReadCloser, error) { return os.OpenInRoot(t.room.Folder.Path, f.Name) }
	d, _ := t.room.decoder().draw(ctx, id, Drawing{Side: Thumbnail}, input{size: f.Size, open: open})
	return d.jpeg
}

func (t *Tray) add(ctx context.Context, r io.Reader, s *source) (pages []Page, err error) {
	if s.sealed, err = t.room.Blobs.Put(ctx, r, MaxFile); err != nil {
		return nil, err
	}
	s.sent = s.sealed.Plain
	sent := s.sealed.Blob
	defer func() { // only at the end, so that nobody erases a file that is being checked
		t.mu.Lock()
		defer t.mu.Unlock()
		t.files = append(t.files, slices.Compact([]digest.Digest{sent, s.sealed.Blob})...)
	}()
	if s.way == dossier.FromPhone && s.sealed.MediaType == blob.JPEG {
		if err := t.room.repack(ctx, s); err != nil {
			return nil, err
		}
	}
	err = t.room.decoder().with(ctx, s.sealed, func(turn *workpool.Turn, b []byte) (err error) {
		pages, err = t.room.check(turn, s, b, pages)
		return err
	})
	if err != nil {
		return nil, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	size := s.sealed.Size
	for other := range sourcesOf(t.pages) {
		if size += other.sealed.Size; other.sent == s.sent {
			if err := t.putBack(other); err != nil {
				return nil, err
			}
			return slices.DeleteFunc(slices.Clone(t.pages), func(p Page) bool { return p.from != other }), nil
		}
	}
	if len(t.pages)+len(pages) > dossier.MaxScanPages || size > trayBytes {
		return nil, ErrFull
	}
	t.pages = append(t.pages, pages...)
	return pages, nil
}

// check counts and judges the pages of a file. A job that turns out to be large begins again: it goes on behind the
// pages that it has returned.
func (ts *Trays) check(t *workpool.Turn, s *source, b []byte, pages []Page) ([]Page, error) {
	doc, err := budgetOf(t).Open(b)
	switch {
	case errors.Is(err, scan.ErrKind):
		return nil, errors.Join(err, blob.WhyRefused(b))
	case err != nil:
		return nil, err
	case doc.Pages() > dossier.MaxScanPages:
		return nil, ErrFull
	}
	s.pages, s.signed = doc.Pages(), doc.IsPDF() && bytes.Contains(b, []byte(pdf.SignatureMark))
	s.onlyWhole = doc.OnlyWhole()
	for len(pages) < s.pages {
		next := checkNext(doc, len(pages))
		paused := t.Pause()
		for _, c := range next {
			if err := cmp.Or(c.err, paused); err != nil {
				return pages, err
			}
			i := len(pages)
			ts.decoder().remember(drawn{s.sealed.Blob, Drawing{Page: i, Side: Thumbnail}, c.thumbnail, s.pages})
			id := fmt.Sprintf("%x-%d", s.sealed.Blob[:6], i)
			_, work := doc.Work(i)
			pages = append(pages, Page{ID: id, Flaw: c.flaw, from: s, index: i, work: work})
		}
	}
	return pages, nil
}

type checked struct {
	flaw      scan.Flaw
	thumbnail []byte
	err       error
}

// checkNext checks a page. After a small one it also checks the next, and if that is small too, at the same time.
func checkNext(doc *scan.Document, page int) []checked {
	first, apart := doc.Checker(page, Thumbnail)
	if !apart || page+1 == doc.Pages() {
		return []checked{run(first)}
	}
	second, apart := doc.Checker(page+1, Thumbnail)
	if !apart {
		return []checked{run(first), run(second)}
	}
	pair := make([]checked, 2)
	workpool.Both(func() { pair[0] = run(first) }, func() { pair[1] = run(second) })
	return pair
}

func run(check func() (scan.Flaw, []byte, error)) (c checked) {
	c.flaw, c.thumbnail, c.err = check()
	return c
}

// repack puts a smaller file in the place of a phone's photo, if it can make one.
func (ts *Trays) repack(ctx context.Context, s *source) error {
	return ts.decoder().with(ctx, s.sealed, func(t *workpool.Turn, photo []byte) error {
		doc, err := budgetOf(t).Open(photo)
		if err = cmp.Or(err, t.Large()); err != nil { // the copy takes more memory than the photo
			return err
		}
		smaller, err := doc.Draw(0, 0, photoSide)
		if errors.Is(err, scan.ErrNotPicture) {
			return nil
		}
		if err == nil && len(smaller) < len(photo) {
			s.sealed, err = ts.Blobs.Put(ctx, bytes.NewReader(smaller), MaxFile)
		}
		return err
	})
}
