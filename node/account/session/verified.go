package session

import (
	"crypto/ecdsa"
	"strings"
	"sync"

	"motcua/crypto/machinekey"
)

// maxVerified bounds the tokens that are remembered.
const maxVerified = 256

// Verified remembers under which key a token's signature was good, so that the next page of a session need not check
// it. All else is checked each time, also whether that key is still trusted. The zero value is ready.
type Verified struct {
	mu   sync.Mutex
	keys map[string]*ecdsa.PublicKey
}

func (v *Verified) check(token string, t signed, k *machinekey.Keys) bool {
	v.mu.Lock()
	known := v.keys[token]
	v.mu.Unlock()
	if known != nil && known == k.TLS {
		return true
	}
	if !k.VerifyToken(Label, t.Body, t.Signature) {
		return false
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.keys == nil || len(v.keys) >= maxVerified {
		v.keys = map[string]*ecdsa.PublicKey{}
	}
	v.keys[strings.Clone(token)] = k.TLS // the token is a part of a header, which may be long
	return true
}
