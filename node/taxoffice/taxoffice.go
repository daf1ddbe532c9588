// Package taxoffice is the tax office's client: it sends the day's summary of receipts through a gateway of the
// province or of a service provider. Package till has the outbox; deploy/manual/office/fee-receipts.md describes the
// exchange.
//
// A summary counts as delivered only when an answer says so and names it. Whatever else comes is an error, and the
// same bytes are sent again under the same key.
package taxoffice

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"

	"motcua/crypto/digest"
	"motcua/node/internal/httpclient"
	"motcua/node/notice"
)

// Answer is what the gateway says of a summary.
type Answer struct {
	Key    string `json:"key"`    // SHA-256 of the summary, hexadecimal
	Status string `json:"status"` // Accepted, Refused or Pending
	Text   string `json:"text"`   // the tax office's reference, or why it refuses
}

// The statuses.
const (
	Accepted = "accepted"
	Refused  = "refused"
	Pending  = "pending"
)

// maxAnswer bounds an answer, in bytes.
const maxAnswer = 4 << 10

// Gateway is where summaries go.
type Gateway struct {
	URL    string      `json:"url"`
	Secret string      `json:"secret,omitempty"` // the file with the bearer token
	Up     func() bool `json:"-"`                // false during a drill with the line cut; it may be nil
}

// Validate checks the address, and that the token can be read.
func (g Gateway) Validate() error {
	u, err := url.Parse(g.URL)
	if err != nil || u.Host == "" || u.User != nil {
		return errors.New("tax gateway: want an address such as https://lgsp.example.vn/receipts, without a password")
	}
	host, _ := netip.ParseAddr(u.Hostname())
	if u.Scheme != "https" && (u.Scheme != "http" || !host.IsLoopback()) {
		return errors.New("tax gateway: want https; plain http is for 127.0.0.1 only")
	}
	_, err = g.token()
	return err
}

func (g Gateway) token() (string, error) {
	if g.Secret == "" {
		return "", nil
	}
	return notice.ReadSecret(g.Secret)
}

// Send returns a final answer, Accepted or Refused. After an error the summary may have arrived or not.
func (g Gateway) Send(ctx context.Context, summary []byte) (Answer, error) {
	key := digest.Of(summary).String()
	res, err := g.post(ctx, key, summary)
	if err != nil {
		return Answer{}, err
	}
	defer res.Body.Close()
	var a Answer
	switch err := json.NewDecoder(res.Body).Decode(&a); {
	case res.StatusCode/100 != 2:
		return Answer{}, fmt.Errorf("the gateway answers with HTTP status %d", res.StatusCode)
	case err != nil || a.Key != key:
		return Answer{}, errors.New("the gateway's answer is not about this summary")
	case a.Status != Accepted && a.Status != Refused:
		return Answer{}, errors.New("the tax office has not decided yet")
	}
	return a, nil
}

func (g Gateway) post(ctx context.Context, key string, summary []byte) (*http.Response, error) {
	if g.Up != nil && !g.Up() {
		return nil, errors.New("the line is cut")
	}
	token, err := g.token()
	if err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, g.URL, bytes.NewReader(summary))
	if err != nil {
		return nil, err
	}
	req.Close = true // the next summary is hours away
	req.Header.Set("Content-Type", "application/xml")
	req.Header.Set("Idempotency-Key", key)
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	return httpclient.Options{MaxAnswer: maxAnswer}.Client().Do(req)
}
