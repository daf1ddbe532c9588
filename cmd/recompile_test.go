package cmd

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"
)

// maxRecompiled is how many kilobytes of other packages the tests of one may compile again. A mock or a fixture fits.
const maxRecompiled = 150

// mayRecompileOffice are packages whose tests steer private steps of a service inside an office. The limit allows for
// office and officetest, and not for the services below them.
var mayRecompileOffice = map[string]int{"node/records/handover": 530, "node/office": 170, "node/backup/recovery": 500}

// importGraph has the folders that each folder imports.
type importGraph map[string][]string

func (g importGraph) add(s source) {
	for _, imp := range s.imports() {
		if dir, own := strings.CutPrefix(imp, "motcua/"); own && !slices.Contains(g[s.dir], dir) {
			g[s.dir] = append(g[s.dir], dir)
		}
	}
}

// between returns the packages through which some imports lead to a package.
func (g importGraph) between(imports []string, target string) []string {
	leads := map[string]bool{target: true}
	var visit func([]string) bool
	visit = func(dirs []string) (found bool) {
		for _, dir := range dirs {
			if _, seen := leads[dir]; !seen {
				leads[dir] = visit(g[dir])
			}
			found = found || leads[dir]
		}
		return found
	}
	visit(imports)

	maps.DeleteFunc(leads, func(dir string, found bool) bool { return !found || dir == target })
	return slices.Sorted(maps.Keys(leads))
}

// One test file inside a package makes it another package for Go. All that the external tests import, and that imports
// the package, is then compiled a second time.
func TestTestsCompileNoBystanderTwice(t *testing.T) {
	code, externalTests := importGraph{}, importGraph{}
	bytes, testInside := map[string]int{}, map[string]string{}
	for _, s := range house(t) {
		switch {
		case !s.test:
			code.add(s)
			bytes[s.dir] += int(s.file.FileEnd - s.file.FileStart)
		case strings.HasSuffix(s.file.Name.Name, "_test"):
			externalTests.add(s)
		default:
			testInside[s.dir] = s.path
		}
	}

	for dir, file := range testInside {
		bystanders := code.between(externalTests[dir], dir)
		size := 0
		for _, bystander := range bystanders {
			size += bytes[bystander]
		}
		if size/1000 > cmp.Or(mayRecompileOffice[dir], maxRecompiled) {
			t.Errorf("%s makes Go compile %d KB again, in %s: move the tests that need offices to node/testkit/scenario",
				file, size/1000, strings.Join(bystanders, ", "))
		}
	}
}
