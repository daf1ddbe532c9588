package certification

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/store/numbering"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// What a certified electronic copy adds to the screen of a visit, to an entry's page and to the first page.

const (
	slipPath   = visitPath + "/slip"
	pickUpPath = "/copies" // of the portal
)

func scanPath(r certentry.Ref) string { return entryPath(r) + "/scan" }

// wantsECopy tells whether a line asks for an electronic copy. It then needs no copy on paper.
func (s *screen) wantsECopy(prefix string) bool {
	wanted := s.Values.Get(prefix+"electronic") != ""
	if wanted && site.Typed(s.Values, prefix+"copies") == "0" {
		s.Values.Del(prefix + "copies")
	}
	return wanted
}

// askECopy ends the line of a copy with its tick. An electronic copy is one more, in the book and for the tariff.
// A line that was ticked before it became another kind keeps the tick, so that it can be taken back.
func (s *screen) askECopy(prefix string, e *certentry.Entry) {
	if e.Kind != certentry.Copy && !s.wantsECopy(prefix) || !s.Tick(prefix+"electronic", "ecopy.tick") {
		return
	}
	s.Fault(e.Kind != certentry.Copy, prefix+"electronic", "certify.fault.electronic")
	s.Need(s.applicant.Identity == "", "identity", "certify.fault.owner")
	e.Electronic, e.Copies = true, e.Copies+1
}

// checkKeys says what the office lacks for an electronic copy, before a number is given or a fee is taken.
func (s *screen) checkKeys() {
	i := slices.IndexFunc(s.entries, func(e certentry.Entry) bool { return e.Electronic })
	if i < 0 {
		return
	}
	if err := s.pages.books.CheckKeys(s.Call.R.Context(), s.entries[i].Signer.Account); err != nil {
		s.Refused(err, func(dossier.RuleCode) string { return "signer" })
	}
}

// laterKey marks the address of a visit whose originals are not scanned at once.
const laterKey = "later"

// leadsToScan sends the clerk from a visit that was just stored to its next original, and tells whether it has.
func (p *pages) leadsToScan(c *site.Request, a directory.Account) (sent bool, _ error) {
	query := c.R.URL.Query()
	if c.R.Method != http.MethodGet || query.Has(laterKey) {
		return false, nil
	}
	for _, id := range query["done"] {
		chain, _ := digest.Parse(id) // the screen refuses a wrong one
		left, err := p.books.UnscannedIn(chain)
		if err != nil {
			return true, err
		}
		if len(left) > 0 && p.books.MayScan(a, left[0]) {
			return true, c.Redirect(scanPath(left[0].Ref) + "?" + url.Values{"done": query["done"]}.Encode())
		}
	}
	return false, nil
}

// giveECopies adds to what was given the slip, and the originals that are still to be scanned.
func (p *pages) giveECopies(c *site.Request, g *ui.Given, entries []certentry.Entry) error {
	if !slices.ContainsFunc(entries, func(e certentry.Entry) bool { return e.Electronic }) {
		return nil
	}
	g.Sheets = slices.Insert(g.Sheets, 0, slipPrint(c, entries[0].Chain))
	left, err := p.books.UnscannedIn(entries[0].Chain)
	for _, e := range left {
		g.Links = append(g.Links, c.Link(scanPath(e.Ref), "ecopy.scan_of", certentry.Digits(e.Ref.Number)))
	}
	return err
}

func onPaper(e certentry.Entry) bool { return !e.Electronic || e.PaperCopies() > 0 }

func slipPrint(c *site.Request, chain digest.Digest) ui.Print {
	at := c.Base() + slipPath + "?dossier=" + chain.String()
	return ui.Print{Label: c.Lang.T("ecopy.slip"), A4: at, Roll: at + "&paper=80"}
}

// slip prints the pick-up codes of a dossier.
func (p *pages) slip(c *site.Request, a directory.Account) error {
	query := c.R.URL.Query()
	chain, err := digest.Parse(query.Get("dossier"))
	paper, known := layout.ParsePaper(query.Get("paper"))
	if err != nil || !known {
		return site.ErrNotFound
	}
	own := "http://" + c.R.Host
	if c.R.TLS != nil {
		own = "https://" + c.R.Host
	}
	portal := c.Lookup.Portal(cmp.Or(p.receipts.Portal, own))
	sheet, err := p.books.Slip(a, chain, portal.Page("/vi"+pickUpPath))
	if err != nil {
		return err
	}
	return site.SendSheet(c, i18n.VI.T("ecopy.slip_title"), sheet, paper)
}

// describeECopy adds to the page of an entry how far its electronic copy has come.
func (p *pages) describeECopy(c *site.Request, a directory.Account, e certentry.Entry, out *ui.Docket) error {
	if !e.Electronic {
		return nil
	}
	held, err := p.books.ECopyOf(e)
	if err != nil {
		return err
	}
	missing := held.Ref != e.Ref
	whole, err := numbering.IsWhole(p.books.Env, e.From)
	state, scan := "ecopy.unscanned", "ecopy.scan"
	switch {
	case e.Void() != nil && e.SignedAt != 0:
		state = "ecopy.recalled"
	case e.Void() != nil:
		state = "ecopy.erased"
	case missing && !whole:
		state = "certify.arriving"
	case missing:
		state = "ecopy.destroyed"
	case e.SignedAt != 0:
		state = "ecopy.given"
	case held.Scanned():
		state, scan = "ecopy.scanned", "ecopy.scan_again"
	}
	out.Warnings = slices.DeleteFunc(out.Warnings, func(s string) bool { return s == c.Lang.T("ecopy.remark") })
	out.Rows = append(out.Rows, ui.Row{Label: c.Lang.T("ecopy.tick"), Value: c.Lang.T(state)})
	var buttons []ui.Link
	add := func(shown bool, url, label string) {
		if shown && !missing && e.From == "" {
			buttons = append(buttons, ui.Link{URL: url, Label: c.Lang.T(label)})
		}
	}
	mayScan := p.books.MayScan(a, e)
	add(held.Scanned() && (mayScan || e.Signer.Account == a.ID), entryURL(c, e.Ref)+"/draft", "ecopy.look")
	add(mayScan, c.Base()+scanPath(e.Ref), scan)
	add(p.books.MaySlip(a, e, held), slipPrint(c, e.Chain).A4, "ecopy.slip")
	out.Buttons = append(buttons, out.Buttons...)
	return err
}

// countUnscanned is the line of the first page for originals that nobody has scanned.
func (p *pages) countUnscanned(c *site.Request, a directory.Account) ([]ui.Count, error) {
	left, err := p.books.Unscanned()
	if len(left) == 0 || !p.books.MayScan(a, left[0]) {
		return nil, err
	}
	return []ui.Count{{Label: c.Lang.T("ecopy.to_scan"), URL: entryURL(c, left[0].Ref), N: len(left), Alarm: true}}, err
}
