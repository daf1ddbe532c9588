package backupserver

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/replication"
)

// Bucket is an object store. A missing object is [fs.ErrNotExist], except for Delete. An object is durable when Put
// returns, and every later request sees it.
type Bucket interface {
	Put(ctx context.Context, key string, r io.Reader, size int64) error
	Get(ctx context.Context, key string, from int64) (io.ReadCloser, error)
	Size(ctx context.Context, key string) (int64, error)
	// List calls each with the objects below a prefix whose keys follow after, in order, until it returns false.
	List(ctx context.Context, prefix, after string, each func(key string, size int64) bool) error
	Delete(ctx context.Context, key string) error
}

// What is in a bucket, for each office:
//
//	files/NAME, segments/NAME, streams/STREAM/N, damaged/, drops    as in a folder
//	heads    the lease: which server writes
//	used     the summary: about how many bytes there are, and where the streams stand
const (
	headsKey = "heads"
	usedKey  = "used"
)

// smallFile is up to how many bytes a file passes to a store through memory.
const smallFile = 256 << 10

// bucketShelf is an office's backup in a bucket, for the time of one conversation. A round of the office costs three
// requests: the lease is read, and a segment and its record are written.
type bucketShelf struct {
	*bucketState
	ctx    context.Context
	b      Bucket
	prefix string
	self   replication.Name
	local  *folder // files on their way
	log    *slog.Logger

	seen    sighting // the last one
	term    string   // of the lease under which the state was read
	holding bool     // the lease was this server's in this conversation
	stored  File     // the last one of this conversation
}

func (s *bucketShelf) fetch(key string) ([]byte, error) {
	r, err := s.b.Get(s.ctx, s.prefix+key, 0)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(io.LimitReader(r, maxMessage))
}

func (s *bucketShelf) get(key string, v any) error {
	b, err := s.fetch(key)
	if err != nil {
		return err
	}
	if err := cbor.Unmarshal(b, v); err != nil {
		return fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return nil
}

func (s *bucketShelf) set(key string, v any) (int64, error) {
	b, err := cbor.Marshal(v)
	if err != nil {
		return 0, err
	}
	return int64(len(b)), s.writeBytes(key, b)
}

func (s *bucketShelf) writeBytes(key string, b []byte) error {
	return s.write(key, bytes.NewReader(b), int64(len(b)))
}

// each calls do with the objects below a folder, by their keys without the office's prefix.
func (s *bucketShelf) each(dir string, do func(key string, size int64)) error {
	return s.b.List(s.ctx, s.prefix+dir, "", func(key string, size int64) bool {
		do(strings.TrimPrefix(key, s.prefix), size)
		return true
	})
}

func recordKey(p Place) string { return fmt.Sprintf("%s/%x/%012d", streamsFolder, p.Stream, p.Number) }

func placeOf(key string) (Place, bool) {
	id, errID := hex.DecodeString(path.Base(path.Dir(key)))
	n, err := strconv.ParseUint(path.Base(key), 10, 64)
	if errID != nil || err != nil || len(id) != len(StreamID{}) {
		return Place{}, false
	}
	return Place{StreamID(id), n}, true
}

func fileKey(name digest.Digest, segment bool) string {
	if segment {
		return segmentFolder + "/" + name.String()
	}
	return filesFolder + "/" + name.String()
}

func (s *bucketShelf) read(p Place) (r signed.Record, err error) {
	if err = s.get(recordKey(p), &r); errors.Is(err, fs.ErrNotExist) {
		err = deny(NotHere, nil)
	}
	return r, err
}

func (s *bucketShelf) put(p Place, r signed.Record, next Head) error {
	size, err := s.set(recordKey(p), r)
	if err != nil {
		return err
	}

	// The record counts from here on, for every server.
	s.setHead(p.Stream, &next)
	if p.Number == 0 { // so that the other servers never count zero bytes
		s.noted = outdated
	}
	return s.grow(size)
}

func (s *bucketShelf) has(name digest.Digest, segment bool) (int64, bool, error) {
	if last := s.stored; segment && last.Segment && last.Name == name {
		return last.Size, true, nil
	}

	size, err := s.b.Size(s.ctx, s.prefix+fileKey(name, segment))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, false, nil
	}
	return size, err == nil, err
}

func (s *bucketShelf) files(after digest.Digest) (out []File, err error) {
	from := ""
	if after != (digest.Digest{}) {
		from = s.prefix + fileKey(after, false)
	}
	err = s.b.List(s.ctx, s.prefix+filesFolder+"/", from, func(key string, size int64) bool {
		if name, err := digest.Parse(path.Base(key)); err == nil {
			out = append(out, File{Name: name, Size: size})
		}
		return len(out) < MaxNames
	})
	return out, err
}

func (s *bucketShelf) open(q Range) (io.ReadCloser, error) {
	r, err := s.b.Get(s.ctx, s.prefix+fileKey(q.Name, q.Segment), q.From)
	if err != nil || q.Segment || q.From > 0 {
		return r, err
	}
	return checkedPaper{r, sha256.New(), s, q.Name}, nil
}

// checkedPaper deletes an attachment that is read through and proves damaged. Its machine then sends it again.
type checkedPaper struct {
	io.ReadCloser
	sum  hash.Hash
	s    *bucketShelf
	name digest.Digest
}

func (c checkedPaper) Read(p []byte) (int, error) {
	n, err := c.ReadCloser.Read(p)
	if c.sum.Write(p[:n]); err == io.EOF && digest.Digest(c.sum.Sum(nil)) != c.name {
		key := fileKey(c.name, false)
		c.s.log.Error("an attachment in a store is damaged and is deleted", "path", c.s.prefix+key)
		return n, cmp.Or(c.s.b.Delete(c.s.ctx, c.s.prefix+key), err)
	}
	return n, err
}

