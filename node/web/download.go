package web

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/page"
	"motcua/node/peer"
)

// A download that broke off goes on where it stopped (RFC 9110, section 14). The rest must be of the same bytes:
// a paper never changes, and a file that is made for each request is remembered for a while.

// sendFile sends a paper or result.
func sendFile(c *call, id digest.Digest, info peer.File, body io.Reader) error {
	if kinds[info.MediaType] == "" {
		info.MediaType = ""
	}
	serveFile(c, id, info, body)
	return nil
}

// send sends a file that was just made.
func (m *madeFiles) send(c *call, name, mediaType string, b []byte) error {
	f := m.pin(c, "", b)
	info := peer.File{Name: name, MediaType: mediaType, Size: int64(len(f.bytes))}
	serveFile(c, f.id, info, bytes.NewReader(f.bytes))
	return nil
}

// fileHeaders say that a file is to be kept, never to be shown: it may have come from a stranger.
func fileHeaders(h http.Header, id digest.Digest, info peer.File) {
	if info.MediaType == "" {
		info.MediaType = "application/octet-stream"
	}
	h.Set("Content-Type", info.MediaType)
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	h.Set("Content-Disposition", disposition(info.Name))
	h.Set("Accept-Ranges", "bytes")
	h.Set("ETag", `"`+id.String()+`"`)
}

// serveFile sends a file, or the one range of it that is asked for. The id changes whenever its bytes do.
func serveFile(c *call, id digest.Digest, info peer.File, body io.Reader) {
	if strings.Contains(c.r.Header.Get("Range"), ",") {
		c.r.Header.Del("Range") // several could lead backwards
	}
	fileHeaders(c.w.Header(), id, info)
	s := &stream{r: body, size: info.Size}
	http.ServeContent(c.w, c.r, "", time.Time{}, s)
	abortOn(c, s.err)
}

// abortOn breaks the connection after an error: half a file must not pass for a whole one.
func abortOn(c *call, err error) {
	if err != nil {
		c.log.Info("download broken off", "err", err)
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
	madeLife  = time.Hour
	madeBytes = 8 << 20
	madeCount = 256
)

// madeFiles remembers the files that were made for the last requests. Evidence differs each time that it is signed.
type madeFiles struct {
	mu    sync.Mutex
	files []madeFile // oldest first
}

type madeFile struct {
	key, id digest.Digest // of who asked for what, and of what they were given
	bytes   []byte
	at      time.Time
}

// pin returns the file to send. A request for a range gets the one that this account was given at this address before.
// If that is forgotten, the request loses its range and gets the fresh one. With names whatever is sent along with it.
func (m *madeFiles) pin(c *call, with string, fresh []byte) madeFile {
	key := string(c.signed.Account) + " " + c.r.URL.RequestURI() + " " + with
	f := madeFile{key: digest.Of([]byte(key)), bytes: fresh, at: c.now()}
	f.id = digest.Of([]byte(key + f.at.String() + digest.Of(fresh).String()))
	resumes := c.r.Header.Get("Range") != "" || c.r.Method == http.MethodHead
	m.mu.Lock()
	defer m.mu.Unlock()
	m.files = slices.DeleteFunc(m.files, func(x madeFile) bool {
		return f.at.Sub(x.at) >= madeLife || x.key == f.key && !resumes
	})
	size := len(fresh)
	for _, x := range m.files {
		if size += len(x.bytes); x.key == f.key {
			return x
		}
	}
	c.r.Header.Del("Range")
	for m.files = append(m.files, f); size > madeBytes || len(m.files) > madeCount; {
		size -= len(m.files[0].bytes)
		m.files = slices.Delete(m.files, 0, 1)
	}
	return f
}

func (m *madeFiles) forget(id digest.Digest) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.files = slices.DeleteFunc(m.files, func(x madeFile) bool { return x.id == id })
}

// sendEvidence sends a file of evidence.
func (m *madeFiles) sendEvidence(c *call, info peer.File, body io.ReadCloser, err error) error {
	// an older node does not know the question
	if k := directory.CodeOf(err); k == directory.NoLeader || k == directory.Newer {
		return &stop{http.StatusServiceUnavailable, page.Unreached(c.l)}
	}
	if err != nil {
		return err
	}
	defer body.Close()
	b, err := readMade(info, body)
	if err != nil {
		return err
	}
	return m.send(c, info.Name, "", b)
}
