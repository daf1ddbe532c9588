package hostcmd

import (
	"path/filepath"
	"slices"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/health"
)

// JudgeOffice checks one office of a host.
func JudgeOffice(s host.Status, o host.Office, now time.Time) []doctor.Finding {
	found := judgeState(s, o)
	if o.Node == nil {
		return found
	}
	found = append(found, doctor.Node(*o.Node, now)...)
	here := func(g host.Office) bool {
		return string(g.Office) == string(o.Node.Backup.Guardian) && g.State != host.Moved
	}
	if slices.ContainsFunc(s.Offices, here) {
		found = append(found, doctor.Found("backup", health.Wrong,
			doctor.Say("its backup target %s is on this same server", "nơi giữ bản sao lưu (%s) nằm trên chính máy chủ này",
				o.Node.Backup.Guardian),
			doctor.Say("choose one elsewhere: see manual/province/backup-and-recovery.md",
				"chọn nơi khác: xem manual/province/backup-and-recovery.md")))
	}
	return found
}

func judgeState(s host.Status, o host.Office) []doctor.Finding {
	found := func(g health.Grade, words, do directory.Text) []doctor.Finding {
		return []doctor.Finding{doctor.Found("running", g, words, do)}
	}
	journal := doctor.Say(`see its log: journalctl -u motcua-host -g 'node\W+%s'`,
		`xem nhật ký: journalctl -u motcua-host -g 'node\W+%s'`, o.Office)
	wait := doctor.Say("ask again in a minute", "hỏi lại sau một phút")
	switch {
	case o.State == host.Moved:
		return found(health.Doubt,
			doctor.Say("it has moved away, and its old folder is still here", "đã chuyển đi, thư mục cũ vẫn còn ở đây"),
			doctor.Say("once it works there: motcua node wipe --data %s",
				"khi nơi mới đã chạy: motcua node wipe --data %s", filepath.Join(s.Folder, string(o.Office))))
	case o.State == host.Stopped:
		return found(health.Doubt, doctor.Say("it is stopped by hand", "đã được dừng bằng lệnh"),
			doctor.Say("start it: motcua host start --help", "khởi động lại: motcua host start --help"))
	case o.State == host.Waiting:
		return found(health.Doubt, doctor.Say("%s", "thư mục chưa hoàn chỉnh (%s)", o.Problem),
			doctor.Say("repeat the enrolment, the restore or the move", "làm lại việc đăng ký, khôi phục hoặc di chuyển"))
	case o.State == host.Starting && o.Failures == 0:
		return found(health.Doubt, doctor.Say("it is starting", "đang khởi động"), wait)
	case o.State != host.Running:
		return found(health.Wrong, doctor.Say("it has ended: %s", "đã dừng: %s", o.Problem), journal)
	case o.Node == nil:
		return found(health.Wrong, doctor.Say("it does not answer", "không trả lời"), journal)
	case o.Failures > 0:
		return found(health.Doubt, doctor.Say("it was started again after: %s", "vừa được khởi động lại sau lỗi: %s",
			o.Problem), journal)
	}
	return nil
}
