package scan

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/jpeg"

	"motcua/directory/filetype"
	"motcua/node/document/pdf"
)

// Why a file or a page is not read.
var (
	ErrKind       = errors.New("the file is no PDF, JPEG, PNG or TIFF")
	ErrCutShort   = errors.New("the end of the file is missing")
	ErrUnreadable = errors.New("the file is damaged, or packed in a way that is not known here")
	ErrLocked     = errors.New("the PDF has a password")
	ErrTooLarge   = errors.New("the file has too many pixels or pages")
	ErrNotPicture = errors.New("the page is not a single picture")
	ErrOnlyWhole  = errors.New("the PDF is protected, or cannot be taken apart")
)

// The bounds of a file.
const (
	maxMemory = 192 << 20 // bytes that decoding one picture may take: a photo of 50 megapixels fits
	leastCost = 2         // bytes a pixel that any picture counts as: who searches it needs a copy in grey
	maxSide   = 20_000    // pixels
	// maxPhoto bounds a JPEG that is taken without being decoded, in pixels. Phones take photos of 108 megapixels.
	maxPhoto = 110_000_000
	maxPages = 2000
)

// Document is an open file. It is not safe for concurrent use.
type Document struct {
	bytes    []byte
	budget   *Budget
	pictures []picture // of a JPEG, PNG or TIFF
	pdf      *pdf.File
	pdfPages []pdf.Page
	unread   int // pages of a PDF that only a viewer can read

	withoutNotes bool // see Beneath
}

// picture is a page that is not decoded yet.
type picture struct {
	w, h       int     // pixels as stored
	dpiX, dpiY float64 // 0 where the file does not say
	pose       pose
	cost       float64 // bytes a pixel that decoding takes
	scans      int     // of a JPEG
	endless    bool    // the mark of its end is missing, and maybe more
	decode     func(*Budget) (image.Image, error)
	jpeg       []byte   // what a PDF can hold as it is, nil for nothing
	colours    pdf.Name // of jpeg
}

func isPicture(b []byte) bool {
	return filetype.IsJPEG(b) || filetype.IsPNG(b) || isTIFF(b)
}

// Open counts the pages of a file, and decodes none. The document keeps the file, and spends from the budget.
func (b *Budget) Open(file []byte) (_ *Document, err error) {
	d, p := &Document{bytes: file, budget: b}, picture{}
	switch {
	case filetype.IsJPEG(file):
		p, err = readJPEG(file)
		d.pictures = []picture{p}
	case filetype.IsPNG(file):
		p, err = readPNG(file)
		d.pictures = []picture{p}
	case isTIFF(file):
		d.pictures, err = readTIFF(file)
	case pdf.Is(file):
		err = d.readPDF()
	default:
		err = ErrKind
	}
	var pixels int64
	for _, p := range d.pictures {
		pixels += p.work()
	}
	if err == nil && (d.Pages() > maxPages || len(d.pictures) > 1 && pixels > MaxPixels) {
		err = ErrTooLarge
	}
	if err != nil {
		return nil, err
	}
	return d, nil
}

// Aside is the same file with a budget of its own and no meter. It is for work that may be left undone: where that
// takes too much, it fails by itself and the job goes on.
func (d *Document) Aside(pixels int64) *Document {
	aside := *d
	aside.budget = &Budget{Pixels: pixels}
	return &aside
}

// Pages is the number of pages, at least 1. The methods below count them from 0.
func (d *Document) Pages() int { return len(d.pictures) + len(d.pdfPages) + d.unread }

// IsPDF tells whether the file is a PDF.
func (d *Document) IsPDF() bool { return d.pictures == nil }

// OnlyWhole tells whether the file is a PDF whose pages cannot be bound: see [ErrOnlyWhole].
func (d *Document) OnlyWhole() bool { return d.IsPDF() && (d.pdf == nil || d.pdf.Encrypted()) }

// Work is what drawing and what binding a page of a picture file spend, in pixels. Both are 0 for a PDF.
func (d *Document) Work(page int) (draw, bind int64) {
	if d.IsPDF() {
		return 0, 0
	}
	p := d.pictures[page]
	if p.jpeg != nil {
		return p.work(), 0
	}
	return p.work(), p.work()
}

func (d *Document) picture(page int) (picture, error) {
	if d.IsPDF() {
		return d.pdfPicture(page)
	}
	return d.pictures[page], nil
}

// scansPerDecoding is how many scans of a JPEG take as long as decoding its pixels.
const scansPerDecoding = 8

