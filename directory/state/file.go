package state

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory/command"
)

func fileKey(id digest.Digest) string { return "file/" + id.String() }

func filePieceKey(id digest.Digest, piece uint32) string {
	return fmt.Sprintf("%s%s/%05d", BulkPrefix, fileKey(id), piece)
}

func storeFile(s Store, c *command.StoreFile) error {
	if stored, err := HasFile(s, c.File); err != nil || stored {
		return err
	}
	s.Set(filePieceKey(c.File, c.Piece), c.Bytes)
	if !c.Last() {
		return nil
	}
	total, err := FileBytes(s)
	return errors.Join(err, put(s, fileKey(c.File), c.Size), put(s, "meta/files", total+int64(c.Size)))
}

// HasFile tells whether a file of the catalogue is stored whole.
func HasFile(r Reader, id digest.Digest) (bool, error) { return has(r, fileKey(id)) }

// FileBytes is the size of all files of the catalogue.
func FileBytes(r Reader) (int64, error) {
	return getOrZero[int64](r, "meta/files")
}

// File returns a file of the catalogue, nil if there is none.
func File(r Reader, id digest.Digest) (file []byte, _ error) {
	size, _, err := get[uint32](r, fileKey(id))
	if err != nil {
		return nil, err
	}
	for piece := uint32(0); piece*command.FilePiece < size; piece++ {
		b, err := r.Get(filePieceKey(id, piece))
		if err != nil {
			return nil, err
		}
		file = append(file, b...)
	}
	return file, nil
}
