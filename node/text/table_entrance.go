package text

// entrance has the words of the ways into an account.
var entrance = map[string]phrase{
	"sign_in.login_hint": {
		"Cũng dùng được thư điện tử, mã số thuế, hoặc hộ chiếu như DEU-C01X00T47",
		"An e-mail address, a tax code, or a passport as in DEU-C01X00T47 works too",
	},
	"fault.several": {
		"Nhiều tài khoản dùng chung số điện thoại hoặc thư điện tử và mật khẩu này. Đăng nhập bằng số định danh",
		"Several accounts share this phone or e-mail and this password. Sign in by identity number",
	},
	"register.login_free": {
		"Có thể bỏ trống: ông/bà đăng nhập bằng số điện thoại hoặc số định danh.",
		"You may leave it empty: you sign in by your phone or identity number.",
	},
	"notice.ask_password": {
		"Để xem hoặc thay đổi phần này của tài khoản, xin nhập mật khẩu.",
		"Enter your password to see or change this part of your account.",
	},
	"notice.sign_out_here": {
		"Đã đăng xuất tại cơ quan này. Nếu đã mở trang của cơ quan khác trên máy này, xin đăng xuất cả ở đó.",
		"You are signed out at this office. If you opened other offices on this device, sign out there too.",
	},
	"notice.recovered": {
		"Đã đặt mật khẩu mới và đăng nhập.",
		"Your new password is set and you are signed in.",
	},
	"notice.contact": {
		"Đã xác nhận. Khi quên mật khẩu, mã sẽ được gửi đến đây.",
		"Confirmed. If you forget your password, a code can go there.",
	},
	"notice.proved":       {"Đã xác thực danh tính.", "The identity is proved."},
	"notice.passkey":      {"Đã thêm khóa truy cập.", "The passkey is added."},
	"notice.passkey_gone": {"Đã gỡ khóa truy cập.", "The passkey is removed."},
	"notice.tool_gone":    {"Đã gỡ phần mềm.", "The tool is removed."},
	"history.proved":      {"Xác thực danh tính %s", "Identity proved %s"},
	"history.recovered":   {"Đặt lại mật khẩu %s", "Password set anew %s"},
	"history.number_lost": {
		"Mất số định danh: một tài khoản khác đã xác thực số này",
		"Identity number lost: another account has proved it",
	},
	"history.confirmed":       {"Xác nhận bằng mã: %s", "Confirmed by a code: %s"},
	"history.passkey_added":   {"Thêm khóa truy cập “%s”", "Passkey “%s” added"},
	"history.passkey_removed": {"Gỡ khóa truy cập “%s”", "Passkey “%s” removed"},

	"front.none": {
		"Hiện chưa có cơ quan nào trả lời. Xin thử lại sau ít phút, hoặc đến Bộ phận Một cửa.",
		"No office answers at the moment. Try again in a few minutes, or come to a one-stop desk.",
	},
	"front.unknown": {
		"Địa chỉ chung của tỉnh chưa biết cơ quan này. Xin quay lại trang trước và thử lại.",
		"The province’s address does not know this office yet. Go back and try again.",
	},

	"proof.title":  {"Xác thực danh tính", "Proof of identity"},
	"proof.proved": {"Đã xác thực %s ngày %s.", "Proved %s on %s."},
	"proof.claimed": {
		"Chưa xác thực: số định danh mới do chủ tài khoản tự khai. Xác thực để xem hồ sơ đã nộp tại quầy.",
		"Not proved: the identity number is only declared. A proved account also shows what was handed in at " +
			"counters.",
	},
	"proof.lost": {
		"Ngày %s, một tài khoản khác đã xác thực số định danh mà tài khoản này khai. Hồ sơ đã nộp vẫn còn. " +
			"Hãy xác thực số định danh của chính mình.",
		"On %s another account proved the identity number that this one had declared. Its dossiers stay. Have " +
			"your own number proved.",
	},
	"proof.do": {"Xác thực danh tính của tôi", "Prove my identity"},
	"proof.national": {
		"Đăng nhập VNeID một lần. Họ tên trong tài khoản sẽ theo VNeID.",
		"Sign in to VNeID once. The account takes the name that VNeID has.",
	},
	"proof.desk": {"Tại Bộ phận Một cửa bất kỳ", "At any one-stop desk"},
	"proof.desk_text": {
		"Mang theo thẻ căn cước hoặc hộ chiếu. Tổ chức mang theo giấy đăng ký.",
		"Bring your identity card or passport. For an organisation, bring its registration.",
	},
	"proof.pass": {"Mã tài khoản để đưa cho cán bộ", "The account’s code to show there"},
	"proof.takes": {
		"Tài khoản kia sẽ mất số định danh. Hồ sơ của tài khoản đó không chuyển sang tài khoản mới.",
		"The other account loses the number. Its dossiers do not move to the new account.",
	},
	"proof.by.desk":     {"tại Bộ phận Một cửa", "at a one-stop desk"},
	"proof.by.national": {"bằng VNeID", "by VNeID"},
	"proof.by.chip":     {"bằng chip của thẻ", "by the card’s chip"},
	"proof.by.phone":    {"bằng mã gửi qua SMS", "by a code sent by SMS"},
	"proof.by.email":    {"bằng mã gửi qua thư điện tử", "by a code sent by e-mail"},

	"code.subject": {"Mã xác nhận của ông/bà", "Your code"},
	"code.to_confirm": {
		"%s là mã xác nhận liên lạc của tài khoản Một cửa ...%s, dùng trong 15 phút. Không đưa mã cho bất kỳ " +
			"ai, kể cả cán bộ.",
		"%s confirms this contact of the one-stop account ...%s, for 15 minutes. Give it to nobody, not even " +
			"an officer.",
	},
	"code.to_recover": {
		"%s là mã đặt lại mật khẩu của tài khoản Một cửa ...%s, dùng trong 15 phút. Không đưa mã cho bất kỳ " +
			"ai, kể cả cán bộ.",
		"%s sets a new password for the one-stop account ...%s, for 15 minutes. Give it to nobody, not even " +
			"an officer.",
	},
	"code.contacts": {"Phòng khi quên mật khẩu", "In case you forget your password"},
	"code.why": {
		"Mã đặt lại mật khẩu chỉ gửi đến số điện thoại hoặc thư điện tử đã xác nhận.",
		"A code for a new password goes only to a confirmed phone or e-mail address.",
	},
	"code.nudge": {
		"Xác nhận số điện thoại hoặc thư điện tử, phòng khi quên mật khẩu",
		"Confirm your phone or e-mail, in case you forget your password",
	},
	"code.confirmed":   {"Đã xác nhận", "Confirmed"},
	"code.unconfirmed": {"Chưa xác nhận", "Not confirmed"},
	"code.no_way": {
		"Không gửi được mã đến đây. SMS chỉ gửi đến số di động Việt Nam.",
		"No code can go there. SMS go only to Vietnamese mobile numbers.",
	},
	"code.confirm":     {"Xác nhận", "Confirm"},
	"code.title.phone": {"Xác nhận số điện thoại", "Confirm your phone number"},
	"code.title.email": {"Xác nhận thư điện tử", "Confirm your e-mail address"},
	"code.will_send":   {"Mã sẽ được gửi đến %s.", "A code will be sent to %s."},
	"code.sent": {
		"Đã gửi mã đến %s. Mã dùng được trong 15 phút.",
		"A code was sent to %s. It holds for 15 minutes.",
	},
	"code.send":   {"Gửi mã", "Send a code"},
	"code.resend": {"Gửi mã khác", "Send another code"},
	"code.label":  {"Mã gồm 8 chữ số", "Code of 8 digits"},
	"code.none":   {"Chưa nhận được mã?", "No code has come?"},
	"code.not_sent": {
		"Cơ quan này hiện chưa gửi được mã theo cách đó. Chọn cách khác, hoặc thử lại sau",
		"This office cannot send a code that way at the moment. Choose another way, or try later",
	},
	"code.many": {
		"Đã gửi quá nhiều mã. Dùng mã đã nhận, hoặc thử lại sau",
		"Too many codes were sent. Use the one you have, or try later",
	},
	"code.wrong": {
		"Mã không đúng. Nhập 8 chữ số trong tin mới nhất",
		"The code is not right. Enter the 8 digits of the latest message",
	},
	"code.old": {
		"Mã đã hết hạn hoặc đã nhập sai quá nhiều lần. Xin mã khác",
		"The code has ended or was tried too often. Ask for another",
	},

	"forgot.by_code": {"Nhận mã", "Get a code"},
	"forgot.where":   {"Gửi mã qua", "Send the code by"},
	"forgot.sms":     {"SMS đến số điện thoại đã xác nhận", "SMS to my confirmed phone"},
	"forgot.mail":    {"Thư điện tử đã xác nhận", "E-mail to my confirmed address"},
	"forgot.no_name": {
		"Nhập số điện thoại, số định danh, thư điện tử hoặc tên đăng nhập",
		"Enter your phone number, identity number, e-mail address or user name",
	},
	"forgot.national": {
		"Dành cho tài khoản đã xác thực danh tính.",
		"For an account whose identity is proved.",
	},
	"forgot.desk": {
		"Mang theo thẻ căn cước hoặc hộ chiếu. Cán bộ tìm tài khoản theo số trên thẻ và cấp mã.",
		"Bring your identity card or passport. The officer finds your account by its number and gives you a code.",
	},
	"forgot.have_code": {"Tôi có mã do cơ quan cấp", "I have a code from an office"},
	"forgot.sent": {
		"Nếu có tài khoản như vậy và nơi nhận đã được xác nhận, mã vừa được gửi đi. Mã dùng được trong 15 phút.",
		"If there is such an account and the contact is confirmed, a code is on its way. It holds for 15 minutes.",
	},
	"forgot.ends": {
		"Mọi phiên đăng nhập và khóa truy cập của tài khoản sẽ hết hiệu lực.",
		"All sign-ins and passkeys of the account will end.",
	},
	"forgot.none": {
		"Có thể số điện thoại hoặc thư điện tử chưa từng được xác nhận. Bộ phận Một cửa nào cũng giúp được.",
		"Your phone or e-mail may never have been confirmed. Any one-stop desk can help.",
	},
	"forgot.again": {"Gửi lại hoặc chọn cách khác", "Try again or choose another way"},

	"passkey.title": {"Khóa truy cập (passkey)", "Passkeys"},
	"passkey.why": {
		"Đăng nhập bằng vân tay, khuôn mặt hoặc mã mở khóa điện thoại, không cần mật khẩu.",
		"Sign in with your fingerprint, face or screen lock, without a password.",
	},
	"passkey.sign_in": {"Đăng nhập bằng khóa truy cập", "Sign in with a passkey"},
	"passkey.add":     {"Thêm khóa truy cập", "Add a passkey"},
	"passkey.own_device": {
		"Chỉ thêm trên máy của chính mình: ai mở khóa được máy thì vào được tài khoản.",
		"Add one only on your own device: whoever can unlock it can open your account.",
	},
	"passkey.touch": {"Làm theo hướng dẫn trên máy.", "Follow what your device asks."},
	"passkey.refused": {
		"Khóa truy cập chưa được chấp nhận. Thử lại, hoặc dùng mật khẩu",
		"The passkey was not accepted. Try again, or use your password",
	},
	"passkey.unknown": {
		"Khóa này không mở được tài khoản nào; có thể đã bị gỡ. Đăng nhập bằng mật khẩu rồi thêm lại",
		"This passkey opens no account; it may have been removed. Sign in with your password and add it again",
	},
	"passkey.many": {
		"Tối đa %d khóa truy cập. Gỡ bớt một khóa trước",
		"At most %d passkeys. Remove one first",
	},
	"passkey.no_browser": {
		"Trình duyệt này không tạo được khóa truy cập. Mật khẩu vẫn dùng được.",
		"This browser cannot make a passkey. Your password works as before.",
	},
	"passkey.no_site": {
		"Không tạo được khóa truy cập tại địa chỉ này: cần địa chỉ có tên miền và HTTPS.",
		"No passkey can be made at this address: it takes one with a name and HTTPS.",
	},
	"passkey.go":          {"Mở %s", "Open %s"},
	"passkey.remove":      {"Gỡ khóa truy cập", "Remove the passkey"},
	"passkey.remove_text": {"“%s” sẽ không mở được tài khoản nữa.", "“%s” will not open the account any more."},

	"vneid.sign_in": {"Đăng nhập bằng VNeID", "Sign in with VNeID"},
	"vneid.way":     {"Bằng định danh điện tử quốc gia", "By the national identity"},
	"vneid.use":     {"Dùng VNeID", "Use VNeID"},
	"vneid.first":   {"Lần đầu đăng nhập bằng VNeID", "Your first sign-in with VNeID"},
	"vneid.hello":   {"VNeID xác nhận ông/bà là %s.", "VNeID confirms that you are %s."},
	"vneid.why_password": {
		"Số điện thoại để nhận tin về hồ sơ. Mật khẩu để vẫn đăng nhập được khi VNeID gián đoạn.",
		"The phone is for news of your dossiers. The password lets you in while VNeID is down.",
	},
	"vneid.mine": {"Tôi đã có tài khoản", "I have an account"},
	"vneid.claimed": {
		"Một tài khoản đã khai số định danh của ông/bà. Nếu đó là của ông/bà, nhập mật khẩu một lần này.",
		"An account names your identity number. If it is yours, enter its password this once.",
	},
	"vneid.not_mine": {"Tài khoản đó không phải của tôi", "That account is not mine"},
	"vneid.down": {
		"Hiện chưa dùng được VNeID. Đăng nhập bằng mật khẩu, hoặc thử lại sau",
		"VNeID cannot be used at the moment. Sign in with your password, or try later",
	},
	"vneid.declined": {
		"Việc đăng nhập bằng VNeID đã bị hủy. Thử lại, hoặc dùng mật khẩu",
		"The sign-in with VNeID was cancelled. Try again, or use your password",
	},
	"vneid.level": {
		"Cần tài khoản VNeID mức 2, đăng ký tại cơ quan công an. Trong lúc chờ, xin dùng mật khẩu",
		"This needs VNeID of level 2, which the police sets up. Until then, use a password",
	},
	"vneid.old": {
		"Lần đăng nhập VNeID này đã hết hạn hoặc bắt đầu ở trình duyệt khác. Xin bắt đầu lại",
		"This sign-in with VNeID has ended or began in another browser. Begin again",
	},
	"vneid.elsewhere": {
		"VNeID chỉ dùng được tại địa chỉ chính thức của cơ quan %s",
		"VNeID works only at the office’s public address %s",
	},
	"vneid.no_officer": {
		"Số định danh này không ứng với đúng một cán bộ của cơ quan. Dùng mật khẩu, và báo người quản trị",
		"This number is not that of exactly one officer here. Use your password, and tell the administrator",
	},
	"vneid.other_person": {
		"VNeID này là của người khác: số định danh và họ tên không khớp với tài khoản",
		"This VNeID is another person’s: its number and name do not fit the account",
	},
	"vneid.has_account": {
		"Số định danh này đã có tài khoản được xác thực. Đăng nhập bằng VNeID để vào tài khoản đó",
		"This number has a proved account already. Sign in with VNeID to open it",
	},
}
