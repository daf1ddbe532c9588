package unsent

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// Blobs seals files. One that no dossier names stays for an hour after Put or Has, and is swept in the hour after.
type Blobs interface {
	Put(ctx context.Context, r io.Reader, maxBytes int64) (dossier.Attachment, error)
	Has(context.Context, digest.Digest) (bool, error)
	Open(ctx context.Context, blob digest.Digest, key []byte) (io.ReadSeekCloser, error)
}

// The bounds of Files. A file counts until its life ends, even if it was sent meanwhile: it is still on the disk.
const (
	fileLife   = time.Hour
	ownerBytes = 128 << 20
	allBytes   = 512 << 20
	fileCost   = 256 << 10 // bytes that a file counts for beside its own, which bounds their number
)

// ErrGone is returned for a file that is not kept, or not for this owner.
var ErrGone = errors.New("the file is not kept any more: choose it again")

var errNoRoom = errors.New("too many files of unsent forms are kept")

// Files keeps the files of forms. It is safe for concurrent use.
type Files struct {
	Blobs Blobs

	mu   sync.Mutex
	kept []*keptFile
}

type keptFile struct {
	owner  Owner
	name   string
	sealed dossier.Attachment // zero while it is being read
	size   int64
	until  time.Time
}

// Put keeps a file and returns its id. It fails where the owner's room, the common room or the disk is full.
func (s *Files) Put(ctx context.Context, o Owner, name string, r io.Reader, now time.Time) (digest.Digest, error) {
	f := &keptFile{owner: o, name: name, size: fileCost, until: now.Add(fileLife)}
	s.mu.Lock()
	s.kept = append(slices.DeleteFunc(s.kept, func(k *keptFile) bool { return !now.Before(k.until) }), f)
	s.mu.Unlock()
	sealed, err := s.Blobs.Put(ctx, countedReader{r, s, f}, ownerBytes)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		s.kept = slices.DeleteFunc(s.kept, func(k *keptFile) bool { return k == f })
		return digest.Digest{}, err
	}
	f.sealed = sealed
	return sealed.Blob, nil
}

// countedReader counts a file while it comes, so that many at once do not pass the bounds either.
type countedReader struct {
	r     io.Reader
	files *Files
	file  *keptFile
}

func (c countedReader) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.files.mu.Lock()
	defer c.files.mu.Unlock()
	c.file.size += int64(n)
	var own, all int64
	for _, k := range c.files.kept {
		if all += k.size; k.owner == c.file.owner {
			own += k.size
		}
	}
	if own > ownerBytes || all > allBytes {
		return 0, errNoRoom
	}
	return n, err
}

// use finds an owner's file and begins its life anew.
func (s *Files) use(o Owner, id digest.Digest, now time.Time) (keptFile, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, k := range s.kept {
		if k.owner == o && k.sealed.Blob == id && !id.IsZero() && now.Before(k.until) {
			k.until = now.Add(fileLife)
			return *k, true
		}
	}
	return keptFile{}, false
}

// Has tells whether a file is still kept. If so, it stays for another hour.
func (s *Files) Has(ctx context.Context, o Owner, id digest.Digest, now time.Time) bool {
	if _, ok := s.use(o, id, now); !ok {
		return false
	}
	held, err := s.Blobs.Has(ctx, id)
	return held && err == nil
}

// Open returns the name and the bytes of a file, or ErrGone. Close the reader.
func (s *Files) Open(ctx context.Context, o Owner, id digest.Digest, now time.Time) (string, io.ReadCloser, error) {
	f, ok := s.use(o, id, now)
	if !ok {
		return "", nil, ErrGone
	}
	r, err := s.Blobs.Open(ctx, id, f.sealed.Key)
	if err != nil {
		return "", nil, errors.Join(ErrGone, err)
	}
	return f.name, r, nil
}
