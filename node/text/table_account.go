package text

// account is signing in with a second factor, one's own account, and the office admin's pages.
var account = map[string]phrase{
	"nav.staff": {"Nhân sự", "Staff"},

	"factor.title": {"Xác thực bước hai", "Second step of signing in"},
	"factor.again": {"Xác nhận lại", "Confirm it is you"},
	"factor.lead": {
		"Mật khẩu đã đúng. Tiếp theo, nhập mã trong ứng dụng xác thực trên điện thoại hoặc dùng khóa bảo mật.",
		"Your password is right. Now enter the code from the authenticator on your phone, or use your security key.",
	},
	"factor.again_lead": {"Việc sắp làm cần xác nhận đúng là ông/bà. Nhập mã mới trong ứng dụng xác thực hoặc dùng " +
		"khóa bảo mật.", "What you are about to do needs to be confirmed. " +
		"Enter a new code from the authenticator, or use your security key."},
	"factor.code": {"Mã xác thực", "Code"},
	"factor.code_hint": {
		"6 chữ số trong ứng dụng xác thực; hoặc một mã khôi phục",
		"The 6 digits in the authenticator; or one of your recovery codes",
	},
	"factor.code_only": {
		"Một mã khôi phục, nếu không dùng được khóa bảo mật",
		"One of your recovery codes, if you cannot use the security key",
	},
	"factor.do":     {"Tiếp tục", "Continue"},
	"factor.key":    {"Khóa bảo mật", "Security key"},
	"factor.key_do": {"Dùng khóa bảo mật", "Use the security key"},
	"factor.elsewhere": {
		"Khóa bảo mật của tài khoản này chỉ dùng được tại địa chỉ %s.",
		"The security key of this account works only at the address %s.",
	},
	"factor.lost": {
		"Mất điện thoại hoặc khóa: dùng một mã khôi phục đã in. Không còn mã: " +
			"liên hệ bộ phận công nghệ thông tin của tỉnh.",
		"Lost your phone or key? Use one of the recovery codes you printed. None left? Ask the IT team of the province.",
	},
	"key.touch": {
		"Cắm khóa vào máy hoặc đưa lại gần, rồi chạm vào khóa.", "Plug in the key or hold it near, then touch it.",
	},
	"key.failed": {
		"Chưa nhận được trả lời của khóa bảo mật. Thử lại, hoặc dùng mã.",
		"The security key has not answered. Try again, or use a code.",
	},
	"key.none": {
		"Trình duyệt này không dùng được khóa bảo mật. Dùng mã trong ứng dụng xác thực.",
		"This browser cannot use a security key. Use a code from the authenticator.",
	},

	"add_factor.title": {"Thêm cách xác thực bước hai", "Add a second step of signing in"},
	"add_factor.lead": {
		"Ngoài mật khẩu, mỗi lần đăng nhập cần thêm một mã hoặc một khóa mà chỉ ông/bà có. " +
			"Người khác biết mật khẩu cũng không đăng nhập được.",
		"Beside the password, signing in then takes a code or a key that only you have. " +
			"Somebody who learns your password still cannot get in.",
	},
	"add_factor.must": {
		"Vai trò của ông/bà bắt buộc có xác thực bước hai từ ngày %s. Thêm một cách xác thực rồi mới dùng tiếp được.",
		"Since %s your role must have a second step. Add one before you go on.",
	},
	"add_factor.soon": {
		"Từ ngày %s, vai trò của ông/bà bắt buộc có xác thực bước hai.",
		"From %s on your role must have a second step of signing in.",
	},
	"add_factor.totp": {"Ứng dụng xác thực", "Authenticator on your phone"},
	"add_factor.totp_text": {
		"Điện thoại hiện một mã 6 chữ số, đổi mỗi 30 giây. Dùng được cả khi mất mạng.",
		"The phone shows a code of 6 digits that changes every 30 seconds. It works with no network.",
	},
	"add_factor.totp_do": {"Dùng điện thoại", "Use the phone"},
	"add_factor.key":     {"Khóa bảo mật", "Security key"},
	"add_factor.key_text": {
		"Một khóa nhỏ cắm cổng USB, hoặc vân tay, khuôn mặt trên máy này. Không thể bị trang giả mạo lừa lấy.",
		"A small key in the USB port, or the fingerprint or face of this device. A false site cannot trick you out of it.",
	},
	"add_factor.key_do": {"Dùng khóa bảo mật", "Use a security key"},
	"add_factor.no_address": {"Khóa bảo mật cần địa chỉ có tên miền và kết nối an toàn. " +
		"Mở trang này tại %s để thêm khóa.",
		"A security key needs an address with a name and a secure connection. Open this page at %s to add one."},

	"add_totp.title": {"Thêm ứng dụng xác thực", "Add an authenticator"},
	"add_totp.get": {
		"Cài một ứng dụng xác thực trên điện thoại (Google Authenticator, Microsoft Authenticator, FreeOTP…).",
		"Install an authenticator on your phone (Google Authenticator, Microsoft Authenticator, FreeOTP…).",
	},
	"add_totp.scan": {
		"Trong ứng dụng, chọn thêm tài khoản rồi quét mã này:",
		"In the authenticator, choose to add an account and scan this code:",
	},
	"add_totp.type": {"Không quét được thì nhập tay dãy ký tự sau:", "If you cannot scan it, type this instead:"},
	"add_totp.then": {
		"Nhập 6 chữ số mà ứng dụng hiện ra để hoàn tất.", "Enter the 6 digits that the authenticator shows.",
	},
	"add_totp.qr":    {"Mã QR cho ứng dụng xác thực", "QR code for the authenticator"},
	"add_totp.do":    {"Hoàn tất", "Finish"},
	"add_totp.label": {"Tên để nhận ra thiết bị", "A name to know the device by"},
	"add_totp.phone": {"Điện thoại", "Phone"},
	"add_key.title":  {"Thêm khóa bảo mật", "Add a security key"},
	"add_key.lead": {
		"Đặt tên cho khóa, nhấn nút rồi làm theo hướng dẫn của trình duyệt.",
		"Give the key a name, press the button and follow the browser.",
	},
	"add_key.do":   {"Thêm khóa", "Add the key"},
	"add_key.name": {"Khóa bảo mật", "Security key"},
	"add_key.site": {
		"Khóa chỉ dùng được tại địa chỉ của cơ quan này. Nên thêm cả ứng dụng xác thực để dự phòng.",
		"The key works at the address of this office alone. Add an authenticator too, in case you lose the key.",
	},
	"codes.title": {"Mã khôi phục", "Recovery codes"},
	"codes.once": {
		"Các mã này chỉ hiện một lần. In hoặc chép lại ngay, cất ở nơi an toàn.",
		"These codes are shown once only. Print or copy them now and keep them safe.",
	},
	"codes.text": {
		"Mỗi mã thay được mã xác thực một lần, khi mất điện thoại hoặc khóa bảo mật.",
		"Each code stands in for the second step once, if you lose your phone or key.",
	},
	"codes.print":    {"Để in, nhấn Ctrl+P.", "Press Ctrl+P to print."},
	"codes.done":     {"Tôi đã cất các mã", "I have kept the codes"},
	"codes.new_text": {"Các mã cũ sẽ không dùng được nữa.", "The codes you had will no longer work."},
	"codes.new_do":   {"Tạo mã mới", "Make new codes"},
	"remove.title":   {"Gỡ cách xác thực", "Remove a second step"},
	"remove.text":    {"Gỡ “%s” khỏi tài khoản.", "Remove “%s” from your account."},
	"remove.last": {
		"Đây là cách xác thực cuối cùng; gỡ xong, tài khoản chỉ còn được bảo vệ bằng mật khẩu và các mã khôi phục " +
			"bị hủy.", "It is the last one: after that only the password protects your account, " +
			"and the recovery codes are gone.",
	},
	"remove.do": {"Gỡ bỏ", "Remove"},

	"account.title":         {"Tài khoản", "Account"},
	"account.profile":       {"Thông tin của tôi", "My details"},
	"account.roles":         {"Vai trò tại cơ quan này", "Roles at this office"},
	"account.no_roles":      {"Chưa được giao vai trò nào.", "No role."},
	"account.acting":        {"Được ủy quyền", "Acting for"},
	"account.given":         {"Đang ủy quyền cho", "Delegated to"},
	"account.delegate":      {"Ủy quyền ký thay, làm thay", "Delegate a role"},
	"account.password":      {"Mật khẩu", "Password"},
	"account.password_text": {"Đổi mật khẩu sẽ đăng xuất mọi nơi khác.", "Changing it signs you out everywhere else."},
	"account.factors":       {"Xác thực bước hai", "Second step of signing in"},
	"account.no_factors": {
		"Chưa có. Tài khoản chỉ được bảo vệ bằng mật khẩu.", "None yet: only the password protects this account.",
	},
	"account.factor_add":    {"Thêm cách xác thực", "Add one"},
	"account.factor_remove": {"Gỡ", "Remove"},
	"account.factor_added":  {"thêm ngày %s", "added %s"},
	"account.factor_used":   {"dùng lần cuối %s", "last used %s"},
	"account.codes_left":    {"Còn %s mã khôi phục.", "%s recovery code left.|%s recovery codes left."},
	"account.codes_new":     {"Tạo mã khôi phục mới", "Make new recovery codes"},
	"account.signins":       {"Đang đăng nhập tại máy chủ này", "Signed in at this server"},
	"account.signins_text": {
		"Nếu có nơi không phải ông/bà, hãy đăng xuất nơi đó và đổi mật khẩu.",
		"If one of these is not you, sign it out and change your password.",
	},
	"account.since":   {"từ %s", "since %s"},
	"account.here":    {"nơi đang dùng", "this one"},
	"account.end":     {"Đăng xuất", "Sign out"},
	"account.end_all": {"Đăng xuất mọi nơi", "Sign out everywhere"},
	"account.taken":   {"Tên đăng nhập đã có người dùng", "Your user name is taken"},
	"account.taken_text": {
		"Tài khoản này được tạo khi mất mạng và tên đăng nhập trùng với người khác, " +
			"nên chỉ dùng được tại cơ quan này.",
		"This account was made while the line was down, and its user name is somebody else’s; " +
			"so it works at this office only.",
	},
	"account.taken_do": {"Chọn tên đăng nhập khác", "Choose another user name"},
	"account.reset": {
		"Có mã đặt lại mật khẩu được cấp cho tài khoản này", "A code for a new password was issued for this account",
	},
	"account.reset_issued": {"Mã được cấp lúc %s. Nơi cấp: %s. Mã chưa được dùng.", "Issued %s by %s; it was not used."},
	"account.reset_used": {
		"Mã được cấp lúc %s. Nơi cấp: %s. Mã đã được dùng để đặt mật khẩu mới lúc %s.",
		"Issued %s by %s; a new password was set with it %s.",
	},
	"account.reset_text": {
		"Nếu ông/bà không yêu cầu cấp mã, hãy đổi mật khẩu ngay và báo cho cơ quan nói trên hoặc bộ phận công nghệ " +
			"thông tin của tỉnh.",
		"If you did not ask for it, change your password at once and tell that office, or the IT of the province.",
	},
	"account.browser":       {"Trình duyệt", "Browser"},
	"account.kind.totp":     {"Ứng dụng xác thực", "Authenticator"},
	"account.kind.webauthn": {"Khóa bảo mật", "Security key"},

	"profile.title": {"Sửa thông tin của tôi", "Change my details"},
	"profile.staff": {
		"Họ tên và tên đăng nhập của công chức do bộ phận công nghệ thông tin của tỉnh sửa.",
		"The IT team of the province changes the name and user name of staff.",
	},
	"profile.do":  {"Lưu", "Save"},
	"login.title": {"Chọn tên đăng nhập khác", "Choose another user name"},
	"login.text": {
		"Mật khẩu và hồ sơ đã nộp giữ nguyên.", "Your password and what you have filed stay as they are.",
	},
	"login.do":       {"Đổi tên đăng nhập", "Change the user name"},
	"password.title": {"Đổi mật khẩu", "Change the password"},
	"password.must": {
		"Đây là mật khẩu tạm. Đặt mật khẩu của riêng ông/bà rồi mới dùng tiếp được.",
		"This password is for the first time only. Set your own before you go on.",
	},
	"password.old":   {"Mật khẩu hiện tại", "Present password"},
	"password.new":   {"Mật khẩu mới", "New password"},
	"password.again": {"Nhập lại mật khẩu mới", "New password once more"},
	"password.do":    {"Đổi mật khẩu", "Change the password"},
	"reset.title":    {"Đặt lại mật khẩu", "Set a new password"},
	"reset.lead": {
		"Dùng mã do cơ quan cấp. Mã dùng một lần và có thời hạn.",
		"Use the code that an office gave you. It works once and for a short time.",
	},
	"reset.code": {"Mã đặt lại mật khẩu", "Code"},
	"reset.do":   {"Đặt mật khẩu mới", "Set the password"},
	"reset.none": {
		"Chưa có mã? Công dân: mang căn cước hoặc hộ chiếu đến Bộ phận Một cửa bất kỳ. Công chức: " +
			"đề nghị người quản trị của cơ quan.",
		"No code? Citizens: bring your identity card or passport to any one-stop desk. Staff: " +
			"ask the administrator of your office.",
	},
	"reset.link":      {"Quên mật khẩu", "Forgot your password"},
	"reset.for_title": {"Mã đặt lại mật khẩu", "Code to set a new password"},
	"reset.for_text": {
		"Trao mã này tận tay người có tên dưới đây, sau khi đối chiếu giấy tờ tùy thân.",
		"Hand this code to the person named below, after you have checked their identity.",
	},
	"reset.until": {"Dùng được đến", "Valid until"},
	"reset.where": {"Nơi nhập mã", "Where to enter it"},
	"reset.issue": {"Cấp mã đặt lại mật khẩu", "Issue a code for a new password"},
	"reset.issue_text": {"Mã có hiệu lực 24 giờ. Mật khẩu hiện tại vẫn dùng được cho đến khi mã được dùng.",
		"The code holds for 24 hours. The present password works until it is used."},
	"reset.issue_do": {"Cấp mã", "Issue the code"},
	"fault.resets": {
		"Hôm nay cơ quan đã cấp đủ số mã cho phép. Nếu cần ngay, đề nghị bộ phận công nghệ thông tin của tỉnh cấp mã",
		"This office has issued as many codes as it may today. If it cannot wait, ask the IT of the province",
	},
	"reset.citizen": {
		"Đối chiếu căn cước hoặc hộ chiếu của người đang đứng tại quầy, rồi nhập tên đăng nhập của họ.",
		"Check the identity card or passport of the person at the desk, then enter their user name."},
	"fault.reset_nobody": {
		"Không có tên đăng nhập này. Nếu người đó quên, bộ phận công nghệ thông tin của tỉnh tra được theo số giấy tờ",
		"Nobody has this user name. If it is forgotten, the IT of the province finds it by the identity number"},
	"fault.reset_disabled": {
		"Tài khoản này đang bị khóa. Đề nghị bộ phận công nghệ thông tin của tỉnh mở lại trước",
		"This account is disabled. Ask the IT of the province to enable it first"},
	"fault.reset_denied": {
		"Cán bộ nhận mã tại cơ quan mình. Nếu đây là tài khoản của công dân, hãy đăng nhập lại rồi thử lại",
		"Staff get their code at their own office. If this is a citizen’s account, sign in again and retry"},

	"history.title": {"Lịch sử tài khoản", "History of the account"},
	"history.link":  {"Xem lịch sử tài khoản", "See the history of the account"},
	"history.lead": {
		"Ai đã thay đổi gì. Mật khẩu và mã không bao giờ được ghi lại.",
		"Who changed what. Passwords and codes are never recorded.",
	},
	"history.none":  {"Chưa có thay đổi nào.", "Nothing has changed yet."},
	"history.you":   {"ông/bà", "you"},
	"history.admin": {"người quản trị, %s", "the administrator, %s"},
	"history.it":    {"công nghệ thông tin của tỉnh", "IT of the province"},

	"history.made":             {"Tạo tài khoản", "The account was made"},
	"history.replaced":         {"Sửa toàn bộ thông tin và vai trò", "Details and roles were set anew"},
	"history.edited":           {"Sửa thông tin: %s", "Details were changed: %s"},
	"history.renamed":          {"Đổi tên đăng nhập từ %s thành %s", "User name changed from %s to %s"},
	"history.password":         {"Đổi mật khẩu", "The password was changed"},
	"history.password_set":     {"Đặt mật khẩu tạm", "A first password was set"},
	"history.reset_issued":     {"Cấp mã đặt lại mật khẩu", "A code for a new password was issued"},
	"history.reset_used":       {"Đặt mật khẩu mới bằng mã", "A new password was set with a code"},
	"history.factor_added":     {"Thêm cách xác thực: %s", "Second step added: %s"},
	"history.factor_removed":   {"Gỡ cách xác thực: %s", "Second step removed: %s"},
	"history.recovery_made":    {"Tạo mã khôi phục mới", "New recovery codes were made"},
	"history.recovery_used":    {"Dùng một mã khôi phục", "A recovery code was used"},
	"history.granted":          {"Giao vai trò: %s", "Role given: %s"},
	"history.ungranted":        {"Thu hồi vai trò: %s", "Role taken: %s"},
	"history.delegated":        {"Ủy quyền giữa ông/bà và %s: %s", "Delegation between you and %s: %s"},
	"history.delegation_ended": {"Chấm dứt ủy quyền giữa ông/bà và %s", "The delegation between you and %s was ended"},
	"history.disabled":         {"Khóa tài khoản", "The account was disabled"},
	"history.signed_out":       {"Đăng xuất mọi nơi", "Signed out everywhere"},
	"history.enabled":          {"Mở lại tài khoản", "The account was enabled again"},
	"history.merged": {
		"Gộp với một tài khoản khác của cùng người", "Merged with another account of the same person",
	},
	"history.other":          {"Thay đổi do phiên bản phần mềm mới hơn ghi", "A change written by a newer version"},
	"history.field.name":     {"họ tên", "name"},
	"history.field.phone":    {"số điện thoại", "telephone"},
	"history.field.email":    {"thư điện tử", "e-mail"},
	"history.field.address":  {"địa chỉ", "address"},
	"history.field.identity": {"số định danh", "identity number"},

	"grant.field":      {"lĩnh vực %s", "field: %s"},
	"grant.step":       {"bước: %s", "steps: %s"},
	"grant.accept":     {"tiếp nhận", "accept"},
	"grant.check":      {"thẩm định", "check"},
	"grant.decide":     {"phê duyệt", "decide"},
	"grant.return":     {"trả kết quả", "return"},
	"grant.from":       {"từ %s", "from %s"},
	"grant.to":         {"đến hết %s", "until %s"},
	"grant.everything": {"mọi lĩnh vực", "all fields"},

	"delegation.title": {"Ủy quyền", "Delegate a role"},
	"delegation.text": {
		"Người được ủy quyền làm thay ông/bà trong thời gian này; " +
			"mỗi việc họ làm ghi rõ “ký thay” ông/bà. Không ủy quyền lại được.",
		"The person acts for you during these days; each act says that it is on your behalf. They cannot pass it on.",
	},
	"delegation.for":     {"Ủy quyền thay %s", "Delegate for %s"},
	"delegation.who":     {"Ủy quyền cho", "To"},
	"delegation.what":    {"Vai trò", "Role"},
	"delegation.field":   {"Phạm vi", "Scope"},
	"delegation.whole":   {"Để trống nếu ủy quyền toàn bộ vai trò này", "Leave it empty for all of this role"},
	"delegation.all":     {"Để trống nếu là mọi lĩnh vực", "Leave it empty for all fields"},
	"delegation.day":     {"Ví dụ 24/12/2026 hoặc 24122026", "For example 24/12/2026 or 24122026"},
	"delegation.from":    {"Từ ngày", "From"},
	"delegation.to":      {"Đến hết ngày", "To the end of"},
	"delegation.reason":  {"Số văn bản ủy quyền, hoặc lý do", "Number of the decision, or the reason"},
	"delegation.do":      {"Ủy quyền", "Delegate"},
	"delegation.under":   {"theo %s", "under %s"},
	"delegation.end":     {"Chấm dứt", "End"},
	"delegation.ending":  {"Chấm dứt ủy quyền", "End the delegation"},
	"delegation.endtext": {"%s không làm thay được nữa, kể từ bây giờ.", "From now on %s can no longer act."},
	"delegation.end_do":  {"Chấm dứt ủy quyền", "End the delegation"},
	"delegation.why":     {"Lý do", "Reason"},

	"staff.title": {"Nhân sự và vai trò", "Staff and roles"},
	"staff.lead": {
		"Những người có vai trò tại cơ quan này. Chọn một người để giao vai trò, ủy quyền, " +
			"cấp mã mật khẩu hoặc khóa tài khoản.",
		"The people with a role at this office. Choose one to give a role, delegate, " +
			"issue a password code or disable the account.",
	},
	"staff.help": {
		"Vai trò Người ký duyệt và Quản trị hệ thống do bộ phận công nghệ thông tin của tỉnh giao.",
		"Signatories and administrators are made by the IT team of the province.",
	},
	"staff.acts":        {"Thao tác với tài khoản", "What you can do"},
	"staff.name":        {"Họ và tên", "Name"},
	"staff.roles":       {"Vai trò", "Roles"},
	"staff.factor":      {"Xác thực bước hai", "Second step"},
	"staff.has_factor":  {"Đã có", "In use"},
	"staff.no_factor":   {"Chưa có", "None"},
	"staff.must_factor": {"Bắt buộc, chưa có", "Required, none yet"},
	"staff.closed":      {"Tài khoản đang bị khóa", "Disabled"},
	"staff.closed_why":  {"%s (từ %s)", "%s (since %s)"},
	"staff.no_roles":    {"Không còn vai trò", "No role any more"},
	"staff.take":        {"Thu hồi", "Take back"},
	"staff.take_text":   {"Thu hồi vai trò: %s.", "Take back: %s."},
	"staff.take_do":     {"Thu hồi vai trò", "Take back the role"},
	"staff.grant":       {"Giao vai trò", "Give a role"},
	"staff.grant_do":    {"Giao vai trò", "Give the role"},
	"staff.steps":       {"Bước", "Steps"},
	"staff.all_steps":   {"Để trống nếu là mọi bước của vai trò này", "Leave it empty for all steps of the role"},
	"staff.disable":     {"Khóa tài khoản", "Disable the account"},
	"staff.disable_text": {
		"Người này bị đăng xuất ngay và không đăng nhập được nữa. Việc đã ký vẫn có hiệu lực.",
		"The person is signed out at once and cannot sign in. What was signed stays valid.",
	},
	"staff.disable_do": {"Khóa tài khoản", "Disable the account"},
	"staff.enable":     {"Mở lại tài khoản", "Enable the account"},
	"staff.enable_do":  {"Mở lại tài khoản", "Enable the account"},
	"staff.delegate":   {"Lập ủy quyền thay người này", "Delegate for this person"},
	"staff.self": {
		"Đây là tài khoản của ông/bà; vai trò của mình do bộ phận công nghệ thông tin của tỉnh giao.",
		"This is your own account; the IT team of the province gives you your roles.",
	},
	"staff.elsewhere": {
		"Người này còn có vai trò ở cơ quan khác; việc này do bộ phận công nghệ thông tin của tỉnh làm.",
		"The person also serves at another office; the IT team of the province does this.",
	},
	"staff.citizen_reset": {"Cấp mã mật khẩu cho công dân tại quầy", "Issue a password code to a citizen at the desk"},

	"notice.retry": {"Đang gửi lại.", "It is being sent again."},
	"notice.keep":  {"Hệ thống sẽ gửi tiếp trong 30 ngày.", "It will be sent for 30 more days."},
	"notice.stick_taken": {
		"Đã nhận những gì cơ quan khác gửi qua USB.", "What another office sent on the stick has been taken in.",
	},
	"notice.stick_known": {
		"Không có gì mới: những gì trong tệp đã được nhận trước đó.",
		"Nothing new: what is in the file was taken in before.",
	},
	"notice.hand_over": {
		"Đã bắt đầu bàn giao. Hệ thống gửi lần lượt từng hồ sơ.",
		"The hand-over has begun; the dossiers are sent one after the other.",
	},
	"notice.profile": {"Đã lưu thông tin.", "Your details are saved."},
	"notice.login":   {"Đã đổi tên đăng nhập.", "The user name is changed."},
	"notice.reset": {
		"Đã đặt mật khẩu mới. Đăng nhập bằng mật khẩu đó.", "The new password is set. Sign in with it.",
	},
	"notice.factor_add":  {"Đã thêm cách xác thực bước hai.", "The second step is added."},
	"notice.factor_gone": {"Đã gỡ cách xác thực.", "It is removed."},
	"notice.ended":       {"Đã đăng xuất nơi đó.", "It is signed out."},
	"notice.delegated":   {"Đã ủy quyền.", "The delegation is made."},
	"notice.undelegated": {"Đã chấm dứt ủy quyền.", "The delegation is ended."},
	"notice.granted":     {"Đã giao vai trò.", "The role is given."},
	"notice.ungranted":   {"Đã thu hồi vai trò.", "The role is taken back."},
	"notice.disabled":    {"Đã khóa tài khoản.", "The account is disabled."},
	"notice.enabled":     {"Đã mở lại tài khoản.", "The account is enabled again."},
	"notice.failures": {
		"Từ lần đăng nhập trước, có người đã nhập sai mật khẩu của ông/bà. Nếu không phải ông/bà, hãy đổi mật khẩu.",
		"Since you last signed in, somebody entered a wrong password for your account. " +
			"If it was not you, change your password.",
	},
	"notice.code_issued": {
		"Gần đây có mã đặt lại mật khẩu được cấp cho tài khoản của ông/bà. " +
			"Nếu không phải do ông/bà yêu cầu, hãy đổi mật khẩu. Xem chi tiết tại trang Tài khoản.",
		"A code for a new password was issued for your account of late. " +
			"If you did not ask for it, change your password. The Account page has the details.",
	},
	"notice.recovery": {
		"Đã dùng một mã khôi phục. Nếu mất điện thoại hoặc khóa, hãy gỡ nó và thêm cái mới.",
		"A recovery code was used. If your phone or key is lost, remove it and add another.",
	},
	"fault.code_wrong": {
		"Mã không đúng hoặc đã dùng rồi. Chờ mã mới trong ứng dụng rồi nhập lại",
		"The code is not right, or was used already. Wait for the next one and enter it",
	},
	"fault.first_code": {
		"Mã không đúng. Kiểm tra giờ trên điện thoại rồi nhập mã đang hiện",
		"The code is not right. Check the clock of the phone and enter the code shown now",
	},
	"fault.key": {
		"Khóa bảo mật chưa được chấp nhận. Thử lại, hoặc dùng mã",
		"The security key was not accepted. Try again, or use a code",
	},
	"fault.key_stale": {
		"Đã quá 5 phút. Thử lại với khóa bảo mật", "More than 5 minutes have gone by. Try the security key again",
	},
	"fault.label":         {"Đặt tên để nhận ra thiết bị", "Give it a name"},
	"fault.old_password":  {"Mật khẩu hiện tại không đúng", "The present password is not right"},
	"fault.password_same": {"Hai lần nhập mật khẩu mới không giống nhau", "The two new passwords differ"},
	"fault.password_new": {
		"Mật khẩu mới phải khác mật khẩu hiện tại", "The new password must differ from the present one",
	},
	"fault.no_directory": {
		"Việc này cần liên lạc với máy chủ của tỉnh, hiện chưa được. Thử lại khi có mạng",
		"This needs the servers of the province, which cannot be reached now. Try again when the line is back",
	},
	"fault.reset": {
		"Tên đăng nhập hoặc mã không đúng, hoặc mã đã hết hạn",
		"The user name or the code is not right, or the code has expired",
	},
	"fault.closed": {
		"Tài khoản này đã bị khóa. Công chức: hỏi người quản trị của cơ quan; công dân: hỏi Bộ phận Một cửa",
		"This account is disabled. Staff: ask the administrator of your office; citizens: ask a one-stop desk",
	},
	"fault.known": {
		"Số định danh này đã có tài khoản. Đăng nhập bằng chính số này hoặc bằng VNeID, " +
			"hoặc mang căn cước hoặc hộ chiếu đến Bộ phận Một cửa để lấy lại",
		"This identity number has an account already. Sign in by that number or with VNeID, " +
			"or bring your identity card or passport to a one-stop desk to get it back",
	},
	"fault.codes": {
		"Có mã không phải của hồ sơ đang giải quyết tại cơ quan này; chưa bàn giao hồ sơ nào",
		"A code is not that of a dossier in progress here; nothing was handed over",
	},
	"fault.heir": {"Chọn cơ quan tiếp nhận bàn giao", "Choose the office that takes over"},
	"fault.who":  {"Chọn người", "Choose a person"},
	"fault.what": {"Chọn vai trò", "Choose a role"},
	"fault.date": {"Nhập ngày dạng 27/07/2026 hoặc 27072026", "Enter a date like 27/07/2026 or 27072026"},
	"fault.date_order": {
		"Ngày kết thúc phải từ ngày bắt đầu trở đi, và không quá 366 ngày",
		"The last day must not be before the first, and at most 366 days after it",
	},
	"fault.decision": {"Nhập số văn bản hoặc lý do", "Enter the number of the decision or the reason"},
	"fault.login_soon": {
		"Tên đăng nhập vừa được đổi; 30 ngày sau mới đổi lại được",
		"The user name was changed a short time ago; it can be changed again after 30 days",
	},
	"fault.refused": {"Không được phép: %s", "Not allowed: %s"},
	"fault.stale": {
		"Phiên đăng nhập đã cũ. Đăng nhập lại rồi thử lại", "You have been signed in too long. Sign in again and retry",
	},
	"problem.field": {"Hồ sơ thuộc lĩnh vực khác", "The dossier is in another field of work"},
	"problem.field.what": {
		"Tài khoản này không có vai trò trong lĩnh vực %s.", "This account has no role in the field “%s”.",
	},
	"problem.field.do": {
		"Đề nghị người quản trị của cơ quan giao vai trò nếu đây là việc của ông/bà.",
		"If this is your work, ask the administrator of the office for a role.",
	},
	"list.scope_mine": {"Việc của tôi", "My work"},
	"list.scope_all":  {"Tất cả trong lĩnh vực", "All in my fields"},
	"list.scope":      {"Phạm vi danh sách", "Scope of the list"},

	"notice.password": {
		"Đã đổi mật khẩu. Các nơi khác đã bị đăng xuất; cơ quan đang mất kết nối sẽ đăng xuất khi có mạng lại.",
		"The password is changed. You are signed out everywhere else; an offline office follows once it is back.",
	},
	"notice.ended_all": {
		"Đã đăng xuất mọi nơi; cơ quan đang mất kết nối sẽ đăng xuất khi có mạng lại. Đăng nhập lại để dùng tiếp.",
		"You are signed out everywhere; an office that is offline follows once it is back. Sign in again to go on.",
	},
	"notice.ended_here": {
		"Đã đăng xuất mọi máy tại cơ quan này, nhưng chưa đăng xuất được ở cơ quan khác. Đăng nhập và thử lại sau.",
		"Every device is signed out at this office, but not at other offices. Sign in and try again later.",
	},
}
