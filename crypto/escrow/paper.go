package escrow

import (
	"errors"
	"fmt"
	"strings"
)

// A share on a sheet of paper is the same letters in lines of their own, so that a mistyped one can be named: each
// ends with a letter that checks it. 77 letters are seven times eleven.
const (
	PaperLines = 7
	paperGroup = 4  // characters between hyphens
	paperLine  = 12 // characters, the check included
)

// Lines is the share as it stands on its sheet.
func (s Share) Lines() []string {
	text := s.letters()
	out := make([]string, PaperLines)
	for i := range out {
		line := text[i*(paperLine-1) : (i+1)*(paperLine-1)]
		out[i] = hyphened(line+string(alphabet[checkOf(i+1, line)]), paperGroup)
	}
	return out
}

// checkOf is the value of the letter that ends line n: each letter is added, and the sum multiplied by a generator of
// GF(2⁵) modulo x⁵+x²+1. So each place has a weight of its own, the last too, and no single letter mistyped, no two
// neighbours swapped, and no line taken for another pass.
func checkOf(n int, line string) byte {
	c := byte(n)
	for _, l := range line {
		c ^= byte(strings.IndexRune(alphabet, l))
		if c <<= 1; c&32 != 0 {
			c ^= 0b100101
		}
	}
	return c
}

// CheckLine tells whether a line is as line n of some sheet, from 1, and what is wrong with it.
func CheckLine(n int, text string) error {
	_, err := paperLetters(n, clean(text))
	return err
}

// paperLetters are the letters of line n without the one that checks them. The number before the line may have been
// typed with it.
func paperLetters(n int, line string) (string, error) {
	if len(line) == paperLine+1 {
		line = strings.TrimPrefix(line, fmt.Sprint(n))
	}
	if i := strings.IndexFunc(line, func(l rune) bool { return !strings.ContainsRune(alphabet, l) }); i >= 0 {
		return "", fmt.Errorf("line %d has a character that is in no share", n)
	}
	if len(line) != paperLine {
		return "", fmt.Errorf("line %d has %d characters, not %d", n, len(line), paperLine)
	}
	text, last := line[:paperLine-1], line[paperLine-1]
	if alphabet[checkOf(n, text)] != last {
		return "", fmt.Errorf("line %d is mistyped", n)
	}
	return text, nil
}

// ofPaper tells whether somebody has typed lines of a sheet: all of them, or the first and some.
func ofPaper(lines []string) bool {
	return len(lines) == PaperLines || len(lines) > 0 && CheckLine(1, lines[0]) == nil
}

// fromPaper are the letters of a share from the lines of its sheet. The error names every line that is wrong.
func fromPaper(lines []string) (string, error) {
	var all strings.Builder
	var wrong []error
	for i, line := range lines {
		text, err := paperLetters(i+1, line)
		all.WriteString(text)
		if err != nil {
			wrong = append(wrong, err)
		}
	}
	if len(lines) != PaperLines {
		wrong = append(wrong, fmt.Errorf("%d lines are here, the sheet has %d", len(lines), PaperLines))
	}
	return all.String(), listed(wrong)
}

// listed joins errors in one line.
func listed(errs []error) error {
	var words []string
	for _, err := range errs {
		words = append(words, err.Error())
	}
	if len(words) == 0 {
		return nil
	}
	return errors.New(strings.Join(words, "; "))
}
