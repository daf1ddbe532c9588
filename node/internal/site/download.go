package site

import (
	"bytes"
	"errors"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/blob"
	"motcua/node/evidence"
	"motcua/node/internal/ui"
	"motcua/node/peer"
)

// A download that broke off goes on where it stopped (RFC 9110, section 14). The rest must be of the same bytes:
// a paper never changes, and a file that is made for each request is remembered for a while.

// SendFile sends a paper or result.
func SendFile(c *Request, id digest.Digest, info peer.File, body io.Reader) error {
	if FileKinds[info.MediaType] == "" {
		info.MediaType = ""
	}
	ServeFile(c, id, info, body)
	return nil
}

// Send sends a file that was just made.
func (m *Downloads) Send(c *Request, name, mediaType string, b []byte) error {
	f := m.PIN(c, "", b)
	info := peer.File{Name: name, MediaType: mediaType, Size: int64(len(f.Bytes))}
	ServeFile(c, f.ID, info, bytes.NewReader(f.Bytes))
	return nil
}

// FileHeaders say that a file is to be kept, never to be shown: it may have come from a stranger.
func FileHeaders(h http.Header, id digest.Digest, info peer.File) {
	if info.MediaType == "" {
		info.MediaType = "application/octet-stream"
	}
	h.Set("Content-Type", info.MediaType)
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

// The bounds of madeFiles; the oldest give way.
const (
	DownloadLife = time.Hour
	madeBytes    = 8 << 20
	madeCount    = 256
)

// Downloads remembers the files that were made for the last requests. Evidence differs each time that it is signed.
type Downloads struct {
	mu    sync.Mutex
	files []Download // oldest first
}

type Download struct {
	key, ID digest.Digest // of who asked for what, and of what they were given
	Bytes   []byte
	At      time.Time
}

// PIN returns the file to send. A request for a range gets the one that this account was given at this address before.
// If that is forgotten, the request loses its range and gets the fresh one. With names whatever is sent along with it.
func (m *Downloads) PIN(c *Request, with string, fresh []byte) Download {
	key := string(c.Session.Account) + " " + c.R.URL.RequestURI() + " " + with
	f := Download{key: digest.Of([]byte(key)), Bytes: fresh, At: c.Now()}
	f.ID = digest.Of([]byte(key + f.At.String() + digest.Of(fresh).String()))
	resumes := c.R.Header.Get("Range") != "" || c.R.Method == http.MethodHead
	m.mu.Lock()
	defer m.mu.Unlock()
	m.files = slices.DeleteFunc(m.files, func(x Download) bool {
		return f.At.Sub(x.At) >= DownloadLife || x.key == f.key && !resumes
	})
	size := len(fresh)
	for _, x := range m.files {
		if size += len(x.Bytes); x.key == f.key {
			return x
		}
	}
	c.R.Header.Del("Range")
	for m.files = append(m.files, f); size > madeBytes || len(m.files) > madeCount; {
		size -= len(m.files[0].Bytes)
		m.files = slices.Delete(m.files, 0, 1)
	}
	return f
}

func (m *Downloads) Forget(id digest.Digest) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.files = slices.DeleteFunc(m.files, func(x Download) bool { return x.ID == id })
}

// SendEvidence sends a file of evidence.
func (m *Downloads) SendEvidence(c *Request, info peer.File, body io.ReadCloser, err error) error {
	// an older node does not know the question
	if k := directory.CodeOf(err); k == directory.NoLeader || k == directory.Newer {
		return &Refusal{http.StatusServiceUnavailable, ui.Unreached(c.Lang)}
	}
	if err != nil {
		return err
	}
	defer body.Close()
	b, err := ReadMade(info, body)
	if err != nil {
		return err
	}
	return m.Send(c, info.Name, "", b)
}

// ReadMade reads evidence that this node or another has just made.
func ReadMade(info peer.File, body io.Reader) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(body, evidence.MaxSize))
	if err != nil || int64(len(b)) != info.Size {
		return nil, directory.Errorf("evidence", directory.NoLeader, "it broke off on its way here; try again")
	}
	return b, nil
}

// SendPDF lets the browser show and print a PDF that an office has made. It is not for files that people handed in.
func SendPDF(c *Request, name string, b []byte) error {
	h := c.W.Header()
	h.Set("Content-Type", blob.PDF)
	h.Set("Content-Security-Policy", viewerPolicy)
	h.Set("Content-Disposition", strings.Replace(Disposition(name), "attachment", "inline", 1))
	h.Set("ETag", `"`+digest.Of(b).String()+`"`)
	http.ServeContent(c.W, c.R, "", time.Time{}, bytes.NewReader(b))
	return nil
}

// viewerPolicy allows what browsers need to put their viewer around a PDF.
const viewerPolicy = "default-src 'none'; object-src 'self'; style-src 'unsafe-inline'; frame-ancestors 'none'"

// FileKinds are the media types a file may be sent as; anything else goes as plain bytes.
var FileKinds = map[string]string{
	blob.PDF: "PDF", blob.JPEG: "JPEG", blob.PNG: "PNG", blob.DOCX: "DOCX", blob.ODT: "ODT",
}

// Disposition names the file for the browser: letters of every script, no path.
func Disposition(name string) string {
	if s := mime.FormatMediaType("attachment", map[string]string{"filename": InFolder(name)}); s != "" {
		return s
	}
	return "attachment"
}

func SendBytes(c *Request, name, mediaType string, b []byte) error {
	ServeFile(c, digest.Of(b), peer.File{Name: name, MediaType: mediaType, Size: int64(len(b))}, bytes.NewReader(b))
	return nil
}

// InFolder makes of a stranger's name one that leads nowhere else.
func InFolder(name string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || strings.ContainsRune(`/\:*?"<>|`, r) {
			return '_'
		}
		return r
	}, name)
}
