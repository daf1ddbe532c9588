package signedqr

import (
	"strings"
	"time"

	"motcua/crypto/signed"
	"motcua/directory"
)

const vouchLabel = "motcua signers v1"

// Vouch is an office's word that some certificates sign its result with a reference. It has no spaces.
func Vouch(key *signed.Key, ref string, signers []byte) (string, error) {
	sig, err := key.SignShort(vouchLabel, append([]byte(ref+"*"), signers...))
	return keyName(key.Public().ID()) + "*" + base.EncodeToString(sig), err
}

// Vouched is what a signed result claims.
type Vouched struct {
	Office    directory.OfficeCode
	Ref, Word string // Word is from [Vouch]
	Signers   []byte
	At        time.Time
	Stamped   bool // a time stamp proves At
}

// Confirms returns the name of the office if it has given this word, else "". A key that was revoked later counts
// only where the time is proved.
func (k Keys) Confirms(v Vouched) string {
	name, encoded, _ := strings.Cut(v.Word, "*")
	sig, err := base.DecodeString(encoded)
	if err != nil || len(sig) != signed.ShortSize {
		return ""
	}
	for _, key := range k.All {
		if key.Name != name || key.Office != v.Office ||
			!signed.VerifyShort(key.Point, vouchLabel, append([]byte(v.Ref+"*"), v.Signers...), sig) {
			continue
		}
		if is, _ := k.standing(key, Claim{At: v.At}); is == Genuine || is == LostKey && v.Stamped {
			return key.officeOn(directory.DateOf(v.At))
		}
	}
	return ""
}
