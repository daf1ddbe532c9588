package remotesign

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"motcua/directory/normalize"
)

// MySign is Viettel's service. Its URL ends with /vtss/service. Client, Secret and Profile are client_id,
// client_secret and profile_id.
type MySign struct{ Account }

// mySession is a subscriber's access token.
type mySession struct {
	Account
	subscriber, token string
}

func (s *mySession) identity() object {
	return object{"client_id": s.Client, "client_secret": s.Secret, "profile_id": s.Profile, "user_id": s.subscriber}
}

// call signs in if it has no token, and once more if the token has ended.
func (s *mySession) call(ctx context.Context, path string, in object, out any) error {
	fresh := s.token == ""
	if fresh {
		if err := s.signIn(ctx); err != nil {
			return err
		}
	}
	status, body, err := s.post(ctx, path, s.token, in)
	if err != nil {
		return err
	}
	if status == http.StatusUnauthorized && !fresh {
		s.token = ""
		return s.call(ctx, path, in, out)
	}
	return readMySign(status, body, out)
}

func (s *mySession) signIn(ctx context.Context) error {
	var a struct {
		Token string `json:"access_token"`
	}
	status, body, err := s.post(ctx, "/ras/v1/login", "", s.identity())
	if err == nil {
		err = readMySign(status, body, &a)
	}
	if s.token = a.Token; err == nil && s.token == "" {
		return lacks("access_token")
	}
	return err
}

// readMySign decodes an answer, which may hold an error under any status.
func readMySign(status int, body []byte, out any) error {
	var a struct{ Error, Status code }
	_ = json.Unmarshal(body, &a) // a list is no error
	switch {
	case a.Status != "": // of a transaction, which its caller reads
	case a.Error != "" && a.Error != "0":
		return fmt.Errorf("%w: status %d, error %v", ErrRefused, status, a.Error)
	case status != http.StatusOK:
		return fmt.Errorf("%w: status %d", ErrRefused, status)
	}
	if json.Unmarshal(body, out) != nil {
		return lacks("JSON")
	}
	return nil
}

// Credentials implements [Service].
func (m MySign) Credentials(ctx context.Context, subscriber string) (out []Credential, _ error) {
	s := &mySession{Account: m.Account, subscriber: subscriber}
	in := s.identity()
	in["certificates"], in["certInfo"], in["authInfo"] = "chain", true, true
	var all []struct {
		ID   string `json:"credential_id"`
		Key  struct{ Status string }
		Cert struct{ Certificates []string }
	}
	if err := s.call(ctx, "/certificates/info", in, &all); err != nil {
		return nil, err
	}
	for _, c := range all {
		chain := chainOf(c.Cert.Certificates...)
		if chain == nil || c.ID == "" {
			return nil, lacks("cert.certificates or credential_id")
		}
		if strings.EqualFold(c.Key.Status, "enabled") {
			out = append(out, Credential{c.ID, chain})
		}
	}
	return out, nil
}

// Ask implements [Service].
func (m MySign) Ask(ctx context.Context, r Request) (Transaction, error) {
	const sha256, rsa, withoutWaiting = "2.16.840.1.101.3.4.2.1", "1.2.840.113549.1.1.1", 1
	var documents []object
	var digests [][]byte
	for i, d := range r.Documents {
		documents = append(documents, object{"document_id": strconv.Itoa(i + 1), "document_name": label(d.Name)})
		digests = append(digests, d.Digest)
	}
	var a struct {
		ID string `json:"transactionId"`
	}
	s := &mySession{Account: m.Account, subscriber: r.Subscriber}
	err := s.call(ctx, "/signHash", object{
		"client_id": m.Client, "client_secret": m.Secret, "credentialID": r.Credential, "numSignatures": len(digests),
		"description": label(r.Description), "documents": documents, "hash": digests, "hashAlgo": sha256,
		"signAlgo": rsa, "async": withoutWaiting,
	}, &a)
	if err != nil {
		return nil, err
	}
	if a.ID == "" {
		return nil, lacks("transactionId")
	}
	return func(ctx context.Context) ([][]byte, error) { return s.status(ctx, a.ID, len(digests)) }, nil
}

func (s *mySession) status(ctx context.Context, transaction string, want int) (out [][]byte, _ error) {
	var a struct {
		Status     code
		Signatures []string
	}
	if err := s.call(ctx, "/requests/status", object{"transactionId": transaction}, &a); err != nil {
		return nil, err
	}
	switch a.Status {
	case "1":
	case "4000", "6000": // it waits for the subscriber; it is signing
		return nil, nil
	case "4001":
		return nil, ErrExpired
	case "4002":
		return nil, ErrDeclined
	case "":
		return nil, lacks("status")
	default:
		return nil, fmt.Errorf("%w: status %v", ErrRefused, a.Status)
	}
	for _, s := range a.Signatures {
		if signature := decode(s); signature != nil {
			out = append(out, signature)
		}
	}
	if len(out) != want || len(a.Signatures) != want {
		return nil, lacks("signatures")
	}
	return out, nil
}

// label keeps what the service takes: letters without accents, digits, spaces, "_" and "-". JSON writes it in base64,
// which must have fewer than 100 characters.
func label(s string) []byte {
	s = strings.Map(func(r rune) rune {
		if r == '_' || r == '-' || r >= '0' && r <= '9' || r >= 'A' && r <= 'Z' || r >= 'a' && r <= 'z' {
			return r
		}
		return ' '
	}, normalize.Plain(s))
	s = strings.Join(strings.Fields(s), " ")
	return []byte(s[:min(len(s), 72)])
}
