package desk

import (
	"motcua/directory"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/store"
	"motcua/node/text"
	"motcua/node/view"
)

// SearchSlot is what a filler gets of a search. It adds only dossiers that the actor may see.
type SearchSlot struct {
	Actor directory.Account
	Words string
	Most  int  // dossiers that are wanted
	Quick bool // somebody is still typing, or names and codes have found something
	Found *[]InPaper
}

// InPaper is a dossier that a search has found by a page of its papers.
type InPaper struct {
	Row        store.Row
	Where, URL string // of the page
}

// PaperHits stand below the list of what a search has found by names and codes.
type PaperHits struct {
	Hits []PaperHit
	Note string // that there are more
}

// PaperHit is an [InPaper] in words.
type PaperHit struct {
	Name, About, URL string // of the dossier
	Page             ui.Link
}

// shownInPapers bounds [PaperHits].
const shownInPapers = 20

func (h *listPages) inPapers(c *site.Request, s SearchSlot) (out []PaperHit, err error) {
	s.Found = new([]InPaper)
	err = h.slots.Search.Fill(c, s)
	for _, f := range *s.Found {
		l := h.lists.Line(f.Row)
		out = append(out, PaperHit{
			Name: l.Applicant, About: text.Address(c.In(l.Procedure), l.Code), URL: c.Base() + rowPath(f.Row),
			Page: ui.Link{URL: f.URL, Label: f.Where},
		})
	}
	return out, err
}

// addInPapers adds them to the first page of a search.
func (h *listPages) addInPapers(c *site.Request, a directory.Account, l listing, out *List) error {
	if l.filter.Search == "" || l.filter.From != "" {
		return nil
	}
	s := SearchSlot{Actor: a, Words: l.filter.Search, Most: shownInPapers + 1, Quick: l.Total > 0}
	hits, err := h.inPapers(c, s)
	if len(hits) > shownInPapers {
		out.InPapers = &PaperHits{hits[:shownInPapers], c.Lang.T("read.found_newest", shownInPapers)}
	} else if len(hits) > 0 {
		out.InPapers = &PaperHits{Hits: hits}
	}
	if len(hits) > 0 && l.Total == 0 {
		out.Total = totalWords(c.Lang, view.Page{Total: len(out.InPapers.Hits), Over: len(hits) > shownInPapers})
	}
	return err
}
