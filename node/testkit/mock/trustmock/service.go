package trustmock

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"path"
	"sync"

	"motcua/node/signing/signer"
)

// Service is a signing service below /csc/v1 and a time-stamping service at /stamp.
type Service struct {
	Authority *Authority
	Bearer    string
	Keys      map[string]*Key // by credential

	granted sync.Map // of grants, by their activation data
}

// grant is one authorised signature.
type grant struct{ digest, signature []byte }

type serviceRequest struct {
	CredentialID, PIN, SAD string
	Hash                   [][]byte
}

type object = map[string]any

func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(io.LimitReader(r.Body, 8<<10))
	if r.URL.Path == "/stamp" {
		stamp, err := s.Authority.Stamp(r.Context(), body)
		if err != nil {
			w.WriteHeader(http.StatusBadRequest)
		}
		w.Write(stamp)
		return
	}
	answer := s.answer(r, body)
	if answer["error"] != nil {
		w.WriteHeader(http.StatusBadRequest)
	}
	json.NewEncoder(w).Encode(answer)
}

func (s *Service) answer(r *http.Request, body []byte) object {
	var in serviceRequest
	err := json.Unmarshal(body, &in)
	switch key, method := s.Keys[in.CredentialID], path.Base(r.URL.Path); {
	case r.Header.Get("Authorization") != "Bearer "+s.Bearer:
		return object{"error": "invalid_token"}
	case err != nil || key == nil:
	case method == "info" && key.Present(r.Context()) == nil:
		return object{"key": object{"status": "enabled"}}
	case method == "info":
		return object{"key": object{"status": "disabled"}}
	case method == "authorize" && len(in.Hash) == 1:
		signature, err := key.Sign(r.Context(), nil, in.PIN, in.Hash[0])
		if errors.Is(err, signer.ErrPIN) {
			return object{"error": "invalid_pin"}
		} else if err != nil {
			return object{"error": "invalid_request", "error_description": err.Error()}
		}
		sad := rand.Text()
		s.granted.Store(sad, grant{in.Hash[0], signature})
		return object{"SAD": sad}
	case method == "signHash" && len(in.Hash) == 1:
		if g, ok := s.granted.LoadAndDelete(in.SAD); ok && bytes.Equal(g.(grant).digest, in.Hash[0]) {
			return object{"signatures": [][]byte{g.(grant).signature}}
		}
	}
	return object{"error": "invalid_request"}
}
