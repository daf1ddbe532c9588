//go:build e2e

package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/printtest"
)

func sheetFile(t *testing.T, b []byte) string {
	path := filepath.Join(t.TempDir(), "file")
	officetest.Must(t, os.WriteFile(path, b, 0o600))
	return path
}

// receipt proves the receipt that the applicant gets at a third office: by that office's edition, and by evidence.
func (j *journey) receipt(b *browser, code, evidence string) {
	j.t.Helper()
	pdf := []byte(b.download("PDF A4", "Giấy hẹn và thông báo"))
	printtest.Save(j.t, "demo-a4.pdf", pdf)
	bare := filepath.Join(j.t.TempDir(), "edition")
	typed(j.t, "node", "edition", "--data", j.demo.Folder(third), bare)
	for _, keys := range []string{bare, evidence} {
		exit, out, errs := typed(j.t, "verify", "--edition", keys, sheetFile(j.t, pdf))
		if exit != 3 || !strings.Contains(out, code) || strings.Contains(out, "Lưu ý: cơ quan ký") {
			j.t.Errorf("verify the receipt: exit %d\n%s%s", exit, out, errs)
		}
	}
}

func TestVerifyASheet(t *testing.T) {
	id, g := officetest.MustOf(machinekey.Generate()), directorytest.Genesis(3)
	e := edition.Edition{Number: 3, Nodes: []directory.Node{{Office: "H32.1", Identity: id.Public()}}}
	f := signedqr.KeyFile{Charter: g.Charter(), Edition: directorytest.Edition(t, g, e)}
	keys, bare := "--edition="+sheetFile(t, officetest.MustOf(f.Encode())), "--edition="+sheetFile(t, f.Edition)
	s := officetest.MustOf(signedqr.Put(id.Sign, layout.Sheet{Title: "Giấy hẹn"},
		signedqr.Claim{Code: "H32.1-261125-0001", At: time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)}))
	pdf := officetest.MustOf(signedqr.Seal(id.Sign, s, layout.A4))
	ours := "--province=" + g.Charter().Fingerprint().String()
	other := "--province=" + directorytest.Genesis(5).Charter().Fingerprint().String()
	for _, c := range []struct {
		exit int
		says string
		args []string
	}{
		{0, "Given: 25/11/2026 09:00", []string{keys, ours, s.QR}},
		{3, "source you trust", []string{bare, sheetFile(t, []byte(s.QR+"\r\n"))}},
		{0, "Giấy hẹn", []string{keys, ours, sheetFile(t, pdf)}},
		{3, `"genuine"`, []string{keys, "--json", sheetFile(t, printtest.Photo(t, printtest.Picture(t, pdf, false)))}},
		{1, "Not genuine", []string{keys, strings.Replace(s.QR, "-0001", "-0002", 1)}},
		{1, "file was changed", []string{keys, sheetFile(t, bytes.Replace(pdf, []byte("1.7"), []byte("1.6"), 1))}},
		{1, "incomplete", []string{keys, s.QR[:80]}},
		{1, "not of the one", []string{keys, other, s.QR}},
		{2, "--edition", []string{s.QR}},
		{2, "bare edition", []string{bare, ours, s.QR}},
		{3, "compare the file", []string{keys, sheetFile(t, officetest.MustOf(layout.PDF(s, layout.A4)))}},
	} {
		exit, out, errs := typed(t, append([]string{"verify", "--lang=en"}, c.args...)...)
		if exit != c.exit || !strings.Contains(out+errs, c.says) {
			t.Errorf("exit %d, want %d and %q\n%s%s", exit, c.exit, c.says, out, errs)
		}
	}
}
