//go:build e2e

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/version"
	"motcua/crypto/testenv"
)

// built returns the program that a variable of the environment names, or builds it.
func built(t *testing.T, variable, name, target string) string {
	if path := os.Getenv(variable); path != "" {
		return path
	}
	path, err := build("../../..", name, target, t.TempDir())
	check(t, err)
	return path
}

// packedFrom packs ready programs, and returns the folder of the packages.
func packedFrom(t *testing.T, programs ...string) string {
	o := testOptions(t)
	o.out, o.ready = t.TempDir(), programs
	_, err := pack(o)
	check(t, err)
	return o.out
}

// fillToken writes a token with one key and the signing program's configuration into the working folder, and the
// token's driver with its libraries.
const fillToken = `
	driver=/usr/lib/softhsm/libsofthsm2.so
	cp -L $driver $(ldd $driver | grep -Eo '/\S*/lib(crypto|stdc\+\+)\S*') .
	mkdir -p signer/tokens; cd signer
	echo "directories.tokendir = $PWD/tokens" >softhsm2.conf; export SOFTHSM2_CONF=$PWD/softhsm2.conf
	openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=UBND -keyout ../key.pem -out office.pem
	softhsm2-util --init-token --free --label UBND --pin 123456 --so-pin 00000000
	softhsm2-util --import ../key.pem --token UBND --label key --id 01 --pin 123456
	echo "directories.tokendir = /var/lib/motcua-signer/tokens" >softhsm2.conf
	echo 123456 >office.pin
	echo '{"keys": [{"holder": "office", "certificate": "office.pem", "pin_file": "office.pin",
		"module": "/usr/local/lib/libsofthsm2.so", "token": "UBND"}]}' >signer.json
	chmod -R a+rX ..`

func TestTheSigningProgramInstallsAndFindsItsToken(t *testing.T) {
	t.Parallel()
	testenv.Need(t, "softhsm2-util", "openssl")
	stick := newStick(t)
	signer := packedFrom(t, built(t, "MOTCUA_SIGNER", signingProgram, here))
	sh(t, stick, `cp "$1" .;`+fillToken, filepath.Join(signer, here, "motcua-signer.deb"))
	m := boot(t, stick)
	m.run("dpkg-deb -f motcua-signer.deb Depends", "libc6 (>= 2.")
	m.run("dpkg-deb -f motcua-signer.deb Package Version", "Version: "+version.Number()+".")
	m.run("apt install -y ./motcua.deb ./motcua-signer.deb", "office/signing.md")
	m.run(`cp lib*.so* /usr/local/lib; ldconfig; cd signer
		install -D softhsm2.conf /etc/softhsm/softhsm2.conf
		mkdir /var/lib/motcua-signer; cp -r tokens /var/lib/motcua-signer; chown -R motcua-signer /var/lib/motcua-signer
		install -o motcua-signer -m 600 signer.json office.* /etc/motcua-signer`)
	m.run("runuser -u motcua-signer -- motcua-signer --check", "✓ office")

	const answers = "runuser -u motcua -- curl -s --unix-socket /run/motcua-signer/socket http://signer/"
	process := func() string {
		m.await(answers)
		return strings.TrimSpace(m.run("systemctl show -P MainPID motcua-signer"))
	}
	m.run("systemctl enable --now motcua-signer")
	before := process()
	m.run("dpkg -i motcua-signer.deb")
	if process() == before {
		t.Error("after an upgrade the replaced program still runs")
	}
	m.run("apt purge -y motcua-signer; test -f /etc/motcua-signer/office.pin")
	m.ends(3, "systemctl is-active motcua-signer")
	m.ends(1, "systemctl is-enabled motcua-signer")
}
