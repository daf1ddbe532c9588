package textlayer

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/casework/attachment"
	"motcua/node/document/ocr"
	"motcua/node/document/ocr/extract"
)

// trayPages are the pages of trays that were asked for, read or not.
type trayPages struct {
	mu    sync.Mutex
	pages map[trayKey]*trayPage
}

type trayKey struct {
	id    string
	turns int
}

type trayPage struct {
	reading
	done  bool
	tray  *attachment.Tray
	place int // in its tray
	asked time.Time
}

// The bounds of trayPages. A page takes some 50 KB.
const (
	trayLife     = time.Hour
	maxTrayPages = 600
)

// InTray returns what the first pages of a tray say, as far as they are read. It has the others read soon.
func (s *Service) InTray(tray *attachment.Tray, pages []attachment.Page) (out []extract.Summary) {
	t := &s.trays
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.pages == nil {
		t.pages = map[trayKey]*trayPage{}
	}
	for i, p := range pages {
		key := trayKey{p.ID, p.Turns}
		if t.pages[key] == nil {
			t.makeRoom()
			t.pages[key] = &trayPage{tray: tray}
			s.wake.Send()
		}
		page := t.pages[key]
		if page.place, page.asked = i, s.Now(); page.done && len(out) == i {
			out = append(out, page.Summary)
		}
	}
	return out
}

// TrayPiece is the JPEG of the place of a fact on a tray's page, nil for none.
func (s *Service) TrayPiece(tray *attachment.Tray, id string, turns, fact int) []byte {
	s.trays.mu.Lock()
	defer s.trays.mu.Unlock()
	if p := s.trays.pages[trayKey{id, turns}]; p != nil && p.tray == tray && fact >= 0 && fact < len(p.Pieces) {
		return p.Pieces[fact]
	}
	return nil
}

// readInTray reads the waiting page that is nearest to the top of its tray. So a thick stack holds up no other
// officer.
func (s *Service) readInTray(ctx context.Context) (did bool, err error) {
	key, page := s.trays.next()
	if page == nil {
		return false, nil
	}
	picture, err := page.tray.Beneath(ctx, key.id, key.turns, ocr.Side)
	if err != nil && !errors.Is(err, attachment.ErrGone) && !isLost(err) {
		return false, err
	}
	gone := errors.Is(err, attachment.ErrGone)
	r, err := s.read(ctx, picture)
	s.trays.mu.Lock()
	defer s.trays.mu.Unlock()
	if page.reading, page.done = r, err == nil; gone { // it may be put back
		delete(s.trays.pages, key)
	}
	return true, err
}

func (t *trayPages) next() (key trayKey, page *trayPage) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for k, p := range t.pages {
		if !p.done && (page == nil || p.place < page.place) {
			key, page = k, p
		}
	}
	return key, page
}

func (t *trayPages) withPixels(pixels digest.Digest) (reading, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, p := range t.pages {
		if p.done && p.pixels == pixels {
			return p.reading, true
		}
	}
	return reading{}, false
}

func (t *trayPages) forget(now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	maps.DeleteFunc(t.pages, func(_ trayKey, p *trayPage) bool { return now.Sub(p.asked) >= trayLife })
}

// makeRoom drops the page that was asked for longest ago, if there are as many as may be.
func (t *trayPages) makeRoom() {
	if len(t.pages) < maxTrayPages {
		return
	}
	var oldest trayKey
	for k, p := range t.pages {
		if t.pages[oldest] == nil || p.asked.Before(t.pages[oldest].asked) {
			oldest = k
		}
	}
	delete(t.pages, oldest)
}
