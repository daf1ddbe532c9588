// Package loosejson reads the JSON of outside systems, which send a number as a number one day and as text the next,
// and rename their members. It is pure.
package loosejson

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	"strconv"
	"strings"

	"motcua/directory/input"
)

// Names maps the name of a field to the name that the other system has given it since.
type Names map[string]string

// Write encodes a value with the other system's names.
func (n Names) Write(v any) ([]byte, error) {
	b, err := json.Marshal(v)
	if err != nil || len(n) == 0 {
		return b, err
	}
	return rewrite(b, n)
}

// Read decodes what has the other system's names.
func (n Names) Read(b []byte, v any) error {
	back := Names{}
	for ours, theirs := range n {
		back[theirs] = ours
	}
	b = input.Decode(b)
	if err := input.CheckJSON(b, 1, jsontext.AllowInvalidUTF8(true)); err != nil {
		return err
	}

	b, err := rewrite(b, back)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, v)
}

func rewrite(b []byte, names Names) ([]byte, error) {
	var v any
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	if err := d.Decode(&v); err != nil {
		return nil, err
	}
	return json.Marshal(names.asText(v))
}

// asText renames the members of objects, and turns numbers and truth values into text.
func (n Names) asText(v any) any {
	switch v := v.(type) {
	case json.Number:
		whole, decimals, _ := strings.Cut(v.String(), ".")
		if len(decimals) == 3 && !strings.ContainsAny(decimals, "eE") {
			return whole + "," + decimals // a form would read the text 1.250 as 1250
		}
		return v.String()
	case bool:
		return strconv.FormatBool(v)
	case string:
		return strings.TrimSpace(v)
	case []any:
		for i := range v {
			v[i] = n.asText(v[i])
		}
	case map[string]any:
		out := make(map[string]any, len(v))
		for name, member := range v {
			out[cmp.Or(n[name], name)] = n.asText(member)
		}
		return out
	}
	return v
}
