package search

import (
	"slices"

	"motcua/directory"
	"motcua/directory/search"
	"motcua/node/finder"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
)

// Catalogue finds procedures for the portal and the desk.
type Catalogue struct {
	finder  *finder.Finder
	misses  *finder.Misses
	offices site.OfficeTables
}

// index is the catalogue of one day.
type index struct {
	*finder.Catalogue
	misses *finder.Misses
}

func (k *Catalogue) At(on directory.Date) *index { return &index{k.finder.At(on), k.misses} }

// Search answers what a person has typed, and counts it if it finds nothing in any field.
func (ix *index) Search(query, field string) search.Result {
	r := ix.Catalogue.Search(query, field)
	if r.InVain() && (field == "" || ix.Catalogue.Search(query, "").InVain()) {
		ix.misses.Note(ix.Catalogue, query)
	}
	return r
}

// subjects lists the fields that have procedures.
func (ix *index) subjects(c *site.Request) (out []Subject) {
	counts := map[string]int{}
	for _, p := range ix.Procedures {
		counts[p.Field]++
	}
	for _, f := range ix.Fields {
		if n := counts[f.ID]; n > 0 {
			out = append(out, Subject{ID: f.ID, Name: c.In(f.Name), Count: n})
		}
	}
	return out
}

// events names the life events that a search has found.
func (ix *index) events(c *site.Request, ids []string) (out []LifeEvent) {
	for _, id := range ids {
		e, _ := ix.Guides.Event(id)
		out = append(out, LifeEvent{ID: id, Name: c.In(e.Name)})
	}
	return out
}

func MatterList(c *site.Request, all []search.Matter) (out []ui.Matter) {
	for _, m := range all {
		out = append(out, ui.Matter{Name: c.In(m.Name), Whose: c.In(m.Whose)})
	}
	return out
}

// some picks a few procedures of an office, one of each field first: those that people have everyday words for, and
// among them interlinked ones, before others.
func (ix *index) some(inCharge func(directory.Procedure) bool, n int) []directory.Procedure {
	mine := slices.DeleteFunc(slices.Clone(ix.Procedures), func(p directory.Procedure) bool { return !inCharge(p) })
	if len(mine) == 0 {
		mine = slices.Clone(ix.Procedures)
	}
	slices.SortStableFunc(mine, func(a, b directory.Procedure) int {
		switch {
		case (len(a.Synonyms) == 0) != (len(b.Synonyms) == 0):
			return len(b.Synonyms) - len(a.Synonyms)
		case a.Interlinked() == b.Interlinked():
			return 0
		case a.Interlinked():
			return -1
		}
		return 1
	})
	var first, rest []directory.Procedure
	seen := map[string]bool{}
	for _, p := range mine {
		if seen[p.Field] {
			rest = append(rest, p)
			continue
		}
		seen[p.Field] = true
		first = append(first, p)
	}
	all := append(first, rest...)
	return all[:min(n, len(all))]
}

// level names a level of administration.
func (h *ProcedurePages) level(c *site.Request, id directory.LevelID) string {
	for _, l := range h.Catalogue.offices.Levels(c.Date()) {
		if l.ID == id {
			return c.In(l.Name)
		}
	}
	return string(id)
}

// decides names who decides a procedure.
func (h *ProcedurePages) decides(c *site.Request, p directory.Procedure) string {
	level, office := h.heirs().InCharge(p)
	if office != "" {
		return h.lookup.OfficeName(c, office)
	}
	return h.level(c, level)
}

// Service is a procedure in a list.
func (h *ProcedurePages) Service(c *site.Request, p directory.Procedure) ui.Service {
	return ui.Service{
		Code: p.Code, Name: c.In(p.Name), Level: h.decides(c, p), Limit: c.Lang.Limit(p.Limit), Free: p.Free(),
		Interlinked: p.Interlinked(),
	}
}

func (h *ProcedurePages) services(c *site.Request, ps []directory.Procedure) (out []ui.Service) {
	for _, p := range ps {
		out = append(out, h.Service(c, p))
	}
	return out
}
