package update

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// SharedFolder is the name of a folder beside the data folders of a server with many offices. Where it exists, their
// programs are hard links to its files: they take the disk and the memory once. Each office still has its own name for
// the file, so it loses nothing with that folder. Where a link cannot be made, an office keeps its own copy.
const SharedFolder = "programs"

func (f Folder) shared(name string) string {
	return filepath.Join(filepath.Dir(filepath.Clean(string(f))), SharedFolder, name)
}

// borrow puts the shared file of a name in the place of the folder's own, and tells whether it has.
func (f Folder) borrow(name string, want digest.Digest) bool {
	link := f.path("link-part")
	os.Remove(link)       // left by a crash
	defer os.Remove(link) // a rename leaves it where both names are one file
	if os.Link(f.shared(name), link) != nil {
		return false
	}
	found, err := digestOf(link)
	return err == nil && found == want && os.Rename(link, f.path(name)) == nil
}

// share makes one file of the folder's own, which is whole, and the shared one.
func (f Folder) share(name string, want digest.Digest) {
	if err := os.Link(f.path(name), f.shared(name)); !errors.Is(err, os.ErrExist) || f.borrow(name, want) {
		return
	}
	if os.Remove(f.shared(name)) == nil { // it is damaged
		os.Link(f.path(name), f.shared(name))
	}
}

// borrowProgram keeps the program at a path without writing it, if another office has. Otherwise it returns nil.
func (f Folder) borrowProgram(path, version string) *Program {
	if !exists(f.shared("")) || f.make() != nil {
		return nil
	}
	d, err := digestOf(path)
	p := &Program{Version: version, Digest: d}
	if err != nil || !f.borrow(p.file(), d) || disk.SyncDir(f.path("")) != nil {
		return nil
	}
	return p
}

// TidyShared removes the shared files that no data folder in dir has any more.
func TidyShared(dir string) error {
	folders, errFolders := os.ReadDir(dir)
	files, err := os.ReadDir(filepath.Join(dir, SharedFolder))
	if err = errors.Join(errFolders, err); err != nil {
		return err
	}
	for _, file := range files {
		has := func(e os.DirEntry) bool { return exists(Folder(filepath.Join(dir, e.Name())).path(file.Name())) }
		if !slices.ContainsFunc(folders, has) {
			err = errors.Join(err, os.Remove(filepath.Join(dir, SharedFolder, file.Name())))
		}
	}
	return err
}
