package cmd

import (
	"testing"
)

func TestBaseImportsNoOtherGroup(t *testing.T) {
	for _, s := range house(t) {
		if !within(s.dir, "node/internal/base") {
			continue
		}
		for _, imp := range s.imports() {
			if within(imp, "motcua/node/internal") && !within(imp, "motcua/node/internal/base") {
				t.Errorf("%s imports %s: every group builds on base, so move this package out of it", s.path, imp)
			}
		}
	}
}
