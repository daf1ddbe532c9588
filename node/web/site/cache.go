package site

import (
	"net/http"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/web/ui"
)

// stamp is the state from which [Host.Shared] pages are rendered. A cached page is served only under its own stamp, so
// no feature has to invalidate anything: each edition, each commit and each minute ends all pages.
type stamp struct {
	minute   time.Time
	edition  uint64
	revision uint64       // of the store
	ownRates *tariff.Rate // the first of them; they follow their commit a moment later, as another slice
	fresh    ui.Fresh
}

func (h *Host) stamp() stamp {
	s := stamp{
		minute: h.Office.Now().Truncate(time.Minute), edition: h.Edition.Number(), revision: h.Office.Store.Revision(),
		fresh: h.framer.freshness(h.log),
	}
	if own := h.Office.Routes.Tariffs(directory.DateOf(s.minute)).Own; len(own) > 0 {
		s.ownRates = &own[0]
	}
	return s
}

// maxCachedBytes bounds the cache. It is room for about 800 pages.
const maxCachedBytes = 4 << 20

// pageCache holds the compressed pages of one stamp. When it is full, further pages are rendered for each visit: none
// pushes another out. It is safe for concurrent use.
type pageCache struct {
	current func() stamp

	mu     sync.RWMutex
	stamp  stamp
	pages  map[pageKey]*sharedPage
	bytes  int
	expiry *time.Timer // frees the memory after the last visitor
}

type pageKey struct {
	path   string
	secure bool // the headers differ over TLS
}

func keyOf(r *http.Request) pageKey { return pageKey{r.URL.Path, r.TLS != nil} }

// serve answers a request with a cached page, and reports whether there was a valid one.
func (pc *pageCache) serve(w http.ResponseWriter, r *http.Request) bool {
	pc.mu.RLock()
	page := pc.pages[keyOf(r)]
	pc.mu.RUnlock()

	if page == nil || !page.isValid(pc.current()) {
		return false
	}
	page.write(w, r)
	return true
}

// put caches a page, unless something has changed while it was rendered.
func (pc *pageCache) put(key pageKey, page *sharedPage) {
	if !page.reusable || page.stamp != pc.current() {
		return
	}

	pc.mu.Lock()
	defer pc.mu.Unlock()

	if pc.pages == nil || pc.stamp != page.stamp {
		pc.begin(page.stamp)
	}
	bytes := pc.bytes + page.size()
	if old := pc.pages[key]; old != nil {
		bytes -= old.size()
	}
	if bytes <= maxCachedBytes {
		key.path = strings.Clone(key.path) // it is a part of the whole request line
		pc.pages[key] = page
		pc.bytes = bytes
	}
}

// begin empties the cache for another stamp. The caller holds the lock.
func (pc *pageCache) begin(s stamp) {
	pc.stamp, pc.pages, pc.bytes = s, map[pageKey]*sharedPage{}, 0
	if pc.expiry != nil {
		pc.expiry.Stop()
	}

	pc.expiry = time.AfterFunc(time.Minute, func() {
		pc.mu.Lock()
		defer pc.mu.Unlock()
		pc.pages = nil
	})
}
