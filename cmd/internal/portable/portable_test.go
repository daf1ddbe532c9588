package portable

import (
	"archive/tar"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const password, secret = "PASSWORD", "Nguyễn Thị Hoa"

func written(t *testing.T, name string) (folder, file string) {
	folder = t.TempDir()
	file = filepath.Join(folder, "a"+Extension)
	err := Write(file, password, func(to *tar.Writer) error {
		return Add(to, &tar.Header{Name: name, Size: int64(len(secret))}, strings.NewReader(secret))
	})
	if err != nil {
		t.Fatal(err)
	}
	return folder, file
}

func TestAnArchiveOpensOnlyWholeAndWithItsPassword(t *testing.T) {
	folder, file := written(t, "a/name.txt")
	stored, _ := os.ReadFile(file)
	if bytes.Contains(stored, []byte(secret)) {
		t.Error("the archive has a name in clear")
	}
	if err := Open(folder, t.TempDir(), "OTHER"); !errors.Is(err, ErrPassword) {
		t.Errorf("another password: %v", err)
	}

	to := t.TempDir()
	err := Open(folder, to, password)
	if got, _ := os.ReadFile(filepath.Join(to, "a/name.txt")); err != nil || string(got) != secret {
		t.Errorf("opened %q: %v", got, err)
	}
	if Open(folder, to, password) == nil {
		t.Error("a second opening has added to the files")
	}

	if err := os.WriteFile(file, stored[:len(stored)-1], 0o600); err != nil {
		t.Fatal(err)
	}
	if Open(folder, t.TempDir(), password) == nil {
		t.Error("an archive without its last byte opens")
	}
}

func TestAnArchiveWritesOnlyIntoItsFolder(t *testing.T) {
	folder, _ := written(t, "../beside")
	to := t.TempDir()
	if err := Open(folder, filepath.Join(to, "in"), password); err == nil {
		t.Error("a path that leaves the folder is not refused")
	}
	if _, err := os.Stat(filepath.Join(to, "beside")); err == nil {
		t.Error("a file is written beside the folder")
	}
}
