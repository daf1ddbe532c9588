package export

import (
	"bytes"
	"context"
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"
	"unicode"

	"motcua/directory"
	"motcua/node/integration/dataset"
)

func sqliteTarget(path string) Target {
	return Target{Name: "sqlite:" + path, Every: 250 * time.Millisecond, open: func(t dataset.Terms) (sink, error) {
		if _, err := exec.LookPath("sqlite3"); err != nil {
			return nil, refuse("the program sqlite3 is missing; install it with: apt install sqlite3")
		}
		f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600) // sqlite3 would let everybody read it
		if err != nil {
			return nil, err
		}
		return &database{engine: sqlite(path), dialect: sqliteDialect, terms: t}, f.Close()
	}}
}

var sqliteDialect = dialect{
	columns: "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'",
	typeName: func(t dataset.Type) string {
		switch t {
		case dataset.Integer, dataset.Boolean:
			return "INTEGER"
		case dataset.Decimal:
			return "REAL"
		}
		return "TEXT"
	},
	literal: sqliteLiteral,
}

func sqliteLiteral(t dataset.Type, s string) string {
	switch {
	case t == dataset.Boolean:
		return fmt.Sprint(s == "true")
	case t == dataset.Time: // without a zone, or date() would give the day in Greenwich
		at, err := time.Parse(time.RFC3339, s)
		if err != nil {
			return sqliteLiteral(dataset.Text, s) // not the year 1
		}
		s = at.In(directory.Zone).Format("2006-01-02 15:04:05.000")
	case strings.ContainsFunc(s, unicode.IsControl): // sqlite3 reads by lines: no text may begin one
		return fmt.Sprintf("CAST(x'%x' AS TEXT)", s)
	}
	return "'" + strings.ReplaceAll(s, "'", "''") + "'"
}

// sqlite is the absolute path of a database.
type sqlite string

// run leaves nothing behind where sqlite3 fails or its input breaks off: the commit comes last. Deleted rows are
// overwritten.
func (path sqlite) run(ctx context.Context, statements string) error {
	_, err := path.query(ctx, "PRAGMA secure_delete = ON;\nBEGIN IMMEDIATE;\n"+statements+"COMMIT")
	return err
}

func (path sqlite) query(ctx context.Context, statement string) ([][]string, error) {
	var out, complaint bytes.Buffer
	cmd := exec.CommandContext(ctx, "sqlite3", "-batch", "-bail", "-csv", "-init", os.DevNull, string(path))
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(".timeout 60000\n"+statement+";\n"), &out, &complaint
	if err := cmd.Run(); err != nil {
		cause, _, _ := strings.Cut(complaint.String(), "\n") // further lines quote the data
		return nil, fmt.Errorf("sqlite3: %s (%w)", cause, err)
	}
	return csv.NewReader(&out).ReadAll()
}

func (sqlite) close() {}
