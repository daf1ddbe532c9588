package export

import (
	"fmt"
	"slices"
	"strings"

	"motcua/node/integration/dataset"
)

// script collects the statements of one transaction. Every name goes through quote, every value through value.
type script struct {
	strings.Builder
	dialect
	guarded bool           // that of the database
	defines bool           // it changes tables or the dictionary
	worded  map[string]int // that of the database, once it has run
}

func (s *script) add(format string, args ...any) { fmt.Fprintf(s, format+";\n", args...) }

func quote(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

func (s *script) value(t dataset.Type, text string) string {
	if text == "" {
		return "NULL"
	}
	return s.literal(t, strings.ReplaceAll(text, "\x00", "\uFFFD"))
}

func (s *script) text(text string) string { return s.value(dataset.Text, text) }

// define makes a table, or adds the columns that it lacks, and enters them in the dictionary.
func (s *script) define(t dataset.Table, has []string) {
	missing := slices.DeleteFunc(slices.Clone(t.Columns), func(c dataset.Column) bool {
		return slices.Contains(has, c.Name)
	})
	if len(missing) == 0 {
		return
	}
	if s.defines = true; s.guarded {
		s.defineGuarded(t)
		return
	}
	if t.Columns = missing; has == nil {
		s.create(t)
	}
	for _, c := range t.Columns {
		if has != nil {
			s.add("ALTER TABLE %s ADD COLUMN %s %s", quote(t.Name), quote(c.Name), s.typeName(c.Type))
		}
		if s.comments {
			s.add("COMMENT ON COLUMN %s.%s IS %s", quote(t.Name), quote(c.Name), s.text(c.Meaning.VI))
		}
	}
	s.describe(t)
}

// describe enters columns in the dictionary.
func (s *script) describe(t dataset.Table) {
	if s.guarded {
		s.defineGuarded(t)
		return
	}
	s.worded[t.Name] = max(s.worded[t.Name], len(t.Columns))
	s.upsert(dataset.Dictionary(t), "")
}

func (s *script) create(t dataset.Table) {
	var columns []string
	for i, c := range t.Columns {
		if columns = append(columns, quote(c.Name)+" "+s.typeName(c.Type)); t.Name == dataset.ProgressTable {
			columns[i] += " NOT NULL" // see advance
		} else if c.Name == dataset.DossierColumn {
			columns[i] += s.bytewise
		}
	}
	columns[0] += " PRIMARY KEY"
	s.add("CREATE TABLE %s (%s)", quote(t.Name), strings.Join(columns, ", "))
	if t.Columns[1].Name == dataset.DossierColumn {
		s.add("CREATE INDEX %s ON %s (id_ho_so)", quote(t.Name+"__ho_so"), quote(t.Name))
	}
	if s.comments {
		s.add("COMMENT ON TABLE %s IS %s", quote(t.Name), s.text(t.Meaning.VI))
	}
}

// upsert adds rows. They replace those of their keys where a condition holds.
func (s *script) upsert(t dataset.Table, where string) {
	if len(t.Rows) == 0 {
		return
	}
	var names, changes, rows []string
	for _, c := range t.Columns {
		names, changes = append(names, quote(c.Name)), append(changes, quote(c.Name)+" = excluded."+quote(c.Name))
	}
	values := make([]string, len(t.Columns))
	for _, r := range t.Rows {
		for i, c := range t.Columns {
			values[i] = s.value(c.Type, r.Value(i))
		}
		rows = append(rows, "("+strings.Join(values, ",")+")")
	}
	s.add("INSERT INTO %s AS kept (%s) VALUES %s ON CONFLICT (%s) DO UPDATE SET %s %s", quote(t.Name),
		strings.Join(names, ","), strings.Join(rows, ","), names[0], strings.Join(changes[1:], ","), where)
}

// advance stores the office's cursor. If the database has another cursor or purpose than expected, a null is written
// where none may be, and the transaction fails.
func (s *script) advance(progress dataset.Table, expected string) {
	office, purpose := progress.Rows[0][0], progress.Rows[0][1]
	s.add("UPDATE dong_bo SET vi_tri = NULL WHERE nguon = %s AND vi_tri <> %s OR muc_dich <> %s",
		s.text(office), s.literal(dataset.Text, expected), s.text(purpose))
	s.upsert(progress, "")
}

// sweep removes an office's rows in the range of a batch.
func (s *script) sweep(table string, b dataset.Batch, office string) {
	kept := []string{"''"}
	for _, w := range b.Waiting {
		kept = append(kept, s.text(w.ID.String()))
	}
	s.add("DELETE FROM %s WHERE nguon = %s AND id_ho_so > %s AND id_ho_so <= %s AND id_ho_so NOT IN (%s)",
		quote(table), s.text(office), s.text(b.Sweep.After.String()), s.text(b.Sweep.Through.String()),
		strings.Join(kept, ","))
}

// prune removes the rows of a child table that were not written together with their dossier's row in the parent table.
// A correction has removed them, or they come from an office that knows less.
func (s *script) prune(t dataset.Table, b dataset.Batch, office string) {
	var ids []string
	for _, parent := range b.Tables {
		if parent.Name != t.Parent {
			continue
		}
		for _, r := range parent.Rows {
			ids = append(ids, s.text(r[0]))
		}
	}
	if len(ids) == 0 {
		return
	}
	stale := fmt.Sprintf("id_ho_so IN (%s) AND NOT EXISTS (SELECT 1 FROM %s p WHERE p.id_ho_so = %[3]s.id_ho_so "+
		"AND p.nguon = %[3]s.nguon AND p.thu_hang = %[3]s.thu_hang)", strings.Join(ids, ","), quote(t.Parent),
		quote(t.Name))
	if s.guarded { // an office deletes only its own rows, so it first takes those that it may replace
		s.add("UPDATE %s SET nguon = %s, thu_hang = -1 WHERE %s", quote(t.Name), s.text(office), stale)
	}
	s.add("DELETE FROM %s WHERE %s", quote(t.Name), stale)
}

// refill has the other offices send all their rows again after a table was dropped.
func (s *script) refill(table string, b dataset.Batch, office string) {
	s.defines = true
	s.add("UPDATE dong_bo SET vi_tri = '' WHERE nguon <> %s", s.text(office))
	remade := slices.ContainsFunc(b.Tables, func(t dataset.Table) bool { return t.Name == table })
	if !remade && table != dataset.ProgressTable {
		s.add("DELETE FROM tu_dien WHERE bang = %s", s.text(table))
	}
}
