package reconcile

import (
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
)

// gap is what banks and people put anywhere into a reference.
const gap = `[ ._-]?`

const checkLetter = `[` + vietqr.CheckLetters + `]`

// damagedCheck matches the mark with check letters of which one is lost, or is no check letter. Letters without the
// mark are no check: banks and payers glue their own to a reference.
const damagedCheck = gap + vietqr.CheckMark + `(?:` + checkLetter + `|\w` + checkLetter + `\b)|` + vietqr.CheckMark +
	`\b`

// checkForm matches check letters. Before them may stand the last digit, if a digit too many was typed.
const checkForm = `(?:(` + gap + `\d)?(` + gap + vietqr.CheckMark + `(?:` + gap + checkLetter + `){2})|(` +
	damagedCheck + `))?`

func loosely(s string) string {
	return strings.Join(strings.Split(strings.ReplaceAll(s, ".", ""), ""), gap)
}

// mention is a dossier code in a text, with what looks like check letters behind it.
type mention struct{ code, check string }

// isChecked tells whether it has the right check letters.
func (m mention) isChecked() bool {
	return strings.HasSuffix(m.check,
		strings.TrimPrefix(vietqr.CheckLettersOf(dossier.Reference(m.code)), vietqr.CheckMark))
}

// corrections lists the codes that the check letters fit, and that differ in at most one digit of day or number.
func (m mention) corrections() (codes []string) {
	for i := len(m.code) - 1; i > strings.Index(m.code, "-") && m.check != ""; i-- {
		for _, digit := range "0123456789" {
			other := mention{m.code[:i] + string(digit) + m.code[i+1:], m.check}
			if other.isChecked() {
				codes = append(codes, other.code)
			}
		}
	}
	return codes
}

// codesOf lists each code once, and leaves out one whose check letters are wrong.
func codesOf(all []mention) (codes []string) {
	for _, m := range all {
		if (m.check == "" || m.isChecked()) && !slices.Contains(codes, m.code) {
			codes = append(codes, m.code)
		}
	}
	return codes
}

// finderOf returns a function that finds the dossiers of an office in a text, as references or as codes.
func finderOf(office directory.OfficeCode) func(text string) []mention {
	name := string(office)
	prefix := loosely("HS"+name[strings.LastIndex(name, ".")+1:]) + "|" + loosely(name)
	form, err := regexp.Compile(`(?:` + prefix + `)((?:` + gap + `\d){10}\d*)` + checkForm)
	gaps := strings.NewReplacer(" ", "", ".", "", "_", "", "-", "")
	return func(text string) (all []mention) {
		if err != nil {
			return nil // no office's code
		}
		text = strings.ToUpper(input.Plain(text))
		for at := form.FindStringSubmatchIndex(text); at != nil; at = form.FindStringSubmatchIndex(text) {
			m := form.FindStringSubmatch(text[at[0]:])
			text = text[at[3]:] // what looks like a check letter may begin the next reference
			digits := gaps.Replace(m[1] + m[2])
			code := name + "-" + digits[:6] + "-" + digits[6:]
			all = append(all, mention{code, gaps.Replace(m[3] + m[4])})
		}
		return all
	}
}
