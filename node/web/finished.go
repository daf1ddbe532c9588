package web

import (
	"reflect"
	"sync"
	"time"

	"motcua/node/page"
	"motcua/node/text"
)

// finishedPages keeps pages rendered and compressed for visitors who are not signed in. A page is used again only if
// all that it was made of is the same, so nothing has to tell it of an edition or a cut line. Pages show times to the
// minute, and are kept for that minute.
type finishedPages struct {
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
	frame page.Frame
	page  page.Page
	body  []byte
}

// page returns the bytes of a page. It calls finish unless it has them. Do not change them.
func (fp *finishedPages) page(f page.Frame, p page.Page, finish func() ([]byte, error)) ([]byte, error) {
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

func (fp *finishedPages) get(at pageAddress) *finishedPage {
	fp.mu.Lock()
	defer fp.mu.Unlock()
	return fp.all[at]
}

func (fp *finishedPages) put(at pageAddress, p *finishedPage) {
	fp.mu.Lock()
	defer fp.mu.Unlock()
	if !fp.minute.Equal(p.frame.Now) || len(fp.all) >= maxFinished {
		fp.minute, fp.all = p.frame.Now, map[pageAddress]*finishedPage{}
	}
	fp.all[at] = p
}
