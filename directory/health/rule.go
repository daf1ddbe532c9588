package health

import "motcua/directory"

// Rule is a trouble: a measure beyond a bound.
type Rule struct {
	Name    string         `json:"name"` // that of its alert without "Motcua"
	Measure string         `json:"measure"`
	Beyond  string         `json:"-"` // "<" or ">"
	Bound   float64        `json:"-"`
	Grade   Grade          `json:"grade"`
	Minutes int            `json:"-"` // for which it must last before its alert fires
	Words   directory.Text `json:"words"`
	Do      directory.Text `json:"do"`
}

func (r Rule) brokenBy(v float64) bool {
	return r.Beyond == "<" && v < r.Bound || r.Beyond == ">" && v > r.Bound
}

func (r Rule) sameMeasure(o Rule) bool { return r.Measure == o.Measure }

func both(vi, en string) directory.Text { return directory.Text{VI: vi, EN: en} }

// Bounds of time are seconds.
const (
	minute = 60
	day    = 24 * 60 * minute
)

// The days of room below which a backup is an error, and a doubt.
const (
	BackupFullDays  = 7
	BackupFillsDays = 60
)

// BackupRoomRemedy is what to do about a backup that runs out of room.
var BackupRoomRemedy = both(
	"Thêm ổ đĩa cho nơi giữ, tăng hạn mức (motcua guardian limits) hoặc chọn nơi khác (motcua guardian choose)",
	"enlarge the backup target's disk, raise the quota (motcua guardian limits), "+
		"or choose another (motcua guardian choose)")

// HostRemedy is what to do about a host that is down.
var HostRemedy = both("Kiểm tra điện, mạng và dịch vụ motcua-host; nếu máy đã mất: motcua host replace",
	"check its power, its network and the service motcua-host; if it is lost: motcua host replace")

// TargetRemedy is what to do about a backup target that fails.
var TargetRemedy = both("Kiểm tra nơi giữ còn chạy và còn chỗ; motcua guardian show cho biết cơ quan nào dùng nó",
	"check that the target runs and has space; motcua guardian show lists its offices")

// UnusualRemedy is what to do about an office that asks unusually much on its word.
var UnusualRemedy = both("Gọi lãnh đạo cơ quan; nếu không ai biết lý do: motcua key revoke",
	"call its head; if nobody there knows why: motcua key revoke")

// The remedies of many rules.
var (
	doctorAtOffice = both("Chạy motcua doctor tại cơ quan", "run motcua doctor there")
	doctorAtServer = both("Chạy motcua doctor ở máy chủ đó", "run motcua doctor there: it names the cause")
)

