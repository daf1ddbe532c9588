package doctor

import (
	"time"

	"motcua/directory/health"
	"motcua/node/server/standby"
)

// lateStandby is how far behind a standby may be that is in contact.
const lateStandby = time.Minute

// Standby judges an office's standby, on either machine; nothing where there is none.
func Standby(s *standby.Status, now time.Time) []Finding {
	if s == nil {
		return nil
	}
	where := Say("at %s", "tại %s", s.Other)
	start := Say("start the other machine, or fix the network between the two",
		"bật máy kia, hoặc sửa mạng giữa hai máy")
	drop := Say("to go on without it: motcua node standby --drop", "để thôi dùng nó: motcua node standby --drop")
	if s.Here {
		where = Say("this machine follows %s", "máy này đang theo %s", s.Other)
		drop = Say("if the office's machine is lost: motcua node take-over", "nếu máy chính hỏng: motcua node take-over")
	}
	if s.Problem != "" {
		start = join(verbatim(s.Problem), start)
	}
	behind := max(0, now.Sub(s.Until)).Round(time.Second)
	lag := Say("%s behind; records that it lacks: %d", "chậm %s; số bản ghi còn thiếu: %d", behind, s.Lacks)
	if s.Here && !s.InContact { // it cannot count what it lacks
		lag = Say("%s behind", "chậm %s", behind)
	}
	if s.Barred {
		where = join(where, Say("barred until it has caught up, so the office also works offline",
			"bị cấm tiếp quản đến khi theo kịp, nên cơ quan vẫn làm việc khi mất kết nối"))
	}
	var f Finding
	switch {
	case s.Paused:
		f = Found("standby", health.Wrong, join(where, Say("neither it nor the directory answers, so no action is stored",
			"cả nó lẫn danh bạ đều không trả lời, nên không thao tác nào được lưu")), start,
			Say("if it has not taken over, and is switched off: motcua node standby --drop --risk-two-writers",
				"nếu nó chưa tiếp quản và đã tắt: motcua node standby --drop --risk-two-writers"))
	case s.Move:
		f = Found("standby", health.Doubt, join(where, Say("a move is not finished", "việc chuyển máy chưa xong")),
			Say("if it has stopped, repeat motcua node move on the new machine",
				"nếu đã dừng, chạy lại motcua node move trên máy mới"))
	case s.TakingOver:
		f = Found("standby", health.Doubt, join(where, Say("it is taking over", "đang tiếp quản"), verbatim(s.Problem)),
			Say("wait a minute", "chờ một phút"))
	case !s.InContact && s.Until.IsZero():
		f = Found("standby", health.Wrong, join(where, Say("no contact", "mất liên lạc")), start, drop)
	case s.Until.IsZero():
		f = Found("standby", health.Doubt, join(where, Say("its first copy is not whole yet", "bản sao đầu tiên chưa xong")),
			Say("wait", "hãy chờ"))
	case !s.InContact:
		f = Found("standby", health.Wrong, join(where, Say("no contact", "mất liên lạc"), lag,
			Say("a takeover may lose what was done after %s", "tiếp quản có thể mất những việc làm sau %s",
				moment(s.Until))), start, drop)
	case behind > lateStandby:
		f = Found("standby", health.Doubt, join(where, lag),
			Say("check its disk, and the network between the two", "kiểm tra ổ đĩa của nó, và mạng giữa hai máy"))
	default:
		f = Found("standby", health.Fine, join(where, lag,
			Say("while both answer, a takeover loses nothing", "khi cả hai máy trả lời, tiếp quản không mất gì")))
	}
	return []Finding{f}
}
