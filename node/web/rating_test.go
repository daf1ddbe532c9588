package web

import (
	"net/http"
	"testing"
	"time"

	"motcua/directory"
)

// TestAnApplicantIsHeard: at another office's portal, from the page of the dossier. Whoever leads
// the office in charge reads it.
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
	rate := "/vi/dossiers/" + alias + "/rate"
	hai.get(rate).fill("/rate", "grade", "1").says("chưa kết thúc")
	xa.get("/vi/desk/submissions/"+alias).link("/refuse").fill("/refuse", "reason", "Không thuộc thẩm quyền")
	p.carry()

	neighbour := p.nodes[island].browser(t)
	neighbour.get("/vi/track").fill("/track", "code", alias, "last", slipPhone[6:]).sees(alias).omits("/rate")
	neighbour.get("/vi/rate?code=" + alias).isAt("/vi/track").sees("hãy mở hồ sơ")

	hai.get("/vi/dossiers").link("/dossiers/").link("/rate").sees("Ông/bà có hài lòng không?")
	hai.fill("/rate").says("Chọn một mức hài lòng")
	hai.fill("/rate", "grade", "3", "late", "true", "words", "Phải chờ lâu").sees("Đã gửi đánh giá")
	lead := p.nodes[commune].officer(t, "ct")
	lead.get("/vi/desk/menu").link("/desk/opinions").sees("Người dân đánh giá", "Không hài lòng 1 (100 %)",
		"Trả kết quả chậm", "Phải chờ lâu")
	xa.get("/vi/desk/opinions").stuck(http.StatusForbidden)

	p.setLine(island, false)
	hai.get("/vi/rate?code=" + alias).isAt(rate)
	hai.fill("/rate", "grade", "3", "words", "Xin xem lại").says("Chưa gửi được đánh giá", "Xin xem lại")
	p.setLine(island, true)
	p.later(time.Minute)

	hai.get(rate).fill("/rate", "grade", "1", "words", "Nghĩ lại thì tốt").sees("Đã gửi đánh giá")
	lead.get("/vi/desk/opinions").sees("Không hài lòng 1 (100 %)", "Phải chờ lâu", "Nghĩ lại thì tốt", "không tính")
}
