package text

// figures are the words of an office's figures.
var figures = map[string]phrase{
	"figures.title": {"Số liệu giải quyết hồ sơ", "Figures"},
	"figures.by": {
		"Bấm vào một số để xem đúng các hồ sơ mà số đó đếm.", "Each number leads to the very dossiers that it counts.",
	},
	"figures.unit":      {"Đơn vị tính: hồ sơ", "Unit: dossiers"},
	"figures.terms":     {"Kỳ báo cáo", "Reporting periods"},
	"figures.month":     {"Tháng %d/%d (%s–%s)", "Month %d/%d (%s–%s)"},
	"figures.quarter":   {"Quý %d/%d (%s–%s)", "Quarter %d/%d (%s–%s)"},
	"figures.year":      {"Năm %d (%s–%s)", "Year %d (%s–%s)"},
	"figures.until_now": {"Kỳ này chưa kết thúc. Số liệu tính đến %s.", "The period is not over. Figures as of %s."},
	"figures.old": {
		"Hồ sơ tiếp nhận trước khi có trang này đang được đếm; số liệu có thể còn thiếu. Tải lại trang sau ít phút.",
		"Dossiers of before there was this page are still being counted, so numbers may be too low. " +
			"Reload it in some minutes.",
	},
	"figures.field":      {"Lĩnh vực", "Field of work"},
	"figures.all_fields": {"Xem tất cả lĩnh vực", "Show all fields of work"},
	"figures.sum":        {"Tổng cộng", "In all"},
	"figures.none":       {"Không có hồ sơ nào trong thời gian này.", "There was no dossier in this period."},
	"figures.received":   {"Tiếp nhận", "Received"},
	"figures.settled":    {"Đã giải quyết", "Settled"},
	"figures.open":       {"Đang giải quyết", "In progress"},
	"figures.late":       {"Quá hạn", "Late"},
	"figures.more":       {"Chi tiết", "Details"},
	"figures.lateness":   {"Hồ sơ quá hạn", "Late dossiers"},
	"figures.median":     {"Thời gian giải quyết", "Time taken"},
	"figures.half": {
		"Một nửa số hồ sơ có kết quả trong vòng %s, không tính thời gian chờ người nộp bổ sung.",
		"Half of the results were ready within %s, not counting waits for applicants.",
	},
	"figures.requests":  {"Việc cơ quan khác chuyển đến", "Work for other offices"},
	"figures.index":     {"Các tỷ lệ", "Shares"},
	"figures.index_not": {"Chỉ số phục vụ: xem trang “Điều hành”.", "The index of service is on the page “Leading”."},
	"figures.timely":    {"Giải quyết trước hạn và đúng hạn", "Settled before time or on time"},
	"figures.unlate":    {"Đang giải quyết, còn trong hạn", "In progress and in time"},
	"figures.by_portal": {"Hồ sơ nộp trực tuyến", "Handed in online"},
	"figures.scanned":   {"Hồ sơ có giấy tờ điện tử", "With papers as files"},
	"figures.approved":  {"Kết quả điện tử", "Results as files"},
	"figures.portal_all": {
		"Gồm cả hồ sơ trực tuyến do cán bộ hỗ trợ nộp.", "Filings made with an officer's help count as online.",
	},
	"figures.result_all": {
		"Kết quả trả ngay tại quầy chỉ có bản giấy.", "What is handed back at the counter is on paper alone.",
	},
	"offices.title": {"Số liệu các cơ quan trực thuộc", "Figures of the offices beneath"},
	"offices.lead": {
		"Mỗi cơ quan tự đếm và gửi các con số về danh bạ; không có thông tin về hồ sơ nào. Số liệu biết đến %s.",
		"Each office counts for itself and tells the directory numbers alone, nothing of any dossier. Known as of %s.",
	},
	"offices.unknown": {
		"Chưa đọc được số liệu vì không liên lạc được với danh bạ của tỉnh. Thử lại khi có đường truyền.",
		"The figures cannot be read now: the province’s directory is out of reach. Try again when the line is back.",
	},
	"offices.none":    {"Chưa có cơ quan nào gửi số liệu.", "No office has told anything yet."},
	"offices.timely":  {"Trước và đúng hạn", "Timely"},
	"offices.overdue": {"Đang quá hạn", "Overdue now"},
	"offices.office":  {"Cơ quan", "Office"},
	"offices.as_of":   {"số liệu lúc %s", "as of %s"},
	"offices.by":      {"Sắp xếp theo", "Sort by"},
	"offices.silent":  {"Chưa gửi số liệu: %s.", "Not told yet: %s."},
	"offices.absent": {
		"%s cơ quan chưa dùng hệ thống này.", "%s office does not use this system.|%s offices do not use this system.",
	},
	"figures.how": {"Cách tính", "How it is counted"},
	"figures.how_1": {
		"Hồ sơ được đếm từ khi tiếp nhận và cấp mã, tại cơ quan chịu trách nhiệm với người nộp. " +
			"Hồ sơ bị từ chối tiếp nhận không được đếm.",
		"A dossier counts from its acceptance, at the office that answers to its applicant. " +
			"What was refused is not counted.",
	},
	"figures.how_2": {
		"Đã giải quyết là khi kết quả sẵn sàng để trả, hoặc khi người nộp rút hồ sơ, không bổ sung. " +
			"Người nộp đến lấy kết quả muộn không làm hồ sơ quá hạn.",
		"It is settled when its result is ready to be returned, or when it is withdrawn or not completed. " +
			"Who fetches a result late makes nothing late.",
	},
	"figures.how_3": {
		"Hạn trả tính cả thời gian tạm dừng chờ người nộp bổ sung. " +
			"Xin lỗi và hẹn lại ngày trả không làm hồ sơ quá hạn thành đúng hạn.",
		"Due dates are moved by waits for the applicant. A later date with an apology does not make a late dossier timely.",
	},
	"figures.how_4": {
		"Trước hạn là xong trước ngày hẹn trả; đúng hạn là xong trong ngày hẹn trả, " +
			"hoặc kết thúc không có kết quả khi còn hạn.",
		"Before time means on an earlier day than the due date; " +
			"on time means on that day, or ended in time without a result.",
	},
	"figures.how_5": {
		"Việc cơ quan khác chuyển đến được đếm riêng; hồ sơ đó thuộc số liệu của cơ quan đã tiếp nhận.",
		"Work for other offices is counted apart: its dossier is in the figures of the office that accepted it.",
	},
	"figures.how_6": {
		"Kỳ báo cáo chốt số liệu vào ngày 14 (Nghị định 09/2019/NĐ-CP, Điều 12): " +
			"quý IV tính từ ngày 15/9 đến ngày 14/12.",
		"Reporting periods close on the 14th (Decree 09/2019/ND-CP, art. 12): " +
			"the fourth quarter goes from 15 September to 14 December.",
	},
	"figures.xlsx":     {"Tải biểu (XLSX)", "Download the form (XLSX)"},
	"figures.csv":      {"Tải dữ liệu (CSV)", "Download the data (CSV)"},
	"figures.made_by":  {"Người lập biểu", "Made by"},
	"figures.head":     {"Thủ trưởng đơn vị", "Head of the office"},
	"figures.dossiers": {"%s hồ sơ", "%s dossier|%s dossiers"},
	"figures.begun":    {"Tiếp nhận", "Accepted"},
	"figures.done":     {"Xong", "Settled"},
	"figures.stands":   {"Chờ người nộp", "Waits for its applicant"},
	"figures.not_done": {"Chưa xong", "In progress"},
	"figures.held":     {"Thời gian làm việc ở từng nơi: %s.", "Working time at each place: %s."},

	"cell.received": {"Tiếp nhận, tổng số", "Received in all"},
	"cell.granted":  {"Đã giải quyết, có kết quả", "Settled with a result"},
	"cell.online":   {"Tiếp nhận trong kỳ, trực tuyến", "Received in the period, online"},
	"cell.counter": {
		"Tiếp nhận trong kỳ, trực tiếp và bưu chính", "Received in the period, at the desk and by post",
	},
	"cell.carried":        {"Từ kỳ trước chuyển sang", "Carried over"},
	"cell.settled":        {"Đã giải quyết, tổng số", "Settled in all"},
	"cell.before":         {"Đã giải quyết, trước hạn", "Settled before time"},
	"cell.on-time":        {"Đã giải quyết, đúng hạn", "Settled on time"},
	"cell.late":           {"Đã giải quyết, quá hạn", "Settled late"},
	"cell.open":           {"Đang giải quyết, tổng số", "In progress in all"},
	"cell.in-time":        {"Đang giải quyết, trong hạn", "In progress, in time"},
	"cell.overdue":        {"Đang giải quyết, quá hạn", "In progress, late"},
	"cell.begun":          {"Tiếp nhận trong kỳ", "Received in the period"},
	"cell.late-here":      {"Hết hạn khi hồ sơ ở cơ quan này", "Ran out of time at this office"},
	"cell.late-elsewhere": {"Hết hạn khi hồ sơ ở cơ quan khác", "Ran out of time at another office"},
	"cell.apologised":     {"Đã xin lỗi, hẹn lại ngày trả", "Put off with an apology"},
	"cell.ended":          {"Kết thúc không có kết quả", "Ended without a result"},
	"cell.files":          {"Có giấy tờ điện tử", "With papers as files"},
	"cell.results":        {"Có kết quả điện tử", "With a result as a file"},
	"cell.timely":         {"Giải quyết trước hạn và đúng hạn", "Settled before time or on time"},
}
