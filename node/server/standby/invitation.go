package standby

import (
	"encoding/base64"
	"errors"
	"hash/crc32"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
)

// Invitation lets one machine fetch an office, with its keys. It is a secret.
type Invitation struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	Addr   string               `cbor:"2,keyasint"`
	Key    digest.Digest        `cbor:"3,keyasint"` // the office's TLS key
	Secret []byte               `cbor:"4,keyasint"`
	Move   bool                 `cbor:"5,keyasint,omitempty"` // else it is for a standby
	Sum    uint32               `cbor:"6,keyasint"`           // of the rest, against slips in copying
}

const (
	invitationPrefix = "motcua-invitation-"
	invitationLife   = 24 * time.Hour
)

func (v Invitation) bytes() []byte {
	b, _ := cbor.Marshal(v) // its fields always encode
	return b
}

func (v Invitation) sum() uint32 {
	v.Sum = 0
	return crc32.ChecksumIEEE(v.bytes())
}

// Text is what a person copies.
func (v Invitation) Text() string {
	v.Sum = v.sum()
	return invitationPrefix + base64.RawURLEncoding.EncodeToString(v.bytes())
}

// ParseInvitation reads a text. It ignores spaces and line breaks.
func ParseInvitation(text string) (v Invitation, err error) {
	rest, ok := strings.CutPrefix(strings.Join(strings.Fields(text), ""), invitationPrefix)
	if !ok {
		return v, errors.New("read invitation: it does not begin with " + invitationPrefix +
			"; paste the line that the command has printed at the office")
	}
	b, err := base64.RawURLEncoding.DecodeString(rest)
	if err != nil || cbor.Unmarshal(b, &v) != nil || v.Sum != v.sum() {
		return Invitation{}, errors.New("read invitation: it is cut short or altered; copy the whole line again")
	}
	return v, nil
}
