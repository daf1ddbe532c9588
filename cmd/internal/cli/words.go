package cli

import (
	"time"

	"motcua/directory"
)

// ShortTime writes a day and minute in Vietnam's time.
func ShortTime(t time.Time) string { return t.In(directory.Zone).Format("02/01/2006 15:04") }

// UpOrDown says whether a server runs, and whether it is connected.
func UpOrDown(up, line bool) string {
	switch {
	case !up:
		return "stopped"
	case !line:
		return "offline"
	}
	return "up"
}
