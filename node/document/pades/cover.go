package pades

import (
	"crypto/x509"
	"slices"

	"motcua/node/document/pdf"
)

// Cover says what other signers have drawn on a document since a signature. The picture of a signature can show
// anything, another amount too, and anybody can buy a certificate.
type Cover string

// The covers.
const (
	Uncovered Cover = ""
	Beside    Cover = "beside_text"  // or in a field that was prepared for it
	Completed Cover = "by_colleague" // over text or on a scan, by the signer's own organisation
	Over      Cover = "over_content" // over text, on a scan, or anywhere on a document with a mark
)

// picture is where a later signature shows itself.
type picture struct {
	page pdf.Ref // in the document as it was signed
	pdf.Rect
	prepared  bool // its field was there, or the document has named its signer; page may be unknown
	colleague bool
}

// fewLetters on a page with a picture are the caption of a scan.
const fewLetters = 200

// worksWith tells whether a later signer is of the same organisation: a registrar adds number, date and seal.
func (s Signature) worksWith(later Signature) bool {
	colleague := s.Organisation != "" && s.Organisation == later.Organisation && s.Issuer == later.Issuer
	return s.certificate == later.certificate || colleague && later.Standing != UnknownIssuer
}

// Announces tells whether the signer has named a later one: see [Options.Next].
func (s Signature) Announces(later Signature) bool {
	return s.next != "" && s.next == later.certificate
}

// Signers names the signer's certificate and the one that it announces.
func (s Signature) Signers() []byte { return []byte(s.certificate + s.next) }

// SignersOf is [Signature.Signers] of a signature that is yet to be made.
func SignersOf(own, next *x509.Certificate) []byte { return []byte(nameOf(own) + nameOf(next)) }

// coverOf judges pictures by the document as s has signed it.
func (s Signature) coverOf(signed *pdf.File, pictures map[picture]bool) Cover {
	if len(pictures) == 0 {
		return Uncovered
	}
	if s.Mark != "" {
		return Over
	}
	cover := Beside
	pages, _ := signed.Pages()
	for p := range pictures {
		if p.prepared {
			continue
		}
		i := slices.IndexFunc(pages, func(page pdf.Page) bool { return page.Ref == p.page })
		if i < 0 {
			return Over
		}
		letters, err := signed.Letters(pages[i])
		scan := len(letters) < fewLetters && len(signed.Dict(signed.Dict(pages[i].Dict["Resources"])["XObject"])) > 0
		if err != nil || scan || slices.ContainsFunc(letters, p.touches) {
			if !p.colleague {
				return Over
			}
			cover = Completed
		}
	}
	return cover
}

// touches counts the room of one more letter on each side, where a digit would change a number.
func (p picture) touches(l pdf.Letter) bool {
	size := max(l.Size, -l.Size)
	return l.Text != " " && p.X <= l.X+l.W+size && l.X-size <= p.X+p.W && p.Y <= l.Y+0.7*size && l.Y <= p.Y+p.H
}
