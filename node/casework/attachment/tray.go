package attachment

import (
	"context"
	"errors"
	"image"
	"maps"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/workpool"
	"motcua/node/document/scan"
	"motcua/node/dossier"
)

// Tray holds pages that are not in their dossier yet. It is safe for concurrent use.
type Tray struct {
	room     *Trays
	chain    digest.Digest
	identity string    // of the person concerned
	shown    time.Time // guarded by room.mu

	mu    sync.Mutex
	pages []Page
	typed map[string]string
	files []digest.Digest // all that it has sealed and not erased
}

// Page is a page in a tray.
type Page struct {
	ID    string // of no other page, in any tray
	Flaw  scan.Flaw
	Turns int // quarters, clockwise

	from  *source
	index int
	work  int64 // of binding it, in pixels
}

// source is a file that has brought pages.
type source struct {
	sealed    dossier.Attachment
	sent      digest.Digest // of the bytes as they came
	way       dossier.Source
	found     Found // in the scanner's folder
	link      *Link // of the phone
	pages     int
	signed    bool // a PDF with a digital signature
	onlyWhole bool // see scan.ErrOnlyWhole

	saved   int    // pages that the dossier has
	removed []Page // from the tray, unsaved
}

// lacksWriting tells whether a page that is not blank was removed.
func (s *source) lacksWriting() bool {
	return slices.ContainsFunc(s.removed, func(p Page) bool { return p.Flaw != scan.Blank })
}

// Why a tray refuses.
var (
	ErrFull    = errors.New("the tray has as many pages as it holds")
	ErrNoPages = errors.New("no page of the tray is chosen")
	ErrGone    = errors.New("a page is not in the tray any more")
	ErrFlawed  = errors.New("a page is blank, blurred or tiny")
	ErrSigned  = errors.New("a signed PDF is saved whole and by itself")
)

// Contents is a tray at one moment.
type Contents struct {
	Pages []Page
	Typed map[string]string // see Note
	Link  *Link             // nil while none is open
}

// Show returns what is in the tray, and keeps it for another hour.
func (t *Tray) Show(ctx context.Context) (Contents, error) {
	t.room.mu.Lock()
	t.shown = t.room.Now()
	link := t.room.linkOf(t)
	t.room.mu.Unlock()
	if !link.isOpen() {
		link = nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for s := range sourcesOf(t.pages) {
		if _, err := t.room.Blobs.Has(ctx, s.sealed.Blob); err != nil {
			return Contents{}, err
		}
	}
	return Contents{Pages: slices.Clone(t.pages), Typed: maps.Clone(t.typed), Link: link}, nil
}

// sourcesOf counts pages by their files.
func sourcesOf(pages []Page) map[*source]int {
	out := map[*source]int{}
	for _, p := range pages {
		out[p.from]++
	}
	return out
}

// Note keeps what the officer has typed so far, until a paper is saved.
func (t *Tray) Note(typed map[string]string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.typed = typed
}

func (t *Tray) indexOf(id string) int {
	return slices.IndexFunc(t.pages, func(p Page) bool { return p.ID == id })
}

// Turn turns a page clockwise by a quarter.
func (t *Tray) Turn(id string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if i := t.indexOf(id); i >= 0 {
		t.pages[i].Turns = (t.pages[i].Turns + 1) & 3
	}
}

// Move moves a page by so many places. Beyond either end it comes in at the other.
func (t *Tray) Move(id string, by int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if i, n := t.indexOf(id), len(t.pages); i >= 0 {
		p := t.pages[i]
		t.pages = slices.Insert(slices.Delete(t.pages, i, i+1), ((i+by)%n+n)%n, p)
	}
}

// Reverse reverses the order, for a stack that was fed from its last page.
func (t *Tray) Reverse() {
	t.mu.Lock()
	defer t.mu.Unlock()
	slices.Reverse(t.pages)
}

// Remove takes pages out of the tray.
func (t *Tray) Remove(which func(Page) bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.pages = slices.DeleteFunc(t.pages, func(p Page) bool {
		goes := which(p)
		if goes {
			p.from.removed = append(p.from.removed, p)
			t.tidy(p.from)
		}
		return goes
	})
}

// putBack returns the removed pages of a file, each before the file's next page or else last.
func (t *Tray) putBack(s *source) error {
	if len(t.pages)+len(s.removed) > dossier.MaxScanPages {
		return ErrFull
	}
	for _, p := range s.removed {
		at := slices.IndexFunc(t.pages, func(x Page) bool { return x.from == s && x.index > p.index })
		if at < 0 {
			at = len(t.pages)
		}
		t.pages = slices.Insert(t.pages, at, p)
	}
	s.removed = nil
	return nil
}

// tidy removes a file from the scanner's folder once nothing in it can be missed.
func (t *Tray) tidy(s *source) {
	done := s.saved > 0 && s.saved+len(s.removed) == s.pages && !s.lacksWriting()
	if s.way == dossier.FromScanner && done && !t.room.Folder.remove(s.found) {
		t.room.Log.Warn("a scan stays in the scanner's folder: let the node write there")
	}
}

// Draw returns a page as a JPEG, nil for one that cannot be drawn.
func (t *Tray) Draw(ctx context.Context, id string, side int) ([]byte, error) {
	t.mu.Lock()
	pages, err := t.chosen([]string{id})
	t.mu.Unlock()
	if err != nil {
		return nil, err
	}
	p := pages[0]
	d, err := t.room.decoder().drawSealed(ctx, p.from.sealed, Drawing{p.index, p.Turns, side})
	return d.jpeg, err
}

// Beneath returns the pixels of a page for reading, nil for one that is no picture: see [scan.Document.Beneath].
func (t *Tray) Beneath(ctx context.Context, id string, turns, side int) (m *image.RGBA, err error) {
	t.mu.Lock()
	pages, err := t.chosen([]string{id})
	t.mu.Unlock()
	if err != nil {
		return nil, err
	}
	err = t.room.decoder().with(ctx, pages[0].from.sealed, func(turn *workpool.Turn, b []byte) error {
		if doc, err := budgetOf(turn).Open(b); err == nil {
			m, _ = doc.Beneath(pages[0].index, turns, side)
		}
		return nil
	})
	return m, err
}

// chosen are pages in the order of the tray.
func (t *Tray) chosen(ids []string) ([]Page, error) {
	switch {
	case len(ids) == 0:
		return nil, ErrNoPages
	case slices.ContainsFunc(ids, func(id string) bool { return t.indexOf(id) < 0 }):
		return nil, ErrGone
	}
	return slices.DeleteFunc(slices.Clone(t.pages), func(p Page) bool { return !slices.Contains(ids, p.ID) }), nil
}
