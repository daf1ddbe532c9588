package text

// uploads are the words about files that people bring, and about forms that wait for their owner to sign in again.
var uploads = map[string]phrase{
	"fault.file_heic": {
		"Đây là ảnh HEIC, dù tên tệp có đuôi gì. Chụp màn hình ảnh này, hoặc xuất ảnh sang JPEG, rồi chọn lại",
		"This is a HEIC photo, whatever its name says. Take a screenshot of it or export it as JPEG, and choose that",
	},
	"fault.file_picture": {
		"Đây là ảnh WebP, AVIF, GIF, TIFF hoặc BMP, dù tên tệp có đuôi gì. Mở ảnh và lưu lại dạng JPEG hoặc PNG",
		"This is a WebP, AVIF, GIF, TIFF or BMP picture, whatever its name says. Open it and save it as JPEG or PNG",
	},
	"fault.file_workbook": {
		"Đây là bảng tính (Excel) hoặc bản trình chiếu, không phải văn bản Word. Mở tệp và lưu lại dạng PDF",
		"This is a spreadsheet (Excel) or a presentation, not a Word document. Open it and save it as PDF",
	},
	"fault.file_old_word": {
		"Đây là tệp Office kiểu cũ (.doc, .xls), có mật khẩu hoặc có macro. Mở tệp và lưu lại dạng PDF",
		"This Office file is of the old kind (.doc, .xls), or has a password or macros. Open it and save it as PDF",
	},
	"fault.file_cut_short": {
		"Tệp này bị hỏng hoặc thiếu phần cuối. Mở bản gốc, lưu lại rồi chọn lại",
		"This file is damaged, or its end is missing. Open the original, save it again, and choose that",
	},
	"fault.file_corrupt": {
		"Tệp này bị hỏng, hoặc nén theo cách không mở được. Lưu lại, quét lại hoặc chụp lại rồi chọn lại",
		"This file is damaged, or packed so that it cannot be opened. Save, scan or photograph it again",
	},
	"fault.file_locked": {
		"Tệp PDF này phải có mật khẩu mới mở được. Mở tệp, in ra thành PDF không có mật khẩu rồi chọn lại",
		"This PDF opens only with a password. Open it, print it to a PDF without one, and choose that",
	},
	"fault.file_pixels": {
		"Ảnh này có quá nhiều điểm ảnh. Chụp hoặc lưu lại ở cỡ nhỏ hơn: 12 megapixel là đủ",
		"This picture has too many pixels. Take or save it in a smaller size: 12 megapixels are enough",
	},
	"fault.busy": {
		"Máy chủ đang bận xử lý nhiều tệp nên chưa nhận tệp này. Đợi một phút rồi gửi lại",
		"The server is busy with many files and has not taken this one. Wait a minute, then send it again",
	},
	"fault.file_gone": {
		"Tệp đã chọn trước đó không còn được giữ. Chọn lại tệp",
		"The file that you chose before is not kept any more. Choose it again",
	},
	"fault.files_many": {
		"Hồ sơ nháp đã có quá nhiều tệp. Gộp hoặc xóa bớt tệp, hoặc xóa hồ sơ nháp khác",
		"Your drafts hold too many files. Join or remove some, or delete another draft",
	},
	"quota.person": {
		"Bản nháp và hồ sơ chưa được tiếp nhận của ông/bà đã dùng hết %d MB. Hãy xóa bớt bản nháp, chờ cơ quan " +
			"tiếp nhận hồ sơ đã nộp, hoặc nộp tại quầy. Hồ sơ đã rút hoặc bị từ chối còn được tính trong %d ngày.",
		"Your drafts and the submissions that are not accepted yet take all of your %d MB. Delete a draft, wait " +
			"until the office accepts one, or file at the counter. What was withdrawn or refused counts for %d days.",
	},
	"quota.address": {
		"Giấy tờ chưa được tiếp nhận gửi từ mạng này đã dùng hết %d MB. Hãy thử lại sau, dùng mạng khác hoặc " +
			"tài khoản đã xác nhận danh tính, hoặc nộp tại quầy.",
		"Papers from this network that are not accepted yet take all of its %d MB. Try again later, use another " +
			"network or an account whose identity is confirmed, or file at the counter.",
	},
	"quota.guests": {
		"Cơ quan tạm hết chỗ lưu cho người nộp không có tài khoản. Hãy đăng nhập, thử lại sau, hoặc nộp tại quầy.",
		"The office has no room left for people without an account. Sign in, try again later, or file at the counter.",
	},
	"quota.all": {
		"Cơ quan tạm hết chỗ lưu cho hồ sơ nộp trực tuyến. Hãy thử lại sau, hoặc nộp tại quầy.",
		"The office has no room left for what is filed online. Try again later, or file at the counter.",
	},
	"quota.disk": {
		"Máy chủ của cơ quan gần hoặc đã đầy đĩa nên nội dung này chưa được lưu. Báo cho cơ quan, hoặc nộp tại quầy.",
		"The disk of this office is full, or nearly so, and this was not saved. Tell the office, or file at the counter.",
	},
	"quota.complaint": {
		"Cơ quan tạm hết chỗ lưu nên nội dung này chưa được gửi. Hãy thử lại sau, hoặc gửi trực tiếp tại quầy.",
		"The office has no room for this just now, and it was not sent. Try again later, or bring it to the counter.",
	},
	"notice.kept": {
		"Nội dung vừa nhập chưa được gửi nhưng vẫn được giữ. Hoàn tất bước này bằng chính tài khoản đó để làm tiếp.",
		"What you entered is not sent yet, but it is kept. Finish this step with the same account to go on.",
	},
	"notice.not_kept": {
		"Nội dung vừa nhập chưa được gửi. Đăng nhập, rồi dùng nút Quay lại của trình duyệt để gửi lại.",
		"What you entered was not sent. Sign in, then use your browser’s Back button to send it again.",
	},
	"unsent.title": {"Chưa gửi.", "Not sent."},
	"unsent.waits": {
		"Nội dung ông/bà đã nhập được điền lại bên dưới. Kiểm tra rồi bấm nút một lần nữa.",
		"What you had entered is filled in below. Check it, then press the button again.",
	},
	"unsent.too_late": {
		"Việc này không còn thực hiện được ở đây. Nội dung ông/bà đã nhập:",
		"This cannot be done here any more. You had typed:",
	},
	"unsent.file": {"Gửi tệp đã chọn: %s", "Send the file that you chose: %s"},
	"unsent.file_gone": {
		"Tệp %s chưa được lưu. Chọn lại tệp.",
		"The file %s is not saved. Choose a file again.",
	},
	"problem.others_form": {"Trang này do tài khoản khác mở", "Another account opened this page"},
	"problem.others_form.what": {
		"Sau khi trang được mở, một người khác đã đăng nhập trên trình duyệt này. Nội dung chưa được gửi.",
		"Somebody else has signed in on this browser since the page was opened. Nothing was sent.",
	},
	"problem.others_form.do": {
		"Đăng nhập bằng tài khoản đã mở trang rồi gửi lại, hoặc mở lại trang bằng tài khoản hiện tại.",
		"Sign in with the account that opened the page and send it again, or open the page anew with this one.",
	},
	"drop.title": {"Xóa hồ sơ nháp?", "Delete the draft?"},
	"drop.text": {
		"Nội dung đã khai sẽ bị xóa và không thể khôi phục.",
		"Your answers will be deleted for good.",
	},
	"drop.files": {
		"Nội dung đã khai và %s tệp sẽ bị xóa, không thể khôi phục.",
		"Your answers and %s file will be deleted for good.|Your answers and %s files will be deleted for good.",
	},
}
