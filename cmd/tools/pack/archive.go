package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/klauspost/compress/gzip"
)

// file is a member of an archive.
type file struct {
	body  []byte
	mode  int64
	owner int
}

func plain(b []byte) file { return file{body: b, mode: 0o644} }
func text(s string) file  { return plain([]byte(s)) }

// files are by their paths. That of a folder ends with a slash.
type files map[string]file

func (all files) names() []string { return slices.Sorted(maps.Keys(all)) }

// include adds the files of from that match a pattern, each under a prefix.
func (all files) include(prefix string, from files, patterns ...string) {
	for name, f := range from {
		for _, pattern := range patterns {
			if ok, _ := path.Match(pattern, name); ok {
				all[prefix+name] = f
			}
		}
	}
}

// in returns the files of a folder, by their names there.
func (all files) in(folder string) files {
	out := files{}
	for name, f := range all {
		if rest, ok := strings.CutPrefix(name, folder+"/"); ok {
			out[rest] = f
		}
	}
	return out
}

func (all files) withFolders() files {
	out := files{}
	for name := range all {
		for i, c := range name {
			if c == '/' {
				out[name[:i+1]] = file{mode: 0o755}
			}
		}
	}
	maps.Copy(out, all)
	return out
}

// archiver makes archives in memory. It keeps its errors, so that they are checked once.
type archiver struct {
	time time.Time
	err  error
}

func (a *archiver) note(errs ...error) { a.err = errors.Join(append(errs, a.err)...) }

func (a *archiver) tar(all files) []byte {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	all = all.withFolders()
	for _, name := range all.names() {
		f := all[name]
		a.note(w.WriteHeader(&tar.Header{
			Name: name, Size: int64(len(f.body)), Mode: f.mode, Uid: f.owner, Gid: f.owner, ModTime: a.time,
			Format: tar.FormatGNU,
		}))
		_, err := w.Write(f.body)
		a.note(err)
	}
	a.note(w.Close())
	return b.Bytes()
}

func (a *archiver) gzip(body []byte) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	w.ModTime = a.time
	_, err := w.Write(body)
	a.note(err, w.Close())
	return b.Bytes()
}

func (a *archiver) zip(all files) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range all.names() {
		f, err := w.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: a.time})
		if err == nil {
			_, err = f.Write(all[name].body)
		}
		a.note(err)
	}
	a.note(w.Close())
	return b.Bytes()
}

// deb is the ar archive of deb(5).
func (a *archiver) deb(control, data files) []byte {
	b := []byte("!<arch>\n")
	add := func(name string, body []byte) {
		b = fmt.Appendf(b, "%-16s%-12d%-6d%-6d%-8o%-10d`\n", name, a.time.Unix(), 0, 0, 0o100644, len(body))
		b = append(append(b, body...), "\n"[:len(body)%2]...)
	}
	add("debian-binary", []byte("2.0\n"))
	add("control.tar.gz", a.gzip(a.tar(control)))
	add("data.tar.gz", a.gzip(a.tar(data)))
	return b
}
