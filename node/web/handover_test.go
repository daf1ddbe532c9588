package web

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

// TestAnOfficeClosesThroughThePages: the desk says so beforehand, the admin hands over when the day has come, the
// successor's desk has the dossier under its old code, and the citizen sees the new office with all that was done
// before.
func TestAnOfficeClosesThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.admin("quan.tri", commune)
	p.staff("xa", commune)
	p.staff("moi", island)
	old, heir := p.nodes[commune], p.nodes[island]
	hai := p.nodes[district].registered(t, "hai.nguyen")
	alias := file(t, hai, "Vĩnh Hòa")
	p.carry()
	old.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept").sees("H32.22327-261125-0001")
	if b := old.officer(t, "xa").get("/vi/desk/hand-over"); b.status != http.StatusNotFound {
		t.Errorf("an office that does not close hands over: %d", b.status)
	}
	p.Closed = successors{commune: {island}}
	admin := old.officer(t, "quan.tri").sees("kết thúc hoạt động sau ngày 30/11/2026", "cần bàn giao: 1")
	admin.link("/hand-over").sees("NQ 1667/NQ-UBTVQH15", "Chỉ bàn giao được sau ngày 30/11/2026")
	p.later(6 * 24 * time.Hour)
	old.officer(t, "xa").link("/hand-over").sees("do quản trị viên của cơ quan thực hiện")
	old.background(t)
	admin = old.officer(t, "quan.tri").link("/hand-over")
	admin.link("/order").sees("không hủy được").fill("/order", "to", "").says("Chọn cơ quan")
	admin.fill("/order", "to", string(island)).sees("Đã bắt đầu bàn giao", "Đang bàn giao")
	for range 1000 {
		if c, _, err := old.Giver.Closure(); err != nil || c.Left == 0 {
			break
		}
		<-time.After(5 * time.Millisecond)
	}
	admin.get("/vi/desk/outbox").sees("Hồ sơ bàn giao", "H32.22327-261125-0001")
	admin.get("/vi/desk/list?view=all").link("/desk/dossiers/").sees("Bàn giao hồ sơ", "Hồ sơ đã bàn giao",
		"Đang chờ gửi")
	for p.carry() > 0 {
	}
	admin.get("/vi/desk/hand-over").sees("Đã bàn giao xong", "đã nhận 1")
	b := heir.officer(t, "moi")
	b.get("/vi/desk/list?view=taken").sees("H32.22327-261125-0001",
		"Nguyễn Văn Hải").link("/desk/dossiers/").sees("Tiếp nhận bàn giao hồ sơ", "theo NQ 1667/NQ-UBTVQH15")
	b.link("/step").fill("/step", "note", "Đã đối chiếu").sees("Đã ghi nhận bước xử lý")
	hai = p.nodes[district].browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai.nguyen", "password", password)
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Tiếp nhận bàn giao hồ sơ", "Trường Sa", "Vĩnh Hòa",
		"Đã đối chiếu")
	if strings.Contains(p.log.String(), "Nguyễn Văn Hải") {
		t.Error("the log names the applicant")
	}
}

// TestANewSubmissionOfAClosedOfficeThroughThePages: nobody has accepted it when the office closes. The former desk
// says where it went, the successor's accepts it, and the citizen's page follows.
func TestANewSubmissionOfAClosedOfficeThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("moi", island)
	old, heir := p.nodes[commune], p.nodes[island]
	hai := p.nodes[district].registered(t, "hai.nguyen")
	alias := file(t, hai, "Vĩnh Hòa")
	p.carry()
	p.Closed = successors{commune: {island}}
	p.later(6 * 24 * time.Hour)
	old.officer(t, "xa").get("/vi/desk/hand-over").sees("mới nộp, chưa tiếp nhận", "mã nộp giữ nguyên")
	must(t, old.Giver.GiveHere(t.Context(), island, []string{alias}))
	old.officer(t, "xa").get("/vi/desk/submissions/" + alias).sees("đã bàn giao cho cơ quan tiếp quản")
	for p.carry() > 0 {
	}
	old.officer(t, "xa").get("/vi/desk/list?view=all").link("/desk/dossiers/").sees(alias,
		"đã bàn giao cho cơ quan tiếp quản")
	hai = p.nodes[district].browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai.nguyen", "password", password)
	hai.get("/vi/dossiers").link("/dossiers/"+alias).sees("Tiếp nhận bàn giao hồ sơ", "Trường Sa")
	heir.officer(t, "moi").get("/vi/desk/submissions/"+alias).fill("/accept").sees("H32.22736-261201-0001",
		"Ghi nhận hồ sơ mới nộp, chưa tiếp nhận")
	for p.carry() > 0 {
	}
	hai.get("/vi/dossiers").link("/dossiers/H32.22736-261201-0001").sees("Trường Sa")
	hai.get("/vi/dossiers/" + alias).sees("H32.22736-261201-0001")
}

// TestAnOldDossierThroughThePages: it had ended when its office closed. The page of the hand-over counts it; the
// successor's desk finds it, says why it is there and gives out its papers; the former desk says where it is.
func TestAnOldDossierThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.admin("quan.tri", commune)
	p.staff("xa", commune)
	p.staff("moi", island)
	old, heir := p.nodes[commune], p.nodes[island]
	hai := p.nodes[district].registered(t, "hai.nguyen")
	alias := file(t, hai, "Vĩnh Hòa")
	p.carry()
	old.officer(t, "xa").get("/vi/desk/submissions/"+alias).link("/refuse").
		fill("/refuse", "reason", "Không thuộc thẩm quyền")
	p.Closed = successors{commune: {island}}
	p.later(6 * 24 * time.Hour)
	old.background(t)
	must(t, old.Giver.OrderHere(t.Context(), island))
	for range 1000 {
		if w, err := old.Store.Waiting(); err != nil || w > 1 { // the portal is told of the refusal too
			break
		}
		<-time.After(5 * time.Millisecond)
	}
	admin := old.officer(t, "quan.tri")
	admin.get("/vi/desk/hand-over").sees("chưa có biên nhận bàn giao 1", "chưa tắt máy chủ")
	admin.get("/vi/desk/outbox").sees("bàn giao để lưu giữ", alias)
	for p.carry() > 0 {
	}
	admin.get("/vi/desk/hand-over").sees("Đã bàn giao xong")
	b := heir.officer(t, "moi").get("/vi/desk/list?view=taken").sees(alias, "Nguyễn Văn Hải").link("/desk/dossiers/")
	b.sees("Hồ sơ đã kết thúc tại", "Vĩnh Hòa", "Không thuộc thẩm quyền", "to khai.pdf").link("/files/")
	hai = p.nodes[district].browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai.nguyen", "password", password)
	hai.get("/vi/dossiers").link("/dossiers/"+alias).sees("Trường Sa", "Không thuộc thẩm quyền")
}
