package admin

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/disk"
	"motcua/node/https"
)

// loopback stands in for the socket on Windows, of which only some versions have Unix sockets. The server listens on a
// port of 127.0.0.1, and writes port and a fresh key into a file of its folder. Both ends prove by TLS that they have
// that key. So only who can read the folder can ask, and a tool tells nothing to a stranger who has taken the port.
//
// The value is the path of that file.
type loopback string

func loopbackOf(dir string) loopback { return loopback(filepath.Join(dir, "admin.port")) }

const loopbackFormat = "127.0.0.1:%d %x\n"

func (file loopback) listen() (net.Listener, error) {
	seed := make([]byte, ed25519.SeedSize)
	rand.Read(seed)
	config, err := sharedKey(seed)
	if err != nil {
		return nil, fmt.Errorf("admin socket: %w", err)
	}
	l, err := tls.Listen("tcp", "127.0.0.1:0", config)
	if err != nil {
		return nil, fmt.Errorf("admin socket: %w", err)
	}
	text := fmt.Appendf(nil, loopbackFormat, l.Addr().(*net.TCPAddr).Port, seed)
	if err := disk.WriteFile(string(file), text); err != nil {
		return nil, errors.Join(fmt.Errorf("admin socket: %w", err), l.Close())
	}
	return l, nil
}

// RoundTrip reads the file for each request, because each start of the server changes it. Where the server is not
// there, the error is os.ErrNotExist, as for a socket.
func (file loopback) RoundTrip(req *http.Request) (*http.Response, error) {
	host, config, err := file.read()
	if err != nil {
		if req.Body != nil {
			req.Body.Close()
		}
		return nil, err
	}
	req = req.Clone(req.Context())
	req.URL.Scheme, req.URL.Host = "https", host
	client := https.ClientOptions{Connections: https.Connections{Direct: true, TLS: config, SingleUse: true}}.Client()
	resp, err := client.Transport.RoundTrip(req)
	op, failed := errors.AsType[*net.OpError](err)
	_, stranger := errors.AsType[*tls.CertificateVerificationError](err)
	if req.Context().Err() == nil && (stranger || failed && op.Op == "dial") {
		return nil, fmt.Errorf("%w: %w", os.ErrNotExist, err)
	}
	return resp, err
}

func (file loopback) read() (host string, config *tls.Config, err error) {
	text, err := os.ReadFile(string(file))
	if err != nil {
		return "", nil, err
	}
	var port uint16
	var seed []byte
	if _, err := fmt.Sscanf(string(text), loopbackFormat, &port, &seed); err != nil || len(seed) != ed25519.SeedSize {
		return "", nil, fmt.Errorf("%s is damaged; restart the server", file)
	}
	config, err = sharedKey(seed)
	return fmt.Sprintf("127.0.0.1:%d", port), config, err
}

// sharedKey is the TLS of both ends. One seed gives one certificate, which is also the only trusted one.
func sharedKey(seed []byte) (*tls.Config, error) {
	key := ed25519.NewKeyFromSeed(seed)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), DNSNames: []string{"admin"},
		NotBefore: time.Unix(0, 0), NotAfter: time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC), // whatever the clock says
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return nil, err
	}
	leaf, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, err
	}
	trusted := x509.NewCertPool()
	trusted.AddCert(leaf)
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}},
		RootCAs:      trusted, ClientCAs: trusted, ClientAuth: tls.RequireAndVerifyClientCert,
		ServerName: "admin", MinVersion: tls.VersionTLS13,
	}, nil
}
