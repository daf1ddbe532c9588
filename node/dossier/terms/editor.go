package terms

import (
	"maps"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier/wizard"
)

// TablesOn reads the tables of a day, for whoever has a catalogue and no node. One that cannot be read is empty: its
// own lint names the cause.
func TablesOn(annexes []directory.Annex, day directory.Date, cards summary.Book) Tables {
	body := func(name string, builtin func() []byte) []byte {
		if a, published := directory.AnnexOn(annexes, name, day); published {
			return a.Body
		}
		return builtin()
	}

	t := Tables{Cards: cards}
	t.Cases, _ = Read(body(Annex, Builtin))
	t.Guides, _ = wizard.Read(body(wizard.Annex, wizard.Builtin))
	t.Tariffs, _ = tariff.Parse(body(tariff.Annex, tariff.Builtin))
	return t
}

// Examples are sets of answers that together reach every option and every rule. The first is empty.
func (d Definition) Examples() []wizard.Answers {
	all := []wizard.Answers{{}}
	add := func(example wizard.Answers) {
		if !slices.ContainsFunc(all, func(a wizard.Answers) bool { return maps.Equal(a, example) }) {
			all = append(all, example)
		}
	}

	for _, q := range d.Questions {
		for _, o := range q.Choices() {
			add(wizard.Answers{q.ID: o.ID})
		}
	}
	for _, when := range d.conditions() {
		example := wizard.Answers{}
		for _, q := range d.Questions {
			if options := when[q.ID]; len(options) > 0 {
				example[q.ID] = options[0]
			}
		}
		add(example)
	}
	return all
}
