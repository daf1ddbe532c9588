package attachment

import (
	"motcua/node/base/workpool"
	"motcua/node/document/scan"
)

// The bounds of what is done for the neighbours of a page. It never makes a job a large one.
const (
	pairedFile = 24 << 20   // bytes
	pairPixels = 20_000_000 // two pages of A4 at 300 dpi

	aheadPages  = 16
	aheadBytes  = recentBytes / 4
	aheadPixels = 2_000_000 // as which the reading of a PDF counts
)

// drawPair draws the thumbnails of two small JPEGs at the same time, for a browser asks for all of them. It returns
// the one that x names, nil if it has not drawn that.
func (d decoder) drawPair(doc *scan.Document, x drawn) []byte {
	other := x
	if other.Page ^= 1; x.Side != Thumbnail || x.Turns != 0 || other.Page == x.pages {
		return nil
	}
	if _, known := d.recall(other.blob, other.Drawing); known {
		return nil
	}
	doc = doc.Aside(pairPixels)
	first, firstSmall := doc.Drawer(x.Page, Thumbnail)
	second, secondSmall := doc.Drawer(other.Page, Thumbnail)
	if !firstSmall || !secondSmall {
		return nil
	}
	workpool.Both(func() { x.jpeg = first() }, func() { other.jpeg = second() })
	if other.jpeg != nil {
		d.remember(other)
	}
	return x.jpeg
}

// readAhead remembers the pages behind one, as far as they need no decoding. A reader turns to them next, and would
// wait at each turn until the whole file has been checked and read again.
func (d decoder) readAhead(doc *scan.Document, x drawn) {
	doc, last := doc.Aside(aheadPixels), min(x.Page+aheadPages, x.pages-1)
	for left := aheadBytes; x.Side == Screen && x.Page < last; {
		x.Page++
		x.jpeg = doc.Ready(x.Page, x.Turns, x.Side)
		if left -= cap(x.jpeg); x.jpeg == nil || left < 0 {
			return
		}
		d.remember(x)
	}
}
