package directory

import (
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
)

var (
	numberMarks = strings.NewReplacer(".", "", "-", "", "(", "", ")", "")
	emailForm   = lazy.Regexp(
		`^[^\s@<>",;:\\()\[\]]{1,64}@[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)+$`)
)

// NormalPhone folds a typed telephone number. A Vietnamese one becomes its digits with a leading 0, also from +84 and
// 0084. A foreign one becomes + and its digits, also from 00. Anything else is returned without its marks, for
// ValidPhone to refuse.
func NormalPhone(s string) string {
	s = input.Code(s)
	if strings.HasPrefix(s, "+") || strings.HasPrefix(s, "00") {
		s = strings.Replace(s, "(0)", "", 1) // dialled only inside the country
	}
	s = numberMarks.Replace(s)
	for _, country := range []string{"+84", "0084", "84"} {
		if rest, ok := strings.CutPrefix(s, country); ok && len(rest) >= 9 {
			return "0" + strings.TrimPrefix(rest, "0")
		}
	}
	if rest, ok := strings.CutPrefix(s, "00"); ok && !phone().MatchString(s) { // stored numbers must stay in normal form
		return "+" + rest
	}
	return s
}

// NormalEmail folds a typed e-mail address: spaces trimmed, lower case, as every provider in use compares them.
func NormalEmail(s string) string { return strings.ToLower(strings.TrimSpace(s)) }

// ValidEmail tells whether s has the form of an e-mail address, as NormalEmail folds it, of at most 254 bytes (RFC
// 5321).
func ValidEmail(s string) bool { return len(s) <= 254 && emailForm().MatchString(s) }

// Mailable tells whether mail can be sent to an address: it is valid and in ASCII, with no stray dot (RFC 5321). An
// address that is entered must be mailable. Stored accounts and the log hold some that are only valid.
func Mailable(s string) bool {
	local, _, _ := strings.Cut(s, "@")
	return ValidEmail(s) && !strings.Contains("."+local+".", "..") &&
		!strings.ContainsFunc(local, func(r rune) bool { return r <= ' ' || r > '~' })
}

// NormalIdentity folds a typed identity: the marks between its digits are dropped, and the 13 digits of a dependent
// unit's tax code get their hyphen.
func NormalIdentity(s string) string {
	s = strings.ReplaceAll(input.Code(s), ".", "")
	digits := strings.ReplaceAll(s, "-", "")
	switch {
	case strings.Trim(digits, "0123456789") != "" || len(digits) < 10:
		return s
	case len(digits) == 13:
		return digits[:10] + "-" + digits[10:]
	case strings.LastIndex(s, "-") == 10:
		return s // a tax code that lacks a digit is no personal number
	}
	return digits
}
