package pdf

import (
	"bytes"
	"cmp"
	"maps"
)

// maxWork bounds what reading one file may cost: a byte that is scanned or inflated counts one, an object partCost.
const (
	maxWork  = 128 << 20
	partCost = 64
)

// File is an open PDF. Objects are read when they are asked for, so it is not safe for concurrent use.
// What it returns is shared: clone it before changing it.
type File struct {
	Trailer Dict
	// Start is the offset of the newest cross-reference section. It is 0 where the sections are damaged and the
	// objects were found by searching, as viewers do.
	Start int

	b       []byte
	places  map[int]place
	objects map[int]Object
	packs   map[int]*pack
	depth   int
	work    int
	err     error

	crypt *crypt // nil unless the file is encrypted
	// meter is told of all work before it is counted, and stops it by an error. It is nil for none.
	meter func(work int) error
	// revisionWork is the work on all earlier revisions together.
	revisionWork int

	strict      bool // see Scanner
	listedTwice int  // the offset of the last section that lists a number twice
}

// SignatureMark is the name by which a signed PDF is known at a glance. Signing programs neither pack nor escape it.
const SignatureMark = "/ByteRange"

// Is tells whether the header of a PDF begins in the first 1,024 bytes.
func Is(b []byte) bool { return bytes.Contains(b[:min(len(b), 1023+len("%PDF-"))], []byte("%PDF-")) }

// Open reads where the objects are. The file keeps b.
func Open(b []byte) (*File, error) { return (&File{b: b}).open() }

func (f *File) open() (*File, error) {
	if !Is(f.b) {
		return nil, ErrMalformed
	}
	for _, index := range []func() error{f.readSections, f.search} {
		err := f.locate(index)
		switch {
		case f.work > maxWork:
			return nil, ErrTooLarge
		case f.Trailer["Encrypt"] != nil:
			return nil, ErrEncrypted
		case err == nil && f.Dict(f.Catalog()["Pages"]) != nil:
			return f, nil
		}
	}
	return nil, ErrMalformed
}

// locate finds the objects anew, in one way.
func (f *File) locate(index func() error) error {
	f.places, f.objects, f.packs = map[int]place{}, map[int]Object{}, map[int]*pack{}
	f.Trailer, f.Start = nil, 0
	err := index()
	clear(f.objects) // some were asked for before their place was known
	f.err = nil
	return err
}

// View opens a file to show its pages, and lists them. Unlike [Open], it takes an encrypted file that opens without a
// password, and fails with [ErrLocked] for any other. Meter is told of all work, in bytes; its error ends the reading
// with [ErrTooLarge]. The file keeps b.
func View(b []byte, meter func(work int) error) (*File, []Page, error) {
	f := &File{b: b, meter: meter}
	why := ErrMalformed
	for _, index := range []func() error{f.readSections, f.search} {
		pages, err := f.view(index)
		switch {
		case f.work > maxWork:
			return nil, nil, ErrTooLarge
		case err == nil:
			return f, pages, nil
		case err == ErrLocked:
			why = err
		}
	}
	return nil, nil, why
}

func (f *File) view(index func() error) ([]Page, error) {
	f.crypt = nil
	err := f.locate(index)
	if err == nil && f.Trailer["Encrypt"] != nil {
		f.crypt, err = f.unlock()
	}
	if err == nil && f.crypt != nil && f.Start == 0 { // the search could not look into object streams
		err = f.locate(index)
	}
	if err != nil {
		return nil, err
	}
	clear(f.objects) // none that was read without the key may stay
	clear(f.packs)
	return f.Pages()
}

// Encrypted tells whether the file is. Its pages cannot be copied.
func (f *File) Encrypted() bool { return f.crypt != nil }

// Revision opens the file as it was when it had so many bytes. All revisions together may cost as much as one file:
// beyond that, [File.RevisionsErr] fails.
func (f *File) Revision(length int) (*File, error) {
	return (&File{b: f.b[:length], meter: func(work int) error {
		f.revisionWork = min(f.revisionWork+work, maxWork+1)
		return f.RevisionsErr()
	}}).open()
}

// RevisionsErr is [ErrTooLarge] once the revisions have cost too much. What was read of them is then incomplete.
func (f *File) RevisionsErr() error {
	if f.revisionWork > maxWork {
		return ErrTooLarge
	}
	return nil
}

// Err tells why an object that was asked for came out as nil though the file lists it.
func (f *File) Err() error { return f.err }

func (f *File) spend(n int) error {
	if f.meter != nil && f.meter(n) != nil {
		n = maxWork + 1
	}
	if f.work = min(f.work+n, maxWork+1); f.work > maxWork {
		return ErrTooLarge
	}
	return nil
}

// Catalog is the root of the document.
func (f *File) Catalog() Dict { return f.Dict(f.Trailer["Root"]) }

