package mail

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/mail"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/node/base/sorting"
	"motcua/node/mail/sms"
)

// Settings are the ways that an office has. A nil one is not set up. They hold no secrets, but the names of files that
// do.
type Settings struct {
	Mail *MailServer `json:"mail,omitempty"`
	SMS  *Gateway    `json:"sms,omitempty"`
}

// MailServer takes e-mail for others (RFC 6409).
type MailServer struct {
	// Server is smtps://host:465, encrypted from the start, or smtp://host:587, which must offer STARTTLS; on this
	// machine only where there are Roots.
	Server string `json:"server"`
	From   string `json:"from"` // the address that is written from; what cannot be delivered comes back to it
	User   string `json:"user,omitempty"`
	Secret string `json:"secret,omitempty"` // file with the password of User, see ReadSecret
	Roots  string `json:"roots,omitempty"`  // PEM file with the authorities to trust; empty: those of this machine
}

// Gateway takes SMS: it is sent {"id": …, "to": "84901234567", "text": …} by POST, with the secret as a bearer token.
// An answer 2xx means that it has the message, unless its body says otherwise. A repeat has the same id.
//
// Or it is one of the [Providers], and is spoken to in that provider's format.
type Gateway struct {
	// URL is https, or http on this machine. That of a provider also holds the account: see [GatewayChange].
	URL    string `json:"url"`
	Secret string `json:"secret,omitempty"`
	Roots  string `json:"roots,omitempty"`
	// News are those worth an SMS; empty: those that DefaultSMS has.
	News []string `json:"news,omitempty"`
	// Night lets them go at any hour: in a demonstration nobody is woken.
	Night bool `json:"night,omitempty"`
}

// DefaultSMS is what an SMS is paid for unless the settings say otherwise: what the applicant has to act on.
func DefaultSMS() []News { return []News{Asked, Ready, Amended, DutySet, Refused, FeeDue, FeeWaived} }

// Takes tells whether news goes by a channel.
func (s Settings) Takes(c Channel, n News) bool {
	switch {
	case c == Email:
		return s.Mail != nil
	case c != SMS || s.SMS == nil:
		return false
	case n == Arrived, n == Filed: // a counter's receipt had no date; and without the code nothing can be found
		return true
	case n == Complaint, n == Complained: // its sender may have no account
		return true
	case (n == Reminded || n == Unanswered) && s.Takes(SMS, Asked), n == FeeDue && s.Takes(SMS, Ready):
		return true
	case len(s.SMS.News) == 0:
		return slices.Contains(DefaultSMS(), n)
	}
	return slices.Contains(s.SMS.News, n.String())
}

// TakesAll tells whether somebody without e-mail gets all news by SMS: so it is unless the settings list the news.
func (s Settings) TakesAll() bool { return s.SMS != nil && len(s.SMS.News) == 0 }

// Validate checks everything that can be checked without a connection.
func (s Settings) Validate() error {
	var errs []error
	if s.Mail != nil {
		errs = append(errs, s.Mail.validate())
	}
	if s.SMS != nil {
		errs = append(errs, s.SMS.validate())
	}
	return errors.Join(errs...)
}

func (m MailServer) validate() error {
	if dir, ok := strings.CutPrefix(m.Server, InFolder); ok {
		return checkFolder(dir)
	}
	u, err := url.Parse(m.Server)
	if err != nil || u.Scheme != "smtp" && u.Scheme != "smtps" || u.Hostname() == "" || u.User != nil ||
		strings.Trim(u.Path, "/") != "" {
		return fmt.Errorf("mail server %q: want smtps://HOST:465 or smtp://HOST:587", m.Server)
	}
	if a, err := mail.ParseAddress(m.From); err != nil || a.Address != m.From {
		return fmt.Errorf("sender %q: want an e-mail address alone, as in motcua@example.vn", m.From)
	}
	if (m.User == "") != (m.Secret == "") {
		return errors.New("mail server: a user needs a file with the password, and a password its user")
	}
	return readable(m.Secret, m.Roots)
}

func (g Gateway) validate() error {
	for _, word := range g.News {
		if n := ParseNews(word); n == None {
			return fmt.Errorf("news %q: want some of %s", word, strings.Join(Words(), ", "))
		}
	}
	if dir, ok := strings.CutPrefix(g.URL, InFolder); ok {
		return checkFolder(dir)
	}
	if provider := sms.Parse(g.URL); provider.Provider != "" {
		return cmp.Or(provider.Validate(allKinds()), readable(g.Secret, g.Roots))
	}
	u, err := url.Parse(g.URL)
	if err != nil || u.Hostname() == "" || u.User != nil ||
		u.Scheme != "https" && (u.Scheme != "http" || !local(u.Hostname())) {
		return fmt.Errorf("SMS gateway %q: want https://HOST/PATH", g.URL)
	}
	return readable(g.Secret, g.Roots)
}

// ParseNews returns the news of a word in settings, None for no such word.
func ParseNews(word string) News {
	for n, w := range names {
		if w == word && n != trial {
			return n
		}
	}
	return None
}

// Words are those for news in settings.
func Words() (out []string) {
	for _, n := range sorting.Keys(names) {
		if n != trial {
			out = append(out, n.String())
		}
	}
	return out
}

// local tells whether a host is this machine.
func local(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

// readable tells which of the files cannot be read; "" is none.
func readable(secret, roots string) error {
	if _, err := ReadSecret(secret); err != nil {
		return err
	}
	_, err := trust("", roots)
	return err
}

// maxSecret bounds the file of a password or token, in bytes.
const maxSecret = 4 << 10

// ReadSecret reads a password or token: the first line of a file. A name without a folder is that of a credential
// which systemd gives to this service. It is read at each connection, so that a new one is taken at once.
func ReadSecret(name string) (string, error) {
	if name == "" {
		return "", nil
	}
	if dir := os.Getenv("CREDENTIALS_DIRECTORY"); dir != "" && filepath.Base(name) == name {
		name = filepath.Join(dir, name)
	}
	f, err := os.Open(name)
	if err != nil {
		return "", fmt.Errorf("read secret: %w; the service itself must be able to read the file", err)
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, maxSecret))
	line, _, _ := strings.Cut(string(input.Decode(b)), "\n")
	if line = strings.TrimRight(line, "\r"); err == nil && line == "" {
		err = errors.New("it is empty")
	}
	if err != nil {
		return "", fmt.Errorf("read secret %s: %w", name, err)
	}
	return line, nil
}

// trust is whom to believe that it is host.
func trust(host, roots string) (*tls.Config, error) {
	c := &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12}
	if roots == "" {
		return c, nil
	}
	b, err := os.ReadFile(roots)
	if err != nil {
		return nil, fmt.Errorf("read authorities: %w", err)
	}
	c.RootCAs = x509.NewCertPool()
	if !c.RootCAs.AppendCertsFromPEM(b) {
		return nil, fmt.Errorf("read authorities: no certificate in %s; want PEM", roots)
	}
	return c, nil
}
