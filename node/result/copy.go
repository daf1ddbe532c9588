package result

import (
	"context"
	"fmt"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/signing"
)

// Copy is a certified electronic copy that is to be signed.
type Copy struct {
	Case
	Number   string // in the book of copies
	Scan     []byte // a PDF
	Formula  layout.Sheet
	Stamping *Stamping // as in [Draft]
}

// SignCopy returns the scan, followed by the formula with its QR code and both signatures. Nothing is put on a page of
// the scan. Checks and recalls treat the file as a result. It fails like [Issuer.Sign].
func (is *Issuer) SignCopy(ctx context.Context, actor directory.Account, c Copy, pin string) ([]byte, error) {
	keys, err := is.Keys.BothKeys(ctx, nil, signing.Purpose{Actor: actor, What: "certified copy", Subject: c.Code}, pin)
	if err != nil {
		return nil, err
	}
	now := is.Now().In(directory.Zone)
	claim := signedqr.Claim{Kind: StampKind, Number: c.Number, Code: c.Code, Name: c.Applicant, At: now, Ref: c.Ref}
	var file []byte
	var at place
	err = is.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error {
		sheet, err := signedqr.Put(is.Key(), c.Formula, claim)
		if err == nil {
			file, at, err = layOutCopy(c.Scan, sheet)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	d := Draft{
		Title: i18n.VI.T("ecopy.file"), Number: c.Number, Text: c.Formula.Text(), PDF: c.Scan, Stamping: c.Stamping,
	}
	return is.signBoth(is.paper(actor, c.Case, d, file, is.options(ctx, c.Case, d, now)), at, c.Case, keys)
}

// Preview is the copy without its code and its signatures.
func (c Copy) Preview() ([]byte, error) {
	file, _, err := layOutCopy(c.Scan, c.Formula)
	return file, err
}

// layOutCopy looks for the place of the signatures in the formula alone: the original may bear the same name.
func layOutCopy(scan []byte, formula layout.Sheet) (file []byte, at place, err error) {
	_, pages, err := openPages(scan)
	if err != nil {
		return nil, at, fmt.Errorf("open scan: %w", err)
	}
	last, err := layout.PDF(formula, layout.A4)
	if err == nil {
		at, err = findPlace(last, formula.Signs[0].Name)
	}
	if err != nil {
		return nil, at, err
	}
	at.page += len(pages)
	file, err = join(scan, last)
	return file, at, err
}
