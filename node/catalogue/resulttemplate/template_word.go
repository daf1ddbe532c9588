package resulttemplate

import (
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

// Word puts a field into each tied blank of the template's file. That makes it a Word template like an office's own.
// Entries say how many rows the tables need, and may be nil.
func (t Template) Word(file []byte, entries []Entry) ([]byte, error) {
	f, err := docx.Open(file)
	if err != nil {
		return nil, err
	}
	blocks, err := f.Outline()
	if err != nil {
		return nil, err
	}
	text := paragraphs{}
	text.add(blocks)
	ties, err := text.widened(t.Original.Ties)
	if err != nil {
		return nil, err
	}
	fields := text.signature(ties)
	tables := map[string][]wordform.Tie{}
	for _, tie := range ties {
		if table, _, _ := CellOf(tie.ID); table != "" {
			tables[table] = append(tables[table], tie)
		} else {
			fields = append(fields, text.placeholders(tie, tie.ID)...)
		}
	}
	var rows []docx.Row
	for _, table := range sorting.Keys(tables) {
		count := Entry{read: readOf(entries, table)}.RowCount()
		rows = append(rows, text.rows(tables[table], count)...)
	}
	if err := f.Write(fields, rows); err != nil {
		return nil, err
	}
	if _, err := f.Fill(nil); err != nil { // it breaks the lines, and bounds the fields
		return nil, err
	}
	return f.Bytes()
}

// rows are those that the file has, and copies of the last up to a count.
func (text paragraphs) rows(ties []wordform.Tie, count int) (all []docx.Row) {
	last := 0
	for _, tie := range ties {
		_, row, _ := CellOf(tie.ID)
		last = max(last, row)
	}
	for n := 1; n <= min(max(last, count), MaxRows); n++ {
		row := docx.Row{Number: n, Added: n > last}
		for _, tie := range ties {
			if _, own, column := CellOf(tie.ID); own == min(n, last) {
				row.Entries = append(row.Entries, text.placeholders(tie, fieldID(column, n))...)
			}
		}
		if row.Entries != nil {
			all = append(all, row)
		}
	}
	return all
}

// placeholders name a field in the spots of a tie.
func (text paragraphs) placeholders(t wordform.Tie, id string) (all []docx.Entry) {
	name := func(part string) string { return "{{" + strings.TrimSuffix(Prefix+id+"."+part, ".") + "}}" }
	parts := partsOf(t)
	e := docx.Entry{At: t.At, Text: name(parts[0]), Field: new(docx.Placeholder)}
	switch {
	case id == wordform.Today && (t.Part == wordform.Month || t.Part == wordform.Year): // no date line: it is typed
		e.Text = "{{" + Prefix + map[wordform.Part]string{wordform.Month: "tháng ký", wordform.Year: "năm ký"}[t.Part] + "}}"
	case id == wordform.Signatory && text.inHeading(t.At[0]):
		e.Text = text.roomAbove(t.At[0]) + "{{" + officeField(id) + "}}"
	case officeField(id) != "":
		e.Text = "{{" + officeField(id) + "}}"
	case t.Part == wordform.Tick:
		e.Field.ForBox = name(parts[1])
	case t.Part == wordform.Letters:
		for i, part := range parts {
			all = append(all, docx.Entry{At: t.At[i : i+1], Text: name(part), Field: e.Field})
		}
		return all
	}
	if t.Part == wordform.Capitals || namesOffice(id) && text.inHeading(t.At[0]) {
		e.Text = strings.ToUpper(e.Text)
	}
	return []docx.Entry{e}
}
