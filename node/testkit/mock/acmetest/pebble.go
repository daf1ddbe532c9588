package acmetest

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/miekg/dns"

	"motcua/crypto/ca"
	"motcua/crypto/testenv"
	"motcua/node/base/httpclient"
)

// Pebble is a running server.
type Pebble struct {
	URL    string
	Roots  string // PEM that vouches for URL
	Issuer string // PEM that vouches for what it issues
	Stop   func()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Start runs a server for which every name leads to a port of 127.0.0.1.
func Start(t *testing.T, port int) Pebble {
	t.Helper()
	testenv.Need(t, "pebble")
	p, err := start(t, port)
	if err != nil { // something can take a free port before Pebble does
		t.Log(err)
		p, err = start(t, port)
	}
	must(t, err)
	return p
}

func start(t *testing.T, port int) (Pebble, error) {
	dir, at, management := t.TempDir(), freeAddress(t), freeAddress(t)
	p := Pebble{URL: "https://" + at + "/dir", Roots: writeCertificate(t, filepath.Join(dir, "pem"))}
	must(t, os.WriteFile(filepath.Join(dir, "config"), fmt.Appendf(nil, `{"pebble": {"listenAddress": %q,
		"managementListenAddress": %q, "certificate": "pem", "privateKey": "pem", "httpPort": %d, "tlsPort": %[3]d,
		"certificateValidityPeriod": 7776000}}`, at, management, port), 0o600))
	cmd := exec.Command("pebble", "-config", "config", "-dnsserver", serveNames(t))
	cmd.Dir, cmd.Env = dir, []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "PEBBLE_AUTHZREUSE=0"}
	var said bytes.Buffer
	cmd.Stderr = &said
	must(t, cmd.Start())
	running, ended := context.WithCancel(context.Background())
	go func() {
		cmd.Wait()
		ended()
	}()
	p.Stop = func() {
		cmd.Process.Kill()
		<-running.Done()
	}
	t.Cleanup(p.Stop)
	_, err := p.await(running, p.URL)
	if err == nil {
		p.Issuer, err = p.await(running, "https://"+management+"/roots/0")
	}
	if err != nil {
		p.Stop()
		return Pebble{}, fmt.Errorf("start Pebble: %w; it said %q", err, &said)
	}
	return p, nil
}

// Trusting trusts these roots alone.
func Trusting(roots string) *tls.Config {
	c := &tls.Config{RootCAs: x509.NewCertPool()}
	c.RootCAs.AppendCertsFromPEM([]byte(roots))
	return c
}

func (p Pebble) await(ctx context.Context, url string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	c := httpclient.Options{Connections: httpclient.Connections{TLS: Trusting(p.Roots), SingleUse: true}}.Client()
	r, err := c.Get(url)
	for err != nil && ctx.Err() == nil {
		<-time.After(50 * time.Millisecond)
		r, err = c.Get(url)
	}
	if err != nil {
		return "", err
	}
	defer r.Body.Close()
	b, err := io.ReadAll(r.Body)
	return string(b), err
}

func freeAddress(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer l.Close()
	return l.Addr().String()
}

func writeCertificate(t *testing.T, path string) string {
	key, err := ca.NewKey()
	must(t, err)
	der, err := ca.SelfSigned(key, "127.0.0.1", time.Now())
	must(t, err)
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	must(t, err)
	public := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	both := append(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}), public...)
	must(t, os.WriteFile(path, both, 0o600))
	return string(public)
}

// serveNames answers by UDP and TCP, since versions of Pebble differ.
func serveNames(t *testing.T) string {
	tcp, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	udp, err := net.ListenPacket("udp", tcp.Addr().String())
	must(t, err)
	t.Cleanup(func() { tcp.Close(); udp.Close() })
	answer := dns.HandlerFunc(func(w dns.ResponseWriter, q *dns.Msg) {
		m := new(dns.Msg).SetReply(q)
		if rr, err := dns.NewRR(q.Question[0].Name + " A 127.0.0.1"); err == nil && q.Question[0].Qtype == dns.TypeA {
			m.Answer = []dns.RR{rr}
		}
		w.WriteMsg(m)
	})
	go dns.ActivateAndServe(tcp, nil, answer)
	go dns.ActivateAndServe(nil, udp, answer)
	return tcp.Addr().String()
}
