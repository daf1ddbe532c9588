package bagit

import (
	"errors"
	"io/fs"
	"os"
	"testing"
	"testing/fstest"

	"motcua/crypto/digest"
)

func line(name, text string) string { return digest.Of([]byte(text)).String() + "  " + name + "\n" }

func TestABagIsWholeOrItsFaultIsNamed(t *testing.T) {
	payload := line("data/a/paper.pdf", "paper")
	for fault, change := range map[string]func(map[string]string){
		"":                 func(map[string]string) {},
		"data/a/paper.pdf": func(f map[string]string) { f["data/a/paper.pdf"] = "papex" },
		"data/added.pdf":   func(f map[string]string) { f["data/added.pdf"] = "" },
		Declaration:        func(f map[string]string) { delete(f, Declaration) },
		TagManifest:        func(f map[string]string) { f[TagManifest] += line("../outside", "") },
		payloadManifest:    func(f map[string]string) { f[payloadManifest] = ""; delete(f, "data/a/paper.pdf") },
	} {
		files := map[string]string{
			"data/a/paper.pdf": "paper", Declaration: "1.0", payloadManifest: payload,
			TagManifest: line(Declaration, "1.0") + line(payloadManifest, payload),
		}
		change(files)
		dir := t.TempDir()
		bag := fstest.MapFS{}
		for name, text := range files {
			bag[name] = &fstest.MapFile{Data: []byte(text)}
		}
		if err := os.CopyFS(dir, bag); err != nil {
			t.Fatal(err)
		}
		_, err := Open(dir)
		if broken, _ := errors.AsType[*NotWhole](err); (err == nil) != (fault == "") || err != nil && broken.Path != fault {
			t.Errorf("want a fault at %q: %v", fault, err)
		}
	}
}

func FuzzManifest(f *testing.F) {
	f.Add(line("data/a", "") + line("data/b", "b"))
	f.Add(line("/etc/a", "") + "\r\n")
	f.Fuzz(func(t *testing.T, text string) {
		files, _ := parseManifest(text)
		for name := range files {
			if !fs.ValidPath(name) {
				t.Errorf("%q is taken for a path in a bag", name)
			}
		}
	})
}
