package system

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// This file handles file ownership: it keeps a data folder owned by the user who runs the service. People run commands
// as root, because only root can read the recovery key or a stick. The service could not open the files that root
// makes.
//
// It never follows a link out of the folder, and does nothing on systems whose files have no numbered owner.

// Owner is the owner of a file. The zero value is root.
type Owner struct{ UID, GID int }

// ClaimFolder says whose a folder is.
type ClaimFolder struct {
	Owner
	// Top is the data folder or, where that is still to be made, the highest folder that will be made for it.
	Top string
}

// OwnerOf finds the owner of a data folder. One that is still to be made belongs to the owner of the folder above it,
// unless everybody may write there.
func OwnerOf(dir string) (ClaimFolder, error) {
	top, err := filepath.Abs(dir)
	if err != nil {
		return ClaimFolder{}, err
	}
	for at := top; ; top, at = at, filepath.Dir(at) {
		info, err := os.Stat(at)
		switch {
		case errors.Is(err, fs.ErrNotExist) && at != filepath.Dir(at):
			continue
		case err != nil:
			return ClaimFolder{}, err
		case at != top && info.Mode().Perm()&0o002 != 0:
			return ClaimFolder{Top: top}, nil
		}
		return ClaimFolder{userOf(info), top}, nil
	}
}

// Restore gives the owner all that belongs to root in the folder. It does nothing unless root calls it.
func (c ClaimFolder) Restore() error {
	if os.Geteuid() != 0 {
		return nil
	}
	err := c.eachOfRoot(func(root *os.Root, name string) error { return root.Lchown(name, c.UID, c.GID) })
	if err != nil {
		return fmt.Errorf("give %s to its owner: %w; %s", c.Top, err, c.Remedy())
	}
	return nil
}

// Adopt is [ClaimFolder.Restore] for a disk of another machine, on which the owner had another number.
func (c ClaimFolder) Adopt() error {
	if os.Geteuid() != 0 || c.UID == 0 {
		return nil
	}
	root, err := c.open()
	if err != nil {
		return err
	}
	defer root.Close()
	return fs.WalkDir(root.FS(), ".", func(name string, _ fs.DirEntry, err error) error {
		switch {
		case name == "lost+found":
			return fs.SkipDir
		case err != nil:
			return err
		}
		return root.Lchown(name, c.UID, c.GID)
	})
}

// Stray returns the name of a file that root has left in the folder of another user, "" where it finds none.
func (c ClaimFolder) Stray() (found string) {
	c.eachOfRoot(func(_ *os.Root, name string) error {
		found = name
		return fs.SkipAll
	})
	return found
}

// Remedy says how to give the whole folder to its owner by hand.
func (c ClaimFolder) Remedy() string {
	return fmt.Sprintf("as root: chown -R %d:%d %s", c.UID, c.GID, c.Top)
}

// eachOfRoot visits what belongs to root in the folder of another user.
func (c ClaimFolder) eachOfRoot(visit func(root *os.Root, name string) error) error {
	if c.UID == 0 {
		return nil
	}
	root, err := c.open()
	if err != nil {
		return err
	}
	defer root.Close()
	return fs.WalkDir(root.FS(), ".", func(name string, _ fs.DirEntry, err error) error {
		if name == "lost+found" { // the file system's own, where the folder is a whole disk
			return fs.SkipDir
		}
		var info fs.FileInfo
		if err == nil {
			info, err = root.Lstat(name)
		}
		if err == nil && userOf(info).UID == 0 {
			err = visit(root, name)
		}
		if errors.Is(err, fs.ErrNotExist) { // a running server has removed it
			return nil
		}
		return err
	})
}

// open opens the folder. A link in its place must lead to a folder of the owner, who may have made that link.
func (c ClaimFolder) open() (*os.Root, error) {
	root, err := os.OpenRoot(c.Top)
	if err != nil {
		return nil, err
	}
	opened, errOpened := root.Stat(".")
	named, errNamed := os.Lstat(c.Top)
	err = errors.Join(errOpened, errNamed)
	if err == nil && userOf(opened).UID != c.UID && !os.SameFile(opened, named) {
		err = errors.New("it is a link to somebody else's folder")
	}
	if err != nil {
		return nil, errors.Join(err, root.Close())
	}
	return root, nil
}
