package text

// draftFields has the words of the fields of a draft.
var draftFields = map[string]phrase{
	"draft_field.section": {"Nội dung văn bản", "What the document says"},
	"draft_field.open": {
		"Chưa trình ký được khi còn trường trống hoặc sai: %s.",
		"It cannot be proposed while these fields are empty or wrong: %s.",
	},
	"draft_field.taken":     {"Lấy từ hồ sơ.", "Taken from the dossier."},
	"draft_field.differs":   {"Hồ sơ ghi: %s.", "The dossier says: %s."},
	"draft_field.departure": {"%s (hồ sơ ghi: %s)", "%s (the dossier says: %s)"},
	"draft_field.more": {
		"Chọn rồi bấm Lưu và xem: có thể có thêm trường cần nhập.",
		"Choose, then save: more fields may be asked.",
	},
	"draft_field.content": {"Nội dung thêm", "Further text"},
	"draft_field.content_how": {
		"In sau các trường ở trên. Mỗi dòng là một đoạn.",
		"It is printed after the fields above. Each line is a paragraph.",
	},
	"draft_field.whole_text": {
		"Nội dung này thay cho mẫu của thủ tục. Để dùng mẫu, xóa hết nội dung rồi lưu.",
		"This text takes the place of the procedure's template. To use that, delete the text and save.",
	},
	"draft_field.in_text": {
		"Nội dung còn trường chưa điền: %s. Hãy điền đủ rồi ký lại.",
		"The text has unfilled fields: %s. Fill them in and sign again.",
	},
	"draft_field.in_file": {
		"Tệp còn trường chưa điền: %s. Hãy điền đủ rồi tải lên lại.",
		"The file has unfilled fields: %s. Fill them in and upload it again.",
	},
	"draft_field.how.date":   {"Ngày/tháng/năm.", "Day/month/year."},
	"draft_field.how.past":   {"Ngày/tháng/năm.", "Day/month/year."},
	"draft_field.how.month":  {"Tháng/năm.", "Month/year."},
	"draft_field.how.money":  {"Đồng. Hệ thống ghi thêm bằng chữ.", "In đồng. The words are added."},
	"draft_field.how.number": {"Dấu phẩy ngăn phần thập phân.", "With a decimal comma."},
	"draft_field.how.bases": {
		"Mỗi dòng một văn bản: loại, số, ngày, cơ quan ban hành, trích yếu.",
		"One law on each line: kind, number, day, issuer and subject.",
	},
	"draft_field.fault.empty":  {"Chưa điền: %s", "Not filled in: %s"},
	"draft_field.fault.choice": {"%s: chọn một mục trong danh sách", "%s: choose one from the list"},
	"draft_field.fault.date":   {"%s: nhập ngày có thật, ví dụ 27/07/2026", "%s: enter a real day, such as 27/07/2026"},
	"draft_field.fault.past": {
		"%s: nhập ngày có thật và không sau hôm nay, ví dụ 27/07/1968 hoặc 1968",
		"%s: enter a real day that is not after today, such as 27/07/1968 or 1968",
	},
	"draft_field.fault.early": {"%s: ngày này trước ngày bắt đầu", "%s: this day is before the first day"},
	"draft_field.fault.month": {"%s: nhập tháng và năm, ví dụ 07/2026", "%s: enter month and year, such as 07/2026"},
	"draft_field.fault.number": {
		"%s: chỉ nhập số, dùng dấu phẩy thập phân, ví dụ 85,5",
		"%s: enter a number alone, with a decimal comma, such as 85,5",
	},
	"draft_field.fault.money": {
		"%s: nhập số đồng lớn hơn 0, ví dụ 1.250.000",
		"%s: enter whole đồng above 0, such as 1,250,000",
	},
	"draft_field.fault.bases": {
		"%s: ghi đủ loại, số, ngày, cơ quan ban hành và trích yếu của từng văn bản, hoặc xóa dòng không cần",
		"%s: give kind, number, day, issuer and subject of each law, or delete its line",
	},
	"draft_field.too_long": {"Các trường quá dài. Hãy rút ngắn.", "The fields are too long. Shorten them."},
}
