package hostcmd

import (
	"path/filepath"
	"slices"
	"time"

	"motcua/cmd/doctor"
	"motcua/cmd/internal/host"
	"motcua/directory"
)

// Judge checks a server and all its offices. What the same check finds at several offices is said once.
func Judge(s host.Status, now time.Time) []doctor.Finding {
	var all []shared
	running := 0
	for _, o := range s.Offices {
		if o.State == host.Running {
			running++
		}
		for _, f := range judgeOffice(s, o, now) {
			i := slices.IndexFunc(all, func(g shared) bool { return g.Check == f.Check && g.Grade == f.Grade && g.Do == f.Do })
			if i < 0 {
				i, all = len(all), append(all, shared{Finding: f})
			}
			all[i].offices = append(all[i].offices, string(o.Office))
		}
	}
	found := []doctor.Finding{doctor.Found("offices", doctor.Fine,
		doctor.Say("%d of %d run here", "%d trong %d cơ quan đang chạy ở đây", running, len(s.Offices)))}
	for _, g := range all {
		found = append(found, g.say())
	}
	return found
}

// shared is a finding of the first of some offices. The others have the same grade and remedy.
type shared struct {
	doctor.Finding
	offices []string
}

func (g shared) say() doctor.Finding {
	vi := g.In("vi")
	words, do := directory.Text{EN: g.Words, VI: vi.Words}, directory.Text{EN: g.Do, VI: vi.Do}
	switch {
	case len(g.offices) == 1:
		words = doctor.Say("%s: %s", "%s: %s", g.offices[0], words)
	case g.Grade == doctor.Fine:
		words = doctor.Say("%d offices; at %s: %s", "%d cơ quan; tại %s: %s", len(g.offices), g.offices[0], words)
	default:
		words = doctor.Say("%s; at the first: %s", "%s; tại cơ quan đầu: %s", someOf(g.offices), words)
	}
	return doctor.Found(g.Check, g.Grade, words, do)
}

func judgeOffice(s host.Status, o host.Office, now time.Time) []doctor.Finding {
	found := judgeState(s, o)
	if o.Node == nil {
		return found
	}
	found = append(found, doctor.Node(*o.Node, now)...)
	here := func(g host.Office) bool {
		return string(g.Office) == string(o.Node.Backup.Guardian) && g.State != host.Moved
	}
	if slices.ContainsFunc(s.Offices, here) {
		found = append(found, doctor.Found("backup", doctor.Wrong,
			doctor.Say("its backup target %s is on this same server", "nơi giữ bản sao lưu (%s) nằm trên chính máy chủ này",
				o.Node.Backup.Guardian),
			doctor.Say("choose one elsewhere: see manual/province/backup-and-recovery.md",
				"chọn nơi khác: xem manual/province/backup-and-recovery.md")))
	}
	return found
}

func judgeState(s host.Status, o host.Office) []doctor.Finding {
	found := func(g doctor.Grade, words, do directory.Text) []doctor.Finding {
		return []doctor.Finding{doctor.Found("running", g, words, do)}
	}
	journal := doctor.Say(`see its log: journalctl -u motcua-host -g 'node\W+%s'`,
		`xem nhật ký: journalctl -u motcua-host -g 'node\W+%s'`, o.Office)
	wait := doctor.Say("ask again in a minute", "hỏi lại sau một phút")
	switch {
	case o.State == host.Moved:
		return found(doctor.Doubt,
			doctor.Say("it has moved away, and its old folder is still here", "đã chuyển đi, thư mục cũ vẫn còn ở đây"),
			doctor.Say("once it works there: motcua node wipe --data %s",
				"khi nơi mới đã chạy: motcua node wipe --data %s", filepath.Join(s.Folder, string(o.Office))))
	case o.State == host.Stopped:
		return found(doctor.Doubt, doctor.Say("it is stopped by hand", "đã được dừng bằng lệnh"),
			doctor.Say("start it: motcua host start --help", "khởi động lại: motcua host start --help"))
	case o.State == host.Waiting:
		return found(doctor.Doubt, doctor.Say("%s", "thư mục chưa hoàn chỉnh (%s)", o.Problem),
			doctor.Say("repeat the enrolment, the restore or the move", "làm lại việc đăng ký, khôi phục hoặc di chuyển"))
	case o.State == host.Starting && o.Failures == 0:
		return found(doctor.Doubt, doctor.Say("it is starting", "đang khởi động"), wait)
	case o.State != host.Running:
		return found(doctor.Wrong, doctor.Say("it has ended: %s", "đã dừng: %s", o.Problem), journal)
	case o.Node == nil:
		return found(doctor.Wrong, doctor.Say("it does not answer", "không trả lời"), journal)
	case o.Failures > 0:
		return found(doctor.Doubt, doctor.Say("it was started again after: %s", "vừa được khởi động lại sau lỗi: %s",
			o.Problem), journal)
	}
	return nil
}
