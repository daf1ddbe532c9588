package host

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/directory/provision"
	"motcua/directory/settings"
)

// An office has two sockets, whose paths end so.
const (
	tlsSocket   = ".https"
	plainSocket = ".http"
)

const (
	maxRead  = 32 << 10 // of a browser, before it is handed over
	headTime = 10 * time.Second
)

// unrecognizedName is the alert of TLS for a name that is not served here (RFC 6066, section 3).
const unrecognizedName = "\x15\x03\x03\x00\x02\x02\x70"

// Browsers opens the sockets at which an office takes over the browsers of the ports 443 and 80. Sockets is what the
// host has given with --hosted.
func Browsers(sockets string) (secure, plain net.Listener, err error) {
	if secure, err = takeOver(sockets + tlsSocket); err != nil {
		return nil, nil, err
	}
	if plain, err = takeOver(sockets + plainSocket); err != nil {
		secure.Close()
		return nil, nil, err
	}
	return secure, plain, nil
}

// socketsFor finds the running office whose portal has a name. Of several at one IP address, it takes the one with
// the lowest port.
func (h *Host) socketsFor(name string) (sockets string, ok bool) {
	name = strings.TrimSuffix(strings.ToLower(name), ".")
	h.mu.Lock()
	defer h.mu.Unlock()
	lowest := math.MaxInt
	for code, o := range h.offices {
		if o.pid == 0 || name == "" || settings.Host(o.place.Portal) != name {
			continue
		}
		if port := PortOf(o.place.Portal); port < lowest {
			lowest = port
			sockets = h.socketsOf(code)
		}
	}
	if sockets == "" {
		return h.aliasOf(name)
	}
	return sockets, true
}

func (h *Host) handOverTLS(browser net.Conn) {
	name, hello := provision.ReadHello(browser)
	sockets, ok := h.socketsFor(name)
	if name == "" || net.ParseIP(name) != nil { // browsers send no name for an IP address
		sockets, ok = h.socketsAt(browser.LocalAddr())
	}
	if !ok || handOver(sockets+tlsSocket, browser, hello.Bytes()) != nil {
		io.WriteString(browser, unrecognizedName)
	}
}

func (h *Host) handOverPlain(browser net.Conn) {
	var read bytes.Buffer
	browser.SetDeadline(time.Now().Add(headTime))
	q, err := http.ReadRequest(bufio.NewReader(io.TeeReader(io.LimitReader(browser, maxRead), &read)))
	if err != nil {
		return
	}
	sockets, ok := h.socketsFor((&url.URL{Host: q.Host}).Hostname())
	if !ok || handOver(sockets+plainSocket, browser, read.Bytes()) != nil {
		const words = "Không có cơ quan nào đang chạy ở địa chỉ này.\nNo office runs at this address at present.\n"
		fmt.Fprintf(browser, "HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain; charset=utf-8\r\n"+
			"Content-Length: %d\r\nConnection: close\r\n\r\n%s", len(words), words)
	}
}
