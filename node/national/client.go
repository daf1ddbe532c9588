package national

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	"motcua/directory/fold"
	"motcua/node/internal/httpclient"
	"motcua/node/notice"
)

// Settings say where the adapter is. Only URL and Secret are required.
type Settings struct {
	URL         string `json:"adapter_url"`
	Secret      string `json:"secret"`             // the file that holds it
	User        string `json:"username,omitempty"` // by default Unit
	Unit        string `json:"madonvi,omitempty"`  // the province
	Destination string `json:"dstcode,omitempty"`
	Auth        string `json:"auth_endpoint,omitempty"`
	Integration string `json:"integration_endpoint,omitempty"`
	Share       string `json:"share_endpoint,omitempty"`
}

// The default paths below the adapter's address.
const (
	AuthPath        = "/mapi/login"
	IntegrationPath = "/mapi/g"
	SharePath       = "/mapi/call"
)

// Validate checks the address, and that the secret can be read.
func (s Settings) Validate() error {
	if err := CheckURL(s.URL); err != nil {
		return err
	}
	if s.Secret == "" {
		return errors.New("name the file of the secret")
	}
	_, err := notice.ReadSecret(s.Secret)
	return err
}

// CheckURL refuses an address to which no secret and no payer may be sent.
func CheckURL(address string) error {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.User != nil {
		return errors.New("want an address such as https://lgsp.example.vn/adapter, without a password")
	}
	if host, _ := netip.ParseAddr(u.Hostname()); u.Scheme != "https" && (u.Scheme != "http" || !host.IsLoopback()) {
		return errors.New("want https; plain http is for 127.0.0.1 only")
	}
	return nil
}

// Refusal is the nation's no, or an answer that cannot be understood.
type Refusal struct{ Service, Message string }

func (r *Refusal) Error() string { return r.Service + ": " + r.Message }

func (r *Refusal) says(words string) bool { return strings.Contains(fold.Fold(r.Message), words) }

// IsRefusal tells whether an error is a [Refusal].
func IsRefusal(err error) bool {
	_, ok := errors.AsType[*Refusal](err)
	return ok
}

// ErrSilent is wrapped by the error of a call that the nation has not answered.
var ErrSilent = errors.New("the nation does not answer")

// ErrSignIn is wrapped by the error of a sign-in that the nation has refused.
var ErrSignIn = errors.New("sign-in refused")

// The bounds of calls.
const (
	AtOnce    = 16 // for which connections are kept
	callTime  = 60 * time.Second
	maxAnswer = 32 << 20 // a paper of 20 MB in base64
	// A refusal may mean that the session has ended. But a row of refusals must not become a row of sign-ins.
	signInEvery = 10 * time.Second
)

// Client calls the adapter. It is safe for concurrent use.
type Client struct {
	// Names returns the fields that the nation has renamed.
	Names func() Names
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
	s.URL, s.User, s.Auth = strings.TrimRight(s.URL, "/"), cmp.Or(s.User, s.Unit), cmp.Or(s.Auth, AuthPath)
	s.Integration, s.Share = cmp.Or(s.Integration, IntegrationPath), cmp.Or(s.Share, SharePath)
	return &Client{
		settings: s, Names: func() Names { return nil }, Up: func() bool { return true },
		HTTP: httpclient.Options{Timeout: callTime, Connections: httpclient.Connections{MaxIdle: AtOnce + 2}}.Client(),
	}
}

type object = map[string]any

type answer struct {
	Code    string          `json:"error_code"`
	Message string          `json:"message"`
	Session string          `json:"session"`
	Result  json.RawMessage `json:"result"`
}

// done tells whether the code is zero. The adapter writes that as 0, "0" or "00".
func (a answer) done() bool { return a.Code != "" && strings.Trim(a.Code, "0") == "" }

func (c *Client) post(ctx context.Context, path string, in object) (a answer, err error) {
	if !c.Up() {
		return a, errors.New("the line is cut")
	}
	names := c.Names()
	b, err := names.Write(in)
	if err != nil {
		return a, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.settings.URL+path, bytes.NewReader(b))
	if err != nil {
		return a, err
	}
	req.Header.Set("Content-Type", "application/json; charset=utf-8")
	req.Header.Set("dstcode", c.settings.Destination)
	res, err := c.HTTP.Do(req)
	if err != nil {
		return a, fmt.Errorf("%w: %w", ErrSilent, err)
	}
	defer res.Body.Close()
	b, err = io.ReadAll(io.LimitReader(res.Body, maxAnswer+1)) // bounded here, for c.HTTP may be any client
	switch status := res.StatusCode; {
	case status >= 500 || status == http.StatusTooManyRequests || status == http.StatusRequestTimeout:
		return a, fmt.Errorf("%w: HTTP status %d", ErrSilent, status)
	case len(b) > maxAnswer:
		return answer{Message: "the answer is over 32 MB"}, nil
	case err == nil && names.Read(b, &a) == nil && a.Code != "":
		return a, nil
	case status != http.StatusOK:
		return answer{Message: fmt.Sprint("HTTP status ", status)}, nil
	}
	return a, fmt.Errorf("%w: what came is not the adapter's JSON", ErrSilent)
}

// sessionAfter returns a session. It signs in if there is none but the stale one, and that is at least so old.
func (c *Client) sessionAfter(ctx context.Context, stale string, age time.Duration) (string, error) {
	asked := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.signedIn.After(asked) || c.session != "" && (c.session != stale || asked.Sub(c.signedIn) < age) {
		return c.session, c.failed
	}
	c.session, c.failed = c.signIn(ctx)
	c.signedIn = time.Now()
	return c.session, c.failed
}

func (c *Client) signIn(ctx context.Context) (string, error) {
	secret, err := notice.ReadSecret(c.settings.Secret)
	if err != nil {
		return "", err
	}
	a, err := c.post(ctx, c.settings.Auth, object{"username": c.settings.User, "password": secret})
	if err == nil && (!a.done() || a.Session == "") {
		return "", fmt.Errorf("%w (%s): check address, user and secret with motcua node bridge", ErrSignIn,
			Short(strings.ReplaceAll(a.Message, secret, "…")))
	}
	return a.Session, err
}

// call asks for a service, and reads its result unless out is nil.
func (c *Client) call(ctx context.Context, path, service string, in object, out any) error {
	in["service"], in["madonvi"] = service, c.settings.Unit
	session, err := c.sessionAfter(ctx, "", 0)
	for tries := 0; err == nil && tries < 3; tries++ {
		in["session"] = session
		var a answer
		if a, err = c.post(ctx, path, in); err != nil {
			break
		}
		if a.done() {
			return a.read(service, out)
		}
		no, age := &Refusal{service, Short(cmp.Or(a.Message, "error_code "+a.Code))}, signInEvery
		if no.says("da ton tai") {
			return no
		}
		if no.says("session") || no.says("phien lam viec") {
			age = 0
		}
		if session, err = c.sessionAfter(ctx, session, age); err == nil && age > 0 && session == in["session"] {
			return no
		}
	}
	return cmp.Or(err, fmt.Errorf("%w: it ends every session at once", ErrSilent))
}

func (a answer) read(service string, out any) error {
	if out == nil || len(a.Result) == 0 {
		return nil
	}
	if err := json.Unmarshal(a.Result, out); err != nil {
		return &Refusal{service, "the answer has another form than expected: " + Short(err.Error())}
	}
	return nil
}