// Resolve follows a reference. A missing or unreadable object is nil; see [File.Err].
func (f *File) Resolve(o Object) Object {
	ref, ok := o.(Ref)
	if !ok {
		return o
	}
	p := f.places[ref.Number]
	if p.kind == free || p.generation != ref.Generation {
		return nil
	}
	if o, ok := f.objects[ref.Number]; ok {
		return o
	}
	f.objects[ref.Number] = nil // for an object that needs itself
	f.depth++
	defer func() { f.depth-- }()
	o, err := f.load(ref, p)
	if err != nil {
		f.err = cmp.Or(f.err, err)
		return nil
	}
	o = f.Resolve(o)
	f.objects[ref.Number] = o
	return o
}

func (f *File) load(ref Ref, p place) (Object, error) {
	switch {
	case f.depth > maxDepth || f.work > maxWork:
		return nil, ErrTooLarge
	case p.kind == packed:
		return f.pack(p.at).object(f, ref.Number)
	}
	found, o, err := f.objectAt(p.at)
	if err == nil && found != ref {
		err = ErrMalformed
	}
	if err != nil {
		return o, err
	}
	return f.decrypted(ref, o)
}

// objectAt reads "1 0 obj …".
func (f *File) objectAt(offset int) (Ref, Object, error) {
	if offset < 0 || offset >= len(f.b) {
		return Ref{}, nil, ErrMalformed
	}
	s := &Scanner{b: f.b[offset:], strict: f.strict}
	defer func() { f.spend(s.at + s.parts*partCost) }()
	ref := Ref{s.count(), s.count()}
	if !s.take("obj") {
		return ref, nil, ErrMalformed
	}
	o, err := s.object(1)
	d, ok := o.(Dict)
	if err != nil || !ok || !s.take("stream") {
		return ref, o, err
	}
	s.endOfLine()
	rest := s.b[s.at:]
	if n := f.Int(d["Length"]); n >= 0 && n <= len(rest) && NewScanner(rest[n:min(n+32, len(rest))]).take("endstream") {
		return ref, Stream{d, rest[:n:n]}, nil
	}
	raw, _, ok := bytes.Cut(rest, []byte("endstream")) // the length is wrong
	if s.at += len(raw); !ok {
		return ref, nil, ErrMalformed
	}
	return ref, Stream{d, raw}, nil
}

// Dict resolves a dictionary, or that of a stream. Anything else is nil.
func (f *File) Dict(o Object) Dict {
	switch o := f.Resolve(o).(type) {
	case Dict:
		return o
	case Stream:
		return o.Dict
	}
	return nil
}

// Array resolves an array. Anything else is nil.
func (f *File) Array(o Object) Array {
	a, _ := f.Resolve(o).(Array)
	return a
}

// List resolves what may be one object or an array of them.
func (f *File) List(o Object) Array {
	if a := f.Array(o); a != nil || f.Resolve(o) == nil {
		return a
	}
	return Array{o}
}

// Name resolves a name. Anything else is "".
func (f *File) Name(o Object) Name {
	n, _ := f.Resolve(o).(Name)
	return n
}

// Str resolves a string. Anything else is "".
func (f *File) Str(o Object) String {
	s, _ := f.Resolve(o).(String)
	return s
}

// Number resolves a number. Anything else is 0.
func (f *File) Number(o Object) float64 {
	switch n := f.Resolve(o).(type) {
	case int64:
		return float64(n)
	case float64:
		return n
	}
	return 0
}

// Int is Number without the fraction, kept within ±10⁹.
func (f *File) Int(o Object) int { return int(max(-1e9, min(1e9, f.Number(o)))) }

// Rect is a rectangle in points, from the lower left corner of a page.
type Rect struct{ X, Y, W, H float64 }

// Rect resolves a rectangle. Anything else is empty.
func (f *File) Rect(o Object) Rect {
	a := f.Array(o)
	if len(a) < 4 {
		return Rect{}
	}
	x0, y0, x1, y1 := f.Number(a[0]), f.Number(a[1]), f.Number(a[2]), f.Number(a[3])
	return Rect{min(x0, x1), min(y0, y1), max(x0-x1, x1-x0), max(y0-y1, y1-y0)}
}

// Page is a page, with the entries that it inherits.
type Page struct {
	Ref  Ref
	Dict Dict
}

// Pages lists the pages in their order. There is at least one.
func (f *File) Pages() ([]Page, error) {
	var pages []Page
	seen := map[Ref]bool{}
	var walk func(o Object, parent Dict, depth int) bool
	walk = func(o Object, parent Dict, depth int) bool {
		ref, _ := o.(Ref)
		d := maps.Clone(f.Dict(ref))
		if d == nil || seen[ref] || depth > maxDepth || f.spend(len(d)*partCost) != nil {
			return false
		}
		seen[ref] = true
		for _, key := range []Name{"MediaBox", "CropBox", "Resources", "Rotate"} {
			if d[key] == nil && parent[key] != nil {
				d[key] = parent[key]
			}
		}
		if d["Kids"] == nil {
			pages = append(pages, Page{ref, d})
		}
		for _, kid := range f.Array(d["Kids"]) {
			if !walk(kid, d, depth+1) {
				return false
			}
		}
		return true
	}
	if !walk(f.Catalog()["Pages"], nil, 0) || len(pages) == 0 {
		return nil, cmp.Or(f.err, ErrMalformed)
	}
	return pages, nil
}
