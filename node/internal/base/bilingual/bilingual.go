// Package bilingual words a message in both languages, where its reader is not known yet.
package bilingual

import (
	"motcua/directory"
	"motcua/node/text"
)

// Text is the message of a key of package text.
func Text(key string, args ...any) directory.Text {
	return directory.Text{VI: text.VI.T(key, args...), EN: text.EN.T(key, args...)}
}

// From is what a function says in each language.
func From(words func(text.Lang) string) directory.Text {
	return directory.Text{VI: words(text.VI), EN: words(text.EN)}
}
