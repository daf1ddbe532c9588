// Package smsmock mocks the providers of SMS and Zalo messages, in their own formats and with their faults.
//
// One [Provider] serves all four, each at its path. It takes only registered templates, and answers a refusal with
// status 200. As in life, eSMS and Viettel refuse a repeat, while Zalo and VNPT's usual interface send it again.
package smsmock

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/node/mail"
)

// The one account at each provider.
const (
	User      = "motcua"
	Password  = "mat-khau-<&>-thu"
	APIKey    = "KEY0THU0NGHIEM"
	Brandname = "UBND_THU"
	// RefreshToken is the first that Zalo takes.
	RefreshToken = "refresh-token-0"
)

// Fault is what goes wrong with one request.
type Fault uint8

// The faults.
const (
	None       Fault = iota
	LostAnswer       // the request takes effect, and the connection breaks
	Slow             // it takes effect, and the answer comes after SlowTime
	TooMany          // status 429
	Down             // status 503
	ErrorPage        // status 200 with a proxy's page
	NoCredit         // status 200, and the provider's code for an empty account
	DeadToken        // Zalo's access token has ended; no fault at the others
)

// SlowTime is longer than any client waits.
const SlowTime = 5 * time.Minute

// Sent is a message that has reached a telephone.
type Sent struct{ ID, To, Text string }

// Template is a registered wording. Its parameters are {P1}, {P2,30}, {name} or <name>.
type Template struct{ ID, Text string }

// Provider is the mock. Set its fields before the first request.
type Provider struct {
	Templates []Template
	Unknown   []string          // numbers that no network has, as 84905123456
	ForBanks  bool              // VNPT refuses a repeat, as its interface for banks does
	Lengths   map[string]int    // of Zalo's parameters, by name; 100 by default
	Types     map[string]string // the same; STRING by default

	mu       sync.Mutex
	faults   []Fault
	sent     []Sent
	seen     map[string]bool // requests, for the providers that refuse a repeat
	renewals int
	access   string
}

// Gateway registers all templates, and returns the settings of an office for one provider. Base is the mock's address,
// and the file holds that provider's [Secret].
func (p *Provider) Gateway(provider, base, secretFile string) mail.Gateway {
	g := mail.Gateway{Secret: secretFile, URL: provider + "+" + base + map[string]string{
		"vnpt":    "/smsbn/api#agent=7&contract=8&label=9&api_user=" + User + "&user=" + User,
		"viettel": "/bulkapi#user=" + User + "&cp_code=THU&brandname=" + Brandname,
		"esms":    "/MainService.svc/json#brandname=" + Brandname,
		"zalo":    "#app_id=42&renew_url=" + base + "/v4/oa/access_token",
	}[provider]}
	for _, r := range g.Registrations() {
		id := fmt.Sprint(1000 + len(p.Templates))
		p.Templates = append(p.Templates, Template{id, r.Text})
		if provider == "vnpt" || provider == "zalo" {
			g.URL += "&template." + r.Kind + "=" + id
		}
	}
	return g
}

// Secret returns the line for the file with a provider's secret.
func Secret(provider string) string {
	return map[string]string{
		"vnpt": Password, "viettel": Password, "esms": APIKey + ":" + Password, "zalo": APIKey + ":" + RefreshToken,
	}[provider]
}

// Plan sets the faults of the next requests, one for each.
func (p *Provider) Plan(faults ...Fault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.faults = faults
}

// Sent returns the messages that have reached a telephone.
func (p *Provider) Sent() []Sent {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.sent)
}

// RoundTrip serves a request without a network.
func (p *Provider) RoundTrip(r *http.Request) (*http.Response, error) {
	w, header := httptest.NewRecorder(), http.Header{}
	for name, values := range r.Header {
		header[http.CanonicalHeaderKey(name)] = values
	}
	r = r.Clone(r.Context())
	r.Header = header
	if err := p.serve(w, r); err != nil {
		return nil, err
	}
	return w.Result(), nil
}

