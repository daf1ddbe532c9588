package keyfile

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/machinekey"
	"motcua/crypto/testenv"
)

func TestFileComesBackWhole(t *testing.T) {
	path := filepath.Join(t.TempDir(), "identity.pem")
	p := newIdentity(t)
	if err := Save(p, path); err != nil {
		t.Fatal(err)
	}
	q, err := Load(path)
	if err != nil {
		t.Fatal(err)
	}
	if q.Public().ID() != p.Public().ID() || !q.TLS.Equal(p.TLS) || !bytes.Equal(q.Sign.Seed(), p.Sign.Seed()) {
		t.Error("another identity came back")
	}
	info, err := os.Stat(path)
	if err != nil || testenv.HasModes && info.Mode().Perm() != 0o600 {
		t.Errorf("mode %v: %v", info.Mode(), err)
	}
	if err := Save(newIdentity(t), path); !errors.Is(err, fs.ErrExist) {
		t.Errorf("a second identity over the first: want ErrExist, have %v", err)
	}
	if r, err := Load(path); err != nil || r.Public().ID() != p.Public().ID() {
		t.Errorf("the refused Save has changed the file: %v", err)
	}
	if left, _ := filepath.Glob(filepath.Join(filepath.Dir(path), ".identity-*")); len(left) > 0 {
		t.Errorf("secrets left behind in %v", left)
	}
}

func newIdentity(t *testing.T) *machinekey.Private {
	t.Helper()
	p, err := machinekey.Generate()
	if err != nil {
		t.Fatal(err)
	}
	return p
}
