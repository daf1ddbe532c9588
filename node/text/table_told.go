package text

// told is what an office writes to applicants by e-mail and SMS, and what its officers read of that. Of each piece of
// news there is the news in a few words, its date if it has one, what it means, and what to do.
var told = map[string]phrase{
	"told.accepted":    {"đã được tiếp nhận", "is accepted"},
	"told.accepted.by": {"hẹn trả kết quả ngày %s", "due on %s"},
	"told.accepted.means": {"Hồ sơ của ông/bà đã được tiếp nhận và đang được giải quyết.",
		"Your dossier is accepted and being worked on."},
	"told.accepted.do": {
		"Ông/bà chưa cần làm gì. Hãy giữ lại mã hồ sơ để tra cứu.",
		"You need not do anything yet. Keep the code, you can track the dossier with it.",
	},

	"told.refused":       {"không được tiếp nhận", "is not accepted"},
	"told.refused.means": {"Hồ sơ của ông/bà không được tiếp nhận.", "Your submission was not accepted."},
	"told.refused.do": {
		"Đăng nhập và xem lý do trong “Hồ sơ của tôi”, hoặc hỏi Bộ phận Một cửa. " +
			"Ông/bà có thể nộp lại khi đã đủ điều kiện.",
		"Sign in and read why under “My dossiers”, or ask at the desk. You may file again when the reason is gone.",
	},

	"told.asked":    {"cần bổ sung", "needs something from you"},
	"told.asked.by": {"chậm nhất ngày %s", "by %s at the latest"},
	"told.asked.means": {"Hồ sơ của ông/bà còn thiếu hoặc chưa đúng ở một số nội dung. " +
		"Trong lúc chờ bổ sung, thời hạn giải quyết không tính. Quá hạn trên, hồ sơ có thể bị dừng giải quyết.",
		"Something in your dossier is missing or not right yet. The time limit does not run until it has come. " +
			"After the date above the dossier may be stopped."},
	"told.asked.do": {
		"Đăng nhập, xem nội dung cần bổ sung và gửi trong “Hồ sơ của tôi”, hoặc mang giấy tờ đến Bộ phận Một cửa.",
		"Sign in, see what is needed and send it under “My dossiers”, or bring it to the desk.",
	},

	"told.completed":    {"đã được bổ sung", "has your reply"},
	"told.completed.by": {"hẹn trả kết quả ngày %s", "result due on %s"},
	"told.completed.means": {"Cơ quan đã nhận nội dung ông/bà bổ sung và tiếp tục giải quyết hồ sơ.",
		"The office has what it asked for and goes on with your dossier."},
	"told.completed.do": {"Ông/bà chưa cần làm gì.", "You need not do anything yet."},

	"told.extended":    {"được hẹn lại ngày trả kết quả", "will take longer"},
	"told.extended.by": {"ngày hẹn mới %s", "now due on %s"},
	"told.extended.means": {"Chúng tôi xin lỗi vì chưa trả được kết quả đúng hẹn.",
		"We are sorry that the result will not be there when it was promised."},
	"told.extended.do": {
		"Ông/bà chưa cần làm gì. Lý do có trong “Hồ sơ của tôi”.",
		"You need not do anything. The reason stands under “My dossiers”.",
	},

	"told.ready":       {"đã có kết quả", "has a result"},
	"told.ready.means": {"Hồ sơ của ông/bà đã có kết quả.", "The result of your dossier is ready."},
	"told.ready.do": {
		"Đăng nhập và tải kết quả trong “Hồ sơ của tôi” nếu có bản điện tử, hoặc đến Bộ phận Một cửa nhận, " +
			"mang theo giấy hẹn và giấy tờ tùy thân.",
		"Sign in and download it under “My dossiers” if it is there, " +
			"or collect it at the desk with the receipt slip and an identity document.",
	},

	"told.returned": {"đã được trả kết quả", "is finished"},
	"told.returned.means": {"Kết quả đã được gửi cho ông/bà qua bưu chính hoặc bằng bản điện tử.",
		"The result was sent to you, by post or electronically."},
	"told.returned.do": {
		"Bản điện tử có trong “Hồ sơ của tôi”. Nếu chưa nhận được kết quả, hãy liên hệ ngay với cơ quan.",
		"An electronic result is under “My dossiers”. If you have not received yours, call the office at once.",
	},

	"told.stopped": {"đã dừng giải quyết", "is stopped"},
	"told.stopped.means": {"Hồ sơ kết thúc mà không có kết quả: do rút hồ sơ, không bổ sung trong thời hạn, " +
		"hoặc vì lý do ghi trong thông báo.",
		"It ended without a result: withdrawn, not completed in time, or for the reason in the notice."},
	"told.stopped.do": {
		"Nếu vẫn có nhu cầu, ông/bà nộp hồ sơ mới. Nếu ông/bà không rút hồ sơ, hãy liên hệ ngay với cơ quan.",
		"If you still need it, file again. If it was withdrawn and not by you, call the office at once.",
	},

	"told.moved": {"đã chuyển cơ quan giải quyết", "is with another office now"},
	"told.moved.means": {"Do sắp xếp lại cơ quan, từ nay hồ sơ của ông/bà do cơ quan gửi thư này giải quyết. " +
		"Mã hồ sơ và hạn trả kết quả không đổi.",
		"Offices were reorganised. The one that writes this now has your dossier. Its code and due date stay."},
	"told.moved.do": {"Ông/bà không cần nộp lại giấy tờ.", "You need not hand in anything again."},

	"told.trial": {"không có thật: đây là thông báo thử", "does not exist: this is a test"},
	"told.trial.means": {"Đây là thông báo thử, không liên quan đến hồ sơ nào.",
		"This is a test and is about no dossier."},
	"told.trial.do": {
		"Nhận được thông báo này nghĩa là cơ quan gửi được thông báo cho người nộp hồ sơ.",
		"If you can read this, the office can write to its applicants.",
	},

	"told.about":  {"Hồ sơ %s %s", "Dossier %s %s"},
	"told.sms_at": {"Xem:", "See:"},
	"told.dear":   {"Kính gửi ông/bà,", "Dear applicant,"},
	"told.code":   {"Mã hồ sơ: %s", "Code: %s"},
	"told.news":   {"Tình trạng: %s", "It %s."},
	"told.see":    {"Tra cứu, đăng nhập: %s", "Track, or sign in: %s"},
	"told.rate":   {"Ông/bà có hài lòng không? Đánh giá tại: %s", "Were you satisfied? Tell us: %s"},
	"told.auto": {
		"Thư được gửi tự động. Cơ quan không bao giờ hỏi mật khẩu hoặc mã xác thực qua thư, tin nhắn hay điện thoại.",
		"This was sent automatically. No office ever asks for a password or code by e-mail, text message or telephone.",
	},
	"told.by_mail": {"thư điện tử", "e-mail"},
	"told.by_sms":  {"tin nhắn SMS", "text message"},
	"told.missed":  {"Không đến được qua %s (%s): hồ sơ %s", "Did not arrive by %s (%s): the dossier %s"},
	"told.title":   {"Thông báo cho người nộp", "News to the applicant"},
	"told.sent":    {"%s, qua %s: hồ sơ %s", "%s, by %s: the dossier %s"},
	"told.waits":   {"Chờ gửi qua %s: hồ sơ %s", "Waits to go by %s: the dossier %s"},
	"told.failed":  {"Chưa báo được cho người nộp", "The applicant was not told"},
	"told.call": {
		"Thư điện tử và tin nhắn SMS không đến được, trong khi người nộp có việc phải làm. " +
			"Mở hồ sơ để xem số điện thoại, gọi cho người nộp.",
		"E-mail and text messages did not arrive, and there is something these applicants have to do. " +
			"Open the dossier for the telephone number and call.",
	},
	"told.bad": {
		"Thông báo qua %s không đến được %s: hồ sơ %s. Máy chủ trả lời %s. Hãy gọi điện cho người nộp.",
		"News by %s did not reach %s: the dossier %s. The server answered %s. Call the applicant.",
	},
	"told.late": {
		"Không gửi được thông báo qua %s trong thời hạn: hồ sơ %s. Hãy gọi điện cho người nộp.",
		"News by %s could not be sent in time: the dossier %s. Call the applicant.",
	},
}
