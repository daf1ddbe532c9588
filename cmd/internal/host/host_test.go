//go:build unix

package host

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/server"
	"motcua/replication/testrun"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// testHost has offices that do not run, on the ports from one that is free.
func testHost(t *testing.T, addrs map[directory.OfficeCode]string) *Host {
	dir := testrun.SocketDir(t)
	h := must(Open(Config{Dir: dir, Listen: "127.0.0.1:19001"}))
	t.Cleanup(func() { h.lock.Close() })
	h.settings.Name = "here"
	for code, addr := range addrs {
		h.offices[code] = &office{pid: 1, place: server.Place{
			Office: code, Addr: addr, Portal: "https://" + strings.ToLower(string(code)) + ".example.vn",
		}}
	}
	return h
}

func TestAnOfficeKeepsItsAddressUnlessThatIsAnothers(t *testing.T) {
	h := testHost(t, map[directory.OfficeCode]string{"A": "here:19001", "B": "here:19002"})
	if got := must(h.addrFor("A", "here:19001")); got != "here:19001" {
		t.Errorf("its own address became %s", got)
	}
	for _, had := range []string{"", "here:19001", "here:8600", "elsewhere:19100"} {
		if name, port := splitAddr(must(h.addrFor("C", had))); name != "here" || port <= 19002 || port >= 19100 {
			t.Errorf("%q became %s:%d", had, name, port)
		}
	}
}

func TestAnOfficeGetsTheBrowserItself(t *testing.T) {
	h := testHost(t, map[directory.OfficeCode]string{"A": "here:19001"})
	secure, plain, err := Browsers(h.socketsOf("A"))
	defer must(secure, err).Close()
	defer plain.Close()
	port := must(net.Listen("tcp", "127.0.0.1:0"))
	defer port.Close()
	visit := func(name string) (browser net.Conn, request string) {
		browser, request = must(net.Dial("tcp", port.Addr().String())), "GET / HTTP/1.1\r\nHost: "+name+"\r\n\r\n"
		t.Cleanup(func() { browser.Close() })
		io.WriteString(browser, request)
		accepted := must(port.Accept())
		h.handOverPlain(accepted) // it returns although the office has accepted nothing yet
		accepted.Close()
		return browser, request
	}

	browser, request := visit("A.example.vn:80")
	io.WriteString(browser, "more")
	taken, got := must(plain.Accept()), make([]byte, len(request+"more"))
	defer taken.Close()
	if must(io.ReadFull(taken, got)); string(got) != request+"more" {
		t.Errorf("the office reads %q", got)
	}
	if taken.RemoteAddr().String() != browser.LocalAddr().String() {
		t.Errorf("the office sees %s in place of the browser", taken.RemoteAddr())
	}

	browser, _ = visit("b.example.vn")
	if answer := must(io.ReadAll(browser)); !bytes.Contains(answer, []byte("No office runs")) {
		t.Errorf("a name that no office has gets %q", answer)
	}
}

func TestEachLineOfALogNamesItsOffice(t *testing.T) {
	var out strings.Builder
	log := &officeLog{code: "A", to: &out}
	w := &lines{each: log.write}
	for _, part := range []string{"panic: o", "h\ngoroutine 1\n{\"msg\"", ":1}\n"} {
		fmt.Fprint(w, part)
	}
	if want := "node=A panic: oh\nnode=A goroutine 1\n{\"node\":\"A\",\"msg\":1}\n"; out.String() != want {
		t.Errorf("the journal has %q", out.String())
	}
	if log.reason != "panic: oh" {
		t.Errorf("the reason is %q", log.reason)
	}
}

func TestAnOfficeGetsHalfOfTheProcessorsAndNotTheHostsWatchdog(t *testing.T) {
	got := officeEnvironment([]string{"NOTIFY_SOCKET=@x", "WATCHDOG_USEC=1", "TZ=UTC"}, 8)
	if !slices.Equal(got, []string{"TZ=UTC", "GOMAXPROCS=4"}) {
		t.Error(got)
	}
}

func TestAMovedHostKeepsItsPortsAndFormerNames(t *testing.T) {
	h := testHost(t, map[directory.OfficeCode]string{"A": "here:19007"})
	h.offices["A"].code = "A"
	for _, portal := range []string{"https://127.0.0.2:9002", "https://a.other.vn", "https://a.other.vn"} {
		q := Placement{Name: "127.0.0.2", Portals: map[directory.OfficeCode]string{"A": portal}}
		if err := h.place(t.Context(), q); err != nil {
			t.Fatal(err)
		}
	}

	if got := must(h.addrFor("A", "here:19007")); got != "127.0.0.2:19007" {
		t.Errorf("address = %s, want the same port at 127.0.0.2", got)
	}
	if port := h.portOf(h.offices["A"]); port != 9002 {
		t.Errorf("port of the former portal = %d, want 9002", port)
	}
	for name, want := range map[string]bool{"a.other.vn": true, "a.example.vn": true, "b.example.vn": false} {
		if _, got := h.socketsFor(name); got != want {
			t.Errorf("%s leads to an office: %t, want %t", name, got, want)
		}
	}
}
