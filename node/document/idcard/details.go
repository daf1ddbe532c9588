package idcard

import (
	"regexp"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
)

// Details are what a card says beyond [Card], for the forms that ask it. Each is "" where it cannot be read.
type Details struct {
	Born   string // yyyy-mm-dd; yyyy-mm or yyyy where the card has no more
	Sex    string // Male or Female
	Issued string // yyyy-mm-dd
}

// The sexes, as the forms name them.
const (
	Male   = "male"
	Female = "female"
)

// ReadDetails reads the rest of a scan that [Read] takes.
func ReadDetails(typed string) (d Details) {
	_, parts, err := split(typed)
	if err != nil {
		return d
	}
	d.Issued, _ = wholeDate(parts[4])
	born, whole := wholeDate(parts[1])
	if !whole && !hasDay.MatchString(parts[1]) { // a whole date that does not exist was misread
		born = partialBirth(parts[1])
	}
	d.Born, d.Sex = born, map[string]string{"nam": Male, "nữ": Female}[strings.ToLower(parts[2])]
	return d
}

var hasDay = regexp.MustCompile(`^(0[1-9]|[1-9]\d)/?\d\d/?\d{4}$`)

func wholeDate(text string) (string, bool) {
	if day, ok := input.Date(text); ok && date.MatchString(text) {
		return day, true
	}
	return "", false
}

// partialBirth reads the year, and the month where two digits before the year give one.
func partialBirth(text string) string {
	year, before := text[len(text)-4:], strings.TrimRight(text[:len(text)-4], "-/. ")
	for _, typed := range []string{before[max(0, len(before)-2):] + "/" + year, year} {
		if born, ok := input.PartialDate(typed); ok {
			return born
		}
	}
	return ""
}

// SexOf reads the sex from a personal number, and returns "" for any other number. Its fourth digit gives the century
// of birth, and is even for a man and odd for a woman.
func SexOf(identity string) string {
	switch {
	case len(identity) != 12 || !number.MatchString(identity) || !directory.ValidIdentity(identity):
		return ""
	case (identity[3]-'0')%2 == 0:
		return Male
	}
	return Female
}
