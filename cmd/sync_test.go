package cmd

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// TestSyncsAreWatched: a node ends at its first failed sync, and sees only those that go through package disk.
func TestSyncsAreWatched(t *testing.T) {
	for _, s := range house(t) {
		floor, _, _ := strings.Cut(s.dir, "/")
		exempt := s.test || s.dir == "replication/storage/disk" || s.dir == "replication/bundle" // a bundle goes to a stick
		if exempt || !slices.Contains([]string{"crypto", "replication", "node"}, floor) {
			continue
		}
		for n := range ast.Preorder(s.file) {
			if call, ok := n.(*ast.CallExpr); ok && len(call.Args) == 0 {
				if f, ok := call.Fun.(*ast.SelectorExpr); ok && f.Sel.Name == "Sync" {
					t.Errorf("%s syncs a file by itself: call disk.Sync", s.path)
				}
			}
		}
	}
}
