package text

// ratings is what applicants think of how they were dealt with.
var ratings = map[string]phrase{
	"rate.title": {"Đánh giá việc giải quyết hồ sơ", "How were you served?"},
	"rate.lead": {
		"Ý kiến của ông/bà giúp cơ quan phục vụ tốt hơn. Có thể gửi lại nếu đổi ý; ý kiến gửi sau cùng được tính.",
		"Your opinion helps the office to serve better. You may send another if you change your mind; the last one counts.",
	},
	"rate.open":    {"Đánh giá việc giải quyết hồ sơ này", "Say how you were served"},
	"rate.grade":   {"Ông/bà có hài lòng không?", "Were you satisfied?"},
	"rate.grade_1": {"Rất hài lòng", "Very satisfied"},
	"rate.grade_2": {"Hài lòng", "Satisfied"},
	"rate.grade_3": {"Không hài lòng", "Not satisfied"},
	"rate.why":     {"Nếu có điều chưa hài lòng", "If something was not right"},
	"rate.late":    {"Trả kết quả chậm", "The result came late"},
	"rate.visits":  {"Phải đi lại nhiều lần", "Too many visits"},
	"rate.papers":  {"Bị yêu cầu giấy tờ ngoài quy định", "Asked for papers that are not listed"},
	"rate.unkind":  {"Thái độ phục vụ chưa tốt", "Treated unkindly"},
	"rate.money":   {"Bị thu tiền ngoài quy định", "Asked for money that is not due"},
	"rate.words":   {"Ý kiến khác", "Anything else"},
	"rate.who_reads": {
		"Chỉ lãnh đạo và quản trị viên của cơ quan đọc được ý kiến này, cùng mã hồ sơ.",
		"Only those who lead or administer the office read this, with the code of the dossier.",
	},
	"rate.do":      {"Gửi đánh giá", "Send"},
	"notice.rated": {"Đã gửi đánh giá. Cảm ơn ông/bà.", "Your opinion was sent. Thank you."},
	"fault.grade":  {"Chọn một mức hài lòng.", "Choose how satisfied you were."},
	"fault.not_ended": {"Hồ sơ này chưa kết thúc. Hãy đánh giá sau khi có kết quả.",
		"This dossier has not ended yet. Please come back once there is a result."},
	"fault.rate_cut": {
		"Chưa gửi được đánh giá vì đường truyền gián đoạn. Nội dung vẫn còn bên dưới; hãy gửi lại sau.",
		"It could not be sent while the line is down. What you wrote is still below; please send it later.",
	},
	"opinions.title":  {"Đánh giá của người dân", "What applicants say"},
	"opinions.none":   {"Không có đánh giá nào trong thời gian này.", "No opinion was given in this period."},
	"opinions.grade":  {"Mức hài lòng", "Satisfied?"},
	"opinions.before": {"Trước khi sửa: %s", "Before it was changed: %s"},
	"opinions.why":    {"Ý kiến", "Opinion"},
}
