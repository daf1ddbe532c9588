package form

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// hint is x-hint. It carries the rules because release 0.1 ignores unknown members here and refuses a form with
// an unknown keyword: its nodes could take no dossier of the procedure.
type hint struct {
	directory.Text
	Rules *rules `json:"rules"`
	stray bool   // it has another member
}

// UnmarshalJSON notes a member that means nothing.
func (h *hint) UnmarshalJSON(b []byte) error {
	type members hint
	h.stray = strict(b, []string{"vi", "en", "rules"}, new(struct{})) != nil
	return json.Unmarshal(b, (*members)(h))
}

// rules tie an answer to the day or to other answers. The package comment describes them.
type rules struct {
	NotBefore    []string   `json:"notBefore"`
	NotAfter     []string   `json:"notAfter"`
	YearAlone    bool       `json:"yearAlone"`
	RequiredWhen *Condition `json:"requiredWhen"`
	OnlyWhen     *Condition `json:"onlyWhen"`
}

// UnmarshalJSON refuses an unknown rule.
func (r *rules) UnmarshalJSON(b []byte) error {
	type members rules
	return strict(b, []string{"notBefore", "notAfter", "yearAlone", "requiredWhen", "onlyWhen"}, (*members)(r))
}

// today stands among bounds for the day on which the form is filled in.
const today = "today"

func (r rules) conditions() []*Condition {
	return slices.DeleteFunc([]*Condition{r.RequiredWhen, r.OnlyWhen}, func(c *Condition) bool { return c == nil })
}

// birthOrDeath are the ids under which forms that were published without rules ask for these dates.
var birthOrDeath = lazy.Regexp(`(^|_)(born|died|deceased_on)$`)

// The id and the folded label of a birth.
var (
	birthID    = lazy.Regexp(`(^|_)born$`)
	birthLabel = lazy.Regexp(`^ngay (thang nam )?sinh\b`)
)

// asksBirth tells whether a field is a date of birth.
func (r rawField) asksBirth(id string) bool {
	label := normalize.Fold(r.Label.VI)
	named := birthLabel().MatchString(label) && !strings.Contains(label, "sinh hoat") // which is a meeting
	return r.Format == "date" && (named || birthID().MatchString(id) || r.Autocomplete == "bday")
}

// rules are those that the field states. A birth or death that states none is bounded by today. Such a birth may be
// partial, unless it is that of a child: the register gives a child a whole date.
func (r rawField) rules(id string) rules {
	switch {
	case r.Hint.Rules != nil:
		return *r.Hint.Rules
	case r.asksBirth(id):
		return rules{NotAfter: []string{today}, YearAlone: !strings.HasPrefix(id, "child_")}
	case r.Format == "date" && birthOrDeath().MatchString(id):
		return rules{NotAfter: []string{today}}
	}
	return rules{}
}

// Bounds are "today" and the ids of the dates that a date or year may not be before, and not after. In a row they
// begin at the row.
func (f Field) Bounds() (notBefore, notAfter []string) { return f.rules.NotBefore, f.rules.NotAfter }

// dated tells whether the answer is a date or a year.
func (f Field) dated() bool {
	return f.Kind == Date || f.Plain && f.Minimum >= 1000 && f.Maximum <= 9999
}

// settleRules gives the rules of a field the whole ids of the fields that they name, lints them, and words them.
func (f *Form) settleRules(field *Field) error {
	r := &field.rules
	r.NotBefore, r.NotAfter = f.nearAll(*field, r.NotBefore), f.nearAll(*field, r.NotAfter)
	for _, c := range r.conditions() {
		c.Field = f.near(*field, c.Field)
	}
	if err := errors.Join(f.lintBounds(*field), f.lintConditions(*field)); err != nil {
		return err
	}
	field.YearAlone, field.When = r.YearAlone, f.whenToAnswer(*r)
	if r.OnlyWhen != nil || f.isRow || slices.ContainsFunc(field.groups, func(g group) bool { return !g.required }) {
		field.Radio = false // nobody can take back the choice of a radio button
	}
	return nil
}

// near is the whole id of what a field calls by a name: in its own group if that has it, else further out.
func (f *Form) near(from Field, name string) string {
	for _, g := range slices.Backward(from.groups) {
		if _, ok := f.Field(g.id + "." + name); ok {
			return g.id + "." + name
		}
	}
	return name
}

func (f *Form) nearAll(from Field, names []string) (ids []string) {
	for _, name := range names {
		ids = append(ids, f.near(from, name))
	}
	return ids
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

func (f *Form) lintConditions(field Field) error {
	for _, c := range field.rules.conditions() {
		if field.Required {
			return errors.New("it has a condition, so it cannot be required")
		}
		if _, err := f.decider(field, *c); err != nil {
			return err
		}
	}
	if need, only := field.rules.RequiredWhen, field.rules.OnlyWhen; need != nil && only != nil && !need.implies(*only) {
		return errors.New("requiredWhen may hold where onlyWhen does not")
	}
	return nil
}

// Lint checks a form that is about to be published. Beyond [Compile], which must read all that was ever published, it
// refuses unknown members of x-hint: a misplaced rule would not be enforced.
func Lint(schema []byte) error {
	if _, err := Compile(schema); err != nil {
		return err
	}
	var raw rawForm
	err := json.Unmarshal(schema, &raw)
	if err == nil {
		_, err = (&compiler{blocks: raw.Defs, exact: true}).form(raw.rawObject, scope{})
	}
	if err != nil {
		return fmt.Errorf("form: %w", err)
	}
	return nil
}
