// Package remotesign has the clients of remote signing services whose subscribers confirm on a phone: VNPT SmartCA
// and Viettel MySign.
//
// A client sends SHA-256 digests and short labels, never a document or a PIN. One confirmation signs all digests of
// a request, with RSA (PKCS #1 v1.5). The caller must verify what comes back. No error holds a secret, a subscriber's
// number or a sentence of the service.
//
// The formats were read in public code that uses the services. No client has met a real one.
//
//   - SmartCA follows huy1692003/BE-PCHY_2024 on GitHub and four or more other projects. Only one shows the messages
//     REJECTED and EXPIRED. If they differ, a declined request expires after five minutes.
//   - MySign follows five or more public clients. Most that do not wait send async 1, as this one does; one sends 2.
//   - How many digests either service takes at once is unknown.
package remotesign

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/node/base/httpclient"
)

// Service is a remote signing service.
type Service interface {
	// Credentials lists the keys that a subscriber can sign with.
	Credentials(ctx context.Context, subscriber string) ([]Credential, error)
	// Ask sends a request to the subscriber's phone, and returns at once.
	Ask(context.Context, Request) (Transaction, error)
}

// Transaction asks once what has become of a request. It returns the signatures in the order of the documents, or nil
// while the subscriber has not answered. It is not safe for concurrent use.
type Transaction func(context.Context) ([][]byte, error)

// Credential is a key of a subscriber.
type Credential struct {
	ID    string
	Chain []*x509.Certificate // the key's own first
}

// Request asks for signatures.
type Request struct {
	Subscriber, Credential string
	Description            string // the phone shows it
	Documents              []Document
}

// Document is one thing to sign.
type Document struct {
	Name   string
	Digest []byte
}

// Account is how an office reaches a service.
type Account struct {
	URL, Client, Secret string
	Profile             string            // of MySign
	Transport           http.RoundTripper // nil for the network
}

// Why nothing was signed. Only after ErrUnreachable is it worth asking a [Transaction] again.
var (
	ErrUnreachable = errors.New("the service does not answer")
	ErrRefused     = errors.New("the service refuses")
	ErrFormat      = errors.New("the service answers in another format")
	ErrDeclined    = errors.New("the subscriber has declined")
	ErrExpired     = errors.New("the subscriber has not confirmed in time")
)

// Bounds of a call.
const (
	callTime  = 5 * time.Second
	maxAnswer = 4 << 20
)

type object = map[string]any

// post returns the status and body of an answer, unless the service is down or busy.
func (a Account) post(ctx context.Context, path, bearer string, in object) (int, []byte, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return 0, nil, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(a.URL, "/")+path, bytes.NewReader(body))
	if err != nil {
		return 0, nil, fmt.Errorf("%w: its address is not valid", ErrUnreachable)
	}
	r.Header.Set("Content-Type", "application/json")
	if bearer != "" {
		r.Header.Set("Authorization", "Bearer "+bearer)
	}
	res, err := httpclient.Options{Timeout: callTime, MaxAnswer: maxAnswer, Transport: a.Transport}.Client().Do(r)
	if err != nil {
		if cause, ok := errors.AsType[*url.Error](err); ok {
			err = cause.Err // without the address, which may name a transaction
		}
		return 0, nil, fmt.Errorf("%w: %v", ErrUnreachable, err)
	}
	defer res.Body.Close()
	switch body, err = io.ReadAll(res.Body); {
	case errors.Is(err, httpclient.ErrTooLarge):
		return 0, nil, fmt.Errorf("%w: %v", ErrFormat, err)
	case err != nil, res.StatusCode == http.StatusTooManyRequests, res.StatusCode >= http.StatusInternalServerError:
		return 0, nil, fmt.Errorf("%w: status %d", ErrUnreachable, res.StatusCode)
	}
	return res.StatusCode, body, nil
}

func lacks(member string) error { return fmt.Errorf("%w: no readable %s", ErrFormat, member) }

// code is a code that comes as a JSON number or string.
type code string

func (c *code) UnmarshalJSON(b []byte) error {
	if string(b) != "null" {
		*c = code(strings.Trim(string(b), `"`))
	}
	return nil
}

// String leaves out what is no short code, for a sentence could name a person.
func (c code) String() string {
	if len(c) > 6 || strings.Trim(string(c), "0123456789") != "" {
		return "(no number)"
	}
	return string(c)
}

// decode reads base64 that may be broken into lines. It returns nil for anything else.
func decode(s string) []byte {
	b, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(s), ""))
	if err != nil || len(b) == 0 {
		return nil
	}
	return b
}

// chainOf reads certificates in base64. It returns nil unless the first is one, and leaves out issuers that are not.
func chainOf(all ...string) (chain []*x509.Certificate) {
	for i, s := range all {
		c, err := x509.ParseCertificate(decode(s))
		if err == nil {
			chain = append(chain, c)
		} else if i == 0 {
			return nil
		}
	}
	return chain
}
