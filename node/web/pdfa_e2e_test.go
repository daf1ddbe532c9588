//go:build e2e

package web

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
	"motcua/node/web/pages/result"
)

func TestSignedResultsArePDFA(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("vanthu", district)
	a := p.Accounts["vanthu"]
	a.Grants = []directory.Grant{{Office: district, Role: directory.DeskOfficer}}
	p.putAccount(a)
	_, b, paths := p.atDistrict(t, 3)
	p.nodes[district].Accounts.RefreshStaff(t.Context())

	sign := func(dossier string, typed ...string) {
		b.get(dossier+"/draft").proposes("", nil, typed...)
		b.get(dossier).link("/review").fill(queuePage, "pin", trustmock.PIN).sees()
	}
	issued := func(dossier, name string) string {
		return unzipped(t, b.get(dossier).link("/proof").body)["ket-qua/01 "+name+".pdf"]
	}

	sign(paths[0])
	sign(paths[1], "outcome", "rejected", "reason", "Đã nhận hỗ trợ ở nơi khác")
	b.get(bookPage).link("/settings").fill("/settings", "sign", "UBND", "clerk-vanthu", "true").sees()
	sign(paths[2])
	p.nodes[district].officer(t, "vanthu").get(issuePage + "?all").fill(result.IssuePath).sees("Đã ban hành 1")

	w := newCopyWard(t)
	w.asks("Thẻ căn cước").enter()
	slip := w.scans("Can cuoc").link("/slip").body
	w.signsAll(trustmock.PIN).sees()

	files := map[string]string{
		"decision": issued(paths[0], "Quyết định 01-QĐ-UBND"),
		"refusal":  issued(paths[1], "Thông báo không chấp thuận 01-TB-UBND"),
		"by-clerk": issued(paths[2], "Quyết định 02-QĐ-UBND"),
		"copy":     w.node.portalOf(t, "sau").get("/vi/papers").link("/papers/").body,
		"slip":     slip,
	}
	said := veraPDF(t, files)
	for name := range files {
		want := "PASS " + name
		if name == "slip" { // it is no result, and shows that the check can fail
			want = "FAIL " + name
		}
		if !strings.Contains(said, want) {
			t.Errorf("veraPDF does not say %s:\n%s", want, said)
		}
	}
}

// veraPDF returns a line for each file: its verdict as PDF/A-2b, and its name.
func veraPDF(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, file := range files {
		printtest.Save(t, "pdfa-"+name+".pdf", []byte(file))
		must(t, os.WriteFile(filepath.Join(dir, name+".pdf"), []byte(file), 0o600))
	}

	program := testenv.Installed(t, "verapdf/bin/verapdf")
	cmd := exec.CommandContext(t.Context(), program, "--flavour", "2b", "--format", "text", "--verbose", dir)
	cmd.Env = append(os.Environ(), "JAVACMD="+testenv.Installed(t, "verapdf/bin/java"))
	said, _ := cmd.CombinedOutput() // it fails if a file does
	return strings.ReplaceAll(string(said), dir+"/", "")
}
