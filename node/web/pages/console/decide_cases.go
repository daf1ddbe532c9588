package console

import (
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/admin"
	editing "motcua/directory/catalogue"
	"motcua/node/base/i18n"
	"motcua/node/dossier/terms"
	"motcua/node/office/console"
)

// caseRows has a row for each case that a table has from a procedure's record: its name, and its limit or documents.
func caseRows(l i18n.Lang, e editing.Entry, table *terms.Book) (rows []decideRow) {
	add := func(key, words, note string) {
		rows = append(rows, decideRow{
			Label: l.T("decide.case"), Text: words, Note: note, Record: e.Wording[key], Open: true, key: key,
		})
	}

	rules, questions := table.Of(e.Code)
	if len(rules.Longer) > 0 {
		add("limit", l.T("decide.longer", rules.Longer[0].Days), "")
	}
	for _, q := range slices.Backward(questions) { // the limits first
		for _, o := range q.Options {
			words, documents := o.Text.VI, ""
			key := words
			for _, rule := range rules.Limits {
				if slices.Contains(rule.When[q.ID], o.ID) {
					key = "limit"
					words += ": " + l.Limit(rule.Limit)
				}
			}
			for _, d := range e.Requirements {
				if slices.Contains(rules.Documents[d.ID][q.ID], o.ID) {
					documents += "+ " + d.Name.VI + "\n"
				}
			}
			add(key, words, documents)
		}
	}
	return rows
}

// reviewCases tells in words the cases of an order's procedures. It returns the tables' changes that are left.
func reviewCases(w *reviewWords, o admin.Order, r console.Review) []editing.AnnexChange {
	table, isChanged := terms.BookOn(r.Tables.Annexes, o.Terms.From), false
	for _, e := range w.draft.Catalogue.Entries {
		if decision := w.decision(&e); decision.Declined == "" && table.Put(decision.Settle(&e)) {
			isChanged = true
			for _, row := range caseRows(w.Lang, e, table) {
				w.folded.add(e.Code, row.Text+" "+row.Note)
			}
		}
	}
	if !isChanged {
		return r.Annexes
	}

	told, _ := json.Marshal(table) // it was read from JSON
	proposed, _ := directory.AnnexOn(o.Annexes, terms.Annex, "9999-12-31")
	rest, _ := editing.DiffAnnex(told, proposed)
	return append(rest, slices.DeleteFunc(r.Annexes, func(c editing.AnnexChange) bool {
		return strings.HasPrefix(c.Path, terms.Annex)
	})...)
}
