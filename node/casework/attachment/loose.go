package attachment

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
)

// A loose tray gathers pages that no dossier may keep, such as those of a certified copy. Its files are erased as soon
// as they have served, and do not wait for a sweep.

// ErrNotPaper refuses, in a loose tray, a PDF that is signed or protected. It is no picture of a paper.
var ErrNotPaper = errors.New("a signed or protected PDF is no scan of a document")

// OpenLoose returns an officer's loose tray for a dossier. The caller has checked the officer's right.
func (ts *Trays) OpenLoose(officer directory.AccountID, chain digest.Digest) *Tray {
	return ts.tray(trayKey{officer: officer, chain: chain, loose: true}, "")
}

// Scan is the PDF that was made of pages of a loose tray.
type Scan struct {
	File  dossier.Attachment
	Pages int
}

// HandOver binds pages of a loose tray into one PDF of at most maxBytes, and gives it to keep, which must hold the
// file in the store. The other pages stay for the next paper.
func (t *Tray) HandOver(ctx context.Context, p Paper, maxBytes int64, keep func(Scan) error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	pages, err := t.chosen(p.Pages)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(pages, func(x Page) bool { return x.from.signed || x.from.onlyWhole }) {
		return ErrNotPaper
	}
	if _, err := t.judge(pages, p.KeepFlawed); err != nil {
		return err
	}
	bound, err := t.room.bind(ctx, pages)
	if err != nil {
		return err
	}
	file, err := t.room.Blobs.Put(ctx, bytes.NewReader(bound), maxBytes)
	if err != nil {
		return err
	}
	t.clearFolder(pages)
	// A crash here leaves sealed files whose keys are gone, and the officer scans again.
	if err := keep(Scan{file, len(pages)}); err != nil {
		t.room.Erase(ctx, file.Blob)
		return err
	}
	t.pages, t.typed = slices.DeleteFunc(t.pages, func(x Page) bool { return slices.Contains(pages, x) }), nil
	t.eraseUnused(ctx)
	return nil
}

// clearFolder removes the files of pages from the scanner's folder, where they lie unsealed.
func (t *Tray) clearFolder(pages []Page) {
	for s := range sourcesOf(pages) {
		if s.way == dossier.FromScanner && !t.room.Folder.remove(s.found) {
			t.room.Log.Warn("a scan stays in the scanner's folder: let the node write there")
		}
	}
}

// eraseUnused erases the files that the tray has taken, and of which it has no page.
func (t *Tray) eraseUnused(ctx context.Context) {
	t.files = slices.DeleteFunc(t.files, func(file digest.Digest) bool {
		unused := !slices.ContainsFunc(t.pages, func(p Page) bool { return p.from.sealed.Blob == file })
		if unused {
			t.room.Erase(ctx, file)
		}
		return unused
	})
}

// EraseLoose ends the loose trays of a dossier, with their files and the links of their phones.
func (ts *Trays) EraseLoose(ctx context.Context, chain digest.Digest) {
	var ended []*Tray
	ts.mu.Lock()
	for key, t := range ts.trays {
		if key.loose && key.chain == chain {
			ended = append(ended, t)
			delete(ts.trays, key)
		}
	}
	ts.mu.Unlock()
	for _, t := range ended {
		t.CloseLink()
		t.mu.Lock()
		t.clearFolder(t.pages)
		t.pages = nil
		t.eraseUnused(ctx)
		t.mu.Unlock()
	}
}

// Erase removes a sealed file that nothing holds, and the pictures of its pages. Where that fails, a sweep removes it.
func (ts *Trays) Erase(ctx context.Context, file digest.Digest) {
	ts.pages.forget(file)
	if err := ts.Blobs.Remove(context.WithoutCancel(ctx), file); err != nil {
		ts.Log.Warn("a scan is left to the next sweep", "err", err)
	}
}

// DrawScan returns a page of what was handed over as a JPEG, nil for one that cannot be drawn.
func (ts *Trays) DrawScan(ctx context.Context, file dossier.Attachment, how Drawing) ([]byte, error) {
	d, err := ts.decoder().drawSealed(ctx, file, how)
	return d.jpeg, err
}
