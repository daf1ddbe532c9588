package main

import (
	"maps"
	"slices"
	"testing"
)

func TestAdded(t *testing.T) {
	const frame = `import "toy/internal/ui"; type Frame struct{ Style ui.Style };`
	before := map[string]string{"page": frame, "internal/ui": "type Style struct{}"}
	released := module(t, before)

	for name, c := range map[string]struct {
		dir, source string
		want        []string
	}{
		"unexported names": {"page", frame + "func show() {}; func (Frame) hide() {}", nil},
		"internal names":   {"internal/form", "type Field struct{ Label string }", nil},
		"declarations": {
			"page", frame + "const Width = 1; var Blank Frame; func Show() {}",
			[]string{"page.Blank", "page.Show", "page.Width"},
		},
		"a field": {
			"page", `import "toy/internal/ui"; type Frame struct{ Style ui.Style; Title string }`,
			[]string{"page.Frame.Title"},
		},
		"methods": {
			"page", frame + "func (Frame) Hide() {}; func (*Frame) Show() {}",
			[]string{"page.Frame.Hide", "page.Frame.Show"},
		},
		"a field of an internal type that a public one shows": {
			"internal/ui", "type Style struct{ Bold bool }",
			[]string{"internal/ui.Style.Bold"},
		},
		"a package with types": {
			"form", "type Field struct{ Label, id string }; func (*Field) Set() {}; type Rule interface{ Check() }",
			[]string{"form.Field", "form.Field.Label", "form.Field.Set", "form.Rule", "form.Rule.Check"},
		},
	} {
		after := maps.Clone(before)
		after[c.dir] = c.source

		if got := added(released, module(t, after)); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
