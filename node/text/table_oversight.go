package text

// oversight are the words about what stands still, what is late, and how the office does.
var oversight = map[string]phrase{
	"spent.hours":   {"%s giờ", "%s hour|%s hours"},
	"spent.minutes": {"%s phút", "%s minute|%s minutes"},

	"raised.title": {"Hồ sơ bị chậm", "Standing still"},
	"raised.lead": {
		"Việc quá thời gian quy định được nhắc cán bộ xử lý, rồi báo lãnh đạo, rồi báo cơ quan cấp trên. " +
			"Người nộp cũng đọc được đúng những dòng này.",
		"Work that is past its time is raised to its officer, then to the head, then to the office above. The" +
			" applicant reads the same words.",
	},
	"raised.none":  {"Không có việc nào bị chậm ở cơ quan này.", "Nothing stands still at this office."},
	"raised.what":  {"Việc chưa làm", "What is not done"},
	"raised.below": {"Chậm ở cấp dưới", "Raised from below"},
	"raised.below_lead": {
		"Hồ sơ vẫn ở cơ quan giải quyết. Mỗi dòng tự mất khi việc đã được làm.",
		"The dossiers stay at their offices. A line goes by itself when the work is done.",
	},
	"raised.phone":    {"Điện thoại cơ quan", "The office’s phone"},
	"raised.by_other": {"Do %s báo.", "Raised by %s."},
	"raised.unaccepted": {
		"%s chưa trả lời về việc tiếp nhận hồ sơ; hạn là %s.",
		"%s has not answered the submission; that was due by %s.",
	},
	"raised.unreceived": {
		"%s chưa nhận việc được chuyển đến; hạn là %s.",
		"%s has not taken the request in hand; that was due by %s.",
	},
	"raised.unfinished": {
		"%s chưa xong bước “%s”; hạn là %s.",
		"%s has not finished the step “%s”; that was due by %s.",
	},
	"raised.unsent": {
		"%s chưa chuyển hồ sơ đi tiếp; hạn là %s.",
		"%s has not passed the dossier on; that was due by %s.",
	},
	"raised.unstopped": {
		"%s chưa trả lời yêu cầu dừng giải quyết; hạn là %s.",
		"%s has not answered the request to stop; that was due by %s.",
	},
	"raised.unheeded": {
		"%s chưa xử lý phản ánh, khiếu nại; hạn là %s.",
		"%s has not dealt with feedback or a complaint; that was due by %s.",
	},
	"raised.unanswered": {"%s chưa trả lời; hạn là %s.", "%s has not answered; that was due by %s."},
	"raised.officer":    {"Đã nhắc cán bộ xử lý lúc %s.", "Raised to its officer on %s."},
	"raised.head":       {"Đã báo lãnh đạo cơ quan lúc %s.", "Raised to the head of the office on %s."},
	"raised.above":      {"Đã báo lên %s lúc %s.", "Raised to %s on %s."},
	"raised.noticed":    {"%s đã ghi nhận lúc %s.", "%s noted this on %s."},

	"acts.more": {"Việc khác", "Other acts"},

	"why.link":       {"Thời gian ở từng khâu", "Where the time went"},
	"why.title":      {"Thời gian của hồ sơ %s", "The time of dossier %s"},
	"why.open":       {"Mở hồ sơ", "Open the dossier"},
	"why.late":       {"Quá hạn %s", "Late by %s"},
	"why.no_time":    {"Chưa có thời gian làm việc nào được tính.", "No working time has counted."},
	"why.cause.step": {"Bước “%s” tại cơ quan này mất %s", "The step “%s” at this office took %s"},
	"why.cause.between": {
		"Hồ sơ chờ nhận hoặc chờ chuyển đi tại cơ quan này %s",
		"It waited at this office to be received or passed on for %s",
	},
	"why.cause.kept":    {"%s: mất %s", "%s took %s"},
	"why.cause.allowed": {", trong khi quy định là %s", ", and was allowed %s"},
	"why.parts":         {"Ai giữ hồ sơ bao lâu", "Who had it how long"},
	"why.how": {
		"Tính theo giờ làm việc, 8 giờ là một ngày. Khi chờ nhiều nơi cùng lúc, thời gian tính cho nơi trả " +
			"lời sau cùng.",
		"Working time; a day has 8 hours. While several are waited for, the time is that of who answers last.",
	},
	"why.legs":      {"Từng khâu", "Step by step"},
	"why.who":       {"Ở đâu", "With"},
	"why.time":      {"Thời gian", "Time"},
	"why.from":      {"Từ lúc", "From"},
	"why.step":      {"Bước", "Step"},
	"why.between":   {"Chờ nhận, chờ chuyển", "To be received or passed on"},
	"why.opinion":   {"Cho ý kiến", "An opinion"},
	"why.allowed":   {"quy định: %s", "allowed: %s"},
	"why.uncounted": {"không tính vào thời hạn", "does not count"},
	"why.raised":    {"Các lần nhắc việc", "What was raised"},
	"why.here":      {"Cơ quan này", "This office"},
	"why.applicant": {"Người nộp", "The applicant"},
	"why.posting":   {"Niêm yết công khai", "The public posting"},
	"why.closed":    {"Từ khi kết thúc đến khi mở lại", "The time until it was reopened"},
	"why.system":    {"Gián đoạn: %s", "Down: %s"},

	"lead.title":     {"Điều hành", "Leading"},
	"lead.all":       {"Xem cả %s hồ sơ", "Show %s dossier|Show all %s dossiers"},
	"lead.late":      {"Quá hạn trong kỳ", "Late in the period"},
	"lead.overdue":   {"Trễ hạn toàn cơ quan", "Overdue in the whole office"},
	"lead.none_late": {"Không có hồ sơ nào quá hạn.", "Nothing was late."},
	"lead.cause":     {"Nguyên nhân chính", "Main cause"},
	"lead.unread":    {"Không đọc được hồ sơ này.", "This dossier cannot be read."},
	"lead.load":      {"Khối lượng công việc hiện nay", "Workload today"},
	"lead.officer":   {"Cán bộ", "Officer"},
	"lead.nobody":    {"Chưa phân công", "Not assigned"},
	"lead.team":      {"Phân công, người làm thay", "Assignments and deputies"},
	"lead.pace":      {"Thời gian giải quyết so với quy định", "Time taken against the legal time"},
	"lead.pace_text": {
		"Mục tiêu của tỉnh: rút ngắn %d %%. Trung bình theo giờ làm việc, không tính thời gian tạm dừng.",
		"The province wants %d %% less. Averages of working time, without the time in which the clock stood.",
	},
	"lead.legal":   {"Quy định", "Legal time"},
	"lead.took":    {"Thực tế", "Taken"},
	"lead.shorter": {"Thời gian rút ngắn", "Time saved"},
	"lead.percent": {"%d %%", "%d %%"},
	"lead.missed":  {"chưa đạt mục tiêu", "below the goal"},
	"lead.index":   {"Điểm chỉ số phục vụ", "Points of the index"},
	"lead.part":    {"Nhóm, tiêu chí", "Group and part"},
	"lead.share":   {"Tỷ lệ", "Share"},
	"lead.points":  {"Điểm đạt / tính được", "Points / countable"},
	"lead.most":    {"Tối đa", "At most"},
	"lead.unknown": {"Do Cổng quốc gia tính", "Known to the National Portal only"},
	"lead.unasked": {"Chưa hỏi được đầu mối kết nối", "The bridge cannot be asked"},
	"lead.nothing": {"Không phát sinh", "Nothing to count"},
	"lead.full_at": {"đủ điểm từ %s %%", "all points from %s %%"},
	"lead.index_how": {
		"Điểm = tỷ lệ × điểm tối đa ÷ ngưỡng. Hồ sơ chưa xong mà đã yêu cầu bổ sung hơn một lần bị tính là " +
			"quá hạn. Không gồm các cơ quan trực thuộc.",
		"Points = share × maximum ÷ threshold. An unfinished dossier whose applicant was asked more than once" +
			" counts as late. Offices beneath are left out.",
	},

	"cell.punctual":      {"Đúng hạn hoặc còn trong hạn", "On time, or still in time"},
	"cell.wholly-online": {"Trực tuyến toàn trình", "Wholly online"},
	"cell.with-fee":      {"Có phí, lệ phí phải nộp", "With something to pay"},
	"cell.paid-online":   {"Thanh toán trực tuyến", "Paid online"},
	"cell.digitised":     {"Số hóa cả giấy tờ và kết quả", "With papers and result as files"},
	"cell.reused":        {"Dùng lại giấy tờ đã số hóa", "With papers used again"},
	"cell.decided":       {"Đã có quyết định", "Settled by a decision"},
}
