package api

import (
	_ "embed"
	"encoding/json"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"motcua/node/web/api/schema"
)

const introduction = "The API of one office's node. It works while the connection to the province is down. " +
	"Actions follow the rules for people and are signed into the dossier's chain. The applicant sees each access. " +
	"Every failure is a Problem (RFC 9457). Later versions add members and values: ignore those that you do not know."

// object is a part of the OpenAPI document.
type object = map[string]any

//go:embed examples.json
var examplesJSON []byte

// example has bodies of one operation. Either may be nil.
type example struct{ Request, Response any }

func readExamples() (all map[string]example) {
	if err := json.Unmarshal(examplesJSON, &all); err != nil {
		panic("api: examples.json: " + err.Error())
	}
	return all
}

// describe adds an operation to the document.
func (s *service) describe(op operation, in inputShape, out reflect.Type) {
	method, path, _ := strings.Cut(op.Route, " ")
	success := object{"description": http.StatusText(op.Status)}
	if op.Gives != "" {
		success["content"] = binaryContent(op.Gives)
	} else if op.Status != http.StatusNoContent {
		success["content"] = contentOf(jsonType, s.schemas.Of(out), s.examples[op.ID].Response)
	}
	d := object{
		"operationId": op.ID, "summary": op.Summary, "tags": []string{strings.Split(path, "/")[1]},
		"responses": object{
			strconv.Itoa(op.Status): success, "default": object{"$ref": "#/components/responses/Failure"},
		},
	}
	if op.Doc != "" {
		d["description"] = op.Doc
	}
	if op.needsToken() {
		in.parameters = append(slices.Clone(in.parameters), parameter{
			Name: tokenHeader, In: "header", Required: true,
			Description: "Names this action. A repeat has no second effect and gets the same answer.",
			Schema:      &schema.Schema{Type: "string", MinLength: new(int64(1)), MaxLength: new(int64(maxToken))},
		})
	}
	if in.parameters != nil {
		d["parameters"] = in.parameters
	}
	if op.Takes != "" {
		d["requestBody"] = object{"required": true, "content": binaryContent(op.Takes)}
	} else if in.body != nil {
		d["requestBody"] = object{"required": true, "content": contentOf(jsonType, in.body, s.examples[op.ID].Request)}
	}
	if s.paths[path] == nil {
		s.paths[path] = object{}
	}
	s.paths[path][strings.ToLower(method)] = d
}

func contentOf(mediaType string, s *schema.Schema, example any) object {
	content := object{"schema": s}
	if example != nil {
		content["example"] = example
	}
	return object{mediaType: content}
}

// binaryContent takes media types with spaces between them.
func binaryContent(mediaTypes string) object {
	out := object{}
	for mediaType := range strings.FieldsSeq(mediaTypes) {
		maps.Copy(out, contentOf(mediaType, &schema.Schema{Type: "string", Format: "binary", MediaType: mediaType}, nil))
	}
	return out
}

// addDocument serves the OpenAPI document of all operations. It needs no key.
func (s *service) addDocument() {
	failure := contentOf(problemType, s.schemas.Of(reflect.TypeFor[problem]()), faultAt("limit", "is given twice"))
	s.addValues()
	document := object{
		"openapi":  "3.1.0",
		"info":     object{"title": "motcua", "version": "1", "description": introduction},
		"servers":  []object{{"url": Base}},
		"security": []object{{"key": []string{}}},
		"paths":    s.paths,
		"components": object{
			"schemas":         s.schemas.Named,
			"responses":       object{"Failure": object{"description": "Why it failed.", "content": failure}},
			"securitySchemes": object{"key": object{"type": "http", "scheme": "bearer"}},
		},
	}
	encoded := sync.OnceValues(func() ([]byte, error) { return json.MarshalIndent(document, "", " ") })
	s.mux.HandleFunc("GET "+Base+"/openapi.json", func(w http.ResponseWriter, r *http.Request) {
		if body, err := encoded(); err != nil {
			s.fail(w, r, err)
		} else {
			send(w, http.StatusOK, jsonType, body)
		}
	})
}
