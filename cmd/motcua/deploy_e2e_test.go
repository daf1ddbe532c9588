//go:build e2e

package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"motcua/cmd/owner"
	"motcua/crypto/testdata/testenv"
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
func installImage(t *testing.T) (string, owner.User) {
	t.Helper()
	testenv.Root(t)
	testenv.Need(t, "systemd-sysusers")
	root := shortTemp(t)
	noError(t, os.Chmod(root, 0o755), os.Mkdir(root+"/etc", 0o755))
	for range 2 { // the second is an upgrade
		cmd := exec.Command("../../deploy/install", testenv.Motcua(t))
		cmd.Env = append(os.Environ(), "DESTDIR="+root)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("deploy/install: %v\n%s", err, out)
		}
	}
	home, err := owner.Of(root + "/var/lib/motcua")
	users, errUsers := os.ReadFile(root + "/etc/passwd")
	noError(t, err, errUsers)
	if !strings.Contains(string(users), "motcua:x:"+itoa(home.UID)+":") {
		t.Fatalf("the folder belongs to %v, and the users are\n%s", home.User, users)
	}
	return root, home.User
}

// TestWhatRootTypesTheServiceCanRead follows the manual as root, on a machine that deploy/install has set up.
func TestWhatRootTypesTheServiceCanRead(t *testing.T) {
	root, user := installImage(t)
	p := newProvinceIT(t)
	p.dir = root + "/var/lib/motcua"
	genesis, dir := filepath.Join(t.TempDir(), "genesis"), p.data("dir-1")
	p.must("directory", "found", "--out", genesis, "--province", "Khánh Hòa", "--prefix", "H32", p.init("dir-1"))
	p.serve("dir-1", "--genesis", genesis)
	p.until("dir-1", "alone", votes(1))
	p.must("catalogue", "publish", "--data", dir)
	token := strings.Fields(fine(t, "office", "token", "--data", dir, "H32.22693"))[0]
	p.must("node", "enrol", "--data", p.data("node"), "--addr", p.addr("node-9"), token)
	allBelongTo(t, user, p.data("node"))

	service := func() *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), root+"/usr/bin/motcua",
			"directory", "serve", "--data", dir, "--listen", p.addr("dir-1"))
		as := &syscall.Credential{Uid: uint32(user.UID), Gid: uint32(user.GID)}
		cmd.Dir, cmd.SysProcAttr = "/", &syscall.SysProcAttr{Credential: as}
		return cmd
	}
	p.kill("dir-1") // so that root's files stay
	if out, _ := service().CombinedOutput(); !strings.Contains(string(out), "chown -R "+itoa(user.UID)) {
		t.Errorf("the service does not say how to mend root's files: %s", out)
	}
	p.must("directory", "recover", "--data", dir, "--recovery-key", genesis+".recovery", "--yes-i-lost-the-majority")
	allBelongTo(t, user, dir)
	cmd := service()
	noError(t, cmd.Start())
	p.up["dir-1"] = cmd
	p.until("dir-1", "alone", votes(1))
}

func allBelongTo(t *testing.T, user owner.User, dir string) {
	t.Helper()
	noError(t, filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err == nil && int(info.Sys().(*syscall.Stat_t).Uid) != user.UID {
			t.Errorf("%s does not belong to the service", path)
		}
		return err
	}))
}
