package form

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

// Decode reads a posted page: one value a field, under the field's id. A date may also come in three parts, under the
// id followed by "-day", "-month" and "-year". Ticks are several values, or one with commas. The entry of a list is
// its name or code. Rows are numbered anew without the empty ones, and without those whose [DropRow] is ticked.
//
// Values are cleaned by package input. An empty answer is left out, and so is one whose question is not shown. The
// answers are always given back, a malformed one as the text that was typed; they may be kept only when there is no
// problem.
func (f *Form) Decode(values url.Values) (answers []byte, problems []Problem) {
	out := f.read(values)
	tree := out.tree()
	answers = encode(tree)
	problems, err := f.check(tree, out)
	if err != nil || len(problems) == 0 && len(answers) > MaxAnswers {
		problems = []Problem{{Message: tooLarge}}
	}
	return answers, problems
}

func (f *Form) read(values url.Values) members {
	out := members{}
	for _, field := range f.fields {
		v, fixed := f.fixed[field.ID]
		switch {
		case !field.appliesTo(out):
			continue
		case field.copies(out):
			v = out[field.copy.from]
		case !fixed:
			v = f.given(field, values, out)
		}
		if v != nil && (v != false || len(field.groups) == 0 && !f.isRow) {
			out[field.ID] = v
		}
	}
	return out
}

// read returns the typed value of the field, the text where it is malformed, nil where it is empty.
func (f Field) read(values url.Values) any {
	text := input.Line(values.Get(f.ID))
	switch f.Kind {
	case Text:
		text = f.fitted(text)
	case TextArea:
		text = input.Text(values.Get(f.ID))
	case Choice:
		text = f.option(text)
	case Boolean:
		return ticked(text)
	case Ticks:
		return f.readTicks(values[f.ID])
	case Rows:
		return f.readRows(values)
	case Listed:
		text = cmp.Or(input.Line(values.Get(f.ID+Picked)), text)
		if e, ok := f.Entries().Resolve(text); ok {
			return entry{e.Code, e.Name.VI}
		}
	case Time:
		text = timeOfDay(text)
	case Integer:
		if n, ok := input.Whole(text); ok {
			return json.Number(strconv.FormatInt(n, 10))
		}
		if n, ok := input.Money(text); ok && strings.Contains(f.Label.VI, "(đồng") {
			return json.Number(strconv.FormatUint(n, 10))
		}
	case Number:
		if n, ok := decimal(input.Plain(text)); ok {
			return n
		}
	case Date:
		text = f.readDate(values, text)
	}
	if text == "" {
		return nil
	}
	return text
}

func ticked(text string) bool { return text == "true" || text == "on" || text == "1" }

// readTicks returns the ticks in the order of the options, and behind them what is no option.
func (f Field) readTicks(values []string) any {
	given := map[string]bool{}
	for tick := range strings.SplitSeq(strings.Join(values, ","), ",") {
		given[input.Line(tick)] = true
	}
	delete(given, "")
	var out ticks
	for _, o := range f.Options {
		if given[o.Value] {
			out = append(out, o.Value)
			delete(given, o.Value)
		}
	}
	if len(given) > 0 {
		out = append(out, slices.Min(slices.Collect(maps.Keys(given))))
	}
	if len(out) == 0 {
		return nil
	}
	return out
}

var (
	typedTime = lazy.Regexp(`^(?:(\d\d?) ?[:.hg] ?(\d\d?)|(\d\d)(\d\d)|(\d\d?) ?[hg]) ?p?$`)
	keptTime  = lazy.Regexp(`^([01][0-9]|2[0-3]):[0-5][0-9]$`)
)

// timeOfDay brings 7:05, 7h05, 0705, "7 giờ 5 phút" and 7h to hh:mm. Anything else stays as typed.
func timeOfDay(text string) string {
	m := typedTime().FindStringSubmatch(plainTime.Replace(strings.ToLower(input.Plain(text))))
	if m == nil {
		return text
	}
	if t := fmt.Sprintf("%02s:%02s", m[1]+m[3]+m[5], m[2]+m[4]); keptTime().MatchString(t) {
		return t
	}
	return text
}

