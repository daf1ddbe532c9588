package text

// forWhom are the words of filing for others, of mandates, and of using again what the offices hold.
var forWhom = map[string]phrase{
	"whom.title":   {"Làm thủ tục cho ai?", "For whom is this?"},
	"whom.me":      {"Cho chính tôi", "For me"},
	"whom.another": {"Cho người khác hoặc một tổ chức", "For another person or an organisation"},
	"whom.another_hint": {
		"Ví dụ: con, cha mẹ, ông bà, hoặc theo văn bản ủy quyền",
		"Such as a child, a parent, or by a written authorisation",
	},
	"whom.under": {"Theo ủy quyền, đến ngày %s", "Under a mandate, until %s"},
	"whom.stranger": {
		"Hồ sơ sẽ nằm trong một tài khoản chưa xác minh danh tính. Chỉ chọn nếu chính người này đã gửi ông/bà mã %s.",
		"The dossier will lie in an account whose identity is not proved. Choose it only if this person gave you " +
			"the code %s.",
	},
	"whom.in_person": {
		"Thủ tục này phải do chính người yêu cầu thực hiện, không nộp thay được.",
		"Nobody can file this service for another person.",
	},
	"whom.choose":    {"Chủ hồ sơ là", "The person concerned is"},
	"whom.no_choice": {"Hãy chọn làm thủ tục cho ai.", "Choose for whom this is."},
	"whom.settled": {
		"Không đổi được chủ hồ sơ của bản nháp này. Hãy lập hồ sơ mới.",
		"It is settled for whom this draft is. Begin another.",
	},
	"whom.help": {
		"Nếu ông/bà có mã ủy quyền, hãy nhập mã ở mục Hồ sơ của tôi → Ủy quyền rồi quay lại đây. Khi đó không cần" +
			" giấy tờ ủy quyền.",
		"If you have the code of a mandate, enter it under My dossiers → Mandates and come back here. Then you " +
			"need no paper of authority.",
	},
	"whom.lead": {
		"Nhập thông tin của chủ hồ sơ. Hồ sơ và kết quả đứng tên chủ hồ sơ; thông báo được gửi cho ông/bà.",
		"Enter their details. The dossier and its result will be in their name. Messages come to you.",
	},
	"whom.name": {"Họ và tên", "Full name"},
	"whom.name_hint": {
		"Như trên thẻ căn cước, hộ chiếu hoặc giấy khai sinh",
		"As on their identity card, passport or birth certificate",
	},
	"whom.identity":      {"Số định danh cá nhân hoặc số hộ chiếu", "Personal number or passport number"},
	"whom.identity_hint": {"Chỉ để trống nếu chưa được cấp số", "Leave it empty only if they have none"},
	"whom.organisation":  {"Tên tổ chức", "Name of the organisation"},
	"whom.tax_code":      {"Mã số thuế", "Tax code"},
	"whom.not_person": {
		"Đây là mã số thuế của tổ chức. Hãy nhập số định danh cá nhân gồm 12 chữ số.",
		"This is an organisation’s tax code. Enter the 12 digits of a personal number.",
	},
	"whom.own_number": {
		"Đây là số của chính ông/bà. Hãy nhập số của chủ hồ sơ.",
		"This is your own number. Enter that of the person concerned.",
	},
	"whom.future": {
		"Ngày của văn bản ủy quyền không được sau hôm nay.",
		"The authorisation cannot be dated after today.",
	},
	"whom.proofs": {
		"Vì nộp thay, ông/bà cần thêm: %s.",
		"As you file for another, you will also need: %s.",
	},
	"whom.for": {"Làm thay cho: %s", "For: %s"},
	"whom.colleague": {
		"Bản nháp đã được lưu. Ông/bà được soạn nhưng không được nộp. Người có quyền nộp sẽ thấy bản nháp trong " +
			"danh sách hồ sơ của bên ủy quyền.",
		"The draft is saved. You may prepare it, but not send it. Whoever may send finds it among the giver’s " +
			"dossiers.",
	},
	"whom.filer_proof": {"Danh tính người nộp", "Identity of who files"},
	"whom.giver_proof": {"Danh tính bên ủy quyền", "Identity of the giver"},
	"whom.proved":      {"Đã xác minh", "Proved"},
	"whom.unproved":    {"Tự khai, chưa xác minh", "Declared, not proved"},
	"mandate.title":    {"Ủy quyền", "Mandates"},
	"mandate.link": {
		"Ủy quyền: ai làm thay tôi, tôi làm thay ai",
		"Mandates: who acts for me, and for whom I act",
	},
	"mandate.lead": {
		"Ủy quyền một lần, dùng được tại mọi cơ quan trong tỉnh, trực tuyến và tại quầy, trong phạm vi và thời " +
			"hạn đã chọn.",
		"A mandate is given once. It holds at every office of the province, online and at the counter, for its " +
			"matter and time.",
	},
	"mandate.ground": {"Ủy quyền điện tử, còn hiệu lực khi nộp", "Registered mandate, in force when filed"},
	"mandate.give":   {"Lập ủy quyền", "Give a mandate"},
	"mandate.give_lead": {
		"Người được ủy quyền dùng tài khoản riêng để làm thủ tục thay cho %s. Có thể chấm dứt bất cứ lúc nào.",
		"This person will act for %s with an account of their own. You can end that at any time.",
	},
	"mandate.unproved": {
		"Danh tính của tài khoản này chưa được xác minh. Cho đến khi xác minh, ủy quyền chỉ dùng được trực tuyến.",
		"This account’s identity is not proved. Until it is, the mandate holds online only.",
	},
	"mandate.agent":     {"Người được ủy quyền", "Who is to act"},
	"mandate.what":      {"Nội dung và thời hạn", "For what, and for how long"},
	"mandate.matter":    {"Phạm vi", "Matter"},
	"mandate.all":       {"Mọi thủ tục", "Every service"},
	"mandate.one":       {"Một thủ tục (nhập mã bên dưới)", "One service (enter its code below)"},
	"mandate.procedure": {"Chỉ thủ tục có mã", "Only the service with the code"},
	"mandate.procedure_hint": {
		"Mã ghi trên trang của thủ tục, ví dụ 1.001193",
		"It stands on the service’s page, for example 1.001193",
	},
	"mandate.power":   {"Người này được làm gì?", "What may this person do?"},
	"mandate.follow":  {"Chỉ xem hồ sơ và kết quả", "Only see dossiers and results"},
	"mandate.prepare": {"Xem và soạn hồ sơ, không được nộp", "See and prepare dossiers, but not send them"},
	"mandate.send": {
		"Xem, soạn, nộp, bổ sung và rút hồ sơ",
		"See, prepare, send, complete and withdraw dossiers",
	},
	"mandate.manage": {
		"Làm mọi việc với hồ sơ, và thêm, bớt người của tổ chức",
		"Do everything with dossiers, and add or remove people",
	},
	"mandate.papers": {
		"Được dùng lại giấy tờ của bên ủy quyền từ mọi hồ sơ trước đây",
		"May use the giver’s papers from any earlier dossier",
	},
	"mandate.from":    {"Từ ngày", "First day"},
	"mandate.until":   {"Đến hết ngày", "Last day"},
	"mandate.no_name": {"Nhập họ và tên.", "Enter the full name."},
	"mandate.no_matter": {
		"Chọn phạm vi ủy quyền, hoặc nhập mã của một thủ tục.",
		"Choose the matter, or enter the code of one service.",
	},
	"mandate.no_power": {"Chọn việc mà người này được làm.", "Choose what this person may do."},
	"mandate.take":     {"Nhập mã ủy quyền", "Enter a mandate’s code"},
	"mandate.take_lead": {
		"Nhập mã mà bên ủy quyền đã gửi cho ông/bà. Chỉ cần nhập một lần.",
		"Enter the code that the giver has passed to you. You do this once.",
	},
	"mandate.code": {"Mã ủy quyền", "Code of the mandate"},
	"mandate.pass_code": {
		"Hãy gửi mã này cho người được ủy quyền để họ nhập ở mục Ủy quyền. Tài khoản đã xác minh danh tính không " +
			"cần mã.",
		"Pass this code to the person, who enters it under Mandates. An account with a proved identity needs no " +
			"code.",
	},
	"mandate.given":    {"Đã ủy quyền cho người khác", "Given to others"},
	"mandate.people":   {"Người của tổ chức", "People of the organisation"},
	"mandate.held":     {"Được người khác ủy quyền", "Received from others"},
	"mandate.over":     {"Đã hết hiệu lực", "Ended or expired"},
	"mandate.none":     {"Chưa có ủy quyền nào.", "There are no mandates yet."},
	"mandate.between":  {"%s làm thay %s", "%s for %s"},
	"mandate.period":   {"Từ %s đến hết %s", "From %s to %s"},
	"mandate.given_by": {"Lập lúc %s bởi %s, qua %s.", "Entered %s by %s, through %s."},
	"mandate.ended_by": {"Chấm dứt lúc %s bởi %s, qua %s.", "Ended %s by %s, through %s."},
	"mandate.in_force": {"Đang có hiệu lực", "In force"},
	"mandate.later":    {"Chưa đến ngày hiệu lực", "Not begun yet"},
	"mandate.ended":    {"Đã chấm dứt", "Ended"},
	"mandate.expired":  {"Đã hết hạn", "Expired"},
	"mandate.open":     {"Xem hồ sơ", "See the dossiers"},
	"mandate.add":      {"Thêm người", "Add a person"},
	"mandate.end":      {"Chấm dứt ủy quyền", "End the mandate"},
	"mandate.end_lead": {
		"%s sẽ không còn xem hay nộp được hồ sơ của %s theo ủy quyền này (%s). Hồ sơ đã nộp vẫn được giải quyết.",
		"%s will not see or file dossiers of %s under this mandate any more (%s). What was filed goes on.",
	},
	"mandate.lapsed": {
		"Đã tự chấm dứt khi chủ số định danh xác minh danh tính, vì không rõ ai đã lập. Nếu còn cần, hãy lập lại.",
		"It ended when the owner of the number proved it, for it is not known who gave it. Give it again if needed.",
	},
	"mandate.end_help": {
		"Có hiệu lực ngay. Cơ quan đang mất kết nối sẽ ngừng áp dụng ủy quyền chậm nhất sau 3 ngày.",
		"This holds at once. An office whose line is cut stops using the mandate within 3 days.",
	},
	"mandate.unknown": {
		"Chưa kết nối được với máy chủ của tỉnh nên chưa tra được ủy quyền.",
		"The province’s servers cannot be reached, so mandates cannot be looked up.",
	},
	"mandate.as_of": {
		"Chưa kết nối được với máy chủ của tỉnh. Thông tin ủy quyền tính đến %s.",
		"The province’s servers cannot be reached. Mandates are shown as of %s.",
	},
	"mandate.shelf":  {"Hồ sơ của %s", "Dossiers of %s"},
	"mandate.for_me": {"Hồ sơ do người được tôi ủy quyền nộp", "Dossiers filed for me under a mandate"},
	"mandate.shelf_lead": {
		"Các bản nháp và hồ sơ trong phạm vi ủy quyền. Để nộp hồ sơ mới, hãy tìm thủ tục rồi chọn làm cho ai.",
		"The drafts and dossiers that the mandate covers. To file another, find the service and choose for whom " +
			"it is.",
	},
	"mandate.shelf_none": {"Chưa có hồ sơ nào.", "There are no dossiers yet."},
	"mandate.bring":      {"Làm tiếp bản nháp tại đây", "Go on with the draft here"},
	"mandate.bring_lead": {
		"Bản nháp được soạn trên cổng của một cơ quan khác. Bản nháp và giấy tờ kèm theo sẽ được chuyển về đây.",
		"The draft was written at the portal of another office. It will be moved here with its papers.",
	},
	"mandate.desk_lead": {
		"Xem, lập hoặc chấm dứt ủy quyền cho người đang có mặt tại quầy. Người dân không cần tài khoản.",
		"See, give or end the mandates of somebody at the desk. They need no account.",
	},
	"mandate.seen": {
		"Tôi đã đối chiếu người này với thẻ căn cước; với tổ chức, cả giấy tờ của người đại diện theo pháp luật",
		"I have compared the person with the identity card and, for an organisation, seen that they represent it",
	},
	"mandate.not_seen": {"Đối chiếu giấy tờ rồi đánh dấu vào ô này.", "Check the card, then tick this box."},
	"mandate.other_field": {
		"Ủy quyền này vượt quá lĩnh vực bạn được phân công. Hãy chọn phạm vi hẹp hơn, hoặc nhờ công chức có đủ quyền.",
		"This mandate goes beyond your fields. Choose a narrower matter, or ask an officer who has them all.",
	},
	"mandate.desk_give": {
		"Bên ủy quyền có số %s. Hãy đọc lại nội dung cho người ủy quyền nghe trước khi lập.",
		"The giver has the number %s. Read the terms aloud to the giver before you enter them.",
	},
	"mandate.giver": {"Tên của bên ủy quyền", "Name of the giver"},
	"mandate.at_counter": {
		"Có ủy quyền %s: %s, đến %s. Không cần giấy ủy quyền.",
		"Holds mandate %s: %s, until %s. No paper is needed.",
	},
	"mandate.counter_unproved": {
		"Ủy quyền được lập từ tài khoản chưa xác minh danh tính: cần giấy ủy quyền.",
		"The mandate is from an account whose identity is not proved: ask for a paper.",
	},
	"mandate.other_matter": {
		"Không có ủy quyền còn hiệu lực cho thủ tục này. Nhập số hoặc ngày của giấy ủy quyền.",
		"No mandate in force covers this procedure. Enter the number or date of an authorisation on paper.",
	},
	"counter.relation_papers": {
		"%s nộp thay cần có: %s",
		"%s, filing for another, needs: %s",
	},
	"mandate.told_given": {
		"Đã lập ủy quyền của số ...%s cho số ...%s. Nếu không đúng ý ông/bà, hãy chấm dứt tại cổng hoặc quầy một cửa.",
		"A mandate was given by number ...%s to number ...%s. If it is not your wish, end it at a portal or desk.",
	},
	"mandate.told_ended": {
		"Ủy quyền của số ...%s cho số ...%s đã chấm dứt. Xem tại mục Ủy quyền trên cổng dịch vụ công.",
		"The mandate of number ...%s to number ...%s has ended. See Mandates at the portal.",
	},
	"mandate.review": {
		"Mật khẩu mới không chấm dứt ủy quyền. Hãy xem lại và chấm dứt ủy quyền nào không do ông/bà lập.",
		"A new password ends no mandate. Look through them, and end any that you did not give.",
	},
	"notice.mandate_given": {"Đã lập ủy quyền.", "The mandate is given."},
	"notice.mandate_taken": {"Ông/bà đã nhận ủy quyền.", "You hold the mandate."},
	"notice.mandate_ended": {"Đã chấm dứt ủy quyền.", "The mandate is ended."},
	"notice.reused": {
		"Đã đưa vào hồ sơ. Hãy xem lại trước khi nộp.",
		"It is in your draft. Look it over before you send.",
	},
	"look.offer": {"Xem danh mục giấy tờ có thể dùng lại", "Listed its papers, to use them again"},
	"look.reuse": {
		"Dùng lại giấy tờ hoặc thông tin cho hồ sơ khác, có sự đồng ý",
		"Used papers or answers for another dossier, with consent",
	},
	"reuse.title": {"Dùng lại giấy tờ và thông tin đã có", "Use what the offices already have"},
	"reuse.offer": {
		"Cơ quan nhà nước đã có một phần những gì hồ sơ này cần. Ông/bà không phải cung cấp lại.",
		"The offices already hold some of what this needs. You need not give it again.",
	},
	"reuse.lead": {
		"Đánh dấu những gì còn đúng. Chỉ các mục được đánh dấu mới được chép vào hồ sơ gửi %s.",
		"Tick what is still right. Only what you tick is copied into this dossier for %s.",
	},
	"reuse.agree": {"Tôi đồng ý dùng lại", "I agree to use these"},
	"reuse.help": {
		"Việc dùng lại được ghi trong mục “Ai đã xem” của hồ sơ trước.",
		"The use is recorded under “Who looked” of the earlier dossier.",
	},
	"reuse.answers":    {"Thông tin đã khai", "Earlier answers"},
	"reuse.whole_form": {"Tờ khai lần trước của thủ tục này", "Your earlier form for this service"},
	"reuse.none": {
		"Không tìm thấy gì thêm để dùng lại cho hồ sơ này.",
		"Nothing more was found that fits this dossier.",
	},
	"reuse.partial": {
		"Có cơ quan chưa trả lời nên danh sách có thể còn thiếu.",
		"An office has not answered, so the list may lack something.",
	},
	"reuse.failed": {
		"Có mục chưa lấy được từ cơ quan đang giữ; các mục khác đã vào hồ sơ. Hãy thử lại sau, hoặc tự đính kèm.",
		"Something could not be fetched from its office; the rest is in your draft. Try again later, or attach it" +
			" yourself.",
	},
	"reuse.unproved": {
		"Sau khi xác minh danh tính, ông/bà dùng lại được cả giấy tờ đã nộp tại quầy hoặc do người khác nộp thay.",
		"Once your identity is proved, you are also offered what was handed in at a counter, or by others for " +
			"you.",
	},
	"reuse.prove":     {"Xác minh danh tính", "Prove my identity"},
	"reuse.origins":   {"Giấy tờ dùng lại từ hồ sơ trước", "Papers taken from earlier dossiers"},
	"reuse.result_of": {"Kết quả của hồ sơ %s, %s", "Result of dossier %s, %s"},
	"reuse.paper_of":  {"Từ hồ sơ %s, %s", "From dossier %s, %s"},
	"reuse.mine":      {"Giấy tờ của tôi", "My papers"},
	"reuse.mine_lead": {
		"Giấy tờ và kết quả đang được lưu tại các cơ quan. Khi một thủ tục cần đến, ông/bà sẽ được hỏi có dùng " +
			"lại không.",
		"Papers and results that the offices hold. When a service needs one, you are asked whether to use it.",
	},
	"reuse.mine_none": {"Chưa tìm thấy giấy tờ nào.", "No papers were found."},
	"reuse.counter_consent": {
		"Người dân đồng ý tìm và dùng lại giấy tờ đang lưu ở cơ quan khác",
		"The person agrees that papers at other offices are looked for and used",
	},
	"reuse.counter_held": {"Cơ quan khác đã có: %s", "Another office has: %s"},
	"reuse.counter_none": {"Cơ quan khác không có giấy tờ phù hợp.", "No other office has a paper that fits."},
	"reuse.counter_failed": {
		"Chưa lấy được giấy tờ từ cơ quan khác. Hãy bỏ đánh dấu và nhận bản giấy, hoặc thử lại.",
		"A paper could not be fetched from another office. Untick it and take it on paper, or try again.",
	},
}
