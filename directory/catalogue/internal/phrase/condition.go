package phrase

import (
	"strings"

	"motcua/directory/lazy"
)

// These match the names of documents in small letters. Accents stay: they tell "nếu" (if) from "nêu" (named).
var (
	// noCondition are words that look like a condition and spare nobody: a channel, a language, an object, a substitute,
	// or what is attached to the tax returns. Its group stays.
	noCondition = lazy.Regexp(`\(nếu [^()]*hình thức trực[^()]*\)|quyền đối với|` +
		`(?:nếu bằng tiếng|trường hợp nộp (?:hồ sơ )?trực|\(đối với tổ chức\) hoặc)(?s:.*)|` +
		`đối với (?:phần|thửa|diện tích|khu đất|quyền|tài sản)|` +
		`^((?:hồ sơ kê khai|tờ khai (?:lệ phí|thuế))[^;]*);(?s:.*)|` +
		`[.;,(]\s*(?:trong )?(?:trường hợp|nếu) không có (?s:.*)|trường hợp[^.]*không phải nộp bản giấy`)
	// conditionFirst matches a name whose first item has a condition, or is for some applicants by its nature, as
	// each of the kinds of land certificates is.
	conditionFirst = lazy.Regexp(`^(?:[^;.]|\.\S|(?:^.?|\d)\.)*(?:trường h[ợơ]p|nếu |đối với|khi có |` +
		`\((?:khi|trừ|tổ chức|người|điểm|thửa) )|^\W*các (?:văn bản|giấy tờ).{0,10} khác|` +
		`^(?:công dân|người) [^;.]* phải nộp|^giấy chứng nhận quyền [^;]* được cấp theo [^;]* qua các thời kỳ|` +
		`^[^,;]{0,45}(?:(?:ủy|uỷ) quyền|việc đại diện|miễn,? giảm)`)
	// conditionLater matches a condition on a later item, or a sentence that spares some applicants.
	conditionLater = lazy.Regexp(`;[^.]*(?:(?:đối với|trong) trường hợp)|không (?:phải|cần) nộp`)
	// conditionUnclear matches a condition that may hold for a part of the row, as on an application,
	// and rows of several documents.
	conditionUnclear = lazy.Regexp(`^[^:]*(?:[.;]\s+- |\n\s*-)|^[^;]*\(nếu có\),? (?:để|và|hoặc|kèm) |` +
		`^(?:đơn|tờ khai) [^;.]*(?:trường hợp|đối với) |` +
		`^[^;]*(?:đấu giá.* không thành|đóng quân|đấu giá thuê rừng)[^()]{0,90}$`)
)

// readCondition makes a paper optional if its name has a condition, wherever that stands.
func (p *Paper) readCondition() {
	name := noCondition().ReplaceAllString(strings.ToLower(p.Name.VI), "$1")
	first, later := conditionFirst().MatchString(name), conditionLater().MatchString(name)
	p.Optional = p.Optional || first || later
	p.Unclear = later && !first || conditionUnclear().MatchString(name)
}
