package signing

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/document/pades"
)

// Roots are the authorities and revocation lists in a folder.
type Roots struct {
	pades.Trust
	Version  digest.Digest // changes with the files
	Problems []string      // about files that were left out
}

// maxRootFile bounds a file in the folder, in bytes.
const maxRootFile = 32 << 20

// ReadRoots reads a folder, or one file. For "" it returns none.
func ReadRoots(path string) Roots { return Roots{}.reread(path) }

// reread reads the files unless they are those of r.
func (r Roots) reread(path string) Roots {
	if path == "" {
		return Roots{}
	}
	var next Roots
	var files []string
	var listing []byte
	for _, name := range filesAt(path) {
		if info, err := os.Stat(name); err != nil {
			next.Problems = append(next.Problems, err.Error())
		} else if !info.Mode().IsRegular() || info.Size() > maxRootFile {
			next.Problems = append(next.Problems, name+": not a readable file of at most 32 MB")
		} else {
			files, listing = append(files, name), fmt.Append(listing, name, info.Size(), info.Mode(), info.ModTime())
		}
	}
	if next.Version = digest.Of(fmt.Append(listing, next.Problems)); next.Version == r.Version {
		return r
	}
	for _, name := range files {
		if b, err := os.ReadFile(name); err != nil {
			next.Problems = append(next.Problems, err.Error())
		} else if err := next.Add(b); err != nil {
			next.Problems = append(next.Problems, name+": "+err.Error())
		}
	}
	return next
}

func filesAt(path string) (names []string) {
	entries, err := os.ReadDir(path)
	if err != nil {
		return []string{path}
	}
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), ".") {
			names = append(names, filepath.Join(path, e.Name()))
		}
	}
	return names
}

// TrustIn names the folder with the roots, "" for none.
func (ks *Keys) TrustIn(folder string) {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	ks.folder = folder
}

// Roots are those that the office trusts. A file that is put into the folder counts at once. They come with
// what authorities have answered about revocations, and their Version changes with those answers too.
func (ks *Keys) Roots() Roots {
	r, rs := ks.rootFiles(), ks.lockRevocations()
	defer rs.mu.Unlock()
	if r.Online = ks.lastAnswer; rs.changes > 0 {
		r.Version = digest.Of(fmt.Append(r.Version[:], rs.changes))
	}
	return r
}

func (ks *Keys) rootFiles() Roots {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	ks.roots = ks.roots.reread(ks.folder)
	return ks.roots
}
