package certification

import (
	"errors"
	"fmt"
	"net/url"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/feature/scanning"
	"motcua/node/internal/feature/signature"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/people"
	"motcua/node/signer"
	"motcua/node/signing"
	"motcua/node/text"
)

// PiledScan is what the signer sees of an electronic copy.
type PiledScan struct {
	ID    string // of the scan, which the form sends back; "" while there is none
	Draft string // the address of the whole file
	Pages []ui.Link
	Count int
}

// shownPages bounds the pictures of one scan in the pile.
const shownPages = 6

// withScan adds to a line of the pile the first pages of its scan.
func withScan(l text.Lang, line Piled, e certbook.Entry, c certify.ECopy) Piled {
	if line.Scan = new(PiledScan); !c.Scanned() {
		line.Warning = l.T("ecopy.unscanned")
		return line
	}
	line.Scan = &PiledScan{ID: c.Scan.Blob.String(), Draft: line.URL + "/draft", Count: c.Pages}
	for i := range min(c.Pages, shownPages) {
		line.Scan.Pages = append(line.Scan.Pages, ui.Link{
			URL: fmt.Sprintf("%s/page?page=%d", line.URL, i+1), Label: l.T("ecopy.page_of", i+1, line.Number),
		})
	}
	if c.Pages != int(e.Pages) {
		line.Warning = l.T("ecopy.differs", c.Pages, e.Pages)
	}
	return line
}

// Signable tells whether the line can be ticked.
func (p Piled) Signable() bool { return p.Scan == nil || p.Scan.ID != "" }

// Signable counts the lines that "sign all" takes.
func (p Pile) Signable() (n int) {
	for _, line := range p.Papers {
		if line.Signable() && len(line.Warnings.Lines) == 0 {
			n++
		}
	}
	return n
}

// PIN is the field for the signer's PIN, nil where no scan waits.
func (p Pile) PIN(l text.Lang) *ui.Field {
	for _, line := range p.Papers {
		if line.Scan != nil && line.Signable() {
			return new(signature.KeyField(l, p.Place, ui.Field{
				Name: site.PINControl, Label: l.T("result.pin"), Kind: ui.PassField, Max: 64, Width: "m",
				Auto: "one-time-code", Error: p.Fault(site.PINControl), // no browser may try the password on the token
			}))
		}
	}
	return nil
}

// chosenScans are the electronic copies among some entries, with the scans that the page has shown.
func chosenScans(in url.Values, refs []certbook.Ref) (out []certify.Choice) {
	for _, ref := range refs {
		if scan, err := digest.Parse(in.Get("scan-" + ref.String())); err == nil {
			out = append(out, certify.Choice{Ref: ref, Scan: scan})
		}
	}
	return out
}

// provesAgain asks a signer who has a second factor for it, as before the signing of results.
func provesAgain(c *site.Request, a directory.Account, scans []certify.Choice) (sent bool, err error) {
	if len(scans) == 0 || !a.SecondFactor() {
		return false, nil
	}
	return c.RequireRecent(a, people.SignFresh)
}

// errAwaited tells that the signer was sent to the page that waits for a key that is elsewhere.
var errAwaited = errors.New("the copies wait for a key")

// signScans signs with one PIN or confirmation, and words why some were not signed.
func (p *pages) signScans(
	c *site.Request, a directory.Account, scans []certify.Choice, in url.Values,
) (signed int, faults []ui.Problem, _ error) {
	pin := strings.TrimSpace(in.Get(site.PINControl))
	if len(scans) == 0 || pin == "" && p.books.Issuer.Keys.PlaceOf(a.ID) == signing.AtNode {
		return 0, site.FaultIf(len(scans) > 0, site.PINControl, c.Lang.T("ecopy.need_pin")), nil
	}
	signed, left, err := p.books.SignECopies(c.R.Context(), a, scans, pin)
	answered, err := signature.Await(c, err, c.Base()+pilePath, in)
	if answered {
		return signed, nil, errAwaited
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
		faults = append(faults, ui.Problem{Text: c.Lang.T("ecopy.left", certbook.Digits(one.Ref.Number), why)})
	}
	if why, refused := errors.AsType[signer.Refusal](err); refused {
		return signed, append(faults, ui.Problem{Field: site.PINControl, Text: c.Lang.T("signer." + string(why))}), nil
	}
	return signed, faults, err
}

func refAsked(c *site.Request) (certbook.Ref, error) {
	ref, ok := certbook.ParseRef(c.R.PathValue("entry"))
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
	picture, err := p.books.DrawScan(c.R.Context(), a, ref, scanning.DrawingOf(c))
	if err != nil {
		return err
	}
	return scanning.ShowBytes(c, blob.JPEG, picture)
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
	var file []byte
	if err := site.InPool(c, func() (err error) { file, err = draft.Preview(); return err }); err != nil {
		return err
	}
	return site.SendPDF(c, ref.String()+".pdf", file)
}
