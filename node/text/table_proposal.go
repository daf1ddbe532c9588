package text

// proposals has the words of drafts, templates and the signatory's queue.
var proposals = map[string]phrase{
	"proposal.queue":    {"Trình ký", "For signing"},
	"proposal.to_sign":  {"Chờ tôi ký", "To sign"},
	"proposal.to_mend":  {"Dự thảo bị trả lại", "Drafts sent back"},
	"proposal.draft":    {"Soạn dự thảo, trình ký", "Draft and propose"},
	"proposal.review":   {"Xem đề xuất và ký", "Read the proposal and sign"},
	"proposal.outcome":  {"Đề xuất", "Proposal"},
	"proposal.reason":   {"Lý do không chấp thuận", "Reason for rejecting"},
	"proposal.note":     {"Ý kiến trình", "Note for the signatory"},
	"proposal.note_how": {"Chỉ cán bộ trong cơ quan đọc được.", "It stays in the office."},
	"proposal.content_how": {
		"Được đưa vào mẫu. Mỗi dòng là một đoạn.",
		"It goes into the template. Each line is a paragraph.",
	},
	"proposal.source":        {"Dự thảo", "Draft"},
	"proposal.from_template": {"Theo mẫu, với nội dung dưới đây", "The template, with the text below"},
	"proposal.from_none":     {"Bước này không ra văn bản", "This step gives no document"},
	"proposal.file":          {"Tải lên bản đã sửa (DOCX, PDF)", "Upload an edited draft (DOCX, PDF)"},
	"proposal.file_how": {
		"Trong DOCX, giữ nguyên {{số}}, {{ngày ký}}, {{CHỨC VỤ}}, {{người ký}}: hệ thống điền khi ký.",
		"In a DOCX, leave the fields in double braces: number, date, title and name are filled in for " +
			"signing.",
	},
	"proposal.download": {"Tải dự thảo về để sửa", "Download the draft to edit it"},
	"proposal.open":     {"Mở bản PDF", "Open the PDF"},
	"proposal.save":     {"Lưu và xem", "Save and look"},
	"proposal.propose":  {"Trình ký", "Propose"},
	"proposal.finishes": {"Trình ký cũng hoàn thành bước: %s.", "Proposing also finishes the step: %s."},
	"proposal.takes_back": {
		"Nếu chỉ lưu, dự thảo được rút khỏi danh sách chờ ký.",
		"If you only save, the draft leaves the signatory's queue.",
	},
	"proposal.posted": {
		"Đang niêm yết công khai đến hết ngày %s. Có thể lưu dự thảo ngay; trình ký sau ngày đó.",
		"The public posting lasts until the end of %s. You can save the draft already, and propose it after that day.",
	},
	"proposal.checks_left": {
		"Có thể lưu dự thảo ngay. Chỉ trình ký được từ bước cuối trước khi quyết định.",
		"You can save the draft already. It is proposed at the last step before the decision.",
	},
	"proposal.by":          {"Người trình", "Proposed by"},
	"proposal.tick":        {"Chọn để ký, xem hồ sơ tiếp", "Tick it and read the next"},
	"proposal.back":        {"Trả lại chuyên viên", "Send back to the specialist"},
	"proposal.back_why":    {"Lý do trả lại", "Reason for sending it back"},
	"proposal.back_before": {"Lần trước trả lại vì", "Sent back before for"},
	"proposal.edit":        {"Sửa dự thảo", "Edit the draft"},
	"proposal.otherwise":   {"Tự ra quyết định", "Decide without the proposal"},
	"proposal.dossier":     {"Toàn bộ hồ sơ", "The whole dossier"},
	"proposal.sign_one":    {"Ký ngay hồ sơ này", "Sign this one alone"},
	"proposal.sign":        {"Ký các hồ sơ đã chọn", "Sign those ticked"},
	"proposal.sign_how": {
		"Quyết định đúng như đề xuất và dự thảo đang hiển thị. Hồ sơ vừa bị sửa sẽ không được ký.",
		"You decide exactly as proposal and draft are shown. What has changed meanwhile is not signed.",
	},
	"proposal.keyless": {
		"Bạn chưa có chữ ký số tại đây. Quyết định được ghi nhận, nhưng kết quả không có chữ ký số: hãy in, " +
			"ký tay và đóng dấu.",
		"You have no digital signature here. The decision is recorded, but its result bears none: print, " +
			"sign and seal it by hand.",
	},
	"proposal.ready":   {"%s hồ sơ chờ ký", "%s dossier to sign|%s dossiers to sign"},
	"proposal.decided": {"Đã ký %s quyết định", "%s decision signed|%s decisions signed"},
	"proposal.left":    {"Chưa ký %s: %s", "Not signed, %s: %s"},
	"proposal.read":    {"Xem lần lượt từng hồ sơ", "Read them one by one"},
	"proposal.all":     {"Chọn tất cả hồ sơ không có cảnh báo", "Tick all without a warning"},
	"proposal.untick":  {"Bỏ chọn", "Tick none"},
	"proposal.others":  {"Hồ sơ đang ở bước quyết định", "Dossiers at their decision"},
	"proposal.empty": {
		"Không có hồ sơ nào chờ quyết định. Chuyên viên trình ký từ trang của hồ sơ.",
		"No dossier waits for a decision. A specialist proposes from the page of a dossier.",
	},
	"proposal.more":           {"Các hồ sơ tiếp theo", "The next dossiers"},
	"proposal.no_draft":       {"Không có dự thảo nào được trình.", "No draft is proposed."},
	"proposal.stage.missing":  {"Chưa có đề xuất", "No proposal yet"},
	"proposal.stage.drafted":  {"Đang soạn, chưa trình", "Drafted, not proposed"},
	"proposal.stage.proposed": {"Đã trình, chờ ký", "Proposed"},
	"proposal.stage.back":     {"Bị trả lại", "Sent back"},
	"proposal.stage.outdated": {"Hồ sơ đã thay đổi, cần trình lại", "Changed: propose again"},
	"proposal.doubt.person": {
		"Dự thảo không có tên chủ hồ sơ, cũng không có mã hồ sơ. Có nhầm tệp không?",
		"The draft has neither the applicant's name nor the dossier's code. Is it the right file?",
	},
	"proposal.doubt.number": {
		"Trong dự thảo không có số văn bản đã nhập.",
		"The draft does not bear the number that was typed.",
	},
	"proposal.doubt.note": {
		"Có ghi chú nội bộ mới sau khi trình ký. Mở hồ sơ để đọc trước khi ký.",
		"An internal note was written after the proposal. Open the dossier and read it before signing.",
	},
	"proposal.doubt.more": {
		"Hồ sơ có diễn biến mới sau khi trình.",
		"Something was added to the dossier after the proposal.",
	},
	"proposal.doubt.changed": {
		"Đã thay đổi sau khi bạn chọn. Hãy xem lại.",
		"It has changed since you ticked it. Read it again.",
	},
	"proposal.changed": {
		"Dự thảo, hồ sơ hoặc ngày ký đã thay đổi sau khi bạn mở trang. Hãy xem lại.",
		"The draft, the dossier or the day has changed since you opened the page. Read it again.",
	},
	"proposal.other_saved": {
		"Dự thảo hoặc hồ sơ vừa được sửa ở nơi khác. Xem bản hiện tại bên cạnh; gửi lại để thay bằng bản " +
			"của bạn.",
		"The draft or dossier was just changed elsewhere. Look at it as it stands; send again to replace it " +
			"by yours.",
	},
	"proposal.need_file": {
		"Chọn tệp dự thảo, hoặc dùng mẫu",
		"Choose the file of the draft, or use the template",
	},
	"proposal.need_reason": {"Nhập lý do không chấp thuận", "Enter the reason for rejecting"},
	"proposal.need_title":  {"Nhập tên loại văn bản", "Enter the kind of document"},
	"proposal.need_number": {
		"Nhập số, ký hiệu đã in trong tệp. Sổ văn bản đi chỉ tự điền số vào tệp DOCX có {{số}}",
		"Enter the number that the file bears. The register fills in only a DOCX that has the field of the number",
	},
	"proposal.need_back":   {"Nhập lý do trả lại", "Enter why you send it back"},
	"proposal.need_pin":    {"Nhập mã PIN ký số", "Enter the PIN of your key"},
	"proposal.need_choice": {"Chọn từ 1 đến %s hồ sơ", "Tick 1 to %s dossiers"},
	"proposal.number_taken": {
		"Năm nay số này đã dùng cho hồ sơ %s. Hãy lấy số khác.",
		"Dossier %s has this number this year. Take another.",
	},
	"proposal.unknown_field": {
		"Không có trường %s. Sửa theo danh sách ở trang Mẫu kết quả.",
		"There is no field %s. The page of templates lists the fields.",
	},
	"proposal.field_left": {
		"Dự thảo còn trường chưa điền, bắt đầu bằng {{. Hệ thống không điền được vào PDF: hãy gõ giá trị " +
			"vào đó.",
		"The draft still has a field that begins with {{. A PDF is not filled in: type the value there.",
	},
	"proposal.letter": {
		"Hệ thống không in được ký tự %s. Hãy bỏ phần đó, hoặc lưu dự thảo thành PDF rồi tải lên.",
		"The character %s cannot be printed here. Remove that, or save the draft as PDF and upload it.",
	},
	"proposal.no_room": {
		"Dự thảo quá dài, hoặc có chữ hay hình nằm ngoài trang giấy. Hãy lưu thành PDF rồi tải lên.",
		"The draft is too long, or some text or picture lies off its page. Save it as PDF and upload that.",
	},
	"proposal.noted":      {"Trình ký, đề xuất: %s.", "Proposed: %s."},
	"proposal.noted_back": {"Trả lại chuyên viên: %s", "Sent back: %s"},
	"proposal.day":        {"ngày %02d tháng %s năm %d", "%02d/%s/%d"},
	"proposal.head":       {"Thủ trưởng cơ quan", "Head of the office"},
	"proposal.basis":      {"Căn cứ %s;", "Pursuant to %s;"},
	"proposal.decision":   {"Quyết định", "Decision"},
	"proposal.notice":     {"Thông báo", "Notice"},
	"notice.draft_saved":  {"Đã lưu dự thảo, chưa trình ký.", "The draft is saved, and not proposed yet."},
	"notice.proposed":     {"Đã trình ký.", "Proposed to the signatory."},
	"notice.draft_back": {
		"Đã trả lại chuyên viên hồ sơ vừa xem.",
		"The dossier that you read is back with its specialist.",
	},
	"notice.template": {"Đã lưu thay đổi về mẫu.", "The template is changed."},
	"docx.malformed": {
		"Không đọc được tệp. Trong Word hoặc LibreOffice, lưu lại dạng .docx (không phải .doc, .odt), không " +
			"đặt mật khẩu.",
		"The file cannot be read. In Word or LibreOffice, save it as .docx (not .doc or .odt), without a " +
			"password.",
	},
	"docx.too_large": {
		"Văn bản hoặc ảnh trong đó quá lớn. Hãy nén ảnh (Compress Pictures), hoặc lưu thành PDF rồi tải lên.",
		"The document or its pictures are too large. Compress the pictures, or save it as PDF and upload that.",
	},
	"docx.changes": {
		"Tệp còn sửa đổi đang theo dõi (Track Changes). Chấp nhận hoặc từ chối tất cả rồi tải lên lại.",
		"The file has tracked changes. Accept or reject them all, and upload it again.",
	},
	"docx.picture": {
		"Tệp có hình mà hệ thống không dàn trang được: hình xoay, hình gộp nhóm, hình tròn, WordArt, biểu đồ hoặc " +
			"ảnh WMF, EMF. Hãy thay bằng ảnh PNG, JPEG, hoặc lưu dự thảo thành PDF rồi tải lên.",
		"The file has a figure that cannot be laid out here: a turned, grouped or round shape, WordArt, a chart, " +
			"or a WMF or EMF picture. Replace it with a PNG or JPEG picture, or upload the draft as PDF.",
	},
	"docx.old_font": {
		"Tệp dùng phông chữ cũ (.VnTime, VNI) hoặc phông ký hiệu. Chuyển sang Unicode, hoặc lưu thành PDF " +
			"rồi tải lên.",
		"The file uses an old font (.VnTime, VNI) or one of symbols. Convert it to Unicode, or upload it as " +
			"PDF.",
	},
	"docx.feature": {
		"Tệp có công thức, kiểu đánh số riêng hoặc phần khác mà hệ thống không dàn trang " +
			"được. Hãy bỏ phần đó, hoặc lưu dự thảo thành PDF rồi tải lên.",
		"The file has a formula, special numbering or another part that cannot be " +
			"laid out here. Remove that, or save the draft as PDF and upload it.",
	},
	"template.title": {"Mẫu kết quả", "Templates of results"},
	"template.how": {
		"Tải mẫu về, sửa bằng Word hoặc LibreOffice, rồi tải lên. Thủ tục không có mẫu riêng của cơ quan " +
			"hay của danh mục thì dùng mẫu chung.",
		"Download the template, edit it in Word or LibreOffice, and upload it. A procedure without one of " +
			"the office or the catalogue uses the general one.",
	},
	"template.general":   {"Mẫu chung của cơ quan", "The office's general template"},
	"template.get":       {"Tải mẫu đang dùng (DOCX)", "Download the template in use (DOCX)"},
	"template.file":      {"Tệp mẫu (DOCX)", "Template (DOCX)"},
	"template.need_file": {"Chọn tệp mẫu", "Choose the file of the template"},
	"template.remove":    {"Thôi dùng mẫu đã tải lên", "Stop using the uploaded template"},
	"template.put":       {"Lưu mẫu", "Save the template"},
	"template.own":       {"Mẫu của cơ quan", "Templates of the office"},
	"template.none": {
		"Chưa có. Các thủ tục dùng mẫu có sẵn.",
		"None yet. Procedures use the built-in ones.",
	},
	"template.fields": {"Các trường", "Fields"},
	"template.gives":  {"Hệ thống điền", "What is filled in"},
	"template.type":   {"Gõ trong mẫu", "What to type"},
	"template.fields_how": {
		"Có thể gõ không dấu. Gõ tên trường bằng chữ hoa thì giá trị được in hoa.",
		"Accents may be left out. A name in capitals gives its value in capitals.",
	},
	"template.field.so":               {"Số, ký hiệu (khi ký)", "Number (at signing)"},
	"template.field.ngay_ky":          {"Ngày … tháng … năm … (khi ký)", "Date in words (at signing)"},
	"template.field.chuc_vu":          {"Chức vụ người ký (khi ký)", "Signatory's title (at signing)"},
	"template.field.nguoi_ky":         {"Họ tên người ký (khi ký)", "Signatory's name (at signing)"},
	"template.field.co_quan":          {"Cơ quan ban hành", "This office"},
	"template.field.co_quan_chu_quan": {"Cơ quan chủ quản, nếu có", "The body above it, if any"},
	"template.field.co_quan_ban_hanh": {"Tên cơ quan, ngắt dòng cho đầu văn bản", "This office, as a letterhead"},
	"template.field.dia_danh":         {"Địa danh", "Place"},
	"template.field.ten_van_ban":      {"Tên loại văn bản", "Kind of document"},
	"template.field.noi_dung":         {"Nội dung do chuyên viên soạn", "The specialist's text"},
	"template.field.noi_dung_them":    {"Nội dung thêm, nếu có", "Further text, if any"},
	"template.field.nguoi_dung_dau":   {"Chức danh người đứng đầu và tên cơ quan", "The head of this office, by title"},
	"template.field.thu_tuc":          {"Tên thủ tục", "Name of the procedure"},
	"template.field.ma_thu_tuc":       {"Mã thủ tục", "Code of the procedure"},
	"template.field.can_cu":           {"Các căn cứ pháp lý", "Legal bases"},
	"template.field.ma_ho_so":         {"Mã hồ sơ", "Code of the dossier"},
	"template.field.ngay_tiep_nhan":   {"Ngày tiếp nhận", "Day of acceptance"},
	"template.field.ho_ten":           {"Họ tên chủ hồ sơ", "Name of the person concerned"},
	"template.field.so_dinh_danh":     {"Số định danh, mã số thuế", "Identity number or tax code"},
	"template.field.dia_chi":          {"Địa chỉ", "Address"},
	"template.field.dien_thoai":       {"Điện thoại", "Telephone"},
	"template.field.thu_dien_tu":      {"Thư điện tử", "E-mail"},
	"template.field.to_khai":          {"Toàn bộ tờ khai", "All answers of the form"},
}
