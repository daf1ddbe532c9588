package text

// rectifying is the correction of a dossier, and the confirmation of papers at the counter.
var rectifying = map[string]phrase{
	"act.rectified":  {"Đính chính thông tin hồ sơ", "Details corrected"},
	"act.rectify":    {"Đính chính, nhập thêm thông tin", "Correct or complete the details"},
	"act.rectify_do": {"Lưu đính chính", "Save the correction"},
	"notice.rectify": {"Đã đính chính thông tin hồ sơ.", "The correction is saved."},
	"notice.rectify_sent": {
		"Đã gửi đính chính đến cơ quan tiếp nhận.",
		"The correction is sent to the office that accepted the dossier.",
	},
	"letter.rectified":    {"Giấy đã đính chính", "Corrected slip"},
	"work.news_rectified": {"Thông tin đã đính chính", "Details were corrected"},
	"told.rectified":      {"đã được đính chính thông tin", "was corrected"},
	"told.rectified.means": {
		"Cơ quan đã sửa hoặc nhập thêm thông tin trong hồ sơ của ông/bà. Mã hồ sơ và ngày hẹn trả không đổi.",
		"The office has corrected or completed what your dossier says. Its code and due date stay as they " +
			"are.",
	},
	"told.rectified.do": {
		"Đăng nhập và xem nội dung đính chính trong “Hồ sơ của tôi”. Nếu chưa đúng, hãy báo Bộ phận Một cửa.",
		"Sign in and read the correction under “My dossiers”. If it is not right, tell the desk.",
	},
	"told.rectified.do.no_account": {
		"Ông/bà có thể hỏi nội dung đính chính và nhận giấy đã đính chính tại Bộ phận Một cửa.",
		"The desk tells you what was corrected, and gives you the corrected slip.",
	},
	"told.rectified.do.guest": {
		"Mở hồ sơ bằng mã và số điện thoại để xem. Nếu chưa đúng, hãy báo Bộ phận Một cửa.",
		"Open the dossier with its code and your phone number to read it. If it is not right, tell the desk.",
	},
	"rectify.lead": {
		"Sửa những ô sai, điền những ô còn trống, rồi ghi lý do. Hồ sơ giữ lại nội dung cũ và người nộp được " +
			"thông báo. Giấy đã in không thay đổi; sau khi lưu có thể in giấy đã đính chính.",
		"Change what is wrong, fill in what is empty, and say why. The dossier keeps the old values, and the " +
			"applicant is told. What was printed stays; a corrected slip can be printed afterwards.",
	},
	"rectify.follows": {
		"Mục nào của tờ khai đang lặp lại họ tên, số định danh, số điện thoại hay địa chỉ này sẽ được sửa theo.",
		"An answer of the form that repeats this name, number, phone or address is corrected with it.",
	},
	"rectify.lead_child": {
		"Sửa những ô sai, điền những ô còn trống, rồi ghi lý do. Đính chính được gửi đến %s, tự động ghi vào " +
			"hồ sơ ở đó và có hiệu lực tại đây khi nơi đó trả lời.",
		"Change what is wrong, fill in what is empty, and say why. The correction goes to %s, is recorded " +
			"there at once, and holds here when that office has answered.",
	},
	"rectify.has_result": {
		"Hồ sơ đã có kết quả. Đính chính này không sửa kết quả đã ký.",
		"The dossier has a result. This correction does not change what was signed.",
	},
	"rectify.crossed_result": {
		"Thông tin được đính chính khi hồ sơ đang ở cơ quan giải quyết, và có thể đến đó sau khi đã ký. Hãy đối chiếu " +
			"kết quả trước khi trả; nếu còn nội dung cũ thì phải đính chính cả kết quả.",
		"The details were corrected while the deciding office had the dossier, and may have reached it after the " +
			"signature. Check the result before it is returned: if it bears an old value, it must be corrected too.",
	},
	"rectify.after_result": {
		"Thông tin được đính chính sau khi kết quả đã ký hoặc đã vào sổ của bộ. Hãy đối chiếu kết quả; " +
			"nếu còn nội dung cũ thì phải đính chính cả kết quả.",
		"The details were corrected after the result was signed or entered in a ministry's register. Check the " +
			"result: if it bears an old value, it must be corrected too.",
	},
	"rectify.identity": {"Số định danh", "Identity number"},
	"rectify.identity_hint": {
		"Nếu đổi số, hồ sơ ra khỏi tài khoản và mục tra cứu của số cũ.",
		"With another number, the dossier leaves the account and the tracking of the old one.",
	},
	"rectify.identity_online": {
		"Hồ sơ vẫn nằm trong tài khoản đã nộp.",
		"The dossier stays in the account that filed it.",
	},
	"rectify.reason":      {"Lý do đính chính", "Why it is corrected"},
	"rectify.reason_hint": {"Người nộp đọc được lý do này.", "The applicant reads this."},
	"counter.ground.none": {"Chủ hồ sơ tự nộp", "Nobody: the person came"},
	"rectify.no_filer": {
		"Nhập tên người nộp thay, hoặc xóa hết các ô về người nộp thay.",
		"Enter the name of who handed it in, or clear all fields about that person.",
	},
	"rectify.no_ground": {"Chọn tư cách của người nộp thay.", "Choose by what right it was handed in."},
	"rectify.future": {
		"Ngày ủy quyền không được sau hôm nay.",
		"The authorisation cannot be dated after today.",
	},
	"rectify.bad_paper": {
		"Có giấy tờ không thuộc thủ tục này, hoặc bị ghi hai lần.",
		"A paper is not of this procedure, or is listed twice.",
	},
	"rectify.closed": {
		"Cơ quan đã ngừng hoạt động, hồ sơ đã kết thúc không đính chính được nữa.",
		"The office has closed; a dossier that has ended cannot be corrected.",
	},
	"rectify.clash": {
		"Ở cửa sổ khác, “%s” vừa được đính chính thành “%s”. Hãy giữ nội dung đúng rồi lưu lại",
		"In another window “%s” was corrected to “%s”. Keep the right value and save again",
	},
	"rectify.clash_papers": {
		"Danh sách giấy tờ đã nhận vừa được sửa ở cửa sổ khác. Dưới đây là danh sách hiện tại: hãy sửa lại " +
			"rồi lưu",
		"The papers received were changed in another window. This is the list of now: change it again, and " +
			"save",
	},
	"rectify.one_waits": {
		"Đính chính trước đang chờ cơ quan tiếp nhận ghi vào hồ sơ. Hãy đính chính tiếp khi nơi đó đã trả " +
			"lời.",
		"An earlier correction waits for the office that accepted the dossier. Correct more when it has " +
			"answered.",
	},
	"rectify.waits": {
		"Đính chính gửi lúc %s đang chờ %s ghi vào hồ sơ. Trong lúc chờ, tại đây vẫn dùng nội dung cũ.",
		"The correction of %s waits for %s to record it. Until then the old values hold here.",
	},
	"rectify.declined": {
		"Đính chính gửi lúc %s không được ghi vào hồ sơ. %s",
		"The correction of %s was not recorded. %s",
	},
	"rectify.title":      {"Đính chính lúc %s", "Correction of %s"},
	"rectify.by":         {"Người đính chính", "Corrected by"},
	"rectify.added":      {"ghi thêm “%s”", "added: “%s”"},
	"rectify.removed":    {"bỏ “%s”", "removed: “%s”"},
	"rectify.changed":    {"“%s” sửa thành “%s”", "“%s” corrected to “%s”"},
	"rectify.what":       {"Nội dung", "What"},
	"rectify.was":        {"Trước", "Before"},
	"rectify.now":        {"Sau đính chính", "Corrected"},
	"rectify.edition":    {"bản đính chính lần %d", "correction %d"},
	"rectify.slip_label": {"Đính chính", "Correction"},
	"rectify.slip_text": {
		"Giấy này thay cho giấy đã cấp ngày %s. Đính chính lúc %s, do %s thực hiện. Lý do: %s",
		"This slip replaces that of %s. Corrected at %s by %s. Reason: %s",
	},
	"rectify.slip_answers": {"Nhập hoặc sửa %d mục", "%d answers entered or corrected"},
	"rectify.entered":      {"Nhập thêm %d mục", "%d answers entered"},
	"rectify.tracked": {
		"Cơ quan đã đính chính thông tin hồ sơ lúc %s. Xem nội dung trong hồ sơ, hoặc hỏi Bộ phận Một cửa.",
		"The office corrected the details of this dossier at %s. Read the correction in the dossier, or ask " +
			"at the desk.",
	},
	"rectify.mine": {
		"Cơ quan đã đính chính thông tin hồ sơ lúc %s. Nội dung cũ và mới ghi ở bên dưới; " +
			"nếu chưa đúng, ông/bà hãy báo Bộ phận Một cửa.",
		"The office corrected the details of this dossier at %s. The old and new values stand below; " +
			"if they are not right, tell the desk.",
	},
	"rectify.empty": {
		"Hồ sơ chưa ghi nhận giấy tờ nào và chưa có nội dung tờ khai.",
		"No paper and no answer is recorded in this dossier.",
	},
	"rectify.brought":  {"Nhận giấy tờ bổ sung tại quầy", "Papers brought to the desk"},
	"rectify.on_paper": {"%s: đã nhận bản giấy", "%s: received on paper"},
	"rectify.draft":    {"Hồ sơ đã đính chính %s: %s.", "Corrected in the dossier, %s: %s."},
	"rectify.draft_more": {
		"Còn %d nội dung khác: xem các lần đính chính trong thông tin hồ sơ.",
		"There are %d more: see the corrections among the dossier's details.",
	},
	"rectify.draft_do": {
		"Dự thảo được soạn trước khi hồ sơ đính chính nên chưa ký được. Chuyên viên cần kiểm tra, sửa rồi trình lại.",
		"The draft was made before the dossier was corrected, so it cannot be signed. The specialist checks it, " +
			"mends it and proposes it again.",
	},
	"proposal.doubt.old_entry": {
		"Hồ sơ đã được sửa hoặc bổ sung sau khi ghi số, nên tệp từ hệ thống của bộ có thể còn nội dung cũ. " +
			"Hãy đối chiếu, rồi ghi lại số và tệp.",
		"The dossier was corrected or completed after the entry, so the ministry's file may bear an old value. " +
			"Compare them, and record number and file again.",
	},
	"proposal.doubt.old_file": {
		"Tệp dự thảo được tải lên trước khi hồ sơ đính chính nên có thể còn nội dung cũ. Hãy đối chiếu.",
		"The draft's file was uploaded before the dossier was corrected, so it may bear an old value. Compare them.",
	},
	"proposal.doubt.old_value": {
		"Dự thảo vẫn còn nội dung cũ mà hồ sơ đã đính chính.",
		"The draft still bears a value that the dossier has corrected.",
	},
	"proposal.doubt.correction_waits": {
		"Cơ quan mình có một đính chính đang chờ ghi vào hồ sơ; dự thảo vẫn dùng nội dung cũ. Xem ở trang hồ sơ.",
		"A correction of this office waits to be recorded; the draft still has the old values. See the dossier's page.",
	},
	"counter.confirm": {
		"Xác nhận đã nhận tờ khai và giấy tờ bắt buộc (F2)", "Confirm the form and the required papers (F2)",
	},
	"counter.confirm_next": {
		"Đối chiếu giấy tờ rồi nhấn F2 để xác nhận, hoặc đánh dấu từng giấy tờ",
		"Check the papers and confirm them with F2, or tick them one by one",
	},
	"counter.confirmed": {
		"Đã xác nhận giấy tờ. Chưa lưu: kiểm tra rồi nhấn Enter.",
		"The papers are confirmed. Not stored yet: check it and press Enter.",
	},
	"counter.unconfirmed": {
		"Chưa xác nhận giấy tờ nào. Nhấn F2 để xác nhận; nếu nhấn Enter, hồ sơ được ghi là không nhận giấy tờ " +
			"nào",
		"No paper is confirmed. F2 confirms them; with Enter the dossier is recorded as received without any " +
			"paper",
	},
	"counter.unrecorded": {
		"Không ghi nhận; việc được giải quyết ngay tại quầy",
		"Not recorded; the work was done at the counter",
	},
}
