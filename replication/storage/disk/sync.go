package disk

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// Linux reports a failed write-back once. It then treats the pages as written, and the next sync succeeds. So the
// first failure concerns the whole process, whichever package meets it, and the watchers belong to the process too.
var watchers struct {
	sync.Mutex
	all []*watcher // replaced, never changed
}

type watcher struct {
	prefix string
	see    func(path string, err error) error
}

// Watch calls see with the outcome of every sync in a folder or below it, until stop is called. What see returns is
// the outcome for the next watcher, and for the writer. Name the folder as the writers do.
func Watch(dir string, see func(path string, err error) error) (stop func()) {
	w := &watcher{asFolder(dir), see}
	watchers.Lock()
	defer watchers.Unlock()
	watchers.all = append(slices.Clone(watchers.all), w)
	return func() {
		watchers.Lock()
		defer watchers.Unlock()
		watchers.all = slices.DeleteFunc(slices.Clone(watchers.all), func(v *watcher) bool { return v == w })
	}
}

func asFolder(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	return path + string(filepath.Separator)
}

// Sync makes a file durable and tells the watchers. After a failure it drops the file from the system's cache, so that
// whoever goes on with the file reads what the disk has.
func Sync(f *os.File) error {
	err := f.Sync()
	if err != nil {
		dropCache(f)
	}
	return Synced(f.Name(), err)
}

// Synced tells the watchers of a sync that a library has made, and returns its outcome.
func Synced(path string, err error) error {
	watchers.Lock()
	all := watchers.all
	watchers.Unlock()
	place := asFolder(path)
	for _, w := range all {
		if strings.HasPrefix(place, w.prefix) {
			err = w.see(path, err)
		}
	}
	return err
}
