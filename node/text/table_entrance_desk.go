package text

// entranceDesk has the words of proving accounts at a desk, and of the office's other tools.
var entranceDesk = map[string]phrase{
	"card.title": {
		"Tài khoản công dân: xác thực, quên mật khẩu",
		"Citizens’ accounts: proof, lost password",
	},
	"card.lead": {
		"Dành cho người đang có mặt tại quầy cùng giấy tờ tùy thân.",
		"For somebody who stands at the desk with an identity document.",
	},
	"card.passport": {
		"Hộ chiếu: mã nước và số, như DEU-C01X00T47",
		"A passport: country and number, as in DEU-C01X00T47",
	},
	"card.login": {
		"Chỉ khi tài khoản khai sai hoặc đã mất số định danh",
		"Only if the account has a wrong number, or has lost it",
	},
	"card.no_login": {
		"Không có công dân nào dùng tên đăng nhập này. Sửa lại hoặc bỏ trống",
		"No citizen has this user name. Correct it or leave it empty",
	},
	"card.find":   {"Tìm tài khoản", "Find the account"},
	"card.number": {"Số trên giấy tờ: %s", "Number on the document: %s"},
	"card.none":   {"Chưa có tài khoản nào mang số này.", "No account has this number."},
	"card.found":  {"Tài khoản tìm thấy", "The account that was found"},
	"card.ask": {
		"Ai cũng có thể khai số của người khác. Hỏi số điện thoại đã đăng ký rồi đối chiếu.",
		"Anybody can declare another’s number. Ask which phone number was registered, and compare.",
	},
	"card.name":   {"Họ và tên ghi trên giấy tờ", "Name on the document"},
	"card.what":   {"Việc cần làm", "What to do"},
	"card.choose": {"Chọn một phương án", "Choose one answer"},
	"card.do.reset": {
		"Đúng tài khoản, quên mật khẩu: cấp mã",
		"Their account, password lost: give a code",
	},
	"card.hint.reset": {
		"Mật khẩu, phiên đăng nhập và khóa truy cập cũ hết hiệu lực ngay.",
		"Password, sign-ins and passkeys end at once.",
	},
	"card.do.prove": {
		"Đúng tài khoản, vẫn đăng nhập được: chỉ xác thực",
		"Their account, and they can sign in: only prove it",
	},
	"card.hint.prove": {"Đề nghị họ mở tài khoản cho xem.", "Ask them to show it signed in."},
	"card.do.open":    {"Lập tài khoản mới và cấp mã", "Make a new account and give a code"},
	"card.hint.open": {
		"Tài khoản khác đã khai số này sẽ mất số.",
		"Any other account with this number loses it.",
	},
	"card.phone": {"Số điện thoại của tài khoản mới", "Phone number of the new account"},
	"card.phone_later": {
		"Bỏ trống: chủ tài khoản tự đổi số điện thoại sau khi đăng nhập",
		"Leave it empty: the owner changes the phone number after signing in",
	},
	"card.seen": {"Đã kiểm tra thế nào", "How you have checked"},
	"card.seen.desk": {
		"Tôi đã đối chiếu người với bản gốc giấy tờ",
		"I have compared the person with the original document",
	},
	"card.seen.chip": {
		"Tôi đã đối chiếu, và đầu đọc đã xác thực chip của thẻ",
		"I have compared, and the reader has verified the card’s chip",
	},
	"card.go": {"Thực hiện", "Do it"},
	"card.other_person": {
		"Tài khoản này mang tên hoặc số của người khác. Kiểm tra họ tên, hoặc lập tài khoản mới",
		"This account bears another person’s name or number. Check the name, or make a new account",
	},
	"card.other_number": {
		"Tài khoản này khai số khác: %s. Có thể là của một người trùng họ tên.",
		"This account has another number: %s. It may belong to somebody of the same name.",
	},
	"card.changed": {
		"Tài khoản mang số này vừa thay đổi. Xem lại rồi gửi lần nữa",
		"The account of this number has just changed. Look again, then send",
	},
	"card.many": {
		"Mỗi cơ quan cấp tối đa %d mã một ngày. Nếu đã đủ, đề nghị cơ quan khác hoặc bộ phận CNTT của tỉnh",
		"An office gives at most %d codes a day. Beyond that, ask another office or province IT",
	},
	"card.hand_over": {
		"Trao mã tận tay. Người dân nhập số định danh, mã này và tự chọn mật khẩu.",
		"Hand the code over. The person enters the identity number and this code, and chooses a password.",
	},
	"card.sign_in_by": {"Đăng nhập bằng số", "Signs in by the number"},
	"card.next":       {"Người tiếp theo", "Next person"},

	"tools.title": {"Đăng nhập cho phần mềm khác", "Sign-in for other tools"},
	"tools.lead": {
		"Phần mềm hỗ trợ OpenID Connect mở được bằng tài khoản Một cửa, kể cả khi mất đường truyền.",
		"A tool that speaks OpenID Connect opens with the one-stop account, also with the line cut.",
	},
	"tools.no_portal": {
		"Nút này chưa có địa chỉ. Đặt bằng lệnh: motcua node serve --portal",
		"This node has no address. Give it one with: motcua node serve --portal",
	},
	"tools.settings": {"Thông số để nhập vào phần mềm", "What to enter in the tool"},
	"tools.once": {
		"Mã bí mật chỉ hiện một lần. Chép ngay vào phần mềm.",
		"The secret is shown once. Copy it into the tool.",
	},
	"tools.known": {"Phần mềm đã đăng ký", "Registered tools"},
	"tools.none":  {"Chưa có phần mềm nào.", "There is none yet."},
	"tools.line": {
		"%s · client_id %s · %s · %s thêm ngày %s",
		"%s · client_id %s · %s · added by %s on %s",
	},
	"tools.add":       {"Thêm phần mềm", "Add a tool"},
	"tools.name":      {"Tên phần mềm", "Name of the tool"},
	"tools.bad_name":  {"Nhập tên, tối đa %d ký tự", "Enter a name of at most %d characters"},
	"tools.addresses": {"Địa chỉ quay lại (redirect URI)", "Addresses to return to (redirect URIs)"},
	"tools.addresses_hint": {
		"Mỗi dòng một địa chỉ, đúng từng ký tự như phần mềm yêu cầu",
		"One on each line, letter for letter as the tool names it",
	},
	"tools.bad_addresses": {
		"Nhập 1 đến %d địa chỉ https://, không có * hoặc #. Chỉ dùng http:// với địa chỉ IP nội bộ",
		"Enter 1 to %d addresses with https://, without * or #. Use http:// only with a private IP address",
	},
	"tools.for":    {"Dành cho", "Who signs in"},
	"tools.staff":  {"Cán bộ của cơ quan này", "Staff of this office"},
	"tools.public": {"Công dân và tổ chức, khi họ đồng ý", "Citizens and organisations, if they agree"},
	"tools.remove": {"Gỡ phần mềm", "Remove the tool"},
	"tools.remove_text": {
		"Không ai đăng nhập mới vào “%s” bằng tài khoản Một cửa được nữa.",
		"Nobody will be able to sign in to “%s” with the one-stop account.",
	},
	"tools.open": {"Mở “%s”", "Open “%s”"},
	"tools.learns": {
		"Phần mềm này của cơ quan sẽ nhận các thông tin sau. Phần mềm không nhận mật khẩu hay hồ sơ.",
		"This tool of the office will get the following. It gets neither your password nor your dossiers.",
	},
	"tools.allow":  {"Ông/bà có đồng ý không?", "Do you agree?"},
	"tools.yes":    {"Đồng ý", "Yes"},
	"tools.no":     {"Không đồng ý", "No"},
	"tools.go":     {"Tiếp tục", "Continue"},
	"tools.old":    {"Yêu cầu đăng nhập này đã hết hạn.", "This request to sign in has ended."},
	"tools.old_do": {"Quay lại phần mềm và đăng nhập lại.", "Go back to the tool and sign in again."},
}
