// Package bilingual words a message in both languages, where its reader is not known yet.
package bilingual

import (
	"motcua/directory"
	"motcua/node/base/i18n"
)

// Text is the message of a key of package i18n.
func Text(key string, args ...any) directory.Text {
	return directory.Text{VI: i18n.VI.T(key, args...), EN: i18n.EN.T(key, args...)}
}

// From is what a function says in each language.
func From(words func(i18n.Lang) string) directory.Text {
	return directory.Text{VI: words(i18n.VI), EN: words(i18n.EN)}
}
