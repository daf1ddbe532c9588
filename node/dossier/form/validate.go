package form

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"motcua/directory"
)

// Validate checks answers, whoever made them, and returns the problems in the order of the fields; none means they may
// be kept. The error wraps [ErrAnswers] and means that they are not answers at all.
func (f *Form) Validate(answers []byte) ([]Problem, error) {
	tree, err := parse(answers)
	if err != nil {
		return nil, err
	}
	all := members{}
	if !all.take(f.parts, "", tree) {
		return nil, fmt.Errorf("%w: an object or list stands where the form asks for none", ErrAnswers)
	}
	return f.check(tree, all)
}

// faults are what the schema has found, by id.
type faults map[string]jsonschema.ErrorKind

// check checks each answer by the schema, then the rules between them.
func (f *Form) check(tree map[string]any, answers members) ([]Problem, error) {
	found := faults{}
	if err := f.schema.Validate(tree); err != nil {
		var ve *jsonschema.ValidationError
		if !errors.As(err, &ve) {
			return nil, fmt.Errorf("%w: %w", ErrAnswers, err)
		}
		collect(ve, found)
	}
	out := append(f.problems(answers, found), f.holderProblems(answers)...)
	for id, fault := range found {
		group, _ := f.Field(id)
		_, missing := fault.(*kind.Required)
		if group.Kind != Group || !missing {
			return append(out, Problem{Message: unknownAnswer}), nil
		}
	}
	return out, nil
}

// problems takes the faults of the form's fields out of found, and words them with all others.
func (f *Form) problems(answers members, found faults) (out []Problem) {
	wrong := map[string]directory.Text{}
	for _, field := range f.fields {
		if p, bad := f.problem(field, answers, found.take(field)); bad {
			wrong[field.ID] = p
		}
	}
	ruleCheck{f, answers, wrong}.run()
	f.blameOriginals(answers, wrong)
	for _, field := range f.fields {
		cells := f.rowProblems(field, answers, found)
		if f.isFixed(field.ID) {
			continue
		}
		if p, bad := wrong[field.ID]; bad {
			out = append(out, Problem{Field: field.ID, Message: p})
		}
		out = append(out, cells...)
	}
	return out
}

// collect keeps one fault a field: the first that names it.
func collect(e *jsonschema.ValidationError, found faults) {
	at := idAt(e.InstanceLocation)
	note := func(ids ...string) {
		for _, id := range ids {
			if id = strings.Trim(at+"."+id, "."); found[id] == nil {
				found[id] = e.ErrorKind
			}
		}
	}
	switch k := e.ErrorKind.(type) {
	case *kind.Required:
		note(k.Missing...)
	case *kind.AdditionalProperties:
		note(k.Properties...)
	case *kind.Schema, *kind.Group, *kind.Reference:
		for _, c := range e.Causes {
			collect(c, found)
		}
	default:
		note("")
	}
}

// idAt is the id of a place in the answers. Rows count from 1.
func idAt(location []string) string {
	parts := slices.Clone(location)
	for i, part := range parts {
		if n, err := strconv.Atoi(part); err == nil {
			parts[i] = strconv.Itoa(n + 1)
		}
	}
	return strings.Join(parts, ".")
}

// take removes the fault of a field and returns it. A wrong tick is a fault of its question.
func (found faults) take(f Field) jsonschema.ErrorKind {
	fault := found[f.ID]
	delete(found, f.ID)
	if f.Kind != Ticks {
		return fault
	}
	for id, k := range found {
		if under(id, f.ID) {
			fault = k
			delete(found, id)
		}
	}
	return fault
}

// problem words the fault of one field. Beyond the schema, an answer that is there is not blank, and a date has a year
// that people write.
func (f *Form) problem(q Field, answers members, fault jsonschema.ErrorKind) (directory.Text, bool) {
	value := answers[q.ID]
	if i := slices.IndexFunc(q.applies, func(c Condition) bool { return !c.holds(answers) }); i >= 0 {
		if !answered(value) {
			return directory.Text{}, false
		}
		when := f.say(q.applies[i])
		return phrase("Để trống “%s”, trừ khi %s", "Leave “%s” empty unless %s", q.FullLabel(), when), true
	}
	text, isText := value.(string)
	blank := !answered(value) || isText && strings.TrimSpace(text) == ""
	_, missing := fault.(*kind.Required)
	_, few := fault.(*kind.MinItems)
	switch {
	case q.Kind == Boolean && fault != nil, missing, few, blank && (q.neededIn(answers) || isText):
		return missingAnswer(q), true
	case q.YearAlone && partlyCivil(text):
		return directory.Text{}, false
	case q.Kind == Listed && value != nil && !q.isListed(value):
		return q.notListed(value), true
	case fault != nil:
		return malformed(q, fault), true
	case isText && (!utf8.ValidString(text) || strings.ContainsFunc(text, unprintable)),
		q.Kind == Date && isText && !civilYear(text), q.Kind == Time && isText && !keptTime().MatchString(text):
		return malformed(q, nil), true
	}
	return q.notOne(value)
}

// neededIn tells whether a field that applies must be answered. A group that is not required may be left out whole.
func (f Field) neededIn(answers members) bool {
	return f.Required && !slices.ContainsFunc(f.groups, func(g group) bool { return !g.required && !answers.begun(g.id) })
}

func partlyCivil(date string) bool {
	return civilYear(date) || civilYear(date+"-01") || civilYear(date+"-01-01")
}

func unprintable(r rune) bool { return unicode.IsControl(r) && r != '\n' }

func civilYear(date string) bool {
	t, err := time.Parse(time.DateOnly, date)
	return err == nil && t.Year() >= 1900 && t.Year() <= 2200
}
