package site

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store/blob"
	"motcua/node/store/peer"
	"motcua/node/web/ui"
)

// A download that broke off goes on where it stopped (RFC 9110, section 14). The rest must be of the same bytes:
// a paper never changes, and a file that is made for each request is remembered for a while.

// Unscanned tells whether staff must be told that the office's virus scanner has not scanned a file.
func (c *Request) Unscanned(file digest.Digest) bool {
	return c.Site == ui.Desk && c.blobs != nil && !file.IsZero() && c.blobs.Unscanned(file)
}

// MarkUnscanned returns the name of a file, with a warning if it is unscanned.
func (c *Request) MarkUnscanned(file digest.Digest, name string) string {
	if c.Unscanned(file) {
		return c.Lang.T("papers.unscanned_name", name)
	}
	return name
}

// SendFile sends a paper or result. An unscanned one says so in its name, which stays with it on the PC.
func SendFile(c *Request, id digest.Digest, info peer.File, body io.Reader) error {
	if FileKinds[info.MediaType] == "" {
		info.MediaType = ""
	}
	info.Name = c.MarkUnscanned(id, info.Name)
	ServeFile(c, id, info, body)
	return nil
}

// FileHeaders sets the headers of a download. The browser must save the file and never show it, because it may come
// from a stranger.
func FileHeaders(h http.Header, id digest.Digest, info peer.File) {
	h.Set("Content-Type", cmp.Or(info.MediaType, "application/octet-stream"))
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	h.Set("Content-Disposition", Disposition(info.Name))
	h.Set("Accept-Ranges", "bytes")
	h.Set("ETag", `"`+id.String()+`"`)
}

// ServeFile sends a file, or the one range of it that is asked for. The id changes whenever its bytes do.
func ServeFile(c *Request, id digest.Digest, info peer.File, body io.Reader) {
	if strings.Contains(c.R.Header.Get("Range"), ",") {
		c.R.Header.Del("Range") // several could lead backwards
	}
	FileHeaders(c.W.Header(), id, info)
	s := &stream{r: body, size: info.Size}
	http.ServeContent(c.W, c.R, "", time.Time{}, s)
	AbortOn(c, s.err)
}

// AbortOn breaks the connection after an error: half a file must not pass for a whole one.
func AbortOn(c *Request, err error) {
	if err != nil {
		c.Log.Info("download broken off", "err", err)
		panic(http.ErrAbortHandler)
	}
}

// stream lets http.ServeContent skip forward in a reader of known size, such as a file that comes from another office.
type stream struct {
	r          io.Reader
	size, skip int64
	begun      bool
	err        error
}

func (s *stream) Seek(offset int64, whence int) (int64, error) {
	switch {
	case s.begun || whence == io.SeekCurrent:
		return 0, errors.ErrUnsupported
	case whence == io.SeekEnd:
		offset += s.size
	}
	s.skip = offset
	return offset, nil
}

func (s *stream) Read(p []byte) (n int, err error) {
	if !s.begun {
		s.begun = true
		_, err = io.CopyN(io.Discard, s.r, s.skip)
	}
	if err == nil {
		n, err = s.r.Read(p)
	}
	if err != io.EOF {
		s.err = err
	}
	return n, err
}

// SendPDF lets the browser show and print a PDF that an office has made. It is not for files that people handed in.
func SendPDF(c *Request, name string, b []byte) error {
	inlineHeaders(c.W.Header(), name, blob.PDF)
	c.W.Header().Set("ETag", `"`+digest.Of(b).String()+`"`)
	http.ServeContent(c.W, c.R, "", time.Time{}, bytes.NewReader(b))
	return nil
}

// ShowFile is [SendPDF] for a stored PDF or picture. The caller has checked that its media type is one of these.
func ShowFile(c *Request, info peer.File, body io.Reader) error {
	inlineHeaders(c.W.Header(), info.Name, info.MediaType)
	c.W.Header().Set("Content-Length", strconv.FormatInt(info.Size, 10))
	_, err := io.Copy(c.W, body)
	AbortOn(c, err)
	return nil
}

func inlineHeaders(h http.Header, name, mediaType string) {
	policy := viewerPolicy
	if mediaType != blob.PDF {
		policy += "; img-src 'self'"
	}
	h.Set("Content-Type", mediaType)
	h.Set("Content-Security-Policy", policy)
	h.Set("Content-Disposition", strings.Replace(Disposition(name), "attachment", "inline", 1))
}

// viewerPolicy allows what browsers need to put their viewer around a PDF.
const viewerPolicy = "default-src 'none'; object-src 'self'; style-src 'unsafe-inline'; frame-ancestors 'none'"

// FileKinds maps the media types that a file may be sent as to their short names. Any other file is sent as plain
// bytes.
var FileKinds = map[string]string{
	blob.PDF: "PDF", blob.JPEG: "JPEG", blob.PNG: "PNG", blob.DOCX: "DOCX", blob.ODT: "ODT",
}

// Disposition returns the Content-Disposition header for a file name. The name keeps its letters, but loses any path.
func Disposition(name string) string {
	if s := mime.FormatMediaType("attachment", map[string]string{"filename": InFolder(name)}); s != "" {
		return s
	}
	return "attachment"
}

// SendBytes sends a file that has the same bytes each time that it is made.
func SendBytes(c *Request, name, mediaType string, b []byte) error {
	ServeFile(c, digest.Of(b), peer.File{Name: name, MediaType: mediaType, Size: int64(len(b))}, bytes.NewReader(b))
	return nil
}

// SendJSON answers a page's script.
func SendJSON(c *Request, value any) error {
	c.W.Header().Set("Content-Type", "application/json")
	return json.NewEncoder(c.W).Encode(value)
}

// InFolder makes an untrusted file name safe: it replaces path separators and the characters that file systems
// forbid.
func InFolder(name string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || strings.ContainsRune(`/\:*?"<>|`, r) {
			return '_'
		}
		return r
	}, name)
}
