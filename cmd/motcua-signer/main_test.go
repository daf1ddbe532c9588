package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/digitorus/timestamp"

	"motcua/crypto/testenv"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
	"motcua/replication/testrun"
)

// machine is a folder with a configuration, and the keys of the office and of the official "an".
type machine struct {
	*testing.T
	config
	dir  string
	ca   *trustmock.Authority
	keys map[string]*trustmock.Key
}

func newMachine(t *testing.T) *machine {
	m := &machine{T: t, dir: testrun.SocketDir(t), ca: trustmock.NewAuthority(trustmock.ECDSA(), time.Now)}
	m.keys = map[string]*trustmock.Key{"office": m.ca.Issue("UBND", trustmock.RSA()),
		"an": m.ca.Issue("An", trustmock.ECDSA())}
	for _, holder := range []string{"office", "an"} {
		m.Keys = append(m.Keys, keyConfig{Holder: holder, Certificate: holder + ".cer"})
		m.write(holder+".cer", m.keys[holder].Chain[0].Raw)
	}
	m.Keys[0].PINFile = m.write("pin", []byte(trustmock.PIN+"\r\n"))
	return m
}

func (m *machine) write(name string, b []byte) (path string) {
	path = filepath.Join(m.dir, name)
	if err := os.WriteFile(path, b, 0o600); err != nil {
		m.Fatal(err)
	}
	return path
}

func (m *machine) args() []string {
	b, _ := json.Marshal(m.config)
	return []string{"--config", m.write("signer.json", b), "--socket", filepath.Join(m.dir, "s")}
}

func (m *machine) start() *signer.Client {
	ctx, stop := context.WithCancel(context.Background())
	out, in := io.Pipe()
	args := m.args()
	var log bytes.Buffer
	go func() { run(ctx, args, in, &log); in.Close() }()
	m.Cleanup(func() { stop(); io.ReadAll(out) })
	if _, err := out.Read(make([]byte, 1024)); err != nil {
		m.Fatal(log.String())
	}
	return signer.NewClient(args[3])
}

func (m *machine) check() (code int, said string) {
	var out bytes.Buffer
	return run(m.Context(), append(m.args(), "--check"), &out, &out), out.String()
}

func (m *machine) asks(c *signer.Client, holder, actor, pin string, want error) {
	m.Helper()
	b, err := c.Sign(m.Context(), signer.Request{Holder: holder, Actor: actor, PIN: pin, Digest: make([]byte, 32)})
	if !errors.Is(err, want) || (len(b) > 0) != (want == nil) {
		m.Errorf("key of %s for %q with %q: %v, want %v", holder, actor, pin, err, want)
	}
}

// signsForHoldersAlone is what every device must do.
func (m *machine) signsForHoldersAlone(c *signer.Client) {
	m.asks(c, "office", "", "", nil)
	m.asks(c, "an", "an", trustmock.PIN, nil)
	m.asks(c, "an", "an", "654321", signer.ErrPIN) // the login before has ended
	m.asks(c, "an", "an", "", signer.ErrPIN)
	m.asks(c, "an", "binh", trustmock.PIN, signer.ErrNotHolder)
	m.asks(c, "an", "", trustmock.PIN, signer.ErrNotHolder)
	m.asks(c, "binh", "binh", trustmock.PIN, signer.ErrNoKey)
	if code, said := m.check(); code != 0 {
		m.Error(said)
	}
}

func (m *machine) useService() *httptest.Server {
	s := httptest.NewServer(&trustmock.Service{Authority: m.ca, Bearer: "b", Keys: m.keys})
	m.Cleanup(s.Close)
	m.TimeStamps = s.URL + "/stamp"
	for i := range m.Keys {
		k := &m.Keys[i]
		k.Service, k.Credential, k.BearerFile = s.URL+"/csc/v1", k.Holder, m.write("bearer", []byte("b"))
	}
	return s
}

func TestASigningService(t *testing.T) {
	m := newMachine(t)
	service := m.useService()
	c := m.start()
	m.signsForHoldersAlone(c)
	request, _ := timestamp.CreateRequest(strings.NewReader("x"), nil)
	response, err := c.Stamp(t.Context(), request)
	if _, bad := timestamp.ParseResponse(response); err != nil || bad != nil {
		t.Error(err, bad)
	}
	for range 4 {
		m.asks(c, "an", "an", "0", signer.ErrPIN)
	}
	m.asks(c, "an", "an", trustmock.PIN, signer.ErrLocked)
	service.Close()
	m.asks(c, "office", "", "", signer.ErrUnavailable)
}

func TestAWrongSetUpLocksNothing(t *testing.T) {
	m := newMachine(t)
	m.useService()
	m.write("pin", []byte("0000"))
	m.Keys[1].Certificate = m.write("other.cer", m.ca.Issue("An", trustmock.ECDSA()).Chain[0].Raw)
	c := m.start()
	for range 9 {
		m.asks(c, "office", "", "", signer.ErrOfficePIN)
	}
	if err := m.keys["office"].Present(t.Context()); err != nil {
		t.Error(err)
	}
	m.asks(c, "an", "an", trustmock.PIN, signer.ErrCertificate)
}

func TestAWrongConfigurationSaysWhy(t *testing.T) {
	m := newMachine(t)
	m.useService()
	good := m.Keys[1]
	edits := map[string]func(*keyConfig){
		"types the PIN":     func(k *keyConfig) { k.PINFile = "pin" },
		"https://":          func(k *keyConfig) { k.Service = strings.Replace(k.Service, "http", "ftp", 1) },
		"has a key already": func(k *keyConfig) { k.Holder = "office" },
		"another holder":    func(k *keyConfig) { k.Certificate = "office.cer" },
		"PEM or DER":        func(k *keyConfig) { k.Certificate = "pin" },
		"must be a PNG":     func(k *keyConfig) { k.Picture = "pin" },
		"give either":       func(k *keyConfig) { k.Credential = "" },
	}
	if testenv.HasModes {
		edits["chmod 600"] = func(k *keyConfig) { k.BearerFile = m.write("open", nil); os.Chmod(k.BearerFile, 0o644) }
	}
	for want, edit := range edits {
		m.Keys[1] = good
		edit(&m.Keys[1])
		if code, said := m.check(); code != exitConfig || !strings.Contains(said, want) {
			t.Errorf("exit %d, %q; want %q", code, said, want)
		}
	}
}

func TestAWrongPINIsKnownInAServicesOwnWords(t *testing.T) {
	for _, answer := range []string{
		`{"error": "invalid_pin", "error_description": "2 tries until it is locked"}`,
		`{"error": "invalid_request", "error_description": "Sai mã PIN 123456"}`,
		`{"error": "invalid_authentication_data"}`,
	} {
		m := newMachine(t)
		m.useService()
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, answer, http.StatusBadRequest)
		}))
		m.Keys[0].Service = s.URL
		c := m.start()
		m.asks(c, "office", "", "", signer.ErrOfficePIN)
		s.Close()
		m.asks(c, "office", "", "", signer.ErrOfficePIN) // it is not tried again
	}
}
