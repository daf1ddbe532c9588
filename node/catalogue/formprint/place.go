package formprint

import (
	"cmp"
	"strings"

	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// shownOfPlace are the questions of a place that each of its parts prints.
var shownOfPlace = map[wordform.Part][]string{
	wordform.Street: {".street"}, wordform.Commune: {".commune"}, wordform.Province: {".abroad", ".country"},
}

func isPlace(f *form.Form, id string) bool {
	commune, _ := f.Field(id + ".commune")
	return commune.Kind == form.Listed
}

// placePart is one part of an address. The name of a commune ends with its province.
func (a answers) placePart(id string, part wordform.Part) string {
	commune, province, _ := strings.Cut(a.said[id+".commune"].VI, ", ")
	return map[wordform.Part]string{
		wordform.Street:   a.said[id+".street"].VI,
		wordform.Commune:  commune,
		wordform.Province: cmp.Or(province, a.said[id+".country"].VI),
	}[part]
}