func (p *Provider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if p.serve(w, r) != nil {
		panic(http.ErrAbortHandler)
	}
}

// serve fails where no answer comes.
func (p *Provider) serve(w http.ResponseWriter, r *http.Request) error {
	status, body, fault := p.answer(r)
	switch fault {
	case LostAnswer:
		return io.ErrUnexpectedEOF
	case Slow:
		select {
		case <-r.Context().Done():
			return r.Context().Err()
		case <-time.After(SlowTime):
		}
	}
	w.WriteHeader(status)
	_, err := io.WriteString(w, body)
	return err
}

// request is what a provider reads of one.
type request struct {
	*http.Request
	body  []byte
	broke bool // the account is empty
}

func (p *Provider) answer(r *http.Request) (status int, body string, fault Fault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.faults) > 0 {
		fault, p.faults = p.faults[0], p.faults[1:]
	}
	serve := map[string]func(request) string{
		"POST /smsbn/api": p.vnpt, "POST /bulkapi": p.viettel,
		"POST /MainService.svc/json/SendMultipleMessage_V4_post_json/": p.esms,
		"POST /MainService.svc/json/GetBalance_json":                   p.esmsBalance,
		"POST /MainService.svc/json/GetTemplate/":                      p.esmsTemplates,
		"POST /message/template":                                       p.zalo, "GET /template/info/v2": p.zaloTemplate,
		"POST /v4/oa/access_token": p.zaloRenew,
	}[r.Method+" "+r.URL.Path]
	switch {
	case serve == nil:
		return http.StatusNotFound, "not found", fault
	case fault == TooMany:
		return http.StatusTooManyRequests, "", fault
	case fault == Down:
		return http.StatusServiceUnavailable, "", fault
	case fault == ErrorPage:
		return http.StatusOK, "<html><body>Hệ thống đang bảo trì</body></html>", fault
	case fault == DeadToken:
		p.access = ""
	}
	in := request{Request: r, broke: fault == NoCredit}
	if r.Body != nil {
		in.body, _ = io.ReadAll(io.LimitReader(r.Body, 64<<10))
	}
	return http.StatusOK, serve(in), fault
}

// decode keeps the names of the members in their exact case.
func (r request) decode(out *map[string]any) bool {
	return strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") && json.Unmarshal(r.body, out) == nil
}

func encode(v map[string]any) string {
	b, _ := json.Marshal(v)
	return string(b)
}

var (
	parameter = regexp.MustCompile(`\{[\w,]+\}|<\w+>`)
	mobile    = regexp.MustCompile(`^84[35789]\d{8}$`)
	ascii     = regexp.MustCompile(`^[ -~]+$`)
)

func (p *Provider) reaches(number string) bool {
	return mobile.MatchString(number) && !slices.Contains(p.Unknown, number)
}

func (p *Provider) template(id any) (Template, bool) {
	i := slices.IndexFunc(p.Templates, func(t Template) bool { return t.ID == id })
	if i < 0 {
		return Template{}, false
	}
	return p.Templates[i], true
}

// matches tells whether a text without accents is one of the templates, with something in each parameter.
func (p *Provider) matches(text string) bool {
	return ascii.MatchString(text) && slices.ContainsFunc(p.Templates, func(t Template) bool {
		fixed := parameter.Split(t.Text, -1)
		for i := range fixed {
			fixed[i] = regexp.QuoteMeta(fixed[i])
		}
		return regexp.MustCompile("^" + strings.Join(fixed, ".+") + "$").MatchString(text)
	})
}

// repeats notes a request, and tells whether it has come before.
func (p *Provider) repeats(parts ...any) bool {
	if p.seen == nil {
		p.seen = map[string]bool{}
	}
	key := fmt.Sprintf("%#v", parts)
	defer func() { p.seen[key] = true }()
	return p.seen[key]
}
