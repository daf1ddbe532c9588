//go:build e2e

package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
)

// evidence is what the applicant does for a third party: he downloads the file at a third office, and the command says
// without any network that the result is genuine.
func (j *journey) evidence(b *browser, code string) {
	j.t.Helper()
	path := filepath.Join(j.t.TempDir(), code+".motcua")
	if err := os.WriteFile(path, []byte(b.download("Tải bằng chứng", "Bằng chứng của hồ sơ")), 0o600); err != nil {
		j.t.Fatal(err)
	}
	var status struct{ Fingerprint string }
	exit, out, errs := typed(j.t, "node", "status", "--data", j.demo.Folder(third), "--json")
	if err := json.Unmarshal([]byte(out), &status); exit != 0 || err != nil {
		j.t.Fatalf("node status: exit %d, %v %s", exit, err, errs)
	}
	exit, out, errs = typed(j.t, "verify", "--province", status.Fingerprint, path, j.pdf)
	for _, want := range []string{"Hợp lệ.", code, "Lê Thị Hường", "đúng là kết quả của hồ sơ",
		"Quyết định: Phê duyệt", "tỉnh ghi nhận"} {
		if exit != 0 || !strings.Contains(out, want) {
			j.t.Errorf("verify: exit %d, want exit 0 and %q\n%s%s", exit, want, out, errs)
		}
	}
	if strings.Contains(out, "✗") {
		j.t.Errorf("something is not proven:\n%s", out)
	}
	j.receipt(b, code, path)
	if exit, _, errs = typed(j.t, "verify", "--lang", "en", path, os.Args[0]); exit != 1 ||
		!strings.Contains(errs, "no document or result") {
		j.t.Errorf("verify another file: exit %d, %s", exit, errs)
	}
}
