package text

// forms are the words around the questions of a procedure's form.
var forms = map[string]phrase{
	"form.source":     {"Căn cứ: %s", "Legal source: %s"},
	"form.signers":    {"Người ký: %s", "Signed by: %s"},
	"form.applicant":  {"người yêu cầu", "the applicant"},
	"form.contents":   {"Các phần của tờ khai", "Parts of this form"},
	"form.when":       {"Chỉ khai khi %s", "Only when %s"},
	"form.and":        {"và", "and"},
	"form.row":        {"Dòng", "Row"},
	"form.add_row":    {"Thêm dòng", "Add a row"},
	"form.drop_row":   {"Bỏ dòng này", "Remove this row"},
	"form.former":     {"Tên cũ hoặc tên khác:", "Former or other name:"},
	"form.candidates": {"Chọn một tên dưới đây, hoặc gõ lại", "Pick one of these, or type again"},
	"form.no_entry":   {"Không tìm thấy tên này. Hãy gõ ít chữ hơn", "No such name. Try fewer words"},
	"form.commune_hint": {
		"Gõ tên xã, phường rồi tên tỉnh. Có thể gõ tên cũ, không cần dấu",
		"Type the commune or ward, then the province. A former name will do"},
	"form.filled": {
		"Một số mục được điền sẵn theo thông tin đã có. Hãy kiểm tra, và sửa nếu chưa đúng.",
		"Some answers are filled in from what is known. Check them, and change what is wrong."},
	"form.keep_filled": {
		"Lưu các mục điền sẵn theo thẻ và thông tin ở trên, kể cả khi không nhập thêm",
		"Keep the answers that come from the card and the details above, even if nothing else is typed"},
}
