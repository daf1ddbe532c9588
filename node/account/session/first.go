package session

import (
	"crypto/rand"
	"encoding/base32"
)

// FirstPassword makes a random password of 60 bits in letters and digits that are told apart on paper.
func FirstPassword() string {
	b := make([]byte, 8)
	rand.Read(b)
	s := base32.NewEncoding("abcdefghijkmnpqrstuvwxyz23456789").EncodeToString(b)[:12]
	return grouped(s, 4, "-")
}
