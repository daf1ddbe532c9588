package bankfeed

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/base/httpclient"
	"motcua/node/mail"
	"motcua/node/payment/reconcile"
)

// Settings choose a service.
type Settings struct {
	Provider string `json:"provider,omitempty"` // "sepay" or "casso"
	URL      string `json:"url"`                // "" for the provider's documented address
	Secret   string `json:"secret"`             // the file with the token or key
	// Alone says that no other office reaches the service from this node's address.
	Alone bool `json:"alone,omitempty"`
}

// provider is what differs between the services.
type provider struct {
	name, url, scheme string
	least             time.Duration // between two requests of an office
	query             func(from directory.Date, page int) url.Values
	parse             func([]byte) (page, error)
}

// page is one answer.
type page struct {
	transfers []transfer // on any account
	more      bool
	flaw      string // what is wrong with a transaction that was left out; it quotes no value
}

func (s Settings) provider() (provider, error) {
	switch s.Provider {
	case "sepay":
		return sepay(), nil
	case "casso":
		return casso(), nil
	}
	return provider{}, fmt.Errorf("%.40q is no provider: want sepay or casso", s.Provider)
}

// Validate checks provider and address, and that the secret can be read.
func (s Settings) Validate() error {
	p, err := s.provider()
	if err != nil {
		return err
	}
	if s.Secret == "" {
		return errors.New("name the file of the secret")
	}
	_, err = mail.ReadSecret(s.Secret)
	return cmp.Or(httpclient.CheckURL(cmp.Or(s.URL, p.url)), err)
}

// Config is what a feed works with. Only Settings and Now are required.
type Config struct {
	Settings
	Now func() time.Time
	// Place returns this office's place among those of the province, from 0, and how many they are.
	Place     func() (place, of int)
	Up        func() bool       // false during a drill with the line cut
	Transport http.RoundTripper // nil for the network
}

// Feed is a [reconcile.Feed]. It is safe for concurrent use.
type Feed struct {
	config   Config
	provider provider

	mu  sync.Mutex
	due time.Time // of the next request; zero before the first turn is known
}

// New makes a feed. It fails for an unknown provider.
func New(c Config) (*Feed, error) {
	p, err := c.provider()
	if err != nil {
		return nil, err
	}
	return &Feed{config: c, provider: p}, nil
}

// Name implements [reconcile.Feed].
func (f *Feed) Name() string { return f.provider.name }

// Read implements [reconcile.Feed], with one request. A transaction that cannot be read holds up no other. It is an
// error of every Read until a sweep has read it, for up to a month.
func (f *Feed) Read(
	ctx context.Context, accounts []string, after string,
) (_ []reconcile.Transfer, next string, _ error) {
	now := f.config.Now()
	c := readCursor(after, now)
	number := c.page()
	p, err := f.get(ctx, c.From, number)
	if err != nil {
		c.Newest = c.Page > 0 && !c.Newest // a page that fails does not hold up the newest
		return nil, c.String(), err
	}
	if c = c.after(number, p, now); c.Flaw != "" {
		err = fmt.Errorf("%s: %s; upload the bank's statement", f.provider.name, c.Flaw)
	}
	return p.paidTo(accounts), c.String(), err
}

// errSilent is wrapped by the error of a request that got no answer.
var errSilent = errors.New("no answer")

// errBusy is the error of a request that exceeded the rate limit.
var errBusy = errors.New("too many requests (429)")

var errDenied = errors.New("the secret is refused")

func (f *Feed) get(ctx context.Context, from directory.Date, number int) (p page, err error) {
	var pause time.Duration
	defer func() {
		if f.rest(pause, errors.Is(err, errBusy)); err != nil {
			err = fmt.Errorf("%s: %w", f.provider.name, err)
		}
	}()
	res, err := f.request(ctx, f.provider.query(from, number))
	if err != nil {
		return page{}, err
	}
	defer res.Body.Close()
	pause = retryAfter(res.Header, f.config.Now())
	if err := statusError(res.StatusCode); err != nil {
		return page{}, err
	}
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return page{}, fmt.Errorf("%w: %v", errSilent, err)
	}
	return f.provider.parse(b)
}

func statusError(status int) error {
	switch {
	case status == http.StatusOK:
		return nil
	case status == http.StatusTooManyRequests:
		return errBusy
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		return fmt.Errorf("%w (%d)", errDenied, status)
	case status >= 500 && status < 600:
		return fmt.Errorf("%w: status %d", errSilent, status)
	}
	return fmt.Errorf("the request is refused with the code %d", status)
}

func (f *Feed) request(ctx context.Context, query url.Values) (*http.Response, error) {
	c := f.config
	if c.Up != nil && !c.Up() {
		return nil, fmt.Errorf("%w: the line is cut", errSilent)
	}
	secret, errSecret := mail.ReadSecret(c.Secret)
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, cmp.Or(c.URL, f.provider.url), nil)
	if err = cmp.Or(err, errSecret); err != nil {
		return nil, err
	}
	req.URL.RawQuery = strings.TrimPrefix(req.URL.RawQuery+"&"+query.Encode(), "&")
	req.Header.Set("Authorization", f.provider.scheme+" "+strings.TrimSpace(secret))
	req.Header.Set("Accept", "application/json")
	client := httpclient.Options{Timeout: 30 * time.Second, MaxAnswer: 4 << 20, Transport: c.Transport}.Client()
	res, err := client.Do(req)
	if err != nil {
		return nil, fmt.Errorf("%w: %v", errSilent, cmp.Or(errors.Unwrap(err), err)) // the address may hold a key
	}
	return res, nil
}

var errFormat = errors.New("the answer is no list of transactions")