var plainTime = strings.NewReplacer("giờ", "h", "gio", "h", "phút", "p", "phut", "p")

// The ways to write a number with at most two decimals: the last comma or point before one or two digits sets off the
// decimals; before three digits a point only groups them, and a comma would be either, so that it is none of these.
var (
	vietnamese = lazy.Regexp(`^(-?)([0-9]+|[1-9][0-9]{0,2}(?:[. ][0-9]{3})+)(?:,([0-9]{1,2}))?$`)
	pointed    = lazy.Regexp(`^(-?)([0-9]+|[1-9][0-9]{0,2}(?:[, ][0-9]{3})+)\.([0-9]{1,2})$`)
)

// decimal reads 1.250,5 and 1,250.5 as 1250.5, in canonical form.
func decimal(s string) (json.Number, bool) {
	m := vietnamese().FindStringSubmatch(s)
	if m == nil {
		m = pointed().FindStringSubmatch(s)
	}
	if m == nil {
		return "", false
	}
	units := strings.TrimLeft(strings.NewReplacer(".", "", ",", "", " ", "").Replace(m[2]), "0")
	n := cmp.Or(units, "0")
	if d := strings.TrimRight(m[3], "0"); d != "" {
		n += "." + d
	}
	if n != "0" {
		n = m[1] + n
	}
	return json.Number(n), canonical().MatchString(n)
}

// fitted returns the spelling of a code or number that the field's pattern takes, or else the text as it is. Only
// identity and telephone numbers lose their marks: 12.5 must not become 125.
func (f Field) fitted(text string) string {
	if f.Pattern == "" {
		return text
	}
	spellings := []string{text, input.Plain(text), input.Code(text)}
	if n := directory.NormalIdentity(text); directory.ValidIdentity(n) {
		spellings = append(spellings, n)
	}
	if n := directory.NormalPhone(text); directory.ValidPhone(n) {
		spellings = append(spellings, n)
	}
	pattern := regexp.MustCompile(f.Pattern) // Compile has checked it
	return spellings[max(0, slices.IndexFunc(spellings, pattern.MatchString))]
}

// option returns the value of the option that a cleaned text stands for, or else the text. The form's own spelling of
// a value need not be clean.
func (f Field) option(text string) string {
	for _, o := range f.Options {
		if input.Line(o.Value) == text {
			return o.Value
		}
	}
	return text
}

// readDate brings a date or its three parts to yyyy-mm-dd, and a partial one to yyyy-mm or yyyy. Anything else stays
// as typed.
func (f Field) readDate(values url.Values, text string) string {
	if text == "" {
		var parts []string
		for _, p := range []string{"-day", "-month", "-year"} {
			parts = append(parts, input.Line(values.Get(f.ID+p)))
		}
		text = strings.TrimPrefix(strings.Join(parts, "/"), "//")
	}
	if date, ok := input.Date(text); ok {
		return date
	}
	if date, ok := input.PartialDate(text); ok && f.YearAlone {
		return date
	}
	return text
}

// Values is the opposite of Decode: what each field's input shows, by id. A boolean is "true" or absent, decimals
// follow a comma, ticks have commas between them, and the entry of a list is its name. A table has no value of its
// own: its cells have. Answers that cannot be read give nothing.
func (f *Form) Values(answers []byte) map[string]string {
	out, known := map[string]string{}, f.members(answers)
	for _, field := range f.fields {
		putValues(out, field.ID, known[field.ID])
	}
	return out
}

func putValues(out map[string]string, id string, value any) {
	switch v := value.(type) {
	case string:
		out[id] = v
	case json.Number:
		out[id] = strings.Replace(v.String(), ".", ",", 1)
	case bool:
		if v {
			out[id] = "true"
		}
	case ticks:
		out[id] = strings.Join(v, ",")
	case entry:
		out[id] = v.Name
	case rows:
		for i, row := range v {
			for cell, value := range row {
				putValues(out, cellID(id, i+1, cell), value)
			}
		}
	}
}
