package pades

import (
	"bytes"
	"crypto/x509"
	"errors"
	"slices"
	"time"

	"motcua/node/document/pdf"
)

// Why a file is not the one that was given to be signed.
var (
	ErrOtherFile   = errors.New("the file does not begin with the bytes that were shown")
	ErrNoSignature = errors.New("the file has not got exactly one whole signature more")
	ErrChanged     = errors.New("more than a signature was added to the file")
	ErrHidesText   = errors.New("the picture of the signature hides text")
)

// maxHidden bounds the letters below the picture of an added signature. A title and a name have fewer.
const maxHidden = 80

// CheckAdded checks that a file is the shown one with one more signature, and returns that signature. Time stamps and
// data for validation may come with it. The caller judges who has signed, and the certificate's standing.
func CheckAdded(shown, file []byte, t Trust, now time.Time) (Signature, error) {
	if !bytes.HasPrefix(file, shown) {
		return Signature{}, ErrOtherFile
	}
	all, err := Check(file, t, now)
	if err != nil {
		return Signature{}, errors.Join(ErrChanged, err)
	}
	later := slices.DeleteFunc(all, func(s Signature) bool { return s.Length <= len(shown) })
	added := slices.DeleteFunc(slices.Clone(later), func(s Signature) bool { return s.OnlyStamp })
	if len(added) != 1 || added[0].Integrity == Altered || added[0].Integrity == Unreadable {
		return Signature{}, ErrNoSignature
	}
	f, err := pdf.Open(file)
	if err != nil {
		return Signature{}, errors.Join(ErrChanged, err)
	}
	var free []pdf.Name
	if !LooksSigned(shown) && !certified(f) { // the State's programs certify a first signature, but allow further ones
		free = append(free, "Perms")
	}
	c, same := Signature{Length: len(shown)}.compare(f, file, later, free...)
	switch {
	case !same || added[0].Integrity != Intact:
		return Signature{}, ErrChanged
	case hiddenLetters(c.old, c.pictures) > maxHidden:
		return Signature{}, ErrHidesText
	}
	return added[0], nil
}

// hiddenLetters counts the letters that pictures touch.
func hiddenLetters(f *pdf.File, pictures map[picture]bool) (n int) {
	pages, _ := f.Pages()
	for p := range pictures {
		i := slices.IndexFunc(pages, func(page pdf.Page) bool { return page.Ref == p.page })
		if i < 0 {
			continue // a field that the document had for it
		}
		letters, _ := f.Letters(pages[i])
		n += len(slices.DeleteFunc(letters, func(l pdf.Letter) bool { return !p.touches(l) }))
	}
	return n
}

// By tells whether the signature was made with a certificate.
func (s Signature) By(c *x509.Certificate) bool { return c != nil && s.certificate == nameOf(c) }

// SignersIn lists the certificates that a PDF names as its signers. It checks no signature.
func SignersIn(file []byte) (out []*x509.Certificate) {
	f, err := pdf.Open(file)
	if err != nil {
		return nil
	}
	found := signaturesIn(f, f.Dict(f.Catalog()["AcroForm"])["Fields"], map[pdf.Ref]bool{}, 0)
	for _, d := range found[:min(len(found), maxSignatures)] {
		contents := f.Str(d["Contents"])
		if data, ok := readSignedData([]byte(contents[:min(len(contents), maxSignature)])); ok {
			out = append(out, data.signer)
		}
	}
	return out
}
