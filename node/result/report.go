package result

import (
	"context"

	"motcua/directory"
	"motcua/node/document/pades"
	"motcua/node/signing"
)

// Report is a PDF of the office's own making that belongs to no dossier.
type Report struct {
	PDF     []byte // it has the signatory's name below a gap
	Subject string // for the record of the keys' uses, and the reason of the signatures
	// Unsealed leaves the office's seal to a records clerk.
	Unsealed bool
}

// SignReport signs a report as the official, and then as the office. Its error wraps a [signer.Refusal].
func (is *Issuer) SignReport(ctx context.Context, actor directory.Account, p Report, pin string) ([]byte, error) {
	keys, err := is.Keys.BothKeys(ctx, nil, signing.Purpose{Actor: actor, What: "report", Subject: p.Subject}, pin)
	if err != nil {
		return nil, err
	}
	at, err := findPlace(p.PDF, actor.Name)
	if err != nil {
		return nil, err
	}
	hand, err := pictureOf(keys[0])
	if err != nil {
		return nil, err
	}
	seal, err := pictureOf(keys[1])
	if err != nil {
		return nil, err
	}
	o := pades.Options{
		At: is.Now().In(directory.Zone), Reason: p.Subject, Stamp: is.stamper(ctx, new(Stamping)), Page: at.page,
	}
	own := is.paper(actor, Case{}, Draft{Title: p.Subject, PDF: p.PDF}, p.PDF, o)
	own.Options.Next = keys[1].Chain[0]
	file, err := signOwn(own, keys[0], hand, at.hand(hand))
	if err != nil || p.Unsealed {
		return file, err
	}
	return signWith(file, o, keys[1], seal, at.seal(hand, seal))
}
