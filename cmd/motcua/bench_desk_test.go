package main

import (
	"strings"
	"testing"
)

// Every figure is taken from a page that shows a dossier. How good they are says nothing here.
func TestTheDeskIsMeasured(t *testing.T) {
	out, err := program(t, "bench", "desk", "--short", "--json", "--dir", shortTemp(t)).CombinedOutput()
	for goal, want := range map[string]int{`"<= 1"`: 1, `"<= 50"`: 10, `"<= 100"`: 1} {
		if n := strings.Count(string(out), goal); err != nil || n != want {
			t.Fatalf("%d figures with the goal %s, want %d: %v: %s", n, goal, want, err, out)
		}
	}
}
