package desk

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"motcua/node/act"
)

// New makes the same check with all features mounted, so every test of a page holds it.
func TestEveryActHasItsHandlerAndFields(t *testing.T) {
	alone := &ActPages{handlers: maps.Clone(actHandlers), fields: maps.Clone(actFields)}
	said := fmt.Sprint(alone.Check())
	for _, want := range []string{"the act pay lacks a handler", "the act pay lacks the controls of its field"} {
		if !strings.Contains(said, want) {
			t.Errorf("without the later features the check does not say %q:\n%s", want, said)
		}
	}
}

func TestAnActIsMountedOnce(t *testing.T) {
	acts := &ActPages{handlers: maps.Clone(actHandlers), fields: maps.Clone(actFields)}
	for name, mount := range map[string]func(){
		"handler": func() { acts.Handle(act.Received, ActHandler{}) },
		"field":   func() { acts.Field(act.Note, ActField{}) },
	} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("the second takes the place of the first")
				}
			}()
			mount()
		})
	}
}
