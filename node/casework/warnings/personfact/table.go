// Package personfact holds a dossier against what any office has decided about the same persons: a birth, a death, a
// marriage, a grant.
//
// The table facts.json says which dossiers state which fact, and of whom. One pure rule finds what repeats or
// contradicts another dossier. [Finder] finds those dossiers among the office's own, and in the encrypted pointers
// that all offices exchange.
package personfact

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/warning"
)

// table is what facts.json has.
type table struct {
	Kinds   map[string]kind `json:"kinds"` // of the facts that another dossier can conflict with
	Sources []source        `json:"sources"`
}

type kind struct {
	Warning warning.Kind `json:"warning"` // its fact is the person
	EndedBy string       `json:"ended_by"`
	Mutual  bool         `json:"mutual"` // it ends with the death of the dossier's other person
	Apart   int          `json:"apart"`  // two facts of one person fall on one day, or lie at least so many days apart
}

// source says what the dossiers of some procedures state of each person in some roles. Wherever it names a question,
// it may name several, of which the first with an answer counts. "draft." begins a field of the result, and ROLE
// stands for the role.
type source struct {
	Procedures []string       `json:"procedures"`
	Roles      []meaning.Role `json:"roles"`
	When       answered       `json:"when"`   // all of these
	Unless     answered       `json:"unless"` // any of these

	Fact  string `json:"fact"`
	Since string `json:"since"` // the question with its day; without one, it holds from the decision
	Once  bool   `json:"once"`  // it must not hold already, nor be asked for twice
	Ended string `json:"ended"` // the question with the day on which an earlier fact is said to have ended

	Ages map[meaning.Role]int `json:"ages"` // the lowest that the law allows, in years

	Denies []string `json:"denies"` // facts that must never have held
	Until  string   `json:"until"`  // the question with the day up to which they are denied
}

// answered has answers by their questions. "" stands for no answer.
type answered map[string][]string

//go:embed facts.json
var builtinBody []byte

var builtin = sync.OnceValue(func() (t table) {
	if err := json.Unmarshal(builtinBody, &t); err != nil {
		panic(err) // an embedded file: a fault shows in every test
	}
	return t
})

// tableWith adds the further procedures that a province has published as sources for its offers.
func tableWith(offers []byte) table {
	t := builtin()
	t.Sources = slices.Clone(t.Sources)
	rules, _ := eligibility.Read(offers) // what cannot be read adds nothing
	for _, s := range rules.Sources {
		_, conflicts := t.Kinds[s.Fact]
		if !conflicts && s.Fact != eligibility.Death && s.Ends == "" {
			continue
		}

		role, _ := meaning.RoleOf(s.Person)
		t.Sources = append(t.Sources, source{
			Procedures: slices.DeleteFunc(s.Procedures, builtin().reads), Roles: []meaning.Role{role},
			When: s.When, Fact: s.Fact, Once: conflicts, Unless: answered{"request_kind": {"change"}},
		})
	}
	return t
}

func (t table) reads(procedure string) bool {
	return slices.ContainsFunc(t.Sources, func(s source) bool { return slices.Contains(s.Procedures, procedure) })
}

// sourcesOf returns those that may apply to a procedure. One that an office has entered is known by a name in the
// catalogue, which may change. So any may apply to that.
func (t table) sourcesOf(procedure string) []source {
	if localterms.IsStandIn(procedure) {
		return t.Sources
	}
	code := national(procedure)
	return slices.DeleteFunc(slices.Clone(t.Sources), func(s source) bool { return !slices.Contains(s.Procedures, code) })
}

// codeOf is the code under which the table has a procedure. One that an office has entered under a code of its own
// is known by its name, which stays when the catalogue adopts it.
func (t table) codeOf(procedure, name string, nameOf func(procedure string) string) string {
	if !localterms.IsStandIn(procedure) || name == "" {
		return national(procedure)
	}

	bare := func(s string) string { return strings.TrimPrefix(normalize.Name(s), "thu tuc ") }
	for _, s := range t.Sources {
		if i := slices.IndexFunc(s.Procedures, func(p string) bool { return bare(nameOf(p)) == bare(name) }); i >= 0 {
			return s.Procedures[i]
		}
	}
	return procedure
}

// national cuts the province off a code: "1.004873.H32".
func national(procedure string) string {
	if strings.Count(procedure, ".") > 1 {
		return procedure[:strings.LastIndex(procedure, ".")]
	}
	return procedure
}

// factsOf lists what a dossier states.
func (t table) factsOf(procedure string, f form) (all []fact) {
	for _, s := range t.Sources {
		if !slices.Contains(s.Procedures, procedure) {
			continue
		}

		persons := f.persons(s.Roles)
		for i, role := range s.Roles {
			if f.count(s.When, role) < len(s.When) || f.count(s.Unless, role) > 0 {
				continue
			}

			x := fact{source: s, person: persons[i], isDated: s.Since != ""}
			x.since, x.until = directory.Date(f.date(s.Since)), directory.Date(f.date(s.Until))
			x.ended = directory.Date(f.date(strings.ReplaceAll(s.Ended, "ROLE", string(role))))
			if len(persons) == 2 {
				x.other = persons[1-i]
			}
			all = append(all, x)
		}
	}
	return all
}
