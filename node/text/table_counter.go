package text

// counter has the words of the counter's pages.
var counter = map[string]phrase{
	"nav.counter":   {"Tiếp nhận", "Counter"},
	"counter.title": {"Tiếp nhận tại quầy", "Receiving at the counter"},
	"counter.anew":  {"Nhập lại từ đầu", "Start again"},
	"counter.next":  {"Tiếp tục", "Continue"},
	"counter.enter": {"Nhấn Enter để sang bước tiếp theo.", "Enter leads to the next step."},
	"counter.ready": {"Chưa lưu. Kiểm tra rồi nhấn Enter.", "Not stored yet. Check it and press Enter."},
	"counter.desk_only": {
		"Chỉ công chức Bộ phận Một cửa được tiếp nhận. Hãy đề nghị quản trị viên cấp quyền.",
		"Only desk officers receive dossiers. Ask the office's admin for that role.",
	},
	"counter.enter_prints": {
		"Nhấn Enter để in, hoặc quét thẻ của người tiếp theo.",
		"Press Enter to print, or scan the next person's card.",
	},
	"counter.scan_lost": {
		"Thẻ bị quét khi hồ sơ này chưa xong. Chưa có gì được lưu.",
		"A card was scanned before this dossier was finished. Nothing is stored.",
	},
	"counter.no_answer": {
		"Máy của cơ quan không trả lời. Nhấn Enter để gửi lại: hồ sơ sẽ không bị lưu hai lần.",
		"The office's server does not answer. Press Enter to send again: nothing is stored twice.",
	},

	"counter.subject":  {"Chủ hồ sơ", "Person or organisation concerned"},
	"counter.identity": {"Quét thẻ, số định danh, mã số thuế", "Card scan, identity or tax number"},
	"counter.name":     {"Họ và tên, hoặc tên tổ chức", "Name"},
	"counter.no_name":  {"Nhập tên chủ hồ sơ", "Enter the name of the person concerned"},
	"counter.known":    {"Đã có thông tin tại cơ quan", "Known to the office"},
	"counter.card":     {"Đã xem thẻ", "Card seen"},
	"counter.bad_identity": {
		"Nhập số định danh 12 chữ số, mã số thuế, hoặc mã nước và số hộ chiếu như DEU-C01X00T47",
		"Enter a personal number of 12 digits, a tax code, or a passport with its country, as in DEU-C01X00T47",
	},
	"counter.scan_number": {
		"Mã vừa quét không bắt đầu bằng số định danh. Tắt bộ gõ tiếng Việt rồi quét lại, hoặc gõ số",
		"The scan does not begin with a personal number. Turn Vietnamese typing off and scan again, or type it",
	},
	"counter.scan_parts": {
		"Mã vừa quét bị thiếu. Quét lại thẻ, hoặc gõ số định danh",
		"The scan is incomplete. Scan the card again, or type the number",
	},
	"counter.scan_several": {
		"Thẻ đã bị quét nhiều lần liền nhau. Quét lại một lần",
		"Several scans have run together. Scan the card once more",
	},
	"counter.scan_astray": {
		"Thẻ bị quét nhầm vào ô này. Xóa đi, rồi quét vào ô số định danh",
		"A card was scanned into this field. Remove it, and scan into the field of the number",
	},
	"counter.scan_garbled": {
		"Máy quét có thể đã làm mất chữ có dấu. Đối chiếu họ tên và địa chỉ với thẻ.",
		"The scanner may have lost Vietnamese letters. Compare name and address with the card.",
	},
	"counter.declared": {
		"Thông tin tự khai trực tuyến hoặc chưa đối chiếu với thẻ. Hỏi lại người dân, đúng thì mới đánh dấu.",
		"These details were declared online, or taken without the card. Ask the person, and tick what is right.",
	},
	"counter.take_declared": {"Dùng %s tự khai: %s", "Use the declared %s: %s"},
	"counter.take_recorded": {"Dùng %s trong hồ sơ trước: %s", "Use the %s of the last dossier: %s"},
	"counter.other_name": {
		"Hồ sơ trước ghi số này là của %s. Kiểm tra lại số và tên.",
		"An earlier dossier has this number for %s. Check number and name.",
	},
	"counter.no_track": {
		"Không có số định danh hay điện thoại: chỉ hỏi được tình trạng hồ sơ tại quầy.",
		"Without an identity or telephone number, the dossier can be asked about at the desk only.",
	},

	"counter.for":              {"Nộp cho", "Handed in for"},
	"counter.for.self":         {"Bản thân", "Oneself"},
	"counter.for.another":      {"Người khác", "Another person"},
	"counter.for.organisation": {"Tổ chức", "An organisation"},
	"counter.channel":          {"Cách nộp", "How it comes"},
	"counter.channel.counter":  {"Trực tiếp", "In person"},
	"counter.channel.post":     {"Bưu chính", "By post"},
	"counter.channel.assisted": {"Trực tuyến có hỗ trợ", "Online, with help"},
	"counter.item":             {"Số hiệu bưu gửi", "Number of the postal item"},

	"counter.filer":               {"Người nộp thay", "Who hands it in"},
	"counter.filer_identity":      {"Thẻ, số định danh người nộp", "Their card scan or identity number"},
	"counter.filer_name":          {"Họ tên người nộp", "Their name"},
	"counter.ground":              {"Tư cách", "By what right"},
	"counter.ground.authorised":   {"Được ủy quyền", "Authorised"},
	"counter.ground.related":      {"Người thân, giám hộ", "Relative or guardian"},
	"counter.ground.representing": {"Đại diện theo pháp luật", "Legal representative"},
	"counter.ground_number":       {"Số giấy ủy quyền", "Number of the authorisation"},
	"counter.ground_date":         {"Ngày ủy quyền", "Date of the authorisation"},
	"counter.relation":            {"Quan hệ hoặc chức vụ", "Relation or post"},
	"counter.filer_same": {
		"Đây là số của chủ hồ sơ. Nhập số của người nộp thay, hoặc chọn Bản thân",
		"This is the number of the person concerned. Enter that of who hands it in, or choose Oneself",
	},
	"counter.no_filer": {
		"Quét thẻ hoặc nhập tên người nộp thay", "Scan the card or enter the name of who hands it in",
	},
	"counter.no_authorisation": {
		"Nhập số hoặc ngày của giấy ủy quyền", "Enter the number or the date of the authorisation",
	},
	"counter.no_relation": {
		"Ghi quan hệ với chủ hồ sơ, ví dụ: mẹ", "Enter the relation to the person concerned, such as mother",
	},

	"counter.search":       {"Mã hoặc tên thủ tục, không cần dấu", "Code or words of the procedure"},
	"counter.hits":         {"Thủ tục tìm thấy", "Procedures found"},
	"counter.no_procedure": {"Tìm và chọn một thủ tục", "Find and choose a procedure"},
	"counter.near":         {"Không có thủ tục nào khớp. Gần nhất là:", "No procedure fits. The nearest are:"},
	"counter.open":         {"Hồ sơ đang giải quyết", "Open dossiers"},
	"counter.open_none":    {"Không có tại cơ quan này.", "None at this office."},
	"counter.same":         {"Trùng thủ tục", "Same procedure"},
	"counter.twice":        {"Đây là việc khác, vẫn tiếp nhận", "This is another matter: receive it"},
	"counter.no_hit": {
		"Không có thủ tục nào khớp. Thử từ khác, hoặc nhập mã thủ tục",
		"No procedure fits. Try other words, or its code",
	},
	"counter.open_later": {
		"Hiện ra sau khi quét thẻ hoặc nhập số.", "They are shown once the card or number is in.",
	},
	"counter.duplicate_note": {
		"Chủ hồ sơ đang có hồ sơ %s cùng thủ tục.", "The person has the open dossier %s of this procedure.",
	},
	"counter.duplicate": {
		"Có thể trùng với hồ sơ %s. Mở hồ sơ đó, hoặc đánh dấu đây là việc khác",
		"This may repeat the dossier %s. Open that one, or tick that this is another matter",
	},

	"counter.papers":          {"Giấy tờ đã nhận", "Papers handed in"},
	"counter.zeros":           {"Chỉ xuất trình: để cả ba ô là 0.", "Only shown: leave all three at 0."},
	"counter.count.originals": {"Bản chính", "Originals"},
	"counter.count.certified": {"Sao y", "Certified"},
	"counter.count.plain":     {"Bản chụp", "Plain"},
	"counter.bad_number":      {"%s: nhập số từ %d đến %d", "%s: enter a number from %d to %d"},
	"counter.no_count":        {"%s: nhập một số", "%s: enter a number"},
	"counter.other_papers":    {"Giấy tờ khác", "Other papers"},
	"counter.other_held":      {"Giấy tờ khác (cơ quan đã có %d)", "Other papers (the office has %d)"},
	"counter.other_title":     {"Tên giấy tờ", "Title of the paper"},
	"counter.held":            {"Dùng bản cơ quan đã có: %s", "Use what the office has: %s"},
	"counter.look":            {"Xem", "Look"},
	"counter.shown":           {"Xuất trình, đã trả lại", "Shown and given back"},
	"counter.was_held":        {"Cơ quan đã có", "The office had it"},
	"counter.on_paper":        {"Đã nhận tại quầy, chưa số hóa", "Received at the counter, not scanned"},
	"counter.not_ticked": {
		"%s: đã sửa số bản nhưng chưa đánh dấu. Đánh dấu, hoặc để cả ba ô là 0",
		"%s: it is counted but not ticked. Tick it, or set all three to 0",
	},

	"counter.form":              {"Nội dung tờ khai", "Answers of the form"},
	"counter.matter":            {"Nội dung yêu cầu", "What is asked for"},
	"counter.sets":              {"Số bộ hồ sơ", "Sets"},
	"counter.helper":            {"Người hỗ trợ", "Helper"},
	"counter.officer":           {"Người tiếp nhận", "Received by"},
	"counter.return":            {"Nhận kết quả", "The result is returned"},
	"counter.return.desk":       {"Tại quầy", "At a desk"},
	"counter.return.post":       {"Qua bưu chính", "By post"},
	"counter.return.electronic": {"Bản điện tử", "Electronically"},
	"counter.fee":               {"Phí, lệ phí", "Fee"},
	"counter.more": {
		"Nội dung yêu cầu, số bộ, người hỗ trợ, cách nhận kết quả", "Matter, sets, helper, return of the result",
	},
	"counter.no_address": {
		"Nhập địa chỉ để gửi kết quả qua bưu chính", "Enter the address to which the result is posted",
	},

	"counter.outcome":        {"Xử lý", "What is done"},
	"counter.outcome.accept": {"Tiếp nhận", "Receive"},
	"counter.outcome.serve":  {"Trả kết quả ngay", "Hand back at once"},
	"counter.outcome.ask":    {"Yêu cầu bổ sung", "Ask for more"},
	"counter.outcome.refuse": {"Từ chối", "Refuse"},
	"counter.not_brought":    {"Chưa nộp; cần %s", "Not handed in; needed: %s"},
	"counter.want_title":     {"Giấy tờ cần thêm", "A further paper"},
	"counter.want_why":       {"Lý do cần thêm", "Why it is needed"},
	"counter.no_wants":       {"Ghi ít nhất một nội dung cần bổ sung", "Name at least one thing that is wanted"},
	"counter.waived": {
		"Trường hợp này không cần giấy tờ còn thiếu", "This case does not need the missing papers",
	},
	"counter.incomplete": {
		"Còn thiếu: %s. Chọn Yêu cầu bổ sung, hoặc đánh dấu là không cần",
		"Missing: %s. Choose Ask for more, or tick that it is not needed",
	},
	"counter.wants": {
		"Cần bổ sung gì? Để trống giấy tờ đã đạt", "What is wanted? Leave a paper empty if it is in order",
	},

	"counter.received":      {"Đã tiếp nhận", "Received"},
	"counter.asked":         {"Đã yêu cầu bổ sung", "More is asked for"},
	"counter.refused":       {"Đã từ chối", "Refused"},
	"counter.paid":          {"Đã thu %s", "Paid: %s"},
	"counter.owed":          {"Còn phải nộp %s", "To pay: %s"},
	"counter.print_receipt": {"In giấy tiếp nhận", "Print the receipt"},
	"counter.print_ask":     {"In phiếu bổ sung", "Print the sheet of what is wanted"},
	"counter.print_refusal": {"In phiếu từ chối", "Print the refusal"},
	"counter.print_money":   {"In biên lai", "Print the money receipt"},

	"copies.title":    {"Chứng thực, trả ngay", "Same-day copies"},
	"copies.person":   {"Người thứ %d", "Person %d"},
	"copies.identity": {"Thẻ, số định danh", "Card or number"},
	"copies.pages":    {"Số trang", "Pages"},
	"copies.paper":    {"Giấy tờ", "Paper"},
	"copies.book":     {"Số chứng thực", "Number in the book"},
	"copies.transfer": {"Đã chuyển khoản", "Transferred"},
	"copies.amount":   {"Số tiền", "Amount"},
	"copies.pad":      {"Biên lai giấy", "Paper receipts"},
	"copies.first":    {"Số biên lai đầu tiên", "Number of the first receipt"},
	"copies.lines":    {"Số lượt", "People"},
	"copies.do":       {"Thu phí và trả kết quả", "Take the fees and hand back"},
	"copies.none": {
		"Danh mục không giao cho cơ quan này việc chứng thực, cấp bản sao nào trả trong ngày.",
		"The catalogue gives this office no certification or copy that is due on the same day.",
	},
	"copies.nobody": {
		"Quét thẻ hoặc nhập tên của ít nhất một người", "Scan the card or enter the name of at least one person",
	},
	"copies.no_first": {
		"Nhập số của tờ biên lai đầu tiên, chỉ gồm chữ số", "Enter the number of the first receipt, in digits",
	},
}
