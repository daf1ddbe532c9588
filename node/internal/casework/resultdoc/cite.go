package resultdoc

import (
	"cmp"
	"regexp"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/directory/law"
)

// actsOf reads the table of acts when it is first needed.
func actsOf(table directory.Annex, published bool) func() *law.Index {
	if !published {
		return builtin().acts
	}
	return sync.OnceValue(func() *law.Index { return law.Parse(table.Body).Index() })
}

var lawNumber = regexp.MustCompile(`\d[\d.]*/\d{4}/[\pL\d-]+`)

// Cite words a legal basis for a result of a day, as [law.Index.Cite] does.
func (s Set) Cite(laws []string, day directory.Date) (titles []string) {
	for _, named := range laws {
		title := s.acts().Cite(named, day)
		if own, ok := s.Laws[cmp.Or(lawNumber.FindString(named), named)]; ok && !s.hasEnded(named, day) {
			if !(directory.Period{From: own.From, To: own.To}).Contains(day) {
				continue
			}
			title = own.Title
		}

		if title != "" && !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	return titles
}

// Replaced tells whether results cite another act in the place of one that has ended.
func (s Set) Replaced(named string, day directory.Date) bool {
	return s.hasEnded(named, day) && s.acts().Cite(named, day) != ""
}

func (s Set) hasEnded(named string, day directory.Date) bool {
	return len(s.acts().Ended([]string{named}, day)) > 0
}
