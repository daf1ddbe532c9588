package attachment

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
	"motcua/node/store/blob"
)

// Folder is where the office's scanner writes. It follows no link. It is safe for concurrent use.
type Folder struct {
	Path string // "" where the office has none
	Now  func() time.Time

	mu    sync.Mutex
	seen  map[digest.Digest]time.Time // since when each file has been as it is
	taken map[digest.Digest]bool      // in a dossier, but could not be removed
}

// Found is a file in the folder.
type Found struct {
	ID      digest.Digest // changes when the file does
	Name    string        // below the folder, as the disk has it
	Size    int64
	At      time.Time
	Writing bool // the scanner may not have finished it
}

// Why a file of the folder is not taken.
var (
	ErrWriting = errors.New("the scanner is still writing the file")
	ErrChanged = errors.New("the file has changed in the scanner's folder, or is gone")
)

const (
	settleTime = 3 * time.Second // a file counts as written when it has not changed for so long
	maxEntries = 20_000          // that are looked at
	maxDepth   = 2               // scanners make a folder for each counter or day
)

var scanEndings = []string{".pdf", ".jpg", ".jpeg", ".png", ".tif", ".tiff"}

func found(name string, info fs.FileInfo) Found {
	id := digest.Of(fmt.Appendf(nil, "%d %d %s", info.Size(), info.ModTime().UnixNano(), name))
	return Found{ID: id, Name: name, Size: info.Size(), At: info.ModTime()}
}

// List returns the scans in the order in which they were made.
func (f *Folder) List() (out []Found, err error) {
	if f.Path == "" {
		return nil, nil
	}
	root, err := os.OpenRoot(f.Path) // anew each time: a share may be mounted again
	if err != nil {
		return nil, err
	}
	defer root.Close()
	if out, err = scansIn(root, ".", maxDepth, new(maxEntries)); err != nil {
		return nil, err
	}
	sorting.SortFunc(out, func(a, b Found) int { // within a second, scan9 comes before scan10
		return cmp.Or(cmp.Compare(a.At.Unix(), b.At.Unix()), len(a.Name)-len(b.Name), cmp.Compare(a.Name, b.Name))
	})
	return f.settle(out), nil
}

func scansIn(root *os.Root, dir string, depth int, left *int) (out []Found, err error) {
	d, err := root.Open(dir)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	entries, err := d.ReadDir(*left)
	if err != nil && err != io.EOF {
		return nil, err
	}
	*left -= len(entries)
	for _, e := range entries {
		switch name := path.Join(dir, e.Name()); {
		case strings.ContainsAny(e.Name()[:1], ".~"):
		case e.IsDir() && depth > 0 && *left > 0:
			below, _ := scansIn(root, name, depth-1, left) // one that is not ours to read hides no other
			out = append(out, below...)
		case e.Type().IsRegular() && slices.Contains(scanEndings, strings.ToLower(path.Ext(name))):
			if info, err := root.Lstat(name); err == nil {
				out = append(out, found(name, info))
			}
		}
	}
	return out, nil
}

// settle marks what has changed lately. A scanner's clock may be ahead, so it also counts since when a file is known.
func (f *Folder) settle(files []Found) []Found {
	f.mu.Lock()
	defer f.mu.Unlock()
	now, seen, taken := f.Now(), map[digest.Digest]time.Time{}, map[digest.Digest]bool{}
	for i, v := range files {
		seen[v.ID], taken[v.ID] = cmp.Or(f.seen[v.ID], now), f.taken[v.ID]
		files[i].Writing = v.Size == 0 || max(now.Sub(v.At), now.Sub(seen[v.ID])) < settleTime
	}
	f.seen, f.taken = seen, taken
	return slices.DeleteFunc(files, func(v Found) bool { return taken[v.ID] })
}

// find returns a file that is written.
func (f *Folder) find(id digest.Digest) (Found, error) {
	files, err := f.List()
	switch i := slices.IndexFunc(files, func(v Found) bool { return v.ID == id }); {
	case i < 0:
		return Found{}, errors.Join(ErrChanged, err)
	case files[i].Writing:
		return files[i], ErrWriting
	case files[i].Size > MaxFile:
		return files[i], blob.ErrTooLarge
	default:
		return files[i], nil
	}
}

func (f *Folder) read(v Found) ([]byte, error) {
	r, err := os.OpenInRoot(f.Path, v.Name)
	if err != nil {
		return nil, errors.Join(ErrChanged, err)
	}
	defer r.Close()
	b := make([]byte, v.Size)
	if _, err := io.ReadFull(r, b); err != nil || f.changed(v) {
		return nil, ErrWriting
	}
	return b, nil
}

// changed tells whether a file is there, and another than it was. Some scanners add each page to a whole file.
func (f *Folder) changed(v Found) bool {
	info, err := os.Lstat(path.Join(f.Path, v.Name))
	return err == nil && found(v.Name, info).ID != v.ID
}

// remove deletes a file that a dossier has, for it lies here unsealed. One that stays is not listed again.
func (f *Folder) remove(v Found) bool {
	f.mu.Lock()
	f.taken[v.ID] = true
	f.mu.Unlock()
	root, err := os.OpenRoot(f.Path)
	if err != nil {
		return false
	}
	defer root.Close()
	if !f.changed(v) {
		err = root.Remove(v.Name)
	}
	return err == nil || errors.Is(err, fs.ErrNotExist)
}
