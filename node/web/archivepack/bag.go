package archivepack

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"strings"
	"time"

	"motcua/crypto/digest"
)

// bag writes a BagIt bag into a tar stream. Paths are ASCII without blanks or percent signs, so the manifests need no
// escapes.
type bag struct {
	tar      *tar.Writer
	name     string
	payload  string // the folder of the payload, with its slash
	at       time.Time
	manifest bytes.Buffer
	files    int
	bytes    int64
}

// file is a small file of the payload.
type file struct {
	path  string
	bytes []byte
}

func newBag(w io.Writer, name string, at time.Time) *bag {
	return &bag{tar: tar.NewWriter(w), name: name, payload: "data/", at: at.Truncate(time.Second)}
}

// write writes a file, and enters it into a manifest.
func (b *bag) write(manifest io.Writer, path string, size int64, r io.Reader) (sum digest.Digest, err error) {
	err = b.tar.WriteHeader(&tar.Header{Name: b.name + "/" + path, Size: size, Mode: 0o600, ModTime: b.at})
	if err != nil {
		return sum, err
	}
	h := sha256.New()
	if _, err := io.CopyN(io.MultiWriter(b.tar, h), r, size); err != nil {
		return sum, err
	}
	sum, b.bytes = digest.Digest(h.Sum(nil)), b.bytes+size
	_, err = fmt.Fprintf(manifest, "%s  %s\n", sum, path)
	return sum, err
}

// add adds a file to the payload.
func (b *bag) add(path string, size int64, r io.Reader) (digest.Digest, error) {
	b.files++
	return b.write(&b.manifest, b.payload+path, size, r)
}

func (b *bag) addAll(files []file) error {
	for _, f := range files {
		if _, err := b.add(f.path, int64(len(f.bytes)), bytes.NewReader(f.bytes)); err != nil {
			return err
		}
	}
	return nil
}

// seal writes the tag files. It returns the digest of the tag manifest, and the bytes of all files.
func (b *bag) seal(info [][2]string) (sum digest.Digest, size int64, err error) {
	var labels, tags bytes.Buffer
	for _, l := range append(info, [2]string{"Payload-Oxum", fmt.Sprintf("%d.%d", b.bytes, b.files)}) {
		fmt.Fprintf(&labels, "%s: %s\n", l[0], strings.Join(strings.Fields(l[1]), " "))
	}
	for _, f := range []file{
		{"bagit.txt", []byte("BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n")},
		{"bag-info.txt", labels.Bytes()}, {"manifest-sha256.txt", b.manifest.Bytes()},
	} {
		if _, err := b.write(&tags, f.path, int64(len(f.bytes)), bytes.NewReader(f.bytes)); err != nil {
			return sum, 0, err
		}
	}
	sum, err = b.write(io.Discard, "tagmanifest-sha256.txt", int64(tags.Len()), &tags)
	return sum, b.bytes, err
}

func (b *bag) close() error { return b.tar.Close() }
