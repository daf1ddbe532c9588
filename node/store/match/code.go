package match

import (
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
)

// CodeEnd is the end of a dossier code, as people read it out. The zero value ends no code.
type CodeEnd struct {
	Office string // the end of the office's code; may be ""
	Day    string // "270103"; may be ""
	Number string // "0012"
}

var (
	numberAlone  = lazy.Regexp(`^-?([0-9]{4,5})$`)
	dayAndNumber = lazy.Regexp(`^(?:([A-Z0-9.]*)-)?([0-9]{6})(?:-([0-9]{1,9})|([0-9]{4}))$`)
)

// EndOfCode reads "0012", "270103-0012", "270103 0012", "270103-12" or "22327-270103-0012".
func EndOfCode(typed string) (end CodeEnd, ok bool) {
	typed = input.Code(typed)
	if m := numberAlone().FindStringSubmatch(typed); m != nil {
		return CodeEnd{Number: m[1]}, true
	}

	m := dayAndNumber().FindStringSubmatch(typed)
	if m == nil {
		return end, false
	}
	number := m[3] + m[4]
	return CodeEnd{m[1], m[2], "0000"[min(len(number), 4):] + number}, true
}

// Ends tells whether a dossier code has this end.
func (e CodeEnd) Ends(code string) bool {
	if e.Day == "" {
		return e.Number != "" && strings.HasSuffix(code, "-"+e.Number)
	}
	return strings.HasSuffix(code, e.Office+"-"+e.Day+"-"+e.Number)
}
