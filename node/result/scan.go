package result

import (
	"context"
	"errors"
	"math"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/document/pdfa"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/letter"
	"motcua/node/signing"
	"motcua/node/signing/signer"
)

// A scan is signed by who has made it (Circular 14/2026/TT-BTP). The office signs it as a true copy: at the top right
// of the first page, in black text of 10 points, with the kind of copy, its name and the time
// (Decree 30/2020, annex I).

// Scan is a paper that was digitised.
type Scan struct {
	PDF         []byte
	Title, Code string // of the paper, and of its dossier
}

// ErrSignedScan refuses a file that has a signature: it is an electronic original, and no copy of paper.
var ErrSignedScan = errors.New("the file is signed already")

// ScanSigners tells which keys would sign a scan. A key that only fails counts: nothing is signed until it works.
type ScanSigners struct {
	Own, Office bool
	Place       signing.Place // of the officer's own
}

// ScanSigners asks for the keys. It uses none.
func (is *Issuer) ScanSigners(ctx context.Context, actor directory.Account) ScanSigners {
	_, errOwn := is.Keys.OwnKey(ctx, signing.Purpose{Actor: actor}, "")
	_, errOffice := is.Keys.OfficeKey(ctx, signing.Purpose{Actor: actor})
	return ScanSigners{!lacksKey(errOwn), !lacksKey(errOffice), is.Keys.PlaceOf(actor.ID)}
}

func lacksKey(err error) bool {
	return errors.Is(err, signer.ErrNotSetUp) || errors.Is(err, signer.ErrNoKey)
}

// SignScan signs a scan as the officer and then as the office, or as the one of them that has a key. The caller has
// checked that the actor may scan for the dossier. It fails like [Issuer.Sign], and with [ErrSignedScan].
func (is *Issuer) SignScan(ctx context.Context, actor directory.Account, s Scan, pin string) ([]byte, error) {
	if pades.LooksSigned(s.PDF) {
		return nil, ErrSignedScan
	}
	purpose := signing.Purpose{Actor: actor, What: "scan", Subject: s.Code}
	own, errOwn := is.Keys.OwnKey(ctx, purpose, pin)
	office, errOffice := is.Keys.OfficeKey(ctx, purpose)
	switch {
	case errOffice != nil && !lacksKey(errOffice):
		return nil, errOffice
	case errOwn != nil && (errOffice != nil || !lacksKey(errOwn)):
		return nil, errOwn
	}
	o := pades.Options{
		At: is.Now().In(directory.Zone), Reason: i18n.VI.T("scan.sign_reason", s.Code),
		Stamp: is.stamper(ctx, new(Stamping)),
	}
	file, err := s.PDF, error(nil)
	if errOwn == nil {
		p := is.paper(actor, Case{Code: s.Code}, Draft{Title: s.Title, PDF: s.PDF}, s.PDF, o)
		if errOffice == nil {
			p.Options.Next = office.Chain[0]
		}
		file, err = signOwn(p, own, nil, pdf.Rect{})
	} else {
		file = pdfa.Complete(file)
	}
	if err != nil || errOffice != nil {
		return file, err
	}
	return is.signTrueCopy(ctx, file, o, office)
}

// SignsCopies tells whether the office has a key. One that only fails counts.
func (is *Issuer) SignsCopies(ctx context.Context) bool {
	_, err := is.Keys.OfficeKey(ctx, signing.Purpose{})
	return !lacksKey(err)
}

// CopySheet signs, as the office alone, the scan of a document that the office has signed by hand. Checks and recalls
// treat the copy of a result as that result. It fails like [Issuer.Sign].
func (is *Issuer) CopySheet(ctx context.Context, actor directory.Account, c Case, scan []byte) ([]byte, error) {
	office, err := is.Keys.OfficeKey(ctx, signing.Purpose{Actor: actor, What: "scan", Subject: c.Code})
	if err != nil {
		return nil, err
	}
	own := office.Chain[0]
	word, err := signedqr.Vouch(is.Key(), c.Ref, pades.SignersOf(own, own))
	if err != nil {
		return nil, err
	}

	o := is.options(ctx, c, Draft{}, is.Now().In(directory.Zone))
	o.Mark, o.Next = is.mark(c, word), own
	return is.signTrueCopy(ctx, pdfa.Complete(scan), o, office)
}

func (is *Issuer) signTrueCopy(ctx context.Context, file []byte, o pades.Options, office signing.Key) ([]byte, error) {
	err := is.reading(ctx, Draft{PDF: file}, func() (err error) {
		o.Drawing, o.Rect, err = trueCopyMark(file, letter.HeadAt(is.Code, o.At, is.Directory.Office).Name, o.At)
		return err
	})
	if err != nil {
		return nil, err
	}
	return signWith(file, o, office, nil, pdf.Rect{})
}

// trueCopyMark draws the three lines of a true copy, and finds their place on the first page of a file.
func trueCopyMark(file []byte, office string, at time.Time) (drawing []byte, r pdf.Rect, err error) {
	const size, margin, widest = 10, 3 * mm, 90 * mm
	var parts []layout.Part
	look, width := layout.Look{Size: size}, 0.0
	for _, line := range []string{i18n.VI.T("scan.true_copy"), layout.Printable(office), at.Format(time.RFC3339)} {
		line = strings.Join(strings.Fields(line), " ")
		width = min(widest, max(width, look.Width(line)+1))
		parts = append(parts, layout.Part{
			Spans: []layout.Span{{Text: line, Look: look}}, Size: size, Align: layout.Right})
	}
	height := layout.Height(width, parts) + 2
	page := layout.Document{Width: width + 2, Height: height, Left: 1, Right: 1, Parts: parts}
	if drawing, err = page.PDF(); err != nil {
		return nil, r, err
	}
	f, pages, err := openPages(file)
	if err != nil {
		return nil, r, err
	}
	box := f.Rect(pages[0].Dict["CropBox"])
	if box.W*box.H == 0 {
		box = f.Rect(pages[0].Dict["MediaBox"])
	}
	return drawing, topRight(box, f.Int(pages[0].Dict["Rotate"]), page.Width, height, margin), nil
}

// topRight is the place of a mark in the corner that a reader sees at the top right. On a small page the mark shrinks,
// for a checker refuses a later signature that covers much of a page.
func topRight(page pdf.Rect, degrees int, w, h, margin float64) pdf.Rect {
	quarter := (degrees/90%4 + 4) % 4
	if quarter%2 == 1 {
		w, h = h, w
	}
	scale := min(1, 0.8*page.W/w, 0.8*page.H/h, math.Sqrt(0.15*page.W*page.H/(w*h)))
	r := pdf.Rect{X: page.X + margin*scale, Y: page.Y + margin*scale, W: w * scale, H: h * scale}
	if quarter == 0 || quarter == 3 {
		r.X = page.X + page.W - r.W - margin*scale
	}
	if quarter == 0 || quarter == 1 {
		r.Y = page.Y + page.H - r.H - margin*scale
	}
	return r
}
