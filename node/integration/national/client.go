package national

import (
	"bytes"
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

	"motcua/directory/input"
	"motcua/node/base/httpclient"
	"motcua/node/base/loosejson"
	"motcua/node/mail"
)

// The bounds of calls.
const (
	AtOnce    = 16 // for which connections are kept
	callTime  = 60 * time.Second
	maxAnswer = 32 << 20 // a paper of 20 MB in base64
	// A refusal may mean that the session has ended. But a row of refusals must not become a row of sign-ins.
	signInEvery = 10 * time.Second
)

// Client calls the adapter or its front. It is safe for concurrent use.
type Client struct {
	// Names returns the fields that the nation has renamed.
	Names func() loosejson.Names
	// Up is false during a drill with the line cut.
	Up   func() bool
	HTTP *http.Client

	settings Settings
	mu       sync.Mutex // held during a sign-in
	session  string
	signedIn time.Time // when the last sign-in ended
	failed   error     // why it failed
}

// NewClient makes a client. It signs in with its first call.
func NewClient(s Settings) *Client {
	o := httpclient.Options{Timeout: callTime, Connections: httpclient.Connections{MaxIdle: AtOnce + 2}}
	if s.PlainHTTP {
		secure := o.Client().Transport
		o.Connections.CheckAddress = insideProvince
		o = httpclient.Options{Timeout: callTime, Transport: byScheme{plain: o.Client().Transport, secure: secure}}
	}
	return &Client{
		settings: s.withDefaults(), HTTP: o.Client(),
		Names: func() loosejson.Names { return nil }, Up: func() bool { return true },
	}
}

// byScheme sends plain HTTP through a transport of its own.
type byScheme struct{ plain, secure http.RoundTripper }

func (t byScheme) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Scheme == "http" {
		return t.plain.RoundTrip(r)
	}
	return t.secure.RoundTrip(r)
}

// Settings are those of the client, with their defaults.
func (c *Client) Settings() Settings { return c.settings }

type object = map[string]any

// address is that of a path. Adapters read the destination from the query or from a header, so it is in both.
func (c *Client) address(path string) string {
	q := url.Values{}
	if c.settings.Destination != "" {
		q.Set("dstcode", c.settings.Destination)
	}
	if c.settings.Provider != "" {
		q.Set("providerurl", c.settings.Provider)
	}
	switch {
	case len(q) == 0:
		return c.settings.URL + path
	case strings.Contains(path, "?"):
		return c.settings.URL + path + "&" + q.Encode()
	}
	return c.settings.URL + path + "?" + q.Encode()
}

// exchange posts a body, or gets an address for nil. It returns at most one byte more than maxAnswer.
func (c *Client) exchange(ctx context.Context, address string, body []byte) (status int, _ []byte, _ error) {
	if !c.Up() {
		return 0, nil, errors.New("the line is cut")
	}
	method := http.MethodPost
	if body == nil {
		method = http.MethodGet
	}
	req, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	req.Header.Set("Content-Type", "application/json; charset=utf-8")
	if c.settings.Destination != "" {
		req.Header.Set("dstcode", c.settings.Destination)
	}
	res, err := c.HTTP.Do(req)
	switch {
	case errors.Is(err, errPublicAddress): // a wrong setting is no outage
		return 0, nil, errPublicAddress
	case err != nil:
		return 0, nil, fmt.Errorf("%w: %w", ErrSilent, err)
	}
	defer res.Body.Close()
	b, err := io.ReadAll(io.LimitReader(res.Body, maxAnswer+1)) // bounded here, for c.HTTP may be any client
	switch status = res.StatusCode; {
	case status >= 500 || status == http.StatusTooManyRequests || status == http.StatusRequestTimeout:
		return 0, nil, fmt.Errorf("%w: HTTP status %d", ErrSilent, status)
	case err != nil:
		return 0, nil, fmt.Errorf("%w: %w", ErrSilent, err)
	}
	return status, b, nil
}

var errNoAnswer = errors.New("what came is not the adapter's JSON")

// send posts a value to a path, or gets the path for nil.
func (c *Client) send(ctx context.Context, path string, in any) (_ answer, err error) {
	var body []byte
	names := c.Names()
	if in != nil {
		if body, err = names.Write(in); err != nil {
			return answer{}, err
		}
	}
	status, b, err := c.exchange(ctx, c.address(path), body)
	if err != nil {
		return answer{}, err
	}
	if len(b) > maxAnswer {
		return answer{Message: "the answer is over 32 MB"}, nil
	}
	if a, ok := readAnswer(names, b); ok {
		return a, nil
	}
	if status != http.StatusOK {
		return answer{Message: fmt.Sprint("HTTP status ", status)}, nil
	}
	if a, ok := readWords(b); ok && c.settings.ByFront() && in != nil {
		return a, nil
	}
	return answer{}, fmt.Errorf("%w: %w", ErrSilent, errNoAnswer)
}

// sessionAfter returns a session. It signs in if there is none but the stale one, and that is at least so old.
func (c *Client) sessionAfter(ctx context.Context, stale string, age time.Duration) (string, error) {
	asked := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.signedIn.After(asked) || c.session != "" && (c.session != stale || asked.Sub(c.signedIn) < age) {
		return c.session, c.failed
	}
	_, c.session, c.failed = c.signIn(ctx)
	c.signedIn = time.Now()
	return c.session, c.failed
}

func (c *Client) signIn(ctx context.Context) (_ answer, session string, _ error) {
	secret, err := mail.ReadSecret(c.settings.Secret)
	if err != nil {
		return answer{}, "", err
	}
	a, err := c.send(ctx, c.settings.Auth, object{"username": c.settings.User, "password": secret})
	if err == nil && (!a.zero() || a.Session == "") {
		return a, "", fmt.Errorf("%w (%s): check address, user and secret with motcua node bridge", ErrSignIn,
			input.Short(strings.ReplaceAll(a.Message, secret, "…")))
	}
	return a, a.Session, err
}

// call asks the adapter for a service, in a session.
func (c *Client) call(ctx context.Context, path, service string, in object) (a answer, err error) {
	if c.settings.ByFront() {
		return a, &Refusal{service, "a front does not have this service"}
	}
	in["service"], in["madonvi"] = service, c.settings.Unit
	session, err := c.sessionAfter(ctx, "", 0)
	for tries := 0; err == nil && tries < 3; tries++ {
		in["session"] = session
		if a, err = c.send(ctx, path, in); err != nil {
			break
		}
		age := signInEvery
		if a.sessionEnded() {
			age = 0
		} else if a.zero() || a.exists() {
			return a, nil
		}
		if session, err = c.sessionAfter(ctx, session, age); err == nil && age > 0 && session == in["session"] {
			return a, nil
		}
	}
	return answer{}, cmp.Or(err, fmt.Errorf("%w: it ends every session at once", ErrSilent))
}

// ask calls a service of the adapter, and reads its result.
func (c *Client) ask(ctx context.Context, path, service string, in object, out any) error {
	a, err := c.call(ctx, path, service, in)
	if err != nil {
		return err
	}
	return a.read(service, out)
}
