package form

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/base/sorting"
)

// rawObject is what the form, a group and a row have in common.
type rawObject struct {
	Properties map[string]json.RawMessage `json:"properties"`
	Required   []string                   `json:"required"`
	Additional *bool                      `json:"additionalProperties"`
}

func (r rawObject) lint() error {
	switch {
	case r.Additional == nil || *r.Additional:
		return errors.New("additionalProperties must be false: only what is asked is kept")
	case len(r.Properties) == 0 || len(r.Properties) > MaxFields:
		return fmt.Errorf("%d fields, want 1 to %d", len(r.Properties), MaxFields)
	}
	for _, id := range r.Required {
		if _, ok := r.Properties[id]; !ok {
			return fmt.Errorf("required names %q, which is no field", id)
		}
	}
	return nil
}

// compiler turns the objects of one form into fields.
type compiler struct {
	blocks map[string]json.RawMessage // $defs
	lists  *codelist.Set
	exact  bool // see Lint
	fields int  // so far; blocks that name each other could make any number
}

// scope is where a field stands.
type scope struct {
	groups    []group
	within    directory.Text
	about     string // whose data its group asks for
	depth     int
	inRow     bool
	sensitive bool
}

func (s scope) id(name string) string {
	if len(s.groups) == 0 {
		return name
	}
	return s.groups[len(s.groups)-1].id + "." + name
}

// form compiles the form or a row. Conditions and rules name only what stands in it.
func (c *compiler) form(r rawObject, in scope) (*Form, error) {
	parts, err := c.parts(r, in)
	if err != nil {
		return nil, err
	}
	f := &Form{parts: parts, isRow: in.inRow}
	f.flatten()
	if err := f.settle(f.parts, nil); err != nil {
		return nil, err
	}
	f.flatten()
	return f, nil
}

func (c *compiler) parts(r rawObject, in scope) (parts []Field, err error) {
	if err := r.lint(); err != nil {
		return nil, err
	}
	orders := map[string]int{}
	for _, name := range sorting.Keys(r.Properties) {
		f, order, err := c.field(name, r.Properties[name], slices.Contains(r.Required, name), in)
		if err != nil {
			return nil, fmt.Errorf("field %q: %w", name, err)
		}
		orders[f.ID], parts = order, append(parts, f)
	}
	sorting.SortStableFunc(parts, func(a, b Field) int { return cmp.Compare(orders[a.ID], orders[b.ID]) })
	return parts, nil
}

// field reads one property; it returns the field and its place in the order.
func (c *compiler) field(name string, b []byte, required bool, in scope) (Field, int, error) {
	if !fieldID().MatchString(name) {
		return Field{}, 0, errors.New("malformed id, want a-z, 0-9 and _, at most 40")
	}
	if c.fields++; c.fields > MaxInAll {
		return Field{}, 0, fmt.Errorf("the form has over %d fields", MaxInAll)
	}
	b, block, err := c.resolve(b)
	if err != nil {
		return Field{}, 0, err
	}
	r, err := readField(b)
	if err != nil {
		return Field{}, 0, err
	}
	if c.exact && r.Hint.stray {
		return Field{}, 0, errors.New("x-hint takes only vi, en and rules")
	}
	f := Field{
		ID: in.id(name), Label: r.Label, Within: in.within, Hint: r.Hint.Text, Error: r.Error, Section: r.Section,
		Required: required, Autocomplete: r.Autocomplete, InputMode: r.InputMode, Pattern: r.Pattern, Block: block,
		Unsure: r.Unsure, rules: r.rules(name), groups: in.groups, lists: c.lists,
	}
	if len(r.Examples) > 0 {
		f.Example = example(r.Examples[0])
	}
	in.about, in.sensitive = cmp.Or(r.About, in.about), r.Sensitive || in.sensitive
	f.Sensitive = in.sensitive
	if err := errors.Join(r.settleWhen(&f), r.settleKnown(&f, in.about)); err != nil {
		return Field{}, 0, err
	}
	return f, r.Order, c.settleKind(r, &f, in)
}

func example(v any) string {
	if n, ok := v.(float64); ok {
		return strings.Replace(strconv.FormatFloat(n, 'f', -1, 64), ".", ",", 1)
	}
	return fmt.Sprint(v)
}

// besideRef are the keywords that may stand beside $ref. None of them changes what the schema takes.
var besideRef = []string{
	"$ref", "title", "description", "examples", "x-label", "x-hint", "x-error", "x-section", "x-order", "x-when",
	"x-same", "x-about", "x-known", "x-unsure", "x-words", "x-autocomplete", "x-sensitive",
}

