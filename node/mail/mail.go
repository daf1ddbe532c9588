package mail

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	netmail "net/mail"
	"net/textproto"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"motcua/directory"
)

// The bounds of a conversation with a mail server.
const (
	dialTime = 30 * time.Second
	sendTime = 5 * time.Minute // for the greeting, and for each message (RFC 5321, section 4.5.3.2)
	maxHeard = 256 << 10       // bytes that it may say in either
)

// mailLine is a connection over which one message goes after the other.
type mailLine struct {
	client *smtp.Client
	conn   net.Conn
	heard  *hearing
	from   string
	ended  func() bool // stops the watch for the end of the context
}

// open connects, encrypts and signs in.
func (m MailServer) open(ctx context.Context) (Line, error) {
	if dir, ok := strings.CutPrefix(m.Server, InFolder); ok {
		return folderLine{dir, Email}, nil
	}
	u, err := url.Parse(m.Server)
	if err != nil {
		return nil, fmt.Errorf("mail server: %w", err)
	}
	conn, heard, err := m.dial(ctx, u)
	if err != nil {
		return nil, fmt.Errorf("mail server %s: %w", u.Host, err)
	}
	l := &mailLine{conn: conn, heard: heard, from: m.From, ended: context.AfterFunc(ctx, func() { conn.Close() })}
	if err := l.greet(m, u); err != nil {
		l.ended()
		conn.Close()
		return nil, fmt.Errorf("mail server %s: %w", u.Host, err)
	}
	return l, nil
}

// dial connects. With smtps, the first word is said encrypted.
func (m MailServer) dial(ctx context.Context, u *url.URL) (net.Conn, *hearing, error) {
	c, err := trust(u.Hostname(), m.Roots)
	if err != nil {
		return nil, nil, err
	}
	port := "587"
	if u.Scheme == "smtps" {
		port = "465"
	}
	conn, err := (&net.Dialer{Timeout: dialTime}).DialContext(ctx, "tcp",
		net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), port)))
	if err != nil {
		return nil, nil, err
	}
	heard := &hearing{Conn: conn}
	if u.Scheme == "smtps" {
		return tls.Client(heard, c), heard, nil
	}
	return heard, heard, nil
}

// hearing is a connection that hears so much and no more: an answer of many lines ends only where its server says so.
type hearing struct {
	net.Conn
	left int // bytes
}

func (h *hearing) Read(b []byte) (int, error) {
	if h.left <= 0 {
		return 0, errors.New("its answer has no end")
	}
	n, err := h.Conn.Read(b[:min(len(b), h.left)])
	h.left -= n
	return n, err
}

// allow bounds what comes next.
func (l *mailLine) allow(d time.Duration) {
	l.conn.SetDeadline(time.Now().Add(d))
	l.heard.left = maxHeard
}

// greet does what comes before the first message.
func (l *mailLine) greet(m MailServer, u *url.URL) (err error) {
	l.allow(sendTime)
	if l.client, err = smtp.NewClient(l.conn, u.Hostname()); err != nil {
		return err
	}
	if err = l.client.Hello(literal(l.conn.LocalAddr())); err != nil {
		return err
	}
	if u.Scheme == "smtp" && (!local(u.Hostname()) || m.Roots != "") {
		if err = l.encrypt(m, u.Hostname()); err != nil {
			return err
		}
	}
	if m.User == "" {
		return nil
	}
	secret, err := ReadSecret(m.Secret)
	if err != nil {
		return err
	}
	if err = l.client.Auth(l.proof(m.User, secret, u.Hostname())); err != nil {
		return fmt.Errorf("sign in as %s: %w", m.User, err)
	}
	return nil
}

func (l *mailLine) encrypt(m MailServer, host string) error {
	if ok, _ := l.client.Extension("STARTTLS"); !ok {
		return errors.New("it offers no encryption (STARTTLS), and nothing is sent in clear; use its port for smtps")
	}
	c, err := trust(host, m.Roots)
	if err != nil {
		return err
	}
	return l.client.StartTLS(c)
}

