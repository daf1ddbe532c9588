package doctor

import (
	"fmt"
	"time"

	"motcua/node/drill"
)

// Drills judges the restore drills of a node; nothing before it has a backup.
func Drills(r drill.Record, now time.Time) []Finding {
	if r.Last().IsZero() {
		return nil
	}
	f := Finding{Check: "restore drill", Grade: Fine, Words: "none yet"}
	switch {
	case r.Failed():
		f.Grade, f.Words = Wrong, fmt.Sprintf("failed %s: %s", moment(r.Last()), r.Reports[0].Problem)
		f.Do = "a whole backup is streamed and tried again; if that fails too, check the disks here and at " +
			r.Reports[0].Guardian
	case len(r.Reports) > 0:
		f.Words = fmt.Sprintf("passed %s: %d dossiers, %d papers",
			moment(r.Last()), r.Reports[0].Dossiers, r.Reports[0].Papers)
	}
	if r.PutOff != "" {
		f.Words += "; put off: " + r.PutOff
	}
	if f.Grade == Fine && now.Sub(r.Last()) > drill.Overdue {
		f.Grade, f.Do = Doubt, "the monthly drill is overdue: motcua node restore --verify"
	}
	return []Finding{f}
}
