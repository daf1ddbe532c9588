package input

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"
)

// CheckJSON names the first place of a text in JSON that package json would turn into U+FFFD without a word: a byte
// that is no UTF-8, or the escape of half a character. The text begins in the given line of its file.
func CheckJSON(b []byte, line int) error {
	at := func(i int) string {
		start := bytes.LastIndexByte(b[:i], '\n') + 1
		return fmt.Sprintf("line %d, column %d", line+bytes.Count(b[:i], []byte("\n")), 1+utf8.RuneCount(b[start:i]))
	}
	for i := 0; i < len(b); {
		r, size := utf8.DecodeRune(b[i:])
		if r == utf8.RuneError && size == 1 {
			return fmt.Errorf("%s: the byte 0x%02X is not UTF-8; type the letter again, and save the file as UTF-8",
				at(i), b[i])
		}
		if r == '\\' {
			n, half := escapeAt(b[i:])
			if half {
				return fmt.Errorf("%s: %s is half a character; type the letter again", at(i), b[i:i+n])
			}
			size = n
		}
		i += size
	}
	return nil
}

// UnmarshalJSON is json.Unmarshal for a file that a person may have edited. It leaves v alone if [CheckJSON] fails.
func UnmarshalJSON(b []byte, v any) error {
	if err := CheckJSON(b, 1); err != nil {
		return err
	}
	return json.Unmarshal(b, v)
}

// escapeAt measures the escape with which a text begins, as far as that matters here.
func escapeAt(b []byte) (size int, half bool) {
	const length = len(`\ud800`)
	surrogate := func(b []byte, thirdDigits string) bool {
		return len(b) >= length && b[0] == '\\' && b[1] == 'u' && b[2]|' ' == 'd' &&
			strings.IndexByte(thirdDigits, b[3]|' ') >= 0
	}
	switch {
	case surrogate(b, "89ab") && surrogate(b[length:], "cdef"):
		return 2 * length, false
	case surrogate(b, "89abcdef"):
		return length, true
	case bytes.HasPrefix(b, []byte(`\\`)):
		return 2, false
	}
	return 1, false
}
