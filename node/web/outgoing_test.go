package web

import (
	"net/http"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/printout"
	"motcua/node/printout/printtest"
	"motcua/node/signer/trial"
)

const (
	bookPage  = "/vi" + outgoingPath
	queuePage = "/vi" + signingPath
	issuePage = "/vi" + issuePath
)

func TestTheRegisterGoesOnFromPaperAndIsPrinted(t *testing.T) {
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 2)
	b.get(paths[0]+"/draft").sees("01/QĐ-UBND").proposes("", nil).sees("Đã trình ký")
	b.get(queuePage).sees("…/QĐ-UBND", "sẽ mang số 01/QĐ-UBND").get(bookPage).link("/last")
	b.fill("/last", "last", "124/QĐ").says("Nhập một số").fill("/last", "last", "124").sees("125/QĐ-UBND", "sổ giấy")
	b.get(queuePage+"?all").omits("sẽ mang số").fill(queuePage, "pin", trial.PIN).sees("Đã ký 1", "125/QĐ-UBND")
	b.get(paths[1]+"/draft").proposes("", nil, "number", "125/QĐ-UBND").says("Số 125/QĐ-UBND đã cấp ngày")
	b.proposes("", nil, "number", "100/QĐ-UBND").says("đã dùng trong sổ giấy")
	doesAct(b.get(paths[0]), "/recall", "reason", "Cấp nhầm")
	b.get(bookPage).sees("125/QĐ-UBND", "Nguyễn Văn Hải", "Đã thu hồi", "126/QĐ-UBND")
	b.link("/pdf").printed("SỔ ĐĂNG KÝ VĂN BẢN ĐI", "125/QĐ-UBND", "Ký nhận")
	exports(t, b.get(bookPage), "125/QĐ-UBND")
	b.get(bookPage+"?month=1").sees("Chưa có văn bản").get(bookPage+"/last?kind=QĐ").fill("/last", "last", "3").
		says("Sổ đã cấp số lớn hơn")
}

func TestARecordsClerkIssuesFromTheList(t *testing.T) {
	p := newProvince(t)
	p.staff("vanthu", district)
	a := p.accounts["vanthu"]
	a.Grants = []directory.Grant{{Office: district, Role: directory.DeskOfficer}}
	p.accounts["vanthu"] = a
	_, b, paths := p.atDistrict(t, 2)
	p.nodes[district].Accounts.RefreshStaff(t.Context())
	clerk := p.nodes[district].officer(t, "vanthu")
	clerk.get(issuePage).isRefused(http.StatusForbidden)
	clerk.get(bookPage + "/settings").isRefused(http.StatusForbidden)
	b.get(bookPage).link("/settings").fill("/settings", "sign", "UB/ND", "clerk-vanthu", "true").says("tối đa 16")
	b.fill("/settings", "sign", "UBND").sees("Văn thư: Cán bộ vanthu")
	for _, at := range paths {
		b.get(at+"/draft").proposes("", nil).link("/review").fill(queuePage, "pin", trial.PIN).sees("Đã chuyển văn thư")
	}
	b.omits("Đã ký 1").get(paths[0]).sees("Chờ văn thư ban hành").get(paths[0] + "/draft").sees("không sửa được")
	clerk.get("/vi/desk").sees("Chờ cấp số").link(issuePath).sees("2 văn bản chờ").link(issuePath + "/")
	clerk.fill("/back", "reason", "Sai thể thức").sees("Đã trả lại", "1 văn bản chờ")
	clerk.link("?all").fill(issuePath).sees("Đã ban hành 1 văn bản", "01/QĐ-UBND").link("/desk/dossiers/")
	signed := clerk.sees("Chữ ký số hợp lệ").link("/proof").body
	file := unzipped(t, signed)["ket-qua/01 Quyết định 01-QĐ-UBND.pdf"]
	printtest.Save(t, "by-clerk.pdf", []byte(file))
	check(t, p.nodes[island].browser(t), file, "", nil).sees("Chữ ký số hợp lệ")
}

