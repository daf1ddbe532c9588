// Package httpclient makes the HTTP clients for all outgoing requests. It does not repeat a request, and it does not
// judge the status of an answer.
package httpclient

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"reflect"
	"strings"
	"syscall"
	"time"
)

// ErrTooLarge is the error of reading more of an answer than [Options.MaxAnswer].
var ErrTooLarge = errors.New("the answer is too large")

// idleTime is how long a client keeps an unused connection of its own.
const idleTime = time.Minute

// Options say how a client differs from the plain one. The plain client follows no redirect, so a secret goes to one
// address alone. It trusts the system's roots, and uses the proxy that the environment names.
type Options struct {
	Timeout   time.Duration        // of a request with its whole answer; 0 leaves it to the request's context
	MaxAnswer int64                // bytes of an answer's body; 0 leaves it to the caller
	Redirects bool                 // follows up to ten
	CheckURL  func(*url.URL) error // refuses a request before it is sent, also after a redirect
	Cookies   http.CookieJar       // nil keeps none
	Transport http.RoundTripper    // takes the place of the network, and so of Connections

	Connections Connections
}

// Connections say how a client connects. All clients with the zero value share one pool of connections, so they are
// cheap to make for each request. Any other client has a pool of its own: keep the client, or set SingleUse.
type Connections struct {
	Direct bool        // uses no proxy
	Socket string      // takes all requests: a Unix socket, or the file of ListenLoopback; implies Direct
	TLS    *tls.Config // for other roots than the system's
	// CheckAddress refuses a connection before it is made, after the host's name is resolved. It implies Direct, for
	// a proxy would hide the address.
	CheckAddress func(netip.Addr) error
	MaxHeader    int64 // bytes of an answer's header; 0 means 10 MiB
	MaxIdle      int   // unused connections that are kept for each host; 0 means 2
	SingleUse    bool  // closes each connection after one request
}

// Client makes a client.
func (o Options) Client() *http.Client {
	if o.Transport == nil {
		o.Transport = o.Connections.transport()
	}
	c := &http.Client{Transport: guard{o.Transport, o.CheckURL, o.MaxAnswer}, Timeout: o.Timeout, Jar: o.Cookies}
	if !o.Redirects {
		c.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	}
	return c
}

func (c Connections) transport() http.RoundTripper {
	if reflect.ValueOf(c).IsZero() {
		return http.DefaultTransport
	}
	t := &http.Transport{
		TLSClientConfig: c.TLS, MaxResponseHeaderBytes: c.MaxHeader,
		MaxIdleConnsPerHost: c.MaxIdle, IdleConnTimeout: idleTime, DisableKeepAlives: c.SingleUse,
	}
	switch {
	case c.Socket != "":
		t.DialContext = c.dialSocket
	case c.CheckAddress != nil:
		t.DialContext = (&net.Dialer{Control: c.control}).DialContext
	case !c.Direct:
		t.Proxy = http.ProxyFromEnvironment
	}
	return t
}

func (c Connections) dialSocket(ctx context.Context, _, _ string) (net.Conn, error) {
	if isLoopbackFile(c.Socket) {
		return dialLoopback(ctx, c.Socket)
	}
	return new(net.Dialer).DialContext(ctx, "unix", c.Socket)
}

func (c Connections) control(_, address string, _ syscall.RawConn) error {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return err
	}
	return c.CheckAddress(to.Addr())
}

// guard checks each request and bounds each answer.
type guard struct {
	next      http.RoundTripper
	checkURL  func(*url.URL) error
	maxAnswer int64
}

func (g guard) RoundTrip(r *http.Request) (*http.Response, error) {
	if g.checkURL != nil {
		if err := g.checkURL(r.URL); err != nil {
			if r.Body != nil {
				r.Body.Close() // as every transport must
			}
			return nil, err
		}
	}
	res, err := g.next.RoundTrip(onLoopback(r))
	if err == nil {
		res.Request = r
	}
	if err == nil && g.maxAnswer > 0 && res.Body != nil {
		res.Body = boundedBody{http.MaxBytesReader(nil, res.Body, g.maxAnswer)}
	}
	return res, err
}

// onLoopback sends plain HTTP for a name under "localhost" to this machine, as browsers do (RFC 6761, section 6.3).
// Go would ask a name server or a proxy, which may not know the name, or lead elsewhere.
func onLoopback(r *http.Request) *http.Request {
	if r.URL.Scheme != "http" || !strings.HasSuffix(strings.ToLower(r.URL.Hostname()), ".localhost") {
		return r
	}
	local := r.Clone(r.Context())
	local.Host, local.URL.Host = cmp.Or(r.Host, r.URL.Host), net.JoinHostPort("127.0.0.1", cmp.Or(r.URL.Port(), "80"))
	return local
}

// CloseIdleConnections lets [http.Client.CloseIdleConnections] reach the pool.
func (g guard) CloseIdleConnections() {
	if pool, ok := g.next.(interface{ CloseIdleConnections() }); ok {
		pool.CloseIdleConnections()
	}
}

// boundedBody replaces the error of [http.MaxBytesReader], which blames the request.
type boundedBody struct{ io.ReadCloser }

func (b boundedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if _, over := errors.AsType[*http.MaxBytesError](err); over {
		err = ErrTooLarge
	}
	return n, err
}
