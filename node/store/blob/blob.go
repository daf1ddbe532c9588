package blob

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/node/base/atom"
	"motcua/node/base/workpool"
	"motcua/node/dossier"
)

// ChunkSize is the plain size of every chunk but the last, in bytes.
const ChunkSize = 64 << 10

const sealedChunk = ChunkSize + encrypt.Overhead

// Store seals files onto a shelf and opens them. It is safe for concurrent use.
type Store struct {
	// Heavy is the node's pool for work on the contents of files.
	Heavy workpool.Pool

	shelf     Shelf
	unsigned  unsignedFiles
	screen    atom.Pointer[func(context.Context, digest.Digest, io.Reader) error]
	unscanned atom.Pointer[func(digest.Digest) bool]

	mu   sync.Mutex
	used map[digest.Digest]time.Time // when this process last said yes about a file; older ones are forgotten by Sweep

	setting sync.Mutex // held while a damaged file is set aside
	lost    atom.Pointer[func(digest.Digest)]
}

// New makes a store on a shelf.
func New(s Shelf) *Store {
	return &Store{shelf: s, unsigned: newUnsignedFiles(), used: make(map[digest.Digest]time.Time)}
}

// Open opens the store of a local folder. Close it.
func Open(dir string) (*Store, error) {
	f, err := OpenFolder(dir)
	if err != nil {
		return nil, err
	}
	return New(f), nil
}

// DateBy has a local folder date its files by the office's time in place of the machine's clock: the backup finds new
// files by their dates. Call it before the store is used.
func (s *Store) DateBy(now func() time.Time) {
	if f, ok := s.shelf.(*Folder); ok {
		f.now = now
	}
}

// Close closes the shelf, if it is one that is closed.
func (s *Store) Close() error {
	if c, ok := s.shelf.(io.Closer); ok {
		return c.Close()
	}
	return nil
}

// Put seals the bytes of r, at most maxBytes, under a fresh key. It fails with ErrTooLarge, ErrFull or ErrMalware,
// and then nothing is stored.
// The caller gives the attachment its name. Its media type is that of Sniff, "" for a kind that is not known.
func (s *Store) Put(ctx context.Context, r io.Reader, maxBytes int64) (dossier.Attachment, error) {
	out, err := s.put(ctx, r, maxBytes)
	if err == nil {
		err = s.screenStored(ctx, out)
	}
	if err != nil {
		return dossier.Attachment{}, fmt.Errorf("store attachment: %w", err)
	}
	return out, nil
}

func (s *Store) put(ctx context.Context, r io.Reader, maxBytes int64) (dossier.Attachment, error) {
	p, err := s.shelf.Create(ctx)
	if err != nil {
		return dossier.Attachment{}, err
	}
	if meter, _ := ctx.Value(meterKey{}).(func(Pending) Pending); meter != nil {
		p = meter(p)
	}
	defer p.Drop()
	key := encrypt.NewKey()
	in := &meter{r: io.LimitReader(r, maxBytes+1), hash: sha256.New()}
	sum, mark := sha256.New(), markFinder{}
	size, err := sealTo(io.MultiWriter(p, sum), key, io.TeeReader(&withContext{ctx, in}, &mark))
	if err != nil {
		return dossier.Attachment{}, err
	}
	if size > maxBytes {
		return dossier.Attachment{}, fmt.Errorf("more than %d bytes: %w", maxBytes, ErrTooLarge)
	}
	kind, _ := Sniff(in.head)
	out := dossier.Attachment{
		Blob: digest.Digest(sum.Sum(nil)), Plain: digest.Digest(in.hash.Sum(nil)),
		Size: size, Sealed: size + max(1, (size+ChunkSize-1)/ChunkSize)*encrypt.Overhead, Key: key[:], MediaType: kind,
	}
	if s.use(out.Blob); kind == PDF && !mark.found {
		s.unsigned.Add(out.Blob, struct{}{})
	}
	return out, p.Keep(out.Blob)
}

// sealTo returns the number of plain bytes.
func sealTo(w io.Writer, key encrypt.Key, r io.Reader) (int64, error) {
	sealed := encrypt.NewCipher(key).Encrypter(w, ChunkSize)
	size, err := copyPooled(sealed, r)
	if err != nil {
		return 0, err
	}
	return size, sealed.Close()
}

type meterKey struct{}

// Metered returns a context under which each file that Put seals is written through a meter, which may refuse it. Nil
// takes the meter away.
func Metered(ctx context.Context, meter func(Pending) Pending) context.Context {
	return context.WithValue(ctx, meterKey{}, meter)
}

// use keeps a file from being swept for a while, before anybody is told that it is there.
func (s *Store) use(blob digest.Digest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.used[blob] = time.Now()
}

// meter hashes what is read through it and remembers its beginning.
type meter struct {
	r    io.Reader
	hash hash.Hash
	head []byte
}

