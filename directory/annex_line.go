package directory

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"motcua/crypto/digest"
)

// annexLines are the items of a list or of an object in an annex.
type annexLines struct {
	keys     []string // in their order
	values   map[string]json.RawMessage
	isObject bool
}

// membersOf is nil for what is no JSON object.
func membersOf(object []byte) (members map[string]json.RawMessage) {
	if json.Unmarshal(object, &members) != nil {
		return nil
	}
	return members
}

func linesOf(member json.RawMessage) *annexLines {
	if values := membersOf(member); values != nil {
		return &annexLines{slices.Sorted(maps.Keys(values)), values, true}
	}

	var items []json.RawMessage
	_ = json.Unmarshal(member, &items) // a plain value has no lines
	l := &annexLines{values: map[string]json.RawMessage{}}
	repeats := map[string]int{}
	for _, item := range items {
		key := lineKey(item)
		repeats[key]++
		if n := repeats[key]; n > 1 {
			key += "#" + strconv.Itoa(n)
		}
		l.keys = append(l.keys, key)
		l.values[key] = item
	}
	return l
}

// lineKey names an item of a list: by its id or the like, or else by all that it says.
func lineKey(item json.RawMessage) string {
	members := membersOf(item)
	for _, name := range []string{"id", "code", "procedure", "office", "number", "means", "query"} {
		var key string
		if json.Unmarshal(members[name], &key) == nil && key != "" {
			return key
		}
	}
	return fingerprint(item)
}

func (l *annexLines) has(key string) bool { return l.values[key] != nil }

// take makes a line what it is in other lines. An added one goes before the first of its followers that is here.
func (l *annexLines) take(key string, from *annexLines) {
	if !from.has(key) {
		l.keys = slices.DeleteFunc(l.keys, func(k string) bool { return k == key })
		delete(l.values, key)
		return
	}

	if !l.has(key) {
		at := len(l.keys)
		followers := from.keys[slices.Index(from.keys, key):]
		if i := slices.IndexFunc(followers, l.has); i >= 0 {
			at = slices.Index(l.keys, followers[i])
		}
		l.keys = slices.Insert(l.keys, at, key)
	}
	l.values[key] = from.values[key]
	l.isObject = from.isObject
}

func (l *annexLines) json() []byte {
	if l.isObject {
		return compactJSON(l.values)
	}

	items := []json.RawMessage{}
	for _, key := range l.keys {
		items = append(items, l.values[key])
	}
	return compactJSON(items)
}

// fingerprint is the same for values that differ only in white space, escapes and the order of members; "" for none.
func fingerprint(text []byte) string {
	var value any
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if d.Decode(&value) != nil {
		return ""
	}
	return digest.Of(compactJSON(value)).String()[:16]
}

func compactJSON(value any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(value) // it was read from JSON
	return bytes.TrimSpace(b.Bytes())
}
