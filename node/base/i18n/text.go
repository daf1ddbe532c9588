// Package i18n is the translations: every word that people read, in Vietnamese and English, and the ways to write
// dates, numbers, money and time limits. Package label words the states of a dossier.
//
// The words of a feature's pages are in words/pages/FEATURE.txt, and shared ones in the folder words. Such a file has
// three lines for each key; the second and third begin with a tab:
//
//	hall.waiting
//		vi %s người đang chờ
//		en %s person waiting|%s people waiting
//
// A message that counts gives the English plural after a bar. \n is a line break, and # begins a line of comment.
//
// Every key has both languages, with the same formatting verbs in both. One test holds that. Another checks that no
// template or Go file asks for a missing key. Vietnamese is the language of law: letters and slips are written in it
// whatever the reader chose.
//
// The package is pure: it knows no clock. Times are shown in [directory.Zone].
package i18n

import (
	"fmt"
	"strings"
)

// Lang is a language of the pages, as it stands in the URL and in the lang attribute.
type Lang string

// The languages.
const (
	VI Lang = "vi"
	EN Lang = "en"
)

// Langs lists the languages in the order they are offered.
func Langs() []Lang { return []Lang{VI, EN} }

// ParseLang reads a language from a URL; false if the pages do not speak it.
func ParseLang(s string) (Lang, bool) {
	l := Lang(s)
	return l, l == VI || l == EN
}

// Other is the language a reader may change to.
func (l Lang) Other() Lang {
	if l == EN {
		return VI
	}
	return EN
}

// Message returns the message of a key with its arguments filled in. It fails for a key that is not in the table.
func (l Lang) Message(key string, args ...any) (string, error) {
	p, ok := lookup(key)
	if !ok {
		return "", fmt.Errorf("message %q: not in the table; add it to a file in node/base/i18n/words", key)
	}
	return fill(l.pick(p), args), nil
}

// T is Message for keys that the caller knows are there; an unknown key shows as ⟦key⟧, which tests look for.
func (l Lang) T(key string, args ...any) string {
	s, err := l.Message(key, args...)
	if err != nil {
		return "⟦" + key + "⟧"
	}
	return s
}

// Count returns the message of a key for a number, which is its first argument.
func (l Lang) Count(key string, n int, args ...any) (string, error) {
	s, err := l.Message(key)
	if err != nil {
		return "", err
	}
	if one, many, ok := strings.Cut(s, "|"); ok {
		s = many
		if n == 1 {
			s = one
		}
	}
	return fill(s, append([]any{l.Number(int64(n))}, args...)), nil
}

// N is Count as T is Message.
func (l Lang) N(key string, n int, args ...any) string {
	s, err := l.Count(key, n, args...)
	if err != nil {
		return "⟦" + key + "⟧"
	}
	return s
}

func (l Lang) pick(p phrase) string {
	if l == EN {
		return p.en
	}
	return p.vi
}

func fill(s string, args []any) string {
	if len(args) == 0 {
		return s
	}
	return fmt.Sprintf(s, args...)
}
