package summary

import (
	_ "embed"
	"strings"

	"motcua/directory"
)

// embeddedList has the rows that the program carries. Its first lines describe its format and name its source.
// As annexes they would add a tenth to every edition.
//
//go:embed list.txt
var embeddedList string

// embeddedRows returns those of its rows that are wanted. Their texts are not copied.
func embeddedRows(wanted func(code string) bool) (rows []Row) {
	// The list does not tell a department from the People's Committee. Most provincial procedures are a department's.
	levels := map[string][]directory.LevelID{"c": {"commune"}, "p": {"department"}, "cp": {"commune", "department"}}

	var field, agency string
	for line := range strings.Lines(embeddedList) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		if line[0] == '[' {
			field, agency, _ = strings.Cut(strings.Trim(line, "[]"), " ")
			continue
		}

		codes, rest, _ := strings.Cut(line, " ")
		letters, name, _ := strings.Cut(rest, " ")
		letters, toFiler := strings.CutSuffix(letters, "+")
		code, knownAs, _ := strings.Cut(codes, "=")
		if wanted(code) {
			rows = append(rows, Row{
				Code: code, Name: name, Field: field, Levels: levels[letters], Agency: Agency(agency), KnownAs: knownAs,
				transcribed: true, toFiler: toFiler,
			})
		}
	}
	return rows
}
