package update

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheOfficesOfAServerKeepOneCopyOfAProgram(t *testing.T) {
	dir := t.TempDir()
	a, b, c := Folder(filepath.Join(dir, "A")), Folder(filepath.Join(dir, "B")), Folder(filepath.Join(dir, "C"))
	installed := filepath.Join(t.TempDir(), "motcua")
	put(installed, "v2")
	must(0, os.Mkdir(a.shared(""), 0o700))
	p := *must(a.keep(strings.NewReader("v2"), "v2"))
	must(b.keep(strings.NewReader("v2"), "v2"))
	must(c.keepFile(installed, "v2"))
	same := func(x, y Folder) bool { return os.SameFile(must(os.Stat(x.Path(p))), must(os.Stat(y.Path(p)))) }
	if !same(a, b) || !same(a, c) {
		t.Fatal("each office has its own copy")
	}

	put(a.Path(p), "damaged")
	must(b.keep(strings.NewReader("v2"), "v2"))
	must(c.keepFile(installed, "v2"))
	if !b.whole(p) || !same(b, c) {
		t.Fatal("a damaged copy is handed on")
	}

	for _, f := range []Folder{a, b, c} {
		if must(0, TidyShared(dir)); !exists(a.shared(p.file())) {
			t.Fatal("a program in use is removed")
		}
		f.tidy(State{})
	}
	if must(0, TidyShared(dir)); exists(a.shared(p.file())) {
		t.Error("a program that no office has is kept")
	}
}
