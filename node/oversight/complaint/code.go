package complaint

import (
	"crypto/rand"
	"regexp"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
)

// alphabet is Crockford's base 32: it lacks the letters that are taken for digits.
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

const secretLength = 12

var codeForm = regexp.MustCompile(`^PA([0-9A-Z.]+)([0-9A-Z]{12})$`)

func writeCode(office, secret string) string {
	return "PA-" + office + "-" + secret[:4] + "-" + secret[4:8] + "-" + secret[8:]
}

func newCode(office string) string {
	secret := make([]byte, secretLength)
	rand.Read(secret) // it never fails
	for i, b := range secret {
		secret[i] = alphabet[int(b)%len(alphabet)]
	}
	return writeCode(office, string(secret))
}

// ParseCode reads a code as people type it, and returns it as it is written, with the office that it names.
func ParseCode(typed string) (code, office string, ok bool) {
	m := codeForm.FindStringSubmatch(strings.ReplaceAll(input.Code(typed), "-", ""))
	if m == nil || directory.OfficeCode(m[1]).Validate() != nil {
		return "", "", false
	}
	return writeCode(m[1], strings.NewReplacer("O", "0", "I", "1", "L", "1").Replace(m[2])), m[1], true
}

// idOf names a case in the store and in logs, without giving its code away.
func idOf(code string) digest.Digest { return digest.Of([]byte("motcua complaint v1\n" + code)) }

// ID names a case without giving its code away.
func (h Head) ID() digest.Digest { return idOf(h.Code) }

// Reference is the short form of ID, for those who may know that there is a case but may not read it.
func (h Head) Reference() string { return "PA#" + h.ID().Short() }
