// Package einvoicemock mocks VNPT Invoice and Viettel S-Invoice, for tests. One [Provider] answers at the paths of
// both. It checks orders as the real ones are known to, and misbehaves on purpose.
package einvoicemock

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/einvoice"
)

// The account that the mock knows.
const (
	User, Password       = "service", "p<a>ss&1"
	Admin, AdminPassword = "admin", "p<a>ss&2"
	TaxCode              = "0000000000"
	Form, Letters        = "EBL01", "TBB" // the series of any year ends so
)

// Fault is what goes wrong with one order.
type Fault int

// The faults.
const (
	None        Fault = iota
	Down              // status 503
	Maintenance       // status 200 with a web page
	Limited           // status 429
	NotIssued         // a passing fault, under status 200
	Refusing          // refuses the data, under status 200
	Expired           // Viettel's token has ended
	LostOrder         // the connection breaks, and nothing is issued
	LostAnswer        // issues, and the connection breaks
	NoNumber          // issues, and answers without the number
	Silent            // issues, and never answers
)

// Receipt is what the mock has issued.
type Receipt struct {
	Key, Series, Code     string
	Number                int
	Payer, TaxCode, Means string
	Fees                  []string
	Amount                uint64
	Replaces              int // a number
}

// Provider is an http.Handler, and an http.RoundTripper for tests without a network. The zero value is ready.
type Provider struct {
	mu       sync.Mutex
	faults   []Fault
	cut      bool
	receipts []Receipt
	token    int // counts the tokens that have ended
}

// Client returns a client with the mock's account, which reaches it without a network.
func (p *Provider) Client(t testing.TB, provider receipt.Provider) *einvoice.Client {
	secret := func(name, password string) string {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, []byte(password+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	return &einvoice.Client{Transport: p,
		Provider: provider, URL: "http://127.0.0.1", User: User, Secret: secret("user", Password), Admin: Admin,
		AdminSecret: secret("admin", AdminPassword), Form: Form, Series: "26" + Letters,
		Portal: "https://bienlai.example.vn"}
}

// Fail gives the next orders these faults, one each.
func (p *Provider) Fail(faults ...Fault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.faults = faults
}

// Cut makes every connection break before it has any effect, or ends that.
func (p *Provider) Cut(cut bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cut = cut
}

// Receipts lists what was issued, in its order.
func (p *Provider) Receipts() []Receipt {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.receipts)
}

// answer is a reply, or what happens in its place.
type answer struct {
	status int
	body   string
	lost   Fault
}

func (p *Provider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !p.serve(w, r) {
		panic(http.ErrAbortHandler)
	}
}

// RoundTrip answers in the caller's goroutine.
func (p *Provider) RoundTrip(r *http.Request) (*http.Response, error) {
	defer r.Body.Close()
	w := httptest.NewRecorder()
	if !p.serve(w, r) {
		return nil, io.ErrUnexpectedEOF
	}
	return w.Result(), nil
}

// serve is false if the connection is to break.
func (p *Provider) serve(w http.ResponseWriter, r *http.Request) bool {
	body, _ := io.ReadAll(io.LimitReader(r.Body, 1<<20))
	a := p.answer(r, body)
	if a.lost == Silent {
		<-r.Context().Done()
	}
	if a.lost != None {
		return false
	}
	w.WriteHeader(a.status)
	io.WriteString(w, a.body)
	return true
}

func (p *Provider) answer(r *http.Request, body []byte) answer {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.cut:
		return answer{lost: LostOrder}
	case r.Method != http.MethodPost:
		return answer{status: http.StatusMethodNotAllowed}
	case strings.HasSuffix(r.URL.Path, ".asmx"):
		return p.vnpt(r, body)
	}
	return p.viettel(r, body)
}

// order gives an order its fault. Those faults that differ between the providers are left to issue.
func (p *Provider) order(issue func(Fault) answer) answer {
	fault := None
	if len(p.faults) > 0 {
		fault, p.faults = p.faults[0], p.faults[1:]
	}
	switch fault {
	case Down:
		return answer{status: http.StatusServiceUnavailable}
	case Maintenance:
		return answer{status: http.StatusOK, body: "<html><body>Hệ thống đang bảo trì</body></html>"}
	case Limited:
		return answer{status: http.StatusTooManyRequests}
	case LostOrder:
		return answer{lost: fault}
	case LostAnswer, Silent:
		issue(None)
		return answer{lost: fault}
	}
	return issue(fault)
}

func (p *Provider) find(key string) (Receipt, bool) {
	i := slices.IndexFunc(p.receipts, func(r Receipt) bool { return r.Key == key })
	if i < 0 {
		return Receipt{}, false
	}
	return p.receipts[i], true
}

func (p *Provider) isReplaced(number int) bool {
	return slices.ContainsFunc(p.receipts, func(r Receipt) bool { return r.Replaces == number })
}

func (p *Provider) add(r Receipt) Receipt {
	r.Number = len(p.receipts) + 1
	r.Code = fmt.Sprintf("BIMAT%010d", r.Number)
	p.receipts = append(p.receipts, r)
	return r
}

func isRegistered(form, series string) bool {
	return form == Form && len(series) == 5 && strings.HasSuffix(series, Letters)
}
