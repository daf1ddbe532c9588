package form

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/base/codelist"
)

type rawField struct {
	rawObject
	Type         string            `json:"type"`
	Title        string            `json:"title"`
	MinLength    *int              `json:"minLength"`
	MaxLength    *int              `json:"maxLength"`
	Minimum      *int64            `json:"minimum"`
	Maximum      *int64            `json:"maximum"`
	Pattern      string            `json:"pattern"`
	Format       string            `json:"format"`
	Enum         []string          `json:"enum"`
	OneOf        []json.RawMessage `json:"oneOf"`
	MultipleOf   json.Number       `json:"multipleOf"`
	Const        *bool             `json:"const"`
	Label        directory.Text    `json:"x-label"`
	Hint         hint              `json:"x-hint"`
	Error        directory.Text    `json:"x-error"`
	Section      directory.Text    `json:"x-section"`
	Order        int               `json:"x-order"`
	Widget       string            `json:"x-widget"`
	Autocomplete string            `json:"x-autocomplete"`
	InputMode    string            `json:"x-inputmode"`
	Plain        bool              `json:"x-plain"`
	Items        json.RawMessage   `json:"items"`
	Unique       bool              `json:"uniqueItems"`
	MinItems     int               `json:"minItems"`
	MaxItems     int               `json:"maxItems"`
	Examples     []any             `json:"examples"`
	List         string            `json:"x-list"`
	Line         directory.Text    `json:"x-line"`
	When         *when             `json:"x-when"`
	Same         *same             `json:"x-same"`
	Words        bool              `json:"x-words"`
	One          bool              `json:"x-one"`
	About        string            `json:"x-about"`
	Known        string            `json:"x-known"`
	Sensitive    bool              `json:"x-sensitive"`
	Unsure       string            `json:"x-unsure"`
}

var (
	commonKeys = []string{
		"type", "title", "description", "x-label", "x-hint", "x-error", "x-section", "x-order", "x-widget",
		"x-autocomplete", "x-inputmode", "x-when", "x-about", "x-known", "x-unsure", "x-sensitive", "examples",
	}
	objectKeys = append([]string{"properties", "required", "additionalProperties", "x-line", "x-same"}, commonKeys...)
	listedKeys = append([]string{"x-list"}, commonKeys...)
	arrayKeys  = append([]string{"items", "uniqueItems", "minItems", "maxItems"}, commonKeys...)
	stringKeys = append([]string{"minLength", "maxLength", "pattern", "format", "enum", "oneOf", "x-words"},
		commonKeys...)
	integerKeys = append([]string{"minimum", "maximum", "x-plain", "x-words"}, commonKeys...)
	numberKeys  = append([]string{"minimum", "maximum", "multipleOf"}, commonKeys...)
	booleanKeys = append([]string{"const", "x-one"}, commonKeys...)
)

// keysOf are the keywords a property of the type may use.
func keysOf(kind string, listed bool) ([]string, error) {
	switch kind {
	case "string":
		return stringKeys, nil
	case "integer":
		return integerKeys, nil
	case "number":
		return numberKeys, nil
	case "boolean":
		return booleanKeys, nil
	case "array":
		return arrayKeys, nil
	case "object":
		if listed {
			return listedKeys, nil
		}
		return objectKeys, nil
	}
	return nil, fmt.Errorf(`type %q is not supported, want "string", "integer", "number", "boolean", "array" or `+
		`"object"`, kind)
}

// readField reads one property, whose reference is resolved.
func readField(b []byte) (r rawField, err error) {
	var typed struct {
		Type string `json:"type"`
		List string `json:"x-list"`
	}
	if err := json.Unmarshal(b, &typed); err != nil {
		return r, fmt.Errorf("not a JSON object: %w", err)
	}
	keys, err := keysOf(typed.Type, typed.List != "")
	if err != nil {
		return r, err
	}
	if err := strict(b, keys, &r); err != nil {
		return r, err
	}
	r.Label.VI = cmp.Or(r.Label.VI, r.Title)
	return r, r.lintTexts()
}

// token is the form of what goes into an HTML attribute.
var token = lazy.Regexp(`^[a-z0-9 -]{0,60}$`)

