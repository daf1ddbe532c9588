package export

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/integration/dataset"
)

// engine is a connection to PostgreSQL or SQLite.
type engine interface {
	// run executes statements as one transaction, while no other export writes. It sends them all at once, so that an
	// office whose line breaks holds no lock.
	run(ctx context.Context, statements string) error
	// query returns rows of texts.
	query(ctx context.Context, statement string) ([][]string, error)
	close()
}

// dialect is what the two write differently.
type dialect struct {
	columns  string // the query for table and name of every column
	typeName func(dataset.Type) string
	literal  func(dataset.Type, string) string
	comments bool
	bytewise string // makes a column sort as the node sorts ids, whatever the language of the database
	guard    string // the query that has a row if the schema has the Guard; "" where there can be none
}

// database is a sink that speaks SQL.
type database struct {
	engine
	dialect
	terms  dataset.Terms
	stored string              // the cursor that it has for this office
	has    map[string][]string // the columns of all its tables
	listed []string            // the tables in its dictionary
	worded map[string]int      // by table: how many of its columns this sweep has entered in the dictionary

	guarded bool // the role is admitted under the Guard
	shared  bool // another office exports to it too
}

// progressTable has a row for each office.
func progressTable(p progress, at time.Time) dataset.Table {
	column := func(name string, t dataset.Type, vi, en string) dataset.Column {
		return dataset.Column{Name: name, Type: t, Meaning: directory.Text{VI: vi, EN: en}}
	}
	return dataset.Table{
		Name:    dataset.ProgressTable,
		Meaning: directory.Text{VI: "Mỗi cơ quan đã xuất đến đâu", EN: "How far each office has exported"},
		Columns: []dataset.Column{
			column(dataset.SourceColumn, dataset.Text, "Mã cơ quan", "The office"),
			column("muc_dich", dataset.Text, "Mục đích sử dụng dữ liệu", "The purpose of the tables"),
			column("linh_vuc", dataset.Text, "Các lĩnh vực được xuất; * là tất cả", "The fields; * for all"),
			column("vi_tri", dataset.Text, "Nơi lần xuất sau tiếp tục", "Where the next export goes on"),
			column("ngay_cap_nhat", dataset.Time, "Lần ghi gần nhất", "When it last wrote"),
		},
		Rows: []dataset.Row{{p.Office, p.Purpose, p.Fields, p.Cursor, at.Format(time.RFC3339)}},
	}
}

// inspect reads which tables there are. Tables and dictionary come from one query: other offices add to both.
func (d *database) inspect(ctx context.Context) error {
	rows, err := d.query(ctx, d.columns)
	if slices.ContainsFunc(rows, func(r []string) bool { return r[0] == "tu_dien" && r[1] == "bang" }) {
		rows, err = d.query(ctx, d.columns+" UNION SELECT '', bang FROM tu_dien")
	}
	slices.SortFunc(rows, slices.Compare)
	d.has = map[string][]string{}
	for _, r := range rows {
		d.has[r[0]] = append(d.has[r[0]], r[1])
	}
	d.listed = d.has[""]
	return err
}

func (d *database) begin(ctx context.Context, rebuild bool) (string, error) {
	if err := d.findGuard(ctx); err != nil {
		return "", err
	}
	if err := d.inspect(ctx); err != nil || !slices.Contains(d.has[dataset.ProgressTable], "vi_tri") {
		return "", err
	}
	rows, err := d.query(ctx, "SELECT nguon, muc_dich, linh_vuc, vi_tri FROM dong_bo")
	for _, r := range rows {
		if err := (progress{r[0], r[1], r[2], r[3]}).admits(d.terms, rebuild); err != nil {
			return "", err
		}
		if r[0] == string(d.terms.Office) {
			d.stored = r[3]
		} else {
			d.shared = true
		}
	}
	if rebuild || len(d.dropped()) > 0 {
		return "", err
	}
	return d.stored, err
}

// unguarded tells whether the role can change the rows of other offices, though the database could prevent it.
func (d *database) unguarded() bool { return d.guard != "" && d.shared && !d.guarded }

// dropped are the tables that somebody has removed.
func (d *database) dropped() []string {
	return slices.DeleteFunc(slices.Clone(d.listed), func(name string) bool { return d.has[name] != nil })
}

func (d *database) write(ctx context.Context, b dataset.Batch) (string, bool, error) {
	if d.worded == nil || b.Sweep != nil && b.Sweep.After.IsZero() {
		d.worded = map[string]int{}
	}
	for {
		s, err := d.script(b)
		if err != nil {
			return "", false, err
		}
		// A crash here leaves the batch and its cursor, or neither.
		failed, before := d.run(ctx, s.String()), d.has
		if s.defines {
			err = d.inspect(ctx)
		}
		switch {
		case failed == nil:
			d.stored, d.worded = b.Cursor, s.worded
			return b.Cursor, b.More, err
		case strings.Contains(failed.Error(), "vi_tri"):
			return "", false, errors.New("another export has changed it meanwhile; run one for each office")
		case err != nil || maps.EqualFunc(before, d.has, slices.Equal):
			return "", false, failed
		}
		// Another office has made a table or column first.
	}
}

// script words a batch.
func (d *database) script(b dataset.Batch) (*script, error) {
	s := &script{dialect: d.dialect, guarded: d.guarded, worded: maps.Clone(d.worded)}
	own := progressTable(progressOf(d.terms, b.Cursor), time.Now())
	for _, t := range append([]dataset.Table{dataset.Dictionary(), own}, b.Tables...) {
		has := d.has[t.Name]
		if has != nil && !slices.Contains(d.listed, t.Name) {
			return nil, refuse("it has a table %s that is not in the dictionary of an export; "+
				"give a database or schema of its own", t.Name)
		}
		s.define(t, has)
		if b.Sweep != nil && has != nil && len(t.Columns) > d.worded[t.Name] { // the words may have changed
			s.describe(t)
		}
	}
	s.advance(own, d.stored)
	for _, name := range d.dropped() {
		if d.guarded || b.Sweep == nil || !b.Sweep.After.IsZero() {
			return nil, fmt.Errorf("the table %s was dropped; the next attempt makes it again", name)
		}
		s.refill(name, b, string(d.terms.Office))
	}
	for _, name := range d.listed {
		if b.Sweep != nil && slices.Contains(d.has[name], dataset.RankColumn) {
			s.sweep(name, b, string(d.terms.Office))
		}
	}
	for _, t := range b.Tables {
		s.upsert(t, s.replaces(t))
	}
	for _, t := range b.Tables {
		if t.Parent != "" {
			s.prune(t, b, string(d.terms.Office))
		}
	}
	return s, nil
}
