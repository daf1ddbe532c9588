package doctor

import (
	"fmt"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/backup"
	"motcua/node/backup/settingscopy"
)

// guardians judges where the backup is, and for how long it has room there.
func guardians(b backup.Status) (out []Finding) {
	if b.Alone {
		out = append(out, Found("guardian", health.Doubt,
			Say("every machine that could guard this office is on its own server",
				"mọi máy có thể giữ bản sao lưu đều nằm trên cùng máy chủ với cơ quan"),
			Say("the province adds a store or a second server: motcua guardian store --help",
				"tỉnh cần thêm kho S3 hoặc máy chủ thứ hai: motcua guardian store --help")))
	}
	if b.KeepsVersions {
		out = append(out, Found("guardian", health.Doubt,
			Say("%s keeps versions, so destroyed records stay in it",
				"%s giữ các phiên bản cũ, nên tài liệu đã tiêu hủy vẫn còn trong đó", b.Guardian),
			Say("see manual/province/backup-and-recovery.md", "xem manual/province/backup-and-recovery.md")))
	}
	switch {
	case b.MoveProblem != "":
		out = append(out, Found("guardian", health.Doubt,
			Say("a full backup or a change of target waits: %s",
				"việc sao lưu toàn bộ hoặc đổi nơi giữ đang chờ: %s", b.MoveProblem),
			Say("see manual/province/backup-and-recovery.md", "xem manual/province/backup-and-recovery.md")))
	case b.MovingTo != "" && b.MovingTo == b.Guardian:
		out = append(out, Found("guardian", health.Fine, Say("a full backup is on its way", "đang gửi bản sao lưu toàn bộ")))
	case b.MovingTo != "":
		out = append(out, Found("guardian", health.Fine,
			Say("the backup is moving to %s", "bản sao lưu đang chuyển sang %s", b.MovingTo)))
	}
	if b.Quota > 0 || b.FullIn != nil {
		out = append(out, backupRoom(b))
	}
	return out
}

func backupRoom(b backup.Status) Finding {
	var words directory.Text
	if b.Quota > 0 {
		words = Say("%s of %d GiB at %s", "%s trên %d GiB tại %s",
			fmt.Sprintf("%.1f", float64(b.Bytes)/(1<<30)), b.Quota>>30, b.Guardian)
	}
	if b.Disk != nil {
		words = join(words, Say("its disk takes %s GiB more", "ổ đĩa còn chứa được %s GiB",
			fmt.Sprintf("%.1f", float64(*b.Disk)/(1<<30))))
	}
	if b.FullIn == nil {
		return Found("backup room", health.Fine, words)
	}
	words = join(words, Say("full in %d days", "sẽ đầy sau %d ngày", *b.FullIn))
	switch {
	case *b.FullIn < health.BackupFullDays:
		return Found("backup room", health.Wrong, words, health.BackupRoomRemedy)
	case *b.FullIn < health.BackupFillsDays:
		return Found("backup room", health.Doubt, words, health.BackupRoomRemedy)
	}
	return Found("backup room", health.Fine, words)
}

// unreadFiles tells of the secrets and roots that the settings name, and that the backup cannot read.
func unreadFiles(all []settingscopy.Unread) (out []Finding) {
	for _, f := range all {
		words := Say("%s cannot be read, and the backup lacks it", "không đọc được %s, và bản sao lưu thiếu tệp này", f.Path)
		if f.Kept {
			words = Say("%s cannot be read; the backup keeps its last copy",
				"không đọc được %s; bản sao lưu vẫn giữ bản gần nhất", f.Path)
		}
		out = append(out, Found("backup files", health.Doubt, words,
			Say("put the file back, or change the setting that names it", "đặt lại tệp, hoặc sửa thiết lập dùng tệp này")))
	}
	return out
}
