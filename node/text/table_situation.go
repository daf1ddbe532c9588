package text

// situations are what stands in somebody's way, beside the pages of table_desk.go that say so.
var situations = map[string]phrase{
	"problem.dossier": {"Mở lại hồ sơ", "Open the dossier again"},
	"problem.absent.filing": {"Bản nháp vẫn được giữ. Nộp hồ sơ giấy tại Bộ phận Một cửa của cơ quan đó, " +
		"hoặc hỏi cơ quan tại đây.",
		"Your draft is kept. File on paper at the one-stop desk of that office, or ask the office here."},
	"act.absent": {
		"%s chưa có máy chủ trong hệ thống nên chưa chuyển được. Hồ sơ vẫn ở đây; chuyển bằng giấy hoặc hỏi tỉnh.",
		"%s has no server in this system yet, so it cannot be forwarded. The dossier stays here; " +
			"forward it on paper or ask the province.",
	},
	"fault.other_door": {
		"Tài khoản này là tài khoản cán bộ, công chức. Đăng nhập tại trang xử lý hồ sơ của cơ quan",
		"This is an officer’s account. Sign in at the officers’ desk",
	},
	"fault.citizen_door": {
		"Tài khoản này là tài khoản của người dân, doanh nghiệp. Đăng nhập tại cổng dành cho người dân",
		"This is a citizen’s or business account. Sign in at the citizens’ portal",
	},
	"outbox.no_directory": {"Không liên lạc được danh bạ tỉnh", "The directory of the province is out of reach"},
	"fresh.revoked":       {"Máy chủ này không còn được tỉnh công nhận.", "The province no longer trusts this server."},
	"fresh.not_sent": {
		"Hồ sơ nộp hoặc xử lý tại đây không gửi đi được; hãy báo ngay cho bộ phận công nghệ thông tin của tỉnh.",
		"What is filed or done here cannot be sent; tell the province’s IT at once.",
	},
	"outbox.take": {"Nhận từ USB", "Take in from a USB stick"},
	"outbox.take_text": {
		"Khi cơ quan khác giao USB, chọn tệp có tên kết thúc bằng .bundle. Nhận hai lần cùng một tệp cũng không sao.",
		"When another office brings a stick, choose the file whose name ends in .bundle. " +
			"Taking the same file in twice does no harm.",
	},
	"outbox.take_file": {"Tệp trên USB", "File on the stick"},
	"outbox.take_do":   {"Nhận tệp này", "Take it in"},
	"fault.stick_not": {
		"Đây không phải tệp do cơ quan khác lưu ra USB. Chọn tệp có tên kết thúc bằng .bundle",
		"This is not a file that an office saved to a stick. Choose the one whose name ends in .bundle",
	},
	"fault.stick_foreign": {
		"Trong tệp không có gì gửi cho cơ quan này. Giao USB cho đúng nơi nhận",
		"Nothing in the file is for this office. Take the stick to its recipient",
	},
	"fault.stick_damaged": {
		"Tệp bị hỏng hoặc chưa chép xong. Phần còn nguyên đã được nhận; xin nơi gửi lưu lại tệp",
		"The file is damaged or was not copied to the end. What was whole has been taken in; " +
			"ask the sender to save it again",
	},
	"fault.stick_newer": {
		"Nơi gửi dùng phiên bản mới hơn. Báo bộ phận công nghệ thông tin của tỉnh cập nhật máy chủ này",
		"The sender has a newer version. Ask the IT office of the province to upgrade this server",
	},
	"fault.stick_part": {
		"Một phần trong tệp chưa nhận được. Thử lại sau; nếu vẫn vậy, báo bộ phận công nghệ thông tin của tỉnh",
		"A part of the file could not be taken in. Try again later; if it stays so, tell the IT office of the province",
	},
	"fresh.no_directory": {"không liên lạc được danh bạ tỉnh", "the directory of the province is out of reach"},
}
