package cli

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"motcua/directory/catalogue/spreadsheet"
)

//go:embed vietnamese.txt
var translations string

// Lang is the language of a command's messages: "vi", or else English.
type Lang string

// Lang returns the value of --lang. It is English for a command without that flag, and with --json, whose readers are
// programs.
func (c *Command) Lang() Lang {
	lang := c.Flags.Lookup("lang")
	if lang == nil || c.Given("json") {
		return "en"
	}
	return Lang(lang.Value.String())
}

// Sayf prints one line. The format is English, and needs an entry in vietnamese.txt.
func (l Lang) Sayf(w io.Writer, format string, a ...any) {
	fmt.Fprintln(w, l.Translate(Errorf(format, a...)))
}

// Sayf prints one line to Out, in the command's language: see [Lang.Sayf].
func (std Stdio) Sayf(format string, a ...any) { std.Lang.Sayf(std.Out, format, a...) }

// Translate wraps err in an error whose text is in the language. A cause without a translation, such as the answer of
// a server, is quoted in English.
func (l Lang) Translate(err error) error {
	if err == nil || l != "vi" {
		return err
	}
	return &translated{inVietnamese(err), err}
}

type translated struct {
	text  string
	cause error
}

func (t *translated) Error() string { return t.text }
func (t *translated) Unwrap() error { return t.cause }

func inVietnamese(err error) string {
	switch e := err.(type) {
	case *UsageError:
		return inVietnamese(e.error)
	case *Warning:
		return inVietnamese(e.error)
	case *translated: // by a command that this one has run
		return e.text
	case *message:
		return e.inVietnamese()
	case *fs.PathError:
		for _, kind := range []error{fs.ErrNotExist, fs.ErrExist, fs.ErrPermission} {
			if errors.Is(e, kind) {
				return e.Path + ": " + inVietnamese(kind)
			}
		}
	case interface{ Unwrap() []error }:
		if joined := e.Unwrap(); len(joined) == 1 {
			return inVietnamese(joined[0])
		}
	}
	if r, ok := errors.AsType[*spreadsheet.Refusal](err); ok {
		return strings.Replace(err.Error(), r.Why.EN, r.Why.VI, 1) // the name of the file stays
	}
	return cmp.Or(translation(err.Error()), "lỗi (nguyên văn tiếng Anh): "+err.Error())
}

func (m *message) inVietnamese() string {
	args := slices.Clone(m.args)
	for i, a := range args {
		if cause, ok := a.(error); ok {
			args[i] = errors.New(inVietnamese(cause))
		}
	}
	return fmt.Errorf(cmp.Or(translation(m.format), m.format), args...).Error()
}

// translation returns the Vietnamese of an English format, or "".
func translation(format string) string {
	_, rest, _ := strings.Cut(translations, "\n"+format+"\n\t")
	line, _, _ := strings.Cut(rest, "\n")
	return line
}
