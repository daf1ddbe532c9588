package datadir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/replication/storage/disk"
)

type settings struct {
	Name string `json:"name"`
}

func TestLoad(t *testing.T) {
	for _, c := range []struct {
		what, content string
		strict        bool
		cause         string // "" if the file is read
	}{
		{"plain", `{"name": "Hòa"}`, true, ""},
		{"saved by Notepad", "\ufeff{\r\n\"name\": \"Hòa\"\r\n}\r\n", false, ""},
		{"a later version's key", `{"name": "Hòa", "later": 1}`, false, ""},
		{"a mistyped key", `{"nmae": "Hòa"}`, true, `unknown field "nmae"`},
		{"another encoding", "{\n\"name\": \"H\xf2a\"}", false, "line 2, column 11"},
		{"another encoding, strict", "{\n\"name\": \"H\xf2a\"}", true, "save the file as UTF-8"},
		{"a missing colon", "{\n\n\"name\" \"Hòa\"\n}", false, "line 3, column 8: invalid character"},
		{"a missing colon, strict", "{\n\n\"name\" \"Hòa\"\n}", true, "line 3, column 8: invalid character"},
		{"empty", "", false, "unexpected EOF"},
		{"too large", `{"name": "Hòa"}` + strings.Repeat(" ", maxJSON), false, "larger than 16 MiB"},
	} {
		f := JSONFile{Path: filepath.Join(t.TempDir(), "s.json"), Remedy: "write it again", Strict: c.strict}
		if err := os.WriteFile(f.Path, []byte(c.content), 0o600); err != nil {
			t.Fatal(err)
		}
		var got settings
		err := f.Load(&got)
		if c.cause == "" {
			if err != nil || got.Name != "Hòa" {
				t.Errorf("%s: %+v, %v", c.what, got, err)
			}
			continue
		}
		for _, want := range []string{f.Path, c.cause, f.Remedy} {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want %q in it", c.what, err, want)
			}
		}
	}
}

func TestAMissingFile(t *testing.T) {
	f, got := JSONFile{Path: filepath.Join(t.TempDir(), "s.json")}, settings{"default"}
	if err := f.Load(&got); err != nil || got.Name != "default" {
		t.Errorf("%+v, %v", got, err)
	}
	f.Required = true
	if err := f.Load(&got); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a required file: %v", err)
	}
}

func TestAFailedSaveLeavesTheFile(t *testing.T) {
	f := JSONFile{Path: filepath.Join(t.TempDir(), "s.json")}
	if err := f.Save(settings{"Hòa"}); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(f.Path); err != nil || disk.OpenToOthers(info.Mode()) {
		t.Errorf("others may read it (%v)", err)
	}
	for _, bad := range []any{func() {}, settings{strings.Repeat("a", maxJSON)}} {
		if err := f.Save(bad); err == nil || !strings.Contains(err.Error(), f.Path) {
			t.Errorf("save %T: %v", bad, err)
		}
	}
	var got settings
	if err := f.Load(&got); err != nil || got.Name != "Hòa" {
		t.Errorf("%.20q, %v", got.Name, err)
	}
}
