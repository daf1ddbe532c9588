package desk

import "motcua/node/web/site"

// mountSubjects lets a search find dossiers by all whom they name, and by the numbers of their entries and letters.
func mountSubjects(h *site.Host, slots *Slots) {
	slots.Search.Add(func(c *site.Request, s SearchSlot) error {
		hits, whole, err := h.Services.Subjects.Search(s.Actor, s.Words, s.Most)
		if !whole {
			s.Found.Note = c.Lang.T("find.indexing")
		}
		for _, hit := range hits {
			where := c.Lang.T("find.in_form", hit.Text)
			if hit.Source != "" {
				where = hit.Source + ": " + hit.Text
			}
			s.AddDossier(c, hit.Row, where, c.Base()+rowPath(hit.Row))
		}
		return err
	})
}
