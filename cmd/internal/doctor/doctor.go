// Package doctor runs diagnostics: it checks a server's status and its machine, and lists each problem with its
// remedy. It changes nothing. Times are arguments; only [Examine] looks at the machine.
package doctor

import (
	"errors"
	"io/fs"
	"slices"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/directory"
	"motcua/directory/health"
)

// Finding is what one check found, for the people who look after the machine. [Found] makes one in both
// languages; the exported fields are English.
type Finding struct {
	Check string       `json:"check"`
	Grade health.Grade `json:"grade"`
	Words string       `json:"words"`
	Do    string       `json:"do,omitempty"` // about what is not fine

	wordsVI, doVI string
}

// Worst is the worst grade among findings.
func Worst(fs []Finding) health.Grade {
	for _, g := range []health.Grade{health.Wrong, health.Doubt} {
		if slices.ContainsFunc(fs, func(f Finding) bool { return f.Grade == g }) {
			return g
		}
	}
	return health.Fine
}

// Silent is the finding for a server, "node" or "directory", that does not answer.
func Silent(kind string, err error) Finding {
	if errors.Is(err, fs.ErrPermission) {
		return Found("running", health.Wrong,
			Say("this user may not ask it: %v", "người dùng này không có quyền hỏi: %v", err),
			Say("ask as the user that it runs as: sudo -u motcua motcua doctor …",
				"chạy lệnh bằng người dùng của dịch vụ: sudo -u motcua motcua doctor …"))
	}
	if errors.Is(err, adminsocket.ErrFrozen) {
		return Found("running", health.Wrong, Say("its process is there, but hangs", "tiến trình vẫn còn nhưng bị treo"),
			Say("look for a failing disk: journalctl -k -p warning; then: systemctl restart motcua-%s",
				"xem ổ đĩa có hỏng không: journalctl -k -p warning; sau đó: systemctl restart motcua-%s", kind))
	}

	words := Say("%v", "dịch vụ không trả lời (%v)", err)
	if errors.Is(err, adminsocket.ErrNotRunning) {
		words.VI = "dịch vụ không trả lời"
	}
	return Found("running", health.Wrong, words,
		Say("see why it ended: journalctl -u motcua-%s -n 50; then: systemctl restart motcua-%s",
			"xem vì sao nó dừng: journalctl -u motcua-%s -n 50; sau đó: systemctl restart motcua-%s", kind, kind))
}

// running tells since when a server runs.
func running(version string, since, now time.Time) Finding {
	return Found("running", health.Fine, Say("%s, for %s", "%s, đã chạy %s", version, age(now.Sub(since))))
}

// calendar judges how far the working days reach.
func calendar(r directory.CalendarReach) Finding {
	todo := Say("province IT publishes it: motcua catalogue publish --corrections, or motcua calendar --help",
		"bộ phận kỹ thuật của tỉnh công bố lịch: motcua catalogue publish --corrections, hoặc motcua calendar --help")
	switch {
	case r.Version == 0:
		const vi = "chưa công bố lịch: không cơ quan nào tính được hạn trả"
		return Found("calendar", health.Wrong, directory.Text{EN: r.Warning, VI: vi}, todo)
	case r.Warning != "":
		vi := "ngày nghỉ mới công bố chính thức đến " + day(r.Final.Time()) + ": hạn trả sau ngày đó chỉ là tạm tính"
		return Found("calendar", health.Doubt, directory.Text{EN: r.Warning, VI: vi}, todo)
	}
	return Found("calendar", health.Fine, Say("to %s", "đến %s", day(r.Until.Time())))
}

func day(t time.Time) string { return t.Format("02/01/2006") }

// age says how long something has lasted, roughly.
func age(d time.Duration) directory.Text {
	switch {
	case d < 2*time.Minute:
		return Say("%d seconds", "%d giây", int(d.Seconds()))
	case d < 2*time.Hour:
		return Say("%d minutes", "%d phút", int(d.Minutes()))
	case d < 48*time.Hour:
		return Say("%d hours", "%d giờ", int(d.Hours()))
	}
	return Say("%d days", "%d ngày", int(d.Hours()/24))
}
