package khanhhoa

import (
	"cmp"
	"encoding/json"
	"fmt"
	"sync"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
)

// cards2025 are the cards and listed entries of the field files. A language model wrote them all.
func cards2025(fields []fieldFile) (all summary.Body) {
	for _, f := range fields {
		for _, e := range f.Procedures {
			if e.Card != nil {
				e.Card.ModelWritten = true
				all.Cards = append(all.Cards, summary.Entry{Procedure: e.Code, Summary: *e.Card})
			}
		}
		for _, l := range f.Listed {
			l.Code, l.Field, l.Card.ModelWritten = cmp.Or(l.Code, summary.LocalCode(l.Name.VI)), f.id, true
			all.Listed = append(all.Listed, l)
		}
	}
	return all
}

// Cards reads the cards of a catalogue. The built-in ones hold where the province has not published an annex of cards.
func Cards(annexes []directory.Annex, on directory.Date) summary.Book {
	return summary.Read(annexes, on, builtinCards)
}

// BuiltinCards are those cards by their codes. They are read once, and nobody may change them.
func BuiltinCards() map[string][]summary.Builtin { return builtinCards() }

// builtinCards are first those of cards.json, for procedures of 2019 of which no card of 2025 is true. The cards of
// 2025 follow, without what was said of that year's record alone.
var builtinCards = sync.OnceValue(func() map[string][]summary.Builtin {
	out := map[string][]summary.Builtin{}
	add := func(code, name string, c summary.Summary) {
		c.ResultCodes, c.Source, c.Doubts, c.ModelWritten = nil, "", directory.Text{}, true
		out[code] = append(out[code], summary.Builtin{Summary: c, For: name})
	}
	for _, e := range read[[]struct {
		summary.Entry
		For string `json:"for"`
	}]("cards.json") {
		add(e.Procedure, e.For, e.Summary)
	}
	for _, file := range fieldFileNames() {
		for _, e := range readCards(file) {
			if e.Card == nil {
				continue
			}
			for _, name := range append([]string{e.Name.VI}, e.Card.AlsoNamed...) {
				add(e.Code, name, *e.Card)
			}
		}
	}
	return out
})

// cardEntry is the part of an [entry] that its card needs.
type cardEntry struct {
	Code string           `json:"code"`
	Name directory.Text   `json:"name"`
	Card *summary.Summary `json:"card"`
}

// readCards decodes only the cards of a field file. Running nodes read them, and the rest is many times as large.
func readCards(name string) []cardEntry {
	var file struct {
		Procedures []cardEntry `json:"procedures"`
	}
	b, err := files.ReadFile(name)
	if err == nil {
		err = json.Unmarshal(b, &file)
	}
	if err != nil {
		panic(fmt.Sprintf("khanhhoa: read %s: %v", name, err))
	}
	return file.Procedures
}
