package form

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/base/sorting"
)

// DropRow is the box of a row that takes the row away: members.2._drop. No question has such an id.
const DropRow = "_drop"

func (c *compiler) settleTable(r rawField, f *Field, in scope) (err error) {
	f.Kind, f.MinRows, f.MaxRows = Rows, r.MinItems, r.MaxItems
	var row rawObject
	if err := strict(r.Items, []string{"type", "properties", "required", "additionalProperties"}, &row); err != nil {
		return fmt.Errorf("items: %w", err)
	}
	switch {
	case in.inRow:
		return errors.New("a table cannot stand in a row")
	case f.MaxRows < 1 || f.MaxRows > MaxRows || f.MinRows < 0 || f.MinRows > f.MaxRows || r.Unique:
		return fmt.Errorf("a table needs maxItems, 1 to %d and not below minItems, and takes no uniqueItems", MaxRows)
	}
	if f.row, err = c.form(row, scope{depth: in.depth, inRow: true, sensitive: in.sensitive}); err != nil {
		return err
	}
	f.Parts = f.row.parts
	return nil
}

func cellID(table string, n int, id string) string { return table + "." + strconv.Itoa(n) + "." + id }

// cell takes the id of a cell of this table apart.
func (f Field) cell(id string) (n int, rest string, ok bool) {
	rest, inside := strings.CutPrefix(id, f.ID+".")
	number, rest, _ := strings.Cut(rest, ".")
	n, err := strconv.Atoi(number)
	return n, rest, f.Kind == Rows && inside && err == nil && n > 0
}

// Columns are the questions of each row of a table, as [Form.Fields] has those of a form. Their ids begin at the row.
func (f Field) Columns() []Field {
	if f.Kind != Rows {
		return nil
	}
	return f.row.fields
}

// Row returns the Parts of a table as row n asks them, with whole ids. The first row is 1.
func (f Field) Row(n int) []Field { return f.inRow(n, f.Parts) }

func (f Field) inRow(n int, parts []Field) []Field {
	out := slices.Clone(parts)
	for i := range out {
		p := &out[i]
		p.ID, p.Within = cellID(f.ID, n, p.ID), joined(" – ", f.rowLabel(n), p.Within)
		p.Shown, p.Parts = slices.Clone(p.Shown), f.inRow(n, p.Parts)
		for j := range p.Shown {
			p.Shown[j].Field = cellID(f.ID, n, p.Shown[j].Field)
		}
	}
	return out
}

func (f Field) rowLabel(n int) directory.Text {
	return phrase("%s, dòng %s", "%s, row %s", f.Label, both(strconv.Itoa(n)))
}

// RowsIn counts the rows of a table in what [Form.Values] gives.
func (f Field) RowsIn(values map[string]string) (count int) {
	for id := range values {
		if n, _, ok := f.cell(id); ok {
			count = max(count, n)
		}
	}
	return min(count, f.MaxRows+1)
}

func (f Field) readRows(values url.Values) any {
	out, _ := f.numberedRows(values)
	if len(out) == 0 {
		return nil
	}
	return out
}

// numberedRows reads at most one row more than the table takes. Numbers are those that the rows have in values.
func (f Field) numberedRows(values url.Values) (out rows, numbers []int) {
	typed := map[int]url.Values{}
	for id, v := range values {
		if n, rest, ok := f.cell(id); ok {
			if typed[n] == nil {
				typed[n] = url.Values{}
			}
			typed[n][rest] = v
		}
	}
	for _, n := range sorting.Keys(typed) {
		if len(out) > f.MaxRows || ticked(typed[n].Get(DropRow)) {
			continue
		}
		if row := f.row.read(typed[n]); len(row) > 0 {
			out, numbers = append(out, row), append(numbers, n)
		}
	}
	return out, numbers
}

// rowProblems takes the faults of a table's cells out of found, and words them with all others.
func (f *Form) rowProblems(table Field, answers members, found faults) (out []Problem) {
	all, _ := answers[table.ID].(rows)
	byRow := make([]faults, len(all))
	for i := range byRow {
		byRow[i] = faults{}
	}
	for id, fault := range found {
		if n, rest, ok := table.cell(id); ok && n <= len(all) {
			byRow[n-1][rest] = fault
			delete(found, id)
		}
	}
	for i, row := range all {
		for _, p := range table.row.On(f.day).problems(row, byRow[i]) {
			p.Field, p.Message = cellID(table.ID, i+1, p.Field), joined(": ", table.rowLabel(i+1), p.Message)
			out = append(out, p)
		}
		for id, fault := range byRow[i] {
			found[cellID(table.ID, i+1, id)] = fault
		}
	}
	return out
}

// notOne says so if a box that belongs in exactly one row is ticked in none or in several.
func (f Field) notOne(value any) (directory.Text, bool) {
	all, _ := value.(rows)
	for _, column := range f.Columns() {
		unticked := func(row members) bool { return row[column.ID] != true }
		if column.one && len(all) > 0 && len(slices.DeleteFunc(slices.Clone(all), unticked)) != 1 {
			return phrase("Đánh dấu “%s” ở đúng một dòng của mục “%s”", "Tick “%s” in exactly one row of “%s”",
				column.Label, f.Label), true
		}
	}
	return directory.Text{}, false
}

// soundRows takes the cells that have a problem out of the rows.
func (f Field) soundRows(all rows, problems []Problem) rows {
	for _, p := range problems {
		if n, id, ok := f.cell(p.Field); ok && n <= len(all) {
			delete(all[n-1], id)
		}
	}
	all = slices.DeleteFunc(all, func(row members) bool { return len(row) == 0 })
	return all[:min(len(all), f.MaxRows)]
}
