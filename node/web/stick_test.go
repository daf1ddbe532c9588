package web

import (
	"strings"
	"testing"
)

// TestAStickAtTheDesk: an officer takes in what another office has saved onto a stick, and is told what is wrong with
// a file that is not for here.
func TestAStickAtTheDesk(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	xa, _ := accepted(t, p)
	saved := []byte(xa.get("/vi/desk/outbox/stick").body)
	upload := func(name string, file []byte) *browser {
		xa.get("/vi/desk/outbox").sees("Nhận từ USB")
		return xa.attach(xa.form("/outbox/stick"), name, file)
	}
	upload("motcua.bundle", saved).sees("Đã nhận dữ liệu cơ quan khác gửi qua USB")
	upload("motcua.bundle", saved).sees("Không có gì mới")
	upload("thu.docx", []byte("PK")).says("Đây không phải tệp do cơ quan khác lưu ra USB")
	upload("motcua.bundle", []byte("for others")).says("Giao USB cho đúng nơi nhận")
	upload("", nil).says("Chọn một tệp")

	hai := p.nodes[commune].registered(t, "hai")
	if hai.get("/vi/desk/outbox"); strings.Contains(hai.text(), "Nhận từ USB") {
		t.Error("a citizen is offered to take in a stick")
	}
}
