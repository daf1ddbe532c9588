package text

// reforms are the words of plans that change offices, on pages and in commands.
var reforms = map[string]phrase{
	"centre.f.plan": {"Phương án", "Plan"},
	"reform.title":  {"Sắp xếp đơn vị", "Reforms"},
	"reform.none":   {"Chưa có phương án sắp xếp nào được công bố.", "No plan has been published."},
	"reform.begin":  {"Soạn hoặc sửa đổi phương án", "Draft or revise a plan"},
	"reform.of":     {"Phương án ngày %s", "Plan of %s"},
	"reform.file":   {"Phương án sắp xếp từ bảng tính", "A reform from a workbook"},
	"reform.file_hint": {
		"Tệp .xlsx, .csv, hoặc .xls do hệ thống cũ xuất ra. Để sửa phương án đã công bố, hãy tải phương án " +
			"về, sửa rồi nộp lại cả tệp.",
		"An .xlsx or .csv file, or the .xls that an old system exports. To change a published plan, download " +
			"it, correct it and bring the whole file back.",
	},
	"reform.how":   {"Cách lập bảng tính", "How to fill in the workbook"},
	"reform.blank": {"Mẫu có sẵn danh sách cơ quan (.xlsx)", "A workbook with the offices (.xlsx)"},
	"reform.example": {
		"Ví dụ: đợt sắp xếp 01/07/2025 (.xlsx)",
		"Example: the reform of 1 July 2025 (.xlsx)",
	},
	"reform.guide": {
		"Mỗi dòng một việc. Ngày hiệu lực, Văn bản để trống thì như dòng trên. Cơ quan ghi mã hoặc tên, cách " +
			"nhau bằng dấu chấm phẩy.\n" +
			"sáp nhập: Cơ quan nhập vào Nơi nhận. Tên mới, Địa chỉ trên cùng dòng là của Nơi nhận.\n" +
			"chia, giải thể: ghi các Nơi nhận; nơi đầu tiên nhận cán bộ và phần còn lại. Cơ quan có tên trong Nơi" +
			" nhận thì tiếp tục hoạt động.\n" +
			"thành lập: ghi mã mới vào Cơ quan, cùng Tên mới, Cấp, Cơ quan cấp trên.\n" +
			"thay đổi: ghi Tên mới, Cơ quan cấp trên, Địa chỉ hoặc Điện thoại.\n" +
			"bỏ cấp: ghi Cấp; Nơi nhận là cấp nhận nhiệm vụ. lập cấp: ghi Cấp, Tên mới, Thứ bậc.\n" +
			"giao hồ sơ: hồ sơ của Cơ quan hoặc Cấp thuộc Lĩnh vực, Thủ tục, Địa bàn này về Nơi nhận.\n" +
			"điều động: Tài khoản về Nơi nhận, giữ các Vai trò được ghi (để trống: tất cả). nghỉ: Tài khoản không" +
			" chuyển theo.",
		"One act (Việc) a row. An empty day or decision is that of the row above. Name offices by code or " +
			"name, with semicolons between them.\n" +
			"merge: the offices (Cơ quan) go into the receiver (Nơi nhận). A name or address in that row is the " +
			"receiver’s.\n" +
			"split, close: name the receivers; the first gets the staff and what is left. An office among its own" +
			" receivers stays open.\n" +
			"open: give an unused code as the office, with name (Tên mới), level (Cấp) and parent (Cơ quan cấp " +
			"trên).\n" +
			"change: give a name, parent, address or telephone.\n" +
			"close level: give the level, and as receiver the level that takes over. open level: give level, name" +
			" and rank (Thứ bậc).\n" +
			"share: the dossiers of an office or level with this field (Lĩnh vực), procedure (Thủ tục) or area " +
			"(Địa bàn) go to the receiver.\n" +
			"post: the login (Tài khoản) goes to the receiver with the roles named (Vai trò), or all. leave: the " +
			"login does not follow.",
	},
	"reform.act.publish":  {"Công bố phương án", "Publish the plan"},
	"reform.act.postpone": {"Đổi ngày của phương án", "Put the plan off"},
	"reform.act.cancel":   {"Hủy phương án", "Take the plan back"},
	"reform.act.mend":     {"Đính chính phương án", "Mend the plan"},
	"reform.act.undo":     {"Bãi bỏ phương án đã có hiệu lực", "Undo the plan in force"},
	"reform.does.publish": {
		"Đến ngày này, cán bộ và hồ sơ tự chuyển theo; mã hồ sơ, hạn trả và phí đã thu giữ nguyên. Trước đó " +
			"vẫn có thể đổi ngày hoặc hủy.",
		"On that day staff and dossiers follow by themselves; codes, due dates and fees paid stay. Until then" +
			" it can be put off or taken back.",
	},
	"reform.does.postpone": {
		"Toàn bộ phương án, kể cả vai trò của cán bộ, chuyển sang ngày mới. Bản xem trước nêu những gì khác " +
			"đi giữa hai ngày.",
		"The whole plan moves to the other day, with the roles of its staff. The preview shows what differs " +
			"between the two days.",
	},
	"reform.does.cancel": {
		"Cơ quan, cán bộ và hồ sơ giữ nguyên như khi chưa có phương án.",
		"Offices, staff and dossiers stay as they were without the plan.",
	},
	"reform.does.mend": {
		"Phần sửa có hiệu lực từ hôm nay. Những ngày đã qua giữ nguyên.",
		"What differs holds from today. Past days stay as they were.",
	},
	"reform.does.undo": {
		"Từ hôm nay, cơ quan và cán bộ trở lại như trước. Hồ sơ đã bàn giao do nơi nhận giải quyết xong.",
		"From today offices and staff are as before. Dossiers that were handed over are finished where they " +
			"are.",
	},
	"reform.replaces": {
		"Thay cho phương án đã công bố cùng ngày. Dưới đây chỉ nêu phần khác.",
		"It replaces the plan published for that day. Only what differs is shown.",
	},
	"reform.count.closed":     {"Cơ quan không còn hoạt động", "Offices that close"},
	"reform.count.opened":     {"Cơ quan được lập hoặc giữ lại", "Offices that open, or stay open"},
	"reform.count.renamed":    {"Cơ quan mang tên khác", "Offices with another name"},
	"reform.count.dossiers":   {"Hồ sơ đang giải quyết phải bàn giao", "Dossiers in progress to hand over"},
	"reform.count.asked":      {"Việc liên thông phải bàn giao", "Requests of other offices to hand over"},
	"reform.count.staff":      {"Cán bộ chuyển theo", "Staff who follow"},
	"reform.count.unposted":   {"Cán bộ không chuyển theo", "Staff who do not follow"},
	"reform.count.stay":       {"Cán bộ ở lại cơ quan cũ", "Staff who stay where they were"},
	"reform.count.portals":    {"Cổng dịch vụ dẫn sang nơi nhận", "Portals that lead to successors"},
	"reform.count.procedures": {"Thủ tục đổi nơi giải quyết", "Procedures that go elsewhere"},
	"reform.gaps":             {"Chưa có nơi nhận, cần xem lại", "What nobody inherits, and what to look at"},
	"reform.no_gaps": {
		"Mọi hồ sơ và thủ tục đều có nơi nhận.",
		"Every dossier and procedure has an office.",
	},
	"reform.gap.no_successor": {
		"Không ai nhận hồ sơ và cán bộ. Hãy ghi Nơi nhận.",
		"Nobody takes dossiers and staff. Name a receiver.",
	},
	"reform.gap.no_office": {
		"Thủ tục không còn nơi giải quyết. Hãy giao cho nơi khác hoặc bãi bỏ.",
		"Nobody would do these procedures. Give them to an office, or withdraw them.",
	},
	"reform.gap.no_node": {
		"Nơi nhận chưa có máy chủ; hồ sơ ở lại nơi cũ đến khi đăng ký máy.",
		"These successors have no node. Dossiers stay where they are until one is enrolled.",
	},
	"reform.gap.no_signatory": {
		"Nơi nhận chưa có người ký duyệt. Hãy điều động hoặc cấp vai trò.",
		"Nobody would sign at these successors. Post somebody, or grant the role.",
	},
	"reform.gap.stewards": {
		"Tài khoản có vai trò toàn tỉnh không chuyển theo. Hãy tạo tài khoản ở cơ quan khác.",
		"Accounts with a role of the province do not follow. Make others at an office that stays.",
	},
	"reform.gap.same_day": {
		"Thủ tục công bố hoặc bãi bỏ cùng ngày không đổi theo. Hãy báo người biên tập.",
		"Procedures published or withdrawn for that day stay so. Tell the catalogue’s editor.",
	},
	"reform.gap.handed": {
		"Hồ sơ đã rời các cơ quan này do nơi đã nhận giải quyết xong.",
		"Dossiers that have left these offices are finished where they went.",
	},
	"reform.gap.unshared": {
		"Chia mà chưa có dòng “giao hồ sơ”: hồ sơ về nơi đã nộp, hoặc nơi nhận đầu tiên.",
		"Divided without a share: a dossier goes where it was handed in, or to the first successor.",
	},
	"reform.gap.no_address": {
		"Nơi nhận chưa có địa chỉ để chỉ dẫn người dân.",
		"These successors have no address to send people to.",
	},
	"reform.unfold": {"Xem tất cả (%d)", "Show all (%d)"},
	"reform.gap.old_address": {
		"Địa chỉ còn ghi tên đơn vị cũ. Hãy điền cột Địa chỉ.",
		"These addresses still name a unit that closes. Fill in the column of addresses.",
	},
	"reform.nobody":   {"không nơi nào", "nobody"},
	"reform.dossiers": {"Hồ sơ: %d, việc liên thông: %d", "Dossiers: %d, requests of others: %d"},
	"reform.staff":    {"Cán bộ: %d → %s", "Staff: %d → %s"},
	"reform.portal":   {"%s dẫn sang nơi nhận", "%s leads there"},
	"reform.staying":  {"Cơ quan hoạt động", "Offices that are open"},
	"reform.is_open":  {"Hoạt động", "It is open"},
	"reform.part": {
		"Giữ hồ sơ đã nhận; giao một phần địa bàn cho",
		"Keeps its dossiers; gives a part of its area to",
	},
	"reform.in_charge":     {"Thẩm quyền", "In charge"},
	"reform.taken_back":    {"Phương án đã bị hủy hoặc bãi bỏ.", "The plan was taken back."},
	"reform.posting":       {"Đang cấp vai trò cho cán bộ.", "Staff are being given their roles."},
	"reform.step":          {"Ghi lúc %s, cho ngày %s", "Entered %s, for %s"},
	"reform.stage.no_node": {"Cơ quan không có máy chủ", "Offices without a node"},
	"reform.stage.behind": {
		"Thiếu ấn bản mới nhất hoặc chạy phiên bản cũ: kiểm tra đường truyền, nâng cấp",
		"Without the newest edition, or of an old version: check the line, and upgrade",
	},
	"reform.stage.ready": {"Cơ quan đã nhận phương án", "Offices that have the plan"},
	"reform.stage.unheard": {
		"Chưa có tin từ ngày sắp xếp: bật máy, kiểm tra đường truyền và phiên bản",
		"Not heard since the day: check power, line and version",
	},
	"reform.stage.handing":  {"Đang bàn giao (số hồ sơ còn lại)", "Handing over (dossiers left)"},
	"reform.stage.finished": {"Đã bàn giao xong; chưa tắt máy", "All handed over; leave the machine on"},
	"reform.stage.retired":  {"Đã thu hồi khóa", "Key revoked"},
	"reform.awaited": {
		"Chưa thu hồi khóa vì các nơi này có thể còn gói chuyển",
		"Keys stay while these may still hold parcels",
	},
	"reform.done": {
		"Đã thực hiện. Theo dõi: motcua reform status",
		"Done. Follow it with: motcua reform status",
	},
	"reform.looked": {"Chưa có gì thay đổi.", "Nothing was changed."},
	"reform.by_itself": {
		"Sau ngày %s hồ sơ tự chuyển đến nơi nhận theo phương án sắp xếp. Hãy để máy chủ chạy.",
		"After %s the dossiers go to the successors by themselves, as the plan says. Leave the machine on.",
	},
	"reform.fault.rows": {
		"Tệp quá lớn. Chỉ giữ phương án, tối đa %s dòng.",
		"The file is too large. Keep the plan alone, with at most %s rows.",
	},
	"reform.fault.headings": {
		"Không thấy dòng tiêu đề có cột “%s”. Hãy dùng mẫu, hoặc bỏ trang tính này.",
		"No row of headings has the column “%s”. Use an exported workbook, or remove this sheet.",
	},
	"reform.fault.column": {
		"Cột %s không rõ nghĩa hoặc bị lặp. Đổi tiêu đề thành “Ghi chú” để bỏ qua.",
		"Column %s is unknown or repeated. Head it “Note” to have it passed over.",
	},
	"reform.fault.encoding": {
		"Lỗi phông chữ: “%s”. Hãy lưu thành .xlsx hoặc CSV UTF-8.",
		"Letters are damaged in “%s”. Save the file as .xlsx or CSV UTF-8.",
	},
	"reform.fault.hidden_sheet": {
		"Trang “%s” đang bị ẩn mà có ghi phương án. Hãy hiện lại, hoặc chép các trang cần dùng sang tệp mới.",
		"The sheet “%s” is hidden, and has rows of a plan. Show it, or copy the other sheets to a new workbook.",
	},
	"reform.fault.hidden_rows": {
		"Dòng %s đang bị ẩn hoặc bị lọc. Hãy bỏ lọc và hiện lại nếu thuộc phương án, nếu không thì xóa hẳn.",
		"Rows are hidden or filtered away: %s. If they belong to the plan, show them. If not, delete them.",
	},
	"reform.fault.hidden_column": {
		"Cột %s đang bị ẩn mà có nội dung. Hãy hiện lại cột, hoặc xóa hẳn.",
		"Column %s is hidden, and has text. Show it, or delete it.",
	},
	"reform.fault.repeated": {"Dòng này lặp lại dòng %s. Hãy xóa một dòng.", "This row repeats row %s. Delete one."},
	"reform.fault.empty":    {"Chưa có dòng nào ghi “%s”.", "No row has an act in the column “%s”."},
	"reform.fault.day": {
		"Ngày hiệu lực “%s” không hợp lệ. Hãy ghi như 01/07/2027.",
		"“%s” is no day. Write it as in 01/07/2027.",
	},
	"reform.fault.act": {
		"Không rõ việc “%s”. Chọn: sáp nhập, chia, giải thể, thành lập, thay đổi, bỏ cấp, lập cấp, giao hồ " +
			"sơ, điều động, nghỉ.",
		"“%s” is no act. Choose: merge, split, close, open, change, close level, open level, share, post, " +
			"leave.",
	},
	"reform.fault.no_act": {
		"“%s” chưa có việc. Hãy ghi việc, chuyển tên này lên ô của dòng trên, hoặc xóa dòng.",
		"“%s” has no act. Give it one, add it to the cell of the row above, or delete the row.",
	},
	"reform.fault.area": {
		"Không rõ địa bàn “%s”. Ghi đủ tên từng nơi, không kèm tên xã, như: thôn 1; thôn 2.",
		"The areas “%s” are not clear. Name each in full and without its commune, as in: thôn 1; thôn 2.",
	},
	"reform.fault.missing": {"Việc này cần ô “%s”.", "This act needs the cell “%s”."},
	"reform.fault.unused": {
		"Việc này không dùng ô “%s”. Hãy xóa, hoặc ghi thành dòng riêng.",
		"This act has no use for the cell “%s”. Empty it, or give it a row of its own.",
	},
	"reform.fault.office": {
		"Không có cơ quan “%s”. Ghi mã, tên trước sắp xếp, hoặc thêm dòng “thành lập”.",
		"There is no office “%s”. Give its code or its name before the reform, or add a row that opens it.",
	},
	"reform.fault.several": {
		"Có nhiều cơ quan khớp với %s. Chỉ ghi mã.",
		"Several offices fit %s. Give the code alone.",
	},
	"reform.fault.one": {
		"Ô “%s” của dòng này chỉ ghi một cơ quan.",
		"The cell “%s” of this row takes one office.",
	},
	"reform.fault.code": {
		"“%s” không phải mã mới hợp lệ. Hãy ghi như H32.22333, mỗi mã một lần.",
		"“%s” is no code for an office that opens. Write it as in H32.22333, and once.",
	},
	"reform.fault.twice": {
		"Một dòng khác đã ghi khác về %s. Hãy giữ một dòng.",
		"Another row says something else of %s. Keep one.",
	},
	"reform.fault.merged_twice": {
		"%s sáp nhập vào hai nơi. Nếu đúng vậy, hãy dùng việc “chia”.",
		"%s merges into two offices. If that is meant, use the act “split”.",
	},
	"reform.fault.closes": {
		"%s ngừng hoạt động cùng ngày nên không thể nhận hay thay đổi gì.",
		"%s closes on the same day, so it cannot take or change anything.",
	},
	"reform.fault.share": {
		"Chỉ giao hồ sơ của một cơ quan hoặc một cấp ngừng hoạt động cùng ngày; dòng này ghi “%s”.",
		"A share is of one office or one level that closes on that day; this row has “%s”.",
	},
	"reform.fault.level": {
		"Không có cấp “%s”. Xem motcua office level list.",
		"There is no level “%s”. See motcua office level list.",
	},
	"reform.fault.rank": {"Thứ bậc “%s” phải từ 1 đến 255.", "The rank “%s” must be 1 to 255."},
	"reform.fault.field": {
		"Không có lĩnh vực “%s”. Mỗi dòng ghi một lĩnh vực.",
		"There is no field “%s”. Name one a row.",
	},
	"reform.fault.procedure": {
		"Không có thủ tục “%s”. Mỗi dòng ghi một mã, đủ sáu số sau dấu chấm.",
		"There is no procedure “%s”. Give one code a row, with six digits after the dot.",
	},
	"reform.fault.role": {
		"Không có vai trò “%s”. Chọn: một cửa, chuyên viên, ký duyệt, quản trị.",
		"There is no role “%s”. Choose: desk, specialist, signatory, admin.",
	},
}
