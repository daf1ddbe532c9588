package law

import (
	"cmp"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/directory/lazy"
)

var builtinIndex = sync.OnceValue(func() *Index { return Parse(nil).Index() })

var citationForm = lazy.Regexp(`(?i)\pL.* ngày \d{1,2}( tháng \d{1,2} năm |[/.-]\d{1,2}[/.-])\d{4}`)

// IsCitation tells a full citation from a bare number: it has words, and then its day.
// Only a built-in citation may lack the day, where no source gives it.
func IsCitation(s string) bool {
	for _, a := range builtinIndex().acts {
		if s != "" && s == a.Citation {
			return true
		}
	}
	return citationForm().MatchString(s)
}

// Cite returns what a result of a day prints for one line of a legal basis: the citation of its first act, or the line
// itself if that has none. An act that has ended gives way to the act that repealed it, if that has a citation.
// Otherwise an act that is not in force gives "".
func (x *Index) Cite(line string, on directory.Date) string {
	all := x.cited(line)
	if len(all) == 0 || all[0].loose {
		return line
	}

	n := all[0].number
	for range len(x.effects) + 1 { // acts may repeal each other in a circle
		ends := slices.DeleteFunc(slices.Clone(x.on[n]), func(i int) bool { return x.effects[i].On(on) != Ended })
		if len(ends) == 0 {
			if x.acts[n].From > on {
				return ""
			}
			return cmp.Or(x.acts[n].Citation, builtinIndex().acts[n].Citation, line)
		}

		byAnother := slices.IndexFunc(ends, func(i int) bool { return x.effects[i].By != "" })
		if byAnother < 0 {
			return ""
		}
		n = x.by[ends[byAnother]]
		line = ""
	}
	return ""
}

// Corrected returns the book with the acts and citations that the built-in one has gained since the book's revision.
// What the province has entered, changed or removed stays so.
func (b Book) Corrected() Book {
	carried := Parse(nil)
	if b.Revision >= carried.Revision {
		return b
	}

	for _, a := range carried.Acts {
		own, listed := b.Act(a.Number)
		if !listed && a.Revision > b.Revision {
			b = b.With(a)
		}
		if listed && own.Citation == "" && a.Citation != "" {
			own.Citation = a.Citation
			b = b.With(own)
		}
	}
	b.Revision = carried.Revision
	return b
}
