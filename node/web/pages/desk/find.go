package desk

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/document/idcard"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/match"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// sought turns what was typed or scanned into the words of a search.
func (h *listPages) sought(c *site.Request, typed string) (words string, faults []ui.Problem) {
	c.LogSearch(typed)
	if idcard.IsScan(typed) {
		card, fault := site.TypedCard(typed)
		if fault != "" {
			return "", ui.FaultAt(c.Lang, "", fault)
		}
		return card.Identity, nil
	}
	if _, err := signedqr.Parse(typed); err != nil && !errors.Is(err, signedqr.ErrNone) {
		return "", ui.FaultAt(c.Lang, "", "find.bad_stamp")
	}
	words = input.Plain(signedqr.CodeIn(typed))
	return cmp.Or(h.branch.FiledAs(input.Code(words)), words), site.SearchFaults(c.Lang, words)
}

// find opens the dossier whose code was given, and otherwise the list of what was found. It takes a card,
// a receipt's QR code, a code, a name or a phone.
func (h *listPages) find(c *site.Request, a directory.Account) error {
	v, err := c.Query()
	if err != nil {
		return err
	}
	return h.findTyped(c, a, v.Get("find"))
}

// findCode is find for a link. It takes only a code, because names and numbers of people belong in no address.
func (h *listPages) findCode(c *site.Request, a directory.Account) error {
	code, ok := dossier.NormalCode(c.Param("q"))
	if !ok {
		return c.Redirect("/desk/list")
	}
	return h.findTyped(c, a, code)
}

func (h *listPages) findTyped(c *site.Request, a directory.Account, typed string) error {
	words, faults := h.sought(c, typed)
	if faults != nil {
		c.OwnPath = "/desk/list"
		return c.Show(List{Form: site.NewForm(faults...), Heading: c.Lang.T("work.found")})
	}
	if words == "" {
		return c.Redirect("/desk/list")
	}
	found, err := h.first(c, a, words)
	if err != nil {
		return err
	}
	if len(found) == 1 && input.Code(found[0].Code) == input.Code(words) {
		return c.Redirect(rowPath(found[0].Row))
	}
	id := site.NewOnce()
	h.searches.Put(string(a.ID)+"/"+id, words)
	if idcard.IsScan(typed) {
		h.scans.Put(string(a.ID)+"/"+id, typed)
	}
	return c.Redirect(listAddressOf(url.Values{"find": {id}}).path())
}

// scanned is the card by which a list was found, nil where words were typed.
func (h *listPages) scanned(a directory.Account, l listing) *Scanned {
	scan, known := h.scans.Get(l.searchKey(a))
	if !known || l.filter.Search == "" {
		return nil
	}
	card, _ := site.TypedCard(scan) // only what can be read is kept
	return &Scanned{Card: card, Scan: scan, AtCounter: slices.Contains(h.roles(a), directory.DeskOfficer)}
}

// The most dossiers and pages that the box suggests.
const (
	suggestedDossiers = 6
	suggestedPages    = 3
)

// first returns the first dossiers that some words find.
func (h *listPages) first(c *site.Request, a directory.Account, words string) ([]query.Line, error) {
	p, err := h.lists.List(c.R.Context(), a, query.Filter{Search: words, N: suggestedDossiers})
	if errors.Is(err, store.ErrTooMany) { // the list says so
		return nil, nil
	}
	return p.Lines, err
}

// hit is a line below the box.
type hit struct {
	Name  string `json:"name"`
	About string `json:"about,omitempty"`
	State string `json:"state,omitempty"`
	URL   string `json:"url"`
}

// suggest answers the script of the box with dossiers, and with pages of the desk that have the words in their names.
func (h *listPages) suggest(c *site.Request, a directory.Account) error {
	v, err := c.Query()
	if err != nil {
		return err
	}
	hits := []hit{}
	if words, faults := h.sought(c, v.Get("find")); faults == nil && words != "" {
		found, err := h.first(c, a, words)
		if err != nil {
			return err
		}
		for _, l := range found {
			k := caseRow(c, l)
			about := i18n.Address(k.Procedure, k.FiledBy(c.Lang), ApartWords(c, l.Row.Born, l.Row.Place), k.Code)
			hits = append(hits, hit{Name: k.About, About: about, State: k.Tag.Label, URL: k.URL})
		}
		typed := match.Typed(words)
		if len(found) == 0 || typed.Rank(found[0].Applicant) == match.OtherMarks {
			inPapers, err := h.inPapers(c, SearchSlot{Actor: a, Words: words, Most: suggestedDossiers, Quick: true})
			if err != nil {
				return err
			}
			for _, p := range slices.Backward(inPapers.Hits) { // a child's name as typed, before applicants of other names
				if len(found) == 0 || typed.Rank(p.Page.Label) != match.OtherMarks {
					hits = slices.Insert(hits, 0, hit{Name: p.Name, About: i18n.Address(p.Page.Label, p.About), URL: p.URL})
				}
			}
			hits = hits[:min(len(hits), suggestedDossiers)]
		}
		hits = append(hits, h.pagesNamed(c, a, words)...)
	}
	return site.SendJSON(c, hits)
}

func (h *listPages) pagesNamed(c *site.Request, a directory.Account, words string) (out []hit) {
	typed := normalize.Words(words)
	for _, e := range h.menu.Open(c, a) {
		l := e.Link(c)
		name := " " + normalize.Fold(l.Label)
		lacks := func(word string) bool { return !strings.Contains(name, " "+word) }
		if len(typed) > 0 && !slices.ContainsFunc(typed, lacks) && len(out) < suggestedPages {
			out = append(out, hit{Name: l.Label, About: l.About, State: c.Lang.T("find.page"), URL: l.URL})
		}
	}
	return out
}
