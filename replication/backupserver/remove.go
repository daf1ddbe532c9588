package backupserver

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// forget checks an order against a shelf, and drops what it names. It deletes only what no restore can use.
func forget(f shelf, o Order, now int64) error {
	f.Lock()
	defer f.Unlock()

	if err := f.hold(); err != nil {
		return err
	}
	before, err := f.drops()
	if err != nil {
		return err
	}
	if err := admits(f, before, o); err != nil {
		return err
	}

	goes := func(h Head) bool {
		return slices.ContainsFunc(o.Streams, func(n Head) bool { return n.Stream == h.Stream })
	}
	other := func(h Head) bool { return !goes(h) && (o.Keep == nil || h.Stream != o.Keep.Stream) }
	alone := !slices.ContainsFunc(f.live(before), other)
	if !alone && len(o.Files) > 0 {
		return deny(OutOfTurn, nil)
	}
	absent, err := missing(f, o.Files)
	if err != nil {
		return err
	}

	err = f.changeDrops(func(d *drops) {
		for _, h := range f.live(*d) {
			if goes(h) {
				d.Streams[streamName(h.Stream)] = now
			}
		}
		for _, name := range o.Files {
			if !slices.Contains(absent, name) {
				d.Files[name] = cmp.Or(d.Files[name], now)
			}
		}
		if leaves := o.Tidy && o.Keep == nil; leaves && alone {
			d.AllFiles = cmp.Or(d.AllFiles, now)
		}
	})
	if err != nil || !o.Tidy {
		return err
	}

	// A crash here leaves files that no stream needs. The machine has no answer, and repeats its order.
	return f.tidy(alone, false)
}

func (f *folder) openDrops() (io.ReadCloser, error) {
	return disk.Open(filepath.Join(f.dir, dropsFile))
}

func (f *folder) saveDrops(b []byte) error {
	path := filepath.Join(f.dir, dropsFile)
	if b == nil {
		return errors.Join(os.RemoveAll(path), disk.SyncDir(f.dir))
	}
	return disk.WriteFile(path, b)
}

func (f *folder) erase(streams []Head) error {
	for _, h := range streams {
		if err := f.dropStream(h.Stream); err != nil {
			return err
		}
	}
	return f.sweep()
}

func (f *folder) dropFiles(names []digest.Digest) error {
	var paths []string
	for _, name := range names {
		paths = append(paths, f.filePath(name, false))
	}
	return f.remove(paths)
}

// admits checks that the backup to keep is here, and that the caller knows all of the streams that are to go.
func admits(f shelf, d drops, o Order) error {
	if k := o.Keep; k != nil {
		if h, ok := f.head(k.Stream); !ok || k.Number == 0 || h.Number < k.Number {
			return deny(NotHere, nil)
		}
		if h, err := headAt(f, k.Stream, k.Number); err != nil || h.ID != k.ID || d.hasStream(h) {
			return deny(NotHere, err)
		}
	}
	for _, named := range o.Streams {
		h, ok := f.head(named.Stream)
		if ok && h.ID != named.ID || o.Keep != nil && named.Stream == o.Keep.Stream {
			return deny(OutOfTurn, nil)
		}
	}
	return nil
}

// dropStream takes a stream out of the backup in one step. Its bytes stay until the folder is swept.
func (f *folder) dropStream(id StreamID) error {
	if _, ok := f.head(id); !ok {
		return nil
	}
	to := filepath.Join(f.dir, droppedFolder, filepath.Base(f.streamDir(id)))
	if err := errors.Join(f.removeIn(to, nil), os.RemoveAll(to), os.MkdirAll(filepath.Dir(to), 0o700)); err != nil {
		return err
	}
	if err := os.Rename(f.streamDir(id), to); err != nil {
		return err
	}
	f.mu.Lock()
	delete(f.heads, id)
	f.mu.Unlock()
	return disk.SyncDir(filepath.Join(f.dir, streamsFolder))
}

// tidy deletes what belongs to no stream. Alone tells that there is no stream but the one to keep, if any.
func (f *folder) tidy(alone, keepsNothing bool) error {
	err := f.sweep()
	if alone {
		err = errors.Join(err, f.removeIn(filepath.Join(f.dir, partsFolder), nil),
			f.removeIn(filepath.Join(f.dir, damagedFolder), nil))
	}
	if alone && keepsNothing {
		err = errors.Join(err, f.removeIn(filepath.Join(f.dir, filesFolder), nil))
	}
	return err
}

// sweep deletes the records of dropped streams, and the segments that no stream names.
func (f *folder) sweep() error {
	named, err := namedSegments(f, f.list())
	if err != nil {
		return err
	}
	dropped := filepath.Join(f.dir, droppedFolder)
	return errors.Join(
		f.removeIn(dropped, nil), os.RemoveAll(dropped), f.removeIn(filepath.Join(f.dir, segmentFolder), named))
}

// removeIn deletes the files below a folder, except those with some names.
func (f *folder) removeIn(dir string, except map[string]bool) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var paths []string
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if e.IsDir() {
			err = errors.Join(err, f.removeIn(path, except))
		} else if !except[e.Name()] {
			paths = append(paths, path)
		}
	}
	return errors.Join(err, f.remove(paths))
}

// remove deletes files for good: none comes back after a power cut.
func (f *folder) remove(paths []string) error {
	dirs := map[string]bool{}
	for _, path := range paths {
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err == nil {
			err = os.Remove(path)
		}
		if err != nil {
			return err
		}
		dirs[filepath.Dir(path)] = true
		f.addUsed(-info.Size())
	}
	for dir := range dirs {
		if err := disk.SyncDir(dir); err != nil {
			return err
		}
	}
	return nil
}

// trim makes room for a further stream: it drops the oldest beyond those that are kept. The newest with a
// segment always stays: streams that were begun and have nothing yet are no backup.
func (v *visit) trim() error {
	heads := v.f.live(v.drops)
	if len(heads) < maxStreams && v.drops.AllFiles == 0 {
		return nil
	}

	room := maxStreams - 1
	if newest := slices.IndexFunc(heads, func(h Head) bool { return h.Number > 0 }); newest >= 0 {
		heads = slices.Delete(heads, newest, newest+1)
		room--
	}
	return v.f.changeDrops(func(d *drops) {
		d.AllFiles = 0 // the office is back
		for _, h := range heads[min(room, len(heads)):] {
			d.Streams[streamName(h.Stream)] = v.g.cfg.Now().Unix()
		}
	})
}

func holding(f shelf, d drops) Holding {
	out := Holding{Heads: f.live(d)}
	for i, h := range out.Heads {
		start, _ := headAt(f, h.Stream, 0) // a start that cannot be read counts as the oldest
		if i == 0 || start.Made < out.Oldest {
			out.Oldest = start.Made
		}
	}
	out.Bytes = f.bytes()
	return out
}

// isGone tells whether an attachment was deleted.
func (f *folder) isGone(name digest.Digest) bool {
	_, err := os.Lstat(f.filePath(name, false))
	return errors.Is(err, fs.ErrNotExist)
}