// literal is how a machine without a name of its own introduces itself (RFC 5321, section 4.1.3).
func literal(a net.Addr) string {
	host, _, _ := net.SplitHostPort(a.String())
	if strings.Contains(host, ":") {
		host, _, _ = strings.Cut(host, "%")
		return "[IPv6:" + host + "]"
	}
	return "[" + host + "]"
}

// proof chooses how to sign in: PLAIN, unless the server knows LOGIN alone. Both refuse a line in clear.
func (l *mailLine) proof(user, secret, host string) smtp.Auth {
	_, offered := l.client.Extension("AUTH")
	if words := " " + offered + " "; strings.Contains(words, " LOGIN ") && !strings.Contains(words, " PLAIN ") {
		return smtp.LoginAuth(user, secret, host, false)
	}
	return smtp.PlainAuth("", user, secret, host, false)
}

// Send implements Line.
func (l *mailLine) Send(_ context.Context, to string, n Notice) error {
	message, err := compose(l.from, to, n)
	if err != nil {
		return err
	}
	l.allow(sendTime)
	if err := l.client.Mail("<" + l.from + ">"); err != nil {
		return fmt.Errorf("mail server: write from %s: %w", l.from, err)
	}
	if err := l.client.Rcpt("<" + to + ">"); err != nil {
		return l.refused(err, true)
	}
	w, err := l.client.Data()
	if err == nil {
		if _, err = message.WriteTo(w); err == nil {
			err = w.Close()
		}
	}
	if err != nil {
		return l.refused(err, false)
	}
	return nil
}

// Close says goodbye.
func (l *mailLine) Close() error {
	defer l.ended()
	defer l.conn.Close()
	l.allow(dialTime)
	return l.client.Quit()
}

// refused tells a word about one message from a broken line. Neither repeats what the server said, which often names
// the addressee.
func (l *mailLine) refused(err error, address bool) error {
	if _, ok := errors.AsType[textproto.ProtocolError](err); ok {
		return errors.New("mail server: its answer is none of SMTP")
	}
	e, ok := errors.AsType[*textproto.Error](err)
	if !ok {
		return fmt.Errorf("mail server: %w", err)
	}
	detail := enhanced.FindString(e.Msg)
	r := &Refusal{
		Code: strings.TrimSpace(fmt.Sprint(e.Code, " ", detail)), Final: address && unknown(detail), words: e.Msg,
	}
	if e.Code == 421 {
		return fmt.Errorf("mail server: it hangs up with %s", r.Code)
	}
	l.client.Reset() // where it has hung up after its word, the next message finds out
	return r
}

// unknown tells whether an answer to an address says that it is no good, which is final. Many servers say only there,
// too, what they hold against the sender or this machine (5.1.7, 5.1.8, 5.5, 5.7): that is mended by the people of the
// office. So is an answer without a detail, for Exim refuses to relay with a bare 550.
func unknown(detail string) bool {
	return detail != "5.1.7" && detail != "5.1.8" &&
		(strings.HasPrefix(detail, "5.1.") || strings.HasPrefix(detail, "5.2."))
}

// enhanced is the second code of an answer (RFC 3463).
var enhanced = regexp.MustCompile(`^[245]\.\d{1,3}\.\d{1,3}\b`)

// compose makes a message of one part. It is marked so that nothing answers it by itself (RFC 3834).
func compose(from, to string, n Notice) (*mail.Msg, error) {
	m := mail.NewMsg(mail.WithNoDefaultUserAgent())
	if m.To(to) != nil {
		return nil, &Refusal{Code: "553 5.1.3", Final: true} // as a server says that an address is malformed
	}
	_, domain, _ := strings.Cut(from, "@")
	m.FromMailAddress(&netmail.Address{Name: n.Office, Address: from})
	m.Subject(n.Subject())
	m.SetDateWithValue(n.At.In(directory.Zone))
	m.SetMessageIDWithValue(n.ID() + "@" + domain)
	m.SetGenHeader("Auto-Submitted", "auto-generated")
	m.SetGenHeader(mail.HeaderContentLang, string(n.Lang))
	m.SetBodyString(mail.TypeTextPlain, n.Text())
	return m, nil
}
