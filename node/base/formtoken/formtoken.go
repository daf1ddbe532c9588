// Package formtoken dates the tokens of forms, so that a node can refuse an old form and forget that it was used.
// It is pure.
//
// A dated token has 32 hexadecimal digits: 20 random ones, its day since 1970 in four, and a mark. The date needs
// no signature: whoever changes it has made another token, as any sender may. A token that a program has made for
// itself has no date. It never expires, and its use is never forgotten.
package formtoken

import (
	"fmt"
	"regexp"
	"strconv"
	"time"
)

const (
	// LifeDays is for how many days a form can be sent.
	LifeDays = 30
	// keptDays adds the 90 days for which offices send their messages again.
	keptDays = LifeDays + 90

	length    = 32
	randomLen = 20
	mark      = "f0da7ed1"
)

var (
	dated = regexp.MustCompile(`\b[0-9a-f]{20}([0-9a-f]{4})` + mark)
	// field cannot match what people type: its quotes are escaped.
	field = regexp.MustCompile(`name="once" value="[0-9a-f]{32}\b`)
)

func dayOf(t time.Time) int64 { return t.Unix() / (24 * 60 * 60) }

// dayIn returns the day of the first dated token in a text.
func dayIn(text string) (day int64, found bool) {
	match := dated.FindStringSubmatch(text)
	if match == nil {
		return 0, false
	}
	day, err := strconv.ParseInt(match[1], 16, 64)
	return day, err == nil
}

func withDay(token string, day int64) string {
	return fmt.Sprintf("%s%04x%s", token[:randomLen], uint16(day), mark)
}

// Date dates a token of 32 hexadecimal digits. One that has a date keeps it.
func Date(token string, now time.Time) string {
	if _, found := dayIn(token); found {
		return token
	}
	return withDay(token, dayOf(now))
}

// DatePage dates the tokens of all forms of a page, in place.
func DatePage(page []byte, now time.Time) {
	for _, at := range field.FindAllIndex(page, -1) {
		token := page[at[1]-length : at[1]]
		copy(token, Date(string(token), now))
	}
}

// Inherit gives a hexadecimal digest the date of the token that it was made of, if that has one. Both are then
// forgotten together. The digest has at least 32 digits.
func Inherit(digest, token string) string {
	day, found := dayIn(token)
	if !found {
		return digest
	}
	return withDay(digest, day)
}

// Expired tells whether a form with this token must be refused.
func Expired(token string, now time.Time) bool { return olderThan(token, LifeDays, now) }

// Forgettable tells whether a key holds a token that has expired long ago.
func Forgettable(key string, now time.Time) bool { return olderThan(key, keptDays, now) }

func olderThan(text string, days int64, now time.Time) bool {
	day, found := dayIn(text)
	return found && dayOf(now)-day > days
}
