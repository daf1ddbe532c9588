package certification

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
	"motcua/node/result"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Choice is a copy as its signer has seen it.
type Choice struct {
	Ref  certentry.Ref
	Scan digest.Digest // its blob
}

// Left is a copy that was not signed.
type Left struct {
	Ref certentry.Ref
	Why error
}

// SignECopies signs copies with the signer's key and the office's, each in a commit of its own. It passes over those
// that do not wait for that signer, so a repeat has no effect. It stops at a key's refusal: a wrong PIN is tried
// once. For a key that is not at the node, one [signing.Awaited] has all copies.
func (b *Books) SignECopies(
	ctx context.Context, actor directory.Account, all []Choice, pin string,
) (signed int, left []Left, _ error) {
	if _, err := b.signerOf(actor, certentry.Copies); err != nil {
		return 0, nil, err
	}
	if len(all) > MaxListed {
		return 0, nil, refusal(RuleEntry, "certify.too_many", MaxListed)
	}
	stamping := new(result.Stamping)
	var awaited signing.Awaited
	for _, choice := range all {
		e, err := b.Entry(ctx, actor, choice.Ref)
		if err != nil {
			return signed, left, err
		}
		if !e.Electronic || !Waits(e) || e.Signer.Account != actor.ID {
			continue
		}
		err = b.signECopy(ctx, actor, e, choice.Scan, pin, stamping)
		switch {
		case err == nil:
			signed++
		case awaited.Gather(err):
		case signing.Stops(err) || ctx.Err() != nil:
			return signed, left, err
		default:
			left = append(left, Left{e.Ref, err})
		}
	}
	return signed, left, awaited.Err()
}

func (b *Books) signECopy(
	ctx context.Context, actor directory.Account, e certentry.Entry, seen digest.Digest, pin string,
	stamping *result.Stamping,
) error {
	changed := refusal(RuleEntry, "ecopy.changed")
	c, err := b.ECopyOf(e)
	if err = cmp.Or(err, b.Clock.Ready()); err != nil || !c.Scanned() || c.Scan.Blob != seen {
		return cmp.Or(err, changed)
	}
	draft, err := b.draftOf(ctx, e, c)
	if err != nil {
		return err
	}
	draft.Stamping = stamping
	file, err := b.Issuer.SignCopy(ctx, actor, draft, pin)
	if err != nil {
		return err
	}
	sealed, err := b.Blobs.Put(ctx, bytes.NewReader(file), dossier.MaxFile)
	if err != nil {
		return err
	}
	sealed.Name, sealed.Requirement = fileName(e), attachment.CertifiedCopy
	// A crash here leaves a file whose key is gone, for the sweep. The scan is still in the pile.
	err = b.changeECopy(ctx, e.Ref, func(t *store.Tx, now *certentry.Entry, c *ECopy) error {
		if c.Scan.Blob != seen || now.Signer != e.Signer {
			return changed
		}
		c.Scan, c.Signed, now.SignedAt = dossier.Attachment{}, sealed, b.Now().UnixMilli()
		return signedDays.Put(t, string(b.Today()), true)
	})
	if err != nil {
		b.Trays.Erase(ctx, sealed.Blob)
		return err
	}
	b.eraseTrays(ctx, e.Chain, false)
	return nil
}

const signedDays = store.Book[bool]("certify/ecopy-days") // the days on which a copy was signed

func fileName(e certentry.Entry) string {
	name := fmt.Sprintf("%s %s-%d %s", i18n.VI.T("ecopy.file"), certentry.Digits(e.Ref.Number), e.Ref.Year, e.Paper)
	return env.FileName(strings.NewReplacer("/", "-", `\`, "-").Replace(name)+".pdf", "application/pdf")
}

func (b *Books) draftOf(ctx context.Context, e certentry.Entry, c ECopy) (out result.Copy, _ error) {
	r, err := b.Files.OpenWhole(ctx, c.Scan)
	if err != nil {
		return out, err
	}
	defer r.Close()
	out = result.Copy{
		Code: e.Code, Applicant: e.Names(), Ref: recallRef(e),
		Number: b.NumberOf(e), Formula: b.formulaPage(e, c),
	}
	out.Scan, err = io.ReadAll(r)
	return out, err
}

// formulaPage is the last page of a copy. It has one place to sign, which bears the name of the signer.
func (b *Books) formulaPage(e certentry.Entry, c ECopy) layout.Sheet {
	l, head := i18n.VI, letter.HeadAt(b.Code, e.Time(), b.Directory.Office)
	words := b.Wording(e.Day()).Electronic(e, head.Name, uint32(c.Pages))
	sign := layout.Sign{Name: e.Signer.Name}
	if len(words.Signs) > 0 {
		sign.Role, sign.Hint = words.Signs[0].Role, words.Signs[0].Hint
	}
	above, issuer := letterhead.Letterhead(head.Name, head.Above)
	return layout.Sheet{
		Above: strings.ToUpper(above), Issuer: strings.ToUpper(issuer),
		Nation: strings.ToUpper(l.T("sheet.nation")), Motto: l.T("sheet.motto"),
		Title: strings.ToUpper(words.Title), Blocks: words.Lines, Signs: []layout.Sign{sign}, Sealed: true,
		Notes: []string{l.T("ecopy.sheet_note", e.Signer.Name, head.Name), l.T("ecopy.sheet_digest", c.Scan.Plain)},
		At:    e.Time().Unix(),
	}
}

// scanFor reads the scan of an entry for its signer or a clerk, and records the look.
func (b *Books) scanFor(
	ctx context.Context, a directory.Account, r certentry.Ref,
) (e certentry.Entry, c ECopy, err error) {
	if e, err = b.Entry(ctx, a, r); err == nil {
		c, err = b.ECopyOf(e)
	}
	switch {
	case err != nil:
		return e, c, err
	case !c.Scanned():
		return e, c, ErrNoEntry
	case e.Signer.Account != a.ID && !b.MayScan(a, e):
		return e, c, ErrDenied
	}
	return e, c, b.Looks.Record(ctx, e.Chain, a, b.Looks.AtDesk(ledger.LookFile))
}

// DrawScan returns a page of a scan that is not signed yet as a JPEG, nil for one that cannot be drawn.
func (b *Books) DrawScan(
	ctx context.Context, a directory.Account, r certentry.Ref, how attachment.Drawing,
) ([]byte, error) {
	_, c, err := b.scanFor(ctx, a, r)
	if err != nil {
		return nil, err
	}
	return b.Trays.DrawScan(ctx, c.Scan, how)
}

// Draft is a copy that is not signed yet, marked as a draft.
func (b *Books) Draft(ctx context.Context, a directory.Account, r certentry.Ref) (result.Copy, error) {
	e, c, err := b.scanFor(ctx, a, r)
	if err != nil {
		return result.Copy{}, err
	}
	draft, err := b.draftOf(ctx, e, c)
	draft.Formula.Form = i18n.VI.T("result.sheet_draft")
	return draft, err
}
