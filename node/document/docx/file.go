package docx

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/beevik/etree"
	"github.com/klauspost/compress/flate"

	"motcua/node/document/zipfile"
)

// MaxXML bounds all XML that is read of one file, in bytes. A page of text has some 30 KB.
const MaxXML = 3 << 20

// Fault is why a document cannot be read or shown. Its value names its words in package i18n.
type Fault string

// The faults.
const (
	ErrMalformed Fault = "malformed"
	ErrTooLarge  Fault = "too_large"
	ErrChanges   Fault = "changes"  // tracked, and neither accepted nor rejected
	ErrPicture   Fault = "picture"  // a figure that is no upright picture, box or straight line
	ErrOldFont   Fault = "old_font" // TCVN3, VNI or symbols, whose codes mean other letters
	ErrFeature   Fault = "feature"  // anything else
)

func (f Fault) Error() string { return "docx: " + string(f) }

type element = etree.Element

// File is an opened document. It is not safe for concurrent use.
type File struct {
	archive *zip.Reader
	parts   map[string]*etree.Document
	left    int64 // of MaxXML

	main  string                       // the part of the body
	links map[string]map[string]string // the parts that each part refers to, by id

	body, styles, numbering, settings *element
	footnotes, endnotes               *element
	margins                           []*element // headers and footers
}

// Open reads a document. Its errors are of type [Fault].
func Open(b []byte) (*File, error) {
	archive, err := zipfile.Open(b)
	if errors.Is(err, zipfile.ErrTooLarge) {
		return nil, ErrTooLarge
	}
	if err != nil {
		return nil, ErrMalformed
	}
	var packed uint64 // entries that overlap would multiply when they are copied
	for _, entry := range archive.File {
		if packed += entry.CompressedSize64; max(packed, entry.CompressedSize64) > uint64(len(b)) {
			return nil, ErrMalformed
		}
	}
	f := &File{archive: archive, parts: map[string]*etree.Document{}, left: MaxXML}
	f.links = map[string]map[string]string{}
	if err := f.follow(""); err != nil {
		return nil, err
	}
	if f.body == nil {
		return nil, ErrMalformed
	}

	acceptInsertions(f.footnotes)
	acceptInsertions(f.endnotes)
	return f, nil
}

// follow reads the parts that one part refers to; "" is the package. Word for the web gives them other names.
func (f *File) follow(from string) error {
	dir, name := path.Split(from)
	relations, err := f.read(dir + "_rels/" + name + ".rels")
	f.links[from] = map[string]string{}
	for _, r := range children(relations, "Relationship") {
		if err != nil {
			break
		}
		to, absolute := strings.CutPrefix(attr(r, "Target"), "/")
		if !absolute {
			to = path.Join(dir, to)
		}
		f.links[from][attr(r, "Id")] = to
		var root *element
		switch path.Base(attr(r, "Type")) {
		case "officeDocument":
			if root, err = f.read(to); root != nil {
				f.main, f.body, err = to, child(root, "body"), f.follow(to)
			}
		case "styles":
			f.styles, err = f.read(to)
		case "settings":
			f.settings, err = f.read(to)
		case "footnotes":
			f.footnotes, err = f.read(to)
		case "endnotes":
			f.endnotes, err = f.read(to)
		case "numbering":
			f.numbering, err = f.read(to)
		case "header", "footer":
			if root, err = f.read(to); root != nil {
				f.margins = append(f.margins, root)
				err = f.follow(to)
			}
		}
	}
	return err
}

// read returns the root of a part, nil if the file lacks it or it was read before.
func (f *File) read(name string) (*element, error) {
	r, err := f.archive.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, ErrMalformed
	}
	defer r.Close()
	if f.parts[name] != nil {
		return nil, nil
	}
	b, err := io.ReadAll(io.LimitReader(r, f.left+1))
	if f.left -= int64(len(b)); f.left < 0 {
		return nil, ErrTooLarge
	}
	doc := etree.NewDocument()
	doc.ReadSettings.MaxDepth = 64
	if err != nil || doc.ReadFromBytes(b) != nil || doc.Root() == nil {
		return nil, ErrMalformed
	}
	f.parts[name] = doc
	return doc.Root(), nil
}

