package console

import (
	"encoding/json"
	"slices"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/node/internal/catalogue/terms"
	"motcua/node/text"
)

// caseRows has a row for each case that a table has from a procedure's record: its name, and its limit or documents.
func caseRows(l text.Lang, e editing.Entry, table *terms.Book) (rows []decideRow) {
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
			key, words, documents := o.Text.VI, o.Text.VI, ""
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

// reviewCases tells in words the cases of an order's procedures. It returns the other changes of the proposed table.
func reviewCases(w *reviewWords, proposed directory.Annex, t editing.Tables) []editing.AnnexChange {
	table := terms.BookOn(t.Annexes, proposed.From)
	for _, e := range w.draft.Catalogue.Entries {
		if decision := w.decision(&e); decision.Declined == "" && table.Put(decision.Settle(&e)) {
			for _, row := range caseRows(w.Lang, e, table) {
				w.folded.add(e.Code, row.Text+" "+row.Note)
			}
		}
	}

	told, _ := json.Marshal(table) // it was read from JSON
	rest, _ := editing.DiffAnnex(told, proposed)
	return rest
}
