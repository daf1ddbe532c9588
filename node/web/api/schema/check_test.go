package schema

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

type order struct {
	Kind  string `json:"kind" enum:"a,b"`
	Day   string `json:"day,omitempty" format:"date"`
	Items []struct {
		Name  string `json:"name" min:"1" max:"2"`
		Count uint16 `json:"count" max:"9"`
	} `json:"items,omitempty" max:"1"`
	Free json.RawMessage `json:"free,omitempty"`
}

// orders are texts with the pointer of their first fault, "ok" for none.
var orders = map[string]string{
	`{"kind": "a", "day": "2028-02-29", "items": [{"name": "ổi", "count": 9}], "free": {"x": [1.5]}}`: "ok",

	`{"kind": "a", "day": null}`:                            "ok",
	`{"kind": "a", "day": "2027-02-29"}`:                    "/day",
	`{"kind": "a", "items": [{"name": "abc", "count": 1}]}`: "/items/0/name",
	`{"kind": "a", "items": [{"name": "a", "count": -1}]}`:  "/items/0/count",
	`{"kind": "a", "items": [{"name": "a", "count": 1.5}]}`: "/items/0/count",
	`{"kind": "a", "items": [null]}`:                        "/items/0",
	`{"kind": "a", "free": {"a/b": 1, "a/b": 2}}`:           "/free/a~1b",
	`{"kind": {"kind": "a"}}`:                               "/kind",
	`{}`:                                                    "/kind",
	strings.Repeat("[", 5000) + strings.Repeat("]", 5000):   "",
}

func TestTheFirstFaultIsNamed(t *testing.T) {
	s := new(Set).Of(reflect.TypeFor[order]())
	for text, want := range orders {
		if got := append(s.Check([]byte(text)), Fault{Pointer: "ok"}); got[0].Pointer != want {
			t.Errorf("%.80s: %v, want %q", text, got, want)
		}
	}
}

// What Check takes, another validator takes too.
func FuzzCheck(f *testing.F) {
	s := new(Set).Of(reflect.TypeFor[order]())
	published, _ := json.Marshal(s.target)
	document, _ := jsonschema.UnmarshalJSON(bytes.NewReader(published))
	c := jsonschema.NewCompiler()
	c.AssertFormat()
	if err := c.AddResource("urn:order", document); err != nil {
		f.Fatal(err)
	}
	other := c.MustCompile("urn:order")
	for text := range orders {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		if len(s.Check(text)) > 0 || bytes.Contains(text, []byte("null")) {
			return
		}
		v, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
		if err == nil {
			err = other.Validate(v)
		}
		if err != nil {
			t.Errorf("%s: %v", text, err)
		}
	})
}

func TestALetterThatWouldBeLostIsRefused(t *testing.T) {
	s := new(Set).Of(reflect.TypeFor[string]())
	for text, faults := range map[string]int{`"\ud83d\ude00"`: 0, `"L\ud83d"`: 1, "\"L\xea\"": 1} {
		if got := s.Check([]byte(text)); len(got) != faults {
			t.Errorf("%q: %v", text, got)
		}
	}
}
