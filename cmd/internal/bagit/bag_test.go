package bagit

import (
	"archive/tar"
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/digest"
)

func line(name, text string) string { return digest.Of([]byte(text)).String() + "  " + name + "\n" }

func stream(files map[string]string) *bytes.Buffer {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for name, text := range files {
		w.WriteHeader(&tar.Header{Name: "bag/" + name, Size: int64(len(text))})
		w.Write([]byte(text))
	}
	w.Close()
	return &b
}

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
		if name, err := Unpack(stream(files), dir, func(string) {}); err != nil || name != "bag" {
			t.Fatal(name, err)
		}
		_, err := Open(dir)
		if broken, _ := errors.AsType[*NotWhole](err); (err == nil) != (fault == "") || err != nil && broken.Path != fault {
			t.Errorf("want a fault at %q: %v", fault, err)
		}
	}
}

func TestAStreamWritesOnlyIntoItsFolder(t *testing.T) {
	dir := t.TempDir()
	_, err := Unpack(stream(map[string]string{"../beside": ""}), filepath.Join(dir, "in"), func(string) {})
	if left, _ := os.ReadDir(dir); err == nil || len(left) > 0 {
		t.Errorf("%v, %v", left, err)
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
