package site

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"mime/multipart"
	"net/url"
	"strings"

	"golang.org/x/text/unicode/norm"

	"motcua/crypto/digest"
	"motcua/node/store/blob"
)

// The bounds of a form with files, beside [MaxForm] for all its text. Whoever stores a file bounds it.
const (
	maxField = 64 << 10 // bytes of a field
	maxParts = 4000     // tables of a form have many cells
	maxName  = 2 << 10  // bytes of the names of a control and its file
	maxHeld  = 50 << 20 // bytes of the file of [Request.Upload]: the largest result
)

// A control for a file is named "file", or "file-" and the paper that it is for. A tick named "kept-" and the name of
// a control stands for a file that was chosen there before and is kept on this node.
const (
	FileControl = "file"
	slotPrefix  = "file-"
	keptPrefix  = "kept-"
)

// UploadReader reads one file of a form. It is valid until the next file is asked for.
type UploadReader struct {
	blob.Upload
	err   error // why a kept file cannot be read
	begun bool  // some of it was read

	part io.Reader // what is left of it in the request; nil for a file that was kept before
	hash hash.Hash // of all that was read from part
}

// sum reads what is left of the file, and names its bytes.
func (f *UploadReader) sum() string {
	if f.part == nil {
		return f.Kept.String()
	}
	_, _ = io.Copy(io.Discard, io.LimitReader(f.part, maxDrain)) // a file that breaks off has another sum
	return fmt.Sprintf("%x", f.hash.Sum(nil))
}

// Read implements [io.Reader].
func (f *UploadReader) Read(p []byte) (int, error) {
	if f.begun = true; f.err != nil {
		return 0, f.err
	}
	return f.Body.Read(p)
}

// AsUpload returns the file as the libraries take it, with [UploadReader.Slot] as its field.
func (f *UploadReader) AsUpload() blob.Upload {
	return blob.Upload{Name: f.Name, Body: f, Field: f.Slot()}
}

// Slot returns the name of the file's control without "file-": the id of the paper that the file is for.
func (f *UploadReader) Slot() string { return strings.TrimPrefix(f.Field, slotPrefix) }

// formParts reads a form with files as it comes, without holding a file in memory.
type formParts struct {
	reader   *multipart.Reader
	openKept func(digest.Digest) (name string, body io.ReadCloser, err error)

	Values      url.Values      // the fields so far
	sent        url.Values      // the same, which no handler changes
	Files       []*UploadReader // the files so far
	ticked      []*UploadReader // kept files, which come after all that the request brings
	parts, text int             // read so far
	opened      io.ReadCloser
}

// Next reads on to the next file that was chosen, nil at the end of the form.
func (p *formParts) Next() (*UploadReader, error) {
	p.close()
	if len(p.Files) > 0 {
		p.Files[len(p.Files)-1].sum() // before its rest is skipped
	}
	f, err := p.nextSent()
	if err != nil {
		return nil, err
	}
	if f == nil {
		return p.nextKept(), nil
	}
	p.Files = append(p.Files, f)
	return f, nil
}

// sum reads the form to its end, and names its values and files.
func (p *formParts) sum() string {
	for more := true; more; {
		f, _ := p.Next() // a form that breaks off has another sum
		more = f != nil
	}

	all := []string{encodeWithoutPIN(p.sent)}
	for _, f := range p.Files {
		all = append(all, f.Field, f.sum())
	}
	return shortDigest(all...)
}

// nextSent reads on to the next file that the request brings, nil at its end.
func (p *formParts) nextSent() (*UploadReader, error) {
	for p.reader != nil {
		part, err := p.reader.NextPart()
		if errors.Is(err, io.EOF) {
			p.reader = nil
			break
		}
		if p.parts++; err != nil || p.parts > maxParts || len(part.FormName())+len(part.FileName()) > maxName {
			return nil, ErrMalformed
		}
		f, err := p.read(part)
		if err != nil || f != nil {
			return f, err
		}
	}
	return nil, nil
}

// readPast holds a file in memory, and reads the fields behind it. A file that is too large or breaks off fails when
// it is read, so that its form can say so.
func (p *formParts) readPast(f *UploadReader) error {
	if p.reader == nil { // a kept file comes after all fields
		return nil
	}
	b, err := io.ReadAll(io.LimitReader(f.Body, maxHeld+1))
	if err != nil || len(b) > maxHeld {
		f.Body = io.MultiReader(bytes.NewReader(b), failingReader{cmp.Or(err, blob.ErrTooLarge)})
		return nil
	}
	f.Body = bytes.NewReader(b)
	_, err = p.nextSent()
	return err
}

