package ui

import (
	"html/template"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// funcs are what templates call. They are bound to a language, so parts need not be handed one.
func funcs(l i18n.Lang) template.FuncMap {
	return template.FuncMap{
		"t": l.Message,
		"n": l.Count,
		// vi is for letters and slips, which are in Vietnamese whatever the reader chose.
		"vi":      i18n.VI.Message,
		"base":    func() string { return baseOf(l) },
		"desk":    func() string { return deskOf(l) },
		"deskCSS": func() string { return CSS(Desk).Path },
		"lang":    func() i18n.Lang { return l },
		"date":    l.Date,
		"time":    l.Time,
		"clock":   l.Clock,
		"day":     l.Day,
		"weekday": l.Weekday,
		"left":    l.Left,
		"moment":  l.Moment,
		"iso":     func(t time.Time) string { return t.In(directory.Zone).Format(time.RFC3339) },
		"money":   l.Money,
		"size":    l.Size,
		"num":     func(n int) string { return l.Number(int64(n)) },
		"wait":    l.Wait,
		"limit":   l.Limit,
		"budget":  l.Quarters,
		"role":    l.Role,
		"icon":    icon,
		"add":     func(a, b int) int { return a + b },
		"upper":   i18n.Upper,
		"lines":   lines,
		"join":    i18n.Address,
		"tel":     func(s string) string { return strings.Map(digit, s) },
	}
}

func baseOf(l i18n.Lang) string { return "/" + string(l) }
func deskOf(l i18n.Lang) string { return baseOf(l) + "/desk" }

// lines splits a value that may have several; an empty one has none.
func lines(s string) []string {
	if strings.TrimSpace(s) == "" {
		return nil
	}
	return strings.Split(s, "\n")
}

func digit(r rune) rune {
	if r >= '0' && r <= '9' {
		return r
	}
	return -1
}
