package signmock

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"regexp"
)

// myRefusal has the form of the service's errors. Their codes have five digits; which one means what is not known.
func myRefusal(status int, why string) (int, any) {
	return status, object{"error": "58000", "error_description": why}
}

func (p *Phone) mySign(path, token string, in object) (int, any) {
	known := member(in, "client_id") == Client && member(in, "client_secret") == Secret
	subscriber := p.tokens[token]
	switch {
	case path == "/ras/v1/login":
		user := member(in, "user_id")
		if !known || member(in, "profile_id") != Profile || p.Keys[user] == nil {
			return myRefusal(http.StatusBadRequest, "no such client or user: "+user)
		}
		if token = rand.Text(); p.tokens == nil {
			p.tokens = map[string]string{}
		}
		p.tokens[token] = user
		return http.StatusOK, object{"access_token": token, "token_type": "Bearer", "expires_in": "3600"}
	case subscriber == "":
		return myRefusal(http.StatusUnauthorized, "the access token is not valid")
	case path == "/certificates/info" && known && member(in, "user_id") == subscriber:
		chain := p.Keys[subscriber].Chain
		return http.StatusOK, []object{{
			"credential_id": credentialOf(subscriber), "key": object{"status": "ENABLED", "len": 2048},
			"cert": object{"status": "valid", "certificates": [][]byte{chain[0].Raw, chain[1].Raw}},
		}}
	case path == "/signHash":
		return p.mySignHash(subscriber, in)
	case path == "/requests/status":
		return p.myStatus(subscriber, p.find(member(in, "transactionId")))
	}
	return myRefusal(http.StatusBadRequest, "the request is not valid")
}

func credentialOf(subscriber string) string { return subscriber + "_1" }

var plainLabel = regexp.MustCompile(`^[A-Za-z0-9_ -]+$`)

// labelOf decodes a name or description, "" where the service would refuse it.
func labelOf(s string) string {
	b, err := base64.StdEncoding.DecodeString(s)
	if err != nil || len(s) >= 100 || !plainLabel.Match(b) {
		return ""
	}
	return string(b)
}

func (p *Phone) mySignHash(subscriber string, in object) (int, any) {
	r := &request{id: rand.Text(), subscriber: subscriber, description: labelOf(member(in, "description")), at: p.Now()}
	for _, h := range list(in, "hash") {
		s, _ := h.(string)
		if digest, err := base64.StdEncoding.DecodeString(s); err == nil && len(digest) == sha256.Size {
			r.digests = append(r.digests, digest)
		}
	}
	for _, d := range list(in, "documents") {
		if labelOf(member(d, "document_name")) != "" && member(d, "document_id") != "" {
			r.names = append(r.names, member(d, "document_id"))
		}
	}
	n := len(list(in, "hash"))
	switch {
	case n == 0, len(r.digests) != n, len(r.names) != n, in["numSignatures"] != float64(n), r.description == "":
		return myRefusal(http.StatusBadRequest, "hashes, documents or description are not valid")
	case member(in, "credentialID") != credentialOf(subscriber), in["async"] != 1.0 && in["async"] != 2.0,
		member(in, "hashAlgo") != "2.16.840.1.101.3.4.2.1", member(in, "signAlgo") != "1.2.840.113549.1.1.1":
		return myRefusal(http.StatusBadRequest, "credential, mode or algorithm are not valid")
	}
	p.requests = append(p.requests, r)
	return http.StatusOK, object{"transactionId": r.id}
}

func (p *Phone) myStatus(subscriber string, r *request) (int, any) {
	if r == nil || r.subscriber != subscriber {
		return myRefusal(http.StatusBadRequest, "no such transaction")
	}
	now := p.stateOf(r)
	answer := object{"status": map[state]string{waits: "4000", confirmed: "1", declined: "4002", expired: "4001"}[now]}
	if now == confirmed {
		all := p.signatures(r)
		for i, s := range all {
			all[i] = s[:64] + "\r\n" + s[64:] // the service breaks its base64 into lines
		}
		answer["signatures"] = all
	}
	return http.StatusOK, answer
}
