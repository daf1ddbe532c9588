package approval

import "motcua/directory"

// control is one demand of the standard, in our own words. Scripts match its id.
type control struct {
	id, clause string
	judge      func(facts) result
	asks       directory.Text
}

var controls = []control{
	{"encryption", "5.4.2.4", encryption,
		say("Sensitive data are encrypted on disk and on the network", "Mã hóa dữ liệu nhạy cảm khi lưu và khi truyền")},
	{"integrity", "5.4.2.5", integrity,
		say("A change to important data can be detected", "Phát hiện được dữ liệu quan trọng bị sửa")},
	{"signatures", "5.4.2.8", signatures,
		say("Important data travel signed", "Ký dữ liệu quan trọng khi trao đổi")},
	{"idle_lock", "5.5.2.2", idleLock,
		say("An unused session locks", "Khóa phiên làm việc không sử dụng")},
	{"lockout", "5.5.2.2", always(Partly,
		say("after 5 wrong tries, waits grow to 15 minutes (suggested: a lock of 12 hours)",
			"sau 5 lần sai, thời gian chờ tăng dần đến 15 phút (gợi ý: khóa 12 giờ)"),
		say("give the reason: a long lock would let a stranger close a counter",
			"nêu lý do: nếu khóa lâu, người lạ có thể làm quầy ngừng việc")),
		say("Wrong passwords lock an account", "Khóa tài khoản khi nhập sai mật khẩu")},
	{"first_password", "5.6.2.2", always(BuiltIn,
		say("staff must replace the password that they were given", "công chức phải đổi mật khẩu được cấp"), nothing),
		say("The first password is replaced", "Đổi mật khẩu ban đầu")},
	{"passwords", "5.6.2.2", passwords,
		say("Passwords are long, and expire", "Quy định độ dài và thời hạn mật khẩu")},
	{"accounts", "5.6.2.3", always(BuiltIn,
		say("the directory keeps all accounts", "danh bạ của tỉnh quản lý mọi tài khoản"),
		say("forbid shared accounts", "cấm dùng chung tài khoản")),
		say("Accounts are personal, and managed in one place", "Quản lý tập trung, mỗi người một tài khoản")},
	{"dormancy", "5.6.2.3", dormancy,
		say("Unused accounts are disabled", "Vô hiệu hóa tài khoản lâu không dùng")},
	{"privilege", "5.6.2.4", privilege,
		say("Staff have only the rights they need, and duties are split", "Cấp quyền tối thiểu, tách biệt nhiệm vụ")},
	{"second_factor", "5.6.2.4", secondFactor,
		say("Admins and remote staff use a second factor", "Xác thực hai lớp khi quản trị và khi truy cập từ Internet")},
	{"logs", "5.8.2.1", always(Partly,
		say("the log has security events with time, account and source; the doctor cannot see a collector",
			"nhật ký ghi sự kiện an ninh kèm giờ, tài khoản và nguồn; lệnh này không kiểm tra được nơi thu thập"),
		say("collect the logs of all machines, and keep them", "thu thập và lưu nhật ký của mọi máy")),
		say("Access is logged, and kept centrally for 3 months", "Ghi nhật ký truy cập, lưu tập trung 3 tháng")},
	{"malware", "5.10.1", malware,
		say("Incoming files are scanned for malware", "Quét mã độc trong tệp nhận vào")},
	{"backups", "5.11.2.2", backups,
		say("Encrypted backups run by themselves, and are tested", "Sao lưu tự động, có mã hóa, có thử khôi phục")},
	{"copies", "5.11.2.3", copies,
		say("Data exist three times, on two media and at two sites", "Ba bản dữ liệu, hai loại thiết bị, hai địa điểm")},
	{"administration", "5.13.2.3, 5.12.2.5", administration,
		say("Administration has its own port, for listed addresses", "Cổng quản trị riêng, giới hạn địa chỉ truy cập")},
	{"reports", "5.17.2.2", always(BuiltIn,
		say("the project takes reports: .github/SECURITY.md", "dự án nhận báo cáo theo .github/SECURITY.md"),
		say("publish your own contact for them", "công bố đầu mối tiếp nhận của tỉnh")),
		say("Vulnerabilities can be reported", "Có kênh báo cáo lỗ hổng")},
	{"testing", "5.17.2.4, 5.18", always(Partly,
		say("the project runs tests and govulncheck; nobody independent has audited it",
			"dự án có kiểm thử và chạy govulncheck; chưa có đánh giá độc lập"),
		say("order a code review and a penetration test", "thuê đánh giá mã nguồn và kiểm thử xâm nhập")),
		say("Code, libraries and the running system are tested", "Kiểm thử mã nguồn, thư viện và hệ thống")},
}

// always judges a control that no setting changes.
func always(state State, here, left directory.Text) func(facts) result {
	return func(facts) result { return result{state, here, left} }
}
