package https

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/crypto/acme"

	"motcua/node/base/atom"
	"motcua/replication/transport"
)

// Listener speaks TLS on the connections of another.
func (k *Keeper) Listener(l net.Listener) net.Listener {
	return tls.NewListener(l, &tls.Config{
		GetCertificate: k.certificateFor, NextProtos: []string{"h2", "http/1.1", acme.ALPNProto},
	})
}

func (k *Keeper) certificateFor(h *tls.ClientHelloInfo) (*tls.Certificate, error) {
	if alias := k.aliases[strings.ToLower(h.ServerName)]; alias != nil {
		return alias.certificateFor(h)
	}
	if slices.Contains(h.SupportedProtos, acme.ALPNProto) {
		if proof := atom.Load(&k.challenge); proof != nil {
			return proof, nil
		}
		return nil, errors.New("no certificate is being ordered")
	}
	host := h.ServerName
	if host == "" { // browsers name no IP address
		host, _, _ = net.SplitHostPort(h.Conn.LocalAddr().String())
	}
	source, c := k.best(host)
	if source == fromSelf {
		_, c = k.best(k.cfg.Host)
	}
	return &c.Certificate, nil
}

// Redirect answers plain HTTP. It hands out the province's authority, and leads all else to the portal; who has come
// by an address that has a certificate stays at that address.
func (k *Keeper) Redirect(portal string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s, _ := k.cfg.Settings(); r.URL.Path == "/authority.crt" && s.Authority != "" {
			w.Header().Set("Content-Type", "application/x-x509-ca-cert")
			io.WriteString(w, s.Authority)
			return
		}
		to, err := url.Parse(portal)
		if err != nil {
			http.NotFound(w, r)
			return
		}
		asked := (&url.URL{Host: r.Host}).Hostname()
		if source, _ := k.best(asked); source == FromProvince && net.ParseIP(asked).To4() != nil {
			to.Host = strings.TrimSuffix(asked+":"+to.Port(), ":")
		}
		to.Path, to.RawPath, to.RawQuery = r.URL.Path, r.URL.RawPath, r.URL.RawQuery
		http.Redirect(w, r, to.String(), http.StatusFound)
	})
}

// Passage is the net.Listener of the browsers that the province passes on.
type Passage struct {
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

// NewPassage makes one.
func NewPassage() *Passage { return &Passage{conns: make(chan net.Conn), closed: make(chan struct{})} }

// Take serves a stream of provision.PagesProtocol. It believes the browser's address, so the caller checks who sends
// it.
func (p *Passage) Take(ctx context.Context, s *transport.Stream) {
	var from string
	s.SetDeadline(time.Now().Add(10 * time.Second))
	if s.Receive(&from, 128) != nil {
		return
	}
	s.SetDeadline(time.Time{})
	at, err := netip.ParseAddrPort(from)
	if err != nil {
		return
	}
	if at.Addr().Unmap().IsLoopback() { // that of the server: the pages must not take it for this machine
		at = netip.AddrPortFrom(netip.IPv4Unspecified(), at.Port())
	}
	select {
	case p.conns <- passed{s, net.TCPAddrFromAddrPort(at)}:
	case <-p.closed:
		return
	case <-ctx.Done():
	}
	select {
	case <-s.Done():
	case <-ctx.Done():
	}
}

// Accept waits for the next browser.
func (p *Passage) Accept() (net.Conn, error) {
	select {
	case c := <-p.conns:
		return c, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

// Close turns further browsers away.
func (p *Passage) Close() error {
	p.once.Do(func() { close(p.closed) })
	return nil
}

// Addr is empty: a passage has no port.
func (*Passage) Addr() net.Addr { return &net.TCPAddr{} }

type passed struct {
	net.Conn
	browser net.Addr
}

func (c passed) RemoteAddr() net.Addr { return c.browser }

// Read names a deadline as TCP does. An HTTP server ends its reads by one, and TLS goes on only after that error.
func (c passed) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if e, ok := errors.AsType[net.Error](err); ok && e.Timeout() {
		err = os.ErrDeadlineExceeded
	}
	return n, err
}
