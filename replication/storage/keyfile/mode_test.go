//go:build unix

package keyfile

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFileThatOthersCanReadIsRefused(t *testing.T) {
	path := filepath.Join(t.TempDir(), "identity.pem")
	if err := Save(newIdentity(t), path); err != nil {
		t.Fatal(err)
	}
	for _, mode := range []os.FileMode{0o640, 0o604, 0o660, 0o644} {
		if err := os.Chmod(path, mode); err != nil {
			t.Fatal(err)
		}
		if _, err := Load(path); err == nil || !strings.Contains(err.Error(), "chmod 600") {
			t.Errorf("mode %o: want what to do, have %v", mode, err)
		}
	}
}
