package export

import (
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"motcua/node/integration/dataset"
)

// Guard is the SQL with which the owner of a PostgreSQL schema keeps its offices apart. An admitted office owns no
// table there. Row security bounds what it writes, and functions of the owner make its tables.
//
//go:embed guard.sql
var Guard string

// subjectColumn names the office whose work a row describes. Not every table has it.
const subjectColumn = "ma_co_quan"

// findGuard notes whether the role is admitted to a guarded schema, and if so has the guard tidy up.
func (d *database) findGuard(ctx context.Context) error {
	if d.guard == "" {
		return nil
	}
	if found, err := d.query(ctx, d.guard); err != nil || len(found) == 0 {
		return err
	}
	rows, err := d.query(ctx, "SELECT motcua_offices() ORDER BY 1")
	offices := slices.Concat(rows...)
	if err != nil || len(offices) == 0 { // the owner writes without the guard
		return err
	}
	if !slices.Contains(offices, string(d.terms.Office)) {
		return refuse("the role is admitted for %s, not for %s; sign in as this office's own role",
			strings.Join(offices, ", "), d.terms.Office)
	}
	d.guarded = true
	return d.run(ctx, "SELECT motcua_tidy();\n")
}

// defineGuarded has the guard make a table or its missing columns, and enter them in the dictionary.
func (s *script) defineGuarded(t dataset.Table) {
	dictionary := dataset.Dictionary(t)
	words := make([]map[string]string, len(dictionary.Rows))
	for i, r := range dictionary.Rows {
		words[i] = map[string]string{}
		for j, c := range dictionary.Columns {
			if v := r.Value(j); v != "" {
				words[i][c.Name] = v
			}
		}
	}
	text, _ := json.Marshal(words) // texts always can
	s.worded[t.Name] = max(s.worded[t.Name], len(t.Columns))
	s.add("SELECT motcua_define(%s, %s)", s.text(t.Name), s.text(string(text)))
}

// replaces is the condition under which a row takes the place of the one with its key.
func (s *script) replaces(t dataset.Table) string {
	const knowsMore = "(excluded.thu_hang, excluded.nguon) >= (kept.thu_hang, kept.nguon)"
	if !s.guarded {
		return "WHERE " + knowsMore
	}
	subject, ownWork := "NULL", "false"
	if slices.ContainsFunc(t.Columns, func(c dataset.Column) bool { return c.Name == subjectColumn }) {
		subject, ownWork = "kept."+subjectColumn, "excluded.nguon = excluded."+subjectColumn
	}
	return fmt.Sprintf("WHERE CASE WHEN %s THEN motcua_replaces(kept.nguon, %s, kept.id_ho_so, %s) END",
		knowsMore, subject, ownWork)
}
