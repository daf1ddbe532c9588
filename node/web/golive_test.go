package web

import (
	"net/http"
	"testing"

	"motcua/directory"
)

func TestWhatIsLeftBeforeGoingLiveFollowsTheFacts(t *testing.T) {
	t.Parallel()
	const page = "/vi/desk/go-live"
	p, clerk := certifying(t)
	p.setLine(commune, true)
	p.admin("hoa", commune)
	clerk.get(page).isRefused(http.StatusForbidden)
	b := p.nodes[commune].officer(t, "hoa").get("/vi/desk/settings").link("/desk/go-live")
	b.sees("chưa có khóa ký số", "Chưa khôi phục thử", "không cấp trùng số").omits("Chưa ai có vai trò")
	for left := 4; left > 0; left-- {
		if n := b.get(page).countLinks("/certify/books/"); n != left {
			t.Fatalf("registers without a last number = %d, want %d", n, left)
		}
		b.link("/certify/books/").enter("last", "12")
	}
	b.get(page).link("/outgoing/last").enter("kind", "QĐ", "last", "0")
	b.get(page).omits("không cấp trùng số")

	p.admin("binh", district)
	alone := p.Accounts["binh"]
	alone.Grants = []directory.Grant{{Office: district, Role: directory.Admin}}
	p.putAccount(alone)
	p.nodes[district].officer(t, "binh").get(page).sees("Chưa ai có vai trò", "kỹ thuật của tỉnh cấp")
}
