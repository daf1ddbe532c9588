package formfile

import (
	"encoding/json"
	"errors"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/document/docx"
	"motcua/replication"
)

func rtf(text string) []byte { return []byte(`{\rtf1 ` + text + `}`) }

func described(name string) File {
	f, _ := Describe(name, rtf(name))
	return f
}

var birth = directory.Procedure{Code: "1.001193", Requirements: []directory.Requirement{
	{ID: "form", Name: directory.Text{VI: "Tờ khai đăng ký"}},
	{ID: "birth_proof", Name: directory.Text{VI: "Giấy chứng sinh"}},
}}

func TestAFileIsToldByItsContent(t *testing.T) {
	const compound, word = "\xd0\xcf\x11\xe0", "W\x00o\x00r\x00d\x00D\x00o\x00c\x00u\x00m\x00e\x00n\x00t"
	packed, err := docx.Pack("<document/>", "<styles/>")
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range []struct {
		content, name string
		err           error
	}{
		{string(packed), "Mẫu 1.2.docx", nil},
		{compound + word, "Mẫu 1.2.doc", nil},
		{compound + word + "_\x00V\x00B\x00A\x00_\x00P\x00R\x00O\x00J\x00E\x00C\x00T", "", ErrUnfit},
		{string(packed[:len(packed)/2]), "", ErrUnfit},
		{compound, "", ErrKind},
		{"<html>", "", ErrKind},
		{"", "", ErrKind},
		{compound + word + strings.Repeat(" ", MaxSize), "", ErrTooLarge},
	} {
		f, err := Describe(`C:\mau\Mẫu 1.2.PDF`, []byte(c.content))
		if f.Name != c.name || !errors.Is(err, c.err) {
			t.Errorf("case %d = %q, %v; want %q, %v", i, f.Name, err, c.name, c.err)
		}
	}
}

func TestADamagedFileIsLackingAgain(t *testing.T) {
	folder := Folder(t.TempDir())
	id := digest.Of(rtf("a"))
	if err := errors.Join(folder.Put(rtf("a")), os.WriteFile(folder.path(id), rtf("b"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if _, err := folder.Read(id); !errors.Is(err, ErrNotHere) {
		t.Errorf("Read = %v, want ErrNotHere", err)
	}
	if folder.Has(id) {
		t.Error("the damaged file stays")
	}
}

func TestAnOfficeIsOwedWhatItsListLacks(t *testing.T) {
	folder := Folder(t.TempDir())
	now := time.Date(2026, 12, 1, 9, 0, 0, 0, directory.Zone)
	named := []digest.Digest{digest.Of(rtf("a")), digest.Of(rtf("b")), digest.Of(rtf("not here"))}
	err := errors.Join(folder.Put(rtf("a")), folder.Put(rtf("b")),
		folder.NoteHeld("empty", nil, now), folder.NoteHeld("one", named[:1], now),
		folder.NoteHeld("old", nil, now.AddDate(-1, 0, 0)))
	if err != nil {
		t.Fatal(err)
	}
	for office, want := range map[replication.Name]int{"empty": 2, "one": 1, "old": 0, "unlisted": 0} {
		if got := len(folder.Owed(office, named, now)); got != want {
			t.Errorf("%s is owed %d files, want %d", office, got, want)
		}
	}
}

func TestAChangeHoldsFromItsDay(t *testing.T) {
	const today directory.Date = "2026-12-01"
	var table Table
	for _, c := range []struct {
		file File
		day  int
		want string // on three days from today
	}{
		{described("a"), 0, "aaa"}, {described("b"), 1, "abb"}, {File{}, 2, "ab-"}, {described("a"), 1, "aaa"},
		{described("c"), 0, "ccc"}, {described("c"), 2, "ccc"}, {File{}, 0, "---"},
	} {
		table = table.With(Attachment{Procedure: birth.Code, Requirement: "form", File: c.file}, today.AddDays(c.day), today)
		body, _ := json.Marshal(table)
		annex := func(string, directory.Date) (directory.Annex, bool) { return directory.Annex{Body: body}, true }
		got := ""
		for day := range 3 {
			got += (Attached(annex, birth.Code, today.AddDays(day))["form"].Name + "-")[:1]
		}
		if got != c.want {
			t.Errorf("files = %s, want %s", got, c.want)
		}
		tables := catalogue.Tables{Procedures: []directory.Procedure{birth}}
		if found := Lint("files_3", body, tables); found != nil {
			t.Errorf("%s: %v", c.want, found)
		}
		if found := Lint("files_4", body, tables); len(found) != len(table.Files) {
			t.Errorf("%s in another annex: %v", c.want, found)
		}
	}
	if len(table.Files) > 0 {
		t.Errorf("rows that have ended stay: %v", table.Files)
	}
}

func TestAPlanAccountsForEveryFile(t *testing.T) {
	planner := Planner{
		Procedures: []directory.Procedure{birth, {Code: "2.000001"}},
		Attached:   func(string) map[string]File { return map[string]File{"form": described("1.001193/old.doc")} },
	}
	for paths, want := range map[string]string{
		"1.001193_birth_proof.doc":                   "attach birth_proof",
		"1.001193.000.00.00.H32 giay-chung-sinh.DOC": "attach birth_proof",
		"2.000001/1.001193/form/a.doc":               "replace form",
		"1.001193/old.doc":                           "unchanged form",
		"1.001193/2027/old.doc":                      "replace form",
		"1.001193/chứng sinh.doc":                    "guess birth_proof",
		"1.001193, 2.000001.doc":                     "guess form|no-document",
		"1.001193/form/a.doc|1.001193/form/b.doc":    "conflict form|conflict form",
		"1.001193/a.doc|1.001193/form/b.doc":         "conflict form|replace form",
		"1.0011934.doc|11.001193.doc|form.doc":       "unknown-code|unknown-code|no-code",
	} {
		folder := fstest.MapFS{"~lock.doc": {}}
		for path := range strings.SplitSeq(paths, "|") {
			folder[path] = &fstest.MapFile{Data: rtf(path)}
		}
		lines, err := planner.Plan("mau", folder)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, l := range lines {
			got = append(got, strings.TrimSpace(string(l.Status)+" "+l.Requirement))
		}
		if strings.Join(got, "|") != want+"|other-kind" {
			t.Errorf("%s: %q, want %s", paths, got, want)
		}
	}
}
