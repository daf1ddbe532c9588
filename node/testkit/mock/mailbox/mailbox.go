// Package mailbox mocks a mail server and an SMS gateway, for tests. It passes nothing on, and requires no sign-in
// unless a test asks for one.
package mailbox

import (
	"cmp"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/mail"
	"net/textproto"
	"strings"
	"sync"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	nodemail "motcua/node/mail"
)

// Message is what has come, readable.
type Message struct {
	ID, From, To, Subject, Text string
	Header                      mail.Header // of an e-mail
}

// Box is a mail server and gateway. Its zero value takes everything; set the fields before Serve.
type Box struct {
	// Take is given each message, one after the other. Its error is the answer: a *textproto.Error as it is.
	Take func(Message) error
	// Refuse is asked about each recipient before there is a message; nil: nobody is refused.
	Refuse func(to string) error
	// TLS is offered by STARTTLS, and User with Secret asked for, if they are set. Mechanism is "PLAIN" unless set.
	TLS                     *tls.Config
	User, Secret, Mechanism string

	mu    sync.Mutex
	conns []net.Conn
}

// maxMail bounds a message, in bytes.
const maxMail = 256 << 10

// Serve takes mail until the listener is closed.
func (b *Box) Serve(l net.Listener) error {
	s := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.conns = append(b.conns, c.Conn())
		return &session{box: b}, nil
	}))
	s.TLSConfig, s.AllowInsecureAuth, s.MaxMessageBytes, s.ErrorLog = b.TLS, true, maxMail, log.New(io.Discard, "", 0)
	if err := s.Serve(l); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// Cut ends every conversation in the middle.
func (b *Box) Cut() {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, c := range b.conns {
		c.Close()
	}
	b.conns = nil
}

// session is one conversation. It implements smtp.AuthSession.
type session struct {
	box      *Box
	signedIn bool
	from, to string
}

func (s *session) Reset()        {}
func (s *session) Logout() error { return nil }

func (s *session) AuthMechanisms() []string { return []string{cmp.Or(s.box.Mechanism, sasl.Plain)} }

func (s *session) Auth(mechanism string) (sasl.Server, error) {
	switch {
	case mechanism != s.AuthMechanisms()[0]:
		return nil, smtp.ErrAuthUnknownMechanism
	case mechanism == sasl.Login:
		return &login{session: s}, nil
	}
	return sasl.NewPlainServer(func(_, user, secret string) error { return s.signIn(user, secret) }), nil
}

func (s *session) signIn(user, secret string) error {
	if s.signedIn = user == s.box.User && secret == s.box.Secret; !s.signedIn {
		return smtp.ErrAuthFailed
	}
	return nil
}

// login is the server's side of the mechanism LOGIN, which go-sasl lacks.
type login struct {
	session *session
	user    []byte
}

func (l *login) Next(answer []byte) (question []byte, done bool, err error) {
	if l.user != nil {
		return nil, true, l.session.signIn(string(l.user), string(answer))
	}
	if l.user = answer; answer == nil {
		return []byte("Username:"), false, nil
	}
	return []byte("Password:"), false, nil
}

func (s *session) Mail(from string, _ *smtp.MailOptions) error {
	if s.from = from; s.box.User != "" && !s.signedIn {
		return smtp.ErrAuthRequired
	}
	return nil
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	if s.to = to; s.box.Refuse == nil {
		return nil
	}
	return reply(s.box.Refuse(to))
}

func (s *session) Data(r io.Reader) error {
	m, err := read(r)
	if err != nil {
		return err
	}
	m.From, m.To, m.Text = s.from, s.to, strings.ReplaceAll(m.Text, "\r\n", "\n")
	return reply(s.box.deliver(m))
}

// reply turns an error of Take or Refuse into the server's answer.
func reply(err error) error {
	if e, ok := errors.AsType[*textproto.Error](err); ok {
		return &smtp.SMTPError{Code: e.Code, EnhancedCode: smtp.NoEnhancedCode, Message: e.Msg}
	}
	if err != nil {
		return &smtp.SMTPError{Code: 451, EnhancedCode: smtp.EnhancedCode{4, 3, 0}, Message: err.Error()}
	}
	return nil
}

func (b *Box) deliver(m Message) error {
	if b.Take == nil {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.Take(m)
}

// read reads a message of one part.
func read(r io.Reader) (Message, error) {
	raw, err := mail.ReadMessage(r)
	if err != nil {
		return Message{}, fmt.Errorf("read message: %w", err)
	}
	subject, err := new(mime.WordDecoder).DecodeHeader(raw.Header.Get("Subject"))
	if err != nil {
		return Message{}, fmt.Errorf("read subject: %w", err)
	}
	text, err := io.ReadAll(quotedprintable.NewReader(raw.Body))
	return Message{ID: raw.Header.Get("Message-ID"), Subject: subject, Text: string(text), Header: raw.Header}, err
}

// ServeHTTP is the SMS gateway. An error of Take that is a *textproto.Error gives its code as the status.
func (b *Box) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var in nodemail.Text
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxMail)).Decode(&in); err != nil {
		http.Error(w, "malformed message", http.StatusBadRequest)
		return
	}
	if b.Secret != "" && r.Header.Get("Authorization") != "Bearer "+b.Secret {
		http.Error(w, "who are you?", http.StatusUnauthorized)
		return
	}
	err := b.deliver(Message{ID: in.ID, To: in.To, Text: in.Text})
	if e, ok := errors.AsType[*textproto.Error](err); ok {
		http.Error(w, e.Msg, e.Code)
	} else if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}
