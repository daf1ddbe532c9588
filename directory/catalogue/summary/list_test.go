package summary_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
)

func bookWithList() summary.Book {
	both := []directory.LevelID{"commune", "department"}
	entry := func(code string) summary.Listed {
		return summary.Listed{Code: code, Name: directory.Text{VI: "Của biên tập " + code}, Field: "a", Level: "commune"}
	}
	row := func(code, knownAs string) summary.Row {
		return summary.Row{Code: code, Name: "Của danh sách", Field: "b", Levels: both, KnownAs: knownAs}
	}

	cards := summary.Body{Listed: []summary.Listed{entry("L.000001"), entry("L.000002")}}
	list := summary.List{Rows: []summary.Row{
		row("1.000011", "L.000001"), row("1.000012", ""), row("1.000013", "2.000013"), row("no code", ""),
	}}
	return summary.Read(slices.Concat(cards.Annexes(), list.Annexes()), "2026-11-25", nil)
}

func TestTheListJoinsEntriesAndProcedures(t *testing.T) {
	for name, c := range map[string]struct {
		procedures, listed []string
		aliases            map[string]string
	}{
		"no procedure": {
			listed:  []string{"1.000011 a 2", "L.000002 a 1", "1.000012 b 2", "1.000013 b 2"},
			aliases: map[string]string{"L.000001": "1.000011", "2.000013": "1.000013"},
		},
		"procedures under national, longer and former codes": {
			procedures: []string{"1.000011", "1.000012.000.00.00.H32", "2.000013"},
			listed:     []string{"L.000002 a 1"},
			aliases: map[string]string{
				"L.000001": "1.000011", "1.000012": "1.000012.000.00.00.H32", "1.000013": "2.000013",
			},
		},
	} {
		var procedures []directory.Procedure
		for _, code := range c.procedures {
			procedures = append(procedures, directory.Procedure{Code: code})
		}

		var listed []string
		for _, l := range bookWithList().Listed(procedures) {
			listed = append(listed, fmt.Sprint(l.Code, " ", l.Field, " ", len(l.Levels)))
		}
		if !slices.Equal(listed, c.listed) {
			t.Errorf("%s: listed = %q, want %q", name, listed, c.listed)
		}
		if got := bookWithList().Aliases(procedures); !maps.Equal(got, c.aliases) {
			t.Errorf("%s: aliases = %v, want %v", name, got, c.aliases)
		}
	}
}

func TestAProvinceCorrectsAndLeavesOutEmbeddedRows(t *testing.T) {
	const corrected, left, untouched = "2.001955", "2.001631", "2.002036"
	own := summary.Row{Code: corrected, Name: "Của tỉnh", Field: "a", Levels: []directory.LevelID{"commune"}}
	list := summary.List{Embedded: true, Rows: []summary.Row{own}, Without: []string{left}}

	found := map[string][]string{}
	for _, l := range summary.Read(list.Annexes(), "2026-11-25", nil).Listed(nil) {
		found[l.Code] = append(found[l.Code], fmt.Sprint(l.Level, " ", l.Card.ModelWritten))

		row := summary.Row{Code: l.Code, Name: l.Name.VI, Field: l.Field, Levels: l.Levels, Agency: l.Agency}
		if err := row.Validate(); err != nil {
			t.Errorf("%s: %v", l.Code, err)
		}
	}
	for code, want := range map[string][]string{corrected: {"commune false"}, left: nil, untouched: {"department true"}} {
		if !slices.Equal(found[code], want) {
			t.Errorf("%s is listed as %q, want %q", code, found[code], want)
		}
	}
}

func TestAnAdoptedEntryKeepsItsCardAndItsAddress(t *testing.T) {
	entry := summary.Listed{
		Code: "L.000002", Name: directory.Text{VI: "Cấp Giấy phép bán lẻ rượu"}, Field: "a", Level: "commune",
		Card: summary.Summary{Short: directory.Text{VI: "Giấy phép bán rượu", EN: "Liquor licence"}},
	}
	book := summary.Read(summary.Body{Listed: []summary.Listed{entry}}.Annexes(), "2026-11-25", nil)
	adopted := directory.Procedure{Code: "2.000620", Name: entry.Name}

	if got := book.Name(adopted); got != entry.Card.Short {
		t.Errorf("name = %v, want %v", got, entry.Card.Short)
	}
	if got := book.Aliases([]directory.Procedure{adopted})[entry.Code]; got != adopted.Code {
		t.Errorf("%s leads to %q, want %s", entry.Code, got, adopted.Code)
	}
}

func TestEveryEmbeddedRowHasItsWords(t *testing.T) {
	book := summary.Read(summary.List{Embedded: true}.Annexes(), "2026-11-25", nil)
	for _, l := range book.Listed(nil) {
		if l.Name.EN == "" || !l.Translated {
			t.Errorf("%s: English name %q, marked: %t", l.Code, l.Name.EN, l.Translated)
		}

		said := book.Sayings(l.Code)
		if len(said) < 2 || slices.ContainsFunc(said, func(s string) bool { return strings.Contains(s, "en:") }) {
			t.Errorf("%s: sayings = %q, want at least two, without a prefix", l.Code, said)
		}
	}
}

func TestAnEntryKeepsItsOwnEnglishName(t *testing.T) {
	const named, unnamed = "2.001955", "2.001631"
	own := directory.Text{VI: "Của tỉnh", EN: "The province's"}
	cards := summary.Body{Listed: []summary.Listed{
		{Code: named, Name: own, Field: "a", Level: "commune"},
		{Code: unnamed, Name: directory.Text{VI: own.VI}, Field: "a", Level: "commune"},
	}}

	for _, l := range summary.Read(cards.Annexes(), "2026-11-25", nil).Listed(nil) {
		if l.Translated != (l.Code == unnamed) || l.Translated == (l.Name == own) {
			t.Errorf("%s: name = %v, marked: %t", l.Code, l.Name, l.Translated)
		}
	}
}

func TestAProcedureThatWasARowKeepsToWhomItsResultGoes(t *testing.T) {
	const licence, adoption = "2.000063", "1.003179"
	book := summary.Read(summary.List{Embedded: true}.Annexes(), "2026-11-25", nil)

	for code, want := range map[string]bool{licence: true, adoption: false} {
		if got := book.Of(directory.Procedure{Code: code}).ToFiler; got != want {
			t.Errorf("%s: goes to the filer = %t, want %t", code, got, want)
		}
	}
}
