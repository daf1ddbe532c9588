package result

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"image"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/document/pdfa"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Issuer lays results out and signs them. Its caller has checked that the actor may give the result.
type Issuer struct {
	*env.Env
	Keys *signing.Keys
}

// StampKind is the kind of the QR code on a result.
const StampKind = "result"

// Draft is what the signatory signs: a PDF that was written elsewhere, or else a text.
type Draft struct {
	Number string // from the office's register of documents: "125/QĐ-UBND"
	Title  string // the kind of document: "Quyết định"
	Role   string // the signatory's, one or more lines
	Text   string
	PDF    []byte
	// Stamping and Keys are shared by the drafts of one batch; nil for a draft that is signed alone.
	Stamping *Stamping
	Keys     *signing.Listing
}

// FileName names the signed file.
func (d Draft) FileName() string {
	return strings.NewReplacer("/", "-", `\`, "-").Replace(d.Title+" "+d.Number) + ".pdf"
}

// RefusalTitle is the title of the notice of a rejection.
func RefusalTitle() string { return i18n.VI.T("refusal.title") }

// IsRefusal tells by its name whether a result is the notice of a rejection. It takes the place of the plain letter.
func IsRefusal(fileName string) bool { return strings.HasPrefix(fileName, RefusalTitle()+" ") }

// ErrSignedDraft refuses a draft with a signature that is not valid, which would spoil the result. It also refuses a
// result as a draft: checks would go by the recall of the first, and miss that of the second.
var ErrSignedDraft = errors.New("the draft is a result already, or has a signature that is not valid")

// CheckSignatures refuses a PDF whose signatures would spoil the result.
func (d Draft) CheckSignatures(now time.Time) error {
	if !pades.LooksSigned(d.PDF) {
		return nil
	}
	all, err := pades.Check(d.PDF, pades.Trust{}, now)
	for _, s := range all {
		if s.Mark != "" || s.Verdict() == pades.Invalid {
			return ErrSignedDraft
		}
	}
	return err
}

// IsUnreadable tells whether an error is about the PDF of a draft.
func IsUnreadable(err error) bool {
	return errors.Is(err, pdf.ErrMalformed) || errors.Is(err, pdf.ErrEncrypted) || errors.Is(err, pdf.ErrTooLarge)
}

// Case is what a result says of its dossier.
type Case struct {
	Code, Applicant, Procedure string
	Ref                        string // see dossier.RefAfter; "" in a preview, and for a memo to another office
}

func (c Case) stampKind() string {
	if c.Ref == "" {
		return "memo"
	}
	return StampKind
}

// CaseOf is the case of the result that the next event of a chain gives.
func CaseOf(h ledger.Held) Case {
	ref := dossier.ResultRef(h.State.Head, h.State.AfterLoss)
	return Case{h.Root.Code, h.Root.Submission.Applicant.Name, h.Plan.Procedure.Name.VI, ref}
}

// Role returns the actor's title, and the [signer.Refusal] if the actor cannot sign digitally.
func (is *Issuer) Role(ctx context.Context, actor directory.Account) (string, error) {
	_, err := is.Keys.BothKeys(ctx, nil, signing.Purpose{Actor: actor}, "")
	return is.Keys.TitleOf(actor.ID), err
}

// Preview is the result as [Issuer.Sign] would lay it out, without its code and its signatures.
func (is *Issuer) Preview(actor directory.Account, c Case, d Draft) ([]byte, error) {
	if err := is.refuseImitation(d); err != nil {
		return nil, err
	}
	if _, found := roomInDraft(d.PDF, actor.Name); found {
		return d.PDF, nil
	}
	s := is.sheet(actor, c, d)
	s.Form = i18n.VI.T("result.sheet_draft")
	file, _, err := layOut(d.PDF, s, func(s layout.Sheet) (layout.Sheet, error) { return s, nil })
	return file, err
}

// Sign returns the result with both signatures. Its error wraps a [signer.Refusal], pades.ErrCertified,
// [ErrSignedDraft], or an error of package pdf about the draft. For a key that is not at the node, see
// [signing.Awaited].
func (is *Issuer) Sign(ctx context.Context, actor directory.Account, c Case, d Draft, pin string) ([]byte, error) {
	if err := is.refuseImitation(d); err != nil {
		return nil, err
	}
	if err := is.reading(ctx, d, func() error { return d.CheckSignatures(is.Now()) }); err != nil {
		return nil, err
	}
	keys, err := is.Keys.BothKeys(ctx, d.Keys, signing.Purpose{Actor: actor, What: "result", Subject: c.Code}, pin)
	if err != nil {
		return nil, err
	}
	now := is.Now().In(directory.Zone)
	claim := signedqr.Claim{Kind: c.stampKind(), Number: d.Number, Code: c.Code, Name: c.Applicant, At: now, Ref: c.Ref}
	var file []byte
	var at place
	err = is.reading(ctx, d, func() (err error) {
		if room, found := roomInDraft(d.PDF, actor.Name); found {
			claim.Title, claim.Digest = strings.ToUpper(d.Title), signedqr.DigestOf(d.PDF)
			at = room.at
			file, err = is.withCode(d.PDF, room, claim)
			return err
		}
		file, at, err = layOut(d.PDF, is.sheet(actor, c, d), func(s layout.Sheet) (layout.Sheet, error) {
			return signedqr.Put(is.Key(), s, claim)
		})
		return err
	})
	if err != nil {
		return nil, err
	}
	return is.signBoth(is.paper(actor, c, d, file, is.options(ctx, c, d, now)), at, c, keys)
}

// paper is a file that was laid out from a draft, as PDF/A where it can be.
// Its facts leave out the time of day, and nothing else.
func (is *Issuer) paper(actor directory.Account, c Case, d Draft, file []byte, o pades.Options) signing.Paper {
	facts := fmt.Appendf(nil, "%q %q %s %s", []string{actor.Name, d.Number, d.Title, d.Role, d.Text}, c,
		digest.Of(d.PDF), is.Today())
	label := i18n.Address(strings.TrimSpace(d.Title+" "+d.Number), c.Code, c.Applicant)
	return signing.Paper{PDF: pdfa.Complete(file), Options: o, Facts: digest.Of(facts), Label: label}
}

// signBoth signs a paper as the official, and then as the office. The first signature bears the mark. The program of
// a PC cannot write one, so there the office signs twice, as it does for a records clerk.
func (is *Issuer) signBoth(p signing.Paper, at place, c Case, keys [2]signing.Key) ([]byte, error) {
	marker, o := keys[0], p.Options
	if marker.Place == signing.OnPC {
		marker = keys[1]
	}
	word, err := signedqr.Vouch(is.Key(), c.Ref, pades.SignersOf(marker.Chain[0], keys[1].Chain[0]))
	if err != nil {
		return nil, err
	}
	o.Mark, o.Page, o.Next = is.mark(c, word), at.page, keys[1].Chain[0]
	hand, err := pictureOf(keys[0])
	if err != nil {
		return nil, err
	}
	seal, err := pictureOf(keys[1])
	if err != nil {
		return nil, err
	}
	p.Options = o
	file, err := signOwn(p, keys[0], hand, at.hand(hand))
	if err == nil && keys[0].Place == signing.OnPC {
		file, err = signWith(file, o, keys[1], nil, pdf.Rect{})
	}
	if err != nil {
		return nil, err
	}
	o.Next = nil
	return signWith(file, o, keys[1], seal, at.seal(hand, seal))
}

func (is *Issuer) options(ctx context.Context, c Case, d Draft, now time.Time) pades.Options {
	return pades.Options{
		At: now, Reason: i18n.VI.T("result.sheet_reason", c.Code),
		Stamp: is.stamper(ctx, cmp.Or(d.Stamping, new(Stamping))),
	}
}

// mark tells programs which result a signature belongs to. Word is from [signedqr.Vouch].
func (is *Issuer) mark(c Case, word string) string { return string(is.Code) + " " + c.Ref + " " + word }

// reading does work on a draft: in the pool of heavy work if the draft is a PDF.
func (is *Issuer) reading(ctx context.Context, d Draft, work func() error) error {
	if d.PDF == nil {
		return work()
	}
	return is.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error { return work() })
}

// maxList bounds a revocation list that is kept in a result, in bytes.
const maxList = 256 << 10

func signWith(file []byte, o pades.Options, k signing.Key, picture image.Image, r pdf.Rect) ([]byte, error) {
	return pades.Sign(file, withKey(o, k, picture, r))
}

// signOwn signs with an official's key, wherever that is.
func signOwn(p signing.Paper, k signing.Key, picture image.Image, r pdf.Rect) ([]byte, error) {
	if p.Options = withKey(p.Options, k, picture, r); k.Place != signing.AtNode {
		return k.SignPaper(p)
	}
	return pades.Sign(p.PDF, p.Options)
}

func withKey(o pades.Options, k signing.Key, picture image.Image, r pdf.Rect) pades.Options {
	o.Key, o.Chain = k, k.Chain
	if picture != nil && r.H > 0 {
		o.Picture, o.Rect = picture, r
	}
	if len(k.List) > 0 && len(k.List) <= maxList {
		o.Lists = [][]byte{k.List}
	}
	return o
}

// Stamping remembers that the time-stamping service has failed.
type Stamping struct{ failed error }

// stamper asks for time stamps until one fails. A result does not wait for a service outside the building.
func (is *Issuer) stamper(ctx context.Context, s *Stamping) func([]byte) []byte {
	return func(request []byte) (response []byte) {
		if s.failed != nil {
			return nil
		}
		response, s.failed = is.Keys.Stamp(ctx, request)
		if s.failed != nil && !errors.Is(s.failed, signer.ErrNoStamps) {
			is.Log.Warn("a result is signed without a time stamp", "err", s.failed)
		}
		return response
	}
}

// sheet is the whole of a result that was typed, and the page that follows one that came as a PDF.
func (is *Issuer) sheet(actor directory.Account, c Case, d Draft) layout.Sheet {
	l, now := i18n.VI, is.Now().In(directory.Zone)
	head := letter.HeadAt(is.Code, now, is.Directory.Office)
	above, issuer := letterhead.Letterhead(head.Name, head.Above)
	s := layout.Sheet{
		Above: strings.ToUpper(above), Issuer: strings.ToUpper(issuer), Number: l.T("result.sheet_number", d.Number),
		Nation: strings.ToUpper(l.T("sheet.nation")), Motto: l.T("sheet.motto"),
		Place: i18n.Upper(l.T("sheet.place", head.Place, now.Day(), int(now.Month()), now.Year())),
		Title: strings.ToUpper(d.Title), Subtitle: letterhead.Subject(c.Procedure), At: now.Unix(), Sealed: true,
		Blocks: []layout.Block{
			{Label: l.T("result.sheet_for"), Text: c.Applicant, Bold: true},
			{Label: l.T("result.sheet_code"), Text: c.Code},
		},
		Signs: []layout.Sign{{Role: strings.ToUpper(d.Role), Name: actor.Name}},
		Notes: []string{l.T("result.sheet_note", actor.Name, head.Name, is.signedAt(actor))},
	}
	if d.PDF != nil {
		s.Title = l.T("result.sheet_page")
		d.Text = l.T("result.sheet_belongs", d.Title, d.Number)
		s.Notes = append(s.Notes, l.T("result.sheet_digest", fmt.Sprintf("%x", sha256.Sum256(d.PDF))))
	} else {
		s.Notes = append([]string{l.T("result.sheet_recipients", c.Applicant)}, s.Notes...)
	}
	for line := range strings.Lines(d.Text) {
		if line = strings.TrimSpace(line); line != "" {
			s.Blocks = append(s.Blocks, layout.Block{Text: line})
		}
	}
	return s
}

// signedAt is the time that a sheet gives for its signature. A key that is elsewhere signs some minutes after the
// sheet is made, so only the day is known.
func (is *Issuer) signedAt(actor directory.Account) string {
	if is.Keys.PlaceOf(actor.ID) != signing.AtNode {
		return i18n.VI.T("result.sheet_day", i18n.VI.Date(is.Now()))
	}
	return i18n.VI.Time(is.Now())
}
