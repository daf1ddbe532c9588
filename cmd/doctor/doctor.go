// Package doctor runs diagnostics: it checks a server's status and its machine, and lists each problem with its
// remedy. It changes nothing. Times are arguments; only [Examine] looks at the machine.
package doctor

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"motcua/cmd/admin"
	"motcua/directory"
	"motcua/directory/health"
)

// Grade is how bad a finding is.
type Grade = health.Grade

// The grades.
const (
	Fine  = health.Fine
	Doubt = health.Doubt
	Wrong = health.Wrong
)

// Finding is what one check found, for the people who look after the machine.
type Finding struct {
	Check string `json:"check"`
	Grade Grade  `json:"grade"`
	Words string `json:"words"`
	Do    string `json:"do,omitempty"` // about what is not fine
}

// Worst is the worst grade among findings.
func Worst(fs []Finding) Grade {
	for _, g := range []Grade{Wrong, Doubt} {
		if slices.ContainsFunc(fs, func(f Finding) bool { return f.Grade == g }) {
			return g
		}
	}
	return Fine
}

// Silent is the finding for a server, "node" or "directory", that does not answer.
func Silent(kind string, err error) Finding {
	if errors.Is(err, fs.ErrPermission) {
		return Finding{
			"running", Wrong, "this user may not ask it: " + err.Error(),
			"ask as the user that it runs as: sudo -u motcua motcua " + kind + " doctor …",
		}
	}
	if errors.Is(err, admin.ErrFrozen) {
		return Finding{
			"running", Wrong, "its process is there, but hangs",
			"look for a failing disk: journalctl -k -p warning; then: systemctl restart motcua-" + kind,
		}
	}
	return Finding{"running", Wrong, err.Error(), "see why it ended: journalctl -u motcua-" + kind + " -n 50"}
}

// running tells since when a server runs.
func running(version string, since, now time.Time) Finding {
	return Finding{Check: "running", Grade: Fine, Words: fmt.Sprintf("%s, for %s", version, age(now.Sub(since)))}
}

// calendar judges how far the working days reach.
func calendar(r directory.CalendarReach) Finding {
	const todo = "province IT publishes it: motcua calendar --help"
	switch {
	case r.Version == 0:
		return Finding{"calendar", Wrong, r.Warning, todo}
	case r.Warning != "":
		return Finding{"calendar", Doubt, r.Warning, todo}
	}
	return Finding{Check: "calendar", Grade: Fine, Words: "to " + r.Until.Time().Format("02/01/2006")}
}

// age says how long something has lasted, roughly.
func age(d time.Duration) string {
	switch {
	case d < 2*time.Minute:
		return fmt.Sprintf("%d seconds", int(d.Seconds()))
	case d < 2*time.Hour:
		return fmt.Sprintf("%d minutes", int(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%d hours", int(d.Hours()))
	}
	return fmt.Sprintf("%d days", int(d.Hours()/24))
}
