package input

import (
	"bytes"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ByteOrderMark begins a file that a spreadsheet is to read as UTF-8.
const ByteOrderMark = "\ufeff"

// Decode turns the bytes of a file into UTF-8 as its byte order mark says, and drops the mark. A file without one
// stays as it is, valid or not.
func Decode(b []byte) []byte {
	text, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), b) // these decoders replace, and never fail
	return text
}

// JSON decodes a text that comes from outside. It refuses what [CheckJSON] does.
func JSON(b []byte, v any, more ...json.Options) error {
	if err := CheckJSON(b, 1, more...); err != nil {
		return err
	}
	once := jsontext.AllowDuplicateNames(false) // names match in any letter case
	return json.Unmarshal(b, v, jsonv1.DefaultOptionsV1(), once, json.JoinOptions(more...))
}

// CheckJSON names the first fault of a text that begins in a line of its file: of syntax, a member that is given
// twice, a byte that is no UTF-8, or the escape of half a character.
func CheckJSON(b []byte, line int, more ...json.Options) error {
	err := json.Unmarshal(b, new(jsontext.Value), more...)
	fault, ok := errors.AsType[*jsontext.SyntacticError](err)
	if !ok {
		return err
	}

	at, why := int(fault.ByteOffset), fault.Err
	switch r, size := utf8.DecodeRune(b[at:]); {
	case errors.Is(why, jsontext.ErrDuplicateName):
		why = fmt.Errorf("the member %.80q is given twice", fault.JSONPointer.LastToken())
	case r == utf8.RuneError && size == 1:
		why = fmt.Errorf("the byte 0x%02X is not UTF-8; type the letter again, and save the file as UTF-8", b[at])
	case (r == ']' || r == '}') && bytes.HasSuffix(bytes.TrimSpace(b[:at]), []byte(",")):
		at = bytes.LastIndexByte(b[:at], ',')
		why = errors.New("there is a comma too many, before the end of a list or object")
	}

	before := b[:at]
	column := 1 + utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:])
	return &JSONFault{line + bytes.Count(before, []byte("\n")), column, string(fault.JSONPointer), why}
}

// A JSONFault is the first fault of a text, with its place.
type JSONFault struct {
	Line, Column int
	Pointer      string // of RFC 6901
	Why          error
}

func (f *JSONFault) Error() string {
	return fmt.Sprintf("line %d, column %d: %v", f.Line, f.Column, f.Why)
}
