// Package einvoice is the client of e-invoice providers, which number, sign and report an office's receipts: VNPT
// Invoice and Viettel S-Invoice. Package payment has the queue.
//
// An order has a key, and a provider issues one receipt for a key. No call is repeated here, except after a sign-in
// that has expired.
//
// # Sources
//
// Neither client has met the real system. The provincial systems below are HuanVu201/DichVuCong_KhoaLuan_PASETO
// (Thanh Hóa) and VietOpenCPS/opencps-v2 on GitHub.
//
//   - VNPT's ImportAndPublishInv is in both. Error codes other than 1, 3, 5, 13 and 20 come from other public
//     clients.
//   - listInvByCusFkey and replaceInv follow the service description in Thanh Hóa's system, and public clients for
//     invoices. An empty list, no content and ERR:6 are assumed to mean an unknown key. The answer of replaceInv is
//     unknown, so the node searches for the key afterwards.
//   - One client shows that VNPT's lookup code is the key. No field for a payer's identity number is known.
//   - Viettel's calls follow Thanh Hóa's system and a public copy of Viettel's integration guide, which does not show
//     the answer for an unknown key.
package einvoice

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/node/base/httpclient"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/mail"
	"motcua/node/payment/receipt"
)

// Settings are an office's account at a provider. A secret is named by its file: see [mail.ReadSecret].
type Settings struct {
	Provider receipt.Provider `json:"provider"`
	URL      string           `json:"url,omitempty"`
	User     string           `json:"user,omitempty"` // at VNPT, the service account
	Secret   string           `json:"secret,omitempty"`
	// Admin is VNPT's account that may publish.
	Admin       string `json:"admin,omitempty"`
	AdminSecret string `json:"admin_secret,omitempty"`
	Form        string `json:"form,omitempty"`   // mẫu số, as the provider writes it
	Series      string `json:"series,omitempty"` // ký hiệu: see [receipt.SeriesOn]
	Portal      string `json:"portal,omitempty"` // where payers look their receipts up
}

var (
	formPattern   = lazy.Regexp(`^[0-9A-Za-z/.-]{1,20}$`)
	seriesPattern = lazy.Regexp(`^[0-9A-Z][0-9A-Z/-]{0,24}$`)
	codePattern   = lazy.Regexp(`^[0-9A-Za-z._-]{1,100}$`)
)

// Validate checks the settings of a provider that is online, and that their secrets can be read.
func (s Settings) Validate() error {
	u, err := url.Parse(s.URL)
	if err != nil || u.Host == "" || u.User != nil || u.RawQuery != "" {
		return errors.New("want the provider's address, such as https://receipts.example.vn, without a password")
	}
	host, _ := netip.ParseAddr(u.Hostname())
	portal, err := url.Parse(s.Portal)
	switch {
	case u.Scheme != "https" && (u.Scheme != "http" || !host.IsLoopback()):
		return errors.New("want https for the provider; plain http is for 127.0.0.1 only")
	case s.User == "" || s.Secret == "":
		return errors.New("want the account at the provider, and the file with its password")
	case s.Provider == receipt.VNPT && (s.Admin == "" || s.AdminSecret == ""):
		return errors.New("want also VNPT's admin account, and the file with its password")
	case !formPattern().MatchString(s.Form) || !seriesPattern().MatchString(s.Series):
		return errors.New("want form and series as they are registered at the provider, such as EBL01 and 27TAA")
	case s.Portal != "" && (err != nil || portal.Scheme != "https" || portal.Host == "" || len(s.Portal) > 200):
		return errors.New("want an https address of at most 200 characters where payers look up their receipts")
	}
	_, errUser := mail.ReadSecret(s.Secret)
	_, errAdmin := mail.ReadSecret(s.AdminSecret)
	return errors.Join(errUser, errAdmin)
}

// Order asks for one receipt.
type Order struct {
	Receipt  receipt.Receipt
	Part     receipt.Part
	Today    directory.Date // the receipt's date: providers number in the order of dates
	Replaces receipt.Part   // zero for none
	Reason   string         // for the replacement
}

