package httpclient

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"math/big"
	"net"
	"os"
	"runtime"
	"time"

	"motcua/replication/storage/disk"
)

const loopbackFormat = "127.0.0.1:%d %x\n"

// ListenLoopback stands in for a Unix socket on Windows, of which only some versions have them. It listens on a port
// of 127.0.0.1, and writes the port and a fresh key into a file. A client names that file as its socket.
//
// Both ends prove by TLS that they have the key. So only who can read the file can ask, and a client tells nothing to
// a stranger who has taken the port.
func ListenLoopback(file string) (net.Listener, error) {
	seed := make([]byte, ed25519.SeedSize)
	rand.Read(seed)
	config, err := sharedKey(seed)
	if err != nil {
		return nil, err
	}
	l, err := tls.Listen("tcp", "127.0.0.1:0", config)
	if err != nil {
		return nil, err
	}
	text := fmt.Appendf(nil, loopbackFormat, l.Addr().(*net.TCPAddr).Port, seed)
	if err := disk.WriteFile(file, text); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// isLoopbackFile tells whether a path is that of [ListenLoopback]. On Windows a missing file counts as one.
func isLoopbackFile(path string) bool {
	info, err := os.Lstat(path)
	if err != nil {
		return runtime.GOOS == "windows"
	}
	return info.Mode().IsRegular()
}

// dialLoopback reads the file for each connection, because each start of the server changes it. Where the server is
// not there, the error is os.ErrNotExist, as for a socket.
func dialLoopback(ctx context.Context, file string) (net.Conn, error) {
	host, config, err := readLoopback(file)
	if err != nil {
		return nil, err
	}
	conn, err := (&tls.Dialer{Config: config}).DialContext(ctx, "tcp", host)
	op, failed := errors.AsType[*net.OpError](err)
	_, stranger := errors.AsType[*tls.CertificateVerificationError](err)
	if ctx.Err() == nil && (stranger || failed && op.Op == "dial") {
		return nil, fmt.Errorf("%w: %w", os.ErrNotExist, err)
	}
	return conn, err
}

func readLoopback(file string) (host string, config *tls.Config, err error) {
	text, err := os.ReadFile(file)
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
