package signer

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"motcua/node/base/httpclient"
)

// Service is a key at a signing service that speaks version 1 of the Cloud Signature Consortium's API, with explicit
// authorisation by PIN.
type Service struct {
	URL        string // ends with /csc/v1
	Bearer     string // the office's access token
	Credential string
}

// outward follows no redirect: a PIN goes to the configured address alone.
func outward() *http.Client { return httpclient.Options{MaxAnswer: maxAnswer}.Client() }

type serviceAnswer struct {
	SAD        string   `json:"SAD"`
	Signatures [][]byte `json:"signatures"`
	Key        struct {
		Status string `json:"status"`
	} `json:"key"`
	Error       string `json:"error"`
	Description string `json:"error_description"`
}

func (s Service) call(ctx context.Context, method string, in map[string]any) (a serviceAnswer, err error) {
	in["credentialID"] = s.Credential
	status, body, err := postJSON(ctx, outward(), strings.TrimSuffix(s.URL, "/")+"/"+method, s.Bearer, in)
	switch {
	case err != nil:
		return a, fmt.Errorf("signing service: %w", err)
	case json.Unmarshal(body, &a) != nil:
		return a, fmt.Errorf("signing service: the answer (status %d) is not the expected JSON", status)
	case status == http.StatusOK:
		return a, nil
	case a.Error == "invalid_pin", a.Error == "invalid_authentication_data": // its words may warn of a lock
		return a, ErrPIN
	case strings.Contains(strings.ToLower(a.Description), "locked"):
		return a, ErrLocked
	case in["PIN"] != nil && status < http.StatusInternalServerError && strings.Contains(a.Description, "PIN"):
		return a, ErrPIN
	}
	return a, fmt.Errorf("signing service: %s: status %d: %.80q %.200q", method, status, a.Error, a.Description)
}

// Present asks whether the service has the key enabled.
func (s Service) Present(ctx context.Context) error {
	a, err := s.call(ctx, "credentials/info", map[string]any{"certificates": "none"})
	if err == nil && a.Key.Status != "enabled" {
		return ErrLocked
	}
	return err
}

// Sign has one signature of this digest authorised, and then made.
func (s Service) Sign(ctx context.Context, c *x509.Certificate, pin string, digest []byte) ([]byte, error) {
	const sha256, rsa, ecdsaWithSHA256 = "2.16.840.1.101.3.4.2.1", "1.2.840.113549.1.1.1", "1.2.840.10045.4.3.2"
	hashes, algorithm := [][]byte{digest}, rsa
	if c.PublicKeyAlgorithm == x509.ECDSA {
		algorithm = ecdsaWithSHA256
	}
	a, err := s.call(ctx, "credentials/authorize", map[string]any{"numSignatures": 1, "hash": hashes, "PIN": pin})
	if err != nil {
		return nil, err
	}
	a, err = s.call(ctx, "signatures/signHash",
		map[string]any{"SAD": a.SAD, "hash": hashes, "hashAlgo": sha256, "signAlgo": algorithm})
	if err != nil {
		return nil, err
	}
	if len(a.Signatures) != 1 {
		return nil, errors.New("signing service: its answer holds no signature")
	}
	return a.Signatures[0], nil
}

// StampsAt asks the time-stamping service at an address (RFC 3161, section 3.4).
func StampsAt(url string) func(context.Context, []byte) ([]byte, error) {
	return func(ctx context.Context, request []byte) ([]byte, error) {
		header := http.Header{"Content-Type": {"application/timestamp-query"}}
		status, body, err := post(ctx, outward(), url, header, request)
		if err == nil && status != http.StatusOK {
			return nil, fmt.Errorf("time-stamping service: status %d", status)
		}
		return body, err
	}
}
