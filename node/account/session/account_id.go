package session

import (
	"crypto/rand"
	"encoding/base32"
	"strings"

	"motcua/directory"
)

// NewAccountID makes a random account id of 80 bits.
func NewAccountID() directory.AccountID {
	b := make([]byte, 10)
	rand.Read(b)
	return directory.AccountID(strings.ToLower(base32.StdEncoding.EncodeToString(b)))
}
