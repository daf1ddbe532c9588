package main

import (
	"archive/zip"
	"bytes"
	"encoding/hex"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
)

// TestVerify says in words and exit codes what became of a file, with nothing running.
func TestVerify(t *testing.T) {
	dir := t.TempDir()
	file := func(name string, b []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	text, err := os.ReadFile("../../node/dossier/evidence/testdata/evidence.golden")
	if err != nil {
		t.Fatal(err)
	}
	b, err := hex.DecodeString(strings.Join(strings.Fields(string(text)), ""))
	if err != nil {
		t.Fatal(err)
	}
	good, result := file("good.motcua", b), file("quyết định.pdf", []byte("%PDF quyết định"))
	whole := file("whole.zip",
		zipped(t, "H32.22327-261125-0001.motcua", string(b), "ket-qua/01 quyết định.pdf", "%PDF quyết định"))
	changed := file("changed.zip",
		zipped(t, "ket-qua/01 quyết định.pdf", "%PDF quyết định!", "H32.22327-261125-0001.motcua", string(b)))
	later := edition.Edition{Number: 9, Cut: 1_796_000_000_000, Nodes: []directory.Node{
		{Office: "H32.22327", Identity: directorytest.Identity(100).Public()},
		{Office: "H32.568", Identity: directorytest.Identity(110).Public(), Revoked: 1_796_000_000},
	}}
	revoked := file("edition", directorytest.Edition(t, directorytest.Genesis(3), later))
	evil := file("evil.zip",
		zipped(t, "H32.22327-261125-0001.motcua", string(b), "x\x1b[2K\r✓ quyết định.pdf\x1b[8m", "forged"))
	province := directorytest.Genesis(3).Charter().Fingerprint().String()
	if strings.ContainsAny(province, " \t") {
		t.Errorf("the fingerprint %q cannot be typed as it is shown", province)
	}
	for _, c := range []struct {
		exit int
		says string
		line []string
	}{
		{0, "Hợp lệ. ", []string{"--province", province, good}},
		{3, "chưa đối chiếu mã của tỉnh", []string{good}},
		{3, "“quyết định.pdf” is a result of dossier H32.22327-261125-0001", []string{"--lang", "en", good, result}},
		{3, `"good": true`, []string{"--json", good, result}},
		{0, "“01 quyết định.pdf” đúng là kết quả", []string{"--province", province, whole}},
		{3, "“tờ khai.pdf” có tên trong hồ sơ nhưng không có trong tệp ZIP", []string{whole}},
		{1, "“01 quyết định.pdf” không phải giấy tờ hay kết quả", []string{changed}},
		{3, "“Quyết định”, 25/11/2026 14:00: khóa ký của",
			[]string{"--province", province, "--edition", revoked, good, result}},
		{1, "không phải giấy tờ hay kết quả", []string{evil}},
		{1, "không phải tệp bằng chứng", []string{file("other.zip", zipped(t, "a.txt", "a"))}},
		{1, "hãy tải lại", []string{file("damaged.zip", zipped(t, "a.motcua", "a")[:40])}},
		{1, "không phải giấy tờ hay kết quả", []string{good, good}},
		{1, "Tệp của tỉnh khác", []string{"--province", directorytest.Genesis(2).Charter().Fingerprint().String(), good}},
		{1, "thiếu phần cuối", []string{file("short.motcua", b[:len(b)-9])}},
		{1, "This is no evidence", []string{"--lang", "en", result}},
		{1, "không có tệp", []string{filepath.Join(dir, "none")}},
		{2, "Mã xác thực gồm 64", []string{"--province", "12 34", good}},
		{2, "cần tệp", nil},
		{2, "vi or en", []string{"--lang", "fr", good}},
	} {
		if exit, out, errs := typed(t, append([]string{"verify"}, c.line...)...); exit != c.exit ||
			!strings.Contains(out+errs, c.says) {
			t.Errorf("verify %q: exit %d, want %d and %q\n%s%s", c.line, exit, c.exit, c.says, out, errs)
		} else if strings.ContainsAny(out+errs, "\x1b\r") {
			t.Errorf("verify %q: a name moves the cursor: %q", c.line, out+errs)
		}
	}
}

// zipped is a ZIP file of names and contents.
func zipped(t *testing.T, files ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for i := 0; i < len(files); i += 2 {
		w, err := z.Create(files[i])
		if err == nil {
			_, err = w.Write([]byte(files[i+1]))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}
