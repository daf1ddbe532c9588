package summary

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory"
)

const annexPrefix = "cards_"

// AnnexNames are the names of the ten annexes.
func AnnexNames() (names []string) {
	for _, digit := range "0123456789" {
		names = append(names, annexPrefix+string(digit))
	}
	return names
}

// AnnexOf names the annex of a code. The suffix of a province, as in "1.001193.000.00.00.H32", does not count.
func AnnexOf(code string) string {
	const last = len("1.001193") - 1
	if len(code) <= last || code[last] < '0' || code[last] > '9' {
		return annexPrefix + "0"
	}
	return annexPrefix + code[last:last+1]
}

// Entry is a card with the code of its procedure.
type Entry struct {
	Procedure string `json:"procedure"`
	Summary
}

// Body is what an annex holds.
type Body struct {
	Cards  []Entry  `json:"cards"`
	Listed []Listed `json:"listed,omitempty"`
}

// Card returns the card of a listed entry or of a procedure; false if the body has none.
func (b Body) Card(code string, listed bool) (Summary, bool) {
	if i := slices.IndexFunc(b.Listed, func(l Listed) bool { return l.Code == code }); listed && i >= 0 {
		return b.Listed[i].Card, true
	}
	if i := slices.IndexFunc(b.Cards, func(e Entry) bool { return e.Procedure == code }); !listed && i >= 0 {
		return b.Cards[i].Summary, true
	}
	return Summary{}, false
}

// With returns the body with the card of a listed entry replaced, or that of a procedure added or replaced.
func (b Body) With(code string, listed bool, c Summary) Body {
	b.Cards, b.Listed = slices.Clone(b.Cards), slices.Clone(b.Listed)
	if listed {
		if i := slices.IndexFunc(b.Listed, func(l Listed) bool { return l.Code == code }); i >= 0 {
			b.Listed[i].Card = c
		}
		return b
	}
	if i := slices.IndexFunc(b.Cards, func(e Entry) bool { return e.Procedure == code }); i >= 0 {
		b.Cards[i].Summary = c
	} else {
		b.Cards = append(b.Cards, Entry{code, c})
	}
	return b
}

// Part returns what belongs in the annex of a name, in the order of the codes.
func (b Body) Part(name string) Body {
	part := Body{Cards: []Entry{}}
	for _, e := range b.Cards {
		if AnnexOf(e.Procedure) == name {
			part.Cards = append(part.Cards, e)
		}
	}
	for _, l := range b.Listed {
		if AnnexOf(l.Code) == name {
			part.Listed = append(part.Listed, l)
		}
	}
	slices.SortFunc(part.Cards, func(a, b Entry) int { return cmp.Compare(a.Procedure, b.Procedure) })
	slices.SortFunc(part.Listed, func(a, b Listed) int { return strings.Compare(a.Code, b.Code) })
	return part
}

// JSON is the body as it is published.
func (b Body) JSON() json.RawMessage { return published(b) }

// Annexes divides a whole catalogue's cards among the ten annexes.
func (b Body) Annexes() (out []directory.Annex) {
	for _, name := range AnnexNames() {
		out = append(out, directory.Annex{Name: name, Body: b.Part(name).JSON()})
	}
	return out
}
