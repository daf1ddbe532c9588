package text

// desk is what officers see.
var desk = map[string]phrase{
	"today.title":    {"Hôm nay", "Today"},
	"today.new":      {"Mới nộp, chờ tiếp nhận", "New submissions"},
	"today.requests": {"Cơ quan khác chuyển đến", "Arrived from other offices"},
	"today.work":     {"Đang giải quyết", "In progress"},
	"today.overdue":  {"Trễ hạn", "Overdue"},
	"today.waiting":  {"Chờ cơ quan khác", "Waiting for another office"},
	"today.return":   {"Chờ trả kết quả", "To return"},
	"today.sync":     {"Chưa gửi được", "Not delivered yet"},
	"today.all":      {"Xem tất cả (%s)", "See all (%s)"},

	"list.views": {"Danh sách", "Lists"},
	"list.taken": {"Tiếp nhận bàn giao", "Taken over"},
	"list.all":   {"Tất cả", "All"},
	"list.find": {
		"Mã hồ sơ, họ tên, số điện thoại, số định danh hoặc thủ tục",
		"Code, name, phone, identity number or procedure",
	},
	"list.total": {"%s hồ sơ", "%s dossier|%s dossiers"},
	"list.over": {
		"Hơn %s hồ sơ. Gõ thêm chữ để tìm hẹp hơn.", "Over %s dossiers. Type more words to narrow the search.",
	},
	"list.born":       {"sinh năm %s", "born %s"},
	"list.none":       {"Không có hồ sơ nào trong danh sách này.", "This list is empty."},
	"list.none_found": {"Không tìm thấy hồ sơ phù hợp.", "No dossier matches."},
	"col.code":        {"Mã", "Code"},
	"col.applicant":   {"Người nộp", "Applicant"},
	"col.procedure":   {"Thủ tục", "Procedure"},
	"col.state":       {"Tình trạng", "State"},
	"col.due":         {"Hạn trả", "Due"},
	"col.to":          {"Gửi đến", "To"},
	"col.what":        {"Nội dung", "What"},
	"col.since":       {"Chờ từ", "Since"},
	"col.done":        {"Đã chuyển", "Sent"},

	"submission.due":   {"Nếu tiếp nhận ngay, hạn trả là", "If accepted now it is due"},
	"submission.from":  {"nộp tại %s lúc %s", "handed in at %s, %s"},
	"submission.short": {"Thiếu giấy tờ bắt buộc: %s.", "A required paper is missing: %s."},

	"acts.title":        {"Việc cần làm", "What can be done"},
	"acts.none":         {"Không còn việc gì cần làm với hồ sơ này.", "Nothing more can be done on this dossier."},
	"act.accept":        {"Tiếp nhận", "Accept"},
	"act.accept_do":     {"Tiếp nhận và cấp mã hồ sơ", "Accept and give a code"},
	"act.refuse":        {"Từ chối tiếp nhận", "Refuse"},
	"act.refuse_open":   {"Hồ sơ chưa đủ điều kiện", "It does not meet the conditions"},
	"act.refuse_do":     {"Từ chối, gửi lý do", "Refuse and send the reason"},
	"act.refuse_reason": {"Lý do, nêu rõ căn cứ và cách hoàn thiện", "Reason: the legal ground, and how to mend it"},
	"act.refuse_hint":   {"Người nộp đọc nguyên văn nội dung này.", "The applicant reads these words as they are."},
	"act.step":          {"Hoàn thành bước", "Complete the step"},
	"act.step_do":       {"Ghi nhận hoàn thành", "Record as done"},
	"act.forward":       {"Chuyển đến cơ quan khác", "Forward to the other office"},
	"act.forward_text": {
		"Bước tiếp theo thuộc %s. Bản sao hồ sơ và giấy tờ được ký số, mã hóa rồi gửi đi; " +
			"nếu mất mạng, gói chuyển chờ trong hộp gửi.",
		"The next step belongs to %s. The dossier and its papers are sealed, signed and sent; " +
			"if the line is down they wait in the outbox.",
	},
	"act.forward_do": {"Chuyển hồ sơ", "Forward"},
	"act.receive":    {"Nhận yêu cầu", "Take in hand"},
	"act.receive_text": {
		"Cơ quan gửi sẽ được báo là hồ sơ đã có người nhận xử lý.",
		"The sending office is told that the request is in hand.",
	},
	"act.receive_do":  {"Nhận xử lý", "Take in hand"},
	"act.decide":      {"Quyết định", "Decide"},
	"act.decide_do":   {"Ký và ghi nhận", "Sign and record"},
	"act.report":      {"Báo kết quả về", "Report back"},
	"act.report_text": {"Gửi toàn bộ quá trình xử lý và kết quả về %s.", "Sends the chain and the result back to %s."},
	"act.report_do":   {"Gửi kết quả", "Report back"},
	"act.return":      {"Trả kết quả", "Return the result"},
	"act.return_text": {
		"Đối chiếu giấy tờ tùy thân của người nhận trước khi trao.",
		"Check the identity of the person before handing it over.",
	},
	"act.return_do":   {"Ghi nhận đã trả", "Record as returned"},
	"act.note":        {"Ghi chú", "Note"},
	"act.note_hint":   {"Cơ quan khác và người nộp có thể đọc.", "Other offices and the applicant may read it."},
	"act.outcome":     {"Quyết định", "Decision"},
	"act.reason":      {"Lý do", "Reason"},
	"act.reason_hint": {"Chỉ bắt buộc khi không chấp thuận.", "Required only for a rejection."},
	"act.file":        {"Tệp kết quả", "Result file"},
	"act.file_hint": {
		"PDF, JPEG, PNG hoặc DOCX; bắt buộc khi phê duyệt ở bước cuối.",
		"PDF, JPEG, PNG or DOCX; required when the last decision approves.",
	},
	"act.method":        {"Hình thức trả", "How it is returned"},
	"method.desk":       {"Tại Bộ phận Một cửa", "At the desk"},
	"method.post":       {"Qua bưu chính", "By post"},
	"method.electronic": {"Bản điện tử", "Electronically"},

	"case.parts":   {"Các phần của hồ sơ", "Parts of the dossier"},
	"case.form":    {"Tờ khai", "Form"},
	"case.history": {"Nhật ký", "History"},
	"case.chain": {
		"Mỗi dòng là một sự kiện đã ký số, nối thành chuỗi %s.", "Each line is a signed event, linked in the chain %s.",
	},
	"case.pending":      {"Đang chờ gửi", "Not acknowledged yet"},
	"case.pending_line": {"%s – gửi lúc %s", "%s – sent %s"},
	"case.behalf":       {"%s, ký thay %s", "%s, on behalf of %s"},
	"case.decision":     {"theo %s", "under %s"},
	"case.fork":         {"Chuỗi sự kiện bị mâu thuẫn", "The chain contradicts itself"},
	"case.fork_text": {
		"Đã nhận được sự kiện khác với sự kiện đã lưu ở cùng vị trí. Cả hai được giữ làm bằng chứng; " +
			"báo ngay cho người quản trị hệ thống của tỉnh.",
		"An event arrived that differs from the one kept at the same place. Both are kept as evidence; " +
			"tell the province’s administrators at once.",
	},
	"case.ended_at": {
		"Hồ sơ đã kết thúc tại %s. Cơ quan này tiếp nhận bàn giao để lưu giữ, tra cứu và cấp lại kết quả.",
		"The dossier ended at %s. This office has taken it over to keep it, and gives out what is in it.",
	},
	"case.print": {"In", "Print"},

	"outbox.title": {"Hộp gửi và kết nối", "Outbox and connection"},
	"outbox.lead": {
		"Những gì đã gửi từ cơ quan này mà nơi nhận chưa xác nhận.", "What was sent from here and is not acknowledged yet.",
	},
	"outbox.line":       {"Đường truyền", "Line"},
	"outbox.up":         {"Thông suốt", "Up"},
	"outbox.down":       {"Gián đoạn", "Down"},
	"outbox.edition":    {"Ấn bản danh mục", "Edition of the catalogue"},
	"outbox.edition_at": {"nhận lúc %s", "received %s"},
	"outbox.peers":      {"Máy chủ liên lạc được", "Servers in reach"},
	"outbox.reached":    {"%d trên %d", "%d of %d"},
	"outbox.waiting":    {"Chờ nơi nhận xác nhận", "Waiting to be acknowledged"},
	"outbox.done":       {"%s trên %s", "%s of %s"},
	"outbox.tried":      {"Đã gửi %s lần, lần cuối %s", "Attempts: %s, the last %s"},
	"outbox.next":       {"Tự gửi lại lúc %s", "Next attempt at %s"},
	"outbox.sending":    {"Đang gửi", "Being sent now"},
	"outbox.no_line":    {"Chờ có đường truyền rồi gửi", "Waits for the line"},
	"outbox.closed":     {"Gói dung lượng lớn, chờ đến giờ gửi: %s", "Large; it waits for its hours: %s"},
	"outbox.by_relay":   {"Máy chủ trung chuyển đang giữ hộ nơi nhận", "A relay keeps it for the recipient"},
	"outbox.raised":     {"Chậm xác nhận", "Late to be acknowledged"},
	"outbox.within":     {"Phải xác nhận trong %s", "To be acknowledged within %s"},
	"outbox.retry":      {"Gửi lại ngay", "Retry now"},
	"outbox.retry_all":  {"Gửi lại tất cả ngay", "Retry all now"},
	"outbox.stick":      {"Lưu ra USB", "Save to a USB stick"},
	"outbox.stick_text": {
		"Tệp lưu ra đã được mã hóa, chỉ nơi nhận mở được; chép vào USB và giao cho nơi nhận. " +
			"Họ chọn tệp đó ở trang này của họ.",
		"The file is encrypted and only its recipient can open it: " +
			"copy it to a stick and take it there. They choose it on this page of theirs.",
	},
	"outbox.late": {
		"Quá thời hạn gửi, cần người phụ trách quyết định", "Past their lifetime: a person decides",
	},
	"outbox.late_text": {
		"Hệ thống không bỏ gói nào và vẫn tiếp tục gửi. Chọn một cách: " +
			"gửi lại ngay, lưu ra USB để giao tận nơi, hoặc để hệ thống gửi tiếp 30 ngày nữa.",
		"Nothing is thrown away and sending goes on. Choose: retry now, take it there on a stick, " +
			"or let it be sent for another 30 days.",
	},
	"outbox.keep":        {"Gửi tiếp 30 ngày", "Send for 30 more days"},
	"outbox.waits_since": {"Chờ từ %s", "Waiting since %s"},
	"outbox.none_else":   {"Ngoài các gói trên, không có gì đang chờ.", "Apart from those, nothing waits."},
	"outbox.fix":         {"Cách xử lý:", "What to do:"},
	"outbox.not_tried":   {"Chưa gửi lần nào", "Not tried yet"},
	"outbox.alone": {
		"Không cần làm gì: hệ thống tự gửi lại. Nếu phải chờ lâu, có thể chuyển bằng USB.",
		"No action is needed: it is sent again by itself. If it takes long, it can go on a USB stick.",
	},
	"outbox.none": {
		"Không có gì đang chờ: nơi nhận đã xác nhận đủ.", "Nothing waits: everything is acknowledged.",
	},
	"outbox.refused": {"Nơi nhận từ chối", "Refused by the receiver"},
	"handover.title": {"Bàn giao hồ sơ", "Hand over dossiers"},
	"handover.lead": {
		"Cơ quan kết thúc hoạt động sau ngày %s theo %s.", "This office closes after %s under %s.",
	},
	"handover.notice": {
		"Cơ quan kết thúc hoạt động sau ngày %s. Hồ sơ chưa xong cần bàn giao: %s.",
		"This office closes after %s. Unfinished dossiers to be handed over: %s.",
	},
	"handover.see":         {"Xem việc bàn giao", "See the hand-over"},
	"handover.to":          {"Cơ quan tiếp nhận bàn giao", "Office that takes over"},
	"handover.left":        {"Chưa xong, chưa bàn giao", "Unfinished, not handed over"},
	"handover.under_way":   {"Đã gửi, chờ biên nhận", "Sent, not acknowledged"},
	"handover.taken":       {"Cơ quan tiếp nhận bàn giao đã nhận", "Taken over"},
	"handover.ended":       {"Đã kết thúc, chưa có biên nhận bàn giao", "Ended, not taken over yet"},
	"handover.ended_taken": {"Đã kết thúc, cơ quan tiếp nhận bàn giao đã nhận", "Ended, taken over"},
	"handover.submissions": {"Trong đó mới nộp, chưa tiếp nhận", "Of these not accepted yet"},
	"handover.submissions_text": {"Hồ sơ mới nộp mà chưa tiếp nhận cũng được bàn giao: " +
		"mã nộp giữ nguyên, cơ quan tiếp nhận bàn giao sẽ tiếp nhận hoặc từ chối.",
		"What nobody has accepted is handed over too: it keeps its submission code, " +
			"and the office that takes over accepts or refuses it."},
	"handover.how": {
		"Mã hồ sơ, hạn trả và quá trình giải quyết giữ nguyên. Từ lúc gửi đến khi có biên nhận, " +
			"không cơ quan nào thao tác được trên hồ sơ.",
		"Code, due date and history stay as they are. From when a dossier is sent until its receipt comes, " +
			"no office can act on it.",
	},
	"handover.wait": {"Chỉ bàn giao được sau ngày %s.", "It can be handed over only after %s."},
	"handover.admin": {
		"Việc bàn giao do quản trị hệ thống của cơ quan thực hiện.", "The office’s administrator hands over.",
	},
	"handover.nobody": {
		"Danh bạ chưa ghi cơ quan tiếp nhận bàn giao. Liên hệ quản trị hệ thống của tỉnh.",
		"The directory names no office that takes over. Ask the province.",
	},
	"handover.ordered": {
		"Đang bàn giao; hồ sơ đến sau cũng được bàn giao tự động.", "Under way; what arrives later is handed over too.",
	},
	"handover.hindered": {
		"Còn hồ sơ chưa bàn giao được. Hệ thống tự thử lại mỗi phút; " +
			"báo nội dung dưới đây cho quản trị hệ thống của tỉnh.",
		"Some dossiers could not be handed over. The system tries again every minute; tell the province what is below.",
	},
	"handover.follows": {
		"Hồ sơ chưa xong đã bàn giao hết. Hồ sơ đã kết thúc đang được chuyển dần; chưa tắt máy chủ.",
		"All that was unfinished is taken over. What has ended follows bit by bit: keep the machine running.",
	},
	"handover.done": {
		"Đã bàn giao xong. Hồ sơ đến sau, nếu có, cũng được bàn giao tự động.",
		"All is taken over. What arrives later, if anything, is handed over too.",
	},
	"handover.codes": {"Mã các hồ sơ bàn giao cho cơ quan này", "Codes of the dossiers for this office"},
	"handover.codes_hint": {
		"Mỗi dòng một mã. Để trống nếu bàn giao toàn bộ.", "One code a line. Leave empty to hand all over.",
	},
	"handover.do": {"Bàn giao toàn bộ hồ sơ", "Hand all over"},
	"handover.ask": {
		"Toàn bộ %s hồ sơ chưa xong được bàn giao, sau đó đến hồ sơ đã kết thúc. Việc này không thu hồi được.",
		"All unfinished dossiers (%s) are handed over, and then those that have ended. This cannot be taken back.",
	},
	"parcel.submission": {"Hồ sơ mới nộp", "Submission"},
	"parcel.request":    {"Yêu cầu phối hợp", "Request"},
	"parcel.report":     {"Kết quả phối hợp", "Report"},
	"parcel.status":     {"Thông báo tình trạng", "Status"},
	"parcel.hand_over":  {"Hồ sơ bàn giao", "Dossier handed over"},
	"parcel.ended":      {"Hồ sơ đã kết thúc, bàn giao để lưu giữ", "Ended dossier handed over"},
	"parcel.other":      {"Gói chuyển", "Parcel"},

	"parcel.refused.bad_signature":  {"Chữ ký không hợp lệ", "The signature does not hold"},
	"parcel.refused.unknown_sender": {"Nơi nhận không biết cơ quan gửi", "The receiver does not know the sender"},
	"parcel.refused.revoked_sender": {"Khóa của cơ quan gửi đã bị thu hồi", "The sender’s key is revoked"},
	"parcel.refused.not_for_me":     {"Gửi nhầm nơi nhận", "It is addressed to somebody else"},
	"parcel.refused.unreadable":     {"Nơi nhận không mở được", "The receiver cannot open it"},
	"parcel.refused.unwelcome":      {"Không đúng quy tắc của nơi nhận", "It breaks a rule of the receiver"},
	"parcel.refused.handed_over": {
		"Hồ sơ đã bàn giao cho cơ quan khác", "The dossier has been handed over to another office",
	},
	"parcel.refused.other": {"Nơi nhận từ chối vì lý do khác", "The receiver refuses it for another reason"},

	"parcel.fix.bad_signature": {
		"Báo quản trị hệ thống của tỉnh kiểm tra khóa của cơ quan này.",
		"Have the province’s administrators check this office’s key.",
	},
	"parcel.fix.unknown_sender": {"Báo nơi nhận cập nhật danh bạ, rồi thực hiện lại thao tác chuyển trên hồ sơ.",
		"Have the receiver update its edition, then do the act on the dossier again."},
	"parcel.fix.revoked_sender": {"Báo quản trị hệ thống của tỉnh cấp lại khóa cho cơ quan này.",
		"Have the province’s administrators issue this office a new key."},
	"parcel.fix.not_for_me": {
		"Kiểm tra cơ quan nhận trên hồ sơ và chuyển lại.", "Check the receiver on the dossier and send it again.",
	},
	"parcel.fix.unreadable": {
		"Thực hiện lại thao tác chuyển trên hồ sơ; nếu vẫn bị từ chối, báo quản trị hệ thống.",
		"Do the act on the dossier again; if it is refused again, tell the administrators.",
	},
	"parcel.fix.unwelcome": {
		"Đọc lý do ở trên, liên hệ nơi nhận, rồi sửa và chuyển lại hồ sơ.",
		"Read the reason above, speak to the receiver, then mend the dossier and send it again.",
	},
	"parcel.fix.handed_over": {
		"Cập nhật danh bạ của máy chủ này, rồi liên hệ cơ quan tiếp nhận bàn giao.",
		"Update this machine’s edition, then speak to the office that took it over.",
	},
	"parcel.fix.other": {"Liên hệ nơi nhận để biết cách xử lý.", "Ask the receiver what to do."},
}

