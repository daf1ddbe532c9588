package testrun

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/replication/storage/disk"
)

// Motcua returns the path of the built program. The gate names it in MOTCUA_PROGRAM. Otherwise the first test that
// asks builds it into .cache, where the tests of other packages find it up to date.
func Motcua(t testing.TB) string {
	t.Helper()
	if path := os.Getenv("MOTCUA_PROGRAM"); path != "" {
		return path
	}
	path, err := build()
	if err != nil {
		t.Fatal(err)
	}
	return path
}

var build = sync.OnceValues(func() (string, error) {
	dir := filepath.Join(testenv.Top(), ".cache")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	lock, err := disk.Lock(dir)
	for errors.Is(err, disk.ErrInUse) { // another package's test is building it
		time.Sleep(time.Second)
		lock, err = disk.Lock(dir)
	}
	if err != nil {
		return "", err
	}
	defer lock.Close()
	path := filepath.Join(dir, "motcua")
	if out, err := exec.Command("sh", filepath.Join(testenv.Top(), "deploy/build"), path).CombinedOutput(); err != nil {
		return "", fmt.Errorf("build the program: %w\n%s", err, out)
	}
	return path, nil
})
