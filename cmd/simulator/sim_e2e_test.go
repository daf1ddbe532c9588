//go:build e2e

package simulator_test

import (
	"os"
	"path/filepath"
	"testing"
)

// TestStories plays the stories that have found faults, or the files that MOTCUA_STORY matches.
func TestStories(t *testing.T) {
	tuneProcess(t)

	pattern := os.Getenv("MOTCUA_STORY")
	if pattern == "" {
		pattern = "testdata/stories/*.txt"
	}
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no story matches %s: %v", pattern, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			s, err := readScript(file)
			if err != nil {
				t.Fatal(err)
			}
			playOrFail(t, s, newReach())
		})
	}
}
