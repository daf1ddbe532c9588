package catalogue

import (
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/catalogue/internal/phrase"
	"motcua/directory/internal/lazy"
)

// mendPapers makes papers of rows that a crawler or a cell's lines have divided. It tells and marks each change.
func (e *Entry) mendPapers() {
	rows, papers := e.Requirements, phrase.Mend(e.Requirements)
	became := map[int]int{}
	e.Requirements = nil
	for i, p := range papers {
		e.Requirements = append(e.Requirements, p.Requirement)
		for _, row := range p.Rows {
			became[row] = i
		}
	}
	e.renumber(became)
	told := len(e.Found)
	for i, row := range rows {
		if _, kept := became[i]; !kept {
			e.find(RowLeftOut, "requirements", excerpt(row.Name.VI))
		}
	}
	for i, p := range papers {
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
	if len(e.Found) > told {
		e.mark(MarkRequirements)
	}
	e.requireUncounted()
}

var paperPath = lazy.Regexp(`^requirements\[(\d+)\](.*)`)

// renumber leads what is told and kept of rows to the papers that they became, or to the list if they are gone.
func (e *Entry) renumber(became map[int]int) {
	moved := func(at string) string {
		m := paperPath().FindStringSubmatch(at)
		if m == nil {
			return at
		}
		row, _ := strconv.Atoi(m[1])
		if i, ok := became[row]; ok {
			return path("requirements", i) + m[2]
		}
		return "requirements"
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

// requireUncounted asks for the papers of a record that counts none of them: they cannot all be optional.
func (e *Entry) requireUncounted() {
	required := func(q directory.Requirement) bool { return !q.Optional }
	if slices.ContainsFunc(e.Requirements, required) {
		return
	}
	for i, q := range e.Requirements {
		if q.Originals+q.Copies == 0 && !conditional().MatchString(q.Name.VI+" "+q.Note.VI) {
			e.Requirements[i].Optional = false
		}
	}
}

var conditional = lazy.Regexp(`(?i)trường hợp|đối với|nếu|riêng`)
