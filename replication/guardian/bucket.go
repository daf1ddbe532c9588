package guardian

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

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/crypto/wire"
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
//	files/NAME, segments/NAME, streams/STREAM/N, drops    as in a folder
//	heads    where the streams stand; a record counts once this names it
//	used     how many bytes there are; a crash leaves it too low until the next sweep
const (
	headsKey = "heads"
	usedKey  = "used"
)

// bucketShelf is an office's backup in a bucket, for the time of one conversation. Several servers share the bucket,
// so nothing is remembered for longer. The office talks with one of them at a time.
type bucketShelf struct {
	tally
	ctx    context.Context
	b      Bucket
	prefix string
	local  *folder // files on their way
	log    *slog.Logger
	saved  int64 // the bytes that the object "used" says
}

func (s *bucketShelf) load() error {
	if err := s.loadHeads(); err != nil {
		return err
	}
	err := s.get(usedKey, &s.saved)
	if s.used = s.saved; isDamage(err) {
		return s.recount()
	}
	return err
}

func (s *bucketShelf) get(key string, v any) error {
	r, err := s.b.Get(s.ctx, s.prefix+key, 0)
	if err != nil {
		return err
	}
	defer r.Close()
	b, err := io.ReadAll(io.LimitReader(r, maxMessage))
	if err != nil {
		return err
	}
	if err := wire.Unmarshal(b, v); err != nil {
		return fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return nil
}

func (s *bucketShelf) set(key string, v any) (int64, error) {
	b, err := wire.Marshal(v)
	if err != nil {
		return 0, err
	}
	return int64(len(b)), s.b.Put(s.ctx, s.prefix+key, bytes.NewReader(b), int64(len(b)))
}

// each calls do with the objects below a folder, by their keys without the office's prefix.
func (s *bucketShelf) each(dir string, do func(key string, size int64)) error {
	return s.b.List(s.ctx, s.prefix+dir, "", func(key string, size int64) bool {
		do(strings.TrimPrefix(key, s.prefix), size)
		return true
	})
}

func (s *bucketShelf) loadHeads() error {
	var heads []Head
	err := s.get(headsKey, &heads)
	if isDamage(err) {
		heads, err = s.findHeads()
	}
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.heads = map[StreamID]Head{}
	for _, h := range heads {
		s.heads[h.Stream] = h
	}
	return nil
}

// findHeads reads the last record of each stream. It serves where the object "heads" is lost.
func (s *bucketShelf) findHeads() (heads []Head, err error) {
	last := map[StreamID]uint64{}
	err = s.each(streamsFolder+"/", func(key string, _ int64) {
		if p, ok := placeOf(key); ok {
			last[p.Stream] = max(last[p.Stream], p.Number)
		}
	})
	for id, n := range last {
		if h, errRead := headAt(s, id, n); errRead == nil {
			heads = append(heads, h)
		} else if !isDamage(errRead) {
			return nil, errRead
		}
	}
	return heads, err
}

// setHead changes where one stream stands; nil drops it. It reads the heads first: another server may have written.
func (s *bucketShelf) setHead(id StreamID, h *Head) error {
	if err := s.loadHeads(); err != nil {
		return err
	}
	s.mu.Lock()
	if delete(s.heads, id); h != nil {
		s.heads[id] = *h
	}
	s.mu.Unlock()
	_, err := s.set(headsKey, append([]Head{}, s.list()...))
	return err
}

func (s *bucketShelf) saveUsed() error {
	if s.used == s.saved {
		return nil
	}
	_, err := s.set(usedKey, s.used)
	if err == nil {
		s.saved = s.used
	}
	return err
}

func (s *bucketShelf) recount() error {
	used := int64(0)
	err := s.each("", func(key string, size int64) {
		if key != headsKey && key != usedKey && key != dropsFile {
			used += size
		}
	})
	if err != nil {
		return err
	}
	s.used = used
	return s.saveUsed()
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

func (s *bucketShelf) read(p Place) (r record.Record, err error) {
	if err = s.get(recordKey(p), &r); errors.Is(err, fs.ErrNotExist) {
		err = deny(NotHere, nil)
	}
	return r, err
}

func (s *bucketShelf) put(p Place, r record.Record, next Head) error {
	// The office may have gone on through another server since this conversation began. No record is replaced.
	if err := s.loadHeads(); err != nil {
		return err
	}
	if h, begun := s.head(p.Stream); begun && h.Number+1 != p.Number || !begun && p.Number > 0 {
		return deny(OutOfTurn, nil)
	}

	size, err := s.set(recordKey(p), r)
	if err != nil {
		return err
	}
	// A crash here leaves a record that no head names. The machine sends it again.
	s.used += size
	if err := s.saveUsed(); err != nil {
		return err
	}
	return s.setHead(p.Stream, &next)
}

func (s *bucketShelf) has(name digest.Digest, segment bool) (int64, bool, error) {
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
		return n, cmp.Or(c.s.remove([]string{key}), err)
	}
	return n, err
}

func (s *bucketShelf) shelf() shelf { return shelf{&s.tally, s, s, s, s.local} }

// fill takes a file onto this machine's disk, where it can resume and is checked, and then passes it on.
func (s *bucketShelf) fill(v File, from int64, r io.Reader) error {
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
	if err := s.b.Put(s.ctx, s.prefix+fileKey(v.Name, v.Segment), f, v.Size); err != nil {
		return err
	}
	s.used += v.Size
	return s.saveUsed()
}

func (s *bucketShelf) remove(keys []string) error {
	return inParallel(len(keys), func(i int) error { return s.b.Delete(s.ctx, s.prefix+keys[i]) })
}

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
	return s.b.Put(s.ctx, s.prefix+dropsFile, bytes.NewReader(b), int64(len(b)))
}

// erase does not sweep: the office may be sending a segment through another server.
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
		if err := s.removeIn(streamsFolder+"/"+streamName(h.Stream), func(string) bool { return false }); err != nil {
			return err
		}
		if err := s.setHead(h.Stream, nil); err != nil {
			return err
		}
	}
	return s.recount()
}

func (s *bucketShelf) dropFiles(names []digest.Digest) error {
	for _, name := range names {
		size, _, err := s.has(name, false)
		if err == nil {
			err = s.remove([]string{fileKey(name, false)})
		}
		if err != nil {
			return errors.Join(err, s.saveUsed())
		}
		s.used = max(1, s.used-size) // a stream stays
	}
	return s.saveUsed()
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
	err := s.local.tidy(true, true)
	if err == nil && keepsNothing {
		err = s.removeIn(filesFolder, func(string) bool { return false })
	}
	if err == nil {
		err = s.sweep()
	}
	if err == nil && keepsNothing {
		err = s.remove([]string{headsKey, usedKey})
	}
	return err
}

func (s *bucketShelf) cutBack(bad Place, why error, log *slog.Logger) error {
	if err := s.loadHeads(); err != nil {
		return err
	}
	if h, kept := s.head(bad.Stream); !kept || h.Number < bad.Number {
		return nil // trimmed or cut meanwhile
	}
	log.Error("a backup is damaged and is cut back", "path", s.prefix+recordKey(bad), "err", why)
	if bad.Number == 0 {
		return s.setHead(bad.Stream, nil)
	}
	h, err := headAt(s, bad.Stream, bad.Number-1)
	if err != nil {
		return err
	}
	return s.setHead(bad.Stream, &h)
}
