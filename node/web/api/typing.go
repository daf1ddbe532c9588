package api

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
	"motcua/node/web/api/schema"
)

// typing writes answers as a person would type them, so that the form cleans and checks both alike.
type typing struct {
	texts  map[string]string // by id, as [form.Form.Take] reads them
	faults []schema.Fault
	erases bool // null takes an answer back; otherwise it is as if left out
}

func (t typing) read(f *form.Form, answers json.RawMessage) (map[string]string, error) {
	var given map[string]any
	if len(answers) > 0 && json.Unmarshal(answers, &given) != nil {
		return nil, faultAt("/answers", "a number is too large")
	}
	t.texts = map[string]string{}
	t.object("", f.Parts(), given)
	return t.texts, invalid(t.faults...)
}

func (t *typing) fail(id, format string, args ...any) {
	t.faults = append(t.faults, schema.Fault{Pointer: pointerTo(id), Detail: fmt.Sprintf(format, args...)})
}

// pointerTo is the JSON pointer of an answer. Ids count rows from 1, and pointers from 0.
func pointerTo(id string) string {
	var pointer strings.Builder
	pointer.WriteString("/answers")
	for _, name := range strings.FieldsFunc(id, func(r rune) bool { return r == '.' }) {
		if n, err := strconv.Atoi(name); err == nil {
			name = strconv.Itoa(n - 1)
		}
		pointer.WriteString("/" + name)
	}
	return pointer.String()
}

var pointerEscapes = strings.NewReplacer("~", "~0", "/", "~1")

// object reads the members of the form, a group or a row. The ids of its parts begin with prefix.
func (t *typing) object(prefix string, parts []form.Field, given map[string]any) {
	for _, q := range parts {
		name := strings.TrimPrefix(q.ID, prefix)
		if v, named := given[name]; v != nil {
			t.answer(q, v)
		} else if named && t.erases {
			t.erase(q)
		}
		delete(given, name)
	}
	if unknown := sorting.Keys(given); len(unknown) > 0 {
		t.faults = append(t.faults, schema.Fault{
			Pointer: pointerTo(prefix) + "/" + pointerEscapes.Replace(unknown[0]), Detail: "is no question of the form",
		})
	}
}

func (t *typing) erase(q form.Field) {
	if q.Kind != form.Group {
		t.texts[q.ID] = ""
		return
	}
	for _, part := range q.Parts {
		t.erase(part)
	}
}

func (t *typing) answer(q form.Field, v any) {
	members, isObject := v.(map[string]any)
	items, isArray := v.([]any)
	switch {
	case q.Kind == form.Group && isObject:
		t.object(q.ID+".", q.Parts, members)
	case q.Kind == form.Listed && isObject:
		t.texts[q.ID+".code"] = ""
		t.object(q.ID+".", []form.Field{{ID: q.ID + ".code"}, {ID: q.ID + ".name"}}, members)
	case q.Kind == form.Rows && isArray:
		t.rows(q, items)
	case q.Kind == form.Ticks && isArray:
		t.ticks(q, items)
	default:
		if text, wanted := typedAnswer(q, v); wanted == "" {
			t.texts[q.ID] = text
		} else {
			t.fail(q.ID, "must be of type %s", wanted)
		}
	}
}

func (t *typing) rows(q form.Field, items []any) {
	if len(items) > q.MaxRows {
		t.fail(q.ID, "may have at most %d rows", q.MaxRows)
		return
	}
	t.texts[q.ID] = "" // these rows replace all
	for i, item := range items {
		id := fmt.Sprint(q.ID, ".", i+1)
		if cells, ok := item.(map[string]any); ok {
			t.object(id+".", q.Row(i+1), cells)
		} else {
			t.fail(id, "must be of type object")
		}
	}
}

func (t *typing) ticks(q form.Field, items []any) {
	options := each(q.Options, func(o form.Option) string { return o.Value })
	var ticked []string
	for i, item := range items {
		tick, _ := item.(string)
		if !slices.Contains(options, tick) {
			t.fail(fmt.Sprint(q.ID, ".", i+1), "must be one of %v", options)
			return
		}
		ticked = append(ticked, tick)
	}
	t.texts[q.ID] = strings.Join(ticked, ",")
}

// typedAnswer returns the text of an answer, or else the JSON type that its question wants.
func typedAnswer(q form.Field, v any) (text, wanted string) {
	n, ok := v.(float64)
	text = strings.Replace(strconv.FormatFloat(n, 'f', -1, 64), ".", ",", 1) // a point would group thousands
	switch q.Kind {
	case form.Number:
		wanted = "number"
	case form.Integer:
		wanted, ok = "integer", ok && n == math.Trunc(n)
	case form.Boolean:
		_, ok = v.(bool)
		wanted, text = "boolean", fmt.Sprint(v)
	case form.Group:
		wanted, ok = "object", false
	case form.Rows, form.Ticks:
		wanted, ok = "array", false
	default:
		text, ok = v.(string)
		wanted = "string"
	}
	if ok {
		return text, ""
	}
	return "", wanted
}
