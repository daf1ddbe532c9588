package console

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
)

func listKinds() (kinds []AnnexKind) {
	empty := func() []byte { return summary.List{Rows: []summary.Row{}}.JSON() }
	for _, name := range summary.ListNames() {
		lint := func(body []byte, t catalogue.Tables) []catalogue.Finding { return lintList(name, body, t) }
		kinds = append(kinds, undated(name, empty, lint))
	}
	return kinds
}

// lintList checks one annex of the province's list.
func lintList(name string, body []byte, t catalogue.Tables) []catalogue.Finding {
	var list summary.List
	if err := catalogue.DecodeStrictly(body, &list); err != nil {
		return []catalogue.Finding{badAnnex("", err.Error())}
	}

	l := cardLint{annex: name, annexOf: summary.ListOf, seen: map[string]bool{}}
	for i, r := range list.Rows {
		at := fmt.Sprintf("rows[%d]", i)
		l.check(at, r.Code, summary.Summary{}, r.Validate())
		l.checkPlace(at, r.Code, r.Field, r.Levels, t)
	}

	clear(l.seen)
	for _, code := range slices.Concat(list.Without, list.Unlisted, list.Removed) {
		l.check(code, code, summary.Summary{}, nil)
	}
	return l.found
}

// withoutAbsences takes the confirmed codes out of those that an annex of the list asks the editor to check.
func (e Edits) withoutAbsences(body []byte) ([]byte, error) {
	var list summary.List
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
