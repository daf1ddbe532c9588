package refresh

import (
	"fmt"
	"slices"

	"motcua/node/dossier/terms"
)

// casesWord stands in a reading for the cases that a table has of a procedure. It is stored when the record's differ.
// As long as the table gives the same word, that difference is declined.
func casesWord(table *terms.Book, code string) string {
	return casesSign + digestOf(fmt.Sprint(table.Of(code)))
}

// mergeCases proposes the record's cases if they differ from the table's, and the Portal has changed the texts that
// they are read from. Where no record is known, the table stands in for one. Cases that were declined are only named.
func (m *merger) mergeCases(table *terms.Book) {
	isFirst := !m.hasRecord && !m.last.supersedes(m.record)
	isNew := isFirst || m.changed["limit"] || m.changed["requirements"]
	if !isNew {
		m.next.Cases = nil
	}

	before := casesWord(table, m.record.Code)
	if !table.Put(m.whole) { // each code is compared once, so the table may keep them
		return
	}

	if isNew {
		m.changed[terms.Annex] = true
	}
	if isNew || slices.Contains(m.last, before) {
		m.reading = append(m.reading, before)
		m.note("refresh.cases", part{path: terms.Annex})
	}
}
