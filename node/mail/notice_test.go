package mail_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"math/big"
	"net"
	"net/http/httptest"
	"net/textproto"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/mail"
	"motcua/node/testkit/mock/mailbox"
)

var asked = mail.Notice{
	Event: digest.Of([]byte("asked")), At: time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone), News: mail.Asked,
	Lang: i18n.VI,
	Code: "H32.22693-261118-0001", Office: "Ủy ban nhân dân xã Diên An", Desk: "Thôn Phú Ân Nam 2 · 0258 3850 123",
	Until: time.Date(2026, 12, 4, 17, 0, 0, 0, directory.Zone), Portal: "https://dien-an.example.vn",
}

// taken starts a mail server that keeps what it is given.
func taken(t *testing.T, b *mailbox.Box, l net.Listener) *[]mailbox.Message {
	t.Helper()
	var got []mailbox.Message
	b.Take = func(m mailbox.Message) error { got = append(got, m); return nil }
	serve(t, b, l)
	return &got
}

func serve(t *testing.T, b *mailbox.Box, l net.Listener) {
	done := make(chan error, 1)
	go func() { done <- b.Serve(l) }()
	t.Cleanup(func() {
		l.Close()
		b.Cut()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func listen(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func write(t *testing.T, name, body string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(body), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// certified makes a certificate for mail.test and 127.0.0.1, and the file by which it is trusted.
func certified(t *testing.T) (*tls.Config, string) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := &x509.Certificate{
		SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour), DNSNames: []string{"mail.test"},
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		IsCA:        true, BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, c, c, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	roots := write(t, "roots.pem", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})))
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}}, roots
}

func open(t *testing.T, s mail.Settings, c mail.Channel) (mail.Line, error) {
	t.Helper()
	if err := s.Validate(); err != nil {
		t.Fatal(err)
	}
	p := &mail.Post{Hasty: true}
	p.Set(s)
	l, err := p.Open(t.Context(), c)
	if err == nil {
		t.Cleanup(func() { l.Close() })
	}
	return l, err
}

// TestAMessageArrivesAsItWasWritten, two over one connection, by both mechanisms, encrypted from the start.
func TestAMessageArrivesAsItWasWritten(t *testing.T) {
	for _, mechanism := range []string{"PLAIN", "LOGIN"} {
		certificate, roots := certified(t)
		l := listen(t)
		got := taken(t, &mailbox.Box{User: "dien-an", Secret: "bí mật", Mechanism: mechanism},
			tls.NewListener(l, certificate))
		server := mail.MailServer{
			Server: "smtps://" + l.Addr().String(), From: "motcua@dien-an.example.vn", User: "dien-an",
			Secret: write(t, "secret", "bí mật\n"), Roots: roots,
		}
		line, err := open(t, mail.Settings{Mail: &server}, mail.Email)
		if err != nil {
			t.Fatal(err)
		}
		for range 2 {
			if err := line.Send(t.Context(), "an@vidu.vn", asked); err != nil {
				t.Fatal(err)
			}
		}
		if len(*got) != 2 || (*got)[0].ID != (*got)[1].ID {
			t.Fatalf("%s: %d messages, want 2 with one identity: %+v", mechanism, len(*got), *got)
		}
		m := (*got)[0]
		if m.Subject != "Hồ sơ H32.22693-261118-0001 cần bổ sung, chậm nhất ngày 04/12/2026" ||
			m.Text != strings.ReplaceAll(asked.Text(), "\n", "\r\n") && m.Text != asked.Text() {
			t.Errorf("subject %q, text %q", m.Subject, m.Text)
		}
		from, err := m.Header.AddressList("From")
		if err != nil || from[0].Name != asked.Office || from[0].Address != server.From || m.From != server.From ||
			m.To != "an@vidu.vn" {
			t.Errorf("from %v %v, in the envelope %s to %s", from, err, m.From, m.To)
		}
		if at, err := m.Header.Date(); err != nil || !at.Equal(asked.At) ||
			m.Header.Get("Auto-Submitted") != "auto-generated" {
			t.Errorf("dated %s, %v: %v", at, err, m.Header)
		}
	}
}

