package dataset

import (
	"strconv"
	"strings"
	"time"

	"motcua/directory"
)

// Purpose is what the tables are for. It decides which personal data they hold.
type Purpose string

// The purposes. Databases and looks store them: append only.
const (
	Statistics Purpose = "statistics" // no name, no number of a person, no free text; of a date in a form, the year
	Register   Purpose = "register"   // a field's register: who, and all answers and notes
	Survey     Purpose = "survey"     // as statistics, with the applicant's name, telephone and e-mail
)

// Purposes lists the purposes.
func Purposes() []Purpose { return []Purpose{Statistics, Register, Survey} }

// privacy is the kind of personal data in a column.
type privacy uint8

const (
	impersonal privacy = iota
	naming             // the applicant's name
	contact            // how to reach the applicant
	detail             // all else about a person, and all free text
)

func (p Purpose) allows(data privacy) bool {
	return data == impersonal || p == Register && data != contact || p == Survey && data != detail
}

// Type is the type of a column, by its name in PostgreSQL.
type Type string

// The types, and how a Row writes them.
const (
	Text    Type = "text"
	Integer Type = "bigint"
	Decimal Type = "numeric"     // at most 15 digits and two decimals
	Boolean Type = "boolean"     // true or false
	Date    Type = "date"        // yyyy-mm-dd
	Time    Type = "timestamptz" // RFC 3339
	JSON    Type = "jsonb"
)

// Column is a column, with its entry in the dictionary.
type Column struct {
	Name     string
	Type     Type
	Meaning  directory.Text
	Personal bool
}

// Row has the values of a table's columns. An empty value is null, and so is one that is missing at the end.
type Row []string

// Value is that of a column.
func (r Row) Value(column int) string {
	if column < len(r) {
		return r[column]
	}
	return ""
}

// Table is a table with some of its rows. Its first column is its key.
type Table struct {
	Name    string
	Meaning directory.Text
	Columns []Column
	Rows    []Row
	// Parent is set where the rows are those that repeat in a form. It names the procedure's table. A dossier's rows
	// are only those whose source and rank equal those of its row there.
	Parent string `json:",omitempty"`
}

// The columns that every table of dossiers has.
const (
	DossierColumn = "id_ho_so"
	SourceColumn  = "nguon"
	RankColumn    = "thu_hang"
)

// entry builds a table with one row. A value and its column are written together, so that they cannot part.
type entry struct {
	Table
	purpose Purpose
}

func newEntry(p Purpose, name, vi, en string) *entry {
	return &entry{Table{Name: name, Meaning: directory.Text{VI: vi, EN: en}, Rows: []Row{nil}}, p}
}

// value is a value with its type, and the kind of personal data that it is.
type value struct {
	text    string
	kind    Type
	privacy privacy
}

func (e *entry) put(name string, v value, vi, en string) {
	if e.purpose.allows(v.privacy) {
		e.Columns = append(e.Columns, Column{name, v.kind, directory.Text{VI: vi, EN: en}, v.privacy != impersonal})
		e.Rows[0] = append(e.Rows[0], v.text)
	}
}

// words replaces what no database takes as text.
func words(s string) value {
	return value{text: strings.ToValidUTF8(strings.ReplaceAll(s, "\x00", "\uFFFD"), "\uFFFD"), kind: Text}
}

func number[N int | int64 | uint32 | uint64](n N) value {
	return value{text: strconv.FormatInt(int64(n), 10), kind: Integer}
}

func yesNo(b bool) value { return value{text: strconv.FormatBool(b), kind: Boolean} }

// moment takes Unix milliseconds. It is null for 0, and beyond the year 9999.
func moment(ms int64) value {
	t := time.UnixMilli(ms).In(directory.Zone)
	return value{text: t.Format(time.RFC3339Nano), kind: Time}.when(ms > 0 && t.Year() <= 9999)
}

// when makes a value null unless it is known.
func (v value) when(known bool) value {
	if !known {
		v.text = ""
	}
	return v
}

func (v value) as(p privacy) value {
	v.privacy = p
	return v
}

// Dictionary is the table that says what the columns of tables mean.
func Dictionary(tables ...Table) Table {
	out := definition(Table{}, Column{})
	out.Rows = nil
	for _, t := range tables {
		for _, c := range t.Columns {
			out.Rows = append(out.Rows, definition(t, c).Rows...)
		}
	}
	return out
}

func definition(t Table, c Column) Table {
	e := newEntry(Statistics, "tu_dien", "Từ điển dữ liệu", "The dictionary")
	e.put("id", words(t.Name+"."+c.Name), "Bảng và cột", "Table and column")
	e.put("bang", words(t.Name), "Tên bảng", "The table")
	e.put("cot", words(c.Name), "Tên cột", "The column")
	e.put("kieu", words(string(c.Type)), "Kiểu dữ liệu", "Its type")
	e.put("y_nghia", words(c.Meaning.VI), "Ý nghĩa của cột", "What the column means, in Vietnamese")
	e.put("y_nghia_en", words(c.Meaning.EN), "Ý nghĩa của cột, tiếng Anh", "What the column means")
	e.put("ca_nhan", yesNo(c.Personal), "Có thể nêu danh tính một người", "It may name a person")
	e.put("mo_ta_bang", words(t.Meaning.VI), "Nội dung của bảng", "What the table holds, in Vietnamese")
	e.put("mo_ta_bang_en", words(t.Meaning.EN), "Nội dung của bảng, tiếng Anh", "What the table holds")
	return e.Table
}
