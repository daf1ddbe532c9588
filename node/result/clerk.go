package result

import (
	"context"
	"crypto/sha256"
	"fmt"
	"image"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/document/signedqr"
	"motcua/node/signing"
)

// Where a records clerk issues documents, the signatory signs a PDF in which number and day are blank, as on paper.
// The office's key then signs to show number and day in their blanks, again to show the QR code, and last with the
// seal. No byte that the signatory has signed changes.

// Unsealed is a result that bears its signatory's signature alone.
type Unsealed struct {
	PDF       []byte
	Signatory string
	Hand      image.Point // the size of the picture of the hand signature, zero for none
	Dated     bool        // the draft has its day printed, so a blank date in it is somebody else's
}

// SignAlone signs a draft that is a PDF as its signatory, and leaves number, day and seal to [Issuer.Seal]. It fails
// like [Issuer.Sign].
func (is *Issuer) SignAlone(
	ctx context.Context, actor directory.Account, c Case, d Draft, pin string,
) (out Unsealed, err error) {
	keys, err := is.Keys.BothKeys(ctx, d.Keys, signing.Purpose{Actor: actor, What: "result", Subject: c.Code}, pin)
	if err != nil {
		return out, err
	}
	var file []byte
	var at place
	err = is.reading(ctx, d, func() (err error) {
		if room, found := roomInDraft(d.PDF, actor.Name); found {
			file, at = d.PDF, room.at
			return nil
		}
		if err = d.CheckSignatures(is.Now()); err == nil {
			asItIs := func(s layout.Sheet) (layout.Sheet, error) { return s, nil }
			file, at, err = layOut(d.PDF, is.blankSheet(actor, c, d), asItIs)
		}
		return err
	})
	if err != nil {
		return out, err
	}
	hand, err := pictureOf(keys[0])
	if err != nil {
		return out, err
	}
	if out.Signatory = actor.Name; hand != nil {
		out.Hand = hand.Bounds().Size()
	}
	o := is.options(ctx, c, d, is.Now().In(directory.Zone))
	o.Page, o.Next = at.page, keys[1].Chain[0]
	out.PDF, err = signOwn(is.paper(actor, c, d, file, o), keys[0], hand, at.hand(hand))
	return out, err
}

// blankSheet is the page that follows a draft whose number and day are still to be given.
func (is *Issuer) blankSheet(actor directory.Account, c Case, d Draft) layout.Sheet {
	l, s := i18n.VI, is.sheet(actor, c, d)
	s.Blocks = append(s.Blocks[:2], layout.Block{Text: l.T("outgoing.sheet_belongs", d.Title)})
	s.Notes = []string{
		l.T("outgoing.sheet_note", actor.Name, is.signedAt(actor)),
		l.T("result.sheet_digest", fmt.Sprintf("%x", sha256.Sum256(d.PDF))), l.T("outgoing.sheet_day"),
	}
	if s.Place = ""; d.Number == "" {
		s.Number, s.Notes = "", append(s.Notes, l.T("outgoing.sheet_number"))
	}
	return s
}

// Seal issues a result on a day: it fills in the blanks of number and day, adds the QR code, and seals it with the
// office's key. Of the draft it reads Number and Stamping. It fails like [Issuer.Sign].
func (is *Issuer) Seal(
	ctx context.Context, clerk directory.Account, c Case, d Draft, u Unsealed, at time.Time,
) ([]byte, error) {
	key, err := is.Keys.OfficeKey(ctx, signing.Purpose{Actor: clerk, What: "result", Subject: c.Code})
	if err != nil {
		return nil, err
	}
	at = at.In(directory.Zone)
	claim := signedqr.Claim{
		Kind: c.stampKind(), Title: strings.ToUpper(d.Title), Number: d.Number, Code: c.Code, Name: c.Applicant,
		At: at, Ref: c.Ref, Digest: signedqr.DigestOf(u.PDF),
	}
	var above place
	var fills []fill
	err = is.reading(ctx, Draft{PDF: u.PDF}, func() (err error) {
		if above, err = findPlace(u.PDF, u.Signatory); err == nil {
			fills, err = is.fills(u, claim)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	word, err := signedqr.Vouch(is.Key(), c.Ref, pades.SignersOf(key.Chain[0], key.Chain[0]))
	if err != nil {
		return nil, err
	}
	seal, err := pictureOf(key)
	if err != nil {
		return nil, err
	}
	o, file := is.options(ctx, c, d, at), u.PDF
	o.Mark, o.Next = is.mark(c, word), key.Chain[0]
	for _, f := range fills {
		o.Page, o.Rect, o.Entries = f.page, f.Rect, f.entries
		if file, err = signWith(file, o, key, nil, pdf.Rect{}); err != nil {
			return nil, err
		}
	}
	var hand image.Image
	if u.Hand.Y > 0 {
		hand = image.Rectangle{Max: u.Hand}
	}
	o.Page, o.Rect, o.Entries, o.Next = above.page, pdf.Rect{}, nil, nil
	return signWith(file, o, key, seal, above.seal(hand, seal))
}

// fill is what one signature shows of all that the records clerk fills in.
type fill struct {
	page int
	pdf.Rect
	entries []pades.Entry
}

// maxFill bounds the area of a fill: a checker refuses a later signature that could hide much of a page.
const maxFill = 5000 * mm * mm

// withEntries adds entries to the last fill of a page while they lie close together, and else begins another.
func withEntries(all []fill, page int, entries ...pades.Entry) []fill {
	for _, e := range entries {
		if n := len(all) - 1; n >= 0 && all[n].page == page {
			if r := around(all[n].Rect, e.Rect); r.W*r.H <= maxFill {
				all[n].Rect, all[n].entries = r, append(all[n].entries, e)
				continue
			}
		}
		all = append(all, fill{page, e.Rect, []pades.Entry{e}})
	}
	return all
}

func around(a, b pdf.Rect) pdf.Rect {
	x, y := min(a.X, b.X), min(a.Y, b.Y)
	return pdf.Rect{X: x, Y: y, W: max(a.X+a.W, b.X+b.W) - x, H: max(a.Y+a.H, b.Y+b.H) - y}
}

// fills finds the blanks of a file. There is at least one fill, for the checker expects a signature before the seal.
func (is *Issuer) fills(u Unsealed, c signedqr.Claim) (out []fill, err error) {
	f, pages, err := openPages(u.PDF)
	if err != nil {
		return nil, err
	}
	for i, page := range pages {
		letters, _ := f.Letters(page) // a page whose text cannot be read has no blank of ours
		p := pageOf(i, letters)
		if out = withEntries(out, i, p.numbers(c.Number)...); !u.Dated {
			out = withEntries(out, i, p.days(c.At)...)
		}
		if lines := p.onSheet(c.Number, c.At); i == len(pages)-1 && len(lines) > 0 {
			foot := lines[len(lines)-1].Rect.Y - 5*mm - codeSide
			code, err := is.codeEntries(c, pdf.Rect{X: 25 * mm, Y: foot, W: codeSide, H: codeSide})
			return withEntries(out, i, append(lines, code...)...), err
		}
	}
	if room, found := findRoom(u.PDF, u.Signatory); found {
		code, err := is.codeEntries(c, room.square)
		return withEntries(out, room.at.page, code...), err
	}
	if len(out) == 0 { // the draft had a signature already, and got no page
		out = []fill{{}}
	}
	return out, nil
}