func (s *bucketShelf) shelf() shelf { return shelf{&s.tally, s, s, s, s.local, s} }

// fill checks a file, and passes it on.
func (s *bucketShelf) fill(v File, from int64, r io.Reader) (err error) {
	if from == 0 && v.Size <= smallFile {
		err = s.passThroughMemory(v, r)
	} else {
		err = s.passThroughDisk(v, from, r)
	}
	if err != nil {
		return err
	}

	s.stored = v
	return s.grow(v.Size)
}

func (s *bucketShelf) passThroughMemory(v File, r io.Reader) error {
	b := make([]byte, v.Size)
	if n, err := io.ReadFull(r, b); err != nil { // it resumes from the disk
		return errors.Join(err, s.local.fill(v, 0, bytes.NewReader(b[:n])))
	}
	if digest.Of(b) != v.Name {
		return deny(NotGenuine, nil)
	}

	s.local.removed(s.local.partPath(v.Name)) // an attempt may have left an empty one
	return s.writeBytes(fileKey(v.Name, v.Segment), b)
}

func (s *bucketShelf) passThroughDisk(v File, from int64, r io.Reader) error {
	if err := s.local.fill(v, from, r); err != nil {
		return err
	}

	// A crash from here on leaves a file that the hourly job deletes. The machine sends it again.
	name := s.local.filePath(v.Name, v.Segment)
	defer s.local.removed(name)
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	return s.write(fileKey(v.Name, v.Segment), f, v.Size)
}

func (s *bucketShelf) remove(keys []string) error {
	for some := range slices.Chunk(keys, atOnce) {
		if err := s.hold(); err != nil {
			return err
		}
		if err := inParallel(len(some), func(i int) error { return s.b.Delete(s.ctx, s.prefix+some[i]) }); err != nil {
			s.local.tenure.state.Store(nil) // only the bucket knows what is left
			return err
		}
	}
	return nil
}

func keepNone(string) bool { return false }

// removeIn deletes the objects below a folder that are not kept.
func (s *bucketShelf) removeIn(dir string, kept func(key string) bool) error {
	var keys []string
	err := s.each(dir+"/", func(key string, _ int64) {
		if !kept(key) {
			keys = append(keys, key)
		}
	})
	if err != nil {
		return err
	}
	return s.remove(keys)
}

func (s *bucketShelf) openDrops() (io.ReadCloser, error) {
	return s.b.Get(s.ctx, s.prefix+dropsFile, 0)
}

func (s *bucketShelf) saveDrops(b []byte) error {
	if b == nil {
		return s.remove([]string{dropsFile})
	}
	return s.writeBytes(dropsFile, b)
}

// erase does not sweep: the office may be about to send the record of a segment that is here.
func (s *bucketShelf) erase(streams []Head) error {
	theirs, err := namedSegments(s, streams)
	if err != nil {
		return err
	}
	needed, err := namedSegments(s, slices.DeleteFunc(s.list(), func(h Head) bool { return slices.Contains(streams, h) }))
	if err != nil {
		return err
	}

	stays := func(key string) bool { return !theirs[path.Base(key)] || needed[path.Base(key)] }
	if err := s.removeIn(segmentFolder, stays); err != nil {
		return err
	}
	for _, h := range streams {
		if err := s.removeIn(streamsFolder+"/"+streamName(h.Stream), keepNone); err != nil {
			return err
		}
		s.setHead(h.Stream, nil)
	}
	return s.recount()
}

func (s *bucketShelf) dropFiles(names []digest.Digest) error {
	if len(names) == 0 {
		return nil
	}

	var keys []string
	for _, name := range names {
		keys = append(keys, fileKey(name, false))
	}
	if err := s.remove(keys); err != nil {
		return err
	}
	return s.recount()
}

func (s *bucketShelf) sweep() error {
	named, err := namedSegments(s, s.list())
	if err == nil {
		err = s.removeIn(segmentFolder, func(key string) bool { return named[path.Base(key)] })
	}
	if err == nil {
		err = s.removeIn(streamsFolder, func(key string) bool {
			p, _ := placeOf(key)
			h, ok := s.head(p.Stream)
			return ok && p.Number <= h.Number
		})
	}
	if err != nil {
		return err
	}
	return s.recount()
}

func (s *bucketShelf) tidy(alone, keepsNothing bool) error {
	if !alone {
		return s.sweep()
	}

	err := errors.Join(s.local.tidy(true, true), s.removeIn(damagedFolder, keepNone))
	if err == nil && keepsNothing {
		err = s.removeIn(filesFolder, keepNone)
	}
	if err != nil {
		return err
	}
	return s.sweep()
}

// cutBack sets aside the records from a damaged one on. The caller has entered as the office's visit.
func (s *bucketShelf) cutBack(bad Place, why error, log *slog.Logger) error {
	if err := s.hold(); err != nil {
		return err
	}
	h, kept := s.head(bad.Stream)
	if !kept || h.Number < bad.Number {
		return nil // trimmed or cut meanwhile
	}
	log.Error("a backup is damaged and is cut back", "path", s.prefix+recordKey(bad), "err", why)

	// The last goes first: a crash leaves a stream that the next check cuts again.
	defer s.local.tenure.state.Store(nil)
	for n := h.Number + 1; n > bad.Number; n-- {
		p := Place{bad.Stream, n - 1}
		b, err := s.fetch(recordKey(p))
		if err == nil {
			err = s.writeBytes(damagedFolder+"/"+damagedName(p), b)
		}
		if err != nil && !isDamage(err) {
			return err
		}
		if err := s.remove([]string{recordKey(p)}); err != nil {
			return err
		}
	}
	return nil
}
