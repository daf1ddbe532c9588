package attachment

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Paper is what an officer says of pages in a tray.
type Paper struct {
	dossier.Particulars
	Requirement string
	Pages       []string // their IDs
	KeepFlawed  bool     // the officer has looked at the pages that were named
	// Sign signs the PDF before [Tray.Save] stores it. It is nil for a paper that is saved unsigned.
	Sign func(ctx context.Context, file []byte) ([]byte, error)
}

// Saved tells whether a form has had its effect.
func (t *Tray) Saved(token string) (bool, error) {
	_, given, err := t.room.Ledger.AnswerTo(ledger.ActToken(action.Of(action.Scanned).Name, token))
	return given, err
}

// Save makes one PDF of pages, in the order of the tray, and adds it to the dossier. The other pages stay for the next
// paper. The same token has no second effect.
func (t *Tray) Save(ctx context.Context, actor directory.Account, p Paper, token string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if saved, err := t.Saved(token); err != nil || saved {
		return err
	}
	pages, err := t.chosen(p.Pages)
	if err != nil {
		return err
	}
	in, err := t.scanned(ctx, pages, p)
	if err != nil {
		return err
	}
	if err := t.room.Acts.AddScan(ctx, actor, t.chain, in, token); err != nil {
		return err
	}
	// A crash here leaves the file in the scanner's folder. The dossier does not take the same PDF twice.
	t.pages, t.typed = slices.DeleteFunc(t.pages, func(x Page) bool { return slices.Contains(pages, x) }), nil
	for s, n := range sourcesOf(pages) {
		s.saved += n
		t.tidy(s)
	}
	return nil
}

func (t *Tray) scanned(ctx context.Context, pages []Page, p Paper) (in dossier.Scanned, err error) {
	in = dossier.Scanned{
		Paper: p.Particulars, Source: pages[0].from.way, Pages: len(pages), File: pages[0].from.sealed,
	}
	whole := isWholePDF(pages)
	for s := range sourcesOf(pages) {
		if s.signed && !whole {
			return in, ErrSigned
		}
		if s.onlyWhole && !whole {
			return in, scan.ErrOnlyWhole
		}
	}
	if in.Flawed, err = t.judge(pages, p.KeepFlawed); err != nil {
		return in, err
	}
	if !whole || p.Sign != nil {
		in.File, err = t.room.store(ctx, pages, p)
	}
	in.File.Name, in.File.Requirement = fileName(p.Particulars), p.Requirement
	return in, err
}

// store makes the file of a paper, and signs it if that is asked.
func (ts *Trays) store(ctx context.Context, pages []Page, p Paper) (_ dossier.Attachment, err error) {
	var file []byte
	if isWholePDF(pages) {
		err = ts.decoder().with(ctx, pages[0].from.sealed, func(_ *workpool.Turn, b []byte) error { file = b; return nil })
	} else {
		file, err = ts.bind(ctx, pages)
	}
	if err == nil && p.Sign != nil {
		file, err = p.Sign(ctx, file)
	}
	if err != nil {
		return dossier.Attachment{}, err
	}
	made, err := ts.Blobs.Put(ctx, bytes.NewReader(file), MaxFile)
	if err == nil && p.Sign == nil { // a signature leaves a mark
		ts.handOnThumbnails(pages, made.Blob)
	}
	return made, err
}

// handOnThumbnails gives a PDF the thumbnails that its pages had in the tray.
func (ts *Trays) handOnThumbnails(pages []Page, to digest.Digest) {
	for i, p := range pages {
		if d, _ := ts.pages.recall(p.from.sealed.Blob, Drawing{p.index, p.Turns, Thumbnail}); d.jpeg != nil {
			ts.pages.remember(drawn{to, Drawing{Page: i, Side: Thumbnail}, d.jpeg, len(pages)})
		}
	}
}

// judge refuses pages whose file the scanner has changed since, and flawed ones unless they are to be kept. It returns
// the places of the flawed ones, from 1.
func (t *Tray) judge(pages []Page, keepFlawed bool) (flawed []int, _ error) {
	for s := range sourcesOf(pages) {
		if s.way == dossier.FromScanner && t.room.Folder.changed(s.found) {
			t.pages = slices.DeleteFunc(t.pages, func(x Page) bool { return x.from == s })
			return nil, ErrChanged
		}
	}
	for i, page := range pages {
		if page.Flaw.Grave() {
			flawed = append(flawed, i+1)
		}
	}
	if len(flawed) > 0 && !keepFlawed {
		return flawed, ErrFlawed
	}
	return flawed, nil
}

// isWholePDF tells whether pages are one PDF as it came. Then it is kept byte for byte.
func isWholePDF(pages []Page) bool {
	s := pages[0].from
	for i, p := range pages {
		if p.from != s || p.index != i || p.Turns != 0 {
			return false
		}
	}
	return s.sealed.MediaType == blob.PDF && len(pages) == s.pages
}

// bind makes one PDF of pages. It refuses too many pixels before it decodes any.
func (ts *Trays) bind(ctx context.Context, pages []Page) (out []byte, err error) {
	var work int64
	for _, p := range pages {
		work += p.work
	}
	if work > scan.MaxPixels {
		return nil, scan.ErrTooLarge
	}
	err = ts.Blobs.Heavy.Do(ctx, func(t *workpool.Turn) (err error) {
		var doc *scan.Document
		b, budget := pdf.NewBinder(), budgetOf(t)
		for i, p := range pages {
			if i == 0 || p.from != pages[i-1].from {
				if doc, err = ts.document(ctx, t, budget, p.from.sealed); err != nil {
					return err
				}
			}
			if err = cmp.Or(doc.Bind(b, p.index, p.Turns), t.Pause()); err != nil {
				return err
			}
			if b.Size() > MaxFile {
				return blob.ErrTooLarge
			}
		}
		out = b.Bytes()
		return nil
	})
	return out, err
}

func (ts *Trays) document(
	ctx context.Context, t *workpool.Turn, budget *scan.Budget, a dossier.Attachment,
) (*scan.Document, error) {
	r, err := ts.open(ctx, a)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	b, err := t.Read(r, a.Size)
	if err != nil {
		return nil, err
	}
	return budget.Open(b)
}

// PDF returns one page as a PDF, for a browser to show what [Tray.Draw] cannot. Of a file that is only kept
// whole, it returns all pages.
func (t *Tray) PDF(ctx context.Context, id string) (out []byte, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	pages, err := t.chosen([]string{id})
	if err != nil {
		return nil, err
	}
	if s := pages[0].from; s.onlyWhole {
		err = t.room.decoder().with(ctx, s.sealed, func(_ *workpool.Turn, b []byte) error { out = b; return nil })
		return out, err
	}
	return t.room.bind(ctx, pages)
}

// fileName names a paper by its kind and number.
func fileName(p dossier.Particulars) string {
	name := strings.TrimSpace(shorten(p.Title, 100) + " " + shorten(p.Number, 40))
	return env.FileName(strings.NewReplacer("/", "-", `\`, "-").Replace(name)+".pdf", blob.PDF)
}

// Reuse adds a paper that the office holds of the person to the tray's dossier.
func (t *Tray) Reuse(ctx context.Context, actor directory.Account, p Pick, token string) error {
	taken, err := t.room.Holdings.take(ctx, actor, t.identity, []Pick{p})
	if err != nil {
		return err
	}
	v := taken[0]
	in := dossier.Scanned{
		File: v.Sealed, Paper: v.Particulars, Source: dossier.FromDossier, Pages: v.pages, Origin: v.Code,
	}
	return t.room.Acts.AddScan(ctx, actor, t.chain, in, token)
}
