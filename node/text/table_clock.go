package text

// clocks are the words about a machine whose clock is in doubt.
var clocks = map[string]phrase{
	"clock.none": {
		"Đồng hồ của máy chủ có thể sai: máy đang chỉ %s. Cần xác nhận ngày giờ thì mới tiếp nhận, thu phí và ký được.",
		"The server's clock may be wrong: it shows %s. Nothing can be received, paid or signed until the time is confirmed.",
	},
	"clock.province": {
		"Đồng hồ của máy chủ sai: máy đang chỉ %s. Hồ sơ được ghi theo giờ của tỉnh, hiện là %s. " +
			"Vẫn làm việc bình thường; hãy báo quản trị chỉnh đồng hồ.",
		"The server's clock is wrong: it shows %s. Dossiers are dated by the province's time, which is %s. " +
			"Work as usual, and ask the admin to set the clock.",
	},
	"clock.officer": {
		"Đồng hồ của máy chủ sai: máy đang chỉ %s. Hồ sơ được ghi theo giờ do %s xác nhận, hiện là %s. " +
			"Hãy báo quản trị chỉnh đồng hồ.",
		"The server's clock is wrong: it shows %s. Dossiers are dated by the time that %s has confirmed, which is %s. " +
			"Ask the admin to set the clock.",
	},
	"clock.somebody": {"công chức", "an officer"},
	"clock.title":    {"Xác nhận ngày giờ", "Confirm the date and time"},
	"clock.correct":  {"Sửa ngày giờ", "Correct the time"},
	"clock.cause.before_last_record": {
		"Đồng hồ của máy chủ chỉ %s, sớm hơn lần làm việc gần nhất (%s).",
		"The server's clock shows %s, which is before the office last worked (%s).",
	},
	"clock.cause.far_ahead": {
		"Đồng hồ của máy chủ chỉ %s, cách lần làm việc gần nhất (%s) hơn nửa năm.",
		"The server's clock shows %s, which is over half a year after the office last worked (%s).",
	},
	"clock.cause.jumped": {
		"Đồng hồ của máy chủ đột ngột thay đổi và đang chỉ %s. Trước đó là %s.",
		"The server's clock has jumped, and shows %s. Before that it was %s.",
	},
	"clock.cause.differs": {
		"Đồng hồ của máy chủ chỉ %s, khác với đồng hồ của cơ quan khác. Việc ghi hồ sơ tạm dừng từ %s.",
		"The server's clock shows %s, and another office's shows another time. Nothing has been dated since %s.",
	},
	"clock.lead": {
		"Hiện chưa lấy được giờ của tỉnh. Hãy xem ngày giờ trên điện thoại rồi nhập vào đây.",
		"The province's time cannot be had at present. Look at your phone and enter its date and time.",
	},
	"clock.time":      {"Bây giờ là ngày nào, mấy giờ?", "What is the date and time?"},
	"clock.time_hint": {"Ngày/tháng/năm giờ:phút, từ 0 đến 23 giờ", "Day/month/year hour:minute, on a 24-hour clock"},
	"clock.do":        {"Xác nhận và làm việc tiếp", "Confirm and go on"},
	"clock.help": {
		"Mã hồ sơ, hạn trả, biên lai và chữ ký sẽ theo giờ này. Tên người xác nhận được ghi lại.",
		"Codes, due dates, receipts and signatures will use this time. Your name is recorded with it.",
	},
	"clock.earlier": {
		"Bạn đã nhập %s, sớm hơn lần làm việc gần nhất (%s). Hãy xem lại; nếu đúng, bấm xác nhận lần nữa.",
		"You entered %s, which is before the office last worked (%s). Check it; if it is right, confirm once more.",
	},
	"clock.later": {
		"Bạn đã nhập %s, cách xa lần làm việc gần nhất (%s). Hãy xem lại; nếu đúng, bấm xác nhận lần nữa.",
		"You entered %s, which is long after the office last worked (%s). Check it; if it is right, confirm once more.",
	},
	"clock.fault.time": {
		"Nhập cả ngày và giờ, theo dạng ngày/tháng/năm giờ:phút",
		"Enter both date and time, as day/month/year hour:minute",
	},
	"clock.fault.early": {
		"Thời điểm này có trước ngày máy chủ được đưa vào sử dụng. Kiểm tra lại ngày, tháng, năm",
		"That is before this server was put to use. Check the day, month and year",
	},
	"clock.stopped": {"Đồng hồ của cơ quan đang được kiểm tra", "The office's clock is being checked"},
	"clock.stopped_what": {
		"Lúc này chưa ghi được đúng ngày giờ, nên yêu cầu của bạn chưa được thực hiện.",
		"Your request cannot be dated at present, so it was not carried out.",
	},
	"clock.stopped_portal": {
		"Bản nháp đã lưu vẫn còn nguyên. Hãy thử lại sau, hoặc gọi cho cơ quan.",
		"A draft that you saved is kept. Try again later, or call the office.",
	},
	"clock.stopped_desk": {"Hãy xác nhận ngày giờ rồi làm lại.", "Confirm the time, then do it again."},
}
