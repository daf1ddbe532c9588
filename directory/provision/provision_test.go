package provision

import (
	"crypto/tls"
	"io"
	"net"
	"testing"
	"time"

	"motcua/crypto/ca"
	"motcua/directory/settings"
)

func TestOnlySecretsInForceAreHandedOut(t *testing.T) {
	mail := settings.Service{Server: "smtp://mail.example.vn", Secret: "deposit:A"}
	moved := settings.Service{Server: "smtp://other.example.vn", Secret: mail.Secret}
	s := settings.Settings{Authority: "root", Mail: settings.Mail{Service: moved}}
	for _, name := range []string{keyDeposit(s.Authority), mail.Deposit(), ""} {
		if _, err := new(Service).secret(s, name); err == nil {
			t.Errorf("%q is handed out", name)
		}
	}
}

func TestTheAuthorityCoversItsDomainAndPrivateAddressesAlone(t *testing.T) {
	text, _, _ := ca.NewRoot("motcua.test", time.Now())
	root, err := ca.ParseRoot(text)
	if err != nil {
		t.Fatal(err)
	}
	for host, want := range map[string]bool{
		"a.motcua.test": true, "192.168.1.10": true,
		"amotcua.test": false, "*.motcua.test": false, "203.0.113.1": false, "": false,
	} {
		if root.Covers(host) != want {
			t.Errorf("%q: want %v", host, want)
		}
	}
}

func TestTheNameIsReadFromAHelloAlone(t *testing.T) {
	for want, speak := range map[string]func(net.Conn){
		"a.motcua.test": func(c net.Conn) { tls.Client(c, &tls.Config{ServerName: "A.motcua.test"}).Handshake() },
		"":              func(c net.Conn) { io.WriteString(c, "GET / HTTP/1.1\r\nHost: a.motcua.test\r\n\r\n") },
	} {
		browser, port := net.Pipe()
		go speak(browser)
		if host, read := ReadHello(port); host != want || read.Len() == 0 {
			t.Errorf("%q after %d bytes, want %q", host, read.Len(), want)
		}
		port.Close()
	}
}

func TestWhoIsTurnedAwayTakesNoRoom(t *testing.T) {
	var c crowd
	leave, _ := c.enter(map[string]int{"": 2, "a": 1})
	if _, ok := c.enter(map[string]int{"": 2, "a": 1}); ok {
		t.Error("one too many")
	}
	if leave(); len(c.open) != 0 {
		t.Error(c.open)
	}
}
