package web

import (
	"net/http"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

func TestTheHeadSeesEachDifferenceWithItsRemedy(t *testing.T) {
	t.Parallel()
	const page = "/vi/desk/audit"
	p, head := certifying(t)
	n := p.nodes[commune]
	head.get("/vi/desk").omits("Sổ sách khớp nhau")
	head.get(page).sees("chưa được đối chiếu").fill("/desk/audit").sees("Sổ sách khớp nhau").omits("Lập lại danh sách")
	head.get("/vi/desk").sees("Sổ sách khớp nhau")

	code := dossier.NewCode(commune, n.Today(), 77)
	must(t, n.Store.Update(t.Context(), func(t *store.Tx) error { return t.Tracks().Queue(directory.Track{Code: code}) }))
	head.get(page).fill("/desk/audit").sees(code, "không tìm thấy hồ sơ")
	head.get("/vi/desk/lead").sees("1 điểm sai lệch")
	head.get("/vi/desk").sees("1 điểm sai lệch").omits("Sổ sách khớp nhau")
	head.link("/desk/audit").fill("/rebuild").sees(code, "Nhập lại theo bản giấy").omits("Lập lại danh sách")

	p.setLine(commune, true)
	p.staff("thu", commune)
	clerk := p.Accounts["thu"]
	clerk.Grants = []directory.Grant{{Office: commune, Role: directory.DeskOfficer}}
	p.putAccount(clerk)
	n.officer(t, "thu").get("/vi/desk").omits("điểm sai lệch").get(page).isRefused(http.StatusForbidden)
}