type failingReader struct{ err error }

func (r failingReader) Read([]byte) (int, error) { return 0, r.err }

// read reads one part. It returns nil for a field, and for a control in which no file was chosen.
func (p *formParts) read(part *multipart.Part) (*UploadReader, error) {
	name := strings.Clone(part.FormName())
	if paper := p.Values.Get("requirement"); name == FileControl && paper != "" {
		name = slotPrefix + paper // a post of one file may name its paper in a field
	}
	if name == FileControl || strings.HasPrefix(name, slotPrefix) {
		if part.FileName() == "" {
			return nil, nil
		}
		given := strings.Clone(norm.NFC.String(part.FileName()))
		sum := sha256.New()
		body := io.TeeReader(part, sum)
		return &UploadReader{Field: name, Name: given, Body: body, part: body, hash: sum}, nil
	}
	b, err := io.ReadAll(io.LimitReader(part, maxField+1))
	if p.text += len(b); err != nil || len(b) > maxField || p.text > MaxForm {
		return nil, ErrMalformed
	}
	if control, ok := strings.CutPrefix(name, keptPrefix); ok {
		id, err := digest.Parse(string(b))
		if err != nil {
			return nil, ErrMalformed
		}
		p.ticked = append(p.ticked, &UploadReader{Field: control, Kept: id})
		return nil, nil
	}
	p.sent.Add(name, string(b))
	p.Values.Add(name, norm.NFC.String(string(b)))
	return nil, nil
}

func (p *formParts) nextKept() *UploadReader {
	if len(p.ticked) == 0 {
		return nil
	}
	f := p.ticked[0]
	f.Name, p.opened, f.err = p.openKept(f.Kept)
	f.Body = p.opened
	p.ticked, p.Files = p.ticked[1:], append(p.Files, f)
	return f
}

func (p *formParts) close() {
	if p.opened != nil {
		p.opened.Close()
		p.opened = nil
	}
}

// FirstFile reads a form with files up to the first file, which is nil if none was chosen. Read the rest with
// c.Parts.
func (c *Request) FirstFile() (url.Values, *UploadReader, error) {
	c.R.Body = c.Pool.Upload(c.R.Context(), c.R.Body)
	reader, err := c.R.MultipartReader()
	if err != nil {
		return nil, nil, ErrMalformed
	}
	v := url.Values{}
	c.Parts = formParts{reader: reader, Values: v, openKept: func(id digest.Digest) (string, io.ReadCloser, error) {
		owner, _ := c.Unsent.Stamps.OwnerOf(v.Get("once"))
		return c.Unsent.files.Open(c.R.Context(), owner, id, c.Now())
	}}
	c.Parts.sent = url.Values{}
	f, err := c.Parts.Next()
	if err == nil {
		err = c.CheckOnce(v)
	}
	if err == nil {
		err = c.checkRepeat(v, f == nil)
	}
	if err != nil {
		c.Drain()
	}
	return v, f, err
}

// Upload reads an official's form with one file, and its fields wherever they stand: a browser sends them in the order
// of the page. The file is nil where none was chosen.
func (c *Request) Upload() (url.Values, *blob.Upload, error) {
	v, file, err := c.StreamedUpload()
	if file != nil {
		err = c.Parts.readPast(c.Parts.Files[0])
	}
	if err == nil {
		err = c.checkRepeat(v, true)
	}
	return v, file, err
}

// StreamedUpload is [Request.Upload] for a file that must not be held in memory: a visitor's, or a very large one.
// The file is the last control of its form.
func (c *Request) StreamedUpload() (url.Values, *blob.Upload, error) {
	v, f, err := c.FirstFile()
	if err != nil || f == nil {
		return v, nil, err
	}
	return v, new(f.AsUpload()), nil
}

// Uploads reads a form with several files: fields first, then the files, one after the other as next is called.
func (c *Request) Uploads() (v url.Values, next func() (*blob.Upload, error), err error) {
	v, first, err := c.FirstFile()
	return v, func() (_ *blob.Upload, err error) {
		f := first
		if first = nil; f == nil {
			f, err = c.Parts.Next()
		}
		if f == nil {
			return nil, err
		}
		return new(f.AsUpload()), nil
	}, err
}

// Peek reads a file and leaves it unread, so that it stays chosen when its form is shown again.
func (f *UploadReader) Peek(most int64) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(f, most+1))
	if err != nil || int64(len(b)) > most {
		return nil, cmp.Or(err, blob.ErrTooLarge)
	}
	f.Body, f.begun = bytes.NewReader(b), false
	return b, nil
}
