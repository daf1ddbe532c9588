package prefill

import (
	"maps"
	"strings"

	"motcua/node/document/idcard"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// OfCards is what scanned cards prove of the [Known] answers: name, number, birth, sex, nationality and the day of
// issue. People move and keep their cards, so it has no address. It leaves out a group that need not be the
// applicant's.
func OfCards(f *form.Form, subject Person, filer *Person) map[string]string {
	if filer != nil {
		filer = new(filer.onCard())
	}

	proved := Known(f, subject.onCard(), filer)
	maps.DeleteFunc(proved, func(id, _ string) bool {
		group, _, _ := strings.Cut(id, ".")
		return hasOption(f, meaning.OwnRole, group)
	})
	return proved
}

func (p Person) onCard() Person {
	if p.Card == (idcard.Details{}) {
		return Person{}
	}
	return Person{Name: p.Name, Identity: p.Identity, Card: p.Card}
}

// NameNumbers calls each identity document that has a number and no kind a personal number.
func NameNumbers(f *form.Form, values map[string]string) {
	for _, q := range f.Fields() {
		paper, isKind := strings.CutSuffix(q.ID, ".kind")
		lacksKind := isKind && values[q.ID] == "" && values[paper+".number"] != ""
		if lacksKind && hasOption(f, q.ID, "number") {
			values[q.ID] = "number"
		}
	}
}
