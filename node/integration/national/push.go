package national

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/node/base/loosejson"
	"motcua/node/mail"
)

// The last parts of the paths to which the nation posts.
const (
	PushPromotion = "addtthcKhuyenMai"
	PushDossier   = "nhanhsdvcqg" // a payment of land tax, or a change to a promotion
	PushTaxNotice = "nhantbthuedvcqg"
)

// Push is what the nation has posted: a filing, or news of land tax.
type Push struct {
	Code   string // the nation's, of a filing
	Filing Filing
	Files  map[string][]byte // by the ID of their paper. A paper with a URL is to be fetched
	Taxes  []LandTax
}

// MainPaper is the ID of the paper that is the signed notice itself.
const MainPaper = "main"

// Reply is the province's answer to a push. Its message is in Vietnamese, for the Portal may show it.
type Reply struct {
	Code    int    `json:"error_code"`
	Message string `json:"message"`
}

// The codes of a [Reply].
const (
	Taken    = 0
	Repeated = 1
	Faulty   = -1
)

// BadPush says in Vietnamese why a push is not taken.
type BadPush string

func (b BadPush) Error() string { return string(b) }

// ErrStranger is the error of a push that the settings do not admit.
var ErrStranger = errors.New("the push lacks the key, or comes from another address")

const (
	minPushKey = 16
	// MaxPush bounds a push in bytes. So much is read only of a sender whom address or query have identified.
	MaxPush        = 48 << 20
	maxUnknownPush = 4 << 20
)

func (s Settings) pushers() (out []netip.Prefix, _ error) {
	for _, text := range list(s.PushFrom) {
		p, err := netip.ParsePrefix(text)
		if a, errAddr := netip.ParseAddr(text); errAddr == nil {
			p, err = a.Prefix(a.BitLen())
		}
		if err != nil || p.Bits() < 8 {
			return nil, fmt.Errorf("pushes come from an address or network such as 10.0.0.5 or 10.0.0.0/24, not %q", text)
		}
		out = append(out, p)
	}
	return out, nil
}

// admitsAddress refuses what a proxy on this machine has passed on without telling the sender.
func (s Settings) admitsAddress(r *http.Request) bool {
	nets, err := s.pushers()
	from, _ := netip.ParseAddrPort(r.RemoteAddr)
	sender := from.Addr().Unmap()
	if err != nil || sender.IsLoopback() && r.Header.Get("X-Forwarded-For")+r.Header.Get("Forwarded") != "" {
		return false
	}
	return slices.ContainsFunc(nets, func(p netip.Prefix) bool { return p.Contains(sender) })
}

func sameKey(a, b string) bool {
	x, y := sha256.Sum256([]byte(a)), sha256.Sum256([]byte(b))
	return subtle.ConstantTimeCompare(x[:], y[:]) == 1
}

// admit returns the body of a push that the settings admit. The key is SecurityKey, in the query or in the body.
func (s Settings) admit(r *http.Request) ([]byte, error) {
	if !s.TakesPushes() || s.PushFrom != "" && !s.admitsAddress(r) {
		return nil, ErrStranger
	}
	key, err := mail.ReadSecret(s.PushSecret)
	if err != nil {
		return nil, err
	}
	keyed, most := s.PushSecret == "" || sameKey(key, r.URL.Query().Get("SecurityKey")), MaxPush
	if !keyed && s.PushFrom == "" {
		most = maxUnknownPush
	}
	b, err := io.ReadAll(io.LimitReader(r.Body, int64(most)+1))
	switch {
	case err != nil:
		return nil, err
	case len(b) > most:
		return nil, BadPush(fmt.Sprintf("Bản tin lớn hơn %d MB", most>>20))
	}
	var in struct{ SecurityKey string }
	if !keyed && (loosejson.Names{}.Read(b, &in) != nil || !sameKey(key, in.SecurityKey)) {
		return nil, ErrStranger
	}
	return b, nil
}

