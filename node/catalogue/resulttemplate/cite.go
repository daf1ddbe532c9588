package resulttemplate

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/catalogue/law"
	"motcua/directory/lazy"
	"motcua/node/base/i18n"
)

// actsOf reads the table of acts when it is first needed.
func actsOf(table directory.Annex, published bool) func() *law.Index {
	if !published {
		return builtin().acts
	}
	return sync.OnceValue(func() *law.Index { return law.Parse(table.Body).Index() })
}

var lawNumber = lazy.Regexp(`\d[\d.]*/\d{4}/[\pL\d-]+`)

// Cite words a legal basis for a result of a day, as [law.Index.Cite] does.
func (s Set) Cite(laws []string, day directory.Date) (titles []string) {
	for _, named := range laws {
		title := s.acts().Cite(named, day)
		if own, ok := s.Laws[cmp.Or(lawNumber().FindString(named), named)]; ok && !s.hasEnded(named, day) {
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

// LeftOut tells the specialist which acts of a legal basis have ended with nothing to cite in their place.
func (s Set) LeftOut(laws []string, day directory.Date) directory.Text {
	ended := slices.DeleteFunc(slices.Clone(laws), func(n string) bool {
		return !s.hasEnded(n, day) || s.Replaced(n, day)
	})
	if len(ended) == 0 {
		return directory.Text{}
	}
	names := strings.Join(ended, "; ")
	return i18n.Both("proposal.basis_left_out", names)
}

func (s Set) hasEnded(named string, day directory.Date) bool {
	return len(s.acts().Ended([]string{named}, day)) > 0
}
