package text

// arrival has the words of dossiers that a counter receives for another office, or finishes by itself.
var arrival = map[string]phrase{
	"act.arrived": {"Cơ quan giải quyết đã nhận hồ sơ, hẹn trả", "The office in charge has the dossier; due"},
	"act.served":  {"Giải quyết và trả ngay tại quầy", "Done and handed back at the counter"},
	"act.serve":   {"Trả ngay tại quầy", "Hand back at the counter"},
	"act.serve_text": {
		"Dùng khi kết quả đã được ký trên giấy và trao cho người dân. Có thể ghi số chứng thực và người ký.",
		"For a result that is signed on paper and handed to the person. You may note its number and who signed.",
	},
	"act.serve_do": {"Đã trả kết quả", "It is handed back"},
	"notice.serve": {"Đã trả kết quả tại quầy.", "The result was handed back at the counter."},

	"told.arrived":    {"đã đến cơ quan giải quyết", "has reached the office in charge"},
	"told.arrived.by": {"hẹn trả kết quả ngày %s", "due on %s"},
	"told.arrived.means": {
		"Cơ quan giải quyết đã nhận được hồ sơ của ông/bà. Thời hạn giải quyết tính từ lúc này.",
		"The office in charge has your dossier. The time limit counts from this moment.",
	},
	"told.arrived.do": {
		"Đến ngày hẹn, ông/bà nhận kết quả tại nơi đã nộp hồ sơ, hoặc theo cách đã đăng ký.",
		"On the due date, collect the result where you handed the dossier in, or in the way that you chose.",
	},

	"due.from_arrival": {"%s, tính từ khi %s nhận được hồ sơ", "%s, from its arrival at %s"},
	"due.arrived": {
		"Thời hạn tính từ khi cơ quan giải quyết nhận được hồ sơ.",
		"The time counts from the dossier's arrival at the office in charge.",
	},
}
