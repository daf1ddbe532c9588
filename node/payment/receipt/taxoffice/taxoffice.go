// Package taxoffice is the tax office's client: it sends the day's summary of receipts through a gateway of the
// province or of a service provider. Package payment has the outbox.
//
// With a sender's code, the summary goes in the tax office's envelope, and the answers are the tax office's own: see
// envelope.go. Without one it goes bare, and the gateway answers in JSON.
//
// A summary counts as delivered only when an answer says so and names it. Whatever else comes is an error, and the
// same bytes are sent again under the same key.
//
// # The gateway's protocol
//
// The protocol is this project's own. The node posts the signed XML over HTTPS, with a bearer token and the summary's
// SHA-256 as Idempotency-Key. The gateway must pass it on once for each key. It answers a bare summary with status
// 200 and this, or with "refused" and the reason as text:
//
//	{"key": "the same SHA-256", "status": "accepted", "text": "the tax office's reference"}
//
// The envelope TDiep has kind 400, the receiver TCT, and the same MTDiep at every attempt. The gateway returns the
// tax office's last answer, whose signature the node does not verify:
//
//   - 999 with TTTNhan 0 means received. The node posts again about every five minutes, to get the result.
//   - 204 with KQKTra 1, or without it and with LTBao 2, means accepted.
//   - Any other 204, 999 with TTTNhan 1, and -1 mean refused.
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
	"motcua/node/base/httpclient"
	"motcua/node/base/probe"
	"motcua/node/mail"
)

// Answer is what the gateway says of a summary.
type Answer struct {
	Key    string `json:"key"`    // SHA-256 of the summary, hexadecimal
	Status string `json:"status"` // one of the statuses
	Text   string `json:"text"`   // the tax office's reference, or why it refuses
}

// The statuses.
const (
	Accepted = "accepted"
	Refused  = "refused"
	Pending  = "pending"
	Received = "received" // the tax office has the message, and has yet to check its data
)

// Bounds of an answer, in bytes. The tax office's has a reason for each wrong line, and certificates.
const maxAnswer, maxMessage = 4 << 10, 1 << 20

// Gateway is where summaries go.
type Gateway struct {
	URL    string      `json:"url"`
	Secret string      `json:"secret,omitempty"` // the file with the bearer token
	Sender string      `json:"sender,omitempty"` // MNGui: V or K, and a tax code of 10 or 13 digits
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
	if g.Sender != "" && !senderCode.MatchString(g.Sender) {
		return errors.New("tax gateway: a sender's code is V or K and a tax code of 10 or 13 digits, without a hyphen")
	}
	_, err = g.token()
	return err
}

func (g Gateway) token() (string, error) {
	if g.Secret == "" {
		return "", nil
	}
	return mail.ReadSecret(g.Secret)
}

// Send returns Accepted or Refused, or with a Sender also Received. After an error the summary may have arrived
// or not.
func (g Gateway) Send(ctx context.Context, summary []byte) (Answer, error) {
	key := digest.Of(summary).String()
	if g.Sender != "" {
		return g.sendEnvelope(ctx, key, summary)
	}
	res, err := g.request(ctx, http.MethodPost, key, summary)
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

func (g Gateway) request(ctx context.Context, method, key string, body []byte) (*http.Response, error) {
	if g.Up != nil && !g.Up() {
		return nil, errors.New("the line is cut")
	}
	token, err := g.token()
	if err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(ctx, method, g.URL, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Close = true // the next summary is hours away
	req.Header.Set("Content-Type", "application/xml")
	req.Header.Set("Idempotency-Key", key)
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	options := httpclient.Options{MaxAnswer: maxAnswer}
	if g.Sender != "" {
		options.MaxAnswer = maxMessage
	}
	return options.Client().Do(req)
}

// Probe checks what can be checked without a message, for every message is a report to the tax office.
func (g Gateway) Probe(ctx context.Context) []probe.Finding {
	reach := probe.Finding{Check: "reaching the gateway", Verdict: probe.Agrees}
	res, err := g.request(ctx, http.MethodHead, "", nil)
	if err == nil {
		res.Body.Close()
		reach.Says = fmt.Sprintf("HTTP status %d", res.StatusCode)
	}
	switch _, errToken := g.token(); {
	case errToken != nil:
		reach.Verdict, reach.Says, reach.Remedy = probe.Differs, "the token cannot be read", "Check the file of --secret."
	case err != nil:
		reach = probe.Unreachable(reach.Check, err)
	case res.StatusCode == http.StatusUnauthorized || res.StatusCode == http.StatusForbidden:
		reach.Verdict, reach.Remedy = probe.Differs, "Check the token of --secret."
	case res.StatusCode == http.StatusNotFound || res.StatusCode/100 == 3:
		reach.Verdict, reach.Remedy = probe.Differs, "Check the address of --gateway."
	case res.StatusCode > http.StatusNotImplemented:
		reach.Verdict, reach.Remedy = probe.Silent, "Ask who runs the gateway."
	}
	return []probe.Finding{reach, {
		Check: "the XML of a summary", Verdict: probe.Untried, Says: "its names are not confirmed",
		Remedy: "Have the tax office or its service provider test a file.",
	}}
}
