package attachment

import (
	"slices"
	"sync"

	"motcua/crypto/digest"
)

// pageCache remembers the pages that were drawn last, because no browser may keep them.
type pageCache struct {
	mu     sync.Mutex
	recent []drawn // oldest first
}

type drawn struct {
	blob digest.Digest
	Drawing
	jpeg  []byte // nil for a page that cannot be drawn
	pages int    // of the file; 0 for one that cannot be read
}

// The bounds of a pageCache.
const (
	recentBytes = 6 << 20
	recentCount = 512
)

func (c *pageCache) recall(id digest.Digest, how Drawing) (drawn, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := slices.IndexFunc(c.recent, func(x drawn) bool { return x.blob == id && x.Drawing == how })
	if i < 0 {
		return drawn{blob: id, Drawing: how}, false
	}
	found := c.recent[i]
	c.recent = append(slices.Delete(c.recent, i, i+1), found)
	return found, true
}

func (c *pageCache) forget(id digest.Digest) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.recent = slices.DeleteFunc(c.recent, func(x drawn) bool { return x.blob == id })
}

func (c *pageCache) remember(x drawn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	same := func(old drawn) bool { return old.blob == x.blob && old.Drawing == x.Drawing }
	c.recent = append(slices.DeleteFunc(c.recent, same), x)
	size := 0
	for i, x := range slices.Backward(c.recent) {
		if size += cap(x.jpeg); size > recentBytes || len(c.recent)-i > recentCount {
			c.recent = slices.Delete(c.recent, 0, i+1)
			return
		}
	}
}
