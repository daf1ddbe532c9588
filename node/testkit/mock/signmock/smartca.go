package signmock

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"slices"
	"strings"
	"time"
)

func smartAnswer(status int, message string, data any) (int, any) {
	return status, object{"status_code": status, "message": message, "data": data}
}

func (p *Phone) smartCA(path string, in object) (int, any) {
	if id, ok := strings.CutPrefix(path, "/v1/signatures/sign/"); ok && strings.HasSuffix(id, "/status") {
		return p.smartStatus(p.find(strings.TrimSuffix(id, "/status")))
	}
	key := p.Keys[member(in, "user_id")]
	switch {
	case member(in, "sp_id") != Client, member(in, "sp_password") != Secret, key == nil:
		return smartAnswer(http.StatusUnauthorized, "SP_CREDENTIAL_INVALID", nil)
	case member(in, "transaction_id") == "":
	case path == "/v1/credentials/get_certificate":
		own := key.Chain[0]
		return smartAnswer(http.StatusOK, "Success", object{"user_certificates": []object{{
			"serial_number": own.SerialNumber.Text(16), "cert_status": "Đang hoạt động", "cert_data": own.Raw,
			"cert_subject": own.Subject.String(), "cert_valid_from": own.NotBefore.Format(time.RFC3339),
			"cert_valid_to": own.NotAfter.Format(time.RFC3339),
			"chain_data":    object{"ca_cert": key.Chain[1].Raw, "root_cert": nil},
		}}})
	case path == "/v1/signatures/sign" && member(in, "serial_number") != key.Chain[0].SerialNumber.Text(16):
		return smartAnswer(http.StatusForbidden, "CREDENTIAL_STATUS_INVALID", nil)
	case path == "/v1/signatures/sign":
		return p.smartSign(in)
	}
	return smartAnswer(http.StatusBadRequest, "BAD_REQUEST", nil)
}

func (p *Phone) smartSign(in object) (int, any) {
	r := &request{
		id: rand.Text(), subscriber: member(in, "user_id"), description: member(in, "transaction_desc"), at: p.Now(),
	}
	for _, f := range list(in, "sign_files") {
		digest, err := hex.DecodeString(member(f, "data_to_be_signed"))
		name := member(f, "doc_id")
		if err != nil || len(digest) != sha256.Size || name == "" || slices.Contains(r.names, name) ||
			member(f, "sign_type") != "hash" || member(f, "file_type") == "" {
			return smartAnswer(http.StatusBadRequest, "BAD_REQUEST", nil)
		}
		r.names, r.digests = append(r.names, name), append(r.digests, digest)
	}
	if len(r.digests) == 0 {
		return smartAnswer(http.StatusBadRequest, "BAD_REQUEST", nil)
	}
	p.requests = append(p.requests, r)
	return smartAnswer(http.StatusOK, "sig_wait_for_user_confirm", object{"transaction_id": r.id, "tran_code": r.id[:8]})
}

func (p *Phone) smartStatus(r *request) (int, any) {
	if r == nil {
		return smartAnswer(http.StatusBadRequest, "BAD_REQUEST", nil)
	}
	data, now := object{"transaction_id": r.id, "signatures": nil}, p.stateOf(r)
	if now == confirmed {
		var all []object
		for i, value := range p.signatures(r) {
			all = append(all, object{"doc_id": r.names[i], "signature_value": value, "timestamp_signature": nil})
		}
		slices.Reverse(all) // no order is promised
		data["signatures"] = all
	}
	messages := map[state]string{
		waits: "sig_wait_for_user_confirm", confirmed: "SUCCESS", declined: "REJECTED", expired: "EXPIRED",
	}
	return smartAnswer(http.StatusOK, messages[now], data)
}
