package doctor

import (
	"time"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/backup/restorecheck"
)

// Drills judges the restore drills of a node; nothing before it has a backup.
func Drills(r restorecheck.Record, now time.Time) []Finding {
	if r.Last().IsZero() {
		return nil
	}
	words, putOff := Say("none yet", "chưa lần nào"), directory.Text{}
	if r.PutOff != "" {
		putOff = Say("put off: %s", "đã hoãn: %s", r.PutOff)
	}
	switch {
	case r.Failed():
		failed := Say("failed %s: %s", "không đạt %s: %s", moment(r.Last()), r.Reports[0].Problem)
		return []Finding{Found("restore drill", health.Wrong, join(failed, putOff),
			Say("a whole backup is streamed and tried again; if that fails too, check the disks here and at %s",
				"máy sẽ sao lưu lại toàn bộ rồi thử lại; nếu vẫn không đạt, kiểm tra ổ đĩa ở đây và ở %s",
				r.Reports[0].Guardian))}
	case len(r.Reports) > 0:
		words = Say("passed %s: %d dossiers, %d documents", "đạt %s: %d hồ sơ, %d giấy tờ",
			moment(r.Last()), r.Reports[0].Dossiers, r.Reports[0].Papers)
		if lacking := r.Reports[0].Lacking; lacking != "" {
			words = join(words, Say("but the backup lacked %s", "nhưng bản sao lưu thiếu %s", lacking))
		}
	}
	if now.Sub(r.Last()) > restorecheck.Overdue {
		return []Finding{Found("restore drill", health.Doubt, join(words, putOff),
			Say("the monthly drill is overdue: motcua restore --verify",
				"đã quá hạn diễn tập hằng tháng: motcua restore --verify"))}
	}
	return []Finding{Found("restore drill", health.Fine, join(words, putOff))}
}
