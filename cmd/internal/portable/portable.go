// Package portable encrypts what leaves an office on a disk. A file is a tar archive in the format of age
// (https://age-encryption.org/v1), under a password. So it also opens without this program: age -d FILE | tar x.
package portable

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"filippo.io/age"

	"motcua/replication/storage/disk"
)

// Extension ends the name of an encrypted archive.
const Extension = ".tar.age"

// workFactor is that of scrypt. A password is random, so nobody needs to be slowed down.
const workFactor = 10

// Write makes an encrypted archive, durably. A crash leaves at most a file that ends with ".unfinished".
func Write(name, password string, fill func(*tar.Writer) error) error {
	to, err := age.NewScryptRecipient(password)
	if err != nil {
		return err
	}
	to.SetWorkFactor(workFactor)

	f, err := os.OpenFile(name+".unfinished", os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	defer f.Close()

	encrypted, err := age.Encrypt(f, to)
	if err != nil {
		return disk.Full(err)
	}
	files := tar.NewWriter(encrypted)
	rename := func() error { return os.Rename(f.Name(), name) }
	for _, step := range []func() error{
		func() error { return fill(files) }, files.Close, encrypted.Close, f.Sync, f.Close, rename,
	} {
		if err := step(); err != nil {
			return disk.Full(err)
		}
	}
	return disk.SyncDir(filepath.Dir(name))
}

// ErrPassword says that an archive is encrypted under another password.
var ErrPassword = errors.New("the password is wrong")

// Read calls each for the files of an encrypted archive. It fails if any byte of the archive was changed.
func Read(name, password string, each func(*tar.Header, io.Reader) error) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()

	identity, err := age.NewScryptIdentity(password)
	if err != nil {
		return ErrPassword
	}
	plain, err := age.Decrypt(f, identity)
	if _, wrong := errors.AsType[*age.NoIdentityMatchError](err); wrong {
		return ErrPassword
	}
	if err != nil {
		return err
	}

	if err := Each(plain, each); err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, plain)
	return err
}

// Each calls each for the files of a tar stream.
func Each(r io.Reader, each func(*tar.Header, io.Reader) error) error {
	for files := tar.NewReader(r); ; {
		h, err := files.Next()
		if err == io.EOF {
			return nil
		}
		if err == nil && h.Typeflag == tar.TypeReg {
			err = each(h, files)
		}
		if err != nil {
			return err
		}
	}
}

// Add adds a file to an archive.
func Add(to *tar.Writer, h *tar.Header, r io.Reader) error {
	if err := to.WriteHeader(h); err != nil {
		return err
	}
	_, err := io.Copy(to, r)
	return err
}

// Append adds to a file below a folder, and makes what is missing. Only the owner can read them.
func Append(root *os.Root, name string, r io.Reader) error {
	if err := root.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	f, err := root.OpenFile(name, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, r)
	return errors.Join(err, f.Close())
}

// In lists the encrypted archives in a folder.
func In(folder string) (names []string) {
	entries, _ := os.ReadDir(folder) // what is no folder has none
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), Extension) {
			names = append(names, filepath.Join(folder, e.Name()))
		}
	}
	return names
}

// Open copies a folder into another, and unpacks its encrypted archives there. It replaces no file of those archives,
// and skips the other files that are there already: so the disks of one hand-over can follow each other.
func Open(folder, to, password string) error {
	if err := os.MkdirAll(to, 0o700); err != nil {
		return err
	}
	root, err := os.OpenRoot(to)
	if err != nil {
		return err
	}
	defer root.Close()

	unpack := func(h *tar.Header, r io.Reader) error {
		if _, err := root.Lstat(h.Name); err == nil {
			return fmt.Errorf("%s is there already: name an empty folder", filepath.Join(to, h.Name))
		}
		return Append(root, h.Name, r)
	}
	for _, name := range In(folder) {
		if err := Read(name, password, unpack); err != nil {
			return fmt.Errorf("%s: %w", name, disk.Full(err))
		}
	}

	return fs.WalkDir(os.DirFS(folder), ".", func(name string, e fs.DirEntry, err error) error {
		_, errThere := root.Lstat(name)
		if err != nil || !e.Type().IsRegular() || strings.Contains(name, Extension) || errThere == nil {
			return err
		}
		f, err := os.Open(filepath.Join(folder, name))
		if err != nil {
			return err
		}
		defer f.Close()
		return Append(root, name, f)
	})
}
