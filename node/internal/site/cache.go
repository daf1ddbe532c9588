package site

import (
	"reflect"
	"sync"
	"time"

	"motcua/node/internal/ui"
	"motcua/node/text"
)

// PageCache holds rendered and compressed pages for visitors who are not signed in. A page is reused only if its
// frame and data are the same, so the cache needs no invalidation. Pages show times to the minute, and are cached for
// that minute.
type PageCache struct {
	mu     sync.Mutex
	minute time.Time
	all    map[pageAddress]*cachedPage
}

// maxCachedPages bounds the pages of one minute. Each takes about 8 KB.
const maxCachedPages = 1024

type pageAddress struct {
	lang text.Lang
	path string
}

type cachedPage struct {
	frame ui.Frame
	page  ui.Page
	body  []byte
}

// Page returns the cached bytes of a page, or calls finish to make them. The caller must not change them.
func (pc *PageCache) Page(f ui.Frame, p ui.Page, finish func() ([]byte, error)) ([]byte, error) {
	f.Now, f.Fresh.Synced = f.Now.Truncate(time.Minute), f.Fresh.Synced.Truncate(time.Minute)
	at := pageAddress{f.Lang, f.Path}
	if old := pc.get(at); old != nil && reflect.DeepEqual(&old.frame, &f) && reflect.DeepEqual(old.page, p) {
		return old.body, nil
	}
	body, err := finish()
	if err == nil {
		pc.put(at, &cachedPage{f, p, body})
	}
	return body, err
}

func (pc *PageCache) get(at pageAddress) *cachedPage {
	pc.mu.Lock()
	defer pc.mu.Unlock()
	return pc.all[at]
}

func (pc *PageCache) put(at pageAddress, p *cachedPage) {
	pc.mu.Lock()
	defer pc.mu.Unlock()
	if !pc.minute.Equal(p.frame.Now) || len(pc.all) >= maxCachedPages {
		pc.minute, pc.all = p.frame.Now, map[pageAddress]*cachedPage{}
	}
	pc.all[at] = p
}
