package web

import (
	"fmt"
	"strings"
	"testing"

	"motcua/node/dossier/action"
	"motcua/node/web/pages/desk"
)

// New makes the same check with all features mounted, so every test of a page holds it.
func TestEveryActHasItsHandlerAndFields(t *testing.T) {
	alone := desk.NewActPages(nil, nil, new(desk.DossierPages))
	said := fmt.Sprint(alone.Check())
	for _, want := range []string{"the act pay lacks a handler", "the act pay lacks the controls of its field"} {
		if !strings.Contains(said, want) {
			t.Errorf("without the later features the check does not say %q:\n%s", want, said)
		}
	}
}

func TestAnActIsMountedOnce(t *testing.T) {
	acts := desk.NewActPages(nil, nil, new(desk.DossierPages))
	for name, mount := range map[string]func(){
		"handler": func() { acts.Handle(action.Received, desk.ActHandler{}) },
		"field":   func() { acts.Field(action.Note, desk.ActField{}) },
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
