package input

import "strings"

// Short makes a text from outside one clean line of at most 200 characters.
func Short(s string) string { return Cut(s, 200) }

// Cut makes a text one clean line of at most n characters.
func Cut(s string, n int) string {
	r := []rune(Line(strings.ToValidUTF8(s, "")))
	if len(r) > n {
		r = append(r[:n-1], '…')
	}
	return string(r)
}
