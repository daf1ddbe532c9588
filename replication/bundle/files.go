package bundle

import (
	"fmt"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/replication"
)

// maxFile bounds a file, and the list of those that are held, in bytes.
const maxFile = 4 << 20

// Files are the public files of the catalogue that a bundle carries or asks for. The zero value adds nothing to it.
type Files struct {
	// Asks is set by a writer that gets its files by bundles. Held are those that it has.
	Asks bool
	Held []digest.Digest
	// Carried are for the offices of To. Read returns their bytes.
	Carried []File
	To      []replication.Name
	Read    func(digest.Digest) ([]byte, error)
}

// File is a carried file.
type File struct {
	ID   digest.Digest
	Size int64
}

// FileSink is a [Sink] that also takes [Files]. Nothing of them is signed.
type FileSink interface {
	// Held takes the list of a writer that asks for files.
	Held([]digest.Digest) error
	// File takes a file. It returns ErrPassed for one that it has, or that no edition names.
	File([]byte) error
}

// within keeps the files that fit into so many bytes. The others go with a later bundle.
func (f Files) within(room int64) Files {
	for i, file := range f.Carried {
		room -= file.Size
		if room < 0 {
			f.Carried = f.Carried[:i]
			break
		}
	}
	return f
}

func (f Files) write(w io.Writer) error {
	if !f.Asks && len(f.Carried) == 0 {
		return nil
	}
	if f.Asks {
		if err := writeSection(w, kindHeld, joinDigests(f.Held)); err != nil {
			return err
		}
	}
	for _, file := range f.Carried {
		b, err := f.Read(file.ID)
		if err != nil {
			return err
		}
		if err := writeSection(w, kindFile, b); err != nil {
			return err
		}
	}
	return writeSection(w, kindEnd, nil)
}

// files reads the appendix, if there is one.
func (b *reader) files() error {
	sink, ok := b.sink.(FileSink)
	if !ok {
		return nil
	}
	next, err := b.r.Peek(1)
	if err != nil && err != io.EOF {
		return err
	}
	if len(next) == 0 || kind(next[0]) != kindHeld && kind(next[0]) != kindFile {
		return nil
	}
	for range MaxParts {
		if err := b.ctx.Err(); err != nil {
			return err
		}
		k, n, err := readHead(b.r)
		if err != nil || k == kindEnd {
			return err
		}
		if err := b.filePart(sink, k, n); err != nil {
			return err
		}
	}
	return fmt.Errorf("more than %d files: %w", MaxParts, ErrDamaged)
}

func (b *reader) filePart(sink FileSink, k kind, n uint32) error {
	body, err := readBody(b.r, n)
	switch {
	case err != nil:
		return err
	case k == kindFile:
		if err = sink.File(body); err == nil {
			b.report.Files++
		}
	case k == kindHeld && len(body)%digest.Size == 0:
		err = sink.Held(splitDigests(body))
	default:
		return fmt.Errorf("section %d out of place: %w", k, ErrDamaged)
	}
	if err != nil {
		b.fault(digest.Digest{}, err)
	}
	return nil
}

func joinDigests(ids []digest.Digest) (list []byte) {
	for _, id := range ids {
		list = append(list, id[:]...)
	}
	return list
}

// splitDigests reads a list whose length is a multiple of a digest's.
func splitDigests(list []byte) (ids []digest.Digest) {
	for id := range slices.Chunk(list, digest.Size) {
		ids = append(ids, digest.Digest(id))
	}
	return ids
}