func (r rawField) lintTexts() error {
	if r.Label.VI == "" {
		return errors.New("no Vietnamese label: give x-label or title")
	}
	for _, t := range []directory.Text{r.Label, r.Hint.Text, r.Error, r.Section, r.Line, {VI: r.Unsure}} {
		if len(t.VI) > maxLabel || len(t.EN) > maxLabel || (t.VI == "" && t.EN != "") {
			return fmt.Errorf("a text is over %d bytes or has no Vietnamese", maxLabel)
		}
	}
	if !token().MatchString(r.Autocomplete) || !token().MatchString(r.InputMode) {
		return errors.New("x-autocomplete and x-inputmode take the tokens of HTML")
	}
	return nil
}

// settle fills in what depends on the kind of a single question.
func (r rawField) settle(f *Field) error {
	if f.InWords = r.Words; r.Words && r.Type == "string" && r.Format == "" {
		return errors.New("x-words suits only a date or an integer")
	}
	switch {
	case r.List != "":
		return r.settleListed(f)
	case r.Type == "array":
		return r.settleTicks(f)
	case r.Type == "integer":
		return r.settleInteger(f)
	case r.Type == "number":
		return r.settleNumber(f)
	case r.Type == "boolean":
		return r.settleBoolean(f)
	case r.Enum != nil || r.OneOf != nil:
		return r.settleChoice(f)
	case r.Format != "":
		return r.settleDate(f)
	case r.Widget == "time":
		return r.settleTime(f)
	}
	return r.settleText(f)
}

func (r rawField) settleListed(f *Field) error {
	f.Kind, f.List = Listed, r.List
	if _, ok := codelist.Named(r.List); !ok {
		return fmt.Errorf("x-list %q is not known, want one of %s", r.List, strings.Join(codelist.Names(), ", "))
	}
	if r.Widget != "" {
		return fmt.Errorf("x-widget %q does not suit a list", r.Widget)
	}
	return nil
}

func (r rawField) settleTicks(f *Field) error {
	var items rawField
	if err := strict(r.Items, []string{"type", "enum", "oneOf"}, &items); err != nil {
		return fmt.Errorf("items: %w", err)
	}
	if err := items.settleChoice(f); err != nil {
		return fmt.Errorf("items: %w", err)
	}
	f.Kind, f.Radio = Ticks, false
	if !r.Unique || r.MinItems != 0 || r.MaxItems != 0 || r.Widget != "" || items.Type != "" && items.Type != "string" {
		return errors.New("ticks are strings with uniqueItems true, and take no minItems, maxItems or widget")
	}
	if slices.ContainsFunc(f.Options, func(o Option) bool { return !fieldID().MatchString(o.Value) }) {
		return errors.New("the const of a tick is malformed, want a-z, 0-9 and _, at most 40")
	}
	return nil
}

func (r rawField) settleTime(f *Field) error {
	f.Kind = Time
	if f.Hint.VI == "" {
		f.Hint = timeHint
	}
	if r.MinLength != nil || r.MaxLength != nil || r.Pattern != "" {
		return errors.New("a time takes no length or pattern")
	}
	return nil
}

func (r rawField) settleInteger(f *Field) error {
	f.Kind, f.Plain = Integer, r.Plain
	if f.Hint.VI == "" && !f.Plain {
		f.Hint = wholeHint
	}
	return r.settleBounds(f)
}

func (r rawField) settleNumber(f *Field) error {
	f.Kind = Number
	switch r.MultipleOf {
	case "0.1":
		f.Decimals = 1
	case "0.01":
		f.Decimals = 2 // three would make 1.250 either of two numbers
	default:
		return fmt.Errorf("multipleOf of a number is %q, want 0.1 or 0.01", r.MultipleOf)
	}
	if f.Hint.VI == "" {
		f.Hint = decimalHint
	}
	if f.InputMode == "" {
		f.InputMode = "decimal"
	}
	return r.settleBounds(f)
}

func (r rawField) settleBounds(f *Field) error {
	if r.Minimum == nil || r.Maximum == nil || *r.Minimum > *r.Maximum || *r.Minimum < -maxNumber ||
		*r.Maximum > maxNumber {
		return errors.New("an integer or number needs minimum and maximum, whole, in order and in reach")
	}
	if r.Widget != "" {
		return fmt.Errorf("x-widget %q does not suit an integer or number", r.Widget)
	}
	f.Minimum, f.Maximum = *r.Minimum, *r.Maximum
	return nil
}

