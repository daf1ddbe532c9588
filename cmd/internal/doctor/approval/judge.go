package approval

import (
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/server"
)

// facts are what is known of one office.
type facts struct {
	*server.Status
	rules directory.SecurityRules
	disk  Disk
	now   time.Time
}

// result is how a control stands at one office, and what is left to the province.
type result struct {
	state      State
	here, left directory.Text
}

const policyCommand = "motcua account factor policy"

var (
	nothing   directory.Text
	suggested = directory.RecommendedRules()
)

// short notes a way in which a control falls short.
func (r *result) short(here, left directory.Text) {
	r.state = Partly
	r.here = both(r.here, here)
	r.left = both(r.left, left)
}

func both(a, b directory.Text) directory.Text {
	if a == nothing || b == nothing {
		return say("%s%s", "%s%s", a, b)
	}
	return say("%s; %s", "%s; %s", a, b)
}

// metUnless is met unless one of the doctor's checks finds a problem.
func (f facts) metUnless(here directory.Text, checks ...string) result {
	r := result{state: Met, here: here}
	for _, en := range doctor.Node(*f.Status, f.now) {
		if vi := en.In("vi"); en.Grade != health.Fine && slices.Contains(checks, en.Check) {
			r.short(directory.Text{EN: en.Words, VI: vi.Words}, directory.Text{EN: en.Do, VI: vi.Do})
		}
	}
	return r
}

func encryption(f facts) result {
	r := f.metUnless(say("records and transfers are encrypted", "hồ sơ và gói chuyển được mã hóa"), "https")
	switch f.disk {
	case Encrypted:
		r.here = both(r.here, say("the disk is encrypted", "ổ đĩa được mã hóa"))
	case Plain:
		r.short(say("the disk with the keys is not encrypted by this machine", "máy này không mã hóa ổ đĩa chứa khóa"),
			say("encrypt the disk", "mã hóa ổ đĩa"))
	default:
		r.short(say("the disk with the keys could not be checked", "không kiểm tra được ổ đĩa chứa khóa"),
			say("confirm that the disk is encrypted", "xác nhận ổ đĩa đã mã hóa"))
	}

	if !strings.HasPrefix(f.Portal, "https://") {
		r.short(say("the pages use plain HTTP", "các trang dùng HTTP không mã hóa"), say("set up HTTPS", "bật HTTPS"))
	}
	if f.Protection.PlainPhones {
		r.short(say("phones send scans by plain HTTP", "điện thoại gửi bản chụp qua HTTP"),
			say("do without --phones", "bỏ --phones"))
	}
	return r
}

func integrity(f facts) result {
	return f.metUnless(say("dossiers are signed hash chains", "hồ sơ là chuỗi băm có chữ ký"),
		"stored data", "read through")
}

func signatures(f facts) result {
	return f.metUnless(say("the office signs each event and transfer", "cơ quan ký từng sự kiện và gói chuyển"), "keys")
}

// byPolicy judges rules of the security policy: whether any is set, and whether all are as strict as suggested.
func byPolicy(set, strict bool, here directory.Text) result {
	left := say("%s --recommended", "%s --recommended", policyCommand)
	switch {
	case !set:
		return result{Lacking, say("the security policy has no such rule", "chính sách an ninh chưa quy định"), left}
	case !strict:
		return result{Partly, both(here, say("that is weaker than suggested", "yếu hơn mức gợi ý")), left}
	}
	return result{Met, here, nothing}
}

// within tells whether a limit is set, and at most another.
func within(limit, most int) bool { return limit > 0 && limit <= most }

// limit words a number of which 0 means none.
func limit(n int) directory.Text {
	if n == 0 {
		return say("no limit", "không giới hạn")
	}
	return say("%d", "%d", n)
}

func idleLock(f facts) result {
	staff, admins := f.rules.IdleMinutes, min(f.rules.IdleMinutes, f.rules.AdminIdleMinutes)
	strict := staff <= suggested.IdleMinutes && admins <= suggested.AdminIdleMinutes
	return byPolicy(true, strict, say("idle minutes at the desk: %d, for admins %d",
		"số phút chờ của công chức: %d, của quản trị viên: %d", staff, admins))
}

func passwords(f facts) result {
	length, days, history := f.rules.PasswordLength, f.rules.PasswordDays, f.rules.PasswordHistory
	strict := length >= suggested.PasswordLength && within(days, suggested.PasswordDays) &&
		history >= suggested.PasswordHistory
	return byPolicy(length+days+history > 0, strict, say(
		"the policy's least length for staff: %s; for admins, age in days: %s, former passwords barred: %d",
		"độ dài tối thiểu cho công chức: %s; với quản trị viên, số ngày dùng: %s, số mật khẩu cũ bị cấm: %d",
		limit(length), limit(days), history))
}

