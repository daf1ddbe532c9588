package press

import (
	"strings"

	"motcua/node/form"
)

// UnknownCode is a code that names no accepted dossier which the officer may see.
//
// Deprecated: Look for [form.Problems], which it wraps.
type UnknownCode string

func (UnknownCode) Error() string { return "a code names no dossier of this office" }

func (c UnknownCode) Unwrap() error {
	const shown = 60 // bytes
	return form.Wrong("codes", "registers.unknown", strings.ToValidUTF8(string(c[:min(len(c), shown)]), ""))
}

// unknownCode refuses the field "codes", in the type that released programs look for.
func unknownCode(typed string) error { return UnknownCode(typed) }
