package text

// links has the words of putting a counter's dossiers into an account.
var links = map[string]phrase{
	"look.counter": {"tra thông tin người đến quầy", "to look the person up at the counter"},
	"act.linked": {
		"Đưa vào tài khoản của chủ hồ sơ, nơi xác nhận", "Put into the applicant's account; confirmed at",
	},

	"told.refused.do.no_account": {
		"Lý do ghi trên phiếu từ chối của Bộ phận Một cửa. Ông/bà có thể nộp lại khi đã đủ điều kiện.",
		"The desk's letter of refusal says why. You may file again when the reason is gone.",
	},
	"told.asked.do.no_account": {
		"Liên hệ Bộ phận Một cửa nơi đã nộp hồ sơ để biết nội dung cần bổ sung, rồi mang giấy tờ đến đó.",
		"Ask the desk that received the dossier what is needed, and bring it there.",
	},
	"told.extended.do.no_account": {
		"Ông/bà chưa cần làm gì. Để biết lý do, xin liên hệ Bộ phận Một cửa.",
		"You need not do anything. The desk will tell you the reason.",
	},
	"told.ready.do.no_account": {
		"Nhận kết quả theo cách đã đăng ký. Nếu đến nơi đã nộp hồ sơ, mang theo giấy hẹn và giấy tờ tùy thân.",
		"You get it in the way that you chose. At the desk, show the receipt slip and an identity document.",
	},
	"told.returned.do.no_account": {
		"Nếu chưa nhận được kết quả, hãy liên hệ ngay với cơ quan.",
		"If you have not received it, call the office at once.",
	},
	"told.amended.do.no_account": {
		"Liên hệ Bộ phận Một cửa để biết lý do và nhận bản thay thế (nếu có).",
		"Ask the desk for the reason and any replacement.",
	},
	"told.see.no_account": {
		"Tra cứu bằng mã hồ sơ: %s",
		"Track it by its code: %s",
	},
	"track.at_counter": {
		"Hồ sơ nộp tại quầy: hỏi chi tiết, bổ sung giấy tờ và nhận kết quả tại nơi đã nộp, không cần tài khoản.",
		"Handed in at a counter? Ask for details, bring papers and collect the result there. You need no account.",
	},

	"counter.online_only": {
		"Thủ tục này chỉ nhận trực tuyến (%s).",
		"This procedure is taken online only (%s).",
	},
	"counter.assist": {
		"Hỗ trợ nộp trực tuyến, đứng tên người dân",
		"Help to file it online, in the person's own name",
	},
	"counter.no_account": {
		"Chủ hồ sơ chưa có tài khoản được xác nhận nên chưa tải được bản điện tử.",
		"This person has no confirmed account, and so cannot download an electronic result.",
	},

	"counter.scan_for": {
		"Hãy số hóa giấy tờ ngay để cơ quan giải quyết xem được",
		"Scan the papers at once, so that the office in charge can see them",
	},

	"link.title": {"Xác nhận tài khoản", "Confirm an account"},
	"link.lead": {
		"Để người dân thấy trong tài khoản của mình các hồ sơ đã nộp tại quầy.",
		"So that people find in their accounts what they have handed in at counters.",
	},
	"link.help": {
		"Với tổ chức: nhập mã số thuế, xem giấy đăng ký và thẻ của người đại diện theo pháp luật.",
		"For an organisation, enter its tax code, and see its registration and its legal representative's card.",
	},
	"link.account": {
		"Tên đăng nhập hoặc mã tài khoản do người đó cung cấp", "User name or account code, as the person gives it",
	},
	"link.no_account": {
		"Nhập tên đăng nhập, hoặc quét mã tài khoản", "Enter the user name, or scan the account's code",
	},
	"link.seen": {
		"Tôi đã đối chiếu thẻ với người đang có mặt, và người đó nhận đây là tài khoản của mình",
		"I have compared the card with the person before me, who says that this account is their own",
	},
	"link.not_seen": {
		"Đối chiếu thẻ với người đang có mặt rồi đánh dấu", "Compare the card with the person, and tick the box",
	},
	"link.unknown": {
		"Không thấy tài khoản này mang số trên. Quét mã ở trang Hồ sơ của tôi của người đó (cần đường truyền), " +
			"hoặc mời họ đăng nhập một lần ở cổng của cơ quan này",
		"No such account with this number is known here. Scan the code under their My dossiers (it needs the " +
			"line), or have them sign in once at this office's portal",
	},
	"link.done": {
		"Đã xác nhận tài khoản của %s. Số hồ sơ của cơ quan này đã vào tài khoản: %d. " +
			"Các cơ quan khác được báo khi có đường truyền.",
		"The account of %s is confirmed. Dossiers of this office that are in it: %d. " +
			"Other offices are told when the line allows.",
	},
	"link.left": {
		"Số hồ sơ cùng số không được đưa vào, vì mang tên khác hoặc đã kết thúc ở cơ quan cũ: %d.",
		"Dossiers of this number that stay out, as they bear another name or ended at a former office: %d.",
	},

	"link.pass":      {"Xem hồ sơ đã nộp tại quầy", "See what you handed in at a counter"},
	"link.pass_code": {"Mã tài khoản", "Account code"},
	"link.pass_text": {
		"Mang thẻ căn cước đến một Bộ phận Một cửa trong tỉnh và đưa mã dưới đây. Sau khi công chức xem thẻ, " +
			"các hồ sơ đứng tên ông/bà sẽ hiện trong tài khoản này.",
		"Take your identity card to any desk of the province and show the code below. Once the officer has " +
			"seen the card, the dossiers in your name appear in this account.",
	},
	"link.pass_track": {
		"Trong lúc chờ, có thể tra cứu bằng mã trên giấy tiếp nhận",
		"Until then, track a dossier by the code on its receipt",
	},
}
