package remotesign

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
)

// SmartCA is VNPT's service. Its URL ends with /sca/sp769. Client and Secret are sp_id and sp_password.
type SmartCA struct{ Account }

type smartAnswer struct {
	Status  code   `json:"status_code"`
	Message string `json:"message"`
	Data    struct {
		Certificates []struct {
			Serial string `json:"serial_number"`
			Status string `json:"cert_status_code"`
			Data   string `json:"cert_data"`
			Chain  struct {
				Issuer string `json:"ca_cert"`
			} `json:"chain_data"`
		} `json:"user_certificates"`
		Transaction string `json:"transaction_id"`
		Signatures  []struct {
			Document string `json:"doc_id"`
			Value    string `json:"signature_value"`
		} `json:"signatures"`
	} `json:"data"`
}

// call reads success from the body: the service also reports errors under status 200.
func (s SmartCA) call(ctx context.Context, path string, in object) (a smartAnswer, err error) {
	in["sp_id"], in["sp_password"] = s.Client, s.Secret
	status, body, err := s.post(ctx, path, "", in)
	if err != nil {
		return a, err
	}
	_ = json.Unmarshal(body, &a) // a member of another type stays empty; each caller checks those that it needs
	switch {
	case a.Status == "" && (status == http.StatusUnauthorized || status == http.StatusForbidden):
		return a, fmt.Errorf("%w: status %d", ErrRefused, status)
	case a.Status == "":
		return a, lacks("status_code")
	case a.Status == "500":
		return a, fmt.Errorf("%w: status_code 500", ErrUnreachable)
	case a.Status != "200":
		return a, fmt.Errorf("%w: status_code %v", ErrRefused, a.Status)
	}
	return a, nil
}

// Credentials implements [Service].
func (s SmartCA) Credentials(ctx context.Context, subscriber string) (out []Credential, _ error) {
	a, err := s.call(ctx, "/v1/credentials/get_certificate",
		object{"user_id": subscriber, "serial_number": "", "transaction_id": rand.Text()})
	if err != nil {
		return nil, err
	}
	if a.Data.Certificates == nil {
		return nil, lacks("data.user_certificates")
	}
	for _, c := range a.Data.Certificates {
		if c.Status != "" && !strings.EqualFold(c.Status, "VALID") {
			continue
		}
		chain := chainOf(c.Data, c.Chain.Issuer)
		if chain == nil || c.Serial == "" {
			return nil, lacks("cert_data or serial_number")
		}
		out = append(out, Credential{c.Serial, chain})
	}
	return out, nil
}

// Ask implements [Service].
func (s SmartCA) Ask(ctx context.Context, r Request) (Transaction, error) {
	id := rand.Text()
	var names []string
	var files []object
	for i, d := range r.Documents {
		names = append(names, id[:8]+"-"+strconv.Itoa(i+1))
		files = append(files, object{
			"data_to_be_signed": hex.EncodeToString(d.Digest), "doc_id": names[i], "file_type": "pdf", "sign_type": "hash",
		})
	}
	a, err := s.call(ctx, "/v1/signatures/sign", object{
		"user_id": r.Subscriber, "serial_number": r.Credential, "transaction_id": id, "transaction_desc": r.Description,
		"sign_files": files,
	})
	if err != nil {
		return nil, err
	}
	if a.Data.Transaction == "" {
		return nil, lacks("data.transaction_id")
	}
	return func(ctx context.Context) ([][]byte, error) { return s.status(ctx, a.Data.Transaction, names) }, nil
}

func (s SmartCA) status(ctx context.Context, transaction string, names []string) (out [][]byte, _ error) {
	a, err := s.call(ctx, "/v1/signatures/sign/"+url.PathEscape(transaction)+"/status", object{})
	switch strings.ToUpper(a.Message) {
	case "REJECTED":
		return nil, ErrDeclined
	case "EXPIRED":
		return nil, ErrExpired
	}
	values := map[string]string{}
	for _, x := range a.Data.Signatures {
		if x.Value != "" {
			values[x.Document] = x.Value
		}
	}
	if err != nil || len(values) < len(names) {
		return nil, err
	}
	for _, name := range names {
		signature := decode(values[name])
		if signature == nil {
			return nil, lacks("signature_value")
		}
		out = append(out, signature)
	}
	return out, nil
}
