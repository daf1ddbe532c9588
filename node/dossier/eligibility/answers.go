package eligibility

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"strconv"
	"strings"

	"motcua/node/base/sorting"
)

// Answers are those of a form, as texts by the ids of their questions. The entry of a list is its code, and has
// the parts "code" and "name". The rows of a table count from 0: "members.0.name".
type Answers map[string]string

// ReadAnswers reads the answers of a dossier. It leaves out whatever cannot be read.
func ReadAnswers(stored []byte) Answers {
	var tree any
	d := json.NewDecoder(bytes.NewReader(stored))
	d.UseNumber()
	out := Answers{}
	if d.Decode(&tree) == nil {
		out.add("", tree)
	}
	return out
}

func (a Answers) add(id string, answer any) {
	switch v := answer.(type) {
	case map[string]any:
		if len(v) == 2 && v["name"] != nil {
			a.add(id, v["code"])
		}
		for name, part := range v {
			a.add(id+"."+name, part)
		}
	case []any:
		for i, row := range v {
			a.add(id+"."+strconv.Itoa(i), row)
		}
	case string, bool, json.Number:
		a[strings.TrimPrefix(id, ".")] = fmt.Sprint(v)
	}
}

// At returns one answer. Forms without groups have child_name for child.name.
func (a Answers) At(id string) string { return cmp.Or(a[id], a[strings.ReplaceAll(id, ".", "_")]) }

// copy takes over a question of other answers, or all those of a group.
func (a Answers) copy(to string, from Answers, id string) {
	for name, value := range from {
		if rest, ok := strings.CutPrefix(name, id); ok && value != "" && (rest == "" || rest[0] == '.') {
			a[to+rest] = value
		}
	}
}

// Known is what an office adds to the facts of a case.
type Known struct {
	Answers         Answers // of the dossier that has set the rule off
	Street, Commune string  // of the subject's address in the list
	Office          string
}

// Prefill returns the answers that the office has for the form of a case. The form may lack or refuse some.
func (c Case) Prefill(k Known) Answers {
	from, p := Answers{TheDay: string(c.Cause.Day), TheOffice: k.Office}, c.Cause.Person
	maps.Copy(from, k.Answers)
	if c.Cause.Listed() {
		from.copy(ThePerson, Answers{
			".name": p.Name, ".born": p.Born, ".sex": p.Sex, ".ethnicity": p.Ethnicity,
			".residence.street": k.Street, ".residence.commune": k.Commune,
		}, "")
		if p.Identity != "" {
			from.copy(ThePerson, Answers{".paper.kind": "number", ".paper.number": p.Identity}, "")
		}
	} else {
		from.copy(ThePerson, k.Answers, c.Cause.group)
	}
	out, copies := Answers{}, c.Rule.Draft.Copies
	for _, to := range sorting.Keys(copies) { // a question comes after its group
		out.copy(to, from, copies[to])
	}
	maps.Copy(out, c.Rule.Draft.Fixed)
	return out
}
