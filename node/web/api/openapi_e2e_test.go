//go:build e2e

package api

import (
	"bytes"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	ot "motcua/node/testkit/officetest"
)

// run runs a command in a folder with the address and key of a program, and returns what it printed.
func (g *program) run(dir string, line ...string) string {
	g.t.Helper()
	server := httptest.NewServer(g.handler)
	defer server.Close()
	cmd := exec.CommandContext(g.t.Context(), line[0], line[1:]...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "MOTCUA_API="+server.URL+Base, "MOTCUA_KEY="+g.secret)
	out, err := cmd.CombinedOutput()
	if err != nil {
		g.t.Fatalf("%v: %v\n%s", line, err, out)
	}
	return string(out)
}

func TestAGeneratedClientDoesTheWork(t *testing.T) {
	generator, dir := testenv.Installed(t, "bin/oapi-codegen"), t.TempDir()
	g := newProgram(withCatalogue(t), ot.Commune).mandated()
	ot.Must(t, os.CopyFS(dir, os.DirFS("testdata/client")),
		os.Rename(filepath.Join(dir, "main.go.txt"), filepath.Join(dir, "main.go")),
		os.WriteFile(filepath.Join(dir, "openapi.json"), g.raw("GET", "/openapi.json", "").Body.Bytes(), 0o600))
	g.run(dir, generator, "-package", "main", "-generate", "types,client", "-o", "client.go", "openapi.json")
	const want = "đăng ký khai sinh\nH32.22327-261125-0001 appraise\nother_step\ndone approved\n%PDF-1.4 result\n"
	if got := g.run(dir, "go", "run", "-trimpath", "."); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestTheSampleProgramKeepsARegister(t *testing.T) {
	python, dir := testenv.Program(t, "python3"), t.TempDir()
	sample := ot.MustOf(filepath.Abs("../../../deploy/sample/birth_register.py"))
	if n := bytes.Count(ot.MustOf(os.ReadFile(sample)), []byte("\n")); n >= 100 {
		t.Errorf("the sample has %d lines", n)
	}
	g := newProgram(withCatalogue(t), ot.Commune)
	born := func(child string) string {
		return "/dossiers/" + g.post("/dossiers", `{"procedure": "1.001193", "channel": "in_person", "applicant":
			{"name": "Mẹ"}, "answers": {"child_born": "2026-11-01", "mother_name": "Mẹ", "child_name": "`+child+`"}}`).
			is(201).at("id")
	}
	registered := func(want string) {
		t.Helper()
		said := g.run(dir, python, sample, "births.db")
		got := g.run(dir, python, "-c", `import sqlite3; print(*sqlite3.connect("births.db").execute(
			"SELECT number, child, code FROM births WHERE registered IS NOT NULL"))`)
		if strings.TrimSpace(got) != want {
			t.Fatalf("the register has %s, want %s; the sample said:\n%s", got, want, said)
		}
	}
	first, onPaper := born("Bé Am"), born("")
	registered("")
	g.get(first).is(200, "step", "decide")
	g.post(first+"/ask", `{"wants": [{"field": "child_name", "reason": "sai tên"}]}`).is(200)
	g.post(first+"/complete", `{"answers": {"child_name": "Bé <An>"}}`).is(200)
	registered("")

	twice := born("Bé <An>")
	g.mandated()
	registered("(1, 'Bé <An>', 'H32.22327-261125-0001')")
	registered("(1, 'Bé <An>', 'H32.22327-261125-0001')")
	g.get(onPaper).is(200, "step", "appraise")
	g.get(twice).is(200, "step", "appraise")
	d := g.get(first).is(200, "status", "done", "results.0.name", "khai-sinh-1.odt", "history.5", "")
	result := g.get(first + "/files/" + d.at("results.0.id")).Body.String()
	if !strings.Contains(result, "Bé &lt;An&gt;") {
		t.Errorf("the result is %q", result)
	}

	far := newProgram(g.node.Province, ot.Island)
	filed := far.post("/dossiers", `{"procedure": "1.001193", "channel": "in_person", "office": "H32.22327",
		"applicant": {"name": "Mẹ"}, "answers": {"child_born": "2026-11-02", "mother_name": "Mẹ", "child_name": "Ba"}}`)
	g.node.Province.Carry()
	registered("(1, 'Bé <An>', 'H32.22327-261125-0001') (2, 'Ba', '" + filed.is(201).at("code") + "')")
	g.node.Province.Carry()
	far.get("/dossiers/"+filed.at("id")).is(200, "status", "done")
}
