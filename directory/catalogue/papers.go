package catalogue

import (
	"slices"
	"strings"

	"motcua/directory/catalogue/internal/phrase"
)

// mendPapers makes papers of rows that a crawler or a cell's lines have divided. It tells each change.
func (e *Entry) mendPapers() []phrase.Paper {
	rows, papers := e.Requirements, phrase.Mend(e.Requirements)
	became := func(row int) int {
		return slices.IndexFunc(papers, func(p phrase.Paper) bool { return slices.Contains(p.Rows, row) })
	}
	e.renumber(became)
	for i, row := range rows {
		if became(i) < 0 {
			e.find(RowLeftOut, "requirements", excerpt(row.Name.VI))
		}
	}

	e.Requirements = nil
	for i, p := range papers {
		e.Requirements = append(e.Requirements, p.Requirement)
		at := path("requirements", i) + ".name.vi"
		if p.Joined {
			e.find(PapersJoined, at, excerpt(p.Name.VI))
		}
		if p.Removed != "" {
			e.find(EndRemoved, at, excerpt(p.Removed))
		}
		if p.Shortened {
			e.find(LongDivided, at)
		}
	}
	return papers
}

// renumber leads what is told and kept of rows to the papers that they became, or to the list if they are gone.
func (e *Entry) renumber(became func(row int) int) {
	moved := func(at string) string {
		part, row := splitPath(at)
		switch {
		case part != "requirements" || row < 0:
			return at
		case became(row) < 0:
			return part
		}
		return strings.Replace(at, path(part, row), path(part, became(row)), 1)
	}
	for i := range e.Found {
		e.Found[i].Path = moved(e.Found[i].Path)
	}
	raw := e.Raw
	e.Raw = nil
	for at, text := range raw {
		e.keep(moved(at), text)
	}
}