// TestNothingGoesInClear: a server elsewhere must prove who it is before it is told anything.
func TestNothingGoesInClear(t *testing.T) {
	certificate, roots := certified(t)
	l := listen(t)
	taken(t, &mailbox.Box{}, tls.NewListener(l, certificate))
	if _, err := open(t, mail.Settings{Mail: &mail.MailServer{Server: "smtps://" + l.Addr().String(),
		From: "a@b.vn"}}, mail.Email); err == nil {
		t.Error("a certificate that nobody vouches for is believed")
	}
	if _, err := open(t, mail.Settings{Mail: &mail.MailServer{Server: "smtps://" + l.Addr().String(),
		From: "a@b.vn", Roots: roots}}, mail.Email); err != nil {
		t.Error(err)
	}
	plain := listen(t)
	taken(t, &mailbox.Box{}, plain)
	if _, err := open(t, mail.Settings{Mail: &mail.MailServer{Server: "smtp://" + plain.Addr().String(),
		From: "a@b.vn", Roots: roots}}, mail.Email); err == nil || !strings.Contains(err.Error(), "STARTTLS") {
		t.Errorf("a server without encryption: %v", err)
	}
	later := listen(t)
	got := taken(t, &mailbox.Box{TLS: certificate, User: "a", Secret: "b"}, later)
	line, err := open(t, mail.Settings{Mail: &mail.MailServer{Server: "smtp://" + later.Addr().String(),
		From: "a@b.vn", Roots: roots, User: "a", Secret: write(t, "secret", "b")}}, mail.Email)
	if err != nil || line.Send(t.Context(), "an@vidu.vn", asked) != nil || len(*got) != 1 {
		t.Errorf("by STARTTLS: %v", err)
	}
	for want, s := range map[string]mail.Settings{
		"mail server": {Mail: &mail.MailServer{Server: "http://x", From: "a@b.vn"}},
		"sender":      {Mail: &mail.MailServer{Server: "smtp://x", From: "ai đó"}},
		"password":    {Mail: &mail.MailServer{Server: "smtp://x", From: "a@b.vn", User: "x"}},
		"read secret": {Mail: &mail.MailServer{Server: "smtp://x", From: "a@b.vn", User: "x", Secret: "/no/such/file"}},
		"want https":  {SMS: &mail.Gateway{URL: "http://gateway.example.vn/sms"}},
		"want some":   {SMS: &mail.Gateway{URL: "https://gateway.example.vn/sms", News: []string{"gossip"}}},
	} {
		if err := s.Validate(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q: %v", want, err)
		}
	}
}

// TestARefusalIsOfOneMessage or of all, and only a bad address is for good.
func TestARefusalIsOfOneMessage(t *testing.T) {
	l := listen(t)
	var text error
	b := &mailbox.Box{Refuse: func(to string) error {
		return map[string]error{
			"gone@vidu.vn":    &textproto.Error{Code: 550, Msg: "5.1.1 <gone@vidu.vn> unknown"},
			"grey@vidu.vn":    &textproto.Error{Code: 451, Msg: "4.7.1 come again"},
			"abroad@vidu.com": &textproto.Error{Code: 550, Msg: "5.7.1 relaying denied"},
			"late@vidu.vn":    &textproto.Error{Code: 421, Msg: "4.3.2 no time for <late@vidu.vn>"},
			"from@vidu.vn":    &textproto.Error{Code: 553, Msg: "5.1.8 <a@b.vn>: sender rejected"},
			"name@vidu.vn":    &textproto.Error{Code: 504, Msg: "5.5.2 <[127.0.0.1]>: HELO rejected"},
			"old@vidu.vn":     &textproto.Error{Code: 550, Msg: "no such user"},
			"full@vidu.vn":    &textproto.Error{Code: 552, Msg: "5.2.2 mailbox full"},
		}[to]
	}, Take: func(mailbox.Message) error { return text }}
	serve(t, b, l)
	line, err := open(t, mail.Settings{Mail: &mail.MailServer{Server: "smtp://" + l.Addr().String(),
		From: "a@b.vn"}}, mail.Email)
	if err != nil {
		t.Fatal(err)
	}
	refused := func(to, code string, final bool) {
		t.Helper()
		err := line.Send(t.Context(), to, asked)
		r, ok := errors.AsType[*mail.Refusal](err)
		if !ok || r.Code != code || r.Final != final || strings.Contains(err.Error(), "vidu") {
			t.Errorf("%s: %v, want %s, final %v", to, err, code, final)
		}
	}
	refused("gone@vidu.vn", "550 5.1.1", true)
	refused("grey@vidu.vn", "451 4.7.1", false)
	refused("abroad@vidu.com", "550 5.7.1", false)
	refused("from@vidu.vn", "553 5.1.8", false)
	refused("name@vidu.vn", "504 5.5.2", false)
	refused("old@vidu.vn", "550", false) // so Exim refuses to relay
	refused("full@vidu.vn", "552 5.2.2", true)
	text = &textproto.Error{Code: 554, Msg: "5.6.0 we take it for spam"}
	refused("an@vidu.vn", "554 5.6.0", false)
	if text = nil; line.Send(t.Context(), "an@vidu.vn", asked) != nil {
		t.Error("a refusal spoilt the line")
	}
	err = line.Send(t.Context(), "late@vidu.vn", asked)
	if _, ok := errors.AsType[*mail.Refusal](err); ok || err == nil || strings.Contains(err.Error(), "vidu") ||
		!strings.Contains(err.Error(), "421 4.3.2") {
		t.Errorf("a server that hangs up: %v", err)
	}
	b.Cut()
	err = line.Send(t.Context(), "an@vidu.vn", asked)
	if _, ok := errors.AsType[*mail.Refusal](err); ok || err == nil {
		t.Errorf("a line that was cut: %v", err)
	}
}

