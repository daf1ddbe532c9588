package approval

import (
	"maps"
	"strings"

	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
)

// reached are the entries that some wording prints, each with the parts of it that are printed.
type reached map[*resulttemplate.Entry][]string

// reach finds the entries that some names print, whatever is chosen.
func (f *filler) reach(names []string) reached {
	found, seen := reached{}, map[string]bool{}

	var walk func([]string)
	walk = func(names []string) {
		for _, name := range names {
			key := docx.Key(name)
			if seen[key] {
				continue
			}
			seen[key] = true

			if s := f.slots[key]; s.entry != nil {
				found[s.entry] = append(found[s.entry], s.part)
			} else {
				walk(namesIn(s.wording))
			}
		}
	}

	walk(names)
	return found
}

func namesIn(wording string) (names []string) {
	for _, field := range inBraces.FindAllString(wording, -1) {
		names = append(names, strings.Trim(field, "{}"))
	}
	return names
}

// withCalls returns an entry with those that its options print, beyond the entries that are printed with it anyway.
func (f *filler) withCalls(e *resulttemplate.Entry, anyway reached) resulttemplate.Entry {
	out := *e
	if e.Kind != resulttemplate.Choice {
		return out
	}

	out.Calls = map[string][]resulttemplate.Entry{}
	for _, o := range e.Options {
		chosen := resulttemplate.Enter(e.Field, o.ID, nil, f.today)
		var names []string
		for _, part := range anyway[e] {
			names = append(names, namesIn(chosen.Say(part))...)
		}

		printed := f.reach(names)
		maps.Copy(printed, anyway)
		for _, other := range f.order {
			onlyThen := printed[other] != nil && anyway[other] == nil
			if onlyThen && other.Table == "" {
				out.Calls[o.ID] = append(out.Calls[o.ID], f.withCalls(other, printed))
			}
		}
	}
	return out
}
