package paygate

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	"motcua/directory/filetype"
	"motcua/node/base/httpclient"
	"motcua/node/mail"
)

// Client speaks to the platform. It is safe for concurrent use.
type Client struct {
	Settings
	Up        func() bool       // false during a drill with the line cut; it may be nil
	Transport http.RoundTripper // nil for the network
}

// ErrSilent is wrapped by the error of a request that got no answer.
var ErrSilent = errors.New("the payment platform does not answer")

const (
	callTime  = 30 * time.Second
	maxAnswer = 4 << 20 // bytes; a receipt is the largest
)

// Init begins an attempt to pay, and returns the address of the payer's page. The reference must be new.
func (c *Client) Init(ctx context.Context, reference string, at time.Time, o Order) (address string, _ error) {
	m := c.header("INIT", reference, at)
	m["SoTien"], m["MaTienTe"] = strconv.FormatUint(o.Amount(), 10), "VND"
	m["LoaiHinhThanhToan"], m["MaKenhThanhToan"], m["MaThietBi"] = "PAY", "1", "1"
	m["NgonNgu"], m["MaNganHang"], m["Ip"] = "vi-VN", "PAYMENT", ownAddress()
	m["ThongTinGiaoDich"], m["ThongTinBienLai"] = purposeStart+o.Code, c.receiptInfo(o)
	answer, err := c.call(ctx, c.InitURL, m, initSigned)
	if err != nil {
		return "", err
	}
	if address = answer.text("UrlThanhToan"); httpclient.CheckURL(address) != nil {
		return "", fmt.Errorf("%w: UrlThanhToan is no https address", ErrFormat)
	}
	return address, nil
}

// Query asks what became of an attempt. Begun is the time that [Client.Init] was given.
func (c *Client) Query(ctx context.Context, reference string, begun time.Time) (Result, error) {
	m, err := c.call(ctx, c.QueryURL, c.header("QUERY", reference, begun), querySigned)
	if err != nil {
		return Result{}, err
	}
	if cmp.Or(m.text("MaThamChieu"), reference) != reference {
		return Result{}, fmt.Errorf("%w: MaThamChieu is that of another attempt", ErrFormat)
	}
	switch m.text("TrangThaiGD") {
	case "":
		return Result{}, fmt.Errorf("%w: TrangThaiGD is missing", ErrFormat)
	case "1":
		return paid(reference, m)
	case "4":
		return Result{Reference: reference, State: Failed}, nil
	}
	return Result{Reference: reference, State: Pending}, nil
}

// Bill returns the platform's own receipt of a paid attempt, as a PDF.
func (c *Client) Bill(ctx context.Context, reference string, begun time.Time) ([]byte, error) {
	if c.BillURL == "" {
		return nil, errors.New("no address for GET_BILL is set")
	}
	b, err := c.post(ctx, c.BillURL, c.header("GET_BILL", reference, begun), querySigned)
	if err != nil || filetype.IsPDF(b) {
		return b, err
	}
	_, err = parseAnswer(b)
	return nil, cmp.Or(err, ErrFormat)
}

func (c *Client) header(kind, reference string, at time.Time) message {
	return message{
		"LoaiBanTin": kind, "PhienBan": version, "MaDoiTac": c.Partner, "MaThamChieu": reference, "ThoiGianGD": stamp(at),
	}
}

func (c *Client) call(ctx context.Context, address string, m message, signed []string) (message, error) {
	b, err := c.post(ctx, address, m, signed)
	if err != nil {
		return nil, err
	}
	return parseAnswer(b)
}

// post signs a message, sends it, and returns the body of the answer.
func (c *Client) post(ctx context.Context, address string, m message, signed []string) ([]byte, error) {
	if c.Up != nil && !c.Up() {
		return nil, fmt.Errorf("%w: the line is cut", ErrSilent)
	}
	key, errKey := mail.ReadSecret(c.Secret)
	token, errToken := mail.ReadSecret(c.Token)
	m["MaXacThuc"] = m.checksum(signed, key)
	body, errBody := json.Marshal(m)
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err = cmp.Or(errKey, errToken, errBody, err); err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/json; charset=utf-8")
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	res, err := httpclient.Options{Timeout: callTime, MaxAnswer: maxAnswer, Transport: c.Transport}.Client().Do(req)
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrSilent, cmp.Or(errors.Unwrap(err), err)) // the address may hold a key
	}
	defer res.Body.Close()
	switch status := res.StatusCode; {
	case status >= 500 || status == http.StatusTooManyRequests:
		return nil, fmt.Errorf("%w: HTTP status %d", ErrSilent, status)
	case status != http.StatusOK:
		return nil, fmt.Errorf("the payment platform answers with HTTP status %d", status)
	}
	return io.ReadAll(res.Body)
}

// ownAddress is the value of Ip. Both sources send their server's address, and not the payer's.
func ownAddress() string {
	all, _ := net.InterfaceAddrs()
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsGlobalUnicast() {
			return n.IP.String()
		}
	}
	return "127.0.0.1"
}
