package text

// moveIn has the words of what comes from the system before this one.
var moveIn = map[string]phrase{
	"earlier.title":  {"Hồ sơ chuyển từ hệ thống cũ", "Moved in from the system before"},
	"earlier.moved":  {"Chuyển từ hệ thống cũ, mã %s", "Moved in from the system before, code %s"},
	"earlier.code":   {"Mã trên hệ thống cũ", "Code in the system before"},
	"earlier.system": {"Hệ thống cũ", "System before"},
	"earlier.by":     {"Người chuyển dữ liệu", "Moved in by"},
	"earlier.proof":  {"Xác thực", "Proof"},
	"earlier.unsigned": {
		"Ngày tháng và các việc trước khi chuyển được chép từ hệ thống cũ, không được ký trên hệ thống này.",
		"Dates and acts from before the move are copied from the system before. They were not signed here.",
	},
	"earlier.history": {
		"Quá trình trên hệ thống cũ (không ký tại đây)",
		"History in the system before (not signed here)",
	},
	"earlier.done": {"Đã làm trên hệ thống cũ", "Done in the system before"},
	"earlier.due": {
		"Ngày hẹn trả do hệ thống cũ ấn định và được giữ nguyên khi chuyển.",
		"The system before set the due date, and the move kept it.",
	},
	"earlier.check": {
		"Nếu là mã của hệ thống cũ, kiểm tra cả bốn số cuối",
		"If the system before gave the code, check the four digits too",
	},
	"evidence.note.earlier": {
		"Những việc trước %s: hồ sơ được chuyển từ hệ thống cũ, ngày tháng và quá trình ở đó không được ký tại đây.",
		"What was done before %s: it was moved in from another system, whose dates and acts were not signed here.",
	},

	"movein.sheet.offices":  {"Cơ quan", "Offices"},
	"movein.sheet.accounts": {"Tài khoản", "Accounts"},
	"movein.sheet.dossiers": {"Hồ sơ", "Dossiers"},
	"movein.sheet.papers":   {"Giấy tờ", "Papers"},
	"movein.sheet.answers":  {"Tờ khai", "Answers"},
	"movein.sheet.history":  {"Quá trình", "History"},

	"movein.column.office_code": {"Mã cơ quan", "Office code"},
	"movein.column.office_name": {"Tên cơ quan", "Office name"},
	"movein.column.level":       {"Cấp", "Level"},
	"movein.column.parent":      {"Cơ quan cấp trên", "Office above"},
	"movein.column.english":     {"Tên tiếng Anh", "English name"},
	"movein.column.unit":        {"Mã đơn vị hành chính", "Unit code"},
	"movein.column.place":       {"Địa bàn", "Place"},
	"movein.column.phone":       {"Điện thoại", "Phone"},
	"movein.column.address":     {"Địa chỉ", "Address"},
	"movein.column.office":      {"Cơ quan", "Office"},
	"movein.column.name":        {"Họ và tên", "Name"},
	"movein.column.role":        {"Vai trò", "Roles"},
	"movein.column.login":       {"Tên đăng nhập", "Login"},
	"movein.column.field":       {"Lĩnh vực", "Fields"},
	"movein.column.email":       {"Thư điện tử", "E-mail"},
	"movein.column.code":        {"Mã hồ sơ", "Dossier code"},
	"movein.column.procedure":   {"Mã thủ tục", "Procedure code"},
	"movein.column.accepted":    {"Ngày tiếp nhận", "Accepted"},
	"movein.column.due":         {"Ngày hẹn trả", "Due"},
	"movein.column.identity":    {"Số định danh", "Identity number"},
	"movein.column.status":      {"Trạng thái", "Status"},
	"movein.column.since":       {"Trạng thái từ ngày", "Status since"},
	"movein.column.step":        {"Bước đang làm", "Step at hand"},
	"movein.column.note":        {"Ghi chú", "Note"},
	"movein.column.paid":        {"Phí đã thu", "Fee paid"},
	"movein.column.owed":        {"Phí còn phải thu", "Fee owed"},
	"movein.column.paper":       {"Tên giấy tờ", "Paper"},
	"movein.column.originals":   {"Bản chính", "Originals"},
	"movein.column.copies":      {"Bản sao", "Copies"},
	"movein.column.file":        {"Tệp", "File"},
	"movein.column.at":          {"Thời điểm", "Time"},
	"movein.column.what":        {"Nội dung xử lý", "What was done"},
	"movein.column.question":    {"Mục khai", "Question"},
	"movein.column.answer":      {"Nội dung khai", "Answer"},
	"movein.column.row":         {"Dòng của bảng", "Row of the table"},
	"movein.column.by":          {"Người xử lý", "Officer"},

	"movein.status.processing": {"Đang xử lý", "Processing"},
	"movein.status.supplement": {"Chờ bổ sung", "Supplement"},
	"movein.status.approved":   {"Chờ trả kết quả", "Approved"},
	"movein.status.rejected":   {"Không chấp thuận", "Rejected"},

	"movein.guide": {"Hướng dẫn", "Guide"},
	"movein.required": {
		"Cột có dấu (*) là bắt buộc. Kiểm tra bằng lệnh motcua movein lint.",
		"Columns with (*) are required. Check the workbook with motcua movein lint.",
	},
	"movein.guide.offices": {
		"Mỗi cơ quan một dòng. Ô trống không làm thay đổi thông tin đã công bố.\n" +
			"Cấp: một trong “Cấp xã”, “Sở, ban, ngành”, “Cấp tỉnh”, hoặc cấp khác đã công bố.\n" +
			"Cơ quan cấp trên: mã hoặc tên. Địa bàn: ví dụ “phường Nha Trang”.",
		"One office a row. An empty cell changes nothing that is published.\n" +
			"Level: commune, department, province, or another that is published.\n" +
			"Office above: its code or name. Place: such as “phường Nha Trang”.",
	},
	"movein.guide.accounts": {
		"Mỗi người một dòng. Cơ quan: mã hoặc tên. Tài khoản đã có được giữ nguyên.\n" +
			"Vai trò, cách nhau bằng dấu chấm phẩy: Cán bộ Một cửa; Chuyên viên; Người ký duyệt; Quản trị hệ " +
			"thống.\n" +
			"Để trống Tên đăng nhập thì hệ thống tự đặt. Để trống Lĩnh vực là mọi lĩnh vực.",
		"One person a row. Office: its code or name. An account that exists stays as it is.\n" +
			"Roles, with semicolons: desk; specialist; signatory; admin.\n" +
			"An empty Login is made from the name. Empty Fields mean all fields.",
	},
	"movein.guide.dossiers": {
		"Mỗi hồ sơ một dòng. Giấy tờ, Quá trình và Tờ khai nối với hồ sơ bằng Mã hồ sơ.\n" +
			"Ngày ghi dạng 25/11/2026 hoặc 25/11/2026 14:30. Ngày hẹn trả không ghi giờ là cuối ngày làm việc.\n" +
			"Cơ quan: mã hoặc tên của nơi giải quyết; để trống là cơ quan đang nhập.\n" +
			"Trạng thái: Đang xử lý (hoặc để trống), Chờ bổ sung, Chờ trả kết quả, Không chấp thuận. Ba trạng " +
			"thái sau cần Trạng thái từ ngày.\n" +
			"Ghi chú: nội dung cần bổ sung hoặc lý do không chấp thuận. Người nộp đọc được Ghi chú và Quá trình.\n" +
			"Bước đang làm: số thứ tự hoặc tên bước của thủ tục; để trống là bước đầu.\n" +
			"Phí tính bằng đồng. Được miễn phí thì ghi 0 vào Phí còn phải thu.\n" +
			"Tờ khai: mỗi câu trả lời một dòng. Mục khai là mã của mục (child.name) hoặc tên mục; nếu tên trùng " +
			"nhau, ghi thêm tên phần ở trước: Người mẹ > Quốc tịch.\n" +
			"Dòng của bảng: số thứ tự, với mục nằm trong bảng nhiều dòng. Nhiều lựa chọn cách nhau bằng dấu chấm " +
			"phẩy. Ô đánh dấu ghi Có hoặc Không.\n" +
			"Tệp: đường dẫn tính từ thư mục chứa bảng này, ví dụ scan/0001.pdf; mỗi tệp một dòng.",
		"One dossier a row. Papers, History and Answers name it by its code.\n" +
			"Write dates as 25/11/2026 or 25/11/2026 14:30. A due date without a time is the end of that working " +
			"day.\n" +
			"Office: code or name of the one in charge; empty for the one that moves it in.\n" +
			"Status: Processing (or empty), Supplement, Approved, Rejected. The last three need Status since.\n" +
			"Note: what is to be supplied, or why it was rejected. The applicant can read Note and History.\n" +
			"Step at hand: the number or name of a step of the procedure; empty for the first.\n" +
			"Fees are in đồng. For a waived fee write 0 under Fee owed.\n" +
			"Answers: one a row. Question is its id (child.name) or its label; where labels are alike, put that of " +
			"the part before it: Mother > Nationality.\n" +
			"Row of the table: the number, for a question in a table. Put semicolons between ticks. Write Yes or No " +
			"for a box.\n" +
			"File: a path from the folder of this workbook, such as scan/0001.pdf; one file a row.",
	},

	"movein.no_rows": {
		"không có dòng dữ liệu nào; hãy dùng mẫu của motcua movein template",
		"no rows were found; use the workbook of motcua movein template",
	},
	"movein.too_many": {
		"có hơn %d dòng; hãy chia thành nhiều lần nhập",
		"there are more than %d rows; move them in a part at a time",
	},
	"movein.many_errors": {
		"có hơn %d lỗi nên từ đây không kiểm tra tiếp; hãy sửa các lỗi trên trước",
		"there are more than %d errors, so the check stops here; mend those above first",
	},
	"movein.unread_sheet": {
		"không nhận ra tiêu đề cột nào, trang này không được đọc",
		"no headings are recognised, so this sheet is not read",
	},
	"movein.hidden_sheet": {
		"trang này đang bị ẩn nên %d dòng của trang không được chuyển vào; nếu cần, hãy hiện lại trang rồi nhập lại",
		"this sheet is hidden, so its rows (%d) are left out; if they are to come, show it and give the file again",
	},
	"movein.hidden_rows": {
		"dòng %s đang bị ẩn hoặc bị lọc nên không được chuyển vào; nếu cần, hãy bỏ lọc, hiện lại dòng rồi nhập lại",
		"rows that are hidden or filtered away are left out: %s; if they are to come, show them and give the " +
			"file again",
	},
	"movein.hidden_column": {
		"cột %s đang bị ẩn mà có nội dung; hãy hiện lại để kiểm tra, hoặc xóa hẳn",
		"column %s is hidden, and has text; show it to check it, or delete it",
	},
	"movein.hidden_detail": {
		"dòng này đang bị ẩn nhưng thuộc hồ sơ %s, mà sau khi chuyển không bổ sung được; hãy hiện lại, hoặc xóa hẳn",
		"this row is hidden but belongs to dossier %s, and cannot be added after the move; show it, or delete it",
	},
	"movein.repeated": {
		"dòng này lặp lại %s nên chỉ được tính một lần; nếu cần cả hai, hãy ghi khác nhau",
		"this row repeats %s, and counts once; if both are meant, make them differ",
	},
	"movein.damaged": {
		"“%.80s” có chữ bị lỗi bảng mã; hãy gõ lại, rồi lưu thành .xlsx hoặc CSV UTF-8",
		"“%.80s” has a damaged letter (not UTF-8); type it again, and save the file as .xlsx or CSV UTF-8",
	},
	"movein.unread_column": {
		"cột “%s” không được đọc; nếu cần, đặt tên cột như trong mẫu",
		"the column “%s” is not read; if it matters, name it as in the template",
	},
	"movein.two_columns": {
		"cột “%s” trùng nghĩa với một cột khác; giữ một cột",
		"the column “%s” means the same as another; keep one",
	},
	"movein.no_column": {"thiếu cột này", "this column is missing"},
	"movein.stray_cell": {
		"ô “%s” không có tiêu đề cột; dòng có thể bị lệch",
		"the cell “%s” has no heading; the row may be shifted",
	},
	"movein.empty": {
		"cần điền ô này, hoặc xóa dòng nếu không phải dữ liệu",
		"fill in this cell, or delete the row if it holds no data",
	},
	"movein.rounded": {
		"“%s” đã bị bảng tính làm tròn; xuất lại cột này ở dạng văn bản",
		"a spreadsheet has rounded “%s”; export the column as text",
	},
	"movein.number": {
		"không dùng được số “%s”; ghi đủ số nguyên, như 2 bản ghi 2, phí ghi 15000",
		"“%s” cannot be used; write a whole number, as 2 for papers or 15000 for a fee",
	},
	"movein.date": {
		"không đọc được “%s”; ghi ngày/tháng/năm, như 25/11/2026 14:30",
		"“%s” cannot be read; write day/month/year, as in 25/11/2026 14:30",
	},
	"movein.future": {
		"“%s” ở tương lai; ghi ngày trước, tháng sau",
		"“%s” is in the future; the day comes before the month",
	},
	"movein.swapped": {
		"theo mã hồ sơ, “%s” bị đảo ngày và tháng; kiểm tra mọi ngày trong tệp",
		"by the dossier's code, “%s” has day and month swapped; check all dates of the file",
	},
	"movein.mixed_dates": {
		"chỉ các ngày từ 1 đến 12 có dạng ngày tháng: có lẽ bảng tính đã đảo ngày và tháng; dùng tệp CSV gốc, " +
			"hoặc ghi mọi ngày ở dạng văn bản",
		"only days up to the 12th are date cells, so a spreadsheet may have swapped day and month; give the " +
			"original CSV file, or write all dates as text",
	},
	"movein.long": {
		"sau ngày tiếp nhận hơn %d năm; kiểm tra năm của cả hai ngày",
		"it is over %d years after the acceptance; check the year of both",
	},
	"movein.before_acceptance": {"sớm hơn ngày tiếp nhận", "it is before the acceptance"},
	"movein.twice":             {"trùng với %s; giữ một dòng", "it is at %s too; keep one row"},
	"movein.invalid":           {"không hợp lệ: %s", "not valid: %s"},
	"movein.no_office": {
		"“%s” không chỉ đúng một cơ quan đang hoạt động; ghi mã theo motcua office list",
		"“%s” does not name one open office; give a code from motcua office list",
	},
	"movein.no_level": {
		"chưa có cấp “%s”; xem trang Hướng dẫn của mẫu",
		"no level “%s” is published; see the template's Guide",
	},
	"movein.other_office": {
		"mã này là của %s, khác cấp, khác mã đơn vị hoặc không hoạt động; dùng mã khác",
		"this is the code of %s, which has another level or unit, or is not open; use another",
	},
	"movein.login_taken": {
		"“%s” đã có người dùng; chọn tên khác, hoặc thêm vai trò bằng motcua account grant",
		"“%s” is taken; choose another, or add a role with motcua account grant",
	},
	"movein.no_role": {
		"không có vai trò “%s”; ghi Cán bộ Một cửa, Chuyên viên, Người ký duyệt hoặc Quản trị hệ thống",
		"“%s” is no role; write desk, specialist, signatory or admin",
	},
	"movein.code": {
		"“%s” không phải mã hồ sơ: cần 4 đến 64 chữ, số hoặc dấu . / _ -, có ít nhất một số",
		"“%s” is no code: want 4 to 64 letters, digits or . / _ -, with at least one digit",
	},
	"movein.code_taken": {
		"hệ thống này đã cấp mã này cho hồ sơ khác; thêm tiền tố, như CU-",
		"this system gave that code to another dossier; add a prefix, such as CU-",
	},
	"movein.moved_elsewhere": {
		"cơ quan %s đã chuyển vào hồ sơ mang mã này; xóa dòng, hoặc thêm tiền tố nếu là hồ sơ khác",
		"office %s has moved in a dossier of this code; delete the row, or add a prefix if it is another",
	},
	"movein.differs": {
		"đã chuyển vào thành %s với nội dung khác; hồ sơ đó được giữ nguyên, hãy xử lý tiếp trên hệ thống",
		"it was moved in as %s with other content; that dossier stays as it is, so go on with it at the desk",
	},
	"movein.no_question": {
		"tờ khai của thủ tục %s không có mục “%s”; hãy ghi mã hoặc tên của mục như trên tờ khai",
		"the form of procedure %s has no question “%s”; write its id, or its label as the form has it",
	},
	"movein.which_question": {
		"tờ khai có nhiều mục “%s”; hãy ghi một trong các mã: %s",
		"the form has several questions “%s”; write one of these ids: %s",
	},
	"movein.row_number": {
		"mục nằm trong bảng nhiều dòng thì cần số dòng, mục khác thì không; hãy sửa ô này",
		"a question in a table needs the number of its row, and no other has one; mend this cell",
	},
	"movein.answered_twice": {
		"mục này đã được khai ở %s; hãy giữ một dòng",
		"this question is already answered at %s; keep one row",
	},
	"movein.no_form": {
		"chương trình không đọc được tờ khai của thủ tục %s; hãy nâng cấp, hoặc bỏ các dòng tờ khai",
		"this program cannot read the form of procedure %s; upgrade it, or remove the answers",
	},
	"movein.orphan": {
		"không đọc được dòng hồ sơ nào có mã “%s”",
		"no row of a dossier was read with the code “%s”",
	},
	"movein.no_status": {
		"không nhận ra “%s”; ghi Đang xử lý, Chờ bổ sung, Chờ trả kết quả hoặc Không chấp thuận",
		"“%s” is not recognised; write Processing, Supplement, Approved or Rejected",
	},
	"movein.ended": {
		"hồ sơ đã kết thúc, không chuyển vào",
		"the dossier has ended, and is not moved in",
	},
	"movein.identity": {
		"“%s” không phải số định danh hay mã số thuế; được giữ như đã ghi",
		"“%s” is no personal number or tax code; it is kept as written",
	},
	"movein.untrackable": {
		"không có điện thoại hay số định danh, người nộp chỉ tra cứu được tại quầy",
		"without phone or identity number, the applicant can ask only at the counter",
	},
	"movein.no_procedure": {
		"danh mục không có thủ tục “%s”; sửa mã hoặc công bố thủ tục trước",
		"the catalogue has no procedure “%s”; mend the code, or publish it first",
	},
	"movein.not_in_charge": {
		"cơ quan này không giải quyết được thủ tục %s; ghi nơi giải quyết vào cột Cơ quan",
		"this office cannot handle procedure %s; name the one in charge under Office",
	},
	"movein.no_step": {
		"“%s” không chỉ đúng một bước; ghi số của bước: %s",
		"“%s” does not name one step; give its number: %s",
	},
	"movein.step_elsewhere": {
		"bước này do %s làm; sau khi chuyển vào, cán bộ cần gửi hồ sơ đến đó",
		"%s does this step; after the move, an officer must forward the dossier there",
	},
	"movein.overdue": {
		"hồ sơ đã trễ hạn và sẽ được tính là trễ",
		"it is overdue, and will count as late",
	},
	"movein.free": {
		"theo danh mục, thủ tục này không thu phí",
		"by the catalogue this procedure is free",
	},
	"movein.fee_unsaid": {
		"chưa ghi đã thu hay còn phải thu; phí sẽ được thu theo danh mục",
		"nothing is given as paid or owed, so the catalogue's fee will be asked for",
	},
	"movein.many_papers": {
		"một hồ sơ có tối đa %d dòng giấy tờ; hãy gộp các tệp",
		"a dossier takes %d rows of papers; join some files",
	},
	"movein.no_file": {
		"không mở được “%s” trong thư mục chứa bảng (hoặc --scans)",
		"“%s” cannot be opened within the folder of the workbook (or --scans)",
	},
	"movein.locked_file": {
		"“%s” phải có mật khẩu mới mở được. Lưu một bản không có mật khẩu",
		"“%s” opens only with a password. Save a copy without one",
	},
	"movein.damaged_file": {
		"“%s” bị hỏng hoặc thiếu phần cuối. Chép lại hoặc quét lại",
		"“%s” is damaged, or its end is missing. Copy or scan it again",
	},
	"movein.large_picture": {
		"“%s” có quá nhiều điểm ảnh. Lưu lại ở cỡ nhỏ hơn",
		"“%s” has too many pixels. Save it in a smaller size",
	},
	"movein.bad_file": {
		"“%s” không phải PDF, ảnh hay DOCX, hoặc lớn hơn 50 MB",
		"“%s” is no PDF, picture or DOCX, or is over 50 MB",
	},

	"movein.wanted":     {"Nội dung đã yêu cầu bổ sung", "What was asked for"},
	"movein.paid":       {"Đã thu trên hệ thống cũ: %s", "Paid in the system before: %s"},
	"movein.fees":       {"đã thu %s, còn %s", "paid %s, owed %s"},
	"movein.details":    {"giấy tờ: %d, quá trình: %d", "papers: %d, history: %d"},
	"movein.tool.found": {"Lỗi: %d. Cảnh báo: %d.", "Errors: %d. Warnings: %d."},
	"movein.tool.sum": {
		"Thêm hoặc sửa: %d. Đã có, giữ nguyên: %d.",
		"To add or change: %d. Here already, and left alone: %d.",
	},
	"movein.tool.elsewhere": {
		"Của cơ quan khác, chuyển vào tại máy của cơ quan đó: %d.",
		"Of other offices, to be moved in at their nodes: %d.",
	},
	"movein.tool.file_alone": {
		"Mới kiểm tra tệp. Thêm --data để đối chiếu thủ tục, bước và cơ quan.",
		"Only the files were checked. Give --data to check procedures, steps and offices.",
	},
	"movein.tool.confirm":        {"Chuyển vào như trên?", "Move this in?"},
	"movein.tool.moved":          {"Đã chuyển %s, mã tại đây: %s", "Moved in %s as %s"},
	"movein.tool.password_heads": {"Mật khẩu,Tên đăng nhập,Họ và tên,Cơ quan", "Password,Login,Name,Office"},
	"movein.tool.passwords": {
		"Đã tạo tài khoản. Mật khẩu lần đầu ở %s: giao cho từng người rồi xóa tệp.",
		"The accounts are made. Their first passwords are in %s: hand them out, then delete the file.",
	},
}
