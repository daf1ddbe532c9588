package certification

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store/blob"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/result"
	"motcua/node/web/pages/scan"
	signingpages "motcua/node/web/pages/signing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// shownPages bounds the pictures of one scan in the pile.
const shownPages = 6

// withScan adds the first pages of its scan to a line of the pile. Only its signer can tick it.
func withScan(
	l i18n.Lang, line result.HandPiled, e certentry.Entry, c certification.ECopy, reader directory.AccountID,
) result.HandPiled {
	switch {
	case !c.Scanned():
		line.Barred = l.T("ecopy.unscanned")
		return line
	case e.Signer.Account != reader:
		line.Barred = l.T("ecopy.for_signer")
		return line
	case c.Pages != int(e.Pages):
		line.Warning = l.T("ecopy.differs", c.Pages, e.Pages)
	}

	line.Copy = &result.PiledCopy{ID: c.Scan.Blob.String(), Count: c.Pages}
	for i := range min(c.Pages, shownPages) {
		line.Copy.Pages = append(line.Copy.Pages, ui.Link{
			URL:   fmt.Sprintf("%s/page?page=%d", line.URL, i+1),
			Label: l.T("ecopy.page_of", i+1, certentry.Digits(e.Ref.Number)),
		})
	}
	return line
}

func pinField(l i18n.Lang, key signing.Place, fault string) *ui.Field {
	pin := result.PINField(l)
	pin.Hint = ""
	pin.Error = fault
	return new(signingpages.KeyField(l, key, pin))
}

// chosenScans are the electronic copies among some entries, with the scans that the page has shown.
func chosenScans(in url.Values, refs []certentry.Ref) (out []certification.Choice) {
	for _, ref := range refs {
		if scan, err := digest.Parse(in.Get("scan-" + ref.String())); err == nil {
			out = append(out, certification.Choice{Ref: ref, Scan: scan})
		}
	}
	return out
}

// signScans signs with one PIN or confirmation, and words why some were not signed. A signer who has a second factor
// is asked for it first, as before the signing of results.
func (p *pages) signScans(
	c *site.Request, a directory.Account, scans []certification.Choice, in url.Values,
) (signed int, faults []ui.Problem, _ error) {
	if len(scans) == 0 {
		return 0, nil, nil
	}
	if a.SecondFactor() {
		if sent, err := c.RequireRecent(a, account.SignFresh); sent {
			return 0, nil, cmp.Or(err, desk.ErrAnswered)
		}
	}
	pin := strings.TrimSpace(in.Get(site.PINControl))
	if pin == "" && p.books.Issuer.Keys.PlaceOf(a.ID) == signing.AtNode {
		return 0, ui.FaultAt(c.Lang, site.PINControl, "ecopy.need_pin"), nil
	}

	signed, left, err := p.books.SignECopies(c.R.Context(), a, scans, pin)
	answered, err := signingpages.Await(c, err, c.Base()+result.ByHandPath, in)
	if answered {
		return signed, nil, desk.ErrAnswered
	}
	for _, one := range left {
		why := ui.NewTrouble(c.Lang, site.StatusOf(one.Why)).Heading
		if rule, ok := errors.AsType[*dossier.Rule](one.Why); ok {
			why = c.In(rule.Message)
		} else if refusal, ok := errors.AsType[signer.Refusal](one.Why); ok {
			why = c.Lang.T("signer." + string(refusal))
		} else {
			c.Log.Warn("a certified copy was not signed", "entry", one.Ref.String(), "err", one.Why)
		}
		faults = append(faults, ui.Problem{Text: c.Lang.T("ecopy.left", certentry.Digits(one.Ref.Number), why)})
	}
	if why, refused := errors.AsType[signer.Refusal](err); refused {
		return signed, append(faults, ui.Problem{Field: site.PINControl, Text: c.Lang.T("signer." + string(why))}), nil
	}
	return signed, faults, err
}

func refAsked(c *site.Request) (certentry.Ref, error) {
	ref, ok := certentry.ParseRef(c.R.PathValue("entry"))
	if !ok {
		return ref, site.ErrNotFound
	}
	return ref, nil
}

// scanPicture sends a page of a scan that waits for its signer.
func (p *pages) scanPicture(c *site.Request, a directory.Account) error {
	ref, err := refAsked(c)
	if err != nil {
		return err
	}
	picture, err := p.books.DrawScan(c.R.Context(), a, ref, scan.DrawingOf(c))
	if err != nil {
		return err
	}
	return scan.ShowBytes(c, blob.JPEG, picture)
}

// draft sends the scan with its formula, as it will be signed.
func (p *pages) draft(c *site.Request, a directory.Account) error {
	ref, err := refAsked(c)
	if err != nil {
		return err
	}
	draft, err := p.books.Draft(c.R.Context(), a, ref)
	if err != nil {
		return err
	}
	return site.SendPrinted(c, ref.String(), draft.Preview)
}
