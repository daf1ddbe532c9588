package formbuilder

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/base/sorting"
)

// object is an object of JSON. Numbers are json.Number, so that none changes its spelling.
type object = map[string]any

func decode(b []byte) (o object, _ error) {
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	err := d.Decode(&o)
	return o, err
}

func encode(v any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.Encode(v) // it holds only values of JSON
	return bytes.TrimSpace(b.Bytes())
}

func equal(a, b any) bool { return bytes.Equal(encode(a), encode(b)) }

func clone(o object) object {
	out, _ := decode(encode(o))
	return out
}

// overlay returns a new object with the members of all; a later one replaces an earlier. It is never nil.
func overlay(all ...any) object {
	out := object{}
	for _, o := range all {
		maps.Copy(out, objectOf(o))
	}
	return out
}

func objectOf(v any) object {
	o, _ := v.(object)
	return o
}

func listOf(v any) []any {
	l, _ := v.([]any)
	return l
}

// stringOf is a string, the digits of a number, or "true".
func stringOf(v any) string {
	switch v := v.(type) {
	case string:
		return v
	case json.Number:
		return v.String()
	case bool:
		return ticked(v)
	}
	return ""
}

func ticked(b bool) string {
	if b {
		return "true"
	}
	return ""
}

func stringsOf(v any) (out []string) {
	for _, item := range listOf(v) {
		out = append(out, stringOf(item))
	}
	return out
}

func listFrom(all []string) (out []any) {
	for _, s := range all {
		out = append(out, s)
	}
	return out
}

func number(n int64) json.Number { return json.Number(strconv.FormatInt(n, 10)) }

// set writes a member, or takes an empty one away.
func set(o object, key string, v any) {
	list, isList := v.([]any)
	members, isObject := v.(object)
	if v == nil || v == "" || v == false || isList && len(list) == 0 || isObject && len(members) == 0 {
		delete(o, key)
		return
	}
	o[key] = v
}

func textOf(v any) directory.Text {
	return directory.Text{VI: stringOf(objectOf(v)["vi"]), EN: stringOf(objectOf(v)["en"])}
}

// setText writes a text, and keeps what else its object holds.
func setText(o object, key string, t directory.Text) {
	words := overlay(o[key])
	set(words, "vi", t.VI)
	set(words, "en", t.EN)
	set(o, key, words)
}

func labelOf(o object) directory.Text {
	t := textOf(o["x-label"])
	t.VI = cmp.Or(t.VI, stringOf(o["title"]))
	return t
}

func setLabel(o object, t directory.Text) {
	if o["title"] != nil {
		o["title"] = t.VI
	}
	setText(o, "x-label", t)
}

func join(parent, name string) string { return strings.TrimPrefix(parent+"."+name, ".") }

// split returns the id of what holds a part, "" for the form, and the part's name there.
func split(id string) (parent, name string) {
	i := strings.LastIndex(id, ".")
	return id[:max(i, 0)], id[i+1:]
}

// under tells whether a part is another, or stands in it.
func under(id, outer string) bool {
	return outer == "" || id == outer || strings.HasPrefix(id, outer+".")
}

// tree is a form as JSON has it.
type tree struct{ root object }

func blockOf(property object) string {
	return strings.TrimPrefix(stringOf(property["$ref"]), directory.BlockRef)
}

// resolve lays a property over its block, as package form does.
func (t tree) resolve(property object) object {
	block := objectOf(objectOf(t.root["$defs"])[blockOf(property)])
	if block == nil {
		return property
	}
	whole := maps.Clone(block)
	if property["title"] != nil {
		delete(whole, "x-label")
	}
	maps.Copy(whole, property)
	delete(whole, "$ref")
	return whole
}

// holderIn is the object that has the properties of a form, group or table.
func holderIn(whole object) object {
	if items := objectOf(whole["items"]); items != nil {
		return items
	}
	return whole
}

func propertiesIn(whole object) object { return objectOf(holderIn(whole)["properties"]) }

// written is a part as the form writes it, perhaps as a reference. It is nil if there is no such part.
func (t tree) written(id string) object {
	if id == "" {
		return t.root
	}
	parent, name := split(id)
	return objectOf(propertiesIn(t.at(parent))[name])
}