func (r rawField) settleBoolean(f *Field) error {
	f.Kind, f.one = Boolean, r.One
	f.Required = r.Const != nil
	if f.Required && !*r.Const {
		return errors.New("const of a boolean must be true")
	}
	if r.Widget != "" {
		return fmt.Errorf("x-widget %q does not suit a boolean", r.Widget)
	}
	return nil
}

func (r rawField) settleDate(f *Field) error {
	f.Kind = Date
	if r.Format != "date" {
		return fmt.Errorf(`format %q is not supported, want "date"`, r.Format)
	}
	if r.MinLength != nil || r.MaxLength != nil || r.Pattern != "" || r.Widget != "" {
		return errors.New("a date takes no length, pattern or widget")
	}
	return nil
}

func (r rawField) settleText(f *Field) error {
	f.Kind = Text
	switch r.Widget {
	case "":
	case "textarea":
		f.Kind = TextArea
	default:
		return fmt.Errorf("x-widget %q does not suit a text", r.Widget)
	}
	if r.MaxLength == nil || *r.MaxLength < 1 || *r.MaxLength > MaxText {
		return fmt.Errorf("a text needs maxLength, 1 to %d", MaxText)
	}
	f.MaxLength = *r.MaxLength
	if r.MinLength != nil {
		f.MinLength = *r.MinLength
	}
	if f.MinLength < 0 || f.MinLength > f.MaxLength {
		return errors.New("minLength is below 0 or above maxLength")
	}
	return lintPattern(r.Pattern)
}

func lintPattern(p string) error {
	if p == "" {
		return nil
	}
	if len(p) > maxPattern || !strings.HasPrefix(p, "^") || !strings.HasSuffix(p, "$") {
		return fmt.Errorf("a pattern is anchored with ^ and $ and has at most %d bytes", maxPattern)
	}
	if _, err := regexp.Compile(p); err != nil {
		return fmt.Errorf("pattern: %w", err)
	}
	return nil
}

// radioUpTo is how many options are shown as radio buttons when the form does not say.
const radioUpTo = 6

func (r rawField) settleChoice(f *Field) error {
	f.Kind = Choice
	if (r.Enum == nil) == (r.OneOf == nil) || r.MinLength != nil || r.MaxLength != nil || r.Pattern != "" ||
		r.Format != "" {
		return errors.New("a choice has either enum or oneOf, and no length, pattern or format")
	}
	for _, v := range r.Enum {
		f.Options = append(f.Options, Option{v, directory.Text{VI: v}})
	}
	for _, b := range r.OneOf {
		o, err := compileOption(b)
		if err != nil {
			return err
		}
		f.Options = append(f.Options, o)
	}
	if len(f.Options) == 0 || len(f.Options) > MaxOptions {
		return fmt.Errorf("%d options, want 1 to %d", len(f.Options), MaxOptions)
	}
	if !slices.Contains([]string{"", "radio", "select"}, r.Widget) {
		return fmt.Errorf("x-widget %q does not suit a choice", r.Widget)
	}
	f.Radio = r.Widget == "radio" || r.Widget == "" && len(f.Options) <= radioUpTo
	return lintOptions(f.Options)
}

func compileOption(b []byte) (Option, error) {
	var o struct {
		Const string         `json:"const"`
		Title string         `json:"title"`
		Label directory.Text `json:"x-label"`
	}
	if err := strict(b, []string{"const", "title", "x-label"}, &o); err != nil {
		return Option{}, fmt.Errorf("option: %w", err)
	}
	if o.Label.VI == "" {
		o.Label.VI = o.Title
	}
	return Option{o.Const, o.Label}, nil
}

func lintOptions(options []Option) error {
	seen := map[string]bool{}
	for _, o := range options {
		if o.Value == "" || o.Label.VI == "" || seen[o.Value] || len(o.Value) > maxLabel ||
			len(o.Label.VI) > maxLabel || len(o.Label.EN) > maxLabel {
			return fmt.Errorf("option %q: empty, repeated, too long, or without a Vietnamese label", o.Value)
		}
		seen[o.Value] = true
	}
	return nil
}
