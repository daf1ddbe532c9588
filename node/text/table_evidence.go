package text

// evidence is what is said of a file by which outsiders check a dossier.
var evidence = map[string]phrase{
	"evidence.verdict": {"Kết luận", "Verdict"},
	"evidence.good":    {"Hợp lệ", "Genuine"},
	"evidence.good_means": {
		"Mọi việc ghi dưới đây đúng như các cơ quan đã ký, không bị sửa, không bị bớt.",
		"Everything below is as the offices signed it. Nothing was changed or left out.",
	},
	"evidence.alone": {
		"Chữ ký khớp, chưa đối chiếu mã của tỉnh", "The signatures hold; the province is not confirmed",
	},
	"evidence.alone_means": {
		"Muốn chắc tệp là của tỉnh, hãy so mã xác thực dưới đây với mã tỉnh đã công bố.",
		"To be sure that the file is the province's, compare the fingerprint below with the one that the province " +
			"has published.",
	},
	"evidence.doubtful": {
		"Chữ ký khớp, còn điểm cần xác minh", "The signatures hold; some points need a closer look",
	},
	"evidence.doubtful_means": {"Không có gì bị sửa hay bị bớt sau khi ký. Trước khi dùng làm bằng chứng, " +
		"hãy hỏi lại cơ quan về các điểm dưới đây.",
		"Nothing was changed or left out after it was signed. Ask the offices about the points below before you " +
			"rely on it."},
	"evidence.bad":       {"Không hợp lệ", "Not genuine"},
	"evidence.bad_means": {"Không dùng tệp này làm bằng chứng.", "Do not rely on this file."},

	"evidence.title": {"Kiểm tra bằng chứng của hồ sơ", "Check the evidence of a dossier"},
	"evidence.lead": {
		"Ai cũng kiểm tra được một hồ sơ, một kết quả có đúng do cơ quan nhà nước ký hay không. " +
			"Tệp gửi lên chỉ dùng để kiểm tra, không được lưu lại.",
		"Anybody can check whether a dossier or a result was signed by the offices that it names. " +
			"What you send is checked and not kept.",
	},
	"evidence.choose": {"Tệp bằng chứng", "Evidence"},
	"evidence.choose_how": {"Tệp có đuôi .motcua, người nộp hoặc cơ quan tải từ trang hồ sơ.",
		"The file ending in .motcua that the applicant or the office downloaded from the dossier's page."},
	"evidence.also": {"Kết quả hoặc giấy tờ cần kiểm tra", "Result or paper to check"},
	"evidence.also_how": {
		"Tệp gốc, ví dụ tệp PDF của quyết định. Bản quét hoặc bản chụp lại không kiểm tra được.",
		"The original file, such as the PDF of a decision. A scan or photograph of it cannot be checked.",
	},
	"evidence.do":    {"Kiểm tra", "Check"},
	"evidence.again": {"Kiểm tra tệp khác", "Check another file"},
	"evidence.own":   {"Mã xác thực của tỉnh này", "Fingerprint of this province"},
	"evidence.own_how": {
		"Dùng để kiểm tra ở nơi khác, không cần mạng, bằng lệnh motcua verify. So với mã tỉnh công bố trên văn bản.",
		"For checking elsewhere, without a network, with the command motcua verify. " +
			"Compare it with the one that the province has published on paper.",
	},
	"evidence.of":  {"Bằng chứng của hồ sơ", "Evidence of this dossier"},
	"evidence.get": {"Tải bằng chứng", "Download the evidence"},
	"evidence.get_whole": {
		"Tải trọn hồ sơ: bằng chứng, giấy tờ, kết quả (ZIP)",
		"Download the whole dossier: evidence, papers and results (ZIP)",
	},
	"evidence.results_in": {"ket-qua", "results"},
	"evidence.papers_in":  {"giay-to", "papers"},
	"evidence.get_how": {
		"Tệp giúp nơi khác kiểm tra hồ sơ và kết quả mà không cần hỏi lại cơ quan. Tệp có toàn bộ nội dung hồ sơ: " +
			"chỉ gửi cho người được phép xem.",
		"With this file others can check the dossier and its result without asking the office. " +
			"It holds all that the dossier says: give it only to those who may read that.",
	},
	"evidence.link": {"Kiểm tra bằng chứng", "Check evidence"},
	"evidence.busy": {
		"Đang có nhiều người kiểm tra. Thử lại sau ít phút.",
		"Many people are checking just now. Try again in a few minutes.",
	},
	"evidence.too_big": {
		"Tệp quá lớn nên không phải tệp bằng chứng của hồ sơ.", "The file is too large to be evidence of a dossier.",
	},

	"evidence.dossier":     {"Hồ sơ", "Dossier"},
	"evidence.submission":  {"Mã nộp hồ sơ", "Submission code"},
	"evidence.applicant":   {"Người nộp", "Applicant"},
	"evidence.filed":       {"%s, qua cổng của %s", "%s, at the portal of %s"},
	"evidence.status":      {"Tình trạng", "Status"},
	"evidence.maker":       {"Cơ quan lập tệp", "Made by"},
	"evidence.made":        {"%s, lúc %s", "%s, %s"},
	"evidence.province":    {"Tỉnh", "Province"},
	"evidence.fingerprint": {"Mã xác thực của tỉnh", "Fingerprint of the province"},
	"evidence.events":      {"Quá trình giải quyết", "What was done"},
	"evidence.part":        {"Phần việc của %s", "Part done by %s"},
	"evidence.files":       {"Giấy tờ và kết quả", "Papers and results"},
	"evidence.notes":       {"Những điều tệp này không cho biết", "What the file cannot tell"},
	"evidence.result":      {"kết quả", "result"},
	"evidence.paper":       {"giấy tờ đã nộp", "paper handed in"},
	"evidence.for":         {"ký thay %s", "for %s"},
	"evidence.seen":        {"tỉnh ghi nhận %s", "seen by the province %s"},
	"evidence.not_good":    {"không xác nhận được", "not proven"},
	"evidence.event":       {"“%s”, %s", "“%s”, %s"},
	"evidence.handed_in":   {"Nộp hồ sơ", "Submission"},
	"evidence.making":      {"Lập tệp này", "Making of this file"},
	"evidence.whole":       {"Hồ sơ", "The dossier"},
	"evidence.is_result": {
		"“%s” đúng là kết quả của hồ sơ %s: quyết định của %s, ngày %s.",
		"“%s” is a result of dossier %s: a decision by %s, %s.",
	},
	"evidence.is_paper": {
		"“%s” đúng là giấy tờ đã nộp trong hồ sơ %s.", "“%s” is a paper that was handed in with dossier %s.",
	},
	"evidence.is_doubtful": {"Hồ sơ còn điểm cần xác minh.", "Some points of the dossier need a closer look."},
	"evidence.is_other": {
		"“%s” không phải giấy tờ hay kết quả của hồ sơ này, hoặc đã bị sửa.",
		"“%s” is no paper or result of this dossier, or it was changed.",
	},
	"evidence.is_missing": {
		"“%s” có tên trong hồ sơ nhưng không có trong tệp ZIP.", "“%s” is named in the dossier, but is not in the ZIP file.",
	},
	"evidence.is_unproven": {
		"“%s” có tên trong hồ sơ, nhưng tệp bằng chứng không hợp lệ nên không kết luận được gì.",
		"“%s” is named in the dossier, but the evidence is not genuine, so this proves nothing.",
	},
	"evidence.none": {
		"Tệp này không phải tệp bằng chứng của hồ sơ. Chọn tệp có đuôi .motcua tải từ trang hồ sơ; " +
			"nếu đã tải trọn hồ sơ (ZIP), tệp này nằm trong đó.",
		"This is no evidence of a dossier. Choose the file ending in .motcua that was downloaded from the dossier's " +
			"page; in a whole dossier (ZIP) it is inside.",
	},
	"evidence.short": {
		"Tệp không đầy đủ, bị thiếu phần cuối. Tải hoặc chép lại tệp.",
		"The file is not whole: its end is missing. Download or copy it again.",
	},
	"evidence.other": {
		"Ấn bản danh bạ dùng để đối chiếu không phải của tỉnh này, hoặc không có đủ chữ ký.",
		"The edition to compare with is not this province's, or lacks signatures.",
	},
	"evidence.damaged": {"Tệp bị hỏng. Tải hoặc chép lại tệp.", "The file is damaged. Download or copy it again."},
	"evidence.newer": {
		"Tệp do phiên bản phần mềm mới hơn lập. Cập nhật phần mềm rồi kiểm tra lại.",
		"The file was made by a newer version. Upgrade this program and check again.",
	},
	"evidence.no_code": {
		"Mã xác thực gồm 64 chữ số và chữ cái từ a đến f. Chép lại đầy đủ từ nơi tỉnh công bố.",
		"A fingerprint has 64 digits and letters from a to f. Copy it whole from where the province publishes it.",
	},
	"evidence.bad.province": {"Tệp của tỉnh khác hoặc tệp giả: mã xác thực trong tệp không phải mã đã biết của tỉnh.",
		"It is of another province, or forged: the fingerprint in it is not the known one."},
	"evidence.bad.edition": {
		"Danh sách cơ quan và khóa ký trong tệp không có đủ chữ ký của các máy chủ danh bạ tỉnh.",
		"The list of offices and keys in it lacks the signatures of the province's directory servers.",
	},

	"evidence.bad.statement": {"Nội dung không đúng như cơ quan lập tệp đã ký: có chỗ bị thêm, bớt hoặc sửa.",
		"The content is not what the office that made the file has signed: something was added, left out or changed."},
	"evidence.bad.event": {"%s: nội dung bị sửa sau khi ký.", "%s: changed after it was signed."},
	"evidence.bad.key":   {"%s: ký bằng khóa không phải của %s.", "%s: signed with a key that is not one of %s."},
	"evidence.bad.revoked": {
		"%s: khóa của %s đã bị thu hồi trước khi ký.", "%s: the key of %s was revoked before it signed this.",
	},
	"evidence.bad.gap": {
		"Thiếu %s việc ngay trước %s.", "%s act is missing before %s.|%s acts are missing before %s.",
	},
	"evidence.bad.order": {
		"%s: không nối tiếp việc liền trước; có việc bị bỏ, thay hoặc đổi chỗ.",
		"%s: does not follow the act before it: one was left out, replaced or moved.",
	},
	"evidence.bad.rule": {
		"%s: trái trình tự giải quyết, không cơ quan nào ghi được việc này vào lúc đó.",
		"%s: no office could have done this then.",
	},
	"evidence.bad.end": {
		"Thiếu %s việc cuối, sau %s.", "%s act is missing at the end, after %s.|%s acts are missing at the end, after %s.",
	},
	"evidence.bad.chain": {
		"Có phần việc không thuộc hồ sơ này, hoặc đã bị bỏ ra khỏi tệp.",
		"A part is not of this dossier, or was left out of the file.",
	},
	"evidence.bad.log": {
		"%s: nhật ký của cơ quan không có việc này ở chỗ tệp ghi.", "%s: it is not in the office's log where the file says.",
	},
	"evidence.bad.other": {"Có lỗi mà phiên bản này không biết tên.", "A fault that this version has no word for."},

	"evidence.doubt.late_key": {
		"%s: khóa ký của %s đã bị thu hồi lúc %s, mà trước đó tỉnh chưa ghi nhận việc này. " +
			"Người khác có thể đã dùng khóa đó để ký.",
		"%s: the key of %s was revoked on %s, and the province had not seen this before. Somebody else may have signed it.",
	},
	"evidence.doubt.early_key": {"%s: ghi thời điểm trước khi %s có khóa ký này (%s). " +
		"Đồng hồ của cơ quan chạy sai, hoặc thời điểm bị ghi lùi.",
		"%s: dated before %s had this key (%s). Its clock was wrong, or it was dated back."},
	"evidence.doubt.place": {
		"%s: theo quy trình của thủ tục, %s không phải cơ quan thực hiện bước này.",
		"%s: by the procedure, %s is not the office that does this step.",
	},
	"evidence.doubt.ahead": {
		"%s, của %s: tỉnh đã ghi nhận việc này từ %s, trước thời điểm được ghi. Đồng hồ của cơ quan chạy nhanh.",
		"%s, by %s: the province saw it on %s, before its date. The office's clock was ahead.",
	},
	"evidence.doubt.back": {
		"%s, của %s: ghi thời điểm sớm hơn việc liền trước (%s). Một trong hai thời điểm bị sai.",
		"%s, by %s: dated earlier than the act before it (%s). One of the two dates is wrong.",
	},
	"evidence.and_later": {"%[2]s và %[1]s việc sau đó", "%[2]s and %[1]s later act|%[2]s and %[1]s later acts"},
	"evidence.borrowed.province": {
		"%s: khi đó đồng hồ của %s bị sai, nên thời điểm được ghi theo giờ của tỉnh.",
		"%s: the clock of %s was wrong then, so the province's time was used.",
	},
	"evidence.borrowed.officer": {
		"%s: khi đó đồng hồ của %s bị sai, nên thời điểm được ghi theo giờ do %s xác nhận.",
		"%s: the clock of %s was wrong then, so the time that %s had confirmed was used.",
	},
	"evidence.doubt.late_seen": {"%s, của %s: đến %s tỉnh mới ghi nhận. Đường truyền bị gián đoạn nhiều ngày, " +
		"hoặc thời điểm bị ghi lùi.",
		"%s, by %s: the province saw it only on %s. A line was down for days, or it was dated back."},

	"evidence.note.unknown": {"Tệp có phải của tỉnh hay không: chưa có mã xác thực của tỉnh để đối chiếu.",
		"Whether it is the province's: no fingerprint was given to compare."},
	"evidence.note.later": {
		"Những việc diễn ra sau %s, hoặc cơ quan lập tệp khi đó chưa nhận được.",
		"What was done after %s, or had not reached the office that made the file by then.",
	},
	"evidence.note.keys": {
		"Khóa ký của cơ quan có bị thu hồi sau %s hay không.", "Whether an office's key was revoked after %s.",
	},
	"evidence.note.unseen": {
		"Thời điểm chính xác của %s việc mới nhất: tỉnh chưa ghi nhận, chỉ có đồng hồ của cơ quan.",
		"The exact time of the %s newest act: the province had not seen it yet, " +
			"and there is only the office's own clock.|The exact times of the %s newest acts: " +
			"the province had not seen them yet, and there is only the office's own clock.",
	},
	"evidence.note.clock": {
		"Thời điểm chính xác của %s: khi đó đồng hồ của %s chạy chậm.", "The exact time of %s: the clock of %s was slow.",
	},
	"evidence.note.part": {
		"Chi tiết phần việc %s được giao ngày %s.", "The details of what %s was asked to do on %s.",
	},
	"evidence.note.other": {"Điều mà phiên bản này không biết tên.", "Something that this version has no word for."},
}
