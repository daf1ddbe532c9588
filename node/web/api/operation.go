package api

import (
	"cmp"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"motcua/directory/input"
	"motcua/node/web/api/schema"
)

// operation is what the types of a handler do not say.
type operation struct {
	ID      string // names the method of a generated client, so it never changes
	Route   string // "GET /dossiers/{id}", below Base
	Summary string
	Doc     string
	Status  int // of success; 0 means 200
	// Takes is the media type of a body that the handler reads by itself, and Gives that of an answer which it writes
	// by itself; "" for JSON. A handler that has begun to write returns no error.
	Takes, Gives string
}

// none is the input or answer of an operation that has none.
type none = struct{}

const (
	jsonType = "application/json"
	maxBody  = 1 << 20 // bytes of JSON
)

// needsToken tells whether a request must bear an Idempotency-Key.
func (op operation) needsToken() bool { return strings.HasPrefix(op.Route, "POST ") && op.Takes == "" }

// add makes a handler an operation of the interface and of its document.
func add[In, Out any](s *service, op operation, handle func(*call, In) (Out, error)) {
	s.mount(op, reflect.TypeFor[In](), reflect.TypeFor[Out](), func(c *call, in any) (any, error) {
		return handle(c, in.(In))
	})
}

// mount is the part of [add] that Go compiles once.
func (s *service) mount(op operation, input, output reflect.Type, handle func(c *call, in any) (any, error)) {
	op.Status = cmp.Or(op.Status, http.StatusOK)
	shape := s.shapeOf(input)
	s.describe(op, shape, output)

	serve := func(c *call) error {
		read := reflect.New(input).Elem()
		if err := shape.read(c, read); err != nil {
			return err
		}
		in := read.Interface()
		return s.answer(c, op, in, func() (any, error) { return handle(c, in) })
	}
	s.mux.HandleFunc(strings.Replace(op.Route, " ", " "+Base, 1), func(w http.ResponseWriter, r *http.Request) {
		if err := s.admit(w, r, serve); err != nil {
			s.fail(w, r, err)
		}
	})
}

// answer runs a handler, or finds what it answered before, and sends that.
func (s *service) answer(c *call, op operation, in any, handle func() (any, error)) (err error) {
	encoded := func() ([]byte, error) {
		out, err := handle()
		if err != nil {
			return nil, err
		}
		return json.Marshal(out)
	}
	var body []byte
	if op.needsToken() {
		body, err = s.repeats.once(c, []any{op.ID, in}, encoded)
	} else {
		body, err = encoded()
	}
	if err == nil && op.Gives == "" {
		send(c.w, op.Status, jsonType, body)
	}
	return err
}

func send(w http.ResponseWriter, status int, mediaType string, body []byte) {
	if status == http.StatusNoContent {
		w.WriteHeader(status)
		return
	}
	w.Header().Set("Content-Type", mediaType)
	w.Header().Set("Content-Length", strconv.Itoa(len(body)+1))
	w.WriteHeader(status)
	w.Write(body)
	io.WriteString(w, "\n")
}

// inputShape says where the fields of a handler's input come from.
type inputShape struct {
	parameters []parameter
	body       *schema.Schema // nil for none
}

// parameter is one as OpenAPI describes it, with the field that it fills.
type parameter struct {
	Name        string         `json:"name"`
	In          string         `json:"in"`
	Required    bool           `json:"required,omitempty"`
	Description string         `json:"description,omitempty"`
	Schema      *schema.Schema `json:"schema"`

	field []int
}

func (s *service) shapeOf(t reflect.Type) (shape inputShape) {
	for _, f := range reflect.VisibleFields(t) {
		if f.Name == "Body" {
			shape.body = s.schemas.Of(f.Type)
		}
		for _, in := range []string{"path", "query", "header"} {
			if name, ok := f.Tag.Lookup(in); ok {
				p := parameter{Name: name, In: in, Required: in == "path", Schema: s.schemas.OfField(f), field: f.Index}
				p.Description, p.Schema.Description = p.Schema.Description, ""
				shape.parameters = append(shape.parameters, p)
			}
		}
	}
	return shape
}

// read fills an input from a request, or names all that is wrong with it.
func (shape inputShape) read(c *call, in reflect.Value) error {
	query, err := url.ParseQuery(c.r.URL.RawQuery)
	if err != nil {
		return refuse(http.StatusBadRequest, "invalid", "the query cannot be read: %v", err)
	}
	var faults []schema.Fault
	for _, p := range shape.parameters {
		values := c.r.Header.Values(p.Name)
		switch p.In {
		case "path":
			values = []string{c.r.PathValue(p.Name)}
		case "query":
			values = query[p.Name]
			delete(query, p.Name)
		}
		if detail := p.read(values, in.FieldByIndex(p.field)); detail != "" {
			faults = append(faults, schema.Fault{Pointer: p.Name, Detail: detail})
		}
	}
	if len(query) > 0 {
		name := slices.Min(slices.Collect(maps.Keys(query)))
		faults = append(faults, schema.Fault{Pointer: name, Detail: "is no parameter of this operation"})
	}
	if shape.body != nil {
		body, err := readJSON(c)
		if err != nil {
			return err
		}
		faults = append(faults, decode(shape.body, body, in.FieldByName("Body"))...)
	}
	return invalid(faults...)
}

// read fills a field from the values of a parameter, and says what is wrong with them. An empty one is left out.
func (p parameter) read(values []string, field reflect.Value) string {
	switch {
	case len(values) > 1:
		return "is given twice"
	case len(values) == 0 || values[0] == "":
		return ""
	case !utf8.ValidString(values[0]):
		return "is not UTF-8"
	}
	text := []byte(strings.ToLower(values[0])) // Python writes True
	if p.Schema.Type == "string" || !json.Valid(text) {
		text, _ = json.Marshal(values[0])
	}
	if faults := decode(p.Schema, text, field); len(faults) > 0 {
		return faults[0].Detail
	}
	return ""
}

func decode(s *schema.Schema, text []byte, field reflect.Value) []schema.Fault {
	if faults := s.Check(text); len(faults) > 0 {
		return faults
	}
	if err := json.Unmarshal(text, field.Addr().Interface()); err != nil {
		return []schema.Fault{{Detail: "cannot be read: " + err.Error()}}
	}
	return nil
}

// readJSON reads a body, whatever its Content-Type says. It drops a byte order mark; no body is an empty object.
func readJSON(c *call) ([]byte, error) {
	body, err := io.ReadAll(io.LimitReader(c.r.Body, maxBody+1))
	switch {
	case err != nil:
		return nil, errCutShort
	case len(body) > maxBody:
		return nil, refuse(http.StatusRequestEntityTooLarge, "too_large",
			"the body is over %d MiB; send files to %s/files", maxBody>>20, Base)
	case len(body) == 0:
		return []byte("{}"), nil
	}
	return input.Decode(body), nil
}
