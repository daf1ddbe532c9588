package probe

import (
	"cmp"
	"encoding/base64"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"motcua/node/base/sorting"
)

// maxText bounds one text of a finding, in characters.
const maxText = 600

// minPart is the length in bytes from which a secret is struck out inside a word too, and a part of one at all.
const minPart = 6

// patterns match what may be personal or secret, whatever the settings say.
var patterns = []struct {
	*regexp.Regexp
	by string
}{
	{regexp.MustCompile(`(://)[^/\s@]+@`), "${1}[secret]@"},
	{regexp.MustCompile(`(://[^\s?"]+\?)[^\s"]+`), "${1}[query]"},
	{regexp.MustCompile(`eyJ[\w-]{8,}(\.[\w-]*){0,4}|\b(Bearer|Basic|Apikey) [\w.~+/=-]{12,}`), "[secret]"},
	{regexp.MustCompile(`[\pL\pN._%+-]+@[\pL\pN-]+(\.[\pL\pN-]+)+`), "[e-mail]"},
	{regexp.MustCompile(`\+?\d{9,}`), "[number]"},
	// Written in groups. An IP address, a date and the code of an office do not look like this.
	{regexp.MustCompile(`(^|[^\w.])(\(?\+84\)?|\(?0\d\d?\d?\)?|84 )([ .-]?\d){7,11}`), "${1}[number]"},
	{regexp.MustCompile(`\b\d{3} \d{3} \d{3}\b`), "[number]"},
}

// redactor returns a function that makes a text fit for the report: one line without secrets, e-mail addresses, and
// numbers as long as those of persons, telephones and accounts.
func redactor(secrets []string) func(string) string {
	var forms []string
	for _, secret := range secrets {
		forms = append(forms, formsOf(strings.TrimSpace(secret))...)
	}
	sorting.SortFunc(forms, func(a, b string) int { return cmp.Compare(len(b), len(a)) }) // the whole before its parts
	var known []*regexp.Regexp
	for _, form := range forms {
		pattern := regexp.QuoteMeta(string([]rune(form))) // regexp reads each invalid byte as one U+FFFD
		if len(form) < minPart {
			pattern = `(?:\b|^)` + pattern + `(?:\b|$)`
		}
		known = append(known, regexp.MustCompile("(?i)"+pattern))
	}
	return func(s string) string {
		for _, secret := range known {
			s = secret.ReplaceAllLiteralString(s, "\x00") // a later secret may be a part of the word "secret"
		}
		s = oneLine(strings.ReplaceAll(s, "\x00", "[secret]"))
		for _, p := range patterns {
			s = p.ReplaceAllString(s, p.by)
		}
		if letters := []rune(s); len(letters) > maxText {
			return string(letters[:maxText]) + "…"
		}
		return s
	}
}

// formsOf lists how a secret may stand in a text. One that joins several, as KEY:PASSWORD does, also stands in parts.
func formsOf(secret string) (forms []string) {
	if secret == "" {
		return nil
	}
	parts := strings.FieldsFunc(secret, func(r rune) bool { return r == ':' || r == '|' || unicode.IsSpace(r) })
	parts = slices.DeleteFunc(parts, func(part string) bool { return len(part) < minPart })
	for _, s := range append(parts, secret) {
		quoted := strconv.Quote(s)
		forms = append(forms, s, url.QueryEscape(s), url.PathEscape(s), quoted[1:len(quoted)-1],
			base64.RawStdEncoding.EncodeToString([]byte(s)))
	}
	sorting.Sort(forms)
	return slices.Compact(forms)
}

// oneLine also keeps what an outside system says from steering a terminal.
func oneLine(s string) string {
	blank := func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsGraphic(r) }
	return strings.Join(strings.FieldsFunc(s, blank), " ")
}
