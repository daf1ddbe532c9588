package web

import (
	"net/http"
	"testing"
	"time"

	"motcua/directory"
)

// TestAnApplicantIsHeard: at another office's portal, with no account, from the page that shows where the dossier is;
// whoever leads the office in charge reads it.
func TestAnApplicantIsHeard(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("ct", commune)
	desk := p.Accounts["xa"]
	desk.Grants = []directory.Grant{{Office: commune, Role: directory.DeskOfficer}}
	p.putAccount(desk)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	alias := fileCopies(t, hai)
	p.carry()
	xa := p.nodes[commune].officer(t, "xa")
	last := p.Accounts["hai.nguyen"].Phone
	last = last[len(last)-4:]
	who := p.nodes[island].browser(t)
	who.get("/vi/rate?code="+alias).fill("/rate", "last", last, "grade", "1").says("chưa kết thúc")
	xa.get("/vi/desk/submissions/"+alias).link("/refuse").
		fill("/refuse", "reason", "Không thuộc thẩm quyền")
	p.carry()
	who.get("/vi/track").fill("/track", "code", alias, "last", last).fill("/rate", "begin",
		"1").sees("Ông/bà có hài lòng không?")
	who.fill("/rate").says("Chọn một mức hài lòng")
	who.fill("/rate", "last", "0000", "grade", "3").says("Không có hồ sơ nào khớp")
	who.fill("/rate", "last", last, "grade", "3", "late", "true", "words", "Phải chờ lâu").sees("Đã gửi đánh giá")
	hai.get("/vi/dossiers").link("/dossiers/").link("/rate?code=").sees("Gửi đánh giá")
	lead := p.nodes[commune].officer(t, "ct")
	lead.get("/vi/desk/menu").link("/desk/opinions").sees("Người dân đánh giá", "Không hài lòng 1 (100 %)",
		"Trả kết quả chậm", "Phải chờ lâu")
	xa.get("/vi/desk/opinions").stuck(http.StatusForbidden)
	p.setLine(island, false)
	who.get("/vi/rate?code="+alias).fill("/rate", "last", last, "grade", "3", "words",
		"Xin xem lại").says("Chưa gửi được đánh giá", "Xin xem lại")
	p.setLine(island, true)
	p.later(5 * 24 * time.Hour)
	who.get("/vi/rate?code="+alias).fill("/rate", "last", last, "grade", "1")
	p.later(5 * 24 * time.Hour)
	p.nodes[commune].officer(t, "ct").get("/vi/desk/opinions").sees("Trước khi sửa: Không hài lòng")
}
