//go:build e2e

package main

import (
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/bench"
	"motcua/cmd/province"
	"motcua/crypto/testdata/testenv"
)

// postAs signs in at a desk of the demo, sends one form, and returns the page that follows.
func postAs(t *testing.T, d *province.Demo, desk, login, path string, form url.Values) string {
	t.Helper()
	jar, _ := cookiejar.New(nil)
	post := func(path string, form url.Values) string {
		form.Set("once", rand.Text())
		r, err := (&http.Client{Jar: jar}).PostForm(desk+path, form)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		page, err := io.ReadAll(r.Body)
		if err != nil || r.StatusCode != http.StatusOK {
			t.Fatalf("%s: %s, %v\n%s", path, r.Status, err, page)
		}
		return string(page)
	}
	account := d.Accounts[slices.IndexFunc(d.Accounts, func(a province.Login) bool { return a.Login == login })]
	post("/sign-in", url.Values{"login": {login}, "password": {account.Password}})
	return post(path, form)
}

// The commands of deploy/manual/integration/api.md are run as they stand there.
func TestTheIntegratorsFirstPageWorksAgainstTheDemo(t *testing.T) {
	testenv.Need(t, "curl", "jq", "python3")
	manual, err := os.ReadFile("../../deploy/manual/integration/api.md")
	if err != nil {
		t.Fatal(err)
	}
	d := startProvince(t, shortTemp(t))
	i := slices.IndexFunc(d.Plan.Offices, func(o province.OfficePlan) bool { return o.Slug == "dien-an" })
	usual, err := province.NewPlan(d.Plan.State, province.DefaultPort, d.Plan.Founded)
	if err != nil || !strings.Contains(string(manual), "MOTCUA_API="+usual.Offices[i].Portal()) {
		t.Errorf("the page does not name the demo's address of Diên An (%v)", err)
	}
	portal := d.Plan.Offices[i].Portal()
	made := postAs(t, d, portal+"/en/desk", "quantri.dien-an", "/keys/make", url.Values{
		"name": {"Sổ khai sinh"}, "purpose": {"ghi sổ"}, "roles": {"desk-specialist"}, "personal": {"all"},
		"field-civil_status": {"true"}, "until": {time.Now().AddDate(0, 1, 0).Format(time.DateOnly)},
	})
	key := regexp.MustCompile(`motcua_(\w{16})_\w+`).FindStringSubmatch(made)
	if key == nil {
		t.Fatalf("no key in %s", made)
	}
	postAs(t, d, portal+"/en/desk", "cv.dien-an", "/keys/"+key[1]+"/mandate", url.Values{"decision": {"12/QĐ"}})
	if _, err := d.Order(t.Context(), "cut", "dien-an"); err != nil {
		t.Fatal(err)
	}
	script := ""
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllSubmatch(manual, -1) {
		script += string(block[1])
	}
	reader := fine(t, "node", "program-key", "--data", d.Folder("dien-an"), "--name", "a", "--purpose", "b",
		"--fields", "land")
	shell := exec.Command("sh", "-ec", script+"MOTCUA_KEY="+reader+"\napi /dossiers/$id")
	shell.Dir = "../.."
	shell.Env = append(os.Environ(), "MOTCUA_API="+portal+"/api/v1", "MOTCUA_KEY="+key[0], "TMPDIR="+t.TempDir())
	out, err := shell.CombinedOutput()
	t.Logf("%s", out)
	for _, want := range []string{
		`["1.001193",`, `"step": "appraise"`, `"rule": "steps_left"`, "approved as number 1", `["returned",`,
		`["decided","Sổ khai sinh","`, `"other_field"`,
	} {
		if err != nil || !strings.Contains(string(out), want) {
			t.Errorf("%s is missing (%v)", want, err)
		}
	}
	exportsABirth(t, d.Folder("dien-an"))
}

// Every figure is taken, and nothing is left behind. How good they are says nothing here.
func TestTheInterfaceIsMeasured(t *testing.T) {
	dir := shortTemp(t)
	var said strings.Builder
	cmd := program(t, "bench", "interface", "--short", "--json", "--dir", dir)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %s", err, &said)
	}
	t.Logf("%s", out)
	goals := map[string]string{}
	for line := range strings.Lines(string(out)) {
		var m bench.Measure
		if err := json.Unmarshal([]byte(line), &m); err != nil {
			t.Fatal(err)
		}
		goals[m.Name] = m.Goal
		if m.Unit == "events" && !*m.Met {
			t.Errorf("over kill -9 on both sides: %s", line)
		}
	}
	for name, want := range map[string]string{
		"writes/32": "", "reads/32": "", "events behind, stream, most": "", "events not applied once, webhook": "<= 0",
	} {
		if got, ok := goals[name]; !ok || got != want {
			t.Errorf("%s: measured = %v, goal = %q, want %q", name, ok, got, want)
		}
	}
	if left, err := filepath.Glob(filepath.Join(dir, "*")); err != nil || len(left) > 0 {
		t.Errorf("%v is left behind (%v)", left, err)
	}
}
