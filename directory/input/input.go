// Package input cleans user input: what people type and paste. It is pure.
//
// Every field follows one rule: clean, check, say what is wrong, and show again what was typed. This package cleans
// all fields, and also checks dates and money. Cleaning does not change how a text reads: it drops invisible
// characters and gives look-alikes one spelling. It never shortens a text to fit, and never guesses.
//
// Passwords are not cleaned.
package input

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

// Visible drops invalid bytes and invisible characters, among them those that turn the direction of writing and could
// make one name look like another. Line ends and tabs stay.
func Visible(s string) string {
	return strings.Map(func(r rune) rune {
		if (r < ' ' || r > '~') && r != '\n' && r != '\r' && r != '\t' && unicode.In(r, invisible...) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(s, ""))
}

var invisible = []*unicode.RangeTable{
	unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp,
	unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point,
}

// lineEnds are those of Windows, of old Macs, of Word (vertical tab and form feed) and of Unicode.
var lineEnds = strings.NewReplacer(
	"\r\n", "\n", "\r", "\n", "\v", "\n", "\f", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")

// Text cleans prose. The result is in NFC, has "\n" for line ends and no white space at its ends. Blanks, hyphens and
// full-width letters and digits become those of ASCII. Dashes, quotation marks and signs such as ² stay.
func Text(s string) string {
	return strings.TrimSpace(norm.NFC.String(strings.Map(func(r rune) rune {
		switch {
		case r != '\n' && unicode.IsSpace(r):
			return ' '
		case r == '\u2010' || r == '\u2011':
			return '-'
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			return narrow(r)
		}
		return r
	}, Visible(lineEnds.Replace(s)))))
}

// narrow returns the usual form of a full-width character, as Chinese, Japanese and Korean keyboards type them.
func narrow(r rune) rune {
	if p := width.LookupRune(r); p.Kind() == width.EastAsianFullwidth && p.Narrow() != 0 {
		return p.Narrow()
	}
	return r
}

// Line is [Text] for a field of one line: line ends become blanks.
func Line(s string) string { return strings.ReplaceAll(Text(s), "\n", " ") }

// Plain is [Line] for what a program reads: numbers, codes, e-mail addresses. Dashes, full-width signs and the digits
// of all scripts become those of ASCII, and several blanks become one.
func Plain(s string) string {
	return norm.NFC.String(strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Dash, r) || r == 'ー': // what the hyphen's key gives on a Japanese keyboard
			return '-'
		case r == '\u2044' || r == '\u2215':
			return '/'
		case r == '。':
			return '.'
		case unicode.IsDigit(r):
			return asciiDigit(r)
		}
		return narrow(r)
	}, Text(s))), " "))
}

// asciiDigit relies on Unicode keeping decimal digits in runs of ten, from zero to nine.
func asciiDigit(r rune) rune {
	zero := r
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return '0' + (r-zero)%10
}

// Code is [Plain] in capitals and without blanks.
func Code(s string) string {
	if strings.ContainsFunc(s, func(r rune) bool { return r <= ' ' || r > '~' }) { // else Plain changes nothing
		s = strings.ReplaceAll(Plain(s), " ", "")
	}
	return strings.ToUpper(s)
}
