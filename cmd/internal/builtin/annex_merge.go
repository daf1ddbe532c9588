package builtin

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
)

// This file is a three-way merge of annexes. An annex is a JSON object whose members are lists of lines or plain
// values. Ours and theirs both began as the base. What only one side has changed is taken from that side. Where both
// have changed a line, theirs stays whole, because half of each could make no sense; only lists of words are merged
// word by word.

// annexDocument is the body of an annex. The nil Document has no line.
type annexDocument map[string]any

// readDocument reads a body. What is no JSON object has no line.
func readDocument(body []byte) (d annexDocument) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	if decoder.Decode(&d) != nil {
		return nil
	}
	return d
}

// JSON is the body, with the members of objects in the order of their names.
func (d annexDocument) JSON() json.RawMessage {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(d) // it was read from JSON
	return bytes.TrimSpace(b.Bytes())
}

// Equal tells whether two documents say the same.
func (d annexDocument) Equal(other annexDocument) bool { return reflect.DeepEqual(d, other) }

// List returns the lines of a member, none if it is no list.
func (d annexDocument) List(member string) []any {
	list, _ := d[member].([]any)
	return list
}

// Lines returns every line and plain member by its name, such as "checks[1.001193]" or "bridge".
func (d annexDocument) Lines() map[string]any {
	out := map[string]any{}
	for member, v := range d {
		list, ok := v.([]any)
		if !ok && v != nil {
			out[member] = v
		}
		for key, line := range index(list).lines {
			out[member+"["+key+"]"] = line
		}
	}
	return out
}

// nearestDocument returns the index of the last candidate from which the fewest changes of lines lead to a document.
func nearestDocument(to annexDocument, candidates []annexDocument) (best int) {
	lines, fewest := to.Lines(), -1
	for i, c := range candidates {
		if n := len(differingMembers(c.Lines(), lines)); fewest < 0 || n <= fewest {
			best, fewest = i, n
		}
	}
	return best
}

// differingMembers names the lines that are not the same in both, in order.
func differingMembers(a, b map[string]any) []string {
	both := maps.Clone(a)
	maps.Copy(both, b)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(name string) bool {
		return reflect.DeepEqual(a[name], b[name])
	})
}

// mergeDocuments returns theirs with our changes, and the names of the lines whose change it did not take: both have
// changed them, or stays said so. It gives stays the name of a line that we have changed, and the line as either side
// has it.
func mergeDocuments(
	base, ours, theirs annexDocument, stays func(name string, ours, theirs any) bool,
) (out annexDocument, left []string) {
	out, members := annexDocument{}, annexDocument{}
	maps.Copy(members, ours)
	maps.Copy(members, theirs)
	line := func(name string, b, o, t any) any {
		if reflect.DeepEqual(o, b) || reflect.DeepEqual(o, t) {
			return t
		}
		if v, ok := mergeLine(b, o, t); ok && !stays(name, o, t) {
			return v
		}
		left = append(left, name)
		return t
	}
	for _, m := range slices.Sorted(maps.Keys(members)) {
		if ours.List(m) == nil && theirs.List(m) == nil {
			if v := line(m, base[m], ours[m], theirs[m]); v != nil {
				out[m] = v
			}
			continue
		}
		list := mergeList(base.List(m), ours.List(m), theirs.List(m), func(key string, b, o, t any) any {
			return line(m+"["+key+"]", b, o, t)
		})
		if len(list) > 0 || theirs[m] != nil {
			out[m] = list
		}
	}
	return out, left
}

// wordLists are the members of a line that are sets of words.
var wordLists = []string{"said", "hints", "unless", "related"}

// mergeLine takes our change of a line, unless theirs has changed more than its words. Nil is a line that is absent.
func mergeLine(base, ours, theirs any) (v any, ok bool) {
	if reflect.DeepEqual(base, theirs) {
		return ours, true
	}
	b, _ := base.(map[string]any)
	o, _ := ours.(map[string]any)
	t, _ := theirs.(map[string]any)
	if o == nil || t == nil {
		return nil, false
	}
	rest := withoutWords(t)
	if !reflect.DeepEqual(rest, withoutWords(b)) && !reflect.DeepEqual(rest, withoutWords(o)) {
		return nil, false
	}
	out := withoutWords(o)
	for _, m := range wordLists {
		words := mergeList(annexDocument(b).List(m), annexDocument(o).List(m), annexDocument(t).List(m),
			func(_ string, b, o, t any) any {
				if reflect.DeepEqual(b, t) {
					return o
				}
				return t
			})
		if len(words) > 0 || o[m] != nil {
			out[m] = words
		}
	}
	return out, true
}

func withoutWords(line map[string]any) map[string]any {
	out := maps.Clone(line)
	for _, m := range wordLists {
		delete(out, m)
	}
	return out
}

// mergeList lets choose decide each line. The order is ours, unless theirs has changed that of the base.
func mergeList(base, ours, theirs []any, choose func(key string, base, ours, theirs any) any) []any {
	b, o, t := index(base), index(ours), index(theirs)
	first, second := o, t
	if !slices.Equal(b.among(t), t.among(b)) {
		first, second = t, o
	}
	out := []any{}
	for i, key := range slices.Concat(first.keys, second.keys) {
		if i >= len(first.keys) && first.lines[key] != nil {
			continue
		}
		if v := choose(key, b.lines[key], o.lines[key], t.lines[key]); v != nil {
			out = append(out, v)
		}
	}
	return out
}

// indexed is a list whose lines have keys.
type indexed struct {
	keys  []string
	lines map[string]any
}

func index(list []any) indexed {
	out, seen := indexed{lines: map[string]any{}}, map[string]int{}
	for _, line := range list {
		key := lineKey(line)
		if seen[key]++; seen[key] > 1 {
			key += "#" + strconv.Itoa(seen[key])
		}
		out.keys, out.lines[key] = append(out.keys, key), line
	}
	return out
}

// among returns the keys that another list has too.
func (x indexed) among(other indexed) []string {
	return slices.DeleteFunc(slices.Clone(x.keys), func(key string) bool { return other.lines[key] == nil })
}

// lineKey is what tells a line from the others of its list: its id or the like, or else all that it says.
func lineKey(line any) string {
	object, _ := line.(map[string]any)
	for _, member := range []string{"id", "code", "procedure", "means", "number", "query"} {
		if key, ok := object[member].(string); ok {
			return key
		}
	}
	return fmt.Sprint(line)
}
