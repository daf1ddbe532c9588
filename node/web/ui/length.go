package ui

import (
	"motcua/directory/input"
	"motcua/node/base/i18n"
)

// Overlong lists the fields whose cleaned value is over its bound, and says how much to remove. No control has a
// maxlength: browsers would drop the end of a pasted text in silence.
func Overlong(l i18n.Lang, fields ...Field) (out []Problem) {
	for _, f := range fields {
		if n := f.excess(); n > 0 {
			out = append(out, Problem{f.Name, l.N("fault.too_long", n, f.Label)})
		}
		if f.Nest != nil {
			out = append(out, Overlong(l, f.Nest.Parts...)...)
		}
	}
	return out
}

// excess counts the characters at the end of the value that do not fit.
func (f Field) excess() (n int) {
	characters := 0
	for at, r := range input.Text(f.Value) {
		characters++
		if f.Max > 0 && characters > f.Max || f.MaxBytes > 0 && at+len(string(r)) > f.MaxBytes {
			n++
		}
	}
	return n
}
