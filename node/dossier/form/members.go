package form

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
)

// members are the answers of a form or row by the ids of its fields. A value is a string, json.Number, bool, ticks,
// entry or rows.
type members map[string]any

type (
	ticks []string
	rows  []members
)

// entry is an answer from a shared list. It keeps the name, for lists change and other systems number them otherwise.
type entry struct{ Code, Name string }

func answered(value any) bool { return value != nil && value != false }

// begun tells whether a field, or any part of a group, is answered.
func (m members) begun(id string) bool {
	for field, value := range m {
		if under(field, id) && answered(value) {
			return true
		}
	}
	return false
}

// put sets an answer, or takes an empty one away.
func (m members) put(id string, value any) {
	if all, isTable := value.(rows); value == nil || isTable && len(all) == 0 {
		delete(m, id)
		return
	}
	m[id] = value
}

// members reads as much of the answers as fits the form.
func (f *Form) members(answers []byte) members {
	out := members{}
	tree, _ := parse(answers)
	out.take(f.parts, "", tree)
	return out
}

// take adds the members of the object that holds some parts. It is false if an object or list does not fit them.
func (m members) take(parts []Field, prefix string, object map[string]any) (fits bool) {
	fits = true
	for name, value := range object {
		var field Field
		if i := indexAbove(parts, prefix+name); i >= 0 && parts[i].ID == prefix+name {
			field = parts[i]
		}
		inner, isObject := value.(map[string]any)
		if field.Kind == Group && isObject {
			fits = m.take(field.Parts, field.ID+".", inner) && fits
			continue
		}
		answer, ok := field.answerIn(value)
		if fits = fits && ok; ok && field.ID != "" && field.Kind != Group {
			m.put(field.ID, answer)
		}
	}
	return fits
}

// answerIn reads a value of JSON as the answer of the field. A plain value fits any field: the schema judges it.
func (f Field) answerIn(value any) (answer any, fits bool) {
	switch v := value.(type) {
	case map[string]any:
		code, _ := v["code"].(string)
		name, _ := v["name"].(string)
		return entry{code, name}, f.Kind == Listed && len(v) == 2 && code != "" && name != ""
	case []any:
		var chosen ticks
		var all rows
		for _, item := range v {
			tick, isTick := item.(string)
			cells, isRow := item.(map[string]any)
			switch row := (members{}); {
			case f.Kind == Ticks && isTick:
				chosen = append(chosen, tick)
			case f.Kind == Rows && isRow && row.take(f.Parts, "", cells):
				all = append(all, row)
			default:
				return nil, false
			}
		}
		if len(chosen) > 0 {
			return chosen, true
		}
		return all, f.Kind == Rows || f.Kind == Ticks
	}
	return value, true
}

// tree nests the answers as the form nests its questions.
func (m members) tree() map[string]any {
	out := map[string]any{}
	for id, value := range m {
		at, path := out, strings.Split(id, ".")
		for _, name := range path[:len(path)-1] {
			if at[name] == nil {
				at[name] = map[string]any{}
			}
			at = at[name].(map[string]any) // no field has the id of a group
		}
		at[path[len(path)-1]] = plain(value)
	}
	return out
}

func plain(value any) any {
	var list []any
	switch v := value.(type) {
	case entry:
		return map[string]any{"code": v.Code, "name": v.Name}
	case ticks:
		for _, tick := range v {
			list = append(list, tick)
		}
	case rows:
		for _, row := range v {
			list = append(list, row.tree())
		}
	default:
		return value
	}
	return list
}

// encode writes canonical JSON: sorted keys, no white space, no escaping for HTML.
func encode(tree map[string]any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(tree); err != nil {
		return []byte("{}") // unreachable: the leaves are strings, numbers and booleans
	}
	return bytes.TrimSuffix(b.Bytes(), []byte("\n"))
}

// ErrAnswers is wrapped by every error about answers that cannot be read at all.
var ErrAnswers = errors.New("answers of a form cannot be read")

// canonical is a number of at most 15 digits and two decimals as it is kept: it has one spelling and, never becoming a
// float, one value. It also keeps 1e999999999 away from arithmetic without bounds.
var canonical = lazy.Regexp(`^(0|-?[1-9][0-9]{0,14}|-?(0|[1-9][0-9]{0,14})\.[0-9]?[1-9])$`)

// parse reads one object: no null, no repeated member, no more nesting than a form can have, nothing after it.
func parse(answers []byte) (map[string]any, error) {
	if len(answers) > MaxAnswers {
		return nil, fmt.Errorf("%w: %d bytes, the limit is %d", ErrAnswers, len(answers), MaxAnswers)
	}
	var value any
	d := json.NewDecoder(bytes.NewReader(answers))
	d.UseNumber()
	if err := d.Decode(&value); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAnswers, err)
	}
	if err := input.CheckJSON(answers, 1, jsontext.AllowInvalidUTF8(true)); err != nil { // signed ones may have that
		return nil, fmt.Errorf("%w: %w", ErrAnswers, err)
	}
	if err := checkValue(value, maxDepth+3); err != nil { // the form, the list of a table, and an entry
		return nil, fmt.Errorf("%w: %w", ErrAnswers, err)
	}

	object, isObject := value.(map[string]any)
	if !isObject {
		return nil, fmt.Errorf("%w: not a JSON object", ErrAnswers)
	}
	return object, nil
}

// checkValue refuses what no form has.
func checkValue(value any, depth int) error {
	var inner iter.Seq[any]
	switch v := value.(type) {
	case nil:
		return errors.New("a member is null")
	case json.Number:
		if !canonical().MatchString(v.String()) {
			return errors.New("a number is not in canonical form, or has over 15 digits or two decimals")
		}
		return nil
	case map[string]any:
		if inner = maps.Values(v); len(v) > MaxFields {
			return fmt.Errorf("an object has over %d members", MaxFields)
		}
	case []any:
		if inner = slices.Values(v); len(v) > MaxOptions+1 {
			return fmt.Errorf("a list has over %d items", MaxOptions+1)
		}
	default:
		return nil
	}
	if depth == 0 {
		return errors.New("they are nested too deeply")
	}
	for item := range inner {
		if err := checkValue(item, depth-1); err != nil {
			return err
		}
	}
	return nil
}
