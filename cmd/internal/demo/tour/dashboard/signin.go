package dashboard

import (
	"context"
	"encoding/base32"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/pquerna/otp/totp"

	"motcua/cmd/internal/demo/tour"
	"motcua/directory"
	"motcua/node/base/httpclient"
)

// codeLife is how long an authenticator program shows one code.
const codeLife = 30 * time.Second

// errRefused says that a form has come back.
var errRefused = errors.New("the office has refused the sign-in")

// signIns signs the cast in at the pages of their offices, and is the phone of those who have a second factor.
type signIns struct {
	tour   *tour.Tour
	client *http.Client

	mu   sync.Mutex
	used map[string]time.Time // when the last code of a login was due
}

func newSignIns(t *tour.Tour) *signIns {
	options := httpclient.Options{Timeout: time.Minute, MaxAnswer: 1 << 20,
		Connections: httpclient.Connections{Direct: true}}
	return &signIns{tour: t, client: options.Client(), used: map[string]time.Time{}}
}

// signIn returns the cookies of a session. The agent is that of the browser which gets them.
func (s *signIns) signIn(ctx context.Context, p tour.Person, portal, agent string) ([]*http.Cookie, error) {
	if _, err := s.tour.Node(p.Office); err != nil {
		return nil, err
	}
	b := &browser{client: s.client, base: portal + "/vi", agent: agent}
	if p.Part != tour.Citizen {
		b.base += "/desk"
	}
	next, err := b.submit(ctx, "/sign-in", url.Values{"login": {p.Login}, "password": {s.tour.Password()}})
	if err == nil && strings.HasSuffix(next.Path, "/confirm") {
		err = s.showFactor(ctx, b, p)
	}
	return b.cookies, err
}

// showFactor types a code. A code is good once, and the visitor may have typed the next two.
func (s *signIns) showFactor(ctx context.Context, b *browser, p tour.Person) error {
	for tries := 1; ; tries++ {
		due, err := s.takeTurn(p.Login)
		if err != nil {
			return err
		}
		code, err := s.code(ctx, p, due)
		if err != nil {
			return err
		}
		if _, err = b.submit(ctx, "/confirm", url.Values{"code": {code}}); !errors.Is(err, errRefused) || tries == 3 {
			return err
		}
	}
}

// takeTurn uses up the first unused code of a login, and returns when it is due. A node takes a code one turn early.
// For a later one the tour's clock skips some seconds, so that nobody waits.
func (s *signIns) takeTurn(login string) (time.Time, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	due := s.nextTurn(login)
	s.used[login] = due
	if early := due.Sub(s.tour.Clock.Now()) - codeLife; early > 0 {
		return due, s.tour.Forward(early)
	}
	return due, nil
}

func (s *signIns) nextTurn(login string) time.Time {
	now := s.tour.Clock.Now().Truncate(codeLife)
	if next := s.used[login].Add(codeLife); next.After(now) {
		return next
	}
	return now
}

// shownCode is the code for a visitor to type. It is empty for who has no second factor, or whose office is off.
func (s *signIns) shownCode(ctx context.Context, p tour.Person) string {
	if p.Part == tour.Citizen { // her office would ask the directory
		return ""
	}
	s.mu.Lock()
	due := s.nextTurn(p.Login)
	s.mu.Unlock()
	code, _ := s.code(ctx, p, due)
	return code
}

// code is what somebody's phone shows at a time.
func (s *signIns) code(ctx context.Context, p tour.Person, at time.Time) (string, error) {
	a, err := s.tour.Account(ctx, p)
	if err != nil {
		return "", err
	}
	i := slices.IndexFunc(a.Factors, func(f directory.Factor) bool { return f.Kind == directory.TOTP })
	if i < 0 {
		return "", errRefused
	}
	return totp.GenerateCode(base32.StdEncoding.EncodeToString(a.Factors[i].Secret), at)
}

// browser fills in the forms of one sign-in, and keeps its cookies with their attributes.
type browser struct {
	client      *http.Client
	base, agent string
	cookies     []*http.Cookie
}

// onceField makes a form count once, however often it is sent.
var onceField = regexp.MustCompile(`name="once" value="([^"]*)"`)

// submit opens a page, sends its first form with some fields, and returns where the answer leads.
func (b *browser) submit(ctx context.Context, path string, form url.Values) (*url.URL, error) {
	_, page, err := b.send(ctx, http.MethodGet, path, nil)
	if err != nil {
		return nil, err
	}
	if once := onceField.FindStringSubmatch(page); once != nil {
		form.Set("once", html.UnescapeString(once[1]))
	}
	next, _, err := b.send(ctx, http.MethodPost, path, form)
	if err == nil && next == nil {
		err = errRefused
	}
	return next, err
}

func (b *browser) send(ctx context.Context, method, path string, form url.Values) (next *url.URL, _ string, _ error) {
	r, err := http.NewRequestWithContext(ctx, method, b.base+path, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, "", err
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("User-Agent", b.agent)
	for _, c := range b.cookies {
		r.AddCookie(c)
	}
	answer, err := b.client.Do(r)
	if err != nil {
		return nil, "", fmt.Errorf("sign in: %w", err)
	}
	defer answer.Body.Close()
	for _, set := range answer.Cookies() {
		b.cookies = slices.DeleteFunc(b.cookies, func(c *http.Cookie) bool { return c.Name == set.Name })
		if set.MaxAge >= 0 {
			b.cookies = append(b.cookies, set)
		}
	}
	page, err := io.ReadAll(answer.Body)
	next, _ = answer.Location() // nil where it has none
	return next, string(page), err
}
