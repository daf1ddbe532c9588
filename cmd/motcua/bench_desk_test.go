//go:build e2e && long

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Every figure is taken from a page that shows a dossier. How good they are says nothing here.
func TestTheDeskIsMeasured(t *testing.T) {
	dir := shortTemp(t)
	if err := os.Chmod(dir, 0o711); err != nil { // for PostgreSQL, which does not run as root
		t.Fatal(err)
	}
	out, err := program(t, "bench", "desk", "--short", "--json", "--dir", dir).CombinedOutput()
	for word, want := range map[string]int{
		`"name":"start `: 2, `, first"`: 14, `, p95"`: 14, `, worst"`: 14, `"unit":"KB"`: 2,
		`peak of anonymous memory"`: 6, `"goal"`: 0,
	} {
		if n := strings.Count(string(out), word); err != nil || n != want {
			t.Fatalf("%d figures with %s, want %d: %v: %s", n, word, want, err, out)
		}
	}
	if strings.Contains(string(out), "no peer") {
		t.Fatal("this test needs PostgreSQL: run apt-get install postgresql")
	}
	if n := strings.Count(string(out), `"peer":"PostgreSQL","peer_value"`); n != 5 {
		t.Errorf("%d figures beside PostgreSQL: %s", n, out)
	}
}

// Every job must end on the page that confirms it, on every line.
func TestAClerksJobsAreMeasured(t *testing.T) {
	out, err := program(t, "bench", "clerk", "--short", "--json", "--dir", shortTemp(t)).CombinedOutput()
	for word, want := range map[string]int{
		`, p99"`: 6, `"<= 1.2"`: 4, `"peer":"central system"`: 20, `, p90"`: 4, `results signed"`: 2,
		`"unit":"times"`: 6, `"goal"`: 24, `"value":0}`: 0,
	} {
		if n := strings.Count(string(out), word); err != nil || n != want {
			t.Fatalf("%s stands %d times, want %d: %v: %s", word, n, want, err, out)
		}
	}
}

func TestABuildIsMeasuredBesideAnother(t *testing.T) {
	beside := func(build string) (string, error) {
		out, err := program(t, "bench", "desk", "--short", "--only", "pages", "--json", "--dir", shortTemp(t),
			"--turns", "1", "--before", build).CombinedOutput()
		return string(out), err
	}
	const figure = `{"name":"start after a crash","unit":"s","value":777}`
	other := filepath.Join(t.TempDir(), "other")
	if err := os.WriteFile(other, []byte("#!/bin/sh\necho '"+figure+"'\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	for build, want := range map[string]struct {
		peer  string
		times int
	}{program(t).Path: {`"peer":"before","peer_value"`, 46}, other: {`"peer":"before","peer_value":777`, 1}} {
		out, err := beside(build)
		if err != nil || strings.Count(out, `"name"`) != 46 || strings.Count(out, want.peer) != want.times {
			t.Errorf("want the 46 figures of the pages, and %+v: %v: %s", want, err, out)
		}
	}
	for build, want := range map[string]string{
		"true": "printed no measure", "echo": "is no measure", "false": "exit status 1", "./none": "no such file",
		"": "--turns needs --before",
	} {
		if out, err := beside(build); err == nil || !strings.Contains(out, want) {
			t.Errorf("beside %s: %v: %s", build, err, out)
		}
	}
}
