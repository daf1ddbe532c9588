//go:build national

package wordimport_test

import (
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/catalogue/wordimport"
)

// The floors of the measure over all files, in per cent.
const (
	minRight    = 90
	maxSpurious = 5
)

func TestRealFormsBecomeTheRightQuestions(t *testing.T) {
	groups := map[string]scores{}
	for _, f := range labelledFiles(t) {
		t.Run(f.name, func(t *testing.T) {
			file, err := os.ReadFile(testenv.National(t, filepath.Join("forms", f.name)))
			if err != nil {
				t.Fatal(err)
			}
			draft, err := wordimport.Read(file, f.purpose)
			if err != nil {
				t.Logf("refused: %v", err)
				draft = wordimport.Draft{}
			}
			s := scoreDraft(t, draft, f.labels)
			if err != nil {
				s.refused = 1
			}
			groups[f.group] = append(groups[f.group], s)
			groups["all"] = append(groups["all"], s)
		})
	}
	for _, name := range []string{"whole files", "cut applications", "cut results", "all"} {
		t.Logf("%s: %v", name, groups[name])
	}
	all := groups["all"].sum()
	if got := all.rightShare(); got < minRight {
		t.Errorf("right = %.1f %%, want at least %v", got, minRight)
	}
	if got := all.spuriousShare(); got > maxSpurious {
		t.Errorf("spurious = %.1f %%, want at most %v", got, maxSpurious)
	}
}