// Rules are all there are, the worst first.
var Rules = []Rule{
	{"NoMajority", "directory_servers_spare", "<", 0, Wrong, 1,
		both("Danh bạ mất đa số máy chủ", "the directory has no majority"),
		both("Bật các máy chủ còn lại; nếu đã mất hẳn: motcua directory recover",
			"start the other servers; if they are lost: motcua directory recover")},
	{"NoLeader", "directory_has_leader", "<", 1, Wrong, 1,
		both("Không máy chủ nào dẫn đầu", "no server leads"),
		both("Chạy motcua doctor ở từng máy chủ", "run motcua doctor on each server")},
	{"ServerBackupLost", "directory_backup_age_seconds", ">", BackupLost.Seconds(), Wrong, 15,
		both("Bản sao lưu danh bạ cũ hơn 7 ngày", "the directory's backup is over a week old"),
		doctorAtServer},
	{"OfficeRevoked", "office_revoked", ">", 0, Wrong, 15,
		both("Khóa của máy đã bị thu hồi", "its key is revoked"),
		both("Khôi phục cơ quan từ bản sao lưu: motcua restore, hoặc motcua host replace cho cả máy chủ",
			"restore the office from its backup: motcua restore, or motcua host replace for a whole host")},
	{"HostDown", "directory_hosts_down", ">", 0, Wrong, 5,
		both("Máy chủ dùng chung mất liên lạc, cùng mọi cơ quan trên đó", "a host is down, with all its offices"),
		HostRemedy},
	{"OfficeAway", "office_up", "<", 1, Wrong, 5,
		both("Mất liên lạc", "its node is unreachable"),
		both("Gọi cơ quan: kiểm tra điện, máy và đường truyền", "call the office: check power, machine and connection")},
	{"TooOld", "office_too_old", ">", 0, Wrong, 5,
		both("Phần mềm quá cũ so với danh bạ", "its program is too old for the directory"),
		both("Cài gói phần mềm của tỉnh tại cơ quan", "install the province's package there")},
	{"DataDamaged", "office_damages", ">", 0, Wrong, 15,
		both("Dữ liệu hỏng hoặc thiếu", "data are damaged or lost"),
		doctorAtOffice},
	{"DiskFull", "office_disk_free_bytes", "<", 512 << 20, Wrong, 5,
		both("Ổ đĩa đầy", "its disk is full"),
		both("Dọn hoặc thay ổ đĩa: máy không nhận giấy tờ nữa",
			"free or enlarge the disk: the node refuses documents")},
	{"ClockWrong", "office_clock_error_seconds", ">", 10 * minute, Wrong, 5,
		both("Đồng hồ lệch hơn 10 phút", "its clock is over 10 minutes off"),
		both("Bật đồng bộ giờ: timedatectl set-ntp true", "have a time service keep it: timedatectl set-ntp true")},
	{"CertificateEnded", "office_certificate_left_seconds", "<", 0, Wrong, 5,
		both("Chứng thư số đã hết hạn", "a certificate has ended"),
		both("Xin cấp lại chứng thư số", "ask its issuer for another")},
	{"CannotSign", "office_cannot_sign", ">", 0, Wrong, 30,
		both("Không ký số được", "it cannot sign"),
		both("Kiểm tra thiết bị ký; chạy motcua doctor tại cơ quan",
			"check the token, and run motcua doctor there")},
	{"BackupLost", "office_backup_age_seconds", ">", 7 * day, Wrong, 15,
		both("Bản sao lưu cũ hơn 7 ngày", "its backup is over a week old"),
		doctorAtOffice},
	{"BackupFull", "office_backup_room_seconds", "<", BackupFullDays * day, Wrong, 15,
		both("Nơi giữ bản sao lưu sẽ đầy trong 7 ngày", "its backup is full within 7 days"), BackupRoomRemedy},
	{"DrillFailed", "office_drill_failed", ">", 0, Wrong, 15,
		both("Diễn tập khôi phục không đạt", "its backup has failed the restore drill"),
		doctorAtOffice},
	{"NoHTTPS", "office_https_left_seconds", "<", 1, Wrong, 15,
		both("Không có chứng thư HTTPS còn hạn", "its pages have no valid certificate"),
		doctorAtOffice},
	{"ServerAway", "directory_servers_away", ">", 0, Doubt, 5,
		both("Có máy chủ danh bạ không trả lời", "a server of the directory is unreachable"),
		both("Bật hoặc thay máy đó; xem motcua directory status",
			"start or replace it; motcua directory status names it")},
	{"StoreDown", "directory_stores_down", ">", 0, Doubt, 5,
		both("Không dùng được kho sao lưu", "a store for backups is down"),
		both("Chạy motcua doctor để biết nguyên nhân", "run motcua doctor: it names the cause")},
	{"UnusualRequests", "office_unusual_requests", ">", 0, Doubt, 1,
		both("Có yêu cầu bất thường về người dân", "its requests about people are unusual"), UnusualRemedy},
	{"BackupFails", "office_backup_fails", ">", 0, Doubt, 15,
		both("Không gửi được bản sao lưu đến nơi giữ", "backups do not reach the backup target"), TargetRemedy},
	{"ServerBackupFailed", "directory_backup_failed", ">", 0, Doubt, 30,
		both("Không sao lưu được danh bạ", "the directory's backup has failed"),
		doctorAtServer},
	{"ServerBackupOld", "directory_backup_age_seconds", ">", BackupOld.Seconds(), Doubt, 15,
		both("Bản sao lưu danh bạ cũ hơn 2 ngày", "the directory's backup is over two days old"),
		doctorAtServer},
	{"NoServerBackup", "directory_backup_daily", "<", 1, Doubt, 60,
		both("Máy chủ không sao lưu danh bạ hằng ngày", "the server writes no daily backup"),
		both("Khởi động máy chủ với --backups THƯ_MỤC", "start it with --backups FOLDER")},
	{"ServerDiskLow", "directory_disk_free_bytes", "<", 2 << 30, Doubt, 15,
		both("Máy chủ còn dưới 2 GiB", "the server has under 2 GiB of disk"),
		both("Dọn hoặc thay ổ đĩa", "free or enlarge the disk")},
	{"EditionFull", "directory_edition_fill_ratio", ">", 0.875, Doubt, 15,
		both("Ấn bản sắp đầy", "editions are nearly full"),
		both("Rút gọn các tờ khai và nội dung dài nhất", "shorten the longest forms and texts")},
	{"CalendarEnds", "directory_calendar_left_seconds", "<", 60 * day, Doubt, 15,
		both("Lịch làm việc còn dưới 60 ngày", "the calendar ends within 60 days"),
		both("Công bố lịch năm sau", "publish the next year: motcua calendar --help")},
	// Whoever looks has the nodes asked, so an older pulse is a question without an answer.
	{"OfficeMute", "office_pulse_age_seconds", ">", 20, Doubt, 15,
		both("Có kết nối nhưng không trả lời", "it is in reach and does not answer"),
		doctorAtOffice},
	{"ParcelWaits", "office_oldest_unsent_seconds", ">", day, Doubt, 15,
		both("Có gói chuyển chờ hơn một ngày", "a transfer has waited over a day"),
		both("Xem Hộp gửi của cơ quan; có thể chuyển bằng USB", "see the office's outbox; a USB drive can carry it")},
	{"HandOverWaits", "office_unhanded", ">", 0, Doubt, 60,
		both("Đã ngừng hoạt động, chưa bàn giao xong", "it has closed and still holds dossiers"),
		both("Để máy chạy; motcua node hand-over cho biết lý do", "leave its node on; motcua node hand-over says why")},
	{"NoBackup", "office_has_backup", "<", 1, Doubt, 60,
		both("Chưa có bản sao lưu", "it has no backup"),
		both("Nếu mọi cơ quan đều vậy: motcua recovery init", "if no office has one: motcua recovery init")},
	{"BackupOld", "office_backup_age_seconds", ">", day, Doubt, 15,
		both("Bản sao lưu cũ hơn một ngày", "its backup is over a day old"),
		both("Kiểm tra nơi giữ bản sao lưu; xem motcua guardian show",
			"check its backup target, which motcua guardian show names")},
	{"BackupFills", "office_backup_room_seconds", "<", BackupFillsDays * day, Doubt, 60,
		both("Nơi giữ bản sao lưu sẽ đầy trong 60 ngày", "its backup is full within 60 days"), BackupRoomRemedy},
	{"StandbyBehind", "office_standby_lag_seconds", ">", minute, Doubt, 15,
		both("Máy dự phòng đã tắt hoặc chậm hơn 1 phút", "its standby is down, or over a minute behind"),
		both("Bật máy dự phòng; chạy motcua doctor ở máy đó", "start the standby; run motcua doctor on it")},
	{"DrillOverdue", "office_drill_age_seconds", ">", 40 * day, Doubt, 60,
		both("Hơn 40 ngày chưa diễn tập khôi phục", "it has held no restore drill for 40 days"),
		doctorAtOffice},
	{"HTTPSLate", "office_https_late", ">", 0, Doubt, 60,
		both("Chưa gia hạn được chứng thư HTTPS", "the certificate of its pages is not being renewed"),
		doctorAtOffice},
	{"DiskLow", "office_disk_free_bytes", "<", 2 << 30, Doubt, 15,
		both("Ổ đĩa còn dưới 2 GiB", "it has under 2 GiB of disk"),
		both("Dọn hoặc thay ổ đĩa", "free or enlarge the disk")},
	{"ClockOff", "office_clock_error_seconds", ">", minute, Doubt, 15,
		both("Đồng hồ lệch hơn 1 phút", "its clock is over a minute off"),
		both("Bật đồng bộ giờ: timedatectl set-ntp true", "have a time service keep it: timedatectl set-ntp true")},
	{"EditionBehind", "office_edition_lag_seconds", ">", 60 * minute, Doubt, 15,
		both("Chưa nhận ấn bản mới nhất", "it lacks the newest edition"),
		doctorAtOffice},
	{"CertificateEnds", "office_certificate_left_seconds", "<", 60 * day, Doubt, 60,
		both("Chứng thư số còn dưới 60 ngày", "a certificate ends within 60 days"),
		both("Xin gia hạn ngay: thủ tục mất vài tuần", "ask its issuer for another: that takes weeks")},
	{"UpdateFailed", "office_update_failed", ">", 0, Doubt, 15,
		both("Không cập nhật được phiên bản mới", "an update has failed"),
		both("Xem motcua release status; motcua node update tại cơ quan cho biết lý do",
			"see motcua release status; motcua node update there says why")},
	{"KeyOld", "office_key_age_seconds", ">", 3 * 365 * day, Doubt, 60,
		both("Khóa của máy đã dùng hơn 3 năm", "its keys are over three years old"),
		both("Chạy motcua key rotate tại cơ quan", "run motcua key rotate there")},
	{"ActedAlone", "office_acted_alone", ">", 0, Doubt, 60,
		both("Có cán bộ làm một mình việc cần hai người", "an officer has done alone what takes two"),
		both("Bổ nhiệm thêm người ký duyệt để xem lại các việc đó", "appoint another signatory, to review them")},
	{"WorkOverdue", "office_dossiers_overdue", ">", 0, Doubt, 60,
		both("Có hồ sơ quá hạn", "it has overdue work"),
		both("Lãnh đạo cơ quan xem trang Điều hành", "its head finds the causes on the page Leading")},
	{"OtherVersion", "office_other_version", ">", 0, Doubt, 60,
		both("Chạy phiên bản khác danh bạ", "it runs another version than the directory"),
		both("Hoàn tất việc nâng cấp", "finish the upgrade")},
}