// TestAnAnswerHasAnEnd, or the server is left alone before it fills the memory.
func TestAnAnswerHasAnEnd(t *testing.T) {
	l := listen(t)
	defer l.Close()
	said := make(chan int)
	go func() {
		c, err := l.Accept()
		if err != nil {
			close(said)
			return
		}
		defer c.Close()
		n, line := 0, []byte(strings.Repeat("220-welcome\r\n", 1000))
		for err == nil && n < 64<<20 {
			_, err = c.Write(line)
			n += len(line)
		}
		said <- n
	}()
	_, err := open(t, mail.Settings{Mail: &mail.MailServer{Server: "smtp://" + l.Addr().String(), From: "a@b.vn"}},
		mail.Email)
	if n := <-said; err == nil || !strings.Contains(err.Error(), "no end") || n >= 64<<20 {
		t.Errorf("after %d bytes: %v", n, err)
	}
}

// answered opens a line to a server that agrees to everything up to a command, which answer is given.
func answered(t *testing.T, command string, answer func(*textproto.Conn)) mail.Line {
	t.Helper()
	l := listen(t)
	t.Cleanup(func() { l.Close() })
	go func() {
		c, err := l.Accept()
		if err != nil {
			return
		}
		defer c.Close()
		s := textproto.NewConn(c)
		s.PrintfLine("220 here")
		for {
			line, err := s.ReadLine()
			if err != nil || strings.HasPrefix(line, command) {
				answer(s)
				return
			}
			s.PrintfLine("250 go on")
		}
	}()
	line, err := open(t, mail.Settings{Mail: &mail.MailServer{Server: "smtp://" + l.Addr().String(),
		From: "dien-an@khanhhoa.example.vn"}}, mail.Email)
	if err != nil {
		t.Fatal(err)
	}
	return line
}

// TestLinesAreShort, those of headers too (RFC 2047, section 2; RFC 5322, section 2.1.1).
func TestLinesAreShort(t *testing.T) {
	got := make(chan []string, 1)
	line := answered(t, "DATA", func(s *textproto.Conn) {
		s.PrintfLine("354 go on")
		lines, _ := s.ReadDotLines()
		got <- lines
		s.PrintfLine("250 ok")
	})
	if err := line.Send(t.Context(), "an@vidu.vn", asked); err != nil {
		t.Fatal(err)
	}
	lines := <-got
	for _, l := range lines {
		if len(l) > 76 {
			t.Errorf("%d characters: %s", len(l), l)
		}
	}
	if len(lines) < 20 {
		t.Errorf("only %q", lines)
	}
}

// TestALastWordCounts: some servers hang up over a bad address, and have said so all the same.
func TestALastWordCounts(t *testing.T) {
	line := answered(t, "RCPT", func(s *textproto.Conn) { s.PrintfLine("550 5.1.1 no such user, and goodbye") })
	if r, ok := errors.AsType[*mail.Refusal](line.Send(t.Context(), "an@vidu.vn", asked)); !ok || !r.Final {
		t.Errorf("a bad address: %v", r)
	}
	if err := line.Send(t.Context(), "an@vidu.vn", asked); err == nil || errors.As(err, new(*mail.Refusal)) {
		t.Errorf("over a line that is closed: %v", err)
	}
}

