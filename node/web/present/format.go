package present

import (
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// NameIn returns the key of a value in a table, or "" if the table lacks it.
func NameIn[T comparable](table map[string]T, value T) string {
	for name, v := range table {
		if v == value {
			return name
		}
	}
	return ""
}

// OneIf returns 1 for true and 0 for false.
func OneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

// MomentOrNone formats Unix milliseconds. It returns "" for 0.
func MomentOrNone(l i18n.Lang, ms int64) string {
	if ms == 0 {
		return ""
	}
	return l.Time(time.UnixMilli(ms))
}

// OptionalDay formats a date. It returns "" for none.
func OptionalDay(l i18n.Lang, d directory.Date) string {
	if d == "" {
		return ""
	}
	return l.Day(d)
}

// OrDash returns s, or a dash if s is empty.
func OrDash(s string) string {
	if s == "" {
		return "–"
	}
	return s
}
