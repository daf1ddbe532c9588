package text

// colleagues has the words with which an office's admin makes accounts.
var colleagues = map[string]phrase{
	"colleague.title":    {"Tạo tài khoản", "Make accounts"},
	"colleague.workbook": {"Tạo tài khoản từ bảng tính", "Make accounts from a workbook"},
	"colleague.lead": {
		"Tỉnh cho phép cơ quan tạo thêm %s tài khoản. Mật khẩu lần đầu được in thành thư.",
		"The province lets this office make %s more. First passwords are printed as letters.",
	},
	"colleague.column.name":  {"Họ và tên", "Full name"},
	"colleague.column.login": {"Tên đăng nhập", "User name"},
	"colleague.column.role":  {"Vai trò", "Role"},
	"colleague.column.field": {"Lĩnh vực", "Field of work"},
	"colleague.column.phone": {"Điện thoại", "Telephone"},
	"colleague.column.email": {"Thư điện tử", "E-mail"},
	"colleague.does.desk": {
		"Tiếp nhận hồ sơ, thu phí, trả kết quả",
		"Receives dossiers, takes fees, returns results",
	},
	"colleague.does.specialist": {"Thẩm định, soạn dự thảo, trình ký", "Checks, drafts, proposes"},
	"colleague.does.signatory":  {"Quyết định và ký", "Decides and signs"},
	"colleague.both":            {"Kiêm cả hai", "Both"},
	"colleague.login_how": {
		"Để trống thì hệ thống đặt theo họ tên. Người trùng họ tên với đồng nghiệp thì phải nhập.",
		"Left empty, it is made from the name. Enter one for somebody who has a colleague's name.",
	},
	"colleague.field_how": {"Để trống là mọi lĩnh vực.", "Left empty, it is all fields."},
	"colleague.blank":     {"Tải bảng tính mẫu", "Download a blank workbook"},
	"colleague.file": {
		"Danh sách cán bộ (XLSX, CSV, XLS xuất từ hệ thống cũ)", "List of staff (XLSX, CSV, an old system's XLS)",
	},
	"colleague.file_how": {
		"Mỗi người một dòng. Nếu có dòng sai, chưa tài khoản nào được tạo. Người đã có tài khoản được giữ " +
			"nguyên.",
		"One row a person. If a row is wrong, no account is made. Who has an account keeps it unchanged.",
	},
	"colleague.row": {"Dòng %s: %s", "Row %s: %s"},
	"colleague.too_many": {
		"Tệp quá lớn. Mỗi lần tối đa %s người và 1 MB.",
		"The file is too large. Give at most %s people and 1 MB at a time.",
	},
	"colleague.unreadable": {
		"Không đọc được tệp. Lưu dạng .xlsx không có mật khẩu, hoặc CSV UTF-8.",
		"The file cannot be read. Save it as .xlsx without a password, or as CSV in UTF-8.",
	},
	"colleague.refused": {"Không đọc được: %s.", "It cannot be read: %s."},
	"colleague.hidden_rows": {
		"Dòng %s đang bị ẩn hoặc bị lọc nên không được tạo tài khoản. Nếu cần tạo, hãy bỏ lọc, hiện lại dòng " +
			"rồi tải lên lần nữa.",
		"Rows that are hidden or filtered away get no account: %s. If they should, show them and give the " +
			"file again.",
	},
	"colleague.hidden_sheet": {
		"Trang “%s” đang bị ẩn nên những người trong đó không được tạo tài khoản. Nếu cần tạo, hãy hiện lại " +
			"trang rồi tải lên lần nữa.",
		"The sheet “%s” is hidden, so its people get no account. If they should, show it and give the file again.",
	},
	"colleague.hidden_column": {
		"Cột %s đang bị ẩn mà có nội dung. Hãy hiện lại để kiểm tra, hoặc xóa hẳn.",
		"Column %s is hidden, and has text. Show it to check it, or delete it.",
	},
	"colleague.damaged": {
		"“%s” có chữ bị lỗi bảng mã. Hãy gõ lại, rồi lưu thành .xlsx hoặc CSV UTF-8.",
		"“%s” has a damaged letter. Type it again, and save the file as .xlsx or CSV UTF-8.",
	},
	"colleague.no_rows": {
		"Không thấy cán bộ nào. Chọn tệp có dòng tiêu đề với cột Họ và tên và cột Vai trò.",
		"Nobody was found. Choose a file with the headings Full name and Role.",
	},
	"colleague.need_name": {"Nhập họ và tên của cán bộ", "Enter the colleague's full name"},
	"colleague.need_role": {"Chưa có vai trò", "Give a role"},
	"colleague.bad_role": {
		"“%s” không phải vai trò mà cơ quan được tự giao. Người ký duyệt và quản trị do tỉnh giao.",
		"“%s” is no role that this office may give. The province names signatories and admins.",
	},
	"colleague.bad_field": {
		"Không có lĩnh vực “%s”. Ghi đúng tên như trên trang này.",
		"There is no field of work “%s”. Name it as this page does.",
	},
	"colleague.two_columns": {
		"Cột “%s” trùng nội dung với một cột khác. Hãy chỉ giữ lại một cột.",
		"The column “%s” means the same as another. Keep one of them.",
	},
	"colleague.twice": {
		"Trùng tên đăng nhập với dòng %s. Nhập tên đăng nhập khác.",
		"The user name is that of row %s. Enter another.",
	},
	"colleague.same_person": {
		"Người này đã có ở dòng %s. Hãy xóa một dòng; nếu là người khác trùng họ tên, nhập tên đăng nhập riêng.",
		"This person is in row %s already. Delete one row, or give a namesake a user name of their own.",
	},
	"colleague.namesake": {
		"Tài khoản %s trùng họ tên nhưng khác điện thoại hoặc thư điện tử. " +
			"Nếu là cùng một người, nhập tên đăng nhập đó; nếu là người khác, nhập tên đăng nhập riêng.",
		"The account %s has this name, with another phone or e-mail. " +
			"Enter that user name for the same person, or another for a namesake.",
	},
	"colleague.login_of": {
		"Tên đăng nhập này là của %s. Nhập tên khác.",
		"This user name belongs to %s. Enter another.",
	},
	"colleague.no_room": {
		"Số tài khoản cơ quan còn được tạo: %s. Khóa tài khoản của người đã nghỉ, hoặc đề nghị tỉnh nâng " +
			"mức.",
		"Accounts that this office may still make: %s. Disable those of people who have left, or ask the " +
			"province for more.",
	},
	"colleague.done": {"Thư cấp tài khoản", "Letters with first passwords"},
	"colleague.done_text": {
		"In trong vòng 30 phút, cho vào phong bì và giao tận tay. Nếu mất thư, cấp mã đặt lại mật khẩu ở " +
			"trang Nhân sự.",
		"Print them within 30 minutes, and hand each over in an envelope. If a letter is lost, issue a " +
			"password code on the page of staff.",
	},
	"colleague.none":    {"Không còn thư nào để in.", "No letter is left to print."},
	"colleague.print":   {"In %s thư (PDF)", "Print %s letter (PDF)|Print %s letters (PDF)"},
	"colleague.printed": {"Sau khi in xong", "Once they are printed"},
	"colleague.forget":  {"Xóa thư khỏi máy", "Remove the letters from this machine"},
	"colleague.failed": {
		"Chưa tạo được %s tài khoản. Xem lý do bên dưới, rồi tải lại bảng tính.",
		"Accounts not made: %s. See why below, and give the workbook again.",
	},
	"colleague.had": {
		"%s người trong danh sách đã có tài khoản từ trước nên không tạo lại.",
		"%s person of the list had an account already, so none was made again.|" +
			"%s people of the list had an account already, so none was made again.",
	},
	"colleague.made":   {"Đã tạo", "Made"},
	"colleague.unmade": {"Chưa tạo", "Not made"},
	"colleague.known":  {"Đã có tài khoản, giữ nguyên", "Has an account, unchanged"},
	"colleague.letter": {"Thư cấp tài khoản", "Your account"},
	"colleague.to":     {"Kính gửi", "To"},
	"colleague.letter_text": {
		"Ông (bà) được cấp tài khoản làm việc trên hệ thống Một cửa. Khi đăng nhập lần đầu, hãy đặt mật " +
			"khẩu của riêng mình rồi hủy thư này. Mọi thao tác của tài khoản được ghi dưới tên ông (bà): không " +
			"cho người khác dùng. Nếu thư đã bị mở hoặc mật khẩu không dùng được, hãy báo ngay cho người quản " +
			"trị.",
		"You have an account of the one-stop system. At your first sign-in, choose your own password and " +
			"destroy this letter. All that the account does is recorded in your name: let nobody else use it. " +
			"If the letter was opened or the password fails, tell the admin at once.",
	},
	"colleague.address":  {"Địa chỉ đăng nhập", "Sign in at"},
	"colleague.password": {"Mật khẩu lần đầu", "First password"},
	"colleague.roles":    {"Phân vai theo hướng dẫn", "Roles as the manual says"},
	"colleague.roles_kept": {
		"Vai trò một cửa của các đồng nghiệp đã đúng như hướng dẫn.",
		"Your colleagues have the role of the desk as the manual says.",
	},
	"colleague.roles_wide": {
		"Vai trò một cửa của những người sau còn cho phép làm cả bước thẩm định. Trước khi thu hẹp, hãy " +
			"chắc rằng lĩnh vực nào cũng có chuyên viên. Ủy quyền từ vai trò cũ sẽ chấm dứt.",
		"The role of the desk lets these people finish checks too. Before you narrow it, make sure that " +
			"each field of work has a specialist. Delegations of the wider role end.",
	},
	"colleague.roles_do": {"Chỉ tiếp nhận và trả kết quả", "Limit it to receiving and returning"},
}