func (m *meter) Read(b []byte) (int, error) {
	n, err := m.r.Read(b)
	m.hash.Write(b[:n])
	if miss := sniffSize - len(m.head); miss > 0 {
		m.head = append(m.head, b[:min(n, miss)]...)
	}
	return n, err
}

// PutSealed stores ciphertext that arrives from elsewhere, after checking that it is size bytes and has the digest it
// was announced by (else ErrMismatch). One that is held already is not read again.
func (s *Store) PutSealed(ctx context.Context, r io.Reader, want digest.Digest, size int64) error {
	if held, err := s.Has(ctx, want); err != nil || held {
		return err
	}
	p, err := s.shelf.Create(ctx)
	if err != nil {
		return fmt.Errorf("store attachment %s: %w", want.Short(), err)
	}
	defer p.Drop()
	sum := sha256.New()
	n, err := copyPooled(io.MultiWriter(p, sum), io.LimitReader(&withContext{ctx, r}, size+1))
	if err == nil && (n != size || !bytes.Equal(sum.Sum(nil), want[:])) {
		err = ErrMismatch
	}
	if err == nil {
		s.use(want)
		err = p.Keep(want)
	}
	if err != nil {
		return fmt.Errorf("store attachment %s: %w", want.Short(), err)
	}
	return nil
}

// copies are the buffers of files that are being stored.
var copies = sync.Pool{New: func() any { return new([32 << 10]byte) }}

// copyPooled is [io.Copy] with a buffer of the pool.
func copyPooled(w io.Writer, r io.Reader) (int64, error) {
	buffer := copies.Get().(*[32 << 10]byte)
	defer copies.Put(buffer)
	return io.CopyBuffer(w, r, buffer[:])
}

type withContext struct {
	ctx context.Context
	r   io.Reader
}

func (c *withContext) Read(b []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.r.Read(b)
}

// Has tells whether a file is held, without reading it. One that is will not be swept for a while.
func (s *Store) Has(ctx context.Context, blob digest.Digest) (bool, error) {
	s.use(blob)
	f, err := s.shelf.Open(ctx, blob)
	if errors.Is(err, ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return true, f.Close()
}

// Sweep removes the files that nobody keeps and that were last written, or said to be held, before a time, so that one
// whose act is not yet committed is spared: an hour ago is right. It returns how many went.
func (s *Store) Sweep(
	ctx context.Context, before time.Time, keep func(digest.Digest) (bool, error),
) (removed int, err error) {
	return s.sweep(ctx, s.shelf.Each, before, keep)
}

// SweepRecent is [Store.Sweep] without a listing of all files. It looks at those that were written or asked for since
// the last sweep, and at some that have lost an owner. It counts a missing one as gone.
func (s *Store) SweepRecent(
	ctx context.Context, released []digest.Digest, before time.Time, keep func(digest.Digest) (bool, error),
) (removed int, err error) {
	s.mu.Lock()
	names := slices.AppendSeq(released, maps.Keys(s.used))
	s.mu.Unlock()

	each := func(ctx context.Context, fn func(Entry) error) error {
		for _, name := range names {
			if err := errors.Join(ctx.Err(), fn(Entry{Name: name})); err != nil {
				return err
			}
		}
		return nil
	}
	return s.sweep(ctx, each, before, keep)
}

func (s *Store) sweep(
	ctx context.Context, each func(context.Context, func(Entry) error) error, before time.Time,
	keep func(digest.Digest) (bool, error),
) (removed int, err error) {
	err = each(ctx, func(e Entry) error {
		if !e.Modified.Before(before) {
			return nil
		}
		if needed, err := keep(e.Name); err != nil || needed {
			return err
		}
		gone, err := s.remove(ctx, e.Name, before)
		if gone {
			removed++
		}
		return err
	})
	s.forget(before)
	if err != nil {
		err = fmt.Errorf("sweep attachments: %w", err)
	}
	return removed, err
}

// Remove removes a file at once. The caller knows that nothing names it, and that nothing is about to.
func (s *Store) Remove(ctx context.Context, blob digest.Digest) error {
	return s.shelf.Remove(ctx, blob)
}

// IsWhole reads a file through, and tells whether it is here and undamaged.
func (s *Store) IsWhole(ctx context.Context, blob digest.Digest) bool {
	r, err := s.Raw(ctx, blob)
	return err == nil && r.Close() == nil
}

// remove removes a file unless somebody was told meanwhile that it is there.
func (s *Store) remove(ctx context.Context, blob digest.Digest, before time.Time) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if at, ok := s.used[blob]; ok && !at.Before(before) {
		return false, nil
	}
	err := s.shelf.Remove(ctx, blob)
	return err == nil, err
}

func (s *Store) forget(before time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.used, func(_ digest.Digest, at time.Time) bool { return at.Before(before) })
}

// Each calls fn for every file that is held, in no order, until it fails.
func (s *Store) Each(ctx context.Context, fn func(Entry) error) error { return s.shelf.Each(ctx, fn) }