func TestAnSMSGoesToTheGateway(t *testing.T) {
	var got []mailbox.Message
	var fault error
	b := &mailbox.Box{Secret: "khóa", Take: func(m mailbox.Message) error { got = append(got, m); return fault }}
	srv := httptest.NewServer(b)
	defer srv.Close()
	send := func(secret string) error {
		line, err := open(t, mail.Settings{SMS: &mail.Gateway{URL: srv.URL + "/sms",
			Secret: write(t, "token", secret)}}, mail.SMS)
		if err != nil {
			return err
		}
		return line.Send(t.Context(), "0905123456", asked)
	}
	if err := send("khóa"); err != nil || len(got) != 1 || got[0].To != "84905123456" || got[0].ID != asked.ID() ||
		got[0].Text != asked.Short() {
		t.Errorf("%+v %v", got, err)
	}
	if err := send("sai"); err == nil || errors.As(err, new(*mail.Refusal)) {
		t.Errorf("a wrong token: %v", err)
	}
	fault = &textproto.Error{Code: 422, Msg: "no such number 84905123456"}
	if r, ok := errors.AsType[*mail.Refusal](send("khóa")); !ok || !r.Final ||
		!strings.Contains(mail.Explain(r), "no such number") {
		t.Errorf("a bad number: %+v", r)
	}
	fault = errors.New("busy")
	if err := send("khóa"); err == nil || errors.As(err, new(*mail.Refusal)) {
		t.Errorf("a busy gateway: %v", err)
	}
}

// TestWordsOfEveryNews: they name what is needed and nothing more, and an SMS is one.
func TestWordsOfEveryNews(t *testing.T) {
	for _, l := range i18n.Langs() {
		for news := mail.Accepted; news <= mail.Arrived; news++ {
			n := asked
			n.News, n.Lang, n.Office = news, l, "Trung tâm Phục vụ hành chính công tỉnh Khánh Hòa"
			short := n.Short()
			for _, s := range []string{short, n.Subject(), n.Text()} {
				if !strings.Contains(s, n.Code) || strings.ContainsAny(s, "⟦%") {
					t.Errorf("%s, %s: %s", l, news, s)
				}
			}
			if len(short) > 160 ||
				strings.Trim(short, " ,.:/-0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ") != "" {
				t.Errorf("%s, %s: no SMS of one part: %q", l, news, short)
			}
			if got := mail.ParseNews(news.String()); got != news {
				t.Errorf("%q is read as %q", news, got)
			}
		}
	}
	if got, want := asked.Short(),
		"UBND xa Dien An: Ho so H32.22693-261118-0001 can bo sung, cham nhat ngay 04/12/2026. "+
			"Gui qua mang hoac tai quay. Xem: https://dien-an.example.vn/vi/track"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
	highland := asked
	if highland.Office = "UBND xã Ƀuôn Čư̆ H’leo"; !strings.HasPrefix(highland.Short(), "UBND xa Buon Cu H'leo: ") {
		t.Errorf("letters are lost: %q", highland.Short())
	}
	if mail.SMS.Reachable("02583850123") || !mail.SMS.Reachable("0905123456") || mail.Email.Reachable("") {
		t.Error("a telephone on a desk gets no SMS, a mobile one does")
	}
}

func TestNoticesIntoAFolder(t *testing.T) {
	dir := t.TempDir()
	s := mail.Settings{Mail: &mail.MailServer{Server: "file://" + dir}, SMS: &mail.Gateway{URL: "file://" + dir}}
	for c, v := range map[mail.Channel]struct{ to, want string }{
		mail.Email: {"an@vidu.vn", "To: an@vidu.vn\nSubject: " + asked.Subject() + "\n\n" + asked.Text()},
		mail.SMS:   {"0905000123", "To: 84905000123\n\n" + asked.Short() + "\n"},
	} {
		line, err := open(t, s, c)
		if err == nil {
			err = line.Send(t.Context(), v.to, asked)
		}
		files, _ := filepath.Glob(filepath.Join(dir, "*-"+c.String()+"-*.txt"))
		if err != nil || len(files) != 1 {
			t.Fatalf("%s: files %q, %v", c, files, err)
		}
		if b, _ := os.ReadFile(files[0]); string(b) != v.want {
			t.Errorf("%s: %q, want %q", c, b, v.want)
		}
	}
	for _, s.SMS.URL = range []string{"file://", "file://.", "file://" + dir + "/missing"} {
		if s.Validate() == nil {
			t.Errorf("%s is taken for a folder", s.SMS.URL)
		}
	}
}

func TestAMalformedAddressHoldsUpNobodyElse(t *testing.T) {
	l := listen(t)
	got := taken(t, &mailbox.Box{}, l)
	server := mail.MailServer{Server: "smtp://" + l.Addr().String(), From: "a@b.vn"}
	line, err := open(t, mail.Settings{Mail: &server}, mail.Email)
	if err != nil {
		t.Fatal(err)
	}
	if r, ok := errors.AsType[*mail.Refusal](line.Send(t.Context(), "an@\r\nvidu.vn", asked)); !ok || !r.Final {
		t.Errorf("refusal: %v", r)
	}
	if err := line.Send(t.Context(), "an@vidu.vn", asked); err != nil || len(*got) != 1 {
		t.Errorf("%d messages, %v", len(*got), err)
	}
}
