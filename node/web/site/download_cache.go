package site

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/evidence"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// Downloads remembers recently made files, so that their downloads can resume. Making a file again would not do:
// evidence differs each time that it is signed.
type Downloads struct {
	looks *ledger.Looks

	mu    sync.Mutex
	files []Download // oldest first
}

// Download is a file that [Downloads] remembers.
type Download struct {
	key, ID digest.Digest // of who asked for what, and of what they were given
	Bytes   []byte
	At      time.Time
}

// The limits of [Downloads]. The oldest files are dropped first.
const (
	DownloadLife     = time.Hour
	maxDownloadBytes = 8 << 20
	maxDownloads     = 256
)

// Send sends a file that was made for this request, and remembers it so that the download can resume.
func (d *Downloads) Send(c *Request, name, mediaType string, b []byte) error {
	f := d.Pin(c, "", b)
	info := peer.File{Name: name, MediaType: mediaType, Size: int64(len(f.Bytes))}
	ServeFile(c, f.ID, info, bytes.NewReader(f.Bytes))
	return nil
}

// Pin returns the file to send. A request for a range gets the file that this account was given at this address
// before. If that is forgotten, the request loses its range and gets the fresh file. The argument with names whatever
// is sent along with the file.
func (d *Downloads) Pin(c *Request, with string, fresh []byte) Download {
	key := string(c.Session.Account) + " " + c.R.URL.RequestURI() + " " + with
	f := Download{key: digest.Of([]byte(key)), Bytes: fresh, At: c.Now()}
	f.ID = digest.Of([]byte(key + f.At.String() + digest.Of(fresh).String()))
	resumes := c.R.Header.Get("Range") != "" || c.R.Method == http.MethodHead
	d.mu.Lock()
	defer d.mu.Unlock()
	d.files = slices.DeleteFunc(d.files, func(x Download) bool {
		return f.At.Sub(x.At) >= DownloadLife || x.key == f.key && !resumes
	})
	size := len(fresh)
	for _, x := range d.files {
		if size += len(x.Bytes); x.key == f.key {
			return x
		}
	}
	c.R.Header.Del("Range")
	for d.files = append(d.files, f); size > maxDownloadBytes || len(d.files) > maxDownloads; {
		size -= len(d.files[0].Bytes)
		d.files = slices.Delete(d.files, 0, 1)
	}
	return f
}

// Forget drops a remembered file.
func (d *Downloads) Forget(id digest.Digest) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.files = slices.DeleteFunc(d.files, func(x Download) bool { return x.ID == id })
}

// SendEvidence sends a file of evidence. It takes the results of the function that fetched it, error included.
func (d *Downloads) SendEvidence(c *Request, info peer.File, body io.ReadCloser, err error) error {
	if directory.CodeOf(err) == directory.NoLeader {
		return Unreached(c)
	}
	if err != nil {
		return err
	}
	defer body.Close()
	b, err := ReadMade(info, body)
	if err != nil {
		return err
	}
	return d.Send(c, info.Name, "", b)
}

// ReadMade reads evidence that this node or another has just made.
func ReadMade(info peer.File, body io.Reader) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(body, evidence.MaxSize))
	if err != nil || int64(len(b)) != info.Size {
		return nil, directory.Errorf("evidence", directory.NoLeader, "it broke off on its way here; try again")
	}
	return b, nil
}
