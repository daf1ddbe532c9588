package site

import (
	"reflect"
	"sync"
	"time"

	"motcua/node/internal/ui"
	"motcua/node/text"
)

// PageCache keeps pages rendered and compressed for visitors who are not signed in. A page is used again only if
// all that it was made of is the same, so nothing has to tell it of an edition or a cut line. Pages show times to the
// minute, and are kept for that minute.
type PageCache struct {
	mu     sync.Mutex
	minute time.Time
	all    map[pageAddress]*finishedPage
}

// maxFinished bounds the pages of one minute. Each takes about 8 KB.
const maxFinished = 1024

type pageAddress struct {
	lang text.Lang
	path string
}

type finishedPage struct {
	frame ui.Frame
	page  ui.Page
	body  []byte
}

// Page returns the bytes of a page. It calls finish unless it has them. Do not change them.
func (fp *PageCache) Page(f ui.Frame, p ui.Page, finish func() ([]byte, error)) ([]byte, error) {
	f.Now, f.Fresh.Synced = f.Now.Truncate(time.Minute), f.Fresh.Synced.Truncate(time.Minute)
	at := pageAddress{f.Lang, f.Path}
	if old := fp.get(at); old != nil && reflect.DeepEqual(&old.frame, &f) && reflect.DeepEqual(old.page, p) {
		return old.body, nil
	}
	body, err := finish()
	if err == nil {
		fp.put(at, &finishedPage{f, p, body})
	}
	return body, err
}

func (fp *PageCache) get(at pageAddress) *finishedPage {
	fp.mu.Lock()
	defer fp.mu.Unlock()
	return fp.all[at]
}

func (fp *PageCache) put(at pageAddress, p *finishedPage) {
	fp.mu.Lock()
	defer fp.mu.Unlock()
	if !fp.minute.Equal(p.frame.Now) || len(fp.all) >= maxFinished {
		fp.minute, fp.all = p.frame.Now, map[pageAddress]*finishedPage{}
	}
	fp.all[at] = p
}
