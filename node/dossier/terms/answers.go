package terms

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
)

// formAnswers reads the answers of a form. Most procedures need none of it, so each part is made at its first use.
type formAnswers struct {
	schema, given []byte
	lists         *codelist.Set

	compiled                        *form.Form
	decoded                         any
	valid                           bool
	compiling, decoding, validating sync.Once
}

func (d Definition) read(s Situation) *formAnswers {
	return &formAnswers{schema: d.Procedure.Form, given: s.Answers, lists: d.lists}
}

// form is nil where this version of the program cannot read the form.
func (a *formAnswers) form() *form.Form {
	a.compiling.Do(func() { a.compiled, _ = form.CompileWith(a.schema, a.lists) })
	return a.compiled
}

func (a *formAnswers) tree() any {
	if len(a.given) > 0 { // a visitor has none, nor may a dossier on paper
		a.decoding.Do(func() { _ = json.Unmarshal(a.given, &a.decoded) })
	}
	return a.decoded
}

func (a *formAnswers) complete() bool {
	if given, _ := a.tree().(map[string]any); len(given) == 0 || a.form() == nil {
		return false
	}

	a.validating.Do(func() {
		problems, err := a.form().Validate(a.given)
		a.valid = err == nil && len(problems) == 0
	})
	return a.valid
}

// memberOf is an answer inside a group, or a row of a table by its number from 1. It is nil for none.
func memberOf(answer any, name string) any {
	if group, ok := answer.(map[string]any); ok {
		return group[name]
	}

	rows, _ := answer.([]any)
	n, _ := strconv.Atoi(name)
	if n < 1 || n > len(rows) {
		return nil
	}
	return rows[n-1]
}

// values are the answer to a field as a [Reading] names it. Ticks have several.
func (a *formAnswers) values(id string) (all []string) {
	answer := a.tree()
	for name := range strings.SplitSeq(id, ".") {
		answer = memberOf(answer, name)
	}

	switch v := answer.(type) {
	case nil:
	case bool:
		if v {
			all = append(all, "true")
		}
	case []any:
		for _, tick := range v {
			all = append(all, fmt.Sprint(tick))
		}
	case map[string]any:
		code, _ := v["code"].(string)
		all = append(all, code)
	default:
		all = append(all, fmt.Sprint(v))
	}
	return all
}

// asks tells whether the form has all that some readings name.
func (a *formAnswers) asks(readings []Reading) bool {
	return len(readings) > 0 && a.form() != nil && len(lackedBy(a.form(), readings)) == 0
}

// lackedBy lists the fields and options that readings name, and a form does not have.
func lackedBy(f *form.Form, readings []Reading) (lacking []string) {
	for _, r := range readings {
		for _, id := range sortedKeys(r.When) {
			field, has := f.Field(id)
			if !has {
				lacking = append(lacking, id)
			}

			for _, value := range r.When[id] {
				offered := slices.ContainsFunc(field.Options, func(o form.Option) bool { return o.Value == value })
				if len(field.Options) > 0 && value != Any && !offered {
					lacking = append(lacking, id+"="+value)
				}
			}
		}
	}
	return lacking
}

// option is what the answers say by some readings, "" for nothing.
func (a *formAnswers) option(readings []Reading) string {
	if len(a.given) == 0 || !a.asks(readings) { // without answers, the form need not be compiled
		return ""
	}
	first, _ := find(readings, a.holds)
	return first.Option
}

func (a *formAnswers) holds(r Reading) bool {
	for id, wanted := range r.When {
		isWanted := func(value string) bool { return slices.Contains(wanted, value) || slices.Contains(wanted, Any) }
		if !slices.ContainsFunc(a.values(id), isWanted) {
			return false
		}
	}
	return len(r.When) > 0 || a.complete()
}