// at is all that holds for a part. The caller must not change it: it may belong to a block.
func (t tree) at(id string) object { return t.resolve(t.written(id)) }

func (t tree) kind(id string) string { return kindOf(t.at(id)) }

// layout returns how the form is printed, or nil if it does not say.
func (t tree) layout() object { return objectOf(t.root["x-print"]) }

// parts are the ids of what stands directly in the form, a group or a table, in their order.
func (t tree) parts(id string) (out []string) {
	orders := map[string]int{}
	for name, p := range propertiesIn(t.at(id)) {
		orders[join(id, name)], _ = strconv.Atoi(stringOf(t.resolve(objectOf(p))["x-order"]))
	}
	out = sorting.Keys(orders)
	sorting.SortStableFunc(out, func(a, b string) int { return cmp.Compare(orders[a], orders[b]) })
	return out
}

// below are the ids of all that stands in a part, from the top of the page.
func (t tree) below(id string) (out []string) {
	for _, part := range t.parts(id) {
		out = append(append(out, part), t.below(part)...)
	}
	return out
}

// table is the table in whose rows a part stands, "" for none.
func (t tree) table(id string) string {
	for id, _ = split(id); id != "" && t.at(id)["type"] != "array"; {
		id, _ = split(id)
	}
	return id
}

// own copies each block on the way to a part into its place, and returns the part to be changed.
func (t tree) own(id string) object {
	if id == "" {
		return t.root
	}
	parent, name := split(id)
	properties := propertiesIn(t.own(parent))
	if p := objectOf(properties[name]); blockOf(p) != "" {
		properties[name] = clone(t.resolve(p))
	}
	return objectOf(properties[name])
}

// hintKeys may stand beside a reference to a block.
var hintKeys = []string{
	"title", "description", "examples", "x-label", "x-hint", "x-error", "x-section", "x-order", "x-when", "x-same",
	"x-about", "x-known", "x-unsure", "x-words", "x-autocomplete", "x-sensitive",
}

// update changes a part. A part that is a block stays a reference while hints beside it can say the change.
func (t tree) update(id string, change func(whole object)) {
	was, next := t.at(id), clone(t.at(id))
	if change(next); equal(was, next) {
		return
	}
	beside := clone(t.written(id))
	for _, key := range hintKeys {
		if !equal(was[key], next[key]) {
			set(beside, key, next[key])
		}
	}
	if equal(t.resolve(beside), next) {
		next = beside
	}
	parent, name := split(id)
	propertiesIn(t.own(parent))[name] = next
}

// setKeyword sets one keyword of a part, as update does. An empty value removes the keyword.
func (t tree) setKeyword(id, key string, value any) {
	t.update(id, func(whole object) { set(whole, key, value) })
}

// listed tells whether a part stands in the list "required" of its holder.
func (t tree) listed(id string) bool {
	parent, name := split(id)
	return slices.Contains(stringsOf(holderIn(t.at(parent))["required"]), name)
}

func (t tree) setListed(id string, listed bool) {
	if t.listed(id) == listed {
		return
	}
	parent, name := split(id)
	holder := holderIn(t.own(parent))
	names := slices.DeleteFunc(stringsOf(holder["required"]), func(n string) bool { return n == name })
	if listed {
		names = append(names, name)
	}
	set(holder, "required", listFrom(names))
}

func (t tree) required(id string) bool {
	whole := t.at(id)
	if whole["type"] == "boolean" {
		return whole["const"] == true
	}
	return t.listed(id) || objectOf(whole["x-when"])["required"] == true
}

// setRequired says it where the form wants it: in the condition of a part that has one, else in the holder's list.
func (t tree) setRequired(id string, required bool) {
	t.update(id, func(whole object) {
		if whole["type"] == "boolean" {
			set(whole, "const", required)
		}
		if when := objectOf(whole["x-when"]); when != nil {
			set(when, "required", required)
		}
	})
	t.setListed(id, required && t.at(id)["x-when"] == nil)
}

// blocksInUse are the names of the blocks that some part refers to.
func (t tree) blocksInUse() map[string]bool {
	used := map[string]bool{}
	for _, id := range t.below("") {
		used[blockOf(t.written(id))] = true
	}
	return used
}