// ReadPush authenticates and reads a request of the nation. The sender's own faults are [ErrStranger] or a [BadPush].
func (c *Client) ReadPush(r *http.Request) (Push, error) {
	b, err := c.settings.admit(r)
	if err != nil {
		return Push{}, err
	}
	p, err := parsePush(c.Names(), path.Base(r.URL.Path), b)
	p.Filing.Procedure = c.settings.ownCode(p.Filing.Procedure)
	return p, err
}

func parsePush(names loosejson.Names, operation string, b []byte) (Push, error) {
	if operation == PushPromotion {
		return readAs(names, b, promotion.push)
	}
	var in struct {
		Service string
		Data    json.RawMessage
	}
	if err := names.Read(b, &in); err != nil {
		return Push{}, unreadable(err)
	}
	switch {
	case len(in.Data) == 0 || string(in.Data) == "null":
		return Push{}, lacks("data")
	case in.Service == "NhanThongBaoThueDat":
		return readAs(nil, in.Data, taxNotices.push)
	case operation == PushTaxNotice:
		return Push{}, lacks("service")
	case in.Service == "NhanChungTuThueDat":
		return readAs(nil, in.Data, taxPayment.push)
	}
	return readAs(nil, in.Data, promotionChange.push)
}

func readAs[T any](names loosejson.Names, b []byte, push func(T) (Push, error)) (Push, error) {
	var in T
	if err := names.Read(b, &in); err != nil {
		return Push{}, unreadable(err)
	}
	return push(in)
}

func unreadable(err error) error {
	if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && e.Field != "" {
		return lacks(e.Field)
	}
	return BadPush("Bản tin không phải là một đối tượng JSON")
}

func lacks(field string) error { return BadPush("Thiếu hoặc sai trường " + input.Short(field)) }

// require takes names and values in turn, and names the first that is empty.
func require(fields ...string) error {
	if i := slices.Index(fields, ""); i > 0 {
		return lacks(fields[i-1])
	}
	return nil
}

// decodeFile reads base64, with or without padding, line breaks and the head of a data address.
func decodeFile(field, text string) ([]byte, error) {
	if _, data, ok := strings.Cut(text, ";base64,"); ok {
		text = data
	}
	b, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(text, "=\r\n"))
	if err != nil || len(b) == 0 {
		return nil, lacks(field)
	}
	return b, nil
}

// Fetch returns a file whose address a push has named. A front fetches it for us. Otherwise it is fetched only from
// the adapter's host or one of FileHosts: a push must not make this node call any address.
func (c *Client) Fetch(ctx context.Context, address string) ([]byte, error) {
	if c.settings.ByFront() {
		body, _ := json.Marshal(object{"DuongDan": address}) // it holds a text
		b, err := c.fetch(ctx, c.address(c.settings.Front.File), body)
		if err != nil {
			return nil, err
		}
		var text string
		if json.Unmarshal(b, &text) != nil {
			text = string(b)
		}
		if b, err = decodeFile("", text); err != nil {
			return nil, fmt.Errorf("%w: what came is no file in base64", ErrSilent)
		}
		return b, nil
	}
	u, err := url.Parse(address)
	own, errOwn := url.Parse(c.settings.URL)
	if err = cmp.Or(err, errOwn, c.settings.checkURL(address)); err != nil {
		return nil, &Refusal{"file", input.Short(err.Error())}
	}
	if !slices.Contains(append(list(strings.ToLower(c.settings.FileHosts)), strings.ToLower(own.Host)),
		strings.ToLower(u.Host)) {
		return nil, &Refusal{"file", input.Short(u.Host) + " is not among --file-hosts"}
	}
	return c.fetch(ctx, address, nil)
}

func (c *Client) fetch(ctx context.Context, address string, body []byte) ([]byte, error) {
	status, b, err := c.exchange(ctx, address, body)
	switch {
	case err != nil:
		return nil, err
	case status != http.StatusOK:
		return nil, &Refusal{"file", fmt.Sprint("HTTP status ", status)}
	case len(b) > maxAnswer:
		return nil, &Refusal{"file", "it is over 32 MB"}
	}
	return b, nil
}
