//go:build e2e && long

package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/testdata/testenv"
)

func TestArm64UnderEmulation(t *testing.T) {
	testenv.Need(t, "qemu-aarch64-static", "dpkg-deb")
	const target = "linux-arm64"
	dist := packedFrom(t, testenv.Motcua(t),
		built(t, "MOTCUA_ARM64", mainProgram, target), built(t, "MOTCUA_ARM64_SIGNER", signingProgram, target))
	dir := shortFolder(t)
	isolate(t)
	sh(t, dir, `for deb in "$1"/*.deb; do test $(dpkg-deb -f "$deb" Architecture) = arm64; dpkg-deb -x "$deb" root; done`,
		filepath.Join(dist, target))
	contains(t, sh(t, dir, "qemu-aarch64-static -L /usr/aarch64-linux-gnu root/usr/bin/motcua-signer --help"), "-check")
	sh(t, dir, "test -f root/usr/share/man/man1/motcua.1.gz")
	const motcua = "qemu-aarch64-static root/usr/bin/motcua "
	platform{
		motcua: motcua + `"$@"`,
		serve:  "echo $$ >pid; exec " + motcua + "node serve --data node --listen :8600 --https :443 --redirect :80",
		stop:   "[ ! -e pid ] || kill $(cat pid); rm -f pid",
		data:   "node",

		enrol: []string{"--data", "node"}, enrolled: "--data node --listen :8600 --https :443 --redirect :80",
	}.takesADossier(t, dir)
}

func TestWindowsUnderEmulation(t *testing.T) {
	testenv.Need(t, "unzip")
	dist := packedFrom(t, built(t, "MOTCUA_WINDOWS", mainProgram, "windows-amd64"))
	dir := shortFolder(t)
	isolate(t)
	sh(t, "", `cp testdata/wine "$1"; ln -s "$2" "$1/debian"; mkdir "$1/prefix"`, dir, testenv.Installed(t, "wine"))
	const inDebian, programs = "./wine debian/ ", "prefix/drive_c/Program Files"
	// Wine's server ends with its last program, unless it is told to persist.
	sh(t, dir, inDebian+"wineserver -p </dev/null >/dev/null 2>&1")
	t.Cleanup(func() { sh(t, dir, inDebian+"wineserver -k; "+inDebian+"wineserver -w") })
	sh(t, dir, inDebian+`wine wineboot >log-boot 2>&1; unzip -q "$1"/windows-amd64/*.zip -d "$2"`, dist, programs)
	exe := filepath.Join(dir, programs, "motcua/motcua.exe")
	fitForWine(t, exe)
	check(t, os.WriteFile(exe+".manifest", []byte(asAdministrator), 0o644))
	t.Cleanup(func() {
		if log, err := os.ReadFile(filepath.Join(dir, programs, "motcua/node/log")); err == nil && t.Failed() {
			t.Logf("%s", log)
		}
	})
	platform{
		motcua: inDebian + `wine 'C:\Program Files\motcua\motcua.exe' "$@"`,
		// The enrolment has started it. Wine's net stop does not wait until the service has stopped.
		serve: "[ ! -e stopped ] || for i in $(seq 60); do " +
			inDebian + "wine net start motcua-node | grep successfully && break; sleep 1; done",
		stop: inDebian + "wine net stop motcua-node; touch stopped",
		data: `C:\Program Files\motcua\node`,

		enrolled: "The node of H32.22693 runs",
	}.takesADossier(t, dir)
}

// asAdministrator stands for the prompt that runs as administrator: Wine elevates a program that has this manifest.
const asAdministrator = `<assembly xmlns="urn:schemas-microsoft-com:asm.v1" manifestVersion="1.0">
<trustInfo xmlns="urn:schemas-microsoft-com:asm.v3"><security><requestedPrivileges>
<requestedExecutionLevel level="requireAdministrator"/>
</requestedPrivileges></security></trustInfo></assembly>`

// fitForWine changes one byte of a program. Go sets SIO_UDP_CONNRESET and SIO_UDP_NETRESET on each UDP socket. Wine 10
// refuses the second, so that no Go program can use UDP there. After the change it sets the first twice.
func fitForWine(t *testing.T, path string) {
	netReset, connReset := []byte{0xbb, 0x0f, 0, 0, 0x98}, []byte{0xbb, 0x0c, 0, 0, 0x98} // MOVL $code, BX
	program := []byte(read(t, path))
	if n := bytes.Count(program, netReset); n != 1 {
		t.Fatalf("the program names SIO_UDP_NETRESET %d times, want once", n)
	}
	check(t, os.WriteFile(path, bytes.Replace(program, netReset, connReset, 1), 0o755))
}
