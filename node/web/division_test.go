package web

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/oversight/escalation/urge"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/trustmock"
	"motcua/replication"
)

// division is the district with one dossier, whose field has a head of division.
type division struct {
	*province
	citizen, director, head, officer *browser
	at, work                         string // the dossier's page, and its assignment
}

func newDivision(t *testing.T) division {
	p := newProvince(t)
	for _, login := range []string{"truong", "vien"} {
		p.staff(login, district)
		a := p.Accounts[login]
		a.Grants = slices.DeleteFunc(a.Grants, func(g directory.Grant) bool { return g.Role != directory.Specialist })
		p.putAccount(a)
	}
	citizen, director, paths := p.atDistrict(t, 1)
	n := p.nodes[district]
	d := division{
		province: p, citizen: citizen, director: director, head: n.officer(t, "truong"), officer: n.officer(t, "vien"),
		at: paths[0], work: strings.Replace(paths[0], "dossiers", "work", 1) + "/assign",
	}

	procedure, _ := n.Catalogue.Current(funeral, n.Today())
	d.officer.post("/vi/desk/heads", "officer", "id-vien", "field", procedure.Field)
	d.officer.get("/vi/desk").sees().omits("Chờ tôi phân công")
	director.get("/vi/desk/heads").fill("/heads", "officer", "id-truong", "field", procedure.Field).sees("Đã lưu")
	return d
}

func (b *browser) urges(words, until string) *browser {
	b.t.Helper()
	return b.fill(b.path, "text", words, "until", until)
}

const notReviewed = "Trưởng phòng chưa xem xét"

func TestAHeadOfDivisionAssignsAndReviews(t *testing.T) {
	t.Parallel()
	d := newDivision(t)
	d.officer.get("/vi/desk").omits(firstCode).get("/vi/desk/lead").omits("Cần bạn xử lý")
	d.head.get("/vi/desk/lead").sees("Cần bạn xử lý")
	d.head.get("/vi/desk").sees("Chờ tôi phân công").link("&field=").sees(firstCode)
	d.head.get(d.work).fill("/assign", "to", "id-huyen").get(d.work).fill("/assign", "to", "id-vien").sees()
	d.officer.get("/vi/desk").sees(firstCode).get(d.at+"/draft").proposes("", nil, "number", "7/QĐ-UBND")

	d.director.get("/vi/desk").omits("Chờ tôi ký").get("/vi/desk/signing?all").lacks(`name="pick"`)
	d.director.get(d.at + "/decide").sees(notReviewed)
	d.head.get("/vi/desk").sees("Chờ tôi xem xét: 1", firstCode, "Chờ xem xét").link("?review").link("/review")
	stale := d.head.form("/tick")
	d.head.fill("/back", "reason", "Sai nội bộ").sees("Đã trả lại")
	d.officer.get(d.at+"/draft").sees("Sai nội bộ").proposes("", nil)
	d.head.send(stale, "", nil).says("đã thay đổi").fill("/tick").get("/vi/desk").omits("Chờ tôi xem xét")
	d.director.get("/vi/desk").sees("Chờ tôi ký").get(d.at + "/review").sees("Cán bộ truong").omits(notReviewed)
	d.director.get(d.at + "/decide").sees("đã xem xét đề xuất phê duyệt")

	d.officer.get(d.at+"/draft").proposes("", nil, "number", "8/QĐ-UBND")
	d.director.get(d.at + "/review").sees(notReviewed)
	d.head.get(d.at+"/draft").proposes("", nil)
	d.director.get(d.at+"/review").sees("Cán bộ truong tự xem xét").fill("/signing", "pin", trustmock.PIN).sees("Đã ký 1")
	d.carry()
	d.citizen.get("/vi/dossiers/" + firstCode).sees().omits("nội bộ")
}

func TestAHeadsNumbersLeadToTheDivisionsDossiers(t *testing.T) {
	t.Parallel()
	x := newInvestment(t)
	code := x.nodes[appraising].roots()[0].Code
	head, _ := x.division(appraising, "2.001481") // of another field

	head.get("/vi/desk/list?view=progress&scope=all").sees(code)
	head.get("/vi/desk/lead").link("view=progress&scope=all&").sees("Hồ sơ của phòng").omits(code)
	head.get("/vi/desk/figures/list?cell=received").sees(code)
	head.get("/vi/desk/figures/list?cell=received&division=1").sees().omits(code)
}