func TestARefusalReachesItsApplicantSigned(t *testing.T) {
	p := newProvince(t)
	hai, b, paths := p.atDistrict(t, 3)
	reject := []string{"outcome", "rejected", "reason", "Đã nhận hỗ trợ ở nơi khác"}
	b.get(paths[0]+"/draft").proposes("", nil, reject...).get(paths[0] + "/draft").omits("Chưa trình ký được")
	b.get(paths[0]).link("/review").sees("THÔNG BÁO", "khiếu nại")
	b.fill(queuePage, "pin", trial.PIN).sees("Đã ký 1", "01/TB-UBND")
	doesAct(b.get(paths[0]), "/report")
	p.carry()
	hai.get("/vi/dossiers/H32.22327-261125-0001").sees("01-TB-UBND")
	if strings.Contains(hai.body, "/sheets/reject") {
		t.Error("an unsigned letter stands beside the notice")
	}
	file := unzipped(t, hai.link("/proof").body)["ket-qua/01 Thông báo không chấp thuận 01-TB-UBND.pdf"]
	printtest.Save(t, "notice.pdf", []byte(file))
	check(t, p.nodes[island].browser(t), file, "", nil).sees("Chữ ký số hợp lệ")

	form := b.get(paths[1] + "/decide").form("/decide")
	preview := form
	preview.action += "?preview"
	b.attach(preview, "", nil, reject...).printed("THÔNG BÁO", "Đã nhận hỗ trợ")
	b.attach(form, "", nil, append(reject, "pin", "sai")...).says("Mã PIN không đúng")
	b.attach(b.form("/decide"), "", nil, "pin", trial.PIN).sees("02-TB-UBND", "Chữ ký số hợp lệ")
	b.attach(b.get(paths[2]+"/decide").form("/decide"), "", nil, reject...).sees("chưa có chữ ký").omits("TB-UBND")
}

func TestWithoutAKeyNothingIsCalledSigned(t *testing.T) {
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 1)
	p.nodes[district].Signing.Connect(nil)
	b.get(paths[0]+"/draft").proposes("", nil, "outcome", "rejected", "reason", "Chưa đủ điều kiện").link("/review")
	b.fill(queuePage).sees("không có chữ ký số", "01/TB-UBND").omits("Đã ký")
}

func TestAnAnswerAfterTheDueDateIsConfirmedFirst(t *testing.T) {
	p := newProvince(t)
	b := receivedAt(t, p, commune, "2.000986")
	at := b.path
	b.link("/consult").fill("/consult", "note", "Xin ý kiến", "office-1", string(district), "until-1", "01/03/2027")
	b.says("Hạn trả lời 01/03/2027 muộn hơn hạn giải quyết hồ sơ (", "/2026", "Gia hạn hồ sơ trước")
	b.fill("/consult", lateControl, "true").sees("Đã gửi lấy ý kiến", "01/03/2027")
	b.get(at+"/refer").fill("/refer", "note", "Xác minh", "body", "Công an xã", "until", "02/03/2027").says("02/03/2027")
	letter := b.form("/refer")
	b.link("/extend").fill("/extend", "until", "02/03/2027", "reason", "Chờ xác minh")
	b.send(letter, "", nil).sees("Công an xã")
}

func TestAMinistrysResultTakesNoNumberButItsRefusalDoes(t *testing.T) {
	p := newProvince(t)
	b := receivedAt(t, p, commune, "2.000986")
	at := b.path
	b.get(at+"/draft").proposes("khai sinh.pdf", registersPDF(t), "title", "Giấy khai sinh", "number", "12/2026")
	b.get(at + "/review").fill(queuePage).sees("12/2026").get(bookPage + "?kind=CV").sees("Chưa có văn bản")
	b = receivedAt(t, p, commune, "2.000986")
	b.get(b.path+"/draft").proposes("", nil, "outcome", "rejected", "reason", "Trẻ đã được đăng ký khai sinh")
	b.link("/review").sees("THÔNG BÁO", "Trẻ đã được đăng ký").fill(queuePage).sees("01/TB-UBND")
}

func registersPDF(t *testing.T) []byte {
	file, err := printout.PDF(printout.Sheet{Title: "Trần Thị Sáu 12/2026"}, printout.A4)
	must(t, err)
	return file
}
