package desk

import (
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/party"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// SearchSlot is what a filler gets of a search. It adds only what the actor may see.
type SearchSlot struct {
	Actor directory.Account
	Words string
	Most  int  // dossiers that are wanted
	Quick bool // somebody is still typing, or names and codes have found something
	Found *PaperHits

	lists *query.Lists
}

// Full tells whether enough was found.
func (s SearchSlot) Full() bool { return len(s.Found.Hits) >= s.Most }

// Add adds a hit, unless it is there already or enough was found.
func (s SearchSlot) Add(hit PaperHit) {
	if !s.Full() && !slices.Contains(s.Found.Hits, hit) {
		s.Found.Hits = append(s.Found.Hits, hit)
	}
}

// AddDossier adds a dossier, with the name and address of the place that has the words.
func (s SearchSlot) AddDossier(c *site.Request, row store.Row, where, url string) {
	l := s.lists.Line(row)
	s.Add(PaperHit{
		Name: party.OfRow(row).String(), About: i18n.Address(c.In(l.Procedure), l.Code), URL: c.Base() + rowPath(row),
		Page: ui.Link{URL: url, Label: where},
	})
}

// PaperHits stand below the list of what a search has found by names and codes.
type PaperHits struct {
	Hits []PaperHit
	Note string // that there may be more
}

// PaperHit is a dossier or a book entry that has the words in a scan, a form or a register.
type PaperHit struct {
	Name, About, URL string // of the dossier
	Page             ui.Link
}

// shownInPapers bounds [PaperHits].
const shownInPapers = 20

func (h *listPages) inPapers(c *site.Request, s SearchSlot) (found PaperHits, err error) {
	s.Found, s.lists = &found, h.lists
	err = h.slots.Search.Fill(c, s)
	return found, err
}

// addInPapers adds them to the first page of a search.
func (h *listPages) addInPapers(c *site.Request, a directory.Account, l listing, out *List) error {
	if l.filter.Search == "" || l.filter.From != "" {
		return nil
	}
	s := SearchSlot{Actor: a, Words: l.filter.Search, Most: shownInPapers + 1, Quick: l.Total > 0}
	found, err := h.inPapers(c, s)
	hits := found.Hits
	if len(hits) > shownInPapers {
		out.InPapers = &PaperHits{hits[:shownInPapers], c.Lang.T("read.found_newest", shownInPapers)}
	} else if len(hits) > 0 || found.Note != "" && l.Total == 0 {
		out.InPapers = &found
	}
	if len(hits) > 0 && l.Total == 0 {
		out.Total = totalWords(c.Lang, query.Page{Total: len(out.InPapers.Hits), Over: len(hits) > shownInPapers})
	}
	return err
}
