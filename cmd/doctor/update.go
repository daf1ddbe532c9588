package doctor

import (
	"time"

	"motcua/directory"
	"motcua/node/update"
)

// lateUpdate is how long after its turn an office may still lack a release.
const lateUpdate = 4 * 24 * time.Hour

// Updates judges how a node keeps up with the releases of its province.
func Updates(s update.Status, now time.Time) Finding {
	f := Finding{Check: "updates", Grade: Fine, Words: "nothing later is offered to this office"}
	switch {
	case s.Problem != "":
		f.Grade, f.Words, f.Do = Doubt, s.Problem, "tell province IT; the office works on"
	case s.Offered != "":
		f.Words = s.Offered + " is taken from " + s.Turn.In(directory.Zone).Format("02/01/2006 15:04") + " on"
		if s.Waits != "" {
			f.Words += "; the last attempt: " + s.Waits
		}
		if now.Sub(s.Turn) > lateUpdate {
			f.Grade, f.Do = Doubt, "leave the machine on overnight, or ask province IT"
		}
	case s.Failure != nil:
		f.Grade, f.Words, f.Do = Doubt, s.Failure.Error(), "tell province IT, which offers a mended version"
	case s.Probation:
		f.Words = s.Version + " is on probation"
	}
	return f
}
