package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
)

// typed runs one command line in process.
func typed(t *testing.T, line ...string) (code int, out, errs string) {
	t.Helper()
	var o, e bytes.Buffer
	code = commands.Run(context.Background(), cli.Stdio{In: strings.NewReader(""), Out: &o, Err: &e}, line)
	return code, o.String(), e.String()
}

func TestEveryCommandExplainsItself(t *testing.T) {
	for _, c := range commands.All() {
		code, out, errs := typed(t, append(strings.Fields(c.Name), "--help")...)
		if code != 0 || errs != "" {
			t.Errorf("%s --help: exit %d, %s", c.Name, code, errs)
		}
		for _, want := range []string{c.Short, "Usage:", "Example:", c.Example[:len("motcua ")+len(c.Name)]} {
			if !strings.Contains(out, want) {
				t.Errorf("%s --help does not say %q", c.Name, want)
			}
		}
		if !strings.HasPrefix(c.Example, "motcua "+c.Name) {
			t.Errorf("%s: its example is of another command: %s", c.Name, c.Example)
		}
	}
}

func TestWrongWords(t *testing.T) {
	t.Setenv("MOTCUA_DATA", "")
	for line, want := range map[string]string{
		"":                          "which command?",
		"frobnicate":                "unknown command",
		"office shut":               "no command \"office shut\"",
		"office":                    "see the list above",
		"demo cut":                  "name one office or server",
		"demo --port 80":            "want 1024 to 65000",
		"demo --colour red":         "not defined",
		"demo status extra":         "takes no",
		"node serve":                "name the data folder with --data",
		"directory serve":           "name the data folder with --data",
		"node enrol --data x":       "token",
		"office token --data x":     "office",
		"bundle write --office x":   "folder",
		"key revoke --data x H32.1": "--reason",
	} {
		code, _, errs := typed(t, strings.Fields(line)...)
		if code != 2 || !strings.Contains(errs, want) {
			t.Errorf("motcua %s: exit %d, %q; want exit 2 and %q", line, code, errs, want)
		}
	}
}

// TestAGroupOfCommandsListsThem: who knows half of a name finds the rest.
func TestAGroupOfCommandsListsThem(t *testing.T) {
	code, out, errs := typed(t, "office", "--help")
	if code != 0 || errs != "" || !strings.Contains(out, "motcua office close") || strings.Contains(out, "motcua node") {
		t.Errorf("exit %d, %q, %s", code, errs, out)
	}
}

func TestFailuresSayWhatToDo(t *testing.T) {
	empty := shortTemp(t)
	for line, want := range map[string]string{
		"demo status --data EMPTY":                                           "start it first",
		"demo cut --data EMPTY dir-1":                                        "start it first",
		"node serve --data EMPTY":                                            "node enrol",
		"directory serve --data EMPTY":                                       "directory init",
		"directory status --data EMPTY":                                      "start it first",
		"bundle read --data EMPTY x":                                         "start it first",
		"account add --data EMPTY --office H32.1 --role desk --name Hoa hoa": "start it first",
	} {
		code, _, errs := typed(t, argumentsOf(line, "EMPTY", empty)...)
		if code != 1 || !strings.Contains(errs, want) {
			t.Errorf("motcua %s: exit %d, %q; want exit 1 and %q", line, code, errs, want)
		}
	}
}

// TestDeployedCommandsExist holds every command line of the deploy folder and the README against the program.
func TestDeployedCommandsExist(t *testing.T) {
	found := 0
	for _, pattern := range []string{"README.md", "deploy/manual/*/*.md", "deploy/systemd/*.service"} {
		paths, err := filepath.Glob("../../" + pattern)
		if err != nil || len(paths) == 0 {
			t.Fatalf("%s: nothing there (%v)", pattern, err)
		}
		for _, path := range paths {
			if filepath.Base(path) == "commands.md" {
				continue // it is the program's own help
			}
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			for line := range strings.SplitSeq(string(text), "\n") {
				if words := commandLine(line); words != nil {
					found++
					checkCommandLine(t, path, line, words)
				}
			}
		}
	}
	if found < 15 {
		t.Errorf("found only %d command lines: this test no longer reads them", found)
	}
}

// commandLine returns the words after "motcua" of a line that runs it.
func commandLine(line string) []string {
	line = strings.TrimSpace(line)
	for _, start := range []string{"motcua ", "go run ./cmd/motcua ", "ExecStart=/usr/bin/motcua "} {
		if rest, ok := strings.CutPrefix(line, start); ok {
			rest, _, _ = strings.Cut(rest, "#")
			return strings.Fields(strings.ReplaceAll(rest, "%i", "node")) // an instance of a unit
		}
	}
	return nil
}

func checkCommandLine(t *testing.T, path, line string, words []string) {
	t.Helper()
	c, rest := commands.Table().Find(words)
	if c == nil {
		t.Errorf("%s: no such command: %s", path, line)
		return
	}
	for _, w := range rest {
		if name, ok := strings.CutPrefix(w, "--"); ok && c.Flags.Lookup(name) == nil {
			t.Errorf("%s: %s has no flag --%s: %s", path, c.Name, name, line)
		}
	}
}

func TestAHandOverOfDossiersNamesItsOffice(t *testing.T) {
	if code, _, errs := typed(t, "node", "hand-over", "--data", t.TempDir(), "H32.22327-261125-0001"); code != 2 ||
		!strings.Contains(errs, "--to") {
		t.Errorf("dossiers for nobody: %d %s", code, errs)
	}
}

func TestNodeStatusNamesAMissingFolder(t *testing.T) {
	missing := filepath.Join(shortTemp(t), "missing")
	code, _, errs := typed(t, "node", "status", "--data", missing)
	if code != 1 || !strings.Contains(errs, missing+" does not exist") {
		t.Errorf("exit %d, %q", code, errs)
	}
}
