package doctor

import (
	"time"

	"motcua/directory/health"
)

// DirectoryBackup judges a server's daily backup. It is the only way back when all servers are lost.
func DirectoryBackup(b health.Backup, now time.Time) Finding {
	if b.Folder == "" {
		return Found("backup", health.Doubt,
			Say("this server writes no daily backup", "máy chủ này không sao lưu hằng ngày"),
			Say("start it with --backups FOLDER", "khởi động máy chủ với --backups THƯ_MỤC"))
	}
	words, grade := Say("none yet in %s", "chưa có bản nào trong %s", b.Folder), health.Doubt
	var old time.Duration
	if !b.Newest.IsZero() {
		old = now.Sub(b.Newest)
		words = Say("the newest in %s is %s old", "bản mới nhất trong %s có từ %s trước", b.Folder, age(old))
	}
	if old > health.BackupLost {
		grade = health.Wrong
	}
	switch {
	case b.Problem != "":
		return Found("backup", grade,
			Say("%s; the last attempt failed: %s", "%s; lần gần nhất bị lỗi: %s", words, problemText(b.Problem)),
			Say("check that the folder is mounted, has free space and belongs to the server's user; it tries again by itself",
				"kiểm tra thư mục đã gắn, còn chỗ và thuộc người dùng của dịch vụ; máy chủ sẽ tự thử lại"))
	case old > health.BackupOld:
		return Found("backup", grade, words, Say("see the job backup/daily in motcua directory status",
			"xem tác vụ backup/daily trong motcua directory status"))
	case b.Newest.IsZero():
		words = join(words, Say("the first is due five minutes after the start", "bản đầu có sau khi khởi động năm phút"))
	}
	return Found("backup", health.Fine, words)
}
