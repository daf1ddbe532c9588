//go:build e2e

package system

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/testenv"
)

var service = Owner{64001, 64002}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// homeOf is a folder of the service's user.
func homeOf(t *testing.T) string {
	testenv.Root(t) // only root can give files away
	dir := t.TempDir()
	must(t, os.Chown(dir, service.UID, service.GID))
	return dir
}

func belongs(t *testing.T, want Owner, paths ...string) {
	t.Helper()
	for _, path := range paths {
		info, err := os.Stat(path)
		must(t, err)
		if got := userOf(info); got != want {
			t.Errorf("%s belongs to %v, want %v", path, got, want)
		}
	}
}

func TestWhatRootMakesBelongsToTheService(t *testing.T) {
	above, outside := homeOf(t), t.TempDir()
	dir, neighbour := filepath.Join(above, "a", "node"), filepath.Join(above, "recovery-key")
	c, err := OwnerOf(dir)
	must(t, err, os.MkdirAll(dir, 0o700), os.WriteFile(dir+"/key", nil, 0o600), os.WriteFile(neighbour, nil, 0o600),
		os.Symlink(outside, dir+"/link"))
	if c.Stray() == "" {
		t.Error("root's files are not found")
	}
	must(t, c.Restore())
	belongs(t, service, filepath.Dir(dir), dir, dir+"/key")
	belongs(t, Owner{}, neighbour, outside)
	if name := c.Stray(); name != "" {
		t.Errorf("%s is still root's", name)
	}
}

func TestRootsOwnFoldersAreNotGivenAway(t *testing.T) {
	above, outside := homeOf(t), t.TempDir()
	linked, err := OwnerOf(above + "/linked")
	must(t, err, os.Symlink(outside, above+"/linked"))
	if linked.Restore() == nil {
		t.Error("a link in the folder's place was followed")
	}
	must(t, os.Mkdir(above+"/own", 0o700))
	own, err := OwnerOf(above + "/own")
	must(t, err, own.Restore(), os.Chmod(above, 0o777))
	public, err := OwnerOf(above + "/public")
	must(t, err, os.Mkdir(above+"/public", 0o700), public.Restore())
	belongs(t, Owner{}, outside, above+"/own", above+"/public")
}
