package schema

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"motcua/directory/input"
	"motcua/node/base/sorting"
)

// Fault is one thing that is wrong with an input.
type Fault struct {
	Pointer string `json:"pointer" doc:"A JSON Pointer into the body, or the name of a parameter."`
	Detail  string `json:"detail"`
}

const (
	maxFaults = 20
	maxDepth  = 16
)

// Check returns the first faults of a JSON text. An optional member that is null counts as left out.
func (s *Schema) Check(text []byte) []Fault {
	if !utf8.Valid(text) {
		return []Fault{{Detail: "is not UTF-8"}}
	}
	if f, ok := errors.AsType[*input.JSONFault](input.CheckJSON(text, 1)); ok {
		return []Fault{{Pointer: fmt.Sprintf("%.200s", f.Pointer), Detail: "is not JSON: " + f.Error()}}
	}
	c := checker{in: json.NewDecoder(bytes.NewReader(text))}
	c.in.UseNumber()
	c.value(s, "", c.token())
	return c.faults
}

// checker walks the tokens of valid JSON.
type checker struct {
	in      *json.Decoder
	faults  []Fault
	stopped bool
}

func (c *checker) token() json.Token {
	t, err := c.in.Token()
	c.stopped = c.stopped || err != nil
	return t
}

func (c *checker) more() bool { return !c.stopped && c.in.More() }

func (c *checker) fault(at, format string, args ...any) {
	if !c.stopped {
		c.faults = append(c.faults, Fault{at, fmt.Sprintf(format, args...)})
		c.stopped = len(c.faults) == maxFaults
	}
}

// value checks the value that begins with a token. A nil schema allows any.
func (c *checker) value(s *Schema, at string, first json.Token) {
	if strings.Count(at, "/") > maxDepth {
		c.fault(at, "is nested too deeply")
		c.stopped = true
	}
	s = cmp.Or(s, &Schema{})
	s = cmp.Or(s.target, s)
	got := typeOf(first)
	if s.Type != "" && s.Type != got && (s.Type != "number" || got != "integer") {
		c.fault(at, "must be of type %s, not %s", s.Type, got)
		s = &Schema{}
	}
	switch got {
	case "object":
		c.object(s, at)
	case "array":
		n := 0
		for ; c.more(); n++ {
			c.value(s.Items, at+"/"+strconv.Itoa(n), c.token())
		}
		c.token()
		c.within(at, "its length ", int64(n), s.MinItems, s.MaxItems)
	case "string":
		c.text(s, at, first.(string))
	case "integer":
		n, _ := first.(json.Number).Int64()
		c.within(at, "", n, s.Minimum, s.Maximum)
	}
}

func typeOf(first json.Token) string {
	switch v := first.(type) {
	case json.Delim:
		if v == '{' {
			return "object"
		}
		return "array"
	case json.Number:
		if _, err := v.Int64(); err == nil {
			return "integer"
		}
		return "number"
	case string:
		return "string"
	case bool:
		return "boolean"
	}
	return "null"
}

var pointerEscapes = strings.NewReplacer("~", "~0", "/", "~1")

func (c *checker) object(s *Schema, at string) {
	given := map[string]bool{}
	for c.more() {
		name, _ := c.token().(string)
		here := at + "/" + pointerEscapes.Replace(fmt.Sprintf("%.80s", name))
		member, known := s.Properties[name]
		if !known && s.Properties != nil {
			c.fault(here, "is not known; the members are %v", sorting.Keys(s.Properties))
		}
		first := c.token()
		if given[name] = first != nil; given[name] {
			c.value(cmp.Or(member, s.Values), here, first)
		}
	}
	c.token()
	for _, name := range s.Required {
		if !given[name] {
			c.fault(at+"/"+name, "is required")
		}
	}
}

func (c *checker) text(s *Schema, at, v string) {
	c.within(at, "its length ", int64(utf8.RuneCountInString(v)), s.MinLength, s.MaxLength)
	if s.Enum != nil && !slices.Contains(s.Enum, v) {
		c.fault(at, "must be one of %v", s.Enum)
	}
	if s.parsed != nil && reflect.New(s.parsed).Interface().(encoding.TextUnmarshaler).UnmarshalText([]byte(v)) != nil {
		c.fault(at, "must be written as the node has written it")
	}
	if s.Format == "date" {
		if _, err := time.Parse(time.DateOnly, v); err != nil {
			c.fault(at, "must be a date in the form yyyy-mm-dd")
		}
	}
}

func (c *checker) within(at, what string, n int64, low, high *int64) {
	if low != nil && n < *low {
		c.fault(at, "%smust be at least %d", what, *low)
	}
	if high != nil && n > *high {
		c.fault(at, "%smust be at most %d", what, *high)
	}
}
