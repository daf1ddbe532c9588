package web_test

import (
	"regexp"
	"testing"

	"motcua/node/web/archivepack"
)

// FuzzFileName: whatever a file was called, its name in a package needs no escape in a manifest, an address or any
// file system.
func FuzzFileName(f *testing.F) {
	for _, name := range []string{"Giấy khai sinh (bản 2).PDF", "../testkit", "a%0Ab\n.jpg", "出生.png", ".", "x.y/z", ""} {
		f.Add(name)
	}
	plain := regexp.MustCompile(`^[a-zA-Z0-9]([a-zA-Z0-9.-]{0,70}[a-zA-Z0-9])?$`)
	f.Fuzz(func(t *testing.T, name string) {
		if got := archivepack.FileName(name); !plain.MatchString(got) {
			t.Errorf("%q becomes %q", name, got)
		}
	})
}
