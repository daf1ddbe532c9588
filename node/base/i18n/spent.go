package i18n

import (
	"strconv"
	"strings"
	"time"
)

// Spent says working time to the minute, in days of eight hours.
func (l Lang) Spent(d time.Duration) string {
	minutes := int(d.Round(time.Minute).Minutes())
	var parts []string
	if n := minutes / 480; n > 0 {
		parts = append(parts, l.N("limit.days", n))
	}
	if n := minutes % 480 / 60; n > 0 {
		parts = append(parts, l.N("spent.hours", n))
	}
	if n := minutes % 60; n > 0 || len(parts) == 0 {
		parts = append(parts, l.N("spent.minutes", n))
	}
	return strings.Join(parts, " ")
}

// Hundredths writes n/100 with the decimals that it needs.
func (l Lang) Hundredths(n int) string {
	s := strconv.FormatFloat(float64(n)/100, 'f', -1, 64)
	if l == VI {
		return strings.Replace(s, ".", ",", 1)
	}
	return s
}
