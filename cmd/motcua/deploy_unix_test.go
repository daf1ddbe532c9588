//go:build e2e && unix

package main

import (
	"io/fs"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"motcua/cmd/internal/system"
)

// TestWhatRootTypesTheServiceCanRead follows the manual as root, on a machine that deploy/install has set up.
func TestWhatRootTypesTheServiceCanRead(t *testing.T) {
	root, user := installImage(t)
	p := newProvinceIT(t)
	p.dir = root + "/var/lib/motcua"
	genesis, dir := filepath.Join(t.TempDir(), "genesis"), p.data("dir-1")
	p.must("directory", "found", "--out", genesis, "--province", "Khánh Hòa", "--prefix", "H32", p.init("dir-1"))
	p.serve("dir-1", "--genesis", genesis)
	p.until("dir-1", "alone", votes(1))
	p.must("catalogue", "publish", "--state", "2019", "--data", dir)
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

func allBelongTo(t *testing.T, user system.Owner, dir string) {
	t.Helper()
	noError(t, filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err == nil && int(info.Sys().(*syscall.Stat_t).Uid) != user.UID {
			t.Errorf("%s does not belong to the service", path)
		}
		return err
	}))
}
