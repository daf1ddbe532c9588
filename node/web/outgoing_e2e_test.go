//go:build e2e

package web

import (
	"strings"
	"testing"

	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
)

func TestTheRegisterGoesOnFromPaperAndIsPrinted(t *testing.T) {
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 2)
	b.get(paths[0]+"/draft").sees("01/QĐ-UBND").proposes("", nil).sees("Đã trình ký")
	b.get(queuePage).sees("…/QĐ-UBND", "sẽ mang số 01/QĐ-UBND").get(bookPage).link("/last")
	b.fill("/last", "last-QĐ", "124/QĐ").says("Nhập một số").fill("/last", "last-QĐ", "124")
	b.get(bookPage).sees("125/QĐ-UBND", "sổ giấy")
	b.get(queuePage+"?all").omits("sẽ mang số").fill(queuePage, "pin", trustmock.PIN).sees("Đã ký 1", "125/QĐ-UBND")
	b.get(paths[1]+"/draft").proposes("", nil, "number", "125/QĐ-UBND").says("Số 125/QĐ-UBND đã cấp ngày")
	b.proposes("", nil, "number", "100/QĐ-UBND").says("đã dùng trong sổ giấy")
	doesAct(b.get(paths[0]), "/recall", "reason", "Cấp nhầm")
	b.get(bookPage).sees("125/QĐ-UBND", "Nguyễn Văn Hải", "Đã thu hồi", "126/QĐ-UBND")
	b.link("/pdf").printed("SỔ ĐĂNG KÝ VĂN BẢN ĐI", "125/QĐ-UBND", "Ký nhận")
	exports(t, b.get(bookPage), "125/QĐ-UBND")
	b.get(bookPage+"?month=1").sees("Chưa có văn bản").get(bookPage+"/last?kind=QĐ").fill("/last", "last-QĐ", "3").
		says("Sổ đã cấp số lớn hơn")
}

func TestARefusalReachesItsApplicantSigned(t *testing.T) {
	p := newProvince(t)
	hai, b, paths := p.atDistrict(t, 3)
	reject := []string{"outcome", "rejected", "reason", "Đã nhận hỗ trợ ở nơi khác"}
	b.get(paths[0]+"/draft").proposes("", nil, reject...).get(paths[0] + "/draft").omits("Chưa trình ký được")
	b.get(paths[0]).link("/review").sees("THÔNG BÁO", "khiếu nại")
	b.fill(queuePage, "pin", trustmock.PIN).sees("Đã ký 1", "01/TB-UBND")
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
	b.attach(b.form("/decide"), "", nil, "pin", trustmock.PIN).sees("02-TB-UBND", "Chữ ký số hợp lệ")

	b.attach(b.get(paths[2]+"/decide").form("/decide"), "", nil, reject...).says("Nhập mã PIN ký số")
}
