package text

// printedForms are the words on a printed form, and where it is offered.
var printedForms = map[string]phrase{
	"formprint.title":     {"Tờ khai", "Application"},
	"formprint.to":        {"Kính gửi: %s", "To: %s"},
	"formprint.no_day":    {"%s, ngày ...... tháng ...... năm .........", "%s, ....../....../........."},
	"formprint.sign":      {"(Ký, ghi rõ họ, chữ đệm, tên)", "(Signature and full name)"},
	"formprint.in_words":  {"Ghi bằng chữ", "In words"},
	"formprint.row":       {"Số thứ tự", "Number"},
	"formprint.name":      {"Họ, chữ đệm, tên người yêu cầu", "Full name of the applicant"},
	"formprint.identity":  {"Số định danh", "Personal number"},
	"formprint.phone":     {"Điện thoại", "Phone"},
	"formprint.address":   {"Địa chỉ", "Address"},
	"formprint.filer":     {"Người nộp thay", "Handed in by"},
	"formprint.procedure": {"Đề nghị giải quyết thủ tục", "Procedure"},
	"formprint.declare": {
		"Tôi cam đoan nội dung khai trên là đúng sự thật và chịu trách nhiệm trước pháp luật về lời khai của mình.",
		"I declare that what I have stated is true, and answer for it before the law.",
	},
	"formprint.procedure_code": {"Thủ tục %s", "Procedure %s"},
	"formprint.dossier":        {"hồ sơ %s, in ngày %s", "dossier %s, printed on %s"},
	"formprint.page":           {"Trang %s/%s", "Page %s/%s"},

	"formprint.blank":      {"Tải mẫu tờ khai để in (PDF)", "Download the blank form (PDF, in Vietnamese)"},
	"formprint.blank_desk": {"Mẫu tờ khai trống", "Blank form"},
	"formprint.filled":     {"Tờ khai đã điền", "Filled-in form"},
	"formprint.draft":      {"In tờ khai đã điền (PDF)", "Print the filled-in form (PDF, in Vietnamese)"},
	"formprint.to_sign":    {"In tờ khai để ký", "Print the form to be signed"},
	"formprint.may_sign":   {"Mẫu này có chỗ ký cho nhiều người: %s.", "Several people may have to sign this form: %s."},
	"formprint.must_sign":  {"Tờ khai này cần nhiều người ký: %s.", "Several people sign this form: %s."},
	"formprint.unofficial": {
		"Mẫu này do hệ thống lập. Nếu thủ tục quy định mẫu riêng, hãy dùng mẫu đó.",
		"This form is the system's own. If the procedure prescribes a form, use that one.",
	},
	"formprint.mend_first": {"Sửa các ô báo lỗi của tờ khai rồi in lại.", "Mend the marked answers, then print again."},
}
