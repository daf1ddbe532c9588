package main

import (
	"go/types"
	"os"
	"path"
	"slices"
	"testing"
	"testing/fstest"
)

// module loads a module with one file in each package. The files need no package clause.
func module(t *testing.T, packages map[string]string) *types.Package {
	t.Helper()
	files := fstest.MapFS{"go.mod": {Data: []byte("module toy\n\ngo 1.27\n")}}
	for dir, source := range packages {
		files[dir+"/file.go"] = &fstest.MapFile{Data: []byte("package " + path.Base(dir) + "\n" + source)}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	p, err := newLoader().load(dir)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestIncompatible(t *testing.T) {
	const (
		frame  = "type Frame struct{ Title string }; func (*Frame) Show(int) {}"
		alias  = `import "toy/internal/ui"; type Frame = ui.Frame`
		sample = `import "toy/page"; type Sample struct{ Frame page.Frame }`
	)
	released := module(t, map[string]string{"page": frame, "sample": sample, "internal/old": "func Gone() {}"})
	for name, c := range map[string]struct {
		packages map[string]string
		want     []string
	}{
		"a type moves and leaves an alias": {
			map[string]string{"internal/ui": frame, "page": alias, "sample": sample},
			nil,
		},
		"a moved type changes": {
			map[string]string{
				"internal/ui": "type Frame struct{}; func (*Frame) Show() {}", "page": alias, "sample": sample,
			},
			[]string{"page.Frame.Show: changed from func(int) to func()", "page.Frame.Title: removed"},
		},
		"a field gets a copy of its type": {
			map[string]string{
				"internal/ui": frame, "page": frame,
				"sample": `import "toy/internal/ui"; type Sample struct{ Frame ui.Frame }`,
			},
			[]string{"sample.Sample.Frame: changed from page.Frame to internal/ui.Frame"},
		},
		"a package is gone": {
			map[string]string{"page": frame},
			[]string{"sample.Sample: removed"},
		},
	} {
		if got := incompatible(released, module(t, c.packages)); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
