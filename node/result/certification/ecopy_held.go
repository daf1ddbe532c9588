package certification

import (
	"cmp"
	"crypto/subtle"
	"errors"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/catalogue/contact"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
)

// CertifiedIn lists the signed copies of a dossier as papers of its person.
func (b *Books) CertifiedIn(chain digest.Digest) (out attachment.Certified, err error) {
	err = b.eachECopy(chain, func(e certentry.Entry, c ECopy) {
		if !c.Recalled.IsZero() {
			out.Void = append(out.Void, c.Recalled)
		}
		if c.Signed.Size > 0 {
			out.Held = append(out.Held, heldOf(e, c))
		}
	})
	return out, err
}

// heldOf puts words before the title that package documentkind passes over, at nodes of a release too.
func heldOf(e certentry.Entry, c ECopy) attachment.Held {
	v := attachment.Held{
		Particulars: c.Original, ID: c.Signed.Blob.String(), Chain: e.Chain, Code: e.Code, CopyOf: c.Original.Title,
		At: env.Millis(e.SignedAt), File: overview.Files([]dossier.Attachment{c.Signed})[0], Sealed: c.Signed,
	}
	v.Title = attachment.Title(i18n.VI.T("ecopy.held", c.Original.Title))
	if c.Original.Date != "" { // a copy does not make its original younger
		v.At = c.Original.Date.Time()
	}
	return v
}

var errUnsigned = directory.Errorf("certified copy", directory.Conflict, "it is not signed yet")

// pickUpLetters reads the digits that people type for letters, and drops what parts the groups.
var pickUpLetters = strings.NewReplacer("0", "O", "1", "I", "8", "B", "-", "", "–", "", ".", "")

// PickUp finds the signed file of a dossier by its pick-up code, as a person types it.
func (b *Books) PickUp(chain digest.Digest, typed string) (file dossier.Attachment, _ error) {
	code, why := pickUpLetters.Replace(input.Code(typed)), ErrNoEntry
	err := b.eachECopy(chain, func(_ certentry.Entry, c ECopy) {
		if c.PickUp == "" || subtle.ConstantTimeCompare([]byte(c.PickUp), []byte(code)) != 1 {
			return
		}
		if file, why = c.Signed, nil; file.Size == 0 {
			why = errUnsigned
		}
	})
	if err == nil && errors.Is(why, ErrNoEntry) {
		err = b.Store.View(func(t *store.Tx) error { return b.whyMissing(t, chain) })
	}
	return file, cmp.Or(err, why)
}

// MaySlip tells whether somebody may print a pick-up code. It opens the file, so it is only for the clerk who has
// served the person, and only until the end of the day on which the copy is signed.
func (b *Books) MaySlip(a directory.Account, e certentry.Entry, c ECopy) bool {
	inTime := e.SignedAt == 0 || directory.DateOf(env.Millis(e.SignedAt)) == b.Today()
	return e.From == "" && c.PickUp != "" && inTime &&
		(a.ID == e.Clerk.Account || a.ID == c.ScannedBy) && b.MayRead(a)
}

// Slip is the paper that tells a person how to get the copies of a dossier. Page is the address at which they are
// picked up.
func (b *Books) Slip(clerk directory.Account, chain digest.Digest, page string) (s layout.Sheet, _ error) {
	l := i18n.VI
	var codes []layout.Block
	err := b.eachECopy(chain, func(e certentry.Entry, c ECopy) {
		if !b.MaySlip(clerk, e, c) {
			return
		}
		s.Blocks = []layout.Block{
			{Label: l.T("certify.requester"), Text: e.Names()}, {Label: l.T("result.sheet_code"), Text: e.Code, Bold: true},
		}
		grouped := strings.Join([]string{c.PickUp[:4], c.PickUp[4:8], c.PickUp[8:12], c.PickUp[12:]}, "-")
		codes = append(codes, layout.Block{Label: l.T("ecopy.slip_paper", certentry.Digits(e.Ref.Number)), Text: e.Paper},
			layout.Block{Label: l.T("ecopy.pickup_code"), Text: grouped, Bold: true})
	})
	if err != nil || len(codes) == 0 {
		return s, cmp.Or(err, ErrDenied)
	}

	head := letter.HeadAt(b.Code, b.Now(), contact.Finder(b.Env))
	s.Issuer = strings.ToUpper(head.Name)
	s.Title, s.At, s.QR = strings.ToUpper(l.T("ecopy.slip_title")), b.Now().Unix(), page
	guest := l.T("ecopy.slip_guest", page)
	if s.QR == "" {
		guest = l.T("ecopy.slip_desk", letterhead.Desk(l, head.Phone))
	}
	s.Blocks = append(append(s.Blocks, codes...),
		layout.Block{Text: l.T("ecopy.slip_account", l.T("reuse.mine"))},
		layout.Block{Text: guest})
	s.Notes = []string{l.T("ecopy.slip_secret")}
	return s, nil
}

// SignedECopies tells whether the office has signed an electronic copy from one day to another, and whether it keeps
// the book of copies at all.
func (b *Books) SignedECopies(from, to directory.Date) (signed, certifies bool, err error) {
	err = b.Store.View(func(t *store.Tx) (err error) {
		if _, certifies, err = opened.Get(t, string(certentry.Copies)); err != nil {
			return err
		}
		return signedDays.Each(t, "", string(from), func(day string, _ bool) (bool, error) {
			signed = day <= string(to)
			return false, nil
		})
	})
	return signed, certifies, err
}
