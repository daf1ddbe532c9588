// Package bagit unpacks and checks the BagIt bags (RFC 8493) in which a node hands dossiers to the archive. It does
// not read what the files say.
package bagit

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/crypto/digest"
)

// The tag files of a bag, and their bound in bytes.
const (
	Declaration     = "bagit.txt"
	payloadManifest = "manifest-sha256.txt"
	TagManifest     = "tagmanifest-sha256.txt"
	maxManifest     = 64 << 20
)

// Bag is a BagIt bag (RFC 8493) that was read through, and is whole.
type Bag struct {
	dir     string
	Digest  digest.Digest            // of its tag manifest
	Payload map[string]digest.Digest // by path, from "data/" on
	// The files that no manifest names. Those beside the payload are allowed (RFC 8493, 2.1.3 and 2.2.4).
	Added, Beside []string
}

// NotWhole names the file of a bag that is changed, missing or not listed.
type NotWhole struct {
	Path string
	err  error
}

// Why a bag is not whole, beside a missing file.
var (
	ErrChanged  = errors.New("it is not the file that the manifest names")
	ErrUnlisted = errors.New("the manifest does not name it; delete it")
)

func (e *NotWhole) Unwrap() error { return e.err }
func (e *NotWhole) Error() string { return fmt.Sprintf("%q: %v", e.Path, e.err) }

// Open checks that every listed file has its digest. Only then does it report a file that was added to the payload.
func Open(dir string) (b Bag, err error) {
	b.dir = dir
	tags, sum, err := b.manifest(TagManifest)
	if err != nil {
		return b, err
	}
	var listed digest.Digest
	if b.Payload, listed, err = b.manifest(payloadManifest); err != nil {
		return b, err
	}
	if b.Digest = sum; tags[payloadManifest] != listed {
		return b, &NotWhole{payloadManifest, ErrChanged}
	}
	left := maps.Clone(b.Payload)
	maps.Copy(left, tags)
	left[TagManifest] = sum
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		want, ok := left[name]
		delete(left, name)
		switch {
		case ok && e.Type().IsRegular():
			return b.compare(name, want)
		case ok:
			return &NotWhole{name, ErrChanged}
		case strings.HasPrefix(name, "data/"):
			b.Added = append(b.Added, name)
		default:
			b.Beside = append(b.Beside, name)
		}
		return nil
	})
	if err == nil && len(left) > 0 {
		err = &NotWhole{slices.Min(slices.Collect(maps.Keys(left))), fs.ErrNotExist}
	}
	if err == nil && len(b.Added) > 0 {
		err = &NotWhole{b.Added[0], ErrUnlisted}
	}
	return b, err
}

func (b Bag) compare(name string, want digest.Digest) error {
	f, err := os.Open(filepath.Join(b.dir, name))
	if err != nil {
		return &NotWhole{name, err}
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return &NotWhole{name, err}
	}
	if digest.Digest(h.Sum(nil)) != want {
		return &NotWhole{name, ErrChanged}
	}
	return nil
}

// Read reads a small file of the bag.
func (b Bag) Read(name string, most int64) ([]byte, error) {
	text, err := ReadFile(filepath.Join(b.dir, name), most)
	if err != nil {
		return nil, &NotWhole{name, err}
	}
	return text, nil
}

// ReadFile reads a plain file of at most so many bytes.
func ReadFile(name string, most int64) ([]byte, error) {
	info, err := os.Stat(name)
	if err == nil && (!info.Mode().IsRegular() || info.Size() > most) {
		err = fmt.Errorf("it is no plain file of at most %d bytes", most)
	}
	if err != nil {
		return nil, err
	}
	return os.ReadFile(name)
}

// manifest reads a manifest, and returns its own digest too.
func (b Bag) manifest(name string) (map[string]digest.Digest, digest.Digest, error) {
	text, err := b.Read(name, maxManifest)
	if err != nil {
		return nil, digest.Digest{}, err
	}
	files, err := parseManifest(string(text))
	if err != nil {
		return nil, digest.Digest{}, &NotWhole{name, err}
	}
	return files, digest.Of(text), nil
}

func parseManifest(text string) (map[string]digest.Digest, error) {
	files := map[string]digest.Digest{}
	for line := range strings.Lines(text) {
		hex, name, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "  ")
		sum, err := digest.Parse(hex)
		if _, twice := files[name]; err != nil || twice || !fs.ValidPath(name) {
			return nil, fmt.Errorf("line %d is no digest with a path of its own", len(files)+1)
		}
		files[name] = sum
	}
	return files, nil
}