// paper is the printed letters. They are in Vietnamese; the English is for the reader of the table.
var paper = map[string]phrase{
	"sheet.nation": {"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "SOCIALIST REPUBLIC OF VIET NAM"},
	"sheet.motto":  {"Độc lập - Tự do - Hạnh phúc", "Independence – Freedom – Happiness"},
	"sheet.desk":   {"Bộ phận Tiếp nhận và Trả kết quả", "One-stop desk"},
	"sheet.place":  {"%s, ngày %02d tháng %02d năm %d", "%s, %02d/%02d/%d"},

	"receipt.title": {"Biên nhận nộp hồ sơ", "Submission receipt"},
	"receipt.code":  {"Mã nộp hồ sơ", "Submission code"},
	"receipt.note": {
		"Biên nhận này ghi nhận thời điểm nộp. Thời hạn giải quyết bắt đầu khi hồ sơ được tiếp nhận. " +
			"Tra cứu bằng mã trên tại cổng của bất kỳ cơ quan nào trong tỉnh.",
		"This receipt proves when it was handed in. The time limit starts on acceptance. " +
			"Track it by the code at any office’s portal.",
	},

	"slip.at":   {"%s giờ %s phút, ngày %s", "%s:%s, %s"},
	"slip.sign": {"(Ký và ghi rõ họ tên)", "(signature and name)"},
}

// fault is what goes wrong, and what to do.
var fault = map[string]phrase{
	"problem.home": {"Về trang chủ", "Go to the home page"},
	"problem.call": {"Cần giúp đỡ, gọi", "For help, call"},
	"problem.ref":  {"Mã tra cứu sự cố: %s", "Reference: %s"},
	"problem.400":  {"Yêu cầu không hợp lệ", "The request is not valid"},
	"problem.400.what": {"Nội dung gửi lên bị thiếu hoặc sai; chưa có gì được lưu.",
		"What was sent is incomplete or malformed; nothing was saved."},
	"problem.400.do": {"Quay lại trang trước, tải lại rồi gửi lại.", "Go back, reload the page and send it again."},
	"problem.403":    {"Không được phép xem trang này", "You may not see this page"},
	"problem.403.what": {"Tài khoản đang đăng nhập không có quyền, hoặc yêu cầu đến từ một trang khác.",
		"The account signed in has no right to it, or the request came from another site."},
	"problem.403.do": {
		"Đăng nhập bằng tài khoản có quyền, hoặc hỏi người quản trị hệ thống.",
		"Sign in with an account that has the right, or ask the administrator.",
	},
	"problem.404": {"Không tìm thấy trang", "Page not found"},
	"problem.404.what": {"Địa chỉ sai, hoặc mã hồ sơ không có ở đây.",
		"The address is wrong, or the code is not known here."},
	"problem.404.do": {
		"Kiểm tra lại địa chỉ hoặc mã, hoặc tìm từ trang chủ.", "Check the address or code, or search from the home page.",
	},
	"problem.409": {"Hồ sơ vừa được người khác xử lý", "Somebody else has just acted on this dossier"},
	"problem.409.what": {"Việc này không thực hiện được với tình trạng hiện tại của hồ sơ; chưa có gì thay đổi.",
		"It cannot be done in the state the dossier is in now; nothing was changed."},
	"problem.409.do": {"Mở lại hồ sơ để xem tình trạng mới.", "Open the dossier again to see where it stands."},
	"problem.413":    {"Tệp quá lớn", "The file is too large"},
	"problem.413.what": {"Nội dung gửi lên vượt giới hạn; chưa có gì được lưu, các phần đã lưu vẫn còn.",
		"What was sent is over the limit; nothing of it was saved. What you saved before is still there."},
	"problem.413.do": {
		"Chụp lại ở độ phân giải thấp hơn hoặc tách thành nhiều tệp rồi gửi lại.",
		"Take the photo at a lower resolution or split the file, then send it again.",
	},
	"problem.429": {"Quá nhiều lần thử", "Too many attempts"},
	"problem.429.what": {"Đã có nhiều yêu cầu liên tiếp từ máy hoặc mạng này.",
		"There were many requests in a row from this computer or network."},
	"problem.429.do":   {"Đợi một lúc rồi thử lại.", "Wait a while, then try again."},
	"problem.429.wait": {"Đợi %s rồi thử lại.", "Wait %s, then try again."},
	"problem.500":      {"Máy chủ gặp sự cố", "Something went wrong on our side"},
	"problem.500.what": {"Việc vừa rồi chưa thực hiện được. Những gì đã lưu trước đó vẫn còn nguyên.",
		"That could not be done. What was saved before is untouched."},
	"problem.500.do": {
		"Thử lại sau ít phút. Gửi lại không tạo ra hồ sơ thứ hai.",
		"Try again in a few minutes. Sending again does not file twice.",
	},
	"problem.503": {"Chưa liên lạc được với cơ quan khác", "The other office cannot be reached"},
	"problem.503.what": {"Nội dung này được lưu ở cơ quan khác và đường truyền đang gián đoạn.",
		"What you asked for is kept at another office and the line is down."},
	"problem.503.do": {
		"Những việc tại cơ quan này vẫn làm được. Thử lại khi có mạng trở lại.",
		"Everything at this office goes on working. Try again when the line is back.",
	},
	"problem.507": {"Máy của cơ quan đã đầy đĩa", "The disk of this office is full"},
	"problem.507.what": {"Máy chủ của cơ quan không còn chỗ để lưu; việc vừa rồi chưa được lưu. " +
		"Những gì đã lưu trước đó vẫn còn nguyên.",
		"The server of this office has no room left; this was not saved. What was saved before is untouched."},
	"problem.507.do": {
		"Báo cho cơ quan để giải phóng đĩa, rồi gửi lại.", "Tell the office so that it makes room, then send it again.",
	},

	"problem.old_copy": {"Máy của cơ quan đang thiếu hồ sơ này", "The office's server has lost this dossier"},
	"problem.old_copy.what": {
		"Máy của %s đã bị đưa về một bản dữ liệu cũ, trong đó chưa có hồ sơ %s. " +
			"Tỉnh vẫn ghi nhận hồ sơ đã được nộp. Nếu cơ quan khác còn giữ bản sao, hồ sơ sẽ tự được khôi phục.",
		"The server of %s was put back to an old copy of its data, which lacks dossier %s. " +
			"The province has a record that it was handed in. If another office keeps a copy, it comes back by itself.",
	},
	"problem.old_copy.do": {
		"Giữ lại giấy tiếp nhận hoặc mã hồ sơ và liên hệ Bộ phận Một cửa của cơ quan. Có thể cần nộp lại giấy tờ.",
		"Keep your receipt or code and contact the office's desk. You may have to hand in the papers again.",
	},
	"problem.old_copy.desk": {
		"Báo cho bộ phận kỹ thuật của tỉnh. Nếu hồ sơ không được khôi phục, đề nghị người nộp nộp lại giấy tờ.",
		"Tell province IT. If the dossier does not come back, ask the applicant to hand in the papers again.",
	},
	"problem.busy": {"Máy chủ đang bận", "The server is busy"},
	"problem.busy.what": {
		"Đang có nhiều tệp cần xử lý, chưa đến lượt tệp này. Những gì đã lưu trước đó vẫn còn nguyên.",
		"Many files are being read, and this one got no turn. What was saved before is untouched.",
	},
	"problem.busy.do": {"Đợi một phút rồi thử lại.", "Wait a minute, then try again."},
	"problem.lost":    {"Chưa mở được tệp này", "This file cannot be opened now"},
	"problem.lost.what": {
		"Tệp bị hỏng hoặc mất trên máy của cơ quan đang giữ. Máy đang tìm bản nguyên vẹn ở các cơ quan đã xử lý hồ " +
			"sơ và ở bản sao lưu.",
		"It is damaged or missing on the server of the office that keeps it. " +
			"The server is looking for a whole copy at the offices that have dealt with the dossier and in the backup.",
	},
	"problem.lost.do": {
		"Thử lại sau vài phút. Nếu là tệp vừa đính kèm, gỡ ra rồi chọn lại. " +
			"Đến hôm sau vẫn chưa mở được thì báo cho cơ quan.",
		"Try again in a few minutes. A file that you have just attached can be taken off and chosen again. " +
			"If it does not open by tomorrow, tell the office.",
	},
	"papers.lost": {"Bị hỏng hoặc mất trên máy của cơ quan, đang tìm bản nguyên vẹn",
		"Damaged or missing on this office's server, which is looking for a whole copy"},

	"problem.rule": {"Chưa thực hiện được", "This cannot be done"},
	"problem.rule.do": {
		"Mở lại hồ sơ để xem tình trạng và việc có thể làm. Chưa có gì thay đổi.",
		"Open the dossier again to see where it stands and what can be done. Nothing was changed.",
	},
	"problem.absent": {"Chưa chuyển được qua hệ thống", "It cannot be forwarded through this system"},
	"problem.absent.what": {
		"%s chưa có máy chủ trong hệ thống nên không nhận được hồ sơ điện tử. Chưa có gì được gửi đi.",
		"%s has no server in this system yet and cannot receive the dossier. Nothing was sent.",
	},
	"problem.absent.do": {
		"Chuyển bằng giấy, hoặc báo người quản trị hệ thống của tỉnh.",
		"Forward it on paper, or tell the administrators of the province.",
	},
	"problem.submitted": {"Hồ sơ này đã được nộp", "This dossier is already submitted"},
	"problem.submitted.what": {"Bản nháp đã được nộp, không sửa hoặc nộp lần nữa được. Mã nộp hồ sơ: %s.",
		"The draft was sent; it cannot be changed or sent again. Submission code: %s."},
	"problem.submitted.do": {
		"Xem xác nhận và biên nhận, hoặc theo dõi trong “Hồ sơ của tôi”.",
		"See the confirmation and the receipt, or follow it in “My dossiers”.",
	},
	"problem.submitted.link": {"Xem xác nhận đã nộp", "See the confirmation"},
	"problem.unreached":      {"Chưa xem được hồ sơ này", "This dossier cannot be shown just now"},
	"problem.unreached.what": {"Chưa liên lạc được với cơ quan đang giữ hồ sơ hoặc với máy chủ danh bạ của tỉnh. " +
		"Hồ sơ vẫn an toàn và vẫn được giải quyết.",
		"The office that holds it, or the directory of the province, cannot be reached. " +
			"The dossier is safe and work on it goes on."},
	"problem.unreached.do": {
		"Thử lại sau ít phút, hoặc hỏi cơ quan tiếp nhận hồ sơ.",
		"Try again in a few minutes, or ask the office that accepted it.",
	},
	"problem.no_role": {"Tài khoản chưa có vai trò tại cơ quan này", "This account has no role at this office"},
	"problem.no_role.what": {
		"Tên đăng nhập và mật khẩu đúng, nhưng tài khoản chưa được giao vai trò nào tại %s.",
		"The user name and password are right, but the account has no role at %s.",
	},
	"problem.no_role.do": {
		"Đăng nhập tại cơ quan của ông/bà, hoặc đề nghị người quản trị hệ thống giao vai trò.",
		"Sign in at your own office, or ask the administrator for a role.",
	},

	"fault.sign_in": {"Tên đăng nhập hoặc mật khẩu không đúng", "The user name or password is not right"},
	"fault.sign_in_cut": {"Đường truyền đang gián đoạn và tài khoản chưa từng đăng nhập tại đây. Thử lại khi có mạng",
		"The line is down and this account has never signed in here. Try again when the line is back"},
	"fault.too_many": {
		"Quá nhiều lần thử. Đợi một lúc rồi thử lại", "Too many attempts. Wait a while, then try again",
	},
	"fault.name": {"Nhập họ và tên", "Enter your full name"},
	"fault.email": {
		"Nhập địa chỉ thư điện tử dạng ten@vidu.vn, hoặc để trống",
		"Enter an e-mail address like name@example.com, or leave it empty",
	},
	"fault.login": {
		"Tên đăng nhập gồm 3 đến 64 chữ thường không dấu, số, dấu chấm, gạch ngang",
		"A user name has 3 to 64 lower-case letters, digits, dots or hyphens",
	},
	"fault.login_taken": {"Tên đăng nhập này đã có người dùng; chọn tên khác", "This user name is taken; choose another"},
	"fault.password":    {"Mật khẩu cần ít nhất 10 ký tự và không quá 128 ký tự", "A password has 10 to 128 characters"},
	"date.hint":         {"Ví dụ 27/07/1968 hoặc 27071968", "For example 27/07/1968 or 27071968"},
	"fault.office":      {"Chọn cơ quan giải quyết", "Choose the office in charge"},
	"fault.code": {
		"Mã không đúng dạng. Kiểm tra lại trên giấy hẹn hoặc biên nhận",
		"This is not a valid code. Check it on the slip or receipt",
	},
	"fault.last": {"Nhập bốn chữ số", "Enter four digits"},
	"fault.track": {
		"Không có hồ sơ nào khớp với mã và bốn số này", "No dossier matches this code and these four digits",
	},
	"fault.track_cut": {
		"Chưa tra cứu được vì đường truyền gián đoạn. Thử lại sau",
		"It cannot be looked up while the line is down. Try again later",
	},
	"fault.file": {"Chọn một tệp rồi tải lên", "Choose a file, then upload it"},
	"fault.file_large": {
		"Tệp lớn hơn %s. Chọn tệp nhỏ hơn hoặc tách thành nhiều tệp",
		"The file is over %s. Choose a smaller one or split it",
	},
	"fault.file_type": {
		"Không nhận loại tệp này. Dùng PDF, JPEG, PNG hoặc DOCX",
		"This type of file is not accepted. Use PDF, JPEG, PNG or DOCX",
	},
	"fault.file_empty": {
		"Tệp này trống, không có nội dung. Kiểm tra lại rồi chọn tệp khác",
		"This file is empty. Check it, then choose another one",
	},
	"fault.no_role": {
		"Tài khoản này chưa được giao vai trò nào tại cơ quan này. " +
			"Đăng nhập tại cơ quan của ông/bà, hoặc đề nghị người quản trị hệ thống giao vai trò",
		"This account has no role at this office. Sign in at your own office, or ask the administrator for a role",
	},
	"fault.full": {
		"Máy chủ của cơ quan đã hết chỗ lưu, chưa lưu được nội dung này. Báo cho cơ quan",
		"The disk of this office is full and nothing was saved. Tell the office",
	},
	"fault.reason":  {"Nhập lý do", "Enter the reason"},
	"fault.outcome": {"Chọn quyết định", "Choose the decision"},
	"fault.method":  {"Chọn hình thức trả", "Choose how it is returned"},
}
