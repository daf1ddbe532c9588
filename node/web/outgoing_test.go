package web

import (
	"net/http"
	"testing"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
	"motcua/node/web/pages/consultation"
	"motcua/node/web/pages/result"
)

const (
	bookPage  = "/vi" + result.OutgoingPath
	queuePage = "/vi" + result.SigningPath
	issuePage = "/vi" + result.IssuePath
)

func TestARecordsClerkIssuesFromTheList(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("vanthu", district)
	a := p.Accounts["vanthu"]
	a.Grants = []directory.Grant{{Office: district, Role: directory.DeskOfficer}}
	p.putAccount(a)
	_, b, paths := p.atDistrict(t, 2)
	p.nodes[district].Accounts.RefreshStaff(t.Context())
	clerk := p.nodes[district].officer(t, "vanthu")
	clerk.get(issuePage).isRefused(http.StatusForbidden)
	clerk.get(bookPage + "/settings").isRefused(http.StatusForbidden)
	b.get(bookPage).link("/settings").fill("/settings", "sign", "UB/ND", "clerk-vanthu", "true").says("tối đa 16")
	b.fill("/settings", "sign", "UBND").sees("Văn thư: Cán bộ vanthu")
	for _, at := range paths {
		b.get(at+"/draft").proposes("", nil).link("/review").fill(queuePage, "pin", trustmock.PIN).sees("Đã chuyển văn thư")
	}
	b.omits("Đã ký 1").get(paths[0]).sees("Chờ văn thư ban hành").get(paths[0] + "/draft").sees("không sửa được")
	p.staff("pho", district)
	p.nodes[district].officer(t, "pho").get(paths[0]+"/decide").
		fill("/decide", "outcome", "rejected", "reason", "Không đủ", "pin", trustmock.PIN).says("không sửa được")
	clerk.get("/vi/desk").sees("Chờ cấp số").link(result.IssuePath).sees("2 văn bản chờ").link(result.IssuePath + "/")
	clerk.filterCounts(result.IssuePath, "2")
	clerk.fill("/back", "reason", "Sai thể thức").sees("Đã trả lại hồ sơ vừa xem", "1 văn bản chờ")
	clerk.link("?all").fill(result.IssuePath).sees("Đã ban hành 1 văn bản", "01/QĐ-UBND").link("/desk/dossiers/")
	signed := clerk.sees("Chữ ký số hợp lệ").link("/proof").body
	file := unzipped(t, signed)["ket-qua/01 Quyết định 01-QĐ-UBND.pdf"]
	printtest.Save(t, "by-clerk.pdf", []byte(file))
	check(t, p.nodes[island].browser(t), file, "", nil).sees("Chữ ký số hợp lệ")
}

func TestWithoutAKeyNothingIsCalledSigned(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 1)
	p.nodes[district].Signing.Connect(nil)
	b.get(paths[0]+"/draft").proposes("", nil, "outcome", "rejected", "reason", "Chưa đủ điều kiện").link("/review")
	b.fill(queuePage).sees("không có chữ ký số", "01/TB-UBND").omits("Đã ký")
}

func TestAnAnswerAfterTheDueDateIsConfirmedFirst(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b := receivedAt(t, p, commune, "2.000986")
	at := b.path
	b.link("/consult").fill("/consult", "note", "Xin ý kiến", "office-1", string(district), "until-1", "01/03/2027")
	b.says("Hạn trả lời 01/03/2027 muộn hơn hạn giải quyết hồ sơ (", "/2026", "Hẹn lại ngày trả trước")
	b.fill("/consult", consultation.LateControl, "true").sees("Đã gửi lấy ý kiến", "01/03/2027")
	b.get(at+"/refer").fill("/refer", "note", "Xác minh", "body", "Công an xã", "until", "02/03/2027").says("02/03/2027")
	letter := b.form("/refer")
	b.link("/extend").fill("/extend", "until", "02/03/2027", "reason", "Chờ xác minh")
	b.send(letter, "", nil).sees("Công an xã")
}

func TestAMinistrysResultTakesNoNumberButItsRefusalDoes(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b := receivedAt(t, p, commune, "2.000986")
	at := b.path
	b.get(at+"/draft").proposes("khai sinh.pdf", registersPDF(t),
		"outcome", "approved", "title", "Giấy khai sinh", "number", "12/2026")
	b.get(at + "/review").fill(queuePage).sees("12/2026").get(bookPage + "?kind=CV").sees("Chưa có văn bản")
	b = receivedAt(t, p, commune, "2.000986")
	b.get(b.path+"/draft").proposes("", nil, "outcome", "rejected", "reason", "Trẻ đã được đăng ký khai sinh")
	b.link("/review").sees("THÔNG BÁO", "Trẻ đã được đăng ký").fill(queuePage).sees("01/TB-UBND")
}

func registersPDF(t *testing.T) []byte {
	file, err := layout.PDF(layout.Sheet{Title: "Trần Thị Sáu 12/2026"}, layout.A4)
	must(t, err)
	return file
}
