package form

import (
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// Problem is one thing to mend, in the words of the page. Field is the id of the field, empty for the form as a whole.
type Problem struct {
	Field   string
	Message directory.Text
	Clash   bool `json:"-"` // another window has saved another answer
}

// Problems is the error that says which fields of an input are wrong, whatever package has checked it. Find it with
// [errors.As]. Pages and the API show each message beside its field. As an error it is never empty.
type Problems []Problem

func (all Problems) Error() string {
	var messages []string
	for _, p := range all {
		messages = append(messages, p.Message.In(string(i18n.EN)))
	}
	return strings.Join(messages, " ")
}

// Sentinel is [Wrong] for an error variable: [errors.Is] can compare it, and it is worded only when it is read.
type Sentinel struct{ Field, Key string }

func (s Sentinel) Error() string { return s.Unwrap().Error() }
func (s Sentinel) Unwrap() error { return Wrong(s.Field, s.Key) }

// Wrong says that one field is wrong, in the words that package i18n has for a key.
func Wrong(field, key string, args ...any) Problems {
	return Problems{{Field: field, Message: i18n.Both(key, args...)}}
}
