package formfile

import (
	"bytes"
	"context"

	"motcua/crypto/digest"
	"motcua/node/store/blob"
)

// Screened is a folder whose files pass a file store's virus scanner. Use it for whatever reaches people.
type Screened struct {
	Folder
	blobs *blob.Store
}

// ScreenedBy returns the folder with a store's virus scanner.
func (f Folder) ScreenedBy(blobs *blob.Store) Screened { return Screened{f, blobs} }

// Read is [Folder.Read], but fails with blob.ErrMalware for an infected file.
func (s Screened) Read(id digest.Digest) ([]byte, error) {
	b, err := s.Folder.Read(id)
	if err != nil {
		return nil, err
	}
	if err := s.blobs.Screen(context.Background(), id, bytes.NewReader(b)); err != nil {
		return nil, err
	}
	return b, nil
}
