package directory

import (
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
)

var (
	passportForm = lazy.Regexp(`^([A-Z]{3})-([A-Z0-9]{5,14})$`)
	foreignPhone = lazy.Regexp(`^\+[1-9][0-9]{6,14}$`) // ITU-T E.164
)

// Passport returns the identity of a passport's holder, as in DEU-C01X00T47. The country is a three-letter code of
// ISO 3166-1: two countries may give the same number. Check the result with [ValidIdentity].
func Passport(country, number string) string {
	return country + "-" + numberMarks.Replace(strings.TrimPrefix(input.Code(number), country+"-"))
}

// ParsePassport is the opposite of [Passport]. It is false for any other identity.
func ParsePassport(identity string) (country, number string, ok bool) {
	m := passportForm().FindStringSubmatch(identity)
	if m == nil || !strings.ContainsAny(m[2], "0123456789") {
		return "", "", false
	}
	return m[1], m[2], true
}

// Abroad tells whether the account has a passport for its identity, or a foreign telephone number.
func (a Account) Abroad() bool {
	return passportForm().MatchString(a.Identity) || foreignPhone().MatchString(a.Phone)
}
