package text

// filing is what applicants read while they file, correct and carry on.
var filing = map[string]phrase{
	"act.revised": {"Người nộp sửa, bổ sung hồ sơ", "Corrected by the applicant"},

	"older.filer": {
		"Cơ quan này chưa nhận hồ sơ nộp thay qua mạng. Hãy nộp tại quầy của cơ quan, hoặc để người đó tự nộp.",
		"This office cannot yet take online what is filed for another. File at its counter, or let that person file.",
	},
	"older.delivery": {
		"Cơ quan này chưa cho chọn cách nhận kết quả qua mạng. Hãy chọn nhận tại quầy của cơ quan; " +
			"nếu cần cách khác, hãy gọi cho cơ quan.",
		"This office cannot yet take a way of return online. Choose its own counter, and call it for another way.",
	},
	"older.desk": {
		"Quầy đã chọn chưa trả được kết quả của cơ quan khác. Hãy chọn nơi nhận khác.",
		"The chosen counter cannot yet hand out other offices' results. Choose another.",
	},
	"older.correction": {
		"Cơ quan này chưa nhận sửa hồ sơ qua mạng. Hãy gọi cho cơ quan, hoặc rút hồ sơ rồi nộp lại.",
		"This office cannot yet take corrections online. Call it, or withdraw and file again.",
	},
	"older.complaint": {
		"Cơ quan này chưa nhận phản ánh, khiếu nại qua mạng. Hãy gửi tại trụ sở, hoặc chọn cơ quan cấp trên.",
		"This office cannot yet take feedback or complaints online. Go to it, or choose the office above it.",
	},
	"older.asker": {
		"Máy chủ của cơ quan gửi hồ sơ chưa nâng cấp: nếu ghi nhận việc này, họ sẽ không nhận được kết quả. " +
			"Hãy xử lý bằng văn bản, hoặc đề nghị họ nâng cấp trước.",
		"The node of the office that sent the dossier is not upgraded: with this act, it could not read the report. " +
			"Do it on paper, or ask them to upgrade first.",
	},

	"guest.title": {"Nộp không cần tài khoản", "File without an account"},
	"guest.offer": {
		"Chưa có tài khoản vẫn nộp được, bằng số căn cước và số điện thoại. Có thể tạo tài khoản sau.",
		"You can file with just your identity or passport number and a phone. The account can come later.",
	},
	"guest.text": {
		"Ghi thông tin của chính ông/bà. Sau này, ông/bà mở lại hồ sơ bằng mã và số điện thoại này.",
		"Give your own details. Later, a code and this phone number open your dossier.",
	},
	"guest.shared": {
		"Nếu dùng chung máy, hãy bấm “Đăng xuất” khi xong.",
		"On a shared computer, sign out when you are done.",
	},
	"guest.kept": {
		"Nội dung được lưu sau mỗi trang. Để làm tiếp sau, hãy ghi lại mã:",
		"Each page is saved when you continue. To come back later, write down this code:",
	},
	"guest.sent": {
		"Ông/bà mở lại hồ sơ bằng mã này và số điện thoại, nên hãy giữ kín.",
		"With your phone number it opens the dossier, so keep it to yourself.",
	},
	"guest.later": {
		"Muốn xem mọi hồ sơ mà không cần nhớ mã? Khi ông/bà đăng nhập, hồ sơ sẽ được đưa vào tài khoản.",
		"Want all your dossiers without their codes? They go into your account when you sign in.",
	},
	"notice.in_account": {
		"Hồ sơ của ông/bà đã được đưa vào tài khoản. Nếu chưa thấy trong danh sách, lát nữa hãy tải lại trang.",
		"What you began or filed is in your account. If it is not listed yet, reload the page in a moment.",
	},
	"notice.unclaimed": {
		"Hồ sơ nộp không cần tài khoản mang số giấy tờ khác, nên vẫn mở bằng mã và số điện thoại.",
		"What was filed without an account has another identity number. Code and phone still open it.",
	},
	"notice.claim_later": {
		"Có hồ sơ chưa đưa được vào tài khoản. Lát nữa, hãy chọn “Mở bằng mã và số điện thoại”.",
		"A dossier could not go into your account yet. Choose “Open with code and phone” later.",
	},

	"open.title": {"Mở bằng mã và số điện thoại", "Open with code and phone"},
	"open.ask":   {"Đã làm hồ sơ không cần tài khoản?", "Began or filed without an account?"},
	"open.text": {
		"Làm tiếp bản nháp, bổ sung hồ sơ hoặc tải kết quả.",
		"Go on with a draft, reply to the office, or download your result.",
	},
	"open.code_hint": {"12 chữ và số, ví dụ N4K7-Q2MX-8RTD", "12 letters and digits, such as N4K7-Q2MX-8RTD"},
	"open.do":        {"Mở hồ sơ", "Open"},
	"open.lost": {
		"Quên mã? Xem lại tin nhắn, thư điện tử, hoặc mang giấy tờ tùy thân đến cơ quan giải quyết.",
		"Lost the code? Look in your messages, or take your identity document to the office in charge.",
	},
	"open.bad_code": {
		"Nhập đúng mã nộp hồ sơ gồm 12 chữ và số. Mã hồ sơ trên giấy hẹn chỉ dùng để tra cứu.",
		"Enter the submission code of 12 letters and digits. The dossier code is for tracking only.",
	},
	"open.no_fit": {
		"Không có hồ sơ nào khớp với mã và số điện thoại này. Hãy kiểm tra cả hai.",
		"Nothing fits this code and phone number. Check both.",
	},
	"open.cut": {
		"Chưa liên lạc được với nơi lưu hồ sơ. Hãy thử lại sau.",
		"The office that holds it cannot be reached. Try again later.",
	},
	"open.too_many": {
		"Đã thử quá nhiều lần, hoặc có quá nhiều bản nháp. Hãy thử lại sau một giờ.",
		"There were too many tries, or there are too many drafts. Try again in an hour.",
	},
	"open.sent": {
		"Hồ sơ này đã được nộp. Hãy tìm theo mã, không cần tiếp nhận lại.",
		"This was handed in already. Search for its code; do not receive it again.",
	},
	"open.bad_paper": {
		"Bản nháp có tệp “%s” không nhận được. %s. Thay tệp đó ở nơi lập bản nháp, rồi tải lại bản nháp.",
		"The draft has the file “%s”, which is refused. %s. Replace it where the draft was made, and save the " +
			"draft again.",
	},
	"open.unreadable": {
		"Đây không phải bản nháp, hoặc bị thiếu một phần. Hãy tải lại tệp hoặc quét lại mã.",
		"This is no draft, or a part of it is missing. Save the file again, or scan again.",
	},
	"code.to_open": {
		"%s là mã mở hồ sơ Một cửa ...%s, dùng trong 15 phút. Không đưa mã cho bất kỳ ai, kể cả cán bộ.",
		"%s opens your dossier ...%s. Use it within 15 minutes. Give it to nobody, not even to an officer.",
	},
	"open.confirm": {"Nhập mã xác nhận", "Enter the code that we sent"},
	"open.confirm_text": {
		"Mã vừa được gửi đến điện thoại hoặc thư điện tử của ông/bà, dùng được trong 15 phút.",
		"It went to your phone, or else to your e-mail. It holds for 15 minutes.",
	},
	"open.last":      {"4 số cuối của căn cước hoặc hộ chiếu", "Last 4 characters of your identity or passport number"},
	"open.last_hint": {"Của chính ông/bà, kể cả khi nộp thay", "Your own, even if you filed for another person"},
	"open.no_code": {
		"Chưa nhận được mã? Quay lại để xin mã khác, hoặc mang giấy tờ tùy thân đến cơ quan giải quyết.",
		"No code has come? Go back to ask for another, or take your identity document to the office in charge.",
	},
	"open.wrong": {
		"Mã xác nhận hoặc 4 số cuối không đúng. Hãy kiểm tra cả hai.",
		"The code or the last 4 characters are not right. Check both.",
	},
	"open.not_sent": {
		"Trang này hiện chưa gửi được mã xác nhận. Hãy thử lại sau, hoặc ở trang của cơ quan giải quyết. " +
			"Ông/bà vẫn tra cứu được tình trạng hồ sơ.",
		"This portal cannot send you a one-time code at the moment. Try later, or at the portal of the office in " +
			"charge. You can still track the dossier.",
	},
	"open.in_account": {"Hồ sơ này nằm trong một tài khoản", "This dossier is in an account"},
	"open.in_account_text": {
		"Hãy đăng nhập để mở. Hồ sơ nộp tại quầy thì xem ở mục tra cứu.",
		"Sign in to open it. If a counter received it, track it by its code.",
	},
	"open.file":       {"Mở bản nháp từ tệp", "Open a draft from a file"},
	"open.file_label": {"Tệp bản nháp", "File of the draft"},
	"open.file_hint":  {"Tên tệp kết thúc bằng .motcua", "Its name ends in .motcua"},

	"carry.title": {"Làm tiếp sau hoặc ở nơi khác", "Go on later or elsewhere"},
	"carry.later": {"Lưu, làm tiếp sau", "Save and finish later"},
	"carry.account": {
		"Bản nháp chưa được nộp, và được giữ 60 ngày trong “Hồ sơ của tôi” ở mọi cơ quan trong tỉnh.",
		"The draft is not sent yet. It stays for 60 days under “My dossiers”, at any office of the province.",
	},
	"carry.guest": {
		"Bản nháp chưa được nộp, và được giữ 60 ngày. Mã và số điện thoại mở được ở mọi cơ quan trong tỉnh.",
		"The draft is not sent yet. For 60 days, code and phone open it at any office of the province.",
	},
	"carry.desk": {"Tại Bộ phận Một cửa", "At any desk"},
	"carry.desk_text": {
		"Đưa mã QR này hoặc ảnh chụp màn hình cho cán bộ. Nhớ mang giấy tờ tùy thân.",
		"Show this QR code, or a screenshot of it. Bring your identity document.",
	},
	"carry.long": {
		"Tờ khai dài, nên nếu nơi đó mất mạng thì cần tệp bên dưới.",
		"Your answers are long: a desk without a line needs the file below.",
	},
	"carry.qr":   {"Mã QR của bản nháp", "QR code of the draft"},
	"carry.file": {"Mang theo tệp", "As a file"},
	"carry.file_text": {
		"Tệp có cả tờ khai và giấy tờ, mở được ở mọi cơ quan kể cả khi nơi đó mất mạng.",
		"It holds your answers and papers. Any office opens it, even with its line cut.",
	},
	"carry.file_do": {"Tải bản nháp", "Download the draft"},
	"carry.private": {
		"Mã QR và tệp chứa thông tin cá nhân. Chỉ đưa cho người ông/bà tin cậy.",
		"The QR code and the file hold your personal details. Give them only to people you trust.",
	},
	"away.title": {"Bản nháp lưu ở cơ quan khác", "Drafts at other offices"},
	"away.do":    {"Làm tiếp tại đây", "Go on here"},
	"away.cut": {
		"Chưa liên lạc được với %s. Bản nháp ở đó, nếu có, vẫn được giữ.",
		"%s cannot be reached. Any draft that you have there is kept.",
	},
	"notice.draft_moved": {
		"Bản nháp đó đã được làm tiếp ở cơ quan khác hoặc tại quầy.",
		"That draft went on at another office or at a desk.",
	},
	"notice.draft_changed": {
		"Chưa nộp: hồ sơ vừa được sửa ở cửa sổ khác. Hãy kiểm tra lại rồi nộp.",
		"Not sent: the draft was changed in another window. Check it again, then send it.",
	},

	"brought.title": {"Mở bản nháp của người dân", "Open a person's draft"},
	"brought.text": {
		"Quét mã QR, nhập mã và số điện thoại, hoặc chọn tệp người dân mang đến.",
		"Scan the QR code, type code and phone, or choose the file that the person brings.",
	},
	"brought.code":  {"Mã QR hoặc mã nộp hồ sơ", "QR code or submission code"},
	"brought.phone": {"Chỉ cần khi nhập mã bằng tay", "Only with a code that you type"},
	"brought.paper": {"Tệp trong bản nháp: %s", "File of the draft: %s"},
	"brought.declared": {
		"Nội dung của bản nháp do người dân tự khai. Hãy quét thẻ và hỏi lại số điện thoại.",
		"The draft holds what its writer declared. Scan the card, and ask whether the telephone number is right.",
	},
	"brought.gone": {
		"Bản nháp đã đóng. Hãy mở lại để lấy giấy tờ kèm theo.",
		"The draft was closed. Open it again to take its papers.",
	},
	"notice.from_code": {
		"Không lấy được bản nháp từ nơi lưu. Đây là nội dung trong mã QR, không có giấy tờ kèm theo.",
		"The draft could not be fetched. This is what its QR code holds, without papers.",
	},

	"upload.sending": {"Đang tải", "Sending"},
	"upload.cut": {
		"Mất kết nối. Hãy giữ trang này: tệp sẽ tự tải tiếp khi có mạng.",
		"The line is cut. Keep this page open: the upload goes on by itself.",
	},
	"upload.join": {
		"Ghép các ảnh của cùng một giấy tờ thành một tệp PDF",
		"Join the pictures of each paper into one PDF",
	},
	"notice.not_joined_busy": {
		"Đã lưu tệp. Máy chủ đang bận nên chưa ghép được ảnh; ảnh sẽ được gửi riêng từng ảnh.",
		"Saved. The server is too busy to join the pictures, so they go one by one.",
	},
	"notice.not_joined": {
		"Đã lưu tệp. Có ảnh bị lỗi hoặc quá lớn để ghép, nên sẽ được gửi riêng từng ảnh.",
		"Saved. Some pictures are damaged or too large to be joined, so they go one by one.",
	},

	"correct.do": {"Sửa hoặc bổ sung", "Add or correct"},
	"correct.text": {
		"Ông/bà còn sửa và bổ sung được cho đến khi hồ sơ được tiếp nhận.",
		"You can add to it and correct it until it is accepted.",
	},
	"correct.lead": {
		"Sửa phần cần sửa rồi gửi. Mã và thời điểm nộp giữ nguyên.",
		"Change what you need to, then send it. The code and the time of filing stay.",
	},
	"correct.nothing": {"Ông/bà chưa sửa nội dung nào.", "You have not changed anything yet."},
	"correct.desk": {
		"Người nộp đã sửa hồ sơ sau khi nộp. Đây là bản mới nhất.",
		"The applicant has corrected it since filing. This is the latest version.",
	},
	"notice.correction_waits": {
		"Nội dung sửa lần trước đang được gửi. Khi cơ quan nhận được, ông/bà có thể sửa tiếp.",
		"Your last correction is on its way. You can make another once the office has it.",
	},
	"notice.corrected_since": {
		"Chưa ghi nhận: người nộp vừa sửa hồ sơ. Hãy xem lại rồi quyết định.",
		"Nothing was recorded: the applicant has just corrected it. Read it again, then decide.",
	},
	"reply.stays": {
		"Ông/bà có thể gửi trước phần đã có. Phần còn lại vẫn chờ bổ sung, hạn không đổi.",
		"You can send what you have. The rest stays open, with the same deadline.",
	},
	"reply.why": {
		"Nếu không thể bổ sung phần còn lại, hãy nêu lý do",
		"If you cannot supply the rest, say why",
	},
	"reply.why_hint": {
		"Khi đó cơ quan sẽ xem xét hồ sơ như hiện có. Để trống nếu ông/bà sẽ gửi sau.",
		"The office then judges the dossier as it is. Leave this empty if you will send the rest.",
	},
	"again.do": {"Nộp lại", "Hand in again"},
	"again.text": {
		"Hồ sơ mới có sẵn tờ khai và giấy tờ của hồ sơ này.",
		"You begin with the answers and papers of this dossier.",
	},
	"notice.begun_with": {
		"Đã lập bản nháp từ nội dung có sẵn. Hãy kiểm tra trước khi nộp.",
		"The draft has what was there. Check it before you send it.",
	},
	"notice.begun_partly": {
		"Đã lập bản nháp, nhưng có giấy tờ chưa lấy lại được. Hãy thêm phần còn thiếu.",
		"The draft is begun, but some papers could not be fetched. Add what is missing.",
	},

	"contact.title": {"Liên hệ về hồ sơ", "Whom to ask"},
	"confirm.pdf":   {"Tải biên nhận (PDF)", "Download the receipt (PDF)"},
	"ics.get":       {"Thêm ngày hẹn vào lịch (.ics)", "Add the date to your calendar (.ics)"},
	"ics.result":    {"Hẹn trả kết quả hồ sơ %s", "Result of dossier %s is due"},
	"ics.result.do": {
		"Tra cứu hồ sơ trước khi đi. Nếu nhận tại quầy, mang giấy hẹn và giấy tờ tùy thân.",
		"Track it before you go. To collect it, bring the receipt slip and an identity document.",
	},
	"ics.reply": {"Hạn bổ sung hồ sơ %s", "Last day to complete dossier %s"},
	"ics.reply.do": {
		"Gửi bổ sung trực tuyến, hoặc mang giấy tờ đến Bộ phận Một cửa.",
		"Send what is needed online, or bring it to the desk.",
	},

	"told.filed":       {"đã được nộp", "is handed in"},
	"told.filed.means": {"Hồ sơ đã được lưu và đang chờ tiếp nhận.", "It is stored and waits to be accepted."},
	"told.filed.do": {
		"Hãy giữ kín mã này. Ông/bà còn sửa và bổ sung được cho đến khi hồ sơ được tiếp nhận.",
		"Keep the code to yourself. You can add to the dossier and correct it until it is accepted.",
	},
	"told.filed.sms":   {"Giữ kín mã này.", "Keep this code private."},
	"told.refused.sms": {"Xem lý do rồi nộp lại.", "Read why, then file again."},
	"told.asked.sms":   {"Gửi qua mạng hoặc tại quầy.", "Reply online or at the desk."},
	"told.ready.sms":   {"Nhận theo cách đã chọn.", "Get it the way you chose."},
	"told.stopped.sms": {"Nếu còn cần, hãy nộp lại.", "File again if you need it."},
	"told.amended.sms": {"Không dùng bản cũ.", "Do not use the earlier one."},
	"told.duty.sms":    {"Nộp theo thông báo thuế.", "Pay as the tax notice says."},
	"told.sms_call":    {"ĐT %s.", "Tel. %s."},
	"told.see.guest": {
		"Mở hồ sơ bằng mã và số điện thoại: %s",
		"Open it with the code and your phone number: %s",
	},
	"told.refused.do.guest": {
		"Mở hồ sơ để xem lý do. Nút “Nộp lại” giữ nguyên nội dung đã khai.",
		"Open the dossier to read why. “Hand in again” begins with what you had.",
	},
	"told.asked.do.guest": {
		"Mở hồ sơ, xem nội dung cần bổ sung rồi gửi, hoặc mang giấy tờ đến Bộ phận Một cửa.",
		"Open the dossier, see what is needed and send it, or bring it to the desk.",
	},
	"told.extended.do.guest": {
		"Ông/bà chưa cần làm gì. Mở hồ sơ để xem lý do.",
		"You need not do anything. Open the dossier for the reason.",
	},
	"told.ready.do.guest": {
		"Mở hồ sơ để tải bản điện tử nếu có. Nếu nhận tại quầy, mang theo giấy tờ tùy thân.",
		"Open the dossier to download it if it is there. At the desk, show an identity document.",
	},
	"told.returned.do.guest": {
		"Mở hồ sơ để tải bản điện tử. Nếu chưa nhận được kết quả, hãy liên hệ ngay với cơ quan.",
		"Open the dossier for an electronic result. If you have not received yours, call the office at once.",
	},
	"told.amended.do.guest": {
		"Mở hồ sơ để xem lý do và bản thay thế (nếu có).",
		"Open the dossier for the reason and any replacement.",
	},
}
