package catalogue

import (
	"strings"

	"motcua/directory/normalize"
)

// isNoValue knows what programs and people write into an empty cell.
func isNoValue(text string) bool {
	switch text {
	case "NULL", "null", "#N/A", "N/A", "n/a", "NaN", `\N`:
		return true
	}
	return strings.Trim(text, "-–—") == ""
}

// YesNo reads a whole cell as a tick, a yes or a no. Known is false for any other text.
func YesNo(cell string) (is, known bool) {
	switch strings.TrimSpace(cell) {
	case "✓", "✔", "☑", "☒", "×":
		return true, true
	case "☐":
		return false, true
	}
	switch normalize.Fold(cell) {
	case "x", "v", "co", "yes", "y", "true", "1":
		is = true
	case "khong", "khong co", "k", "ko", "chua", "no", "n", "false", "0":
	default:
		return false, false
	}
	known = !strings.Contains(cell, "?")
	return is && known, known
}
