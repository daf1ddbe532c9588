//go:build e2e

package main

import (
	"bufio"
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"motcua/crypto/testenv"
)

// guestRoot is who a machine's root is outside: nobody of importance. So the kernel lets it change nothing there.
const guestRoot = 1 << 24

// patience bounds a command in a machine.
const patience = 5 * time.Minute

// machine is a Debian with its own systemd, users, processes and network. Its disk is in memory.
type machine struct {
	t   *testing.T
	pid string
}

// newStick makes a folder for machines, with the package on it.
func newStick(t *testing.T) string {
	testenv.Root(t)
	stick := guestFolder(t)
	sh(t, stick, `cp -r "$1"/linux-*/motcua.deb "$1"/linux-*/motcua.tar.gz "$1"/release . && chmod -R a+rwX .`,
		packed(t))
	return stick
}

func guestFolder(t *testing.T) string {
	dir, err := os.MkdirTemp("", "motcua-machine-")
	check(t, err, os.Chown(dir, guestRoot, guestRoot))
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

const debian12 = "debian.tar"

func boot(t *testing.T, stick string) machine { return bootFrom(t, stick, debian12) }

func bootFrom(t *testing.T, stick, system string) machine {
	debian, err := os.Open(testenv.Installed(t, system))
	check(t, err)
	defer debian.Close()
	cmd := exec.Command("sh", "-c", read(t, "testdata/boot"), "boot", guestFolder(t), stick)
	ids := []syscall.SysProcIDMap{{HostID: guestRoot, Size: 1 << 16}}
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS | syscall.CLONE_NEWPID | syscall.CLONE_NEWNET |
			syscall.CLONE_NEWUTS | syscall.CLONE_NEWIPC | syscall.CLONE_NEWCGROUP,
		UidMappings: ids, GidMappings: ids, GidMappingsEnableSetgroups: true, Credential: &syscall.Credential{},
		UseCgroupFD: true, CgroupFD: int(newCgroup(t).Fd()), Setsid: true, Pdeathsig: syscall.SIGKILL,
	}
	cmd.Dir, cmd.Env, cmd.Stdin = "/", guestEnv, debian
	out, err := cmd.StdoutPipe()
	cmd.Stderr = cmd.Stdout
	check(t, err, startForTest(t, cmd))
	t.Cleanup(func() { cmd.Process.Kill(); cmd.Wait() })
	// Before this line a command would see the files of the real machine.
	if line, _ := bufio.NewReader(out).ReadString('\n'); line != "inside\n" {
		t.Fatalf("boot: %s", line)
	}
	m := machine{t, strconv.Itoa(cmd.Process.Pid)}
	t.Cleanup(func() {
		if t.Failed() {
			journal, _ := m.try("", "journalctl -q -o cat -n 40 -u 'motcua*'")
			t.Log(journal)
		}
	})
	m.await("systemctl is-active multi-user.target")
	return m
}

// startForTest starts a process from a thread that lasts as long as the test. Pdeathsig comes when the starting thread
// ends, and a test that enters another network ends the thread that it has used for that.
func startForTest(t *testing.T, cmd *exec.Cmd) error {
	started, over := make(chan error), make(chan struct{})
	t.Cleanup(func() { close(over) })
	go func() {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		started <- cmd.Start()
		<-over
	}()
	return <-started
}

var guestEnv = []string{"PATH=/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "LANG=C.UTF-8"}

// newCgroup makes an empty group below that of the test, for a machine's systemd to divide.
func newCgroup(t *testing.T) *os.File {
	own := sh(t, "", `echo "$(findmnt -nfo TARGET -t cgroup2)$(sed -n 's/^0:://p' /proc/self/cgroup)"`)
	if !strings.HasPrefix(own, "/sys/fs/cgroup") {
		t.Fatal("this test needs cgroup v2")
	}
	dir, err := os.MkdirTemp(own, "motcua-test-")
	check(t, err)
	t.Cleanup(func() {
		var groups []string
		filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
			if err == nil && e.IsDir() {
				groups = append(groups, path)
			}
			return nil
		})
		for _, group := range slices.Backward(groups) {
			check(t, os.Remove(group))
		}
	})
	for _, name := range []string{"", "cgroup.procs", "cgroup.subtree_control"} {
		check(t, os.Chown(filepath.Join(dir, name), guestRoot, guestRoot))
	}
	f, err := os.Open(dir)
	check(t, err, os.Chmod(dir, 0o755))
	t.Cleanup(func() { f.Close() })
	return f
}

// try types a script as root in the stick's folder, and returns the output and the exit code.
func (m machine) try(input, script string) (string, int) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, "nsenter", "-t", m.pid, "-a", "sh", "-ec", "cd /media/usb\n"+script)
	cmd.Env, cmd.Stdin, cmd.WaitDelay = guestEnv, strings.NewReader(input), time.Second
	out, err := cmd.CombinedOutput()
	if _, ended := errors.AsType[*exec.ExitError](err); !ended {
		check(m.t, err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

// run wants a script to succeed, and to print some words.
func (m machine) run(script string, words ...string) string {
	m.t.Helper()
	return m.ends(0, script, words...)
}

func (m machine) ends(want int, script string, words ...string) string {
	m.t.Helper()
	out, code := m.try("", script)
	if m.t.Logf("# %s\n%.2000s", script, out); code != want {
		m.t.Fatalf("exit code %d, want %d", code, want)
	}
	contains(m.t, out, words...)
	return out
}

func (m machine) await(condition string) {
	m.t.Helper()
	m.run("until { " + condition + "; } >/dev/null 2>&1; do sleep 0.5; done")
}