// work is the time that decoding takes, as pixels.
func (p picture) work() int64 {
	pixels := int64(min(p.w, maxSide+1)) * int64(min(p.h, maxSide+1))
	return pixels + pixels*int64(max(p.scans-1, 0))/scansPerDecoding
}

// isPhoto is true of a JPEG that a browser shows and a PDF holds as it is, however much decoding it here would take.
func (p picture) isPhoto() bool {
	const pixelsPerByte = 8 * 64 // at most: a block of 64 pixels takes a bit at least
	return max(p.w, p.h) <= maxSide && p.scans > 0 && p.w*p.h <= min(maxPhoto, pixelsPerByte*len(p.jpeg))
}

// memory is what decoding takes, in bytes.
func (p picture) memory() float64 { return float64(p.w) * float64(p.h) * max(p.cost, leastCost) }

func (p picture) pixels(b *Budget) (image.Image, error) {
	memory := p.memory()
	switch {
	case p.w <= 0 || p.h <= 0:
		return nil, ErrUnreadable
	case memory > maxMemory && p.isPhoto():
		return nil, fmt.Errorf("%w: %w", ErrNotPicture, ErrTooLarge)
	case max(p.w, p.h) > maxSide || memory > maxMemory:
		return nil, ErrTooLarge
	}
	if err := b.Spend(int64(memory), p.work()); err != nil {
		return nil, err
	}
	m, err := p.decode(b)
	switch {
	case err == nil:
		return m, nil
	case p.endless:
		return nil, ErrCutShort
	case errors.Is(err, ErrNotPicture):
		return nil, err
	}
	return nil, fmt.Errorf("%w: %w", ErrUnreadable, err)
}

// Draw returns a page as a JPEG: upright, then turned clockwise by quarters, and no side longer than side pixels.
// Nothing else of the file is in it, such as where a photo was taken.
func (d *Document) Draw(page, turns, side int) ([]byte, error) {
	p, m, err := d.decode(page, side)
	if err != nil {
		return nil, err
	}
	return encode(p.pose.turned(turns).apply(reduce(m, side)), screenQuality), nil
}

// Show is [Document.Draw] for a browser. It decodes only a page that is not [Document.Ready].
func (d *Document) Show(page, turns, side int) ([]byte, error) {
	if stored := d.Ready(page, turns, side); stored != nil {
		return stored, nil
	}
	return d.Draw(page, turns, side)
}

// Ready returns a JPEG that is upright and small enough as it is stored, without what cameras add; nil for any other
// page.
func (d *Document) Ready(page, turns, side int) []byte {
	const pixelsPerByte = 4 // a JPEG with more bytes is sent sooner when it is packed again
	p, err := d.picture(page)
	small := max(p.w, p.h) <= side && len(p.jpeg) <= p.w*p.h/pixelsPerByte
	if err == nil && p.isPhoto() && small && p.pose.turned(turns) == (pose{}) {
		return p.jpeg
	}
	return nil
}

// Beneath returns the pixels that [Document.Draw] would pack. It also takes a PDF page that has a signature's mark or
// a note above its picture, and leaves those out. So its result is for reading, and must not be shown as the page.
func (d *Document) Beneath(page, turns, side int) (*image.RGBA, error) {
	bare := *d
	bare.withoutNotes = true
	p, err := bare.picture(page)
	if err == nil && p.memory() <= maxMemory {
		const copies = 2 * 4 // bytes a pixel: reduced, and turned
		err = d.budget.Spend(int64(p.memory())+copies*int64(min(p.w, side))*int64(min(p.h, side)), 0)
	}
	var m image.Image
	if err == nil {
		m, err = p.pixels(d.budget)
	}
	if err != nil {
		return nil, d.pageError(err)
	}
	return p.pose.turned(turns).apply(reduce(m, side)), nil
}

// decode returns pixels that are to be reduced to a side.
func (d *Document) decode(page, side int) (p picture, m image.Image, err error) {
	if p, err = d.picture(page); err == nil {
		m, err = p.toward(side).pixels(d.budget)
	}
	return p, m, d.pageError(err)
}

func (d *Document) pageError(err error) error {
	if err != nil && d.IsPDF() {
		return fmt.Errorf("%w: %w", ErrNotPicture, err) // a browser may well show it
	}
	return err
}

// The qualities of the JPEGs that are made here, of 100.
const (
	screenQuality = 80
	keptQuality   = 90
)

func encode(m image.Image, quality int) []byte {
	var b bytes.Buffer
	jpeg.Encode(&b, m, &jpeg.Options{Quality: quality}) // it fails only beyond maxSide
	return b.Bytes()
}
