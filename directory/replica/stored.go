package replica

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/directory/edition"
	"motcua/replication/storage/disk"
)

// The edition in use lies in two files: a whole edition, and what has changed since. So a small change costs a small
// write. When the changes have grown, the whole is written again.
const (
	editionFile = "edition"
	changesFile = "changes"
	maxChanges  = 64 << 10 // bytes
)

// changes is the content of its file.
type changes struct {
	Version      uint8           `cbor:"1,keyasint"` // 1
	Steps        []edition.Step  `cbor:"2,keyasint"` // from the whole edition on
	Cosignatures []signed.Record `cbor:"3,keyasint"` // under the body that the last step makes
	Epoch        uint64          `cbor:"4,keyasint,omitempty"`
}

// stored says how the body of an edition is read from the files.
type stored struct {
	wholeSize  int            // of the body in the file of the whole edition
	steps      []edition.Step // since then
	procedures edition.Span   // in the body that they make
}

// over returns the body, to be read from the file of the whole edition.
func (s stored) over(whole io.ReaderAt) *io.SectionReader {
	body := io.NewSectionReader(whole, bodyOffset(s.wholeSize), int64(s.wholeSize))
	if len(s.steps) == 0 {
		return body
	}

	all := s.steps[0]
	for _, next := range s.steps[1:] {
		all, _ = all.Then(next) // if they do not join, the body is empty, and no digest fits it
	}
	return all.Over(body)
}

// bodyOffset is where a body of a size begins in the bytes of [edition.Signed]: behind a map's head, the key 1 and the
// head of a byte string (RFC 8949, section 3).
func bodyOffset(size int) int64 {
	switch {
	case size < 1<<8:
		return 4
	case size < 1<<16:
		return 5
	}
	return 7
}

// withBody calls use with the body of an edition in use. It checks no digest.
func (r *Replica) withBody(s stored, use func(*io.SectionReader) error) error {
	f, err := disk.Open(filepath.Join(r.dir, editionFile))
	if err != nil {
		return err
	}
	defer f.Close()
	return use(s.over(f))
}

// readBody reads the body of an edition in use. It checks no digest.
func (r *Replica) readBody(s stored) (body []byte, err error) {
	err = r.withBody(s, func(from *io.SectionReader) error {
		body = make([]byte, from.Size())
		_, err := io.ReadFull(from, body)
		return err
	})
	return body, err
}

// readStored reads the edition on disk, and how it lies there. It checks neither digest nor signatures.
func (r *Replica) readStored() (s edition.Signed, at stored, err error) {
	if s, at.wholeSize, err = readSignatures(filepath.Join(r.dir, editionFile)); err != nil {
		return s, at, err
	}
	since, err := readChanges(r.dir)
	if err != nil {
		return s, at, err
	}

	if since.goOnFrom(signedAs(s)) {
		at.steps, s = since.Steps, edition.Signed{Cosignatures: since.Cosignatures, Epoch: since.Epoch}
	}
	s.Body, err = r.readBody(at)
	return s, at, err
}

// goOnFrom tells whether the changes are those of a whole edition: a crash may leave those of the one before.
// Number or digest suffices, so that damage to one of them does not lead back to the whole edition unnoticed.
func (c changes) goOnFrom(whole edition.Statement) bool {
	return len(c.Steps) > 0 && (c.Steps[0].Base == whole.Number || c.Steps[0].BaseBody == whole.Body)
}

// readSignatures reads the file of a whole edition but for its body, of which it returns the size.
func readSignatures(path string) (s edition.Signed, size int, err error) {
	f, err := disk.Open(path)
	if err != nil {
		return s, 0, err
	}
	defer f.Close()

	var head [7]byte
	if _, err := io.ReadFull(f, head[:]); err != nil {
		return s, 0, err
	}
	lengthBytes := map[byte]int{0x58: 1, 0x59: 2, 0x5a: 4}[head[2]]
	for _, b := range head[3 : 3+lengthBytes] {
		size = size<<8 | int(b)
	}
	if size == 0 || size > edition.MaxBody {
		return s, 0, cbor.ErrMalformed
	}

	rest, err := io.ReadAll(io.NewSectionReader(f, bodyOffset(size)+int64(size), edition.MaxSigned))
	if err != nil {
		return s, 0, err
	}
	const noBytes = 0x40
	return s, size, cbor.UnmarshalKept(append([]byte{head[0], head[1], noBytes}, rest...), &s)
}

// signedAs is what the first signature of an edition says, zero if there is none. It spares hashing the body.
func signedAs(s edition.Signed) (said edition.Statement) {
	if len(s.Cosignatures) == 0 || cbor.UnmarshalKept(s.Cosignatures[0].Body, &said) != nil {
		return edition.Statement{}
	}
	return said
}

func readChanges(dir string) (since changes, err error) {
	b, err := os.ReadFile(filepath.Join(dir, changesFile))
	if errors.Is(err, os.ErrNotExist) {
		return since, nil
	}
	if err != nil {
		return since, err
	}

	if err := cbor.UnmarshalVersioned(b, &since, 1); err != nil {
		return since, fmt.Errorf("its changes: %w", err)
	}
	return since, nil
}

// keepChange adds a step to the changes on disk. It is false, and writes nothing, where the whole is to be written.
func (r *Replica) keepChange(before stored, s edition.Signed, step edition.Step) (after stored, kept bool, err error) {
	if step.Number == 0 || step.Size <= maxChanges {
		return after, false, nil
	}

	after = stored{wholeSize: before.wholeSize, steps: append(slices.Clip(before.steps), step)}
	b, err := cbor.Marshal(changes{Version: 1, Steps: after.steps, Cosignatures: s.Cosignatures, Epoch: s.Epoch})
	if err != nil || len(b) > maxChanges {
		return after, false, err
	}
	return after, true, disk.WriteFile(filepath.Join(r.dir, changesFile), b)
}

// keepWhole writes a whole edition.
func (r *Replica) keepWhole(s edition.Signed) (stored, error) {
	s.Chain = nil
	b, err := s.Encode()
	if err != nil {
		return stored{}, err
	}
	if err := disk.WriteFile(filepath.Join(r.dir, editionFile), b); err != nil {
		return stored{}, err
	}

	// A crash here, or a failure, leaves changes of another whole edition, which the next Open passes over.
	os.Remove(filepath.Join(r.dir, changesFile))
	return stored{wholeSize: len(s.Body)}, nil
}
