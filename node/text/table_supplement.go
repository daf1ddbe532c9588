package text

// supplement is what passes between an office and an applicant whose dossier misses something.
var supplement = map[string]phrase{
	"state.supplement": {"Cần bổ sung hồ sơ", "More is needed from you"},
	"state.supplement.means": {
		"Hồ sơ còn thiếu hoặc chưa đúng ở một số nội dung. Trong lúc chờ bổ sung, thời hạn giải quyết không tính.",
		"Something is missing or not right yet. The time limit does not run until it has come.",
	},
	"state.supplement.do": {
		"Người nộp xem nội dung cần bổ sung trong “Hồ sơ của tôi” và gửi tại đó, " +
			"hoặc mang giấy tờ đến Bộ phận Một cửa của cơ quan tiếp nhận.",
		"The applicant finds what is needed under “My dossiers” and sends it there, " +
			"or brings it to the desk of the office that has the dossier.",
	},
	"state.resubmitted": {"Đã bổ sung, chờ tiếp nhận", "Completed, waiting to be accepted"},
	"state.resubmitted.means": {"Cơ quan đã nhận nội dung bổ sung và đang kiểm tra lại. " +
		"Thời hạn giải quyết chưa bắt đầu.",
		"The office has what it asked for and checks it again. The time limit has not begun."},
	"state.resubmitted.do": {"Chưa cần làm gì.", "You need not do anything yet."},
	"state.stopped":        {"Đã dừng giải quyết", "Stopped"},
	"state.stopped.means": {
		"Hồ sơ kết thúc mà không có kết quả: do rút hồ sơ, không bổ sung trong thời hạn, " +
			"hoặc vì lý do ghi trong thông báo.",
		"It ended without a result: withdrawn, not completed in time, or for the reason in the notice.",
	},
	"state.stopped.do": {"Nếu vẫn có nhu cầu, ông/bà nộp hồ sơ mới.", "If you still need it, file again."},

	"act.asked":        {"Yêu cầu người nộp bổ sung", "Applicant asked for more"},
	"act.supplemented": {"Nhận bổ sung của người nộp", "Reply of the applicant received"},
	"act.extended":     {"Hẹn lại ngày trả kết quả", "Due date put off"},
	"act.stopped":      {"Dừng giải quyết", "Stopped"},
	"act.sent_back":    {"Trả lại để yêu cầu bổ sung", "Sent back to be completed"},
	"act.noted_back":   {"Nhận lại hồ sơ để yêu cầu bổ sung", "Taken back to ask the applicant for more"},
	"act.cause_1":      {"người nộp rút hồ sơ", "withdrawn by the applicant"},
	"act.cause_2":      {"quá thời hạn bổ sung", "not completed in time"},

	"act.ask": {"Yêu cầu bổ sung", "Ask the applicant for more"},
	"act.ask_text": {
		"Ghi lý do bên cạnh từng nội dung còn thiếu hoặc chưa đúng; " +
			"để trống nội dung đã đạt. Nêu đủ trong một lần: lần sau phải do người ký duyệt yêu cầu.",
		"Write a reason beside each thing that is missing or wrong, and leave the rest empty. " +
			"Ask for everything at one go: a second time takes a signatory.",
	},
	"act.ask_do":    {"Gửi yêu cầu", "Send"},
	"act.send_back": {"Trả lại để yêu cầu bổ sung", "Send back to be completed"},
	"act.send_back_text": {
		"Phần việc được trả về %s; cơ quan đó yêu cầu người nộp bổ sung rồi chuyển lại. " +
			"Ghi lý do bên cạnh từng nội dung còn thiếu hoặc chưa đúng.",
		"The request goes back to %s, which asks the applicant and forwards it again. " +
			"Write a reason beside each thing that is missing or wrong.",
	},
	"act.send_back_do": {"Trả lại", "Send back"},
	"act.complete":     {"Ghi nhận bổ sung tại quầy", "Record what was brought to the desk"},
	"act.complete_text": {
		"Quét hoặc chụp giấy tờ người nộp mang đến. Khi đã đủ, cơ quan giải quyết tiếp hồ sơ.",
		"Scan or photograph what the applicant has brought. The office goes on once all is there.",
	},
	"act.complete_note": {
		"Nếu không cần bổ sung nữa, ghi rõ lý do tại đây và để trống các mục khác. Người nộp có thể đọc.",
		"If it is not needed after all, say why here and leave the rest empty. The applicant may read it.",
	},
	"act.complete_do": {"Ghi nhận", "Record"},
	"act.extend":      {"Hẹn lại ngày trả kết quả", "Put off the due date"},
	"act.extend_text": {
		"Hạn trả hiện tại: %s. Chỉ được hẹn lại một lần; người nộp đọc được lý do và nhận phiếu xin lỗi.",
		"Due now: %s. It can be put off once. The applicant reads the reason and gets a letter of apology.",
	},
	"act.extend_do": {"Hẹn lại", "Put it off"},
	"act.stop":      {"Dừng giải quyết", "Stop the dossier"},
	"act.stop_text": {
		"Hồ sơ kết thúc mà không có kết quả. Chỉ người ký duyệt mới mở lại được.",
		"It ends without a result. Only a signatory can reopen it.",
	},
	"act.stop_do":   {"Dừng giải quyết", "Stop it"},
	"act.until":     {"Hạn cuối để người nộp bổ sung", "Last day for the applicant to reply"},
	"act.new_due":   {"Ngày hẹn trả mới", "New due date"},
	"act.cause":     {"Lý do dừng", "Why it is stopped"},
	"act.why":       {"Lý do", "Reason"},
	"act.why_hint":  {"Người nộp đọc nguyên văn nội dung này.", "The applicant reads these words as they are."},
	"ask.papers":    {"Giấy tờ", "Papers"},
	"ask.answers":   {"Tờ khai", "Form"},
	"ask.others":    {"Giấy tờ khác", "Other papers"},
	"ask.other":     {"Tên giấy tờ", "Name of the paper"},
	"ask.other_why": {"Lý do cần giấy tờ này", "Why it is needed"},
	"ask.has":       {"Đã nộp: %s", "Handed in: %s"},
	"ask.has_not":   {"Chưa nộp", "Not handed in"},
	"ask.stated":    {"Đã khai: %s", "Stated: %s"},
	"ask.wished":    {"%s đề nghị yêu cầu người nộp bổ sung", "%s asks for more from the applicant"},
	"ask.until":     {"Bổ sung trước", "Reply by"},
	"ask.rest":      {"Thời hạn và lời nhắn", "Time and message"},
	"ask.reply":     {"hạn bổ sung", "to reply"},
	"ask.title":     {"Nội dung cần bổ sung", "What is needed"},
	"ask.unseen": {
		"Chưa xem được nội dung cần bổ sung vì không liên lạc được với %s. " +
			"Xem tại cổng nơi đã nộp hồ sơ, thử lại sau, hoặc hỏi Bộ phận Một cửa của cơ quan đó.",
		"What is needed cannot be shown: %s is out of reach. Look at the portal where you filed, try again later, " +
			"or ask at its desk.",
	},
	"ask.begin": {"Bổ sung hồ sơ", "Send what is needed"},
	"ask.sent": {
		"Nội dung bổ sung đã được lưu an toàn và đang gửi đến %s.", "Your reply is safely stored and on its way to %s.",
	},
	"ask.clock": {
		"Thời hạn giải quyết tạm dừng từ %s; khi nhận được bổ sung, hạn trả được tính tiếp.",
		"The time limit stands still since %s and goes on when the reply has come.",
	},
	"reply.title":   {"Bổ sung hồ sơ", "Complete your dossier"},
	"reply.for":     {"Cho hồ sơ %s", "For dossier %s"},
	"reply.check":   {"Kiểm tra và gửi", "Check and send"},
	"reply.do":      {"Gửi bổ sung", "Send"},
	"reply.left":    {"Chưa bổ sung: %s.", "Not supplied yet: %s."},
	"reply.fix":     {"Lý do: %s", "Why: %s"},
	"reply.nothing": {"Chưa có nội dung nào được bổ sung.", "Nothing has been supplied yet."},
	"reply.lost": {
		"Cơ quan không nhận được nội dung ông/bà gửi lúc %s vì hồ sơ đã kết thúc hoặc đã chuyển sang bước khác. " +
			"Nội dung đó vẫn được lưu; liên hệ Bộ phận Một cửa của %s.",
		"What you sent at %s was not taken in, because the dossier had ended or moved on. It is kept; " +
			"contact the desk of %s.",
	},
	"reply.kept": {
		"Yêu cầu rút hồ sơ gửi lúc %s chưa thực hiện được vì hồ sơ đang ở cơ quan khác hoặc đã có quyết định. " +
			"Liên hệ Bộ phận Một cửa.",
		"Your wish of %s to withdraw it could not be met: another office works on it, or it has been decided. " +
			"Contact the desk.",
	},
	"withdraw.title": {"Rút hồ sơ", "Withdraw the dossier"},
	"withdraw.text": {
		"Cơ quan sẽ dừng giải quyết hồ sơ này. Việc rút không thu hồi được; nếu cần, ông/bà phải nộp hồ sơ mới.",
		"The office stops working on it. This cannot be taken back: if you need it after all you have to file again.",
	},
	"withdraw.do": {"Rút hồ sơ", "Withdraw it"},
	"due.paused": {
		"Tạm dừng chờ người nộp bổ sung từ %s đến %s, nên hạn trả chuyển từ %s sang %s.",
		"It stood still for the applicant’s reply from %s to %s, so the due date moved from %s to %s.",
	},
	"due.extended": {
		"Ngày %s, cơ quan hẹn lại hạn trả từ %s sang %s: %s", "On %s the office put the due date off from %s to %s: %s",
	},
	"submission.other": {"Chưa đủ để tiếp nhận?", "Not ready to be accepted?"},
	"papers.added":     {"bổ sung lúc %s", "added %s"},
	"papers.others":    {"Giấy tờ khác", "Other papers"},
	"today.asked":      {"Chờ người nộp bổ sung", "Waiting for the applicant"},
	"notice.ask": {
		"Đã gửi yêu cầu bổ sung. Có thể in phiếu yêu cầu cho người nộp.",
		"The applicant is asked. You can print the letter.",
	},
	"notice.send_back": {
		"Đã trả lại cơ quan tiếp nhận hồ sơ.", "It is on its way back to the office that accepted the dossier.",
	},
	"notice.complete": {"Đã ghi nhận bổ sung.", "It is recorded."},
	"notice.extend": {
		"Đã hẹn lại ngày trả kết quả. In phiếu xin lỗi cho người nộp.",
		"The due date is put off. Print the apology for the applicant.",
	},
	"notice.stop":         {"Đã dừng giải quyết hồ sơ.", "The dossier is stopped."},
	"notice.supplemented": {"Đã gửi nội dung bổ sung.", "Your reply is sent."},
	"notice.withdrawn":    {"Đã gửi yêu cầu rút hồ sơ.", "Your wish to withdraw it is sent."},
	"parcel.reply":        {"Bổ sung của người nộp", "Reply of an applicant"},
	"fault.cause":         {"Chọn lý do dừng.", "Choose why it is stopped."},
	"fault.want_title":    {"Nhập tên giấy tờ.", "Enter the name of the paper."},
}
