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
	Done   string // what the post before has done
	Papers []Piled
	Place  signing.Place // of the signer's key
}

// Piled is a paper of a [Pile].
type Piled struct {
	Ref, URL, Number, Book string
	Persons, Paper, Clerk  string
	Time                   string
	Warning                string
	Ticked                 bool
	Scan                   *PiledScan // nil without an electronic copy
}

func (Pile) PageFile() string             { return "certify-pile" }
func (Pile) PageTitle(l text.Lang) string { return l.T("certify.pile") }

// pile lists what waits. A post confirms the ticked papers, or all that the page has shown.
func (p *pages) pile(c *site.Request, a directory.Account) error {
	if c.R.Method == http.MethodPost {
		return p.confirm(c, a)
	}
	n, _ := strconv.Atoi(c.R.URL.Query().Get("signed"))
	return p.showPile(c, a, n, nil, nil)
}

// showPile keeps the ticks of a post that has faults.
func (p *pages) showPile(
	c *site.Request, a directory.Account, signed int, ticked []string, faults []ui.Problem,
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
	for _, e := range entries {
		line := piled(c.Lang, e, entryURL(c, e.Ref), c.Now())
		if line.Ticked = slices.Contains(ticked, line.Ref); e.Electronic {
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
	out := Piled{
		Ref: e.Ref.String(), URL: url, Number: certbook.Digits(e.Ref.Number), Book: l.T("certify.kind." + string(e.Kind)),
		Persons: e.Names(), Paper: e.Paper + ", " + countWords(l, e), Clerk: e.Clerk.Name, Time: l.Moment(e.Time(), now),
	}
	if e.Deed != nil && e.Deed.Warned > 0 {
		out.Warning = l.T("certify.warned", e.Deed.Warned)
	}
	return out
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
	if len(faults) > 0 {
		return p.showPile(c, a, n+signed, names, faults)
	}
	return c.Redirect(pilePath + "?signed=" + strconv.Itoa(n+signed))
}

func (p *pages) countPile(_ *site.Request, a directory.Account) (ui.Count, error) {
	pile, err := p.books.Pile(a)
	return ui.Count{N: len(pile)}, err
}

// counts are the lines of the first page: the pile, books to close, and numbers that were given twice.
func (p *pages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	if !p.books.MayRead(a) {
		return nil, nil
	}
	pile, errPile := p.books.Pile(a)
	unclosed, errClosed := p.books.Unclosed()
	doubled, err := p.books.Doubled()
	out := []ui.Count{{Label: c.Lang.T("certify.pile"), URL: c.Base() + pilePath, N: len(pile)}}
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
