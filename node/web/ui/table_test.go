package ui

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

// ownTables are the templates that write a table themselves, each with its reason.
var ownTables = map[string][]string{
	"_chart.html":       {"each row has a head, and the portal needs it light"},
	"_table.html":       {"the widget"},
	"_work.html":        {"heads sort the list, and rows have check boxes"},
	"confirm-list.html": {"each row has a button"},
	"council-fees.html": {"cells are fields of one form"},
	"figures.html":      {"the statutory table has heads that span rows and columns"},
	"grid.html":         {"cells are fields of one form"},
	"letter.html":       {"a printed form has borders, and keeps its columns on a phone"},
	"offers.html":       {"rows have check boxes"},
	"offices.html":      {"heads sort the list, and each row has a head"},
	"opinions.html":     {"a cell has the lines that a citizen typed"},
	"outbox.html":       {"parcels have tags and several notes in a cell", "so have dossiers"},
	"records_due.html":  {"rows have check boxes and tags"},
	"return.html":       {"each row has a button"},
	"team.html":         {"each row has a head"},
	"_public.html":      {"the ranking keeps its columns on a phone"},
	"staff.html":        {"cells have a tag and a list of roles"},
	"word-check.html":   {"it shows the tables of a Word file, with their merged cells"},
}

func TestPlainTablesUseTheWidget(t *testing.T) {
	for _, f := range filesNamed("*.html") {
		if got, want := bytes.Count(f.source, []byte("<table")), len(ownTables[f.name]); got != want {
			t.Errorf(`%s writes %d tables, want %d: use the template "table", or correct ownTables`, f.name, got, want)
		}
	}
}

func TestABookHasOneLineARowWhereThatFits(t *testing.T) {
	row := func(n int) TableRow {
		return TableRow{Cells: []Cell{{Text: strings.Repeat("ễ", n/2), Small: strings.Repeat("ễ", n/2)}}}
	}
	if !(Table{Book: true, Rows: []TableRow{row(100), row(200)}}).OneLine() {
		t.Error("one long row gives two lines to all")
	}
	if (Table{Book: true, Rows: []TableRow{row(152)}}).OneLine() {
		t.Error("rows that fit no line are put on one")
	}
	if (Table{Rows: []TableRow{row(2)}}).OneLine() {
		t.Error("a table that is no book has lost its small print's line")
	}
}

func TestOnlyALongChoiceOfTicksIsSetApart(t *testing.T) {
	for n, want := range map[int]int{0: 0, 12: 0, 13: 13} {
		ticks := slices.Repeat([]Field{{Kind: CheckField}}, n)
		p := Ask{Fields: append([]Field{{Kind: CheckField}, {Kind: TextField}}, ticks...)}
		if len(p.Ticks()) != want || len(p.Questions()) != 2+n-want {
			t.Errorf("%d ticks: %d are set apart, after %d questions", n, len(p.Ticks()), len(p.Questions()))
		}
	}
}
