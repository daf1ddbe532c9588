package bench

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestMadeUpDossiersGoOnlyIntoTheirOwnFolder(t *testing.T) {
	own, other := filepath.Join(t.TempDir(), "new"), t.TempDir()
	first, err := archiveIn(own, 1000)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := archiveIn(own, 1000); err != nil || !again.now.Equal(first.now) {
		t.Errorf("the second run has other dossiers: %v, %v", again.now, err)
	}
	if _, err := archiveIn(own, 2000); err == nil || !strings.Contains(err.Error(), "--dossiers 1000") {
		t.Errorf("another number of dossiers: %v", err)
	}
	if err := os.Mkdir(filepath.Join(other, "node"), 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := archiveIn(other, 1000); err == nil {
		t.Error("an office's folder is taken")
	}
}
