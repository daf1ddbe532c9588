package catalogue

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// Passage is what a record says of one thing, before anything is made of it. Its words are about the same in all
// shapes of the record. Digests of them are stored, so the way in which they are gathered must not change.
type Passage struct {
	// Path is that of a procedure's part, or "document" for one row of the documents.
	Path string
	// Texts are the passage, and then perhaps the same as the Portal's pages print it.
	Texts []string
}

// keepPassages keeps the record's dates and passages.
func (e *Entry) keepPassages(s source) {
	e.Updated, _ = strconv.ParseInt(s.text("updated_at"), 10, 64) // pages have no date
	e.Decided, _ = strconv.ParseInt(s.text("decided_at"), 10, 64)
	keep := func(path string, texts ...string) { e.Passages = append(e.Passages, Passage{path, texts}) }

	var limits, fees, documents, printed string
	for _, m := range s.objects("methods") {
		limits += m.lines("time_value", "time_unit", "description", "note")
		fees += m.lines("fee_kind", "fee_note", "fee_text")
		for _, f := range m.objects("fees") {
			fees += strings.ReplaceAll(f.lines("amount", "note"), ",", "") // pages print "50,000"
		}
	}
	for _, d := range s.objects("documents") {
		originals, copies := cmp.Or(d.text("originals"), "0"), cmp.Or(d.text("copies"), "0")
		terms := fmt.Sprintf(" %s/%tx%s ", originals, d.is("required"), copies)
		row := d.text("name") + terms
		withFiles := d.text("name") + strings.Join(d.texts("files"), "") + terms
		keep("document", row, withFiles)
		documents += row + d.lines("case")
		printed += withFiles + d.lines("case")
	}

	agency, _, _ := strings.Cut(s.first("agency", "executing"), ";") // some records name it twice
	keep("office", s.lines("level")+agency)
	keep("limit", limits+s.lines("case_limits"), limits)
	keep("fees", fees)
	keep("requirements", documents, printed)
	keep("result", s.text("results"))
	keep("conditions", none(s.text("conditions")))
	keep("subjects", brackets().ReplaceAllString(s.text("subjects"), ""))
}

// lines returns the texts of some members, each on a line.
func (s source) lines(keys ...string) (text string) {
	for _, key := range keys {
		text += s.text(key) + "\n"
	}
	return text
}
