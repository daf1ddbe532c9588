//go:build e2e && long

package main

import (
	"os"
	"path/filepath"
	"testing"

	"motcua/cmd/tools/winetest"
	"motcua/crypto/testenv"
	"motcua/replication/testrun"
)

func TestArm64UnderEmulation(t *testing.T) {
	testenv.Need(t, "qemu-aarch64-static", "dpkg-deb")
	const target = "linux-arm64"
	dist := packedFrom(t, testrun.Motcua(t),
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
	const inDebian, programs = winetest.InDebian, "prefix/drive_c/Program Files"
	winetest.Start(t, dir)
	sh(t, dir, `unzip -q "$1"/windows-amd64/*.zip -d "$2"`, dist, programs)
	exe := filepath.Join(dir, programs, "motcua/motcua.exe")
	winetest.Fit(t, exe, exe)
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
