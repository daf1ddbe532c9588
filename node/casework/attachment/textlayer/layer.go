package textlayer

import (
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/document/ocr/extract"
	"motcua/node/store"
)

// The tables.
const (
	dossiers store.Book[dossierText]  = "textlayer/dossiers" // by root chain
	words    store.Book[extract.Page] = "textlayer/words"    // by pageName
	pieces   store.Book[[][]byte]     = "textlayer/pieces"   // by pageName: a JPEG for each fact
	index    store.Book[[]byte]       = "textlayer/index"    // by indexName
	cursors  store.Book[cursor]       = "textlayer/cursor"   // that of the reading has no name
)

// MaxPages bounds the pages that are read of one dossier.
const MaxPages = 300

// dossierText lists the papers of a dossier whose reading has begun.
type dossierText struct {
	Since int64  `cbor:"1,keyasint"` // when the dossier was handed in, Unix milliseconds
	Files []File `cbor:"2,keyasint,omitempty"`
}

// File is what the pages of a paper say.
type File struct {
	Blob  digest.Digest     `cbor:"1,keyasint"`
	Name  string            `cbor:"2,keyasint"`
	Pages []extract.Summary `cbor:"3,keyasint,omitempty"` // those that are read, from the first on
	Done  bool              `cbor:"4,keyasint,omitempty"`
}

func pageName(root, file digest.Digest, page int) string {
	return fmt.Sprintf("%s/%s/%d", root, file, page)
}

// Files returns what the papers of a root chain say. The caller has checked who may see the dossier.
func (s *Service) Files(root digest.Digest) (out []File, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		d, _, err := dossiers.Get(t, root.String())
		out = d.Files
		return err
	})
	return out, err
}

// Text returns the lines of a page, counted from 0. The caller has checked who may see the file, and recorded the
// look.
func (s *Service) Text(root, file digest.Digest, page int) (lines []string, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		p, _, err := words.Get(t, pageName(root, file, page))
		lines = p.Text()
		return err
	})
	return lines, err
}

// Piece returns the JPEG of the place of a fact, nil for none. The caller does as for [Service.Text].
func (s *Service) Piece(root, file digest.Digest, page, fact int) (jpeg []byte, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		all, _, err := pieces.Get(t, pageName(root, file, page))
		if fact >= 0 && fact < len(all) {
			jpeg = all[fact]
		}
		return err
	})
	return jpeg, err
}
