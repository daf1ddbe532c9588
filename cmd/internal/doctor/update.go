package doctor

import (
	"time"

	"motcua/directory/health"
	"motcua/node/server/update"
)

// lateUpdate is how long after its turn an office may still lack a release.
const lateUpdate = 4 * 24 * time.Hour

// Updates judges how a node keeps up with the releases of its province.
func Updates(s update.Status, now time.Time) Finding {
	switch {
	case s.Problem != "":
		return Found("updates", health.Doubt, verbatim(s.Problem),
			Say("tell province IT; the office works on", "báo cho bộ phận kỹ thuật của tỉnh; cơ quan vẫn làm việc bình thường"))
	case s.Offered != "":
		return offered(s, now)
	case s.Failure != nil:
		return Found("updates", health.Doubt, Say("%s", "không cập nhật được (%s)", s.Failure.Error()),
			Say("tell province IT, which offers a fixed version", "báo cho bộ phận kỹ thuật của tỉnh để có bản đã sửa"))
	case s.Probation:
		return Found("updates", health.Fine, Say("%s is on probation", "%s đang chạy thử", s.Version))
	}
	return Found("updates", health.Fine, Say("nothing later is offered to this office", "chưa có phiên bản nào mới hơn"))
}

func offered(s update.Status, now time.Time) Finding {
	words := Say("%s is taken from %s on", "%s sẽ được cài từ %s", s.Offered, moment(s.Turn))
	if s.Waits != "" {
		words = join(words, Say("the last attempt: %s", "lần thử gần nhất: %s", s.Waits))
	}
	if now.Sub(s.Turn) > lateUpdate {
		return Found("updates", health.Doubt, words,
			Say("leave the machine on overnight, or ask province IT",
				"để máy chạy qua đêm, hoặc hỏi bộ phận kỹ thuật của tỉnh"))
	}
	return Found("updates", health.Fine, words)
}

// updateCopies tells of set-aside data that hold up a destruction.
func updateCopies(s update.Status) []Finding {
	if s.SetAside == "" {
		return nil
	}
	return []Finding{Found("set aside", health.Doubt,
		Say("%s may hold destroyed records, and work that exists nowhere else",
			"%s có thể chứa tài liệu đã tiêu hủy, và công việc không còn ở nơi nào khác", s.SetAside),
		Say("make sure that this work is entered again, then delete the folder; no destruction is complete before",
			"bảo đảm công việc đó đã được nhập lại, rồi xóa thư mục; trước đó việc tiêu hủy chưa hoàn tất"))}
}
