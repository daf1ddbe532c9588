package testenv

import (
	"archive/tar"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"
)

// Released returns the path of a file that a release wrote. Each name begins with the release's commit.
func Released(name string) string { return filepath.Join(Top(), "cmd/testdata/released", name) }

// ReleaseBefore returns the path of the program of the release before this one.
func ReleaseBefore(t testing.TB) string {
	t.Helper()
	if program := os.Getenv("MOTCUA_RELEASED"); program != "" {
		return program
	}
	return Installed(t, "motcua-5bcd7534")
}

// Unpack unpacks a released archive into dir: the named folders, or all of it.
func Unpack(t testing.TB, archive, dir string, folders ...string) {
	t.Helper()
	f, err := os.Open(Released(archive))
	must(t, err)
	defer f.Close()
	z, err := zstd.NewReader(f)
	must(t, err)
	defer z.Close()
	for files := tar.NewReader(z); ; {
		h, err := files.Next()
		if err == io.EOF {
			return
		}
		must(t, err)
		holds := func(folder string) bool { return strings.HasPrefix(h.Name, folder+"/") }
		if len(folders) == 0 || slices.ContainsFunc(folders, holds) {
			must(t, extract(filepath.Join(dir, h.Name), h, files))
		}
	}
}

func extract(path string, h *tar.Header, content io.Reader) error {
	if h.Typeflag == tar.TypeDir {
		return os.MkdirAll(path, h.FileInfo().Mode())
	}
	b, err := io.ReadAll(content)
	if err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700)); err != nil {
		return err
	}
	return errors.Join(os.WriteFile(path, b, h.FileInfo().Mode()), os.Chtimes(path, h.ModTime, h.ModTime))
}
