package ocr

import (
	"motcua/node/casework/attachment/textlayer"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
)

// The bounds of a search, in dossiers.
const (
	quickSearch  = 2000 // the newest, which a quick search looks through
	opensForAHit = 10   // whose pages are read, for each that is wanted
)

// search adds the dossiers whose papers have the words.
func (p *pages) search(c *site.Request, s desk.SearchSlot) error {
	q := textlayer.Query{Words: s.Words, Most: s.Most, Opens: opensForAHit * s.Most}
	if s.Quick {
		q.Newest = quickSearch
	}
	hits, err := p.texts.Search(c.R.Context(), s.Actor, q)
	if err != nil && c.R.Context().Err() == nil { // names and codes are found all the same
		c.Log.Error("papers are not searched", "err", err)
	}
	for _, h := range hits {
		s.AddDossier(c, h.Row, c.Lang.T("read.source", h.Name, h.Page+1), pageURL(c, h.Row.Chain, h.File, h.Page))
	}
	return nil
}