func dormancy(f facts) result {
	days := f.rules.DormantDays
	return byPolicy(true, days <= suggested.DormantDays,
		say("staff accounts, after %d days", "tài khoản công chức, sau %d ngày", days))
}

func privilege(f facts) result {
	r := result{Met, say("rights follow roles", "quyền được cấp theo vai trò"), nothing}
	if n := f.Protection.SigningAdmins; n > 0 {
		r.short(say("admins who are also signatories: %d", "số quản trị viên kiêm người ký duyệt: %d", n),
			say("give these roles to different people", "giao hai vai trò cho hai người"))
	}
	if days := f.rules.OfflineDays; days > suggested.OfflineDays {
		r.short(say("an offline office trusts its staff for %d days", "cơ quan mất kết nối vẫn tin tài khoản %d ngày", days),
			say("%s --offline-days %d", "%s --offline-days %d", policyCommand, suggested.OfflineDays))
	}
	return r
}

func secondFactor(f facts) result {
	needs := func(role directory.Role) bool {
		return slices.ContainsFunc(f.Protection.Policy.Needs, func(n directory.FactorNeed) bool {
			return n.Role == role && n.From <= directory.DateOf(f.now)
		})
	}
	left := say("require it: %s --help", "bắt buộc áp dụng: %s --help", policyCommand)

	switch {
	case !needs(directory.Admin):
		return result{Lacking, say("admins need none today", "hiện chưa bắt buộc với quản trị viên"), left}
	case needs(directory.Signatory) && needs(directory.Specialist) && needs(directory.DeskOfficer):
		return result{Met, say("all staff need one", "bắt buộc với mọi công chức"), nothing}
	case f.hasNetworks():
		return result{Met, say("admins need one, and the desk has a list of networks",
			"bắt buộc với quản trị viên; trang làm việc có giới hạn mạng"), nothing}
	}
	return result{Partly, say("admins need one, but some staff can sign in from anywhere without",
		"bắt buộc với quản trị viên, nhưng chưa bắt buộc với mọi công chức truy cập từ xa"), left}
}

func (f facts) hasNetworks() bool { return len(f.rules.NetworksOf(directory.OfficeCode(f.Office))) > 0 }

func administration(f facts) result {
	if f.hasNetworks() {
		return result{Partly, say("the desk has a list of networks, but shares the portal's port",
			"trang làm việc có giới hạn mạng, nhưng chung cổng với trang công khai"),
			say("have the list approved in place of a port", "đề nghị chấp nhận giới hạn mạng thay cho cổng riêng")}
	}
	return result{Lacking, say("the desk shares the portal's port, and opens from every address",
		"trang làm việc chung cổng với trang công khai, và mở được từ mọi địa chỉ"),
		say("%s --networks …", "%s --networks …", policyCommand)}
}

func malware(f facts) result {
	if f.Protection.Scanner == nil {
		return result{Lacking, say("no scanner is set", "chưa bật quét mã độc"),
			say("install ClamAV, and set MOTCUA_CLAMD", "cài ClamAV và đặt MOTCUA_CLAMD")}
	}
	return f.metUnless(say("files go to ClamAV", "tệp được gửi cho ClamAV quét"), "malware")
}

func backups(f facts) result {
	r := f.metUnless(say("backups are encrypted", "bản sao lưu được mã hóa"), "backup", "restore drill")
	if len(f.Drills.Reports) == 0 {
		r.short(say("no restore was tested yet", "chưa thử khôi phục"),
			say("motcua restore --verify", "motcua restore --verify"))
	}
	if f.Backup.Until.IsZero() {
		r.state = Lacking
	}
	return r
}

// copies is never met, because a node cannot tell on which medium or at which site a copy is.
func copies(f facts) result {
	r := result{Lacking, say("the data", "dữ liệu gốc"), say("keep and document three copies, one in another building",
		"duy trì và kê khai ba bản, một bản ở tòa nhà khác")}
	if !f.Backup.Until.IsZero() {
		r.short(say("a backup at %s", "bản sao lưu tại %s", f.Backup.Guardian), nothing)
	}
	if f.Standby != nil && !f.Standby.Until.IsZero() {
		r.short(say("a standby machine", "máy dự phòng"), nothing)
	}
	return r
}
