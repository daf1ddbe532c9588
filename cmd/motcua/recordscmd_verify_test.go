package main

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"motcua/cmd/internal/bagit"
	"motcua/cmd/internal/commands/nodecmd"
	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
)

func TestAnAddedFileIsToldFromAChangedOne(t *testing.T) {
	line := func(name string, b []byte) []byte { return []byte(digest.Of(b).String() + "  " + name + "\n") }
	paper := []byte("paper")
	payload := line("data/paper.pdf", paper)
	files := fstest.MapFS{
		"data/paper.pdf":      {Data: paper},
		"manifest-sha256.txt": {Data: payload},
		bagit.TagManifest:     {Data: line("manifest-sha256.txt", payload)},
	}

	for _, step := range []struct {
		name, says string
		want       error
	}{
		{"manifest-sha512.txt", "manifest-sha512.txt was added outside", nil},
		{"data/Thumbs.db", "data/Thumbs.db was added. The package's own files are whole", bagit.ErrUnlisted},
		{"data/paper.pdf", "data/paper.pdf was changed", bagit.ErrChanged},
	} {
		files[step.name] = &fstest.MapFile{Data: []byte("x")}
		dir := t.TempDir()
		if err := os.CopyFS(dir, files); err != nil {
			t.Fatal(err)
		}

		if _, err := bagit.Open(dir); !errors.Is(err, step.want) {
			t.Errorf("with %s: %v, want %v", step.name, err, step.want)
		}
		r := nodecmd.VerifyArchive(i18n.EN, evidence.Known{}, dir)
		if got := fmt.Sprint(r.Faults, r.Notes); !strings.Contains(got, step.says) {
			t.Errorf("the report says %s, want %q", got, step.says)
		}
	}
}
