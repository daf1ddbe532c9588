package text

// inputs are the words about what people type: identities, contacts and lengths.
var inputs = map[string]phrase{
	"identity.passport": {"%s (hộ chiếu %s)", "%s (passport, %s)"},
	"register.identity": {
		"Số định danh cá nhân, mã số thuế hoặc số hộ chiếu",
		"Personal identification number, tax code or passport number"},
	"register.identity_hint": {
		"12 chữ số trên thẻ căn cước; doanh nghiệp nhập mã số thuế; người không có số định danh nhập số hộ chiếu",
		"12 digits on the Vietnamese identity card; businesses give the tax code; others give the passport number"},
	"register.country":      {"Nước cấp hộ chiếu", "Country that issued the passport"},
	"register.country_hint": {"Chỉ chọn khi nhập số hộ chiếu", "Only if you gave a passport number"},
	"register.phone_hint": {
		"Bốn số cuối dùng để tra cứu hồ sơ. Số nước ngoài bắt đầu bằng + và mã nước, và không nhận tin nhắn báo",
		"Its last four digits let you track a dossier. A foreign number begins with + and gets no text messages"},

	"fault.identity": {
		"Nhập số định danh gồm 12 chữ số hoặc mã số thuế hợp lệ. Nếu đây là số hộ chiếu, chọn nước cấp hộ chiếu",
		"Enter the 12-digit number or a valid tax code. For a passport number, select the country that issued it"},
	"fault.country": {"Chọn nước cấp hộ chiếu trong danh sách", "Select the country of the passport from the list"},
	"fault.passport": {
		"Nhập số hộ chiếu gồm 5 đến 14 chữ cái không dấu và chữ số",
		"Enter a passport number of 5 to 14 Latin letters and digits"},
	"fault.abroad_later": {
		"Hệ thống của tỉnh đang nâng cấp, chưa nhận hộ chiếu và số điện thoại nước ngoài. Xin thử lại sau",
		"Passports and foreign telephone numbers are taken once the province has finished an upgrade. Try again later"},
	"fault.phone": {
		"Nhập số điện thoại gồm 10 hoặc 11 chữ số, bắt đầu bằng 0; số nước ngoài bắt đầu bằng + và mã nước",
		"Enter a telephone number of 10 or 11 digits that begins with 0, or a foreign one with + and the country code"},
	"fault.email_letters": {
		"Địa chỉ thư điện tử có chữ có dấu sẽ không nhận được thư. Tắt bộ gõ tiếng Việt rồi nhập lại",
		"Mail cannot reach an address with accented letters. Turn off the Vietnamese keyboard and enter it again"},
	"fault.too_long": {
		"“%[2]s” quá dài. Bớt đi ít nhất %[1]s ký tự",
		"“%[2]s” is too long. Remove %[1]s character|“%[2]s” is too long. Remove at least %[1]s characters"},

	"date.year_alone": {
		"Không rõ ngày thì nhập tháng/năm, ví dụ 03/1950; không rõ cả tháng thì chỉ nhập năm",
		"If the day is not known, give month/year, as in 03/1950, or the year alone",
	},
	"search.words": {"Nội dung tìm kiếm", "Search"},
}
