package wizard

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/search"
	"motcua/directory/catalogue/summary"
	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
)

// maxSteps bounds the steps of an event.
const maxSteps = 20

var idForm = lazy.Regexp(`^[a-z0-9_]{1,40}$`)

type linter struct {
	book       Book
	matters    []search.Matter
	procedures map[string]directory.Procedure
	listed     []summary.Listed
	seen       map[string]bool // paths
	found      []catalogue.Finding
}

// Lint names the faults of the body of an annex. What is wrong within it is an error. What the catalogue lacks is a
// warning, because nodes pass over it.
func Lint(body []byte, t catalogue.Tables) []catalogue.Finding {
	l := linter{
		matters: search.WordsOf(t).Matters, procedures: map[string]directory.Procedure{}, seen: map[string]bool{},
	}
	if err := catalogue.DecodeStrictly(body, &l.book); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	current := t.Current(t.On)
	for _, p := range current {
		l.procedures[p.Code] = p
	}
	l.listed = summary.Read(t.Annexes, t.On, nil).Listed(current)
	for _, q := range l.book.Questions {
		path := l.named("questions", q.ID, q.Text)
		for _, o := range q.Options {
			l.named(path+".options", o.ID, o.Text)
		}
	}
	for _, c := range l.book.Checks {
		l.check(c)
	}
	for _, e := range l.book.Events {
		l.event(e)
	}
	return l.found
}

// want notes a fault unless ok, and returns ok.
func (l *linter) want(ok bool, fault catalogue.Fault, path string, args ...string) bool {
	if !ok {
		l.found = append(l.found, catalogue.Finding{Code: fault, Path: path, Args: args})
	}
	return ok
}

// item returns the path of an item, which must be the only one of its id.
func (l *linter) item(list, id string, wellFormed bool) string {
	path := list + "[" + id + "]"
	l.want(wellFormed && !l.seen[path], catalogue.AnnexID, path, id)
	l.seen[path] = true
	return path
}

func (l *linter) named(list, id string, name directory.Text) string {
	path := l.item(list, id, idForm().MatchString(id))
	l.want(name.VI != "", catalogue.AnnexText, path)
	return path
}

func (l *linter) count(path string, n, most int) {
	l.want(n >= 1 && n <= most, catalogue.AnnexCount, path, fmt.Sprint(n), fmt.Sprint(most))
}

func (l *linter) procedure(path, code string) (directory.Procedure, bool) {
	p, ok := l.procedures[code]
	return p, l.want(ok, catalogue.NotInCatalogue, path, code)
}

func (l *linter) questions(path string, ids []string) []Question {
	l.count(path+".questions", len(ids), MaxQuestions)
	for _, id := range ids {
		l.want(len(l.book.Ask([]string{id})) == 1, catalogue.NotAsked, l.item(path+".questions", id, true), id)
	}
	return l.book.Ask(ids)
}

func (l *linter) condition(path string, c Condition, asked []Question) {
	for _, id := range sorting.Keys(c) {
		q, ok := find(asked, func(q Question) bool { return q.ID == id })
		if !l.want(ok && len(c[id]) > 0, catalogue.NotAsked, path, id) {
			continue
		}
		for _, option := range c[id] {
			_, ok := q.Choice(option)
			l.want(ok, catalogue.NotAsked, path, id+"="+option)
		}
	}
}

func (l *linter) check(c Check) {
	path := l.item("checks", c.Procedure, c.Procedure != "")
	p, known := l.procedure(path, c.Procedure)
	asked := l.questions(path, c.Questions)
	for i, s := range c.Stops {
		path := fmt.Sprintf("%s.stops[#%d]", path, i+1)
		l.count(path+".when", len(s.When), MaxQuestions)
		l.condition(path, s.When, asked)
		l.want(s.Why.VI != "", catalogue.AnnexText, path)
		if s.Instead != "" {
			l.procedure(path, s.Instead)
		}
	}
	for _, id := range sorting.Keys(c.Papers) {
		l.condition(path+".papers."+id, c.Papers[id], asked)
		optional := func(r directory.Requirement) bool { return r.ID == id && r.Optional }
		l.want(!known || slices.ContainsFunc(p.Requirements, optional), catalogue.NotInCatalogue, path+".papers", id)
	}
}

func (l *linter) event(e Event) {
	path := l.named("events", e.ID, e.Name)
	asked := l.questions(path, e.Questions)
	l.count(path+".steps", len(e.Steps), maxSteps)
	fields := []string{roleAccount, roleAnother}
	for i, s := range e.Steps {
		path := fmt.Sprintf("%s.steps[#%d]", path, i+1)
		l.condition(path, s.When, asked)
		for _, id := range sorting.Keys(s.Case) {
			l.condition(path+".case", Condition{id: {s.Case[id]}}, l.book.Questions)
		}
		fields = append(fields, l.step(path, s)...)
	}
	for _, name := range slices.Concat(e.Same...) {
		l.want(slices.Contains(fields, name), catalogue.NotInCatalogue, l.item(path+".same", name, true), name)
	}
}

// step returns the names of the fields of a step's form.
func (l *linter) step(path string, s Step) (fields []string) {
	l.count(path+".procedure|matter", len(strings.Fields(s.Procedure+" "+s.Matter)), 1)
	if s.Matter != "" {
		known := slices.ContainsFunc(l.matters, func(m search.Matter) bool { return m.ID == s.Matter })
		l.want(known, catalogue.NotInCatalogue, path, s.Matter)
		return nil
	}
	isIt := func(e summary.Listed) bool { return e.Code == s.Procedure || e.Former != "" && e.Former == s.Procedure }
	if slices.ContainsFunc(l.listed, isIt) {
		return nil // it has no form
	}
	p, _ := l.procedure(path, s.Procedure)
	f, err := form.Compile(p.Form)
	if err != nil { // the procedure is missing, which was told
		return nil
	}
	for _, id := range sorting.Keys(s.Fixed) {
		l.want(takes(f, id, s.Fixed[id]), catalogue.NotInCatalogue, path+".fixed", id+"="+s.Fixed[id])
	}
	for _, field := range slices.Concat(groupsIn(f.Parts()), f.Fields()) {
		fields = append(fields, field.ID, p.Code+"/"+field.ID)
	}
	return fields
}
