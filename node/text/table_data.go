package text

// storedData is what is lost or damaged, and what to do about it.
var storedData = map[string]phrase{
	"data.title": {"Dữ liệu lưu trữ", "Stored data"},
	"data.read": {
		"Máy đọc kiểm tra toàn bộ dữ liệu mỗi tuần. Lần gần nhất: %s.",
		"The machine reads all its data through every week. Last time: %s.",
	},
	"data.not_read": {
		"Máy đọc kiểm tra toàn bộ dữ liệu mỗi tuần. Lần đầu chưa xong.",
		"The machine reads all its data through every week. The first time is not over yet.",
	},
	"data.whole": {
		"Không phát hiện dữ liệu nào bị mất hoặc hỏng.",
		"Nothing is known to be lost or damaged.",
	},
	"data.open":       {"Chưa khắc phục", "Not mended"},
	"data.mended":     {"Đã khôi phục", "Mended"},
	"data.settled":    {"Đã xử lý", "Settled"},
	"data.after":      {"Có thể thiếu việc làm sau", "Work may be missing after"},
	"data.since":      {"Phát hiện lúc", "Found"},
	"data.code":       {"Mã hồ sơ", "Dossier code"},
	"data.remedy":     {"Việc cần làm", "What to do"},
	"data.more":       {"Có thể còn hồ sơ khác chưa liệt kê hết.", "There may be more than can be listed."},
	"data.alarm":      {"%s (phát hiện lúc %s).", "%s (found at %s)."},
	"data.see":        {"Xem việc cần làm", "See what to do"},
	"data.tell_admin": {"Hãy báo cho quản trị viên của cơ quan.", "Tell the office’s admin."},
	"data.settle":     {"Ghi nhận đã xử lý", "Record as settled"},
	"data.settle_how": {
		"Việc này chỉ tắt cảnh báo, không khôi phục dữ liệu. Sự cố vẫn được lưu cùng tên người ghi nhận và " +
			"cách xử lý.",
		"This ends the alarm and brings nothing back. The damage stays on record, with your name and what " +
			"was done.",
	},
	"data.code_hint": {
		"Để trống nếu đã xử lý tất cả hồ sơ bị sự cố này.",
		"Leave it empty for all dossiers with this damage.",
	},
	"data.reason": {"Cách cơ quan đã xử lý", "What the office has done"},
	"drill.title": {"Diễn tập khôi phục từ bản sao lưu", "Restore drills"},
	"drill.lead": {
		"Mỗi tháng, máy tự khôi phục thử bản sao lưu và kiểm tra lại.",
		"Each month this machine restores its backup as a trial and checks it.",
	},
	"drill.none":   {"Chưa có lần diễn tập nào.", "No drill has been held yet."},
	"drill.passed": {"Đạt. Hồ sơ: %s; giấy tờ: %s.", "Passed. Dossiers: %s; papers: %s."},
	"drill.failed": {
		"Không đạt. Máy tự sao lưu lại; nếu lần sau vẫn không đạt, hãy báo cho tỉnh.",
		"Failed. A whole backup is sent again; if the next drill fails too, call the province.",
	},
	"data.no_reason": {
		"Ghi cách cơ quan đã xử lý, tối đa %s ký tự.",
		"Say what the office has done, in at most %s characters.",
	},
	"data.no_code": {
		"Hồ sơ có mã này không có sự cố nào như vậy đang chờ xử lý.",
		"No such damage is open for a dossier with this code.",
	},
	"data.by_command": {"Người quản trị máy chủ", "The machine’s operator"},
	"data.full": {
		"Đĩa của máy chủ đã đầy: chỉ đăng nhập và xem được, không lưu được gì thêm. Hãy báo bộ phận kỹ " +
			"thuật.",
		"The server’s disk is full: you can sign in and read, but nothing can be saved. Tell your IT staff.",
	},
	"data.portal_full": {
		"Cổng trực tuyến tạm hết chỗ cho tệp của người dân; quầy vẫn tiếp nhận bình thường. Hãy xử lý các hồ sơ " +
			"chờ tiếp nhận và báo bộ phận kỹ thuật kiểm tra dung lượng đĩa.",
		"The portal has no room for applicants’ files; the counter works as usual. Deal with the submissions that " +
			"wait, and ask your IT staff to check the disk.",
	},
	"data.no_papers": {
		"Đĩa của máy chủ sắp đầy: không nhận thêm được tệp đính kèm. Hãy báo bộ phận kỹ thuật.",
		"The server’s disk is nearly full: it takes no more papers. Tell your IT staff.",
	},
	"damage.old_copy": {
		"Máy đã bị đưa về một bản dữ liệu cũ",
		"The machine was put back to an old copy of its data",
	},
	"damage.old_copy_do": {
		"Những gì cơ quan khác còn giữ sẽ tự trở lại; hãy giữ đường truyền. Đối chiếu danh sách hồ sơ với " +
			"các giấy tiếp nhận đã cấp và nhập lại những gì còn thiếu.",
		"What other offices keep comes back by itself: keep the line up. Compare the list of dossiers with " +
			"the slips that were given out, and enter again what is missing.",
	},
	"damage.events": {
		"Quá trình giải quyết hồ sơ bị hỏng trên đĩa",
		"Events of dossiers are damaged on the disk",
	},
	"damage.events_do": {
		"Máy đang tự tìm bản nguyên vẹn ở nơi sao lưu và các cơ quan khác; hãy giữ đường truyền. Nếu không " +
			"nơi nào còn, hãy báo người nộp và tiếp nhận lại hồ sơ.",
		"The machine is asking its backup and other offices for a whole copy: keep the line up. If nobody " +
			"has one, tell the applicant and take the dossier in again.",
	},
	"damage.paper": {"Giấy tờ kèm theo bị hỏng hoặc mất", "Papers are damaged or missing"},
	"damage.paper_do": {
		"Máy đang tự tìm bản nguyên vẹn ở nơi sao lưu và các cơ quan khác; hãy giữ đường truyền. Nếu không " +
			"nơi nào còn, hãy đề nghị người nộp hoặc nơi cấp cung cấp lại.",
		"The machine is asking its backup and other offices for a whole copy: keep the line up. If nobody " +
			"has one, ask the applicant or the issuer for the paper again.",
	},
	"damage.signature": {"Chữ ký số của bản ghi bị hỏng", "Signatures of records are damaged"},
	"damage.signature_do": {
		"Máy đang tự tìm bản nguyên vẹn ở nơi sao lưu và các cơ quan khác; hãy giữ đường truyền. Trong lúc " +
			"đó bản ghi không dùng làm bằng chứng được. Hãy báo bộ phận kỹ thuật của tỉnh.",
		"The machine is asking its backup and other offices for a whole copy: keep the line up. Until then " +
			"the record is no evidence. Tell the province’s IT staff.",
	},
	"damage.code": {"Một mã đã được cấp cho hai hồ sơ", "A code was given to two dossiers"},
	"damage.code_do": {
		"Báo cho cả hai người nộp và bộ phận kỹ thuật của tỉnh. Kiểm tra họ tên người nộp trước khi xử lý " +
			"hoặc trả kết quả theo mã này.",
		"Tell both applicants and the province’s IT staff. Check the applicant’s name before you act or " +
			"return a result under this code.",
	},
	"damage.record": {
		"Biên nhận, gói chuyển hoặc bản ghi khác bị hỏng trên đĩa",
		"Receipts, parcels or other records are damaged on the disk",
	},
	"damage.record_do": {
		"Máy đang tự tìm bản nguyên vẹn ở nơi sao lưu; hãy giữ đường truyền. Xem Hộp gửi có gì bị kẹt không " +
			"và nhờ bộ phận kỹ thuật kiểm tra đĩa.",
		"The machine is asking its backup for a whole copy: keep the line up. See whether anything is stuck " +
			"in the outbox, and have the disk checked.",
	},
	"damage.database": {"Tệp cơ sở dữ liệu bị hỏng", "A file of the database was damaged"},
	"damage.database_do": {
		"Những gì nơi sao lưu và cơ quan khác còn giữ sẽ tự trở lại. Đối chiếu danh sách hồ sơ với các giấy " +
			"tiếp nhận đã cấp, nhập lại những gì còn thiếu và nhờ bộ phận kỹ thuật kiểm tra đĩa.",
		"What the backup and other offices keep comes back by itself. Compare the list of dossiers with the " +
			"slips that were given out, enter again what is missing, and have the disk checked.",
	},
	"problem.damaged": {"Chưa mở được hồ sơ này", "This dossier cannot be opened now"},
	"problem.damaged.what": {
		"Một phần dữ liệu của hồ sơ bị hỏng trên đĩa của cơ quan. Máy đang tìm bản nguyên vẹn ở nơi sao lưu " +
			"và các cơ quan khác.",
		"Some of its records are damaged on the office’s disk. The machine is asking its backup and other " +
			"offices for a whole copy.",
	},
	"problem.damaged.desk": {
		"Thử lại sau vài phút. Nếu vẫn chưa mở được, hãy báo cho quản trị viên của cơ quan.",
		"Try again in a few minutes. If it still does not open, tell the office’s admin.",
	},
	"problem.damaged.do": {
		"Thử lại sau vài phút. Nếu vẫn chưa mở được, hãy liên hệ Bộ phận Một cửa và giữ giấy tiếp nhận.",
		"Try again in a few minutes. If it still does not open, ask at the desk, and keep the receipt slip.",
	},
}