// resolve lays a property over the block that it refers to, if any.
func (c *compiler) resolve(b []byte) (whole []byte, block string, err error) {
	var own, merged map[string]json.RawMessage
	if json.Unmarshal(b, &own) != nil || own["$ref"] == nil {
		return b, "", nil
	}
	var r struct {
		Ref string `json:"$ref"`
	}
	if err := strict(b, besideRef, &r); err != nil {
		return nil, "", fmt.Errorf("beside $ref: %w", err)
	}
	block, local := strings.CutPrefix(r.Ref, directory.BlockRef)
	if !local || !fieldID().MatchString(block) || json.Unmarshal(c.blocks[block], &merged) != nil || merged == nil {
		return nil, "", fmt.Errorf("$ref %.60q names no block of this form's $defs", r.Ref)
	}
	delete(own, "$ref")
	if own["title"] != nil {
		delete(merged, "x-label")
	}
	maps.Copy(merged, own)
	whole, err = json.Marshal(merged)
	return whole, block, err
}

// The people whom a card or account tells of, and what it tells.
var (
	people = []string{"filer", "subject", "woman", "man"}
	facts  = []string{"name", "born", "sex", "identity", "paper", "address", "phone", "email"}
)

func (r rawField) settleKnown(f *Field, about string) error {
	switch {
	case r.About != "" && !slices.Contains(people, r.About):
		return fmt.Errorf("x-about is %.40q, want one of %s", r.About, strings.Join(people, ", "))
	case r.Known != "" && !slices.Contains(facts, r.Known):
		return fmt.Errorf("x-known is %.40q, want one of %s", r.Known, strings.Join(facts, ", "))
	case r.Known != "" && about != "":
		f.Known = about + "." + r.Known
	}
	return nil
}

func (c *compiler) settleKind(r rawField, f *Field, in scope) error {
	var items struct {
		Type string `json:"type"`
	}
	isTable := json.Unmarshal(r.Items, &items) == nil && items.Type == "object"
	if in.depth++; r.One && !in.inRow {
		return errors.New("x-one suits only a box in a row")
	}
	switch {
	case !isTable && (r.Type != "object" || r.List != ""):
		return r.settle(f)
	case in.depth > maxDepth:
		return fmt.Errorf("groups stand more than %d deep", maxDepth)
	case r.Widget != "" || r.Hint.Rules != nil:
		return errors.New("a group or table takes no widget and no rules; x-when gives it a condition")
	case isTable:
		return c.settleTable(r, f, in)
	}
	return c.settleGroup(r, f, in)
}

func (c *compiler) settleGroup(r rawField, f *Field, in scope) (err error) {
	f.Kind, f.line = Group, r.Line
	if r.Same != nil {
		f.copy = &copied{r.Same.As, r.Same.When}
	}
	in.groups = append(slices.Clip(in.groups), group{f.ID, f.Required})
	in.within = joined(" – ", in.within, f.Label)
	if f.OneLine() {
		in.about = "" // a place or paper is known as a whole
	}
	if f.Parts, err = c.parts(r.rawObject, in); err != nil {
		return err
	}
	return f.lintLine()
}

// lintLine makes sure that a group which is shown as one line hides no answer.
func (f Field) lintLine() error {
	if !f.OneLine() {
		return nil
	}
	for _, line := range []string{f.line.VI, f.line.In("en")} {
		if strings.Join(lineOptional().FindAllString(line, -1), "") != line {
			return errors.New("x-line has a bracket that is not closed, or one inside another")
		}
		for _, m := range lineField().FindAllStringSubmatch(line, -1) {
			if part, ok := f.find(f.ID + "." + m[1]); !ok || part.heads() {
				return fmt.Errorf("x-line names %.40q, which is no question of the group", m[1])
			}
		}
		for _, p := range f.Parts {
			if name := p.ID[len(f.ID)+1:]; p.Kind != Boolean && !strings.Contains(line, "{"+name+"}") {
				return fmt.Errorf("x-line leaves out {%s}", name)
			}
		}
	}
	return nil
}

// settle ties parts to the fields that their conditions and rules name. Outer are the conditions of their groups.
func (f *Form) settle(parts []Field, outer []Condition) error {
	for i := range parts {
		p := &parts[i]
		err := f.settleShown(p, outer)
		if err == nil && p.Kind == Group {
			if err = f.settle(p.Parts, p.applies); err != nil {
				return err
			}
			err = f.settleSame(p)
		} else if err == nil {
			err = f.settleRules(p)
		}
		if err != nil {
			return fmt.Errorf("field %q: %w", p.ID, err)
		}
	}
	return nil
}

var otherDetails = directory.Text{VI: "Nội dung khác", EN: "Other details"}

// flatten lists the questions of all groups. The label of an outermost group is the heading of its first question.
func (f *Form) flatten() {
	f.fields = nil
	for i := range f.parts {
		p := &f.parts[i]
		if i > 0 && f.parts[i-1].heads() && !p.heads() && !f.isRow {
			p.Section = cmp.Or(p.Section, otherDetails)
		}
		first := len(f.fields)
		f.fields = appendQuestions(f.fields, *p, nil)
		if f.fields[first].Section = p.Section; p.heads() {
			f.fields[first].Section = p.Label
		}
	}
}

func appendQuestions(out []Field, p Field, shown []Condition) []Field {
	p.Shown = slices.Concat(shown, p.Shown)
	if p.Kind != Group {
		return append(out, p)
	}
	for _, part := range p.Parts {
		out = appendQuestions(out, part, p.Shown)
	}
	return out
}
