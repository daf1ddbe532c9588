package handover

import (
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store/custody"
)

const (
	pageTopic     = "handover/page"     // a message: a page
	progressTopic = "handover/progress" // a question: the header of the last page; the answer counts the pages there
)

// A page is full when it reaches one of these bounds. Without files it is a small transfer, which blocks no other.
const (
	pageRows      = 400
	pageBytes     = 128 << 10
	pageFiles     = 64
	pageFileBytes = 4 << 20
)

// header places a page in its shipment.
type header struct {
	Office   directory.OfficeCode `cbor:"1,keyasint"` // whose records these are
	Joined   bool                 `cbor:"2,keyasint,omitempty"`
	Term     custody.Term         `cbor:"3,keyasint"`
	Shipment int64                `cbor:"4,keyasint"`
	Number   int                  `cbor:"5,keyasint"`           // from 1
	Last     bool                 `cbor:"6,keyasint,omitempty"` // until something changes
	Whole    bool                 `cbor:"7,keyasint,omitempty"` // the sender has the whole books
}

// page carries rows of books, or items of one Joined kind.
type page struct {
	Header header               `cbor:"1,keyasint"`
	Rows   []row                `cbor:"2,keyasint,omitempty"`
	Kind   string               `cbor:"3,keyasint,omitempty"`
	Items  []cbor.Raw           `cbor:"4,keyasint,omitempty"`
	Files  []dossier.Attachment `cbor:"5,keyasint,omitempty"`

	bytes     int
	fileBytes int64
}

func (p *page) isFull() bool {
	return len(p.Rows)+len(p.Items) >= pageRows || p.bytes >= pageBytes ||
		len(p.Files) >= pageFiles || p.fileBytes >= pageFileBytes
}

func (p *page) addFile(blob digest.Digest, size int64) {
	if !slices.ContainsFunc(p.Files, func(f dossier.Attachment) bool { return f.Blob == blob }) {
		p.Files = append(p.Files, dossier.Attachment{Blob: blob, Sealed: size})
		p.fileBytes += size
	}
}

// maxAhead bounds the page numbers that are remembered behind a gap.
const maxAhead = 4096

// noteIn records what a header says of its shipment, and its page if that has come with it.
func (h header) noteIn(a custody.Arrival, withPage bool) custody.Arrival {
	if h.Shipment < a.Shipment {
		return a
	}
	if h.Shipment > a.Shipment {
		a = custody.Arrival{Shipment: h.Shipment, Term: h.Term}
	}
	if h.Last {
		a.Ended = true
		a.Total = max(a.Total, h.Number)
		a.Whole = a.Whole || h.Whole
	}
	if !withPage {
		return a
	}
	a.Ahead = append(a.Ahead, h.Number)
	sorting.Sort(a.Ahead)
	for len(a.Ahead) > 0 && a.Ahead[0] <= a.Pages+1 {
		a.Pages = max(a.Pages, a.Ahead[0])
		a.Ahead = a.Ahead[1:]
	}
	a.Ahead = a.Ahead[:min(len(a.Ahead), maxAhead)]
	return a
}
