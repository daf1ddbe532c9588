//go:build unix

package store

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAKeyThatOthersCanReadIsRefused(t *testing.T) {
	dir := t.TempDir()
	sure(t, open(t, dir).Close(), os.Chmod(filepath.Join(dir, "store.key"), 0o644))
	if _, err := Open(dir, quiet()); err == nil || !strings.Contains(err.Error(), "chmod 600") {
		t.Errorf("want what to do, have %v", err)
	}
}
