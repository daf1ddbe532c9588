package form

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/fold"
)

// hint is x-hint. It carries the rules because the first release ignores unknown members here and refuses a form with
// an unknown keyword: its nodes could take no dossier of the procedure.
type hint struct {
	directory.Text
	Rules *rules `json:"rules"`
}

// rules tie an answer to the day or to other answers. The package comment describes them.
type rules struct {
	NotBefore    []string   `json:"notBefore"`
	NotAfter     []string   `json:"notAfter"`
	YearAlone    bool       `json:"yearAlone"`
	RequiredWhen *condition `json:"requiredWhen"`
	OnlyWhen     *condition `json:"onlyWhen"`
}

// UnmarshalJSON refuses an unknown rule.
func (r *rules) UnmarshalJSON(b []byte) error {
	type members rules
	return strict(b, []string{"notBefore", "notAfter", "yearAlone", "requiredWhen", "onlyWhen"}, (*members)(r))
}

// today stands among bounds for the day on which the form is filled in.
const today = "today"

// condition holds when a field has one of some options. Without options, it holds when the field is answered or
// ticked.
type condition struct {
	Field string   `json:"field"`
	Is    []string `json:"is"`
}

// UnmarshalJSON refuses an unknown member.
func (c *condition) UnmarshalJSON(b []byte) error {
	type members condition
	return strict(b, []string{"field", "is"}, (*members)(c))
}

func (c condition) holds(answers map[string]any) bool {
	if len(c.Is) == 0 {
		return answered(answers[c.Field])
	}
	option, _ := answers[c.Field].(string)
	return slices.Contains(c.Is, option)
}

func answered(value any) bool { return value != nil && value != false }

func (r rules) conditions() []*condition {
	return slices.DeleteFunc([]*condition{r.RequiredWhen, r.OnlyWhen}, func(c *condition) bool { return c == nil })
}

// birthOrDeath are the ids under which forms that were published without rules ask for these dates.
var birthOrDeath = regexp.MustCompile(`(^|_)(born|died|deceased_on)$`)

// The id and the folded label of a birth.
var (
	birthID    = regexp.MustCompile(`(^|_)born$`)
	birthLabel = regexp.MustCompile(`^ngay (thang nam )?sinh\b`)
)

// asksBirth tells whether a field is a date of birth.
func (r rawField) asksBirth(id string) bool {
	label := fold.Fold(r.Label.VI)
	named := birthLabel.MatchString(label) && !strings.Contains(label, "sinh hoat") // which is a meeting
	return r.Format == "date" && (named || birthID.MatchString(id) || r.Autocomplete == "bday")
}

// rules are those that the field states. A birth or death that states none is bounded by today. Such a birth may be
// partial, unless it is that of a child: the register gives a child a whole date.
func (r rawField) rules(id string) rules {
	switch {
	case r.Hint.Rules != nil:
		return *r.Hint.Rules
	case r.asksBirth(id):
		return rules{NotAfter: []string{today}, YearAlone: !strings.HasPrefix(id, "child_")}
	case r.Format == "date" && birthOrDeath.MatchString(id):
		return rules{NotAfter: []string{today}}
	}
	return rules{}
}

// dated tells whether the answer is a date or a year.
func (f Field) dated() bool {
	return f.Kind == Date || f.Plain && f.Minimum >= 1000 && f.Maximum <= 9999
}

// settleRules lints the rules of all fields, which must be in order, and words their conditions.
func (f *Form) settleRules() error {
	for i := range f.fields {
		field := &f.fields[i]
		if err := errors.Join(f.lintBounds(*field), lintConditions(*field, f.fields[:i])); err != nil {
			return fmt.Errorf("form: field %q: %w", field.ID, err)
		}
		field.YearAlone, field.When = field.rules.YearAlone, f.whenToAnswer(field.rules)
		if field.rules.OnlyWhen != nil {
			field.Radio = false // nobody can take back the choice of a radio button
		}
	}
	return nil
}

func (f *Form) lintBounds(field Field) error {
	bounds := slices.Concat(field.rules.NotBefore, field.rules.NotAfter)
	switch {
	case field.rules.YearAlone && field.Kind != Date:
		return errors.New("yearAlone suits only a date")
	case len(bounds) > 0 && !field.dated():
		return errors.New("only a date or year takes notBefore, notAfter")
	}
	for _, id := range bounds {
		other, exists := f.Field(id)
		if id == today && exists {
			return errors.New(`"today" is also a field; rename it`)
		}
		if id != today && (id == field.ID || !other.dated()) {
			return fmt.Errorf(`%q is not "today" or another date`, id)
		}
	}
	return nil
}

// lintConditions lets a field depend on earlier ones alone: people fill in a form from the top, and no circle can
// form.
func lintConditions(field Field, earlier []Field) error {
	for _, c := range field.rules.conditions() {
		i := slices.IndexFunc(earlier, func(f Field) bool { return f.ID == c.Field })
		switch {
		case field.Required:
			return errors.New("it has a condition, so it cannot be required")
		case i < 0:
			return fmt.Errorf("%q is no field before this one", c.Field)
		}
		for _, value := range c.Is {
			if !slices.ContainsFunc(earlier[i].Options, func(o Option) bool { return o.Value == value }) {
				return fmt.Errorf("%q is no option of %q", value, c.Field)
			}
		}
	}
	if need, only := field.rules.RequiredWhen, field.rules.OnlyWhen; need != nil && only != nil && !need.implies(*only) {
		return errors.New("requiredWhen may hold where onlyWhen does not")
	}
	return nil
}

func (c condition) implies(d condition) bool {
	outside := func(option string) bool { return !slices.Contains(d.Is, option) }
	return c.Field == d.Field && (len(d.Is) == 0 || len(c.Is) > 0 && !slices.ContainsFunc(c.Is, outside))
}

// DependsOn tells whether the answer to another field decides if this one must or may be answered.
func (f Field) DependsOn(id string) bool {
	return slices.ContainsFunc(f.rules.conditions(), func(c *condition) bool { return c.Field == id })
}

// Lint checks a form that is about to be published. Beyond [Compile], which must read all that was ever published, it
// refuses unknown members of x-hint: a misplaced rule would not be enforced.
func Lint(schema []byte) error {
	f, err := Compile(schema)
	if err != nil {
		return err
	}
	var raw struct {
		Properties map[string]map[string]json.RawMessage `json:"properties"`
	}
	if err := json.Unmarshal(schema, &raw); err != nil {
		return fmt.Errorf("form: %w", err)
	}
	for _, field := range f.fields {
		if b := raw.Properties[field.ID]["x-hint"]; b != nil && strict(b, []string{"vi", "en", "rules"}, &hint{}) != nil {
			return fmt.Errorf("form: field %q: x-hint takes only vi, en and rules", field.ID)
		}
	}
	return nil
}
