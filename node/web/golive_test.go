package web

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/directory"
)

const numbersPage = "/vi/desk/numbers"

func TestEachLastNumberIsSettledOnItsOwn(t *testing.T) {
	t.Parallel()
	const copies = "last-2026-copies"
	_, b := certifying(t)
	stale := b.get(numbersPage).form("/numbers")
	b.enter().says("ít nhất một sổ")

	b.enter(copies, "1.240", "volume-2026-copies", "3", "last-QĐ", "570", "last-TB", "12/TB")
	b.says("Thông báo: Nhập một số", "Đã lưu 2 dòng", "1241, quyển 3", "571/QĐ-UBND")
	b.holds("last-TB", "12/TB", "last-QĐ", "")

	lower := b.form("/numbers")
	for range 2 { // sent twice
		b.send(lower, "", nil, copies, "124", "last-QĐ", "57", "last-TB", "")
		b.sees("125, quyển 3", "58/QĐ-UBND").omits("/TB-UBND")
	}

	b.send(stale, "", nil, copies, "0", "last-QĐ", "0", "last-TB", "7")
	b.says("Quyết định: Sổ đã thay đổi", "125, quyển 3", "58/QĐ-UBND", "08/TB-UBND")
	b.get(numbersPage).enter("year", "2025", "last-QĐ", "900").says("Đã sang năm 2026", "58/QĐ-UBND")

	b.post("/vi/desk/outgoing/last", "kind", "QĐ", "last", "40").isAt("/vi/desk/outgoing").sees("41/QĐ-UBND")
}

func TestWhatIsLeftBeforeGoingLiveFollowsTheFacts(t *testing.T) {
	t.Parallel()
	const page = "/vi/desk/go-live"
	p, clerk := certifying(t)
	p.setLine(commune, true)
	p.admin("hoa", commune)
	clerk.get(page).isRefused(http.StatusForbidden)
	b := p.nodes[commune].officer(t, "hoa").get("/vi/desk/settings").link("/desk/go-live")
	b.sees("chưa có khóa ký số", "Chưa khôi phục thử", "không cấp trùng số").omits("Chưa ai có vai trò")
	b.link("/desk/numbers").enter("last-QĐ", "0").sees("Đã lưu số cuối", "01/QĐ-UBND")
	b.get(page).sees("không cấp trùng số", "Thông báo;", "Giấy xác nhận;").omits("Quyết định;").omits("Tờ trình")

	const noAccount = "Chưa có tài khoản ngân hàng"
	if left, _, _ := strings.Cut(b.text(), "Không bắt buộc"); !strings.Contains(left, noAccount) {
		t.Errorf("the bank account is not left to do: %s", left)
	}
	b.link("/fee-account").fill("/fee-account", "bank", "970436", "number", "0123456789", "holder", "UBND")
	b.get(page).omits(noAccount)

	var zeros []string
	for name := range b.get(numbersPage).last().values {
		if strings.HasPrefix(name, "last-") && name != "last-TTr" {
			zeros = append(zeros, name, "0")
		}
	}
	b.enter(zeros...).get(page).omits("không cấp trùng số").sees("khoản thường gặp chưa có mức thu")

	common, _, _ := strings.Cut(b.link("/desk/rates").body, "</table>")
	fees := []string{"basis", "Nghị quyết thử nghiệm"}
	for name := range b.last().values {
		if strings.HasPrefix(name, "amount-") && strings.Contains(common, name) {
			fees = append(fees, name, "5.000")
		}
	}
	_, optional, _ := strings.Cut(b.enter(fees...).get(page).text(), "Không bắt buộc")
	for _, want := range []string{"Số khoản chưa có mức thu", "ký tay"} {
		if !strings.Contains(optional, want) {
			t.Errorf("%q is not optional: %s", want, b.text())
		}
	}

	b.omits("mới là tạm tính")
	p.later(2 * 366 * 24 * time.Hour)
	p.nodes[commune].officer(t, "hoa").get(page).sees("mới là tạm tính")

	p.admin("binh", district)
	alone := p.Accounts["binh"]
	alone.Grants = []directory.Grant{{Office: district, Role: directory.Admin}}
	p.putAccount(alone)
	p.nodes[district].officer(t, "binh").get(page).sees("Chưa ai có vai trò", "kỹ thuật của tỉnh cấp")
}
