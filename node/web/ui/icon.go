package ui

import (
	"fmt"
	"html/template"
)

// iconPaths are line drawings on a grid of 24. An icon always stands beside words, so it has none of its own.
var iconPaths = map[string]string{
	"alert":    "M12 4 3 20h18zM12 10v4M12 17v.1",
	"baby":     "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM12 3c-2 2-1 4 1 4M9 11v.1M15 11v.1M9 15q3 2.5 6 0",
	"bank":     "M3 9l9-5 9 5zM6 12v5M12 12v5M18 12v5M4 20h16",
	"bell":     "M5 17h14l-2-3v-4a5 5 0 0 0-10 0v4zM10 20h4",
	"book":     "M6 3h13v18H6a1 1 0 0 1-1-1V4a1 1 0 0 1 1-1zM9 8h6M5 17h14",
	"calendar": "M4 6h16v14H4zM4 10h16M8 3v4M16 3v4",
	"card":     "M3 5h18v14H3zM7 9h3v3H7zM14 10h4M14 13h4M6 16h5",
	"chart":    "M5 20v-8M12 20V4M19 20V9",
	"check":    "m5 13 4 4L19 7",
	"clip":     "m19 11-7 7a4.5 4.5 0 0 1-6.4-6.4l7.5-7.5a3 3 0 0 1 4.3 4.3L10 15.8a1.4 1.4 0 0 1-2-2l6.5-6.5",
	"clock":    "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM12 7v5l3 2",
	"close":    "M6 6l12 12M18 6 6 18",
	"disk":     "M4 5h16v6H4zM4 13h16v6H4zM8 8v.1M8 16v.1",
	"down":     "m7 10 5 5 5-5",
	"file":     "M6 3h8l5 5v13H6zM14 3v5h5M9 13h7M9 17h5",
	"globe":    "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM3 12h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18",
	"grid":     "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z",
	"heart":    "M12 20 4.5 12.5a4.7 4.7 0 0 1 7.5-5.5 4.7 4.7 0 0 1 7.5 5.5z",
	"home":     "M4 11l8-7 8 7v9H4zM10 20v-6h4v6",
	"in":       "M12 4v11M8 11l4 4 4-4M4 15v5h16v-5",
	"key":      "M8 11a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM11.5 12.5 20 4M16 8l3 3",
	"leaf":     "M6 18C4 10 10 4 20 4c0 10-6 16-14 14zM4 20l10-10",
	"left":     "m14 6-6 6 6 6",
	"list":     "M4 6h16M4 12h16M4 18h10",
	"map":      "M3 6l6-2 6 2 6-2v14l-6 2-6-2-6 2zM9 4v14M15 6v14",
	"menu":     "M4 6h16M4 12h16M4 18h16",
	"message":  "M4 5h16v11H10l-4 4v-4H4z",
	"money":    "M3 6h18v12H3zM12 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5zM6 12v.1M18 12v.1",
	"out":      "M12 15V4M8 8l4-4 4 4M4 15v5h16v-5",
	"pen":      "M4 20l1-4L16 5l3 3L8 19zM14 7l3 3",
	"people":   "M9 5a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM3 20a6 6 0 0 1 12 0M16 5a3 3 0 0 1 0 6M18 15a6 6 0 0 1 3 5",
	"person":   "M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM5 21a7 6 0 0 1 14 0",
	"plus":     "M12 5v14M5 12h14",
	"printer":  "M7 9V4h10v5M7 17H4V9h16v8h-3M7 14h10v6H7z",
	"right":    "m10 6 6 6-6 6",
	"rings":    "M8.5 8a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11zM15.5 8a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11z",
	"search":   "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM16 16l5 5",
	"send":     "M21 3 3 10l7 4 4 7zM10 14l5-5",
	"settings": "M4 8h16M4 16h16M9 5v6M15 13v6",
	"turn":     "M19 12a7 7 0 1 1-2.5-5.4M17 3v4h-4",
	"minus":    "M5 12h14",
	"window":   "M14 5h5v5M19 5l-8 8M10 6H5v13h13v-5",
	"shop":     "M3 9l2-5h14l2 5c0 3-6 3-6 0 0 3-6 3-6 0 0 3-6 3-6 0zM5 12v8h14v-8M10 20v-5h4v5",
	"stamp":    "M10 13V9a3 3 0 1 1 4 0v4h5v4H5v-4zM5 21h14",
	"star":     "m12 4 2.5 5.2 5.5.8-4 4 1 5.7-5-2.7-5 2.7 1-5.7-4-4 5.5-.8z",
}

// icon draws the icon of a name, and nothing for "".
func icon(name string) (template.HTML, error) {
	path, ok := iconPaths[name]
	if name == "" {
		return "", nil
	} else if !ok {
		return "", fmt.Errorf("there is no icon %q", name)
	}
	return template.HTML(`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="` + path + `"/></svg>`), nil
}
