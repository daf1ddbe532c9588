package resultkind

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
)

// Lint checks the body of the annex that an editor has written.
func Lint(body []byte, t catalogue.Tables) []catalogue.Finding {
	var b Book
	if err := catalogue.DecodeStrictly(body, &b); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	l := linter{procedures: t.Newest(), builtin: Read(nil), seen: map[string]bool{}}
	l.codes("own", b.Own)
	for i, s := range b.Registers {
		l.system(fmt.Sprintf("registers[%d]", i), s)
	}
	return l.found
}

type linter struct {
	procedures map[string]directory.Procedure
	builtin    Book
	seen       map[string]bool // codes of procedures and ids of registers
	found      []catalogue.Finding
}

func (l *linter) add(code catalogue.Fault, path string, args ...string) {
	l.found = append(l.found, catalogue.Finding{Code: code, Path: path, Args: args})
}

// codes lets those of the built-in book pass: it serves two States, and each lacks some.
func (l *linter) codes(path string, codes []string) {
	for _, code := range codes {
		if _, known := l.procedures[code]; !known && l.builtin.Of(code).Kind == Unknown {
			l.add(catalogue.NotInCatalogue, path, code)
		}
		if l.seen[code] {
			l.add(catalogue.BadAnnex, path, code+" is named twice: a procedure has one kind of result")
		}
		l.seen[code] = true
	}
}

func (l *linter) system(path string, s System) {
	if s.ID == "" || l.seen[s.ID] {
		l.add(catalogue.AnnexID, path+".id", s.ID)
	}
	l.seen[s.ID] = true
	if s.Name.VI == "" {
		l.add(catalogue.AnnexText, path+".name")
	}
	if slices.ContainsFunc(s.Papers, func(title string) bool { return letters(title) == "" }) {
		l.add(catalogue.AnnexText, path+".papers")
	}
	if styles := DateStyles(); styles[s.Dates] == "" {
		l.add(catalogue.BadAnnex, path+".dates", fmt.Sprintf("want one of %q", sorting.Keys(styles)[1:]))
	}
	if !slices.Contains([]string{"", ",", "."}, s.Decimal) {
		l.add(catalogue.BadAnnex, path+".decimal", `want "," or "."`)
	}
	if !slices.Contains([]string{"", "line", "parts"}, s.Places) {
		l.add(catalogue.BadAnnex, path+".places", `want "line" or "parts"`)
	}
	l.codes(path+".procedures", s.Procedures)
	for _, code := range sorting.Keys(s.Steps) {
		l.member(path+".steps", s, code)
		decides := func(st directory.Step) bool { return st.ID == s.Steps[code] && st.Kind == directory.StepDecide }
		if p, known := l.procedures[code]; known && !slices.ContainsFunc(p.Route, decides) {
			l.add(catalogue.BadAnnex, path+".steps", fmt.Sprintf("%s has no decision %q", code, s.Steps[code]))
		}
	}
	for i, o := range s.Orders {
		for _, code := range o.Procedures {
			at := fmt.Sprintf("%s.orders[%d]", path, i)
			l.member(at, s, code)
			l.items(at, l.procedures[code], o.Items)
		}
	}
}

// items finds the ids of an order that a procedure's form does not have.
func (l *linter) items(path string, p directory.Procedure, ids []string) {
	f, err := form.Compile(p.Form)
	if err != nil {
		return // the procedure's own lint says why
	}
	for _, id := range ids {
		if !slices.ContainsFunc(f.Fields(), func(q form.Field) bool { return q.Under(id) }) {
			l.add(catalogue.NotInCatalogue, path+".items", p.Code+"/"+id)
		}
	}
}

func (l *linter) member(path string, s System, code string) {
	if !slices.Contains(s.Procedures, code) {
		l.add(catalogue.BadAnnex, path, code+" is not among the procedures of this register")
	}
}