// Refusal says that a call had no effect, and why. After any other error an order may have been carried out.
type Refusal struct {
	Trouble receipt.Trouble
	Code    string // the provider's; it holds no personal data
	Text    string // the provider's; it may quote the order
}

func (r *Refusal) Error() string {
	return fmt.Sprintf("the provider of receipts refuses (%s): %s", r.Trouble, r.Code)
}

var (
	// ErrNoLine is wrapped by the error of a call that got no answer.
	ErrNoLine = errors.New("the provider of receipts does not answer")
	errFormat = errors.New("the provider of receipts answers in an unknown form")
	// ErrNoNumber says that the provider has the receipt, but names no number that can be read.
	ErrNoNumber = fmt.Errorf("%w: a receipt has no number", errFormat)
)

// Client calls one provider. It is safe for concurrent use.
type Client struct {
	Settings
	Up        func() bool       // false during a drill with the line cut; it may be nil
	Transport http.RoundTripper // takes the place of the network; it may be nil

	mu      sync.Mutex
	token   string    // Viettel's
	renewAt time.Time // of the token, by the machine's clock
}

// Find returns the receipt that was issued for a key, with a zero Ref if there is none. It changes nothing.
func (c *Client) Find(ctx context.Context, taxCode, key string) (receipt.Issued, error) {
	if c.Provider == receipt.VNPT {
		return c.findAtVNPT(ctx, key)
	}
	found, err := c.findAtViettel(ctx, taxCode, key)
	if err != nil || found == nil {
		return receipt.Issued{}, err
	}
	return c.issuedAtViettel(*found)
}

// Issue has a receipt issued, or returns the one that the order's key has.
func (c *Client) Issue(ctx context.Context, o Order) (receipt.Issued, error) {
	if c.Provider == receipt.VNPT {
		return c.issueAtVNPT(ctx, o)
	}
	return c.issueAtViettel(ctx, o)
}

// issued checks what a provider says of a receipt, for it is printed.
func (c *Client) issued(series, number, code string) (receipt.Issued, error) {
	series = strings.ToUpper(strings.TrimSpace(series))
	n, err := strconv.ParseUint(strings.TrimSpace(number), 10, 32)
	if err != nil || n == 0 || n > receipt.MaxNumber || !seriesPattern().MatchString(series) {
		return receipt.Issued{}, ErrNoNumber
	}
	if code = strings.TrimSpace(code); !codePattern().MatchString(code) {
		code = ""
	}
	return receipt.Issued{Ref: receipt.Ref{Series: series, Number: uint32(n)}, Code: code, Portal: c.Portal}, nil
}

// maxAnswer bounds an answer, in bytes.
const maxAnswer = 256 << 10

// post returns the status and the body of an answer.
func (c *Client) post(ctx context.Context, path string, header http.Header, body []byte) (int, []byte, error) {
	if c.Up != nil && !c.Up() {
		return 0, nil, ErrNoLine
	}
	address := strings.TrimRight(c.URL, "/") + path
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	req.Header = header
	res, err := httpclient.Options{MaxAnswer: maxAnswer, Transport: c.Transport}.Client().Do(req)
	if err != nil {
		return 0, nil, fmt.Errorf("%w: %w", ErrNoLine, err)
	}
	defer res.Body.Close()
	if res.StatusCode == http.StatusTooManyRequests {
		return 0, nil, &Refusal{Trouble: receipt.Busy, Code: "HTTP 429"}
	}
	answer, err := io.ReadAll(res.Body)
	if err != nil {
		return 0, nil, fmt.Errorf("%w: %w", errFormat, err)
	}
	return res.StatusCode, answer, nil
}

func statusError(status int) error { return fmt.Errorf("%w, with HTTP status %d", errFormat, status) }

func readSecret(file string) (string, error) {
	secret, err := mail.ReadSecret(file)
	if err != nil {
		return "", &Refusal{Trouble: receipt.BadAccount, Code: "the file of a password cannot be read"}
	}
	return secret, nil
}

// line makes one clean line of at most n characters.
func line(s string, n int) string { return receipt.Clip(input.Line(s), n) }

func meansWords(m dossier.Means) string { return i18n.Upper(i18n.VI.T("method." + m.Name())) }
