package form

import (
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"motcua/directory"
)

// Problem is one thing to mend, in the words of the page. Field is the id of the field, empty for the form as a whole.
type Problem struct {
	Field   string
	Message directory.Text
	Clash   bool `json:"-"` // another window has saved another answer
}

// Validate checks answers, whoever made them, and returns the problems in the order of the fields; none means they may
// be kept. The error wraps [ErrAnswers] and means that they are not answers at all.
func (f *Form) Validate(answers []byte) ([]Problem, error) {
	members, err := parse(answers)
	if err != nil {
		return nil, err
	}
	return f.check(members)
}

// check checks each answer by the schema, then the rules between them.
func (f *Form) check(members map[string]any) ([]Problem, error) {
	found := map[string]jsonschema.ErrorKind{}
	if err := f.schema.Validate(members); err != nil {
		var ve *jsonschema.ValidationError
		if !errors.As(err, &ve) {
			return nil, fmt.Errorf("%w: %w", ErrAnswers, err)
		}
		collect(ve, found)
	}
	wrong := map[string]directory.Text{}
	for _, field := range f.fields {
		if p, bad := field.problem(members[field.ID], found[field.ID]); bad {
			wrong[field.ID] = p
		}
		delete(found, field.ID)
	}
	ruleCheck{f, members, wrong}.run()
	var out []Problem
	for _, field := range f.fields {
		if p, bad := wrong[field.ID]; bad && !f.isFixed(field.ID) {
			out = append(out, Problem{Field: field.ID, Message: p})
		}
	}
	if len(found) > 0 {
		out = append(out, Problem{Message: unknownAnswer})
	}
	return out, nil
}

// collect keeps one fault a field: the first leaf that names it.
func collect(e *jsonschema.ValidationError, found map[string]jsonschema.ErrorKind) {
	note := func(id string, k jsonschema.ErrorKind) {
		if _, ok := found[id]; !ok {
			found[id] = k
		}
	}
	if len(e.InstanceLocation) > 0 {
		note(e.InstanceLocation[0], e.ErrorKind)
		return
	}
	switch k := e.ErrorKind.(type) {
	case *kind.Required:
		for _, id := range k.Missing {
			note(id, k)
		}
	case *kind.AdditionalProperties:
		for _, id := range k.Properties {
			note(id, k)
		}
	default:
		if len(e.Causes) == 0 {
			note("", k)
		}
	}
	for _, c := range e.Causes {
		collect(c, found)
	}
}

// problem words the fault of one field. Beyond the schema, an answer that is there is not blank, and a date has a year
// that people write.
func (f Field) problem(value any, fault jsonschema.ErrorKind) (directory.Text, bool) {
	text, isText := value.(string)
	blank := value == nil || isText && strings.TrimSpace(text) == ""
	_, missing := fault.(*kind.Required)
	switch {
	case f.Kind == Boolean && (fault != nil || f.Required && value != true):
		return mustTick(f.Label), true
	case missing, blank && (f.Required || value != nil):
		return missingAnswer(f), true
	case f.YearAlone && (civilYear(text+"-01") || civilYear(text+"-01-01")):
		return directory.Text{}, false
	case fault != nil:
		return malformed(f, fault), true
	case isText && (!utf8.ValidString(text) || strings.ContainsFunc(text, unprintable)):
		return malformed(f, nil), true
	case f.Kind == Date && isText && !civilYear(text):
		return malformed(f, nil), true
	}
	return directory.Text{}, false
}

func unprintable(r rune) bool { return unicode.IsControl(r) && r != '\n' }

func civilYear(date string) bool {
	t, err := time.Parse(time.DateOnly, date)
	return err == nil && t.Year() >= 1900 && t.Year() <= 2200
}
