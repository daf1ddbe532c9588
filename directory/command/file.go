package command

import (
	"fmt"

	"motcua/crypto/digest"
)

// KindStoreFile is the kind of [StoreFile].
const KindStoreFile Kind = 234

// The bounds of the catalogue's files, in bytes.
const (
	MaxFile   = 4 << 20
	MaxFiles  = 512 << 20 // of all that were ever stored
	FilePiece = 192 << 10
)

// StoreFile stores one piece of a file of the catalogue, for ever. Pieces count from 0 and come in order. The file
// exists once its last piece is stored. A repeat changes nothing.
type StoreFile struct {
	File  digest.Digest `cbor:"1,keyasint"`
	Size  uint32        `cbor:"2,keyasint"` // of the whole file
	Piece uint32        `cbor:"3,keyasint"`
	Bytes []byte        `cbor:"4,keyasint"`
}

// Kind returns KindStoreFile.
func (*StoreFile) Kind() Kind { return KindStoreFile }

// Last tells whether the piece ends its file.
func (c *StoreFile) Last() bool { return c.rest() <= FilePiece }

func (c *StoreFile) rest() int64 { return int64(c.Size) - int64(c.Piece)*FilePiece }

// Validate checks the sizes.
func (c *StoreFile) Validate() error {
	if c.Size > MaxFile || len(c.Bytes) == 0 || int64(len(c.Bytes)) != min(c.rest(), FilePiece) {
		return fmt.Errorf("file of %d bytes: want 1 to %d, in pieces of %d", c.Size, MaxFile, FilePiece)
	}
	return nil
}
