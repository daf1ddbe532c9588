// Package winetest lets a test run a Windows program under Wine. It needs root on Linux, and the Debian with Wine that
// ".ci/tools long" installs.
package winetest

import (
	"bytes"
	_ "embed"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"motcua/crypto/testenv"
)

//go:embed wine
var script []byte

// InDebian begins a shell's line that runs in Wine's Debian. The shell works in the folder that Start was given.
const InDebian = "./wine debian/ "

// Start starts Wine in a folder, with its disk C in prefix/drive_c. Wine and its programs end with the test.
func Start(t *testing.T, dir string) {
	t.Helper()
	testenv.Root(t)
	must(t, os.WriteFile(filepath.Join(dir, "wine"), script, 0o755))
	must(t, os.Symlink(testenv.Installed(t, "wine"), filepath.Join(dir, "debian")))
	must(t, os.Mkdir(filepath.Join(dir, "prefix"), 0o755))
	run := func(line string) {
		if err := Command(dir, line+" >log-wine 2>&1").Run(); err != nil {
			said, _ := os.ReadFile(filepath.Join(dir, "log-wine"))
			t.Fatalf("%s: %v\n%s", line, err, said)
		}
	}
	run("wineserver -p") // it would end with its last program
	t.Cleanup(func() {
		run("wineserver -k")
		run("wineserver -w")
	})
	run("wine wineboot")
}

// Command is a shell's line that runs in the Debian of a folder.
func Command(dir, line string) *exec.Cmd {
	cmd := exec.Command("sh", "-c", "exec "+InDebian+line)
	cmd.Dir = dir
	return cmd
}

// Fit copies a program with one byte changed. Go sets SIO_UDP_CONNRESET and SIO_UDP_NETRESET on each UDP socket.
// Wine 10 refuses the second, so that no Go program can use UDP there. The copy sets the first twice.
func Fit(t *testing.T, from, to string) {
	t.Helper()
	netReset, connReset := []byte{0xbb, 0x0f, 0, 0, 0x98}, []byte{0xbb, 0x0c, 0, 0, 0x98} // MOVL $code, BX
	program, err := os.ReadFile(from)
	must(t, err)
	if n := bytes.Count(program, netReset); n != 1 {
		t.Fatalf("the program names SIO_UDP_NETRESET %d times, want once", n)
	}
	must(t, os.WriteFile(to, bytes.Replace(program, netReset, connReset, 1), 0o755))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
