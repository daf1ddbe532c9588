//go:build e2e && cgo

package main

import (
	"crypto/x509"
	"encoding/pem"
	"os/exec"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

const softHSM = "/usr/lib/softhsm/libsofthsm2.so"

func (m *machine) softHSM(args ...string) {
	if out, err := exec.Command("softhsm2-util", args...).CombinedOutput(); err != nil {
		m.Fatalf("%v: %s", err, out)
	}
}

func TestTokens(t *testing.T) {
	testenv.Need(t, "softhsm2-util")
	m := newMachine(t)
	t.Setenv("SOFTHSM2_CONF", m.write("softhsm.conf", []byte("directories.tokendir = "+t.TempDir()+"\n")))
	for i, k := range m.Keys {
		m.Keys[i].Module, m.Keys[i].Token = softHSM, k.Holder
	}
	c := m.start()
	m.asks(c, "office", "", "", signer.ErrUnavailable)
	if code, said := m.check(); code != 1 || !strings.Contains(said, "not plugged in") {
		t.Errorf("without tokens: exit %d, %s", code, said)
	}
	for holder, k := range m.keys { // they are plugged in while the program runs
		der, _ := x509.MarshalPKCS8PrivateKey(k.Private)
		file := m.write("key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}))
		m.softHSM("--init-token", "--free", "--label", holder, "--pin", trustmock.PIN, "--so-pin", "00000000")
		m.softHSM("--import", file, "--token", holder, "--label", "key", "--id", "01", "--pin", trustmock.PIN)
	}
	m.signsForHoldersAlone(c)
}
