// Package schema generates JSON Schema 2020-12 from Go types, and validates input against it. It is pure.
//
// A member is required unless its json tag says omitempty or omitzero. These tags say more:
//
//	doc:"…"        the description
//	enum:"a,b"     all values; only for input, since a later version may answer with others
//	min:"1" max:"9"  bounds of a number, of the characters of a text, or of the length of a list
//	format:"date"  yyyy-mm-dd
//
// Input with an unknown member is refused. The schemas leave objects open, so that clients go on reading answers that
// have grown.
package schema

import (
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// Schema is the part of JSON Schema that the interface uses.
type Schema struct {
	Ref         string             `json:"$ref,omitempty"`
	Type        string             `json:"type,omitempty"`
	Format      string             `json:"format,omitempty"`
	Encoding    string             `json:"contentEncoding,omitempty"`
	MediaType   string             `json:"contentMediaType,omitempty"`
	Description string             `json:"description,omitempty"`
	Enum        []string           `json:"enum,omitempty"`
	Minimum     *int64             `json:"minimum,omitempty"`
	Maximum     *int64             `json:"maximum,omitempty"`
	MinLength   *int64             `json:"minLength,omitempty"`
	MaxLength   *int64             `json:"maxLength,omitempty"`
	MinItems    *int64             `json:"minItems,omitempty"`
	MaxItems    *int64             `json:"maxItems,omitempty"`
	Items       *Schema            `json:"items,omitempty"`
	Required    []string           `json:"required,omitempty"`
	Properties  map[string]*Schema `json:"properties,omitempty"`
	Values      *Schema            `json:"additionalProperties,omitempty"`

	target *Schema      // of Ref
	parsed reflect.Type // that reads itself from the text
}

// Set collects the schemas of named structs: the components of an OpenAPI document. The zero Set is empty.
type Set struct {
	Named map[string]*Schema
	types map[string]reflect.Type
}

// Of describes a type; a json.RawMessage stands for any object. It panics for a type that JSON cannot carry, and for
// two structs of one name.
func (set *Set) Of(t reflect.Type) *Schema {
	switch {
	case t.Kind() == reflect.Pointer:
		return set.Of(t.Elem())
	case t == reflect.TypeFor[time.Time]():
		return &Schema{Type: "string", Format: "date-time"}
	case t == reflect.TypeFor[json.RawMessage]():
		return &Schema{Type: "object", Values: &Schema{}}
	case reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()):
		return &Schema{Type: "string", parsed: t}
	case t.Kind() == reflect.String, t.Implements(reflect.TypeFor[encoding.TextMarshaler]()):
		return &Schema{Type: "string"}
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		return &Schema{Type: "string", Format: "byte", Encoding: "base64"}
	case reflect.Zero(t).CanInt():
		return &Schema{Type: "integer", Format: "int64"}
	case reflect.Zero(t).CanUint():
		return &Schema{Type: "integer", Format: "int64", Minimum: new(int64)}
	}
	switch t.Kind() {
	case reflect.Bool:
		return &Schema{Type: "boolean"}
	case reflect.Float64:
		return &Schema{Type: "number"}
	case reflect.Interface:
		return &Schema{}
	case reflect.Slice:
		return &Schema{Type: "array", Items: set.Of(t.Elem())}
	case reflect.Map:
		return &Schema{Type: "object", Values: set.Of(t.Elem())}
	case reflect.Struct:
		return set.object(t)
	}
	panic(fmt.Sprintf("schema: JSON cannot carry %v", t))
}

func (set *Set) object(t reflect.Type) *Schema {
	s := &Schema{Type: "object", Properties: map[string]*Schema{}}
	if t.Name() == "" {
		set.addMembers(s, t)
		return s
	}
	if set.Named == nil {
		set.Named, set.types = map[string]*Schema{}, map[string]reflect.Type{}
	}
	name := strings.ToUpper(t.Name()[:1]) + t.Name()[1:]
	if other, known := set.types[name]; !known {
		set.Named[name], set.types[name] = s, t
		set.addMembers(s, t)
	} else if other != t {
		panic(fmt.Sprintf("schema: %v and %v have one name; rename one", other, t))
	}
	return &Schema{Ref: "#/components/schemas/" + name, target: set.Named[name]}
}

func (set *Set) addMembers(s *Schema, t reflect.Type) {
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Anonymous && name == "":
			set.addMembers(s, f.Type)
		case name == "-" || !f.IsExported():
		case name == "":
			panic(fmt.Sprintf("schema: %v.%s has no json tag", t, f.Name))
		default:
			s.Properties[name] = set.OfField(f)
			if !strings.Contains(options, "omit") {
				s.Required = append(s.Required, name)
			}
		}
	}
}

// OfField describes a field of a struct with what its tags say.
func (set *Set) OfField(f reflect.StructField) *Schema {
	s := set.Of(f.Type)
	s.Description = f.Tag.Get("doc")
	if values, ok := f.Tag.Lookup("enum"); ok {
		s.Enum = strings.Split(values, ",")
	}
	if format, ok := f.Tag.Lookup("format"); ok {
		s.Format = format
	}
	low, high := &s.Minimum, &s.Maximum
	switch s.Type {
	case "string":
		low, high = &s.MinLength, &s.MaxLength
	case "array":
		low, high = &s.MinItems, &s.MaxItems
	}
	for tag, bound := range map[string]**int64{"min": low, "max": high} {
		if n, err := strconv.ParseInt(f.Tag.Get(tag), 10, 64); err == nil {
			*bound = &n
		}
	}
	return s
}
