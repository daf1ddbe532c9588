package centre

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory/card"
	"motcua/directory/catalogue"
)

func listKinds() (kinds []AnnexKind) {
	empty := func() []byte { return card.List{Rows: []card.Row{}}.JSON() }
	for _, name := range card.ListNames() {
		lint := func(body []byte, t catalogue.Tables) []catalogue.Finding { return lintList(name, body, t) }
		kinds = append(kinds, undated(name, empty, lint))
	}
	return kinds
}

// lintList checks one annex of the province's list.
func lintList(name string, body []byte, t catalogue.Tables) []catalogue.Finding {
	var list card.List
	if err := catalogue.DecodeStrictly(body, &list); err != nil {
		return []catalogue.Finding{badAnnex("", err.Error())}
	}

	l := cardLint{annex: name, annexOf: card.ListOf, seen: map[string]bool{}}
	for i, r := range list.Rows {
		at := fmt.Sprintf("rows[%d]", i)
		l.check(at, r.Code, card.Card{}, r.Validate())
		l.checkPlace(at, r.Code, r.Field, r.Levels, t)
	}

	clear(l.seen)
	for _, code := range slices.Concat(list.Without, list.Unlisted, list.Removed) {
		l.check(code, code, card.Card{}, nil)
	}
	return l.found
}

// withoutAbsences takes the confirmed codes out of those that an annex of the list asks the editor to check.
func (e Edits) withoutAbsences(body []byte) ([]byte, error) {
	var list card.List
	if err := json.Unmarshal(body, &list); err != nil {
		return nil, err
	}

	confirmed := func(code string) bool {
		c, _ := e.Of(code)
		return c.Confirmed
	}
	list.Unlisted = slices.DeleteFunc(list.Unlisted, confirmed)
	list.Removed = slices.DeleteFunc(list.Removed, confirmed)
	return list.JSON(), nil
}