// stories are the parts that have text.
func (f *File) stories() []*element {
	all := append([]*element{f.body, f.footnotes, f.endnotes}, f.margins...)
	return slices.DeleteFunc(all, func(e *element) bool { return e == nil })
}

// Bytes writes the document.
func (f *File) Bytes() ([]byte, error) {
	var out bytes.Buffer
	w := newArchive(&out)
	for _, entry := range f.archive.File {
		var err error
		if doc := f.parts[entry.Name]; doc != nil {
			err = writePart(w, entry.Name, doc)
		} else if !strings.HasSuffix(entry.Name, "/") {
			err = w.Copy(entry)
		}
		if err != nil {
			return nil, ErrMalformed
		}
	}
	err := w.Close()
	return out.Bytes(), err
}

func writePart(w *zip.Writer, name string, content io.WriterTo) error {
	part, err := w.Create(name)
	if err == nil {
		_, err = content.WriteTo(part)
	}
	return err
}

// newArchive compresses at the quickest level. It reuses compressors, which are slow to set up.
func newArchive(out io.Writer) *zip.Writer {
	w := zip.NewWriter(out)
	w.RegisterCompressor(zip.Deflate, func(to io.Writer) (io.WriteCloser, error) {
		c := compressors.Get().(*compressor)
		c.Reset(to)
		return c, nil
	})
	return w
}

var compressors = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	return &compressor{w}
}}

// compressor goes back to its pool when it is closed, which package zip does once.
type compressor struct{ *flate.Writer }

func (c *compressor) Close() error {
	defer compressors.Put(c)
	return c.Writer.Close()
}

// Pack makes a document of the XML of its main part and of its styles.
func Pack(document, styles string) ([]byte, error) {
	const (
		schemas   = "http://schemas.openxmlformats.org/"
		mediaType = "application/vnd.openxmlformats-officedocument.wordprocessingml."
		relation  = `<Relationships xmlns="` + schemas + `package/2006/relationships"><Relationship Id="rId1" Type="` +
			schemas + `officeDocument/2006/relationships/%s" Target="%s"/></Relationships>`
		types = `<Types xmlns="` + schemas + `package/2006/content-types">` +
			`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
			`<Override PartName="/word/document.xml" ContentType="` + mediaType + `document.main+xml"/>` +
			`<Override PartName="/word/styles.xml" ContentType="` + mediaType + `styles+xml"/></Types>`
	)
	var out bytes.Buffer
	w := newArchive(&out)
	for _, part := range [][2]string{
		{"[Content_Types].xml", types}, {"_rels/.rels", fmt.Sprintf(relation, "officeDocument", "word/document.xml")},
		{"word/_rels/document.xml.rels", fmt.Sprintf(relation, "styles", "styles.xml")},
		{"word/document.xml", document}, {"word/styles.xml", styles},
	} {
		if err := writePart(w, part[0], strings.NewReader(xml.Header+part[1])); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return out.Bytes(), err
}

// Elements and attributes go by their local names, which the strict and the transitional form share. Nil has none.

func child(e *element, path ...string) *element {
	for _, name := range path {
		if e != nil {
			e = e.SelectElement(name)
		}
	}
	return e
}

func children(e *element, name string) []*element {
	if e == nil {
		return nil
	}
	return e.SelectElements(name)
}

func attr(e *element, name string) string {
	if e == nil {
		return ""
	}
	return e.SelectAttrValue(name, "")
}

func textOf(e *element) string {
	if e == nil {
		return ""
	}
	return e.Text()
}

// first is the first element of a name at any depth.
func first(e *element, name string) *element { return append(below(e, name), nil)[0] }

// below lists the elements of some names at any depth, in the order of the text.
func below(e *element, names ...string) (out []*element) {
	for _, c := range e.ChildElements() {
		if slices.Contains(names, c.Tag) {
			out = append(out, c)
		}
		out = append(out, below(c, names...)...)
	}
	return out
}