func TestAnAbsentOrLockedHeadStopsNothing(t *testing.T) {
	t.Parallel()
	d := newDivision(t)
	d.officer.get(d.at).fill("/claim").get(d.at+"/draft").proposes("", nil, "number", "7/QĐ-UBND")
	d.head.get("/vi/desk/team").fill("/team", "deputy", "id-huyen", "until", "27/11/2026")
	d.director.get("/vi/desk/signing").sees("1 hồ sơ chờ ký")
	doesAct(d.head, "/back")
	d.director.get("/vi/desk/signing").omits("1 hồ sơ chờ ký")

	locked := d.Accounts["truong"]
	locked.Disabled = true
	locked.Version++
	d.putAccount(locked)
	d.nodes[district].Accounts.RefreshStaff(t.Context())
	d.director.get("/vi/desk/signing").sees("1 hồ sơ chờ ký").omits(notReviewed)
}

func TestAnUrgeReachesTheHolderUntilTheWorkMovesOn(t *testing.T) {
	t.Parallel()
	const words = "Làm ngay trong tuần"
	d := newDivision(t)
	d.head.get(d.work).fill("/assign", "to", "id-vien")
	form := "/vi/desk/raised/urge?code=" + firstCode + "&office="
	d.officer.post(form, "text", words, "until", "27/11/2026").says("Chỉ lãnh đạo")
	d.head.get(d.at).link("/urge").urges("", "1/1/2020").says("Nhập nội dung", "từ hôm nay")
	d.head.urges("Trình sớm", "26/11/2026").sees("Trình sớm")

	d.setLine(district, false)
	xa := d.nodes[commune].officer(t, "xa").get(form).urges(words, "27/11/2026")
	xa.sees(words, "Chưa đến nơi").get("/vi/desk").omits(words)
	d.setLine(district, true)
	d.carry()
	xa.get("/vi/desk/raised").sees(words).omits("Chưa đến nơi")
	for _, b := range []*browser{d.officer, d.head, d.director} {
		b.get("/vi/desk").sees(words, "27/11/2026").get(d.at).sees(words, "Trình sớm")
	}
	d.citizen.get("/vi/dossiers/" + firstCode).sees().omits(words)

	// An office without a part in the dossier urges neither in its own name nor in another's.
	for _, name := range []directory.OfficeCode{island, commune} {
		var c ledger.Change
		u := urge.Urge{Code: firstCode, Office: string(name), Text: "Người ngoài", Until: "2026-11-27"}
		must(t, d.nodes[island].Post.Send(t.Context(), &c, string(district), "urge/urge", u))
		_, err := d.nodes[island].Post.Commit(t.Context(), c)
		must(t, err)
	}
	d.carry()
	d.officer.get(d.at).omits("Người ngoài").get(d.at+"/draft").proposes("", nil, "number", "7/QĐ-UBND")

	d.director.get(d.at+"/review").fill("/signing", "pin", trustmock.PIN).post(d.at + "/report")
	d.head.get("/vi/desk").omits(words).get(d.at).omits(words)
}

func TestEscalationsNameTheOfficerToCommitteeAndCentre(t *testing.T) {
	t.Parallel()
	const committee, centre directory.OfficeCode = "H32", "H32.01"
	p := provinceOf(t, allOffices(), commune, committee, centre)
	p.nodes[commune].Watch.Offices = func() []replication.Name { return []replication.Name{"H32", "H32.01"} }
	at := receivedAt(t, p, commune, funeral).fill("/claim").path
	p.sweepAfter(t, 20*24*time.Hour)

	for login, code := range map[string]directory.OfficeCode{"tinh": committee, "trungtam": centre} {
		p.staff(login, code)
		leader := p.nodes[code].officer(t, login).get("/vi/desk/raised").sees(firstCode, "Cán bộ chu")
		leader.link("/urge").urges("Ý kiến "+login, "31/12/2026").sees("Ý kiến " + login)
	}
	p.carry()
	p.nodes[commune].officer(t, "chu").get(at).sees("Ý kiến tinh", "Ý kiến trungtam")
}
