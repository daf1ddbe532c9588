package unsent

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"regexp"

	"motcua/directory"
)

// Owner stands for an account, and tells a stranger nothing about it.
type Owner string

// Stamps binds the tokens of forms to accounts. A stamped token is the token, its owner, and a MAC of both.
type Stamps struct {
	// Secret is the node's own. With the same one after a restart, pages that are still open keep their owners.
	Secret []byte
}

// Lengths in hexadecimal digits.
const (
	tokenLen = 32
	macLen   = 16
)

// tokenField is the token of a form as pages write it. What people type cannot match: its quotes are escaped.
var tokenField = regexp.MustCompile(`name="once" value="[0-9a-f]{32}\b`)

func (s Stamps) mac(purpose, text string) string {
	m := hmac.New(sha256.New, s.Secret)
	m.Write([]byte("motcua form v1 " + purpose + "\x00" + text))
	return hex.EncodeToString(m.Sum(nil))[:macLen]
}

// Owner returns the owner that stands for an account.
func (s Stamps) Owner(id directory.AccountID) Owner { return Owner(s.mac("owner", string(id))) }

// Stamp returns a page with the tokens of all its forms bound to an owner.
func (s Stamps) Stamp(page []byte, o Owner) []byte {
	return tokenField.ReplaceAllFunc(page, func(field []byte) []byte {
		token := string(field[len(field)-tokenLen:])
		return []byte(string(field) + string(o) + s.mac("token", token+string(o)))
	})
}

// OwnerOf returns the owner of a token, false for a token that was not stamped here.
func (s Stamps) OwnerOf(token string) (Owner, bool) {
	const signed = tokenLen + macLen
	if len(token) != signed+macLen || !hmac.Equal([]byte(token[signed:]), []byte(s.mac("token", token[:signed]))) {
		return "", false
	}
	return Owner(token[tokenLen:signed]), true
}
