package cmd

import (
	"path"
	"slices"
	"strings"
	"testing"
)

const nodeMap = "node/README.md"

// areas reads the areas of node from the table of its map, in their order.
func areas(t *testing.T) []string {
	t.Helper()
	return captures("(?m)^\\| \\[`(\\w+)`\\]", readTop(t, nodeMap))
}

// areaOf returns the area of a package of node, and "" for any other package.
func areaOf(dir string) string {
	below, inNode := strings.CutPrefix(dir, "node/")
	if !inNode {
		return ""
	}
	area, _, _ := strings.Cut(below, "/")
	return area
}

// Tests are exempt: they take whole offices from the test kit.
func TestAnAreaImportsOnlyThoseAboveIt(t *testing.T) {
	order := areas(t)
	for _, s := range house(t) {
		own := areaOf(s.dir)
		if own == "" || s.test {
			continue
		}

		for _, imp := range s.imports() {
			other := areaOf(strings.TrimPrefix(imp, "motcua/"))
			if slices.Index(order, other) > slices.Index(order, own) {
				t.Errorf("%s imports %s, but %s stands below %s in %s: take a small interface, or move what both need up",
					s.path, imp, other, own, nodeMap)
			}
		}
	}
}

func TestTheMapHasEveryArea(t *testing.T) {
	var found []string
	for _, s := range house(t) {
		found = append(found, areaOf(s.dir))
	}
	slices.Sort(found)
	found = slices.Compact(found)[1:] // the first is ""

	if listed := slices.Sorted(slices.Values(areas(t))); !slices.Equal(listed, found) {
		t.Errorf("%s lists %q, want %q", nodeMap, listed, found)
	}
}

// The section "Packages" of an area's doc.go lists the folders directly below it.
func TestEachAreaNamesItsPackages(t *testing.T) {
	folders := map[string][]string{}
	for _, s := range house(t) {
		area := areaOf(s.dir)
		below, ok := strings.CutPrefix(s.dir, "node/"+area+"/")
		if name, _, _ := strings.Cut(below, "/"); ok && !slices.Contains(folders[area], name) {
			folders[area] = append(folders[area], name)
		}
	}

	for _, area := range areas(t) {
		doc := path.Join("node", area, "doc.go")
		var named []string
		for _, list := range captures(`(?m)^//   - ([a-z0-9, ]+):`, afterHeading(readTop(t, doc), "# Packages")) {
			named = append(named, strings.Split(list, ", ")...)
		}
		slices.Sort(named)
		slices.Sort(folders[area])

		if !slices.Equal(named, folders[area]) {
			t.Errorf("%s names the packages %q, want %q", doc, named, folders[area])
		}
	}
}

// afterHeading returns one section of a package comment, and "" if it has none of that name.
func afterHeading(comment, heading string) string {
	_, rest, _ := strings.Cut(comment, "// "+heading+"\n")
	section, _, _ := strings.Cut(rest, "// # ")
	return section
}
