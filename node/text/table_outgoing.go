package text

// outgoing has the words of the register of outgoing documents, of the records clerk, and of refusals.
var outgoing = map[string]phrase{
	"outgoing.title": {"Sổ văn bản đi", "Register of outgoing documents"},
	"outgoing.lead": {
		"Mỗi loại văn bản có một dãy số riêng cho từng năm. Số được cấp khi ban hành.",
		"Each kind of document has its own numbers for each year. A number is given when the document is issued.",
	},
	"outgoing.year":      {"Năm", "Year"},
	"outgoing.month":     {"Tháng", "Month"},
	"outgoing.all_year":  {"Cả năm", "The whole year"},
	"outgoing.kind":      {"Loại văn bản", "Kind of document"},
	"outgoing.series":    {"%s, năm %d", "%s, %d"},
	"outgoing.of_month":  {"%s, tháng %d", "%s, month %d"},
	"outgoing.next":      {"Số tiếp theo", "Next number"},
	"outgoing.given_by":  {"Người cấp số", "Numbers are given by"},
	"outgoing.at_sign":   {"Hệ thống, ngay khi ký", "The system, at signing"},
	"outgoing.empty":     {"Chưa có văn bản nào.", "There is no document yet."},
	"outgoing.print":     {"In sổ (PDF)", "Print the register (PDF)"},
	"outgoing.book":      {"Sổ đăng ký văn bản đi", "Register of outgoing documents"},
	"outgoing.file":      {"Văn bản tải lên", "Uploaded document"},
	"outgoing.c_number":  {"Số, ký hiệu văn bản", "Number and sign"},
	"outgoing.c_day":     {"Ngày tháng văn bản", "Date"},
	"outgoing.c_subject": {"Tên loại và trích yếu nội dung văn bản", "Kind and subject"},
	"outgoing.c_signer":  {"Người ký", "Signatory"},
	"outgoing.c_to":      {"Nơi nhận văn bản", "Recipient"},
	"outgoing.c_keeper":  {"Đơn vị, người nhận bản lưu", "Who keeps the copy"},
	"outgoing.c_copies":  {"Số lượng bản", "Copies"},
	"outgoing.c_sent":    {"Ngày chuyển", "Sent on"},
	"outgoing.c_receipt": {"Ký nhận", "Signed for"},
	"outgoing.c_remark":  {"Ghi chú", "Remarks"},
	"outgoing.dossier":   {"Hồ sơ %s", "Dossier %s"},
	"outgoing.typed":     {"Số do cán bộ nhập", "Number typed by an officer"},
	"outgoing.unsigned":  {"Không ký số trên hệ thống", "Not signed digitally here"},
	"outgoing.by_clerk":  {"Văn thư: %s", "Records clerk: %s"},
	"outgoing.recalled":  {"Đã thu hồi ngày %s", "Recalled on %s"},
	"outgoing.replaced":  {"Đã thay bằng bản đính chính ngày %s", "Replaced by a correction on %s"},
	"outgoing.corrects":  {"Bản đính chính", "A correction"},
	"outgoing.run_paper": {"Đã cấp trong sổ giấy (%s khai báo ngày %s)", "Given in the paper book (said by %s on %s)"},
	"outgoing.run_lost": {
		"Bỏ qua sau khi khôi phục dữ liệu: có thể đã cấp trong phần việc bị mất",
		"Left out after a restore: they may have been given in work that was lost",
	},
	"outgoing.run_elsewhere": {
		"Không có trong sổ này: cán bộ đã nhập một số lớn hơn",
		"Not in this register: an officer has typed a higher number",
	},
	"outgoing.run_open": {
		"Chưa cấp: đang giữ cho một dự thảo, hoặc sẽ cấp cho văn bản tiếp theo",
		"Not given yet: held for a draft, or to be given to the next document",
	},
	"outgoing.lost": {
		"Dữ liệu đã được khôi phục từ bản cũ. Để không trùng số, văn bản tiếp theo sẽ mang số %s. Nếu biết chắc số " +
			"cuối đã cấp, hãy nhập số đó ở trang Sổ văn bản đi trước khi ban hành.",
		"The data were restored from an older copy. To avoid a double, the next document gets the number %s. If " +
			"you know the last number for sure, set it in the register of outgoing documents before you issue.",
	},
	"outgoing.first": {
		"Văn bản tiếp theo sẽ mang số %s. Nếu năm nay đã cấp số trong sổ giấy, hãy nhập số cuối ở trang Sổ văn bản " +
			"đi trước khi ban hành.",
		"The next document gets the number %s. If a paper book has given numbers this year, set its last one in " +
			"the register of outgoing documents before you issue.",
	},
	"outgoing.go_on": {"Tiếp số từ sổ giấy", "Go on from a paper book"},
	"outgoing.go_on_how": {
		"Nhập số cuối cùng đã cấp trong năm %d. Văn bản tiếp theo mang số liền sau.",
		"Enter the last number that was given in %d. The next document gets the one after it.",
	},
	"outgoing.last":     {"Số cuối đã cấp", "Last number given"},
	"outgoing.last_how": {"Chỉ phần số, ví dụ 124. Nhập 0 nếu chưa cấp số nào.", "Digits only, such as 124; 0 for none."},
	"outgoing.bad_last": {"Nhập một số từ 0 đến 999999", "Enter a number from 0 to 999999"},
	"outgoing.bad_kind": {"Chọn loại văn bản", "Choose the kind of document"},
	"outgoing.behind": {
		"Sổ đã cấp số lớn hơn số này. Nhập một số không nhỏ hơn số cuối mà hệ thống đã cấp.",
		"The register has given a higher number. Enter one that is not below the last that it gave.",
	},
	"outgoing.save":     {"Lưu", "Save"},
	"outgoing.settings": {"Ký hiệu và văn thư", "Sign and records clerks"},
	"outgoing.sign":     {"Tên viết tắt của cơ quan", "Short name of the office"},
	"outgoing.sign_how": {"Phần cuối của ký hiệu: UBND trong 125/QĐ-UBND.", "The end of the sign: UBND in 125/QĐ-UBND."},
	"outgoing.bad_sign": {
		"Nhập tối đa 16 chữ cái hoặc chữ số, không có dấu cách và dấu gạch chéo",
		"Enter at most 16 letters or digits, without spaces and slashes",
	},
	"outgoing.clerks": {"Văn thư cấp số, đóng dấu", "Records clerks, who number and seal"},
	"outgoing.clerks_how": {
		"Nếu không chọn ai làm văn thư, văn bản được cấp số và ban hành ngay khi ký. Văn thư đọc được văn bản của " +
			"mọi lĩnh vực.",
		"If nobody is ticked, a document is numbered and issued when it is signed. A records clerk reads the " +
			"documents of all fields of work.",
	},
	"notice.outgoing": {"Đã lưu thay đổi của sổ văn bản đi.", "The register is changed."},
	"outgoing.double": {
		"Số %s đã cấp ngày %s cho hồ sơ %s. Hãy dùng số khác; văn bản đã thu hồi vẫn giữ số của nó.",
		"The number %s was given on %s to dossier %s. Take another; a recalled document keeps its number.",
	},
	"outgoing.held": {
		"Số %s đang giữ cho dự thảo của hồ sơ %s. Hãy dùng số khác.",
		"The number %s is held for the draft of dossier %s. Take another.",
	},
	"outgoing.on_paper": {
		"Số %s đã dùng trong sổ giấy, đến số %s. Hãy dùng số khác.",
		"The number %s was used in the paper book, which goes up to %s. Take another.",
	},
	"outgoing.moved": {
		"Sổ văn bản đi vừa thay đổi nên văn bản chưa được ban hành. Hãy thực hiện lại.",
		"The register has just changed, so the document was not issued. Try again.",
	},
	"outgoing.need_printed": {
		"Nhập số, ký hiệu đã in trong tệp: hệ thống không điền số vào tệp PDF",
		"Enter the number that the file bears: a PDF is not filled in",
	},
	"outgoing.need_foreign": {
		"Nhập số, ký hiệu do hệ thống của bộ cấp: kết quả này không lấy số của cơ quan",
		"Enter the number from the ministry's system: this result takes none of the office",
	},
	"outgoing.need_clerk": {
		"Ở cơ quan này văn thư cấp số. Nhập số do văn thư cấp, hoặc soạn dự thảo và trình ký.",
		"A records clerk gives the numbers here. Enter the clerk's number, or draft and propose.",
	},
	"outgoing.printed": {"Số, ký hiệu in trên tệp", "Number that the file bears"},
	"outgoing.printed_how": {
		"Để ghi vào sổ văn bản đi, ví dụ 125/QĐ-UBND.", "For the register of outgoing documents, such as 125/QĐ-UBND.",
	},
	"outgoing.number_how": {
		"Để trống: sổ văn bản đi cấp số khi ban hành. Chỉ nhập khi tệp đã in sẵn số; số còn trống tiếp theo là %s.",
		"Leave it empty: the register gives it when the document is issued. Type it only if the file bears one; " +
			"the next free one is %s.",
	},
	"outgoing.sheet_day":    {"Ngày ban hành:", "Issued on:"},
	"outgoing.sheet_number": {"Số trong sổ văn bản đi:", "Number in the register:"},
	"outgoing.sheet_belongs": {
		"Trang này là một phần của văn bản “%s”. Chữ ký số bảo đảm toàn bộ tệp; mã QR xác thực số, ngày và hồ sơ.",
		"This page is a part of “%s”. The signatures cover the whole file; the QR code proves number, day and dossier.",
	},
	"outgoing.sheet_note": {
		"%s ký số lúc %s. Văn bản chỉ được ban hành khi có số, ngày và chữ ký số của cơ quan.",
		"Signed digitally by %s at %s. It is issued only once it has its number, day and the office's signature.",
	},

	"clerk.title":   {"Cấp số, ban hành", "Number and issue"},
	"clerk.count":   {"Chờ cấp số, ban hành", "To number and issue"},
	"clerk.ready":   {"%s văn bản chờ ban hành", "%s document to issue|%s documents to issue"},
	"clerk.empty":   {"Không có văn bản nào chờ ban hành.", "No document waits to be issued."},
	"clerk.issue":   {"Cấp số và ban hành các văn bản đã chọn", "Number and issue those ticked"},
	"clerk.one":     {"Cấp số và ban hành", "Number and issue it"},
	"clerk.all":     {"Chọn tất cả", "Tick all"},
	"clerk.signed":  {"Đã ký số", "Signed digitally"},
	"clerk.by_hand": {"Cần ký tay", "To be signed by hand"},
	"clerk.how": {
		"Số được cấp theo thứ tự trong danh sách. Hệ thống điền số, ngày hôm nay, và đóng dấu văn bản đã ký số.",
		"Numbers follow the order of the list. Number and today's date are filled in, and what was signed " +
			"digitally is sealed.",
	},
	"clerk.sign_how": {
		"Số và ngày để trống; văn thư điền khi ban hành.",
		"Number and day are blank; the records clerk fills them in.",
	},
	"clerk.issued": {"Đã ban hành %s văn bản", "%s document issued|%s documents issued"},
	"clerk.left":   {"Chưa ban hành %s: %s", "Not issued, %s: %s"},
	"clerk.passed": {
		"Đã chuyển văn thư %s văn bản để cấp số, ban hành",
		"%s document waits for the records clerk|%s documents wait for the records clerk",
	},
	"clerk.no_change": {
		"Văn bản đang chờ văn thư ban hành nên không sửa được. Hãy nhờ văn thư hoặc người ký trả lại.",
		"The document waits for the records clerk and cannot be changed. Ask the clerk or the signatory to send " +
			"it back.",
	},
	"clerk.not_signed": {
		"Văn bản không còn chờ ban hành: đã được ban hành, bị trả lại, hoặc hồ sơ đã thay đổi sau khi ký.",
		"The document does not wait any more: it was issued or sent back, or its dossier has changed since it was " +
			"signed.",
	},
	"clerk.signatory_gone": {
		"%s hiện không còn quyền ký hồ sơ này. Hãy trả lại để người khác ký.",
		"%s may not sign this dossier any more. Send it back, so that somebody else signs.",
	},
	"proposal.stage.signed": {"Chờ văn thư ban hành", "Waits for the records clerk"},
	"proposal.recorded":     {"Đã ghi nhận %s quyết định", "%s decision recorded|%s decisions recorded"},
	"proposal.by_hand": {
		"Đã ghi nhận %s quyết định, văn bản không có chữ ký số: hãy in, ký tay và đóng dấu",
		"%s decision recorded without a digital signature: print, sign and seal it by hand|" +
			"%s decisions recorded without digital signatures: print, sign and seal them by hand",
	},

	"refusal.title":    {"Thông báo không chấp thuận", "Notice of refusal"},
	"refusal.person":   {"%s, số định danh %s", "%s, identity number %s"},
	"refusal.decree":   {"Nghị định số %s", "Decree %s"},
	"refusal.circular": {"Thông tư số %s", "Circular %s"},
	"refusal.law":      {"văn bản số %s", "the legal text %s"},
	"refusal.address":  {"địa chỉ: %s", "address: %s"},
	"refusal.text": {
		"Sau khi xem xét hồ sơ %s của %s, tiếp nhận ngày %s, về “%s”, %s không chấp thuận hồ sơ với lý do sau:",
		"Having examined dossier %s of %s, accepted on %s, about “%s”, %s rejects it for these reasons:",
	},
	"refusal.reason_how": {
		"Được in vào thông báo không chấp thuận gửi người nộp hồ sơ. Nêu rõ điều, khoản làm căn cứ.",
		"It is printed in the notice for the applicant. Name the article that it rests on.",
	},
	"refusal.pin_how": {
		"Khi không chấp thuận chỉ cần nhập lý do và mã PIN: hệ thống lập, cấp số và ký thông báo.",
		"A rejection needs only its reason and the PIN: the notice is made, numbered and signed.",
	},
	"notice.rejected_unsigned": {
		"Đã ghi nhận quyết định. Thông báo không chấp thuận chưa có chữ ký: hãy in, ký tay và đóng dấu.",
		"The decision is recorded. The letter of the rejection bears no signature: print, sign and seal it by hand.",
	},
	"notice.at_clerk": {
		"Đã chuyển văn thư. Quyết định được ghi nhận khi văn thư ban hành.",
		"It waits for the records clerk. The decision is recorded when the clerk issues it.",
	},

	"liaison.past_due": {
		"Hạn trả lời %s muộn hơn hạn giải quyết hồ sơ (%s). Thời hạn vẫn chạy và không ký được khi còn chờ trả lời, " +
			"nên hồ sơ có thể trễ hạn.",
		"The answer is asked for by %s, after the dossier is due (%s). The clock runs on, and nobody can decide " +
			"while the answer is awaited, so the dossier may be late.",
	},
	"liaison.late_choose": {
		"Hãy chọn ngày sớm hơn, hoặc đánh dấu để vẫn gửi.", "Choose an earlier day, or tick to send it all the same.",
	},
	"liaison.late_confirm": {"Vẫn gửi, dù hồ sơ có thể trễ hạn", "Send it, though the dossier may be late"},
	"liaison.late_extend":  {"Gia hạn hồ sơ trước", "Extend the dossier first"},
	"liaison.late_ask":     {"Người ký duyệt có thể gia hạn hồ sơ trước.", "A signatory can extend the dossier first."},
}
