package text

// entries are the words about where a result comes from, and about ministries' registers.
var entries = map[string]phrase{
	"origin.title": {"Loại kết quả", "Kind of result"},
	"origin.own":   {"Văn bản do cơ quan giải quyết ban hành.", "The office issues this document itself."},
	"origin.register": {
		"Kết quả được cấp từ hệ thống của bộ chuyên ngành: %s.", "The result comes from a ministry's system: %s.",
	},
	"origin.bundle": {
		"Kết quả của bước “%s” được cấp từ hệ thống của bộ chuyên ngành: %s.",
		"The result of the step “%s” comes from a ministry's system: %s.",
	},
	"origin.unknown": {
		"Danh mục chưa có mẫu của kết quả này; cơ quan giải quyết dùng văn bản của mình.",
		"The catalogue has no template of this result; the office uses a document of its own.",
	},
	"origin.edit": {
		"Để đổi, sửa phụ lục “Loại kết quả”.", "To change it, edit the annex “Kinds of results”.",
	},
	"origin.upload": {
		"Danh mục chưa có mẫu của kết quả này, nên không có dự thảo sẵn. Tải lên tệp của cơ quan (DOCX hoặc PDF), " +
			"hoặc đưa mẫu của cơ quan lên một lần để dùng cho mọi hồ sơ.",
		"The catalogue has no template of this result, so no draft is offered. Upload the office's file (DOCX or " +
			"PDF), or upload the office's template once for all dossiers.",
	},
	"origin.file":         {"Tệp của cơ quan (DOCX, PDF)", "The office's file (DOCX, PDF)"},
	"origin.put_template": {"Đưa mẫu của cơ quan lên", "Upload the office's template"},
	"origin.type":         {"Hoặc tự gõ nội dung", "Or type the text yourself"},
	"origin.type_how": {
		"Chỉ khi không tải tệp lên. Văn bản sẽ có đúng những gì bạn gõ.",
		"Only where you upload no file. The document says exactly what you type.",
	},
	"origin.no_template": {
		"Kết quả này chưa có mẫu. Chọn tệp của cơ quan, tự gõ nội dung, hoặc đưa mẫu của cơ quan lên.",
		"This result has no template. Choose the office's file, type the text, or upload the office's template.",
	},
	"origin.no_imitation": {
		"Kết quả này chỉ do “%s” cấp, không soạn tại đây. Nhập hồ sơ vào hệ thống đó, rồi ghi lại số và tệp.",
		"Only “%s” issues this result: it is not drafted here. Enter the dossier there, then record number and file.",
	},
	"origin.title_taken": {
		"Giấy có tên này chỉ do “%s” cấp, không soạn từ mẫu. Đổi tên văn bản, hoặc tải lên tệp do hệ thống đó cấp.",
		"Only “%s” issues a paper of this title: no template makes it. Change the title, or upload that system's file.",
	},
	"origin.not_entered": {
		"Chưa ghi số và tệp từ hệ thống của bộ. Mở “Nhập vào hệ thống của bộ” và ghi trước.",
		"Number and file of the ministry's system are not recorded. Open “Enter in the ministry's system” first.",
	},
	"origin.as_it_is": {
		"Người nộp nhận nguyên tệp do hệ thống của bộ cấp: %s. Tại đây không ký thêm vào tệp.",
		"The applicant gets the file of the ministry's system as it is: %s. Nothing is signed into it here.",
	},
	"origin.with_file":     {"Chỉ cần khi tải lên một tệp để ký tại đây.", "Only for a file to be signed here."},
	"origin.from_register": {"Tệp do hệ thống của bộ cấp", "The file of the ministry's system"},
	"origin.propose":       {"Đề xuất quyết định", "Propose a decision"},
	"origin.otherwise":     {"Đề xuất không chấp thuận", "Propose a rejection"},

	"act.registered": {"Ghi số đăng ký từ hệ thống của bộ", "Entry in the ministry's system recorded"},
	"act.register":   {"Nhập vào hệ thống của bộ", "Enter in the ministry's system"},
	"act.register_text": {
		"Số và tệp được ghi vào hồ sơ. Nếu sai, ghi lại; lịch sử giữ cả hai lần.",
		"Number and file are recorded in the dossier. If one is wrong, record it again; the history keeps both.",
	},
	"act.register_do": {"Ghi số và tệp", "Record number and file"},
	"notice.register": {"Đã ghi số và tệp từ hệ thống của bộ.", "The ministry's number and file are recorded."},

	"entry.proposes": {
		"Hồ sơ đồng thời được trình người ký duyệt với đề xuất chấp thuận.",
		"The dossier also goes to the signatory, with the proposal to approve it.",
	},
	"entry.copy_to": {"1. Chép vào: %s", "1. Copy into: %s"},
	"entry.record":  {"2. Ghi lại số và tệp", "2. Record number and file"},
	"entry.order_form": {
		"Thứ tự theo tờ khai. Danh mục chưa có thứ tự trên màn hình của hệ thống đó.",
		"The order is that of the official form. The catalogue does not know the order on that system's screen.",
	},
	"entry.order_system": {
		"Thứ tự theo hệ thống đó, như danh mục ghi.", "The order is that system's, as the catalogue has it.",
	},
	"entry.copy":   {"Chép", "Copy"},
	"entry.copied": {"Đã chép:", "Copied:"},
	"entry.copy_how": {
		"Bấm “Chép” hoặc Enter: con trỏ tự sang mục sau.", "Click “Copy” or press Enter: the focus moves to the next item.",
	},
	"entry.not_copied": {
		"Trình duyệt không cho chép. Nội dung đã được chọn: bấm Ctrl+C.",
		"The browser refuses to copy. The answer is selected: press Ctrl+C.",
	},
	"entry.row":       {"%s, dòng %d", "%s, row %d"},
	"entry.commune":   {"Xã, phường", "Commune"},
	"entry.province":  {"Tỉnh, thành phố", "Province"},
	"entry.in_words":  {"bằng chữ", "in words"},
	"entry.no_answer": {"Chưa khai", "Not answered"},
	"entry.on_paper": {
		"Tờ khai chưa được nhập vào hồ sơ. Chép từ tờ khai giấy, hoặc nhập câu trả lời vào hồ sơ trước.",
		"The answers are not typed into the dossier. Copy from the paper form, or enter them in the dossier first.",
	},
	"entry.changed": {
		"Hồ sơ đã được sửa hoặc bổ sung sau khi ghi số. Đối chiếu lại với hệ thống của bộ.",
		"The dossier was corrected or completed after the entry. Compare it with the ministry's system again.",
	},
	"entry.title":  {"Đăng ký trên hệ thống của bộ", "Entry in the ministry's system"},
	"entry.system": {"Hệ thống", "System"},
	"entry.number": {"Số đăng ký", "Number of the entry"},
	"entry.volume": {"Quyển số", "Volume"},
	"entry.day":    {"Ngày đăng ký", "Day of the entry"},
	"entry.file":   {"Tệp do hệ thống cấp", "The file that the system issued"},
	"entry.file_how": {
		"Bản điện tử, hoặc bản quét của giấy đã in. Người nộp nhận đúng tệp này, chữ ký số giữ nguyên.",
		"The electronic paper, or a scan of the printed one. The applicant gets this very file, with its signatures.",
	},
	"entry.file_kept": {"Để trống: giữ tệp đã ghi.", "Leave it empty to keep the recorded file."},
	"entry.decides": {
		"Khi chấp thuận, kết quả là tệp đã ghi từ hệ thống của bộ (%s). Không cần chọn tệp.",
		"An approval gives the file that was recorded from the ministry's system (%s). You need not choose one.",
	},
	"entry.given": {
		"Đã chấp thuận %s hồ sơ. Kết quả là tệp do hệ thống của bộ cấp",
		"%s dossier approved, with the ministry's file as its result|%s dossiers approved, with the ministry's files",
	},
	"entry.list": {"Chưa nhập vào hệ thống của bộ", "Not entered in a ministry's system"},
	"entry.list_text": {
		"Hồ sơ hộ tịch, đất đai, đăng ký kinh doanh chưa ghi số từ hệ thống của bộ; hồ sơ cũ nhất ở trên. " +
			"Không gồm hồ sơ đang chờ người nộp hoặc cơ quan khác.",
		"Dossiers of civil status, land and business without a number from the ministry's system, the oldest first. " +
			"Those that wait for the applicant or another office are left out.",
	},
	"entry.count":    {"%s hồ sơ", "%s dossier|%s dossiers"},
	"entry.none":     {"Không còn hồ sơ nào phải nhập.", "Nothing is left to enter."},
	"entry.accepted": {"Tiếp nhận", "Accepted"},
	"entry.approved": {"Đã chấp thuận, chưa ghi số", "Approved, and no number is recorded"},
	"entry.in_outage": {
		"Đã chờ trong lúc gián đoạn: %s", "It waited during an outage: %s",
	},
	"entry.outage": {
		"Gián đoạn: %s, %s. Nhập bù các hồ sơ dưới đây khi hệ thống của bộ dùng được.",
		"Outage: %s, %s. Enter the dossiers below as soon as the ministry's system can be reached.",
	},
	"entry.before": {"Trang trước", "Previous page"},
	"entry.after":  {"Trang sau", "Next page"},
}

