package cmd

import (
	"go/ast"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const testingPage = ".github/TESTING.md"

// entryPages lists the pages that a newcomer reads first: the README and those for contributors.
func entryPages(t *testing.T) []string {
	t.Helper()
	return append(globTop(t, ".github/*.md"), "README.md")
}

// readTop reads a file by its path from the top of the repository.
func readTop(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile("../" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// globTop lists the files of a pattern by their paths from the top of the repository.
func globTop(t *testing.T, pattern string) []string {
	t.Helper()
	found, err := filepath.Glob("../" + pattern)
	if err != nil || len(found) == 0 {
		t.Fatalf("%s: nothing there (%v)", pattern, err)
	}
	for i := range found {
		found[i] = filepath.ToSlash(found[i])[len("../"):]
	}
	return found
}

// captures returns the first group of each match.
func captures(pattern, text string) (out []string) {
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		out = append(out, m[1])
	}
	return out
}

func TestTheDoorsNameWhatExists(t *testing.T) {
	declared := map[string][]source{} // the files of each name
	for _, s := range house(t) {
		for n := range ast.Preorder(s.file) {
			if f, ok := n.(*ast.FuncDecl); ok && s.test {
				declared[f.Name.Name] = append(declared[f.Name.Name], s)
			}
		}
	}
	paths := "(?:[` ]|\\./)((?:" + strings.Join(floors, "|") + `|deploy|\.ci)/[\w./-]*)`
	for _, door := range entryPages(t) {
		text := readTop(t, door)
		for _, p := range captures(paths, text) {
			if _, err := os.Stat("../" + p); err != nil {
				t.Errorf("%s names %s, which is not there", door, p)
			}
		}
		for _, name := range captures("`((?:Test|Benchmark)\\w+)`", text) {
			if declared[name] == nil {
				t.Errorf("%s names %s, which is not there", door, name)
			}
		}
		for _, m := range testCommand.FindAllStringSubmatch(text, -1) {
			tag, packages, run := m[1], m[2], regexp.MustCompile(m[3])
			for p := range strings.FieldsSeq(packages) {
				if !selects(declared, path.Clean(p), tag, run) {
					t.Errorf("%s: %s runs nothing in %s", door, m[0], p)
				}
			}
		}
	}
}

var testCommand = regexp.MustCompile(`go test (?:-tags (\w+) )?(\./.*) -run '?([\w|]+)`)

func selects(declared map[string][]source, dir, tag string, run *regexp.Regexp) bool {
	built := func(s source) bool { return s.dir == dir && (s.tag() != "e2e" || tag == "e2e") }
	for name, files := range declared {
		if strings.HasPrefix(name, "Test") && run.MatchString(name) && slices.ContainsFunc(files, built) {
			return true
		}
	}
	return false
}

func TestEverySwitchIsListed(t *testing.T) {
	const name = `(MOTCUA_[A-Z_]+)`
	listed, used := captures(name, readTop(t, testingPage)), ""
	isProgram := func(f string) bool { return f == ".ci/tokens" }
	files := slices.DeleteFunc(globTop(t, ".ci/*"), isProgram)
	for _, s := range house(t) {
		if s.test || s.supportsTests() {
			files = append(files, s.path)
		}
	}
	for _, file := range files {
		text := readTop(t, file)
		for _, s := range captures(`["${]`+name, text) {
			if used += s + " "; !slices.Contains(listed, s) {
				t.Errorf("%s uses %s: list it in %s", file, s, testingPage)
			}
		}
	}
	for _, s := range captures("`"+name+"=", readTop(t, testingPage)) {
		if !strings.Contains(used, s+" ") {
			t.Errorf("%s lists %s, which no test reads", testingPage, s)
		}
	}
}
