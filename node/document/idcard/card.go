package idcard

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
)

// Card is what a counter needs of an identity card.
type Card struct {
	Identity      string // the personal number of 12 digits
	Name, Address string // "" where the scanner has plainly spoilt it
	// Garbled tells that letters are spoilt or may be missing. Somebody must compare name and address with the card.
	Garbled bool
}

// The reasons why a scan is not read.
var (
	ErrNumber  = errors.New("the scan does not begin with a personal number of 12 digits")
	ErrParts   = errors.New("the scan lacks parts of an identity card")
	ErrSeveral = errors.New("the scan holds more than one card")
)

// maxScan bounds a scan, in bytes. A card has about 200.
const maxScan = 4096

var (
	// start is the symbology and character set that a scanner may announce, the number, and the sign after it. Under
	// another keyboard layout, that sign is not the bar.
	start  = regexp.MustCompile(`^(?:\]Q\d)?(?:\\0000\d\d)?(\d{12}) ?([|\\~¦｜>*'}])`)
	former = regexp.MustCompile(`^\d*$`)
	date   = regexp.MustCompile(`^(\d{8}|\d\d/\d\d/\d{4})$`)
	// partial is a birth whose day, or day and month, are not known. Cards leave these out, or have zeros or signs.
	partial = regexp.MustCompile(`^[-/._?xX\d ]{0,6}\d{4}$`)
	number  = regexp.MustCompile(`\d{12}`)
)

// IsScan tells a scan, whole or not, from what a person types.
func IsScan(typed string) bool {
	return strings.Count(typed, "|") >= 3 || start.MatchString(input.Line(typed))
}

// Read reads a scan. Give it the text as it came: cleaning drops bytes that a wrong code page needs.
func Read(typed string) (Card, error) {
	identity, parts, err := split(typed)
	if err != nil {
		return Card{}, err
	}
	return cardOf(identity, parts[0], parts[2], parts[3]), nil
}

// split returns the number of a scan and its other parts: name, birth, sex, address, day of issue, and maybe more.
func split(typed string) (identity string, parts []string, err error) {
	if len(typed) > maxScan {
		return "", nil, ErrSeveral
	}
	line := input.Line(recoded(typed))
	m := start.FindStringSubmatch(line)
	if m == nil || !directory.ValidIdentity(m[1]) {
		return "", nil, ErrNumber
	}
	parts = strings.Split(line[len(m[0]):], m[2])
	for i, p := range parts {
		parts[i] = strings.Join(strings.Fields(p), " ")
	}
	if former.MatchString(parts[0]) {
		parts = parts[1:]
	}
	if len(parts) < 5 {
		return "", nil, ErrParts
	}
	born, issued, more := parts[1], parts[4], parts[5:]
	switch {
	case number.MatchString(issued), len(more) > 5 && slices.ContainsFunc(more, date.MatchString):
		return "", nil, ErrSeveral
	case !date.MatchString(issued), !date.MatchString(born) && !partial.MatchString(born):
		return "", nil, ErrParts
	}
	return m[1], parts, nil
}

// cardOf judges the letters of a scan. The sex has two known spellings, so it shows what the scanner did to the rest.
func cardOf(identity, name, sex, address string) Card {
	if sex == "nAM" || sex == "nữ" || sex == "nỮ" {
		name, address = withoutCapsLock(name), withoutCapsLock(address)
	}
	c := Card{Identity: identity, Name: unspoilt(name, nameSigns), Address: unspoilt(address, addressSigns)}
	known := strings.EqualFold(sex, "Nam") || strings.EqualFold(sex, "Nữ")
	c.Garbled = !known || c.Name == "" || c.Address == "" && address != "" || lacksLetters(name+" "+sex+" "+address)
	return c
}
