package cmd

import (
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

// TestTheMapNamesEveryPackageOfNode reads the names in the tables of node/README.md. The name "folder/*" stands for
// all packages directly in that folder.
func TestTheMapNamesEveryPackageOfNode(t *testing.T) {
	page, err := os.ReadFile("../node/README.md")
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]bool{}
	for _, row := range regexp.MustCompile(`(?m)^\|.*`).FindAllString(string(page), -1) {
		for _, name := range regexp.MustCompile("`(.+?)`").FindAllStringSubmatch(row, -1) {
			found[name[1]] = false
		}
	}
	for _, s := range house(t) {
		name, inNode := strings.CutPrefix(s.dir, "node/")
		if !inNode || s.test || strings.Contains(name, "testdata") {
			continue
		}
		if _, named := found[name]; !named {
			name = path.Dir(name) + "/*"
		}
		if _, named := found[name]; !named {
			t.Errorf("node/README.md does not name %s: add it to the group that it serves", s.dir)
		}
		found[name] = true
	}
	for name, ok := range found {
		if !ok {
			t.Errorf("node/README.md names %s, which is no package of node", name)
		}
	}
}