// ownRates are the words about the amounts that an office enters for fees that the catalogue does not know.
var ownRates = map[string]phrase{
	"own_rate.title": {"Mức thu của cơ quan", "The office's rates"},
	"own_rate.text": {
		"Với khoản phí, lệ phí mà danh mục chưa có mức thu, nhập mức thu một lần cho cả cơ quan. Mức do tỉnh công bố " +
			"luôn được ưu tiên. Hồ sơ đã xác định số tiền giữ nguyên số tiền đó.",
		"Where the catalogue does not know a fee, enter its amount once for the whole office. A rate that the " +
			"province publishes always wins. Dossiers that were charged keep their amounts.",
	},
	"own_rate.enter":       {"Nhập mức thu cho cơ quan", "Enter a rate for the office"},
	"own_rate.save":        {"Lưu mức thu", "Save the rate"},
	"own_rate.amount":      {"Mức thu (đồng)", "Amount (đồng)"},
	"own_rate.amount_hint": {"Nhập 0 nếu không thu.", "Enter 0 where nothing is charged."},
	"own_rate.per":         {"Tính theo", "Counted"},
	"own_rate.per_dossier": {"mỗi hồ sơ", "a dossier"},
	"own_rate.channel":     {"Áp dụng khi", "It holds for filing"},
	"own_rate.any_channel": {"nộp theo mọi cách", "in any way"},
	"own_rate.from":        {"Áp dụng cho hồ sơ nộp từ ngày", "For dossiers filed from"},
	"own_rate.basis":       {"Căn cứ pháp lý", "Legal source"},
	"own_rate.basis_hint": {
		"Số, ngày và cơ quan ban hành của văn bản quy định mức thu. Người nộp sẽ đọc.",
		"Number, day and issuer of the text that sets the amount. Applicants read it.",
	},
	"own_rate.need_basis": {
		"Nhập văn bản quy định mức thu, không quá 200 ký tự.", "Name the text that sets the amount, in 200 letters.",
	},
	"own_rate.not_unknown": {
		"Chọn một thủ tục mà danh mục chưa có mức thu.", "Choose a procedure whose fee the catalogue does not know.",
	},
	"own_rate.choose":     {"Chọn một mục trong danh sách.", "Choose from the list."},
	"own_rate.entered":    {"Mức thu đã nhập", "Rates that were entered"},
	"own_rate.none":       {"Cơ quan chưa nhập mức thu nào.", "The office has entered no rate."},
	"own_rate.by":         {"Người nhập", "Entered by"},
	"own_rate.replaced":   {"Đã thay bằng mức nhập sau", "Replaced by a later entry"},
	"own_rate.overridden": {"Không áp dụng: tỉnh đã công bố mức thu", "Not in force: the province has published a rate"},
	"own_rate.at_office":  {"Mức thu tại %s", "The rate at %s"},
	"own_rate.once": {
		"Để không phải nhập lại: vào “Mức thu của cơ quan” trong trình đơn.",
		"To enter it only once, open “The office's rates” in the menu.",
	},
	"own_rate.if_typed": {"Tiền mặt, nếu nhập số tiền", "In cash, if an amount is typed"},
	"own_rate.pay_now":  {"Thu phí, lệ phí ngay", "Take the fee now"},
	"own_rate.why_only": {"Chỉ ghi khi không thu ngay.", "Only if the fee is not taken now."},
	"own_rate.not_now":  {"Chưa thu", "Not now"},
	"notice.own_rate":   {"Đã lưu mức thu cho cơ quan.", "The rate is saved for the office."},
}
