package certification

import (
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/signing"
	"motcua/node/text"
)

// Pile is what waits for one signer, as one list.
type Pile struct {
	ui.Form
	Done       string // what the post before has done
	Papers     []Piled
	Place      signing.Place // of the signer's key
	Unattended string        // says what waits for signers on leave
	Shown      ui.Warnings   // only the IDs, each behind its entry
}

// Piled is a paper of a [Pile].
type Piled struct {
	Ref, URL, Number, Book string
	Persons, Paper, Clerk  string
	Time                   string
	Warning                string
	Warnings               ui.Warnings
	Print                  string // the address of a formula that is to be printed again
	Ticked                 bool
	Scan                   *PiledScan // nil without an electronic copy
}

// Warned tells whether a line has a warning.
func (p Pile) Warned() bool {
	return slices.ContainsFunc(p.Papers, func(line Piled) bool { return len(line.Warnings.Lines) > 0 })
}

// All labels the button that signs all without a warning.
func (p Pile) All(l text.Lang) string {
	one, several, unwarned := "certify.confirm_one", "certify.confirm_all", "certify.confirm_unwarned"
	if p.PIN(l) != nil {
		one, several, unwarned = "ecopy.sign_one", "ecopy.sign_all", "ecopy.sign_unwarned"
	}
	switch {
	case p.Warned() || p.Signable() == 1 && len(p.Papers) > 1:
		return l.T(unwarned, p.Signable())
	case p.Signable() == 1:
		return l.T(one)
	}
	return l.T(several, p.Signable())
}

func (Pile) PageFile() string             { return "certify-pile" }
func (Pile) PageTitle(l text.Lang) string { return l.T("certify.pile") }

// pile lists what waits. A post confirms the ticked papers, or all that it has shown without a warning.
func (p *pages) pile(c *site.Request, a directory.Account) error {
	if c.R.Method == http.MethodPost {
		return p.confirm(c, a)
	}
	n, _ := strconv.Atoi(c.R.URL.Query().Get("signed"))
	return p.showPile(c, a, n, nil, nil)
}

// showPile keeps the ticks of a post that has faults.
func (p *pages) showPile(
	c *site.Request, a directory.Account, signed int, ticked []certbook.Ref, faults []ui.Problem,
) error {
	entries, err := p.books.Pile(a)
	if err != nil {
		return err
	}
	if len(entries) == 0 && !p.books.MaySign(a) {
		return certify.ErrDenied
	}
	out := Pile{Form: ui.Form{Once: site.NewOnce(), Problems: faults}, Place: p.books.Issuer.Keys.PlaceOf(a.ID)}
	if signed > 0 || c.R.URL.Query().Has("signed") {
		out.Done = c.Lang.T("certify.confirmed", signed)
	}
	if err := p.describeLeave(c, a, &out); err != nil {
		return err
	}
	if slices.ContainsFunc(entries, certify.HasLand) {
		p.books.Plots.AskAll(c.R.Context())
	}
	taken := c.R.URL.Query()[takenKey]
	for _, e := range entries {
		line := piled(c.Lang, e, entryURL(c, e.Ref), c.Now())
		list := p.books.WarningsOf(c.R.Context(), a, e)
		line.Warnings = ui.WarningsOf(c.Lang, list)
		for _, id := range list.IDs() {
			out.Shown.IDs += line.Ref + ":" + id + " "
		}
		if slices.Contains(taken, line.Ref) && onPaper(e) {
			line.Print = c.Base() + printPath + "?entry=" + line.Ref
		}
		if line.Ticked = slices.Contains(ticked, e.Ref); e.Electronic {
			held, err := p.books.ECopyOf(e)
			if err != nil {
				return err
			}
			line = withScan(c.Lang, line, e, held)
		}
		out.Papers = append(out.Papers, line)
	}
	return c.Show(out)
}

func piled(l text.Lang, e certbook.Entry, url string, now time.Time) Piled {
	return Piled{
		Ref: e.Ref.String(), URL: url, Number: certbook.Digits(e.Ref.Number), Book: l.T("certify.kind." + string(e.Kind)),
		Persons: e.Names(), Paper: e.Paper + ", " + countWords(l, e), Clerk: e.Clerk.Name, Time: l.Moment(e.Time(), now),
	}
}

func (p *pages) confirm(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	names := in["entry"]
	if in.Has("all") {
		names = strings.Fields(in.Get("shown"))
	}
	var refs []certbook.Ref
	for _, name := range names {
		ref, ok := certbook.ParseRef(name)
		if !ok {
			return site.ErrNotFound
		}
		refs = append(refs, ref)
	}
	refs, unseen, err := p.review(c, a, refs, in)
	if err != nil {
		return err
	}
	scans := chosenScans(in, refs)
	if sent, err := provesAgain(c, a, scans); sent {
		return err
	}
	n, err := p.books.Confirm(c.R.Context(), a, refs)
	if err != nil {
		return err
	}
	signed, faults, err := p.signScans(c, a, scans, in)
	if errors.Is(err, errAwaited) {
		return nil
	}
	if err != nil {
		return err
	}
	faults = append(faults, unseen...)
	if len(faults) > 0 {
		return p.showPile(c, a, n+signed, refs, faults)
	}
	return c.Redirect(pilePath + "?signed=" + strconv.Itoa(n+signed))
}

func (p *pages) countPile(_ *site.Request, a directory.Account) (ui.Count, error) {
	pile, errPile := p.books.Pile(a)
	unattended, err := p.books.Unattended(a)
	return ui.Count{N: len(pile) + len(unattended)}, errors.Join(errPile, err)
}

// counts are the lines of the first page: the pile, books to close, and numbers that were given twice.
func (p *pages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	if !p.books.MayRead(a) {
		return nil, nil
	}
	pile, errPile := p.countPile(c, a)
	unclosed, errClosed := p.books.Unclosed()
	doubled, err := p.books.Doubled()
	out := []ui.Count{{Label: c.Lang.T("certify.pile"), URL: c.Base() + pilePath, N: pile.N}}
	if len(unclosed) > 0 && p.books.MaySignIn(a, unclosed[0].Book) {
		out = append(out, ui.Count{
			Label: c.Lang.T("certify.unclosed"), URL: c.Base() + seriesPath(unclosed[0]), N: len(unclosed),
		})
	}
	if len(doubled) > 0 {
		out = append(out, ui.Count{
			Label: c.Lang.T("certify.doubles"), URL: entryURL(c, doubled[0].Ref), N: len(doubled), Alarm: true,
		})
	}
	return out, errors.Join(errPile, errClosed, err)
}
