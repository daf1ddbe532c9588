package provision

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/netip"
	"strings"
	"sync"
	"time"

	"motcua/replication"
	"motcua/replication/transport"
)

// PagesProtocol brings a browser to a node: a message with the browser's host:port, then the bytes of its TLS.
const PagesProtocol = "pages/1"

// The bounds of connections that are passed on.
const (
	maxPassed = 4096
	maxFrom   = 256 // of one address: a mobile network shows many people as one
	// maxTo leaves streams for the directory's own calls: a link over TCP has 64.
	maxTo     = 48
	maxFromTo = 16
	maxHello  = 32 << 10
	helloTime = 10 * time.Second
	stallTime = 30 * time.Second
)

// Pass passes the connections of browsers on until ctx ends. It closes the listener.
func (g *Service) Pass(ctx context.Context, l net.Listener) {
	Accept(ctx, l, func(browser net.Conn) { g.pass(ctx, browser) })
}

// Accept calls serve for each browser until ctx ends, for a bounded number at once and from one address. It closes the
// listener, and each connection once it is served.
func Accept(ctx context.Context, l net.Listener, serve func(browser net.Conn)) {
	var open crowd
	var work sync.WaitGroup
	defer work.Wait()
	context.AfterFunc(ctx, func() { l.Close() })
	admit := func(browser net.Conn) {
		defer browser.Close()
		defer context.AfterFunc(ctx, func() { browser.Close() })()
		if leave, ok := open.enter(map[string]int{"": maxPassed, network(browser.RemoteAddr()): maxFrom}); ok {
			defer leave()
			serve(browser)
		}
	}
	for {
		c, err := l.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil: // out of file descriptors, most likely
			time.Sleep(time.Second)
		default:
			work.Go(func() { admit(c) })
		}
	}
}

func (g *Service) pass(ctx context.Context, browser net.Conn) {
	from := network(browser.RemoteAddr())
	host, hello := ReadHello(browser)
	office, _ := g.holder(host)
	if office == "" {
		return
	}
	leaveOffice, ok := g.crowd.enter(map[string]int{string(office): maxTo, from + " " + string(office): maxFromTo})
	if !ok {
		return
	}
	defer leaveOffice()
	dial, cancel := context.WithTimeout(ctx, helloTime)
	defer cancel()
	node, err := g.Link.Dial(dial, replication.Name(office), PagesProtocol)
	if err != nil {
		g.Log.Debug("browser not passed on", "peer", office, "err", err)
		return
	}
	defer node.Cancel()
	defer context.AfterFunc(ctx, node.Cancel)()
	if node.Send(browser.RemoteAddr().String()) == nil {
		join(browser, hello, node)
	}
}

// join copies both ways until the node ends. The node's own timeouts end a connection that is idle.
func join(browser net.Conn, hello io.Reader, node *transport.Stream) {
	sent := make(chan struct{})
	go func() {
		defer close(sent)
		io.Copy(node, io.MultiReader(hello, browser))
		node.CloseWrite()
		node.SetReadDeadline(time.Now().Add(stallTime))
	}()
	io.Copy(impatient{browser}, node)
	browser.Close()
	node.Cancel()
	<-sent
}

// impatient gives up on a browser that does not read: what waits for it takes room from all streams of that office.
type impatient struct{ to net.Conn }

func (w impatient) Write(b []byte) (int, error) {
	w.to.SetWriteDeadline(time.Now().Add(stallTime))
	return w.to.Write(b)
}

// ReadHello returns the name that a browser asks for, "" for none, and the bytes that were read to find it.
func ReadHello(c net.Conn) (host string, read *bytes.Buffer) {
	read = new(bytes.Buffer)
	c.SetReadDeadline(time.Now().Add(helloTime))
	defer c.SetReadDeadline(time.Time{})
	tls.Server(readOnly{c, io.TeeReader(io.LimitReader(c, maxHello), read)}, &tls.Config{
		GetConfigForClient: func(h *tls.ClientHelloInfo) (*tls.Config, error) {
			host = strings.ToLower(h.ServerName)
			return nil, io.EOF
		},
	}).Handshake()
	return host, read
}

type readOnly struct {
	net.Conn
	from io.Reader
}

func (c readOnly) Read(b []byte) (int, error) { return c.from.Read(b) }
func (readOnly) Write([]byte) (int, error)    { return 0, io.ErrClosedPipe }

// network is an IPv4 address, or the /64 of an IPv6 one: a household has all of that.
func network(a net.Addr) string {
	at, _ := netip.ParseAddrPort(a.String())
	ip := at.Addr().Unmap()
	p, _ := ip.Prefix(min(ip.BitLen(), 64))
	return p.String()
}

// crowd counts open connections by keys.
type crowd struct {
	mu   sync.Mutex
	open map[string]int
}

// enter counts one more for each key, unless one has reached its bound.
func (c *crowd) enter(bounds map[string]int) (leave func(), ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for key, most := range bounds {
		if c.open[key] >= most {
			return nil, false
		}
	}
	if c.open == nil {
		c.open = map[string]int{}
	}
	for key := range bounds {
		c.open[key]++
	}
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		for key := range bounds {
			if c.open[key]--; c.open[key] == 0 {
				delete(c.open, key)
			}
		}
	}, true
}
