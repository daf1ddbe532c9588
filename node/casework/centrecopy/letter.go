package centrecopy

import (
	"bytes"
	"context"
	"fmt"
	"io"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/peer"
)

// words are what the centre keeps of a letter: a tenth of its PDF. Keys are append only.
type words struct {
	Sheet    layout.Sheet `cbor:"1,keyasint"` // with the office's QR code
	FileName string       `cbor:"2,keyasint"`
	Permit   []byte       `cbor:"3,keyasint"` // see [signedqr.Permit]
}

type letterQuestion struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Letter peer.Printed  `cbor:"2,keyasint"`
}

func (f file) isLetter() bool { return f.Letter.Kind != "" }

// letterName has the kind too, because one event may have two letters.
func letterName(copyName string, f file) string {
	return fmt.Sprintf("%s/%s/%s/%d", copyName, f.ID, f.Letter.Kind, f.Letter.N)
}

// serveLetter gives the centre the words of a letter to an applicant.
func (s *Service) serveLetter(ctx context.Context, from string, q letterQuestion) (words, error) {
	if err := s.requireCentre(from); err != nil {
		return words{}, err
	}

	which := letter.Which{Kind: letter.Kind(q.Letter.Kind), N: q.Letter.N}
	row, err := s.rowOf(q.Chain)
	if err != nil || !s.isCopied(row) || !which.Kind.ForApplicant() {
		return words{}, directory.Errorf("copy", directory.NotFound, "no such letter is copied")
	}

	sheet, name, err := s.Words(ctx, q.Chain, which)
	if err != nil {
		return words{}, err
	}
	permit, err := signedqr.Permit(s.Key(), sheet, directory.OfficeCode(from))
	return words{Sheet: sheet, FileName: name, Permit: permit}, err
}

// storedLetter is false for a letter that is missing or unreadable.
func (s *Service) storedLetter(name string) (w words, ok bool) {
	err := s.Store.View(func(t *store.Tx) (err error) {
		w, ok, err = letters.Get(t, name)
		return err
	})
	return w, ok && err == nil
}

// print makes the PDF of a letter. It is not stored.
func (s *Service) print(w words, paperName string) (peer.File, io.ReadCloser, error) {
	paper, ok := layout.ParsePaper(paperName)
	if !ok {
		return peer.File{}, nil, directory.Errorf("print", directory.NotFound, "there is no such sheet")
	}

	b, err := signedqr.Reprint(s.Key(), w.Sheet, paper, w.Permit)
	if err != nil {
		return peer.File{}, nil, fmt.Errorf("print the copy of a letter: %w", err)
	}
	return peer.File{Name: w.FileName, MediaType: blob.PDF, Size: int64(len(b))}, io.NopCloser(bytes.NewReader(b)), nil
}
