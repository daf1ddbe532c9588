//go:build e2e

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/system"
	"motcua/crypto/testenv"
	"motcua/replication/testrun"
)

func deployed(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("../../deploy", name))
	noError(t, err)
	return string(b)
}

// staysStopped asserts that a unit does not start its server again after an exit code.
func staysStopped(t *testing.T, unit string, code int) {
	t.Helper()
	if !strings.Contains(deployed(t, "systemd/"+unit), "\nRestartPreventExitStatus="+itoa(code)+"\n") {
		t.Errorf("after exit code %d, %s starts the server again for ever", code, unit)
	}
}

// installImage installs into an empty image of a machine, and returns its root and the user that was made there.
func installImage(t *testing.T) (string, system.Owner) {
	t.Helper()
	testenv.Root(t)
	testenv.Need(t, "systemd-sysusers")
	root := shortTemp(t)
	noError(t, os.Chmod(root, 0o755), os.Mkdir(root+"/etc", 0o755))
	for range 2 { // the second is an upgrade
		cmd := exec.Command("../../deploy/install", testrun.Motcua(t))
		cmd.Env = append(os.Environ(), "DESTDIR="+root)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("deploy/install: %v\n%s", err, out)
		}
	}
	home, err := system.OwnerOf(root + "/var/lib/motcua")
	users, errUsers := os.ReadFile(root + "/etc/passwd")
	noError(t, err, errUsers)
	if !strings.Contains(string(users), "motcua:x:"+itoa(home.UID)+":") {
		t.Fatalf("the folder belongs to %v, and the users are\n%s", home.Owner, users)
	}
	return root, home.Owner
}
