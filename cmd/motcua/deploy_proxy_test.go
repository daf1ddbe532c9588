//go:build e2e

package main

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/office"
	"motcua/node/web/middleware"
)

// TestTheManualsProxyPassesScans runs nginx with the file of the manual.
func TestTheManualsProxyPassesScans(t *testing.T) {
	testenv.Need(t, "nginx")
	node := httptest.NewServer(middleware.BehindProxy(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n, _ := io.Copy(io.Discard, r.Body)
		fmt.Fprintln(w, n, r.Host, r.RemoteAddr, r.TLS != nil)
	}), slog.Default()))
	defer node.Close()
	addr := "127.0.0.1:" + itoa(freePorts(t))
	client := startNginx(t, addr, node.URL)
	req, err := http.NewRequest(http.MethodPost, "https://"+addr, bytes.NewReader(make([]byte, office.MaxResult)))
	noError(t, err)
	req.Header.Set("X-Forwarded-For", "203.0.113.7") // made up by the browser
	res, err := client.Do(req)
	noError(t, err)
	defer res.Body.Close()
	got, err := io.ReadAll(res.Body)
	if want := fmt.Sprintln(office.MaxResult, addr, "127.0.0.1:0", true); string(got) != want {
		t.Errorf("the node got %q, want %q (%v)", got, want, err)
	}
}

// startNginx returns a client that trusts the proxy's certificate.
func startNginx(t *testing.T, addr, node string) *http.Client {
	t.Helper()
	dir, lender := t.TempDir(), httptest.NewTLSServer(nil)
	defer lender.Close()
	key, err := x509.MarshalPKCS8PrivateKey(lender.TLS.Certificates[0].PrivateKey)
	noError(t, err)
	site := strings.NewReplacer("listen 443", "listen "+addr, "/etc/motcua", dir, "https://192.168.5.2", node).
		Replace(deployed(t, "nginx/motcua.conf"))
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		site += kind + "_temp_path temp;"
	}
	for name, b := range map[string][]byte{
		"key.pem":         pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		"certificate.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: lender.Certificate().Raw}),
		"nginx.conf":      []byte("daemon off; master_process off; pid pid; events {} http {\n" + site + "}"),
	} {
		noError(t, os.WriteFile(dir+"/"+name, b, 0o600))
	}
	cmd := exec.CommandContext(t.Context(), "nginx", "-p", dir, "-c", "nginx.conf", "-e", "stderr")
	cmd.Stderr = t.Output()
	noError(t, cmd.Start())
	t.Cleanup(func() { cmd.Wait() })
	for deadline := time.Now().Add(patience); ; <-time.After(20 * time.Millisecond) {
		res, err := lender.Client().Get("https://" + addr)
		if err == nil {
			res.Body.Close()
			return lender.Client()
		}
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
}
