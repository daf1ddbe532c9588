package web

import (
	"net/http"
	"testing"

	"motcua/directory"
	"motcua/directory/health"
)

func (n *node) Findings() ([]health.Finding, bool) { return n.findings, n.findings != nil }

func TestAdminAndHeadSeeTheServersTroubles(t *testing.T) {
	t.Parallel()
	const page = "/vi/desk/server"
	p, head := certifying(t)
	n := p.nodes[commune]
	head.get(page).sees("chưa tự kiểm tra")

	n.findings = []health.Finding{
		{Grade: health.Fine, Name: directory.Text{VI: "một máy"}, Words: directory.Text{VI: "Hoa đã chấp nhận"}},
	}
	head.get("/vi/desk").omits("Một máy")
	head.get(page).sees("Không có sự cố", "Hoa đã chấp nhận")

	n.findings = append(n.findings, health.Finding{
		Grade: health.Wrong, Name: directory.Text{VI: "sao lưu", EN: "backup"},
		Words: directory.Text{VI: "cách đây 9 ngày"}, Do: directory.Text{VI: "cắm lại ổ đĩa"},
	})
	head.get("/vi/desk").sees("Máy chủ có sự cố: Sao lưu").link("/desk/server").sees("9 ngày", "cắm lại ổ đĩa")
	head.get("/vi/desk").sees("Sao lưu. Cách đây 9 ngày")

	p.setLine(commune, true)
	p.admin("hoa", commune)
	n.findings = append(n.findings, health.Finding{Grade: health.Doubt, Name: directory.Text{EN: "clock"}})
	n.officer(t, "hoa").get("/en/desk").sees("The server has errors: Backup", "The server has warnings: Clock")
	head.get("/en/desk").sees("The server has errors").omits("The server has warnings")

	p.staff("thu", commune)
	clerk := p.Accounts["thu"]
	clerk.Grants = []directory.Grant{{Office: commune, Role: directory.DeskOfficer}}
	p.putAccount(clerk)
	b := n.officer(t, "thu")
	b.get("/vi/desk").omits("Máy chủ có sự cố")
	b.get(page).isRefused(http.StatusForbidden)
}
