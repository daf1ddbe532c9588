package backupserver

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/replication"
	"motcua/replication/storage/disk"
)

// What is on disk, for each office:
//
//	files/ab/NAME       an attachment, whole
//	segments/ab/NAME    the file of a segment, whole
//	parts/NAME          one that is coming in
//	streams/STREAM/N    record N of a stream: 0 is its start
//	damaged/            what was found damaged, and what followed it in its stream
//	dropped/STREAM      a stream that is being deleted
//	drops               what the office has dropped, and when
//	checked             when all of it was last read through
const (
	filesFolder   = "files"
	segmentFolder = "segments"
	partsFolder   = "parts"
	streamsFolder = "streams"
	damagedFolder = "damaged"
	droppedFolder = "dropped"
	dropsFile     = "drops"
	checkedFile   = "checked"
	maxStreams    = 4 // of one office: older ones go
	maxParts      = 8 // files of one office that have broken off
)

// folder is one office's.
type folder struct {
	tally
	dir       string
	lastDrops atomic.Pointer[drops]
	tenure    tenure // of a folder through which files pass to a store
}

func folderName(office replication.Name) string { return digest.Of([]byte(office)).String()[:32] }

func openFolder(dir string) (*folder, error) {
	f := &folder{dir: dir, heads: map[StreamID]Head{}}
	for _, d := range []string{filesFolder, segmentFolder, partsFolder, streamsFolder} {
		if err := os.MkdirAll(filepath.Join(dir, d), 0o700); err != nil {
			return nil, err
		}
	}
	err := filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() || e.Name() == checkedFile || e.Name() == dropsFile {
			return err
		}
		info, err := e.Info()
		if err == nil {
			f.used += info.Size()
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return f, f.readHeads()
}

// readHeads finds where each stream stands: its last record is the one with the highest number.
func (f *folder) readHeads() error {
	streams, err := os.ReadDir(filepath.Join(f.dir, streamsFolder))
	if err != nil {
		return err
	}
	for _, e := range streams {
		b, err := hex.DecodeString(e.Name())
		if err != nil || len(b) != len(StreamID{}) {
			return fmt.Errorf("%s does not belong here: move it away", filepath.Join(f.dir, streamsFolder, e.Name()))
		}
		id := StreamID(b)
		last := uint64(0)
		records, err := os.ReadDir(f.streamDir(id))
		if err != nil {
			return err
		}
		if len(records) == 0 {
			continue // a crash has come before the start was there
		}
		for _, r := range records {
			var n uint64
			if _, err := fmt.Sscanf(r.Name(), "%d", &n); err == nil {
				last = max(last, n)
			}
		}
		if err := f.findHead(id, last+1); err != nil {
			return err
		}
	}
	return nil
}

func (f *folder) streamDir(id StreamID) string {
	return filepath.Join(f.dir, streamsFolder, hex.EncodeToString(id[:]))
}

func (f *folder) recordPath(p Place) string {
	return filepath.Join(f.streamDir(p.Stream), fmt.Sprintf("%012d", p.Number))
}

func (f *folder) filePath(name digest.Digest, segment bool) string {
	shelf := filesFolder
	if segment {
		shelf = segmentFolder
	}
	return filepath.Join(f.dir, shelf, name.String()[:2], name.String())
}

func (f *folder) partPath(name digest.Digest) string {
	return filepath.Join(f.dir, partsFolder, name.String())
}

func (f *folder) read(p Place) (r signed.Record, err error) {
	b, err := os.ReadFile(f.recordPath(p))
	if errors.Is(err, fs.ErrNotExist) {
		return r, deny(NotHere, nil)
	}
	if err != nil {
		return r, err
	}
	if err := cbor.Unmarshal(b, &r); err != nil {
		return r, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return r, nil
}

// put stores a record as the head of its stream. It is durable when put returns.
func (f *folder) put(p Place, r signed.Record, next Head) error {
	b, err := cbor.Marshal(r)
	if err != nil {
		return err
	}
	if err := makeFolder(f.streamDir(p.Stream)); err != nil {
		return err
	}
	if err := disk.WriteFile(f.recordPath(p), b); err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.heads[p.Stream] = next
	f.used += int64(len(b))
	return nil
}

func (f *folder) removed(path string) {
	info, err := os.Stat(path)
	if err == nil && os.Remove(path) == nil {
		f.addUsed(-info.Size())
	}
}

func (f *folder) has(name digest.Digest, segment bool) (int64, bool, error) {
	info, err := os.Stat(f.filePath(name, segment))
	if err != nil {
		return 0, false, nil
	}
	return info.Size(), true, nil
}

func (f *folder) open(q Range) (io.ReadCloser, error) {
	r, err := disk.Open(f.filePath(q.Name, q.Segment))
	if err != nil {
		return nil, err
	}
	if _, err := r.Seek(q.From, io.SeekStart); err != nil {
		return nil, errors.Join(err, r.Close())
	}
	return r, nil
}

func (f *folder) shelf() shelf { return shelf{&f.tally, f, f, f, f, nil} }

// begun returns how much of a file is here.
func (f *folder) begun(name digest.Digest) int64 {
	info, err := os.Stat(f.partPath(name))
	if err != nil {
		return 0
	}
	return info.Size()
}

// room tells whether a file may come in: within what is left of the office's quota, and not as one of too many that
// have broken off, of which the oldest gives way.
func (f *folder) room(v File, left int64) error {
	if v.Size <= 0 || v.Size > MaxFile || v.Size-f.begun(v.Name) > left {
		return deny(Full, nil)
	}
	parts, err := os.ReadDir(filepath.Join(f.dir, partsFolder))
	if err != nil {
		return err
	}
	if len(parts) >= maxParts && f.begun(v.Name) == 0 {
		oldest := slices.MinFunc(parts, func(a, b fs.DirEntry) int { return modified(a).Compare(modified(b)) })
		f.removed(filepath.Join(f.dir, partsFolder, oldest.Name()))
	}
	return nil
}

func modified(e fs.DirEntry) time.Time {
	info, err := e.Info()
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// fill takes the bytes of a file from where it broke off, and gives it its name once it is whole and the one that was
// announced.
func (f *folder) fill(v File, from int64, r io.Reader) error {
	w, err := os.OpenFile(f.partPath(v.Name), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return disk.Full(err)
	}
	defer w.Close()
	if _, err := w.Seek(from, io.SeekStart); err != nil {
		return err
	}
	n, err := io.Copy(w, io.LimitReader(r, v.Size-from))
	f.addUsed(n)
	if err := errors.Join(err, disk.Sync(w)); err != nil {
		return disk.Full(err)
	}
	if from+n < v.Size {
		return io.ErrUnexpectedEOF
	}
	return f.keep(v, w)
}

func (f *folder) keep(v File, w *os.File) error {
	sum := sha256.New()
	if _, err := w.Seek(0, io.SeekStart); err != nil {
		return err
	}
	n, err := io.Copy(sum, w)
	w.Close() // it is synced, and Windows neither removes nor renames an open file
	if err != nil || n != v.Size || digest.Digest(sum.Sum(nil)) != v.Name {
		f.removed(f.partPath(v.Name))
		return deny(NotGenuine, err)
	}
	path := f.filePath(v.Name, v.Segment)
	if err := makeFolder(filepath.Dir(path)); err != nil {
		return err
	}
	// A crash before the rename leaves a part, which is found whole at the next attempt.
	if err := os.Rename(f.partPath(v.Name), path); err != nil {
		return disk.Full(err)
	}
	return disk.SyncDir(filepath.Dir(path))
}

// makeFolder makes a folder durably, unless it is there.
func makeFolder(dir string) error {
	if _, err := os.Stat(dir); err == nil {
		return nil
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return disk.Full(err)
	}

	if err := disk.SyncDir(filepath.Dir(dir)); err != nil {
		return errors.Join(err, os.Remove(dir)) // so that the next attempt syncs
	}
	return nil
}

// files lists at most MaxNames files after a name.
func (f *folder) files(after digest.Digest) (out []File, err error) {
	shelves, err := os.ReadDir(filepath.Join(f.dir, filesFolder))
	if err != nil {
		return nil, err
	}
	last := after.String()
	for _, s := range shelves {
		if s.Name() < last[:2] {
			continue
		}
		names, err := os.ReadDir(filepath.Join(f.dir, filesFolder, s.Name()))
		if err != nil {
			return nil, err
		}
		for _, e := range names {
			name, bad := digest.Parse(e.Name())
			info, err := e.Info()
			if bad != nil || err != nil || after != (digest.Digest{}) && strings.Compare(e.Name(), last) <= 0 {
				continue
			}
			if out = append(out, File{Name: name, Size: info.Size()}); len(out) == MaxNames {
				return out, nil
			}
		}
	}
	return out, nil
}
