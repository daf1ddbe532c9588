package certification

import (
	"errors"
	"net/url"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/web/pages/result"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Certifications wait in the pile of all that is signed by hand: see [result.Certifications].

// AddLines adds the entries that wait, and offers to take over those of signers on leave.
func (p *pages) AddLines(c *site.Request, a directory.Account, only digest.Digest, out *result.HandPile) error {
	entries, err := p.waiting(a, only)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(entries, certification.HasLand) {
		p.books.Plots.AskAll(c.R.Context())
	}

	for _, e := range entries {
		line := piled(c.Lang, e, entryURL(c, e.Ref), c.Now())
		if onPaper(e) {
			line.Print = c.Base() + printPath + "?entry=" + line.Ref
		}

		list := p.books.WarningsOf(c.R.Context(), a, e)
		line.Warnings = ui.WarningsOf(c.Lang, list)
		line.NeedsTick = len(list) > 0
		for _, id := range list.IDs() {
			out.Shown.IDs += line.Ref + ":" + id + " "
		}

		if e.Electronic {
			held, err := p.books.ECopyOf(e)
			if err != nil {
				return err
			}
			line = withScan(c.Lang, line, e, held, a.ID)
		}
		if line.Copy != nil {
			out.PIN = pinField(c.Lang, p.books.Issuer.Keys.PlaceOf(a.ID), out.Fault(site.PINControl))
		}
		out.Papers = append(out.Papers, line)
	}

	unattended, err := p.books.UnattendedIn(a, entries)
	if len(unattended) > 0 && only.IsZero() {
		out.Unattended = c.Lang.T("certify.unattended", len(unattended))
	}
	return err
}

// waiting are the entries that somebody may confirm: those of one dossier, or all for zero.
func (p *pages) waiting(a directory.Account, only digest.Digest) ([]certentry.Entry, error) {
	if only.IsZero() {
		return p.books.Pile(a)
	}
	held, err := p.books.CaseOf(only)
	return p.books.Confirmable(a, held.Entries), err
}

func piled(l i18n.Lang, e certentry.Entry, url string, now time.Time) result.HandPiled {
	return result.HandPiled{
		Ref: e.Ref.String(), URL: url, Number: l.T("certify.kind."+string(e.Kind)) + " " + certentry.Digits(e.Ref.Number),
		Persons: e.Names(), Paper: e.Paper + ", " + countWords(l, e), Signer: e.Signer.Name, Time: l.Moment(e.Time(), now),
	}
}

// Confirm confirms the papers among some references, and signs the electronic copies.
func (p *pages) Confirm(
	c *site.Request, a directory.Account, names []string, in url.Values,
) (int, []ui.Problem, error) {
	var refs []certentry.Ref
	for _, name := range names {
		if ref, ok := certentry.ParseRef(name); ok {
			refs = append(refs, ref)
		}
	}
	refs, unseen, err := p.review(c, a, refs, in)
	if err != nil {
		return 0, nil, err
	}

	n, err := p.books.Confirm(c.R.Context(), a, refs)
	if err != nil {
		return n, nil, err
	}
	signed, faults, err := p.signScans(c, a, chosenScans(in, refs), in)
	return n + signed, append(faults, unseen...), err
}

// takeOver moves to the reader all that waits for signers on leave. If it can move nothing, it says why.
func (p *pages) takeOver(c *site.Request, a directory.Account) error {
	entries, err := p.books.Unattended(a)
	if err != nil {
		return err
	}

	var done string
	var faults []ui.Problem
	for _, e := range entries {
		err := p.books.Reassign(c.R.Context(), a, e.Ref, a.ID)
		switch refused := site.RefusedAt(c, err, ""); {
		case refused != nil:
			faults = refused
		case err != nil:
			return err
		default:
			done = "certify_taken"
		}
	}
	if done == "" && len(faults) > 0 {
		return p.pen.Show(c, a, faults)
	}
	return c.RedirectDone(result.ByHandPath, done)
}

// counts are the lines of the first page: books to close, and numbers that were given twice.
func (p *pages) counts(c *site.Request, a directory.Account) (out []ui.Count, _ error) {
	if !p.books.MayRead(a) {
		return nil, nil
	}
	unclosed, errClosed := p.books.Unclosed()
	doubled, err := p.books.Doubled()
	if len(unclosed) > 0 && p.books.MaySignIn(a, unclosed[0].Book) {
		out = append(out, c.Counted(seriesPath(unclosed[0]), "certify.unclosed", len(unclosed)))
	}
	if len(doubled) > 0 {
		out = append(out, ui.Count{
			Label: c.Lang.T("certify.doubles"), URL: entryURL(c, doubled[0].Ref), N: len(doubled), Alarm: true,
		})
	}
	return out, errors.Join(errClosed, err)
}
