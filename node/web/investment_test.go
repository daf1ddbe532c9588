package web

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

// signingProvince has a node for each office, and there a leader with a token. The login is the office's code.
func signingProvince(t *testing.T, offices ...directory.OfficeCode) *province {
	p := provinceOf(t, khanhhoa.Offices2025(), offices...)
	p.full.Fields = khanhhoa.TwoTiers.Fields()
	p.full.Procedures = procedures2025()
	p.Annexes = slices.Clone(annexes2025())

	ca, roots := trustmock.NewAuthority(trustmock.ECDSA(), p.clock), t.TempDir()
	must(t, ca.WriteRoots(roots))
	for _, code := range offices {
		login := strings.ToLower(string(code))
		p.staff(login, code)

		keys := &p.nodes[code].Signing
		keys.TrustIn(roots)
		own := ca.Issue("Cán bộ "+login, trustmock.ECDSA()).Slot("id-" + login)
		keys.Connect(ca.Program(own, ca.Issue(string(code), trustmock.ECDSA()).Slot(signer.Office)))
	}
	return p
}

func TestAnInvestmentGoesFromTheCentreToTheCommitteeAndBack(t *testing.T) {
	t.Parallel()
	const centre directory.OfficeCode = "H32.01"
	const onPaper = "Bàn giao hồ sơ giấy"
	p := signingProvince(t, centre, appraising, deciding, homeAffairs, fisheriesOffice, firstWard)
	leader := func(code directory.OfficeCode) *browser {
		return p.nodes[code].officer(t, strings.ToLower(string(code)))
	}
	carryAll := func() {
		for p.carry() > 0 {
		}
	}

	// The department has a division for investments.
	department := p.nodes[appraising]
	for _, login := range []string{"truong", "vien"} {
		p.staff(login, appraising)
		a := p.Accounts[login]
		a.Grants = slices.DeleteFunc(a.Grants, func(g directory.Grant) bool { return g.Role != directory.Specialist })
		p.putAccount(a)
	}
	head, officer := department.officer(t, "truong"), department.officer(t, "vien")
	procedure, _ := department.Catalogue.Current("1.009645", department.Today())
	heads := leader(appraising).get("/vi/desk/heads")
	heads.fill("/heads", "officer", "id-truong", "field", procedure.Field).sees("Đã lưu")

	// The centre receives, and promises a day.
	who := dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"}
	visit := counter.Visit{Procedure: procedure.Code, InCharge: appraising, Applicant: who}
	root, err := p.nodes[centre].Reception.Receive(t.Context(), p.Accounts["h32.01"], visit, "")
	must(t, err)
	leader(centre).get("/vi/desk/slips/" + root.Code).sees("18/12/2026").omits("kể từ khi hồ sơ đến")
	carryAll()

	// The head assigns, and the officer asks three offices.
	part := dossier.ChildID(root.Chain, 0).String()
	x := investment{province: p, at: "/vi/desk/dossiers/" + part}
	head.get("/vi/desk").sees("Chờ tôi phân công")
	head.get("/vi/desk/work/"+part+"/assign").fill("/assign", "to", "id-vien").sees()
	officer.get("/vi/desk").sees(root.Code).get(x.at)
	doesAct(officer, "/consult", "note", "Xin ý kiến",
		"office-1", string(homeAffairs), "office-2", string(fisheriesOffice), "office-3", string(firstWard)).sees()
	carryAll()

	// The commune answers while it is offline for a day.
	const objection = "Chồng lấn đất lúa"
	for n, code := range []directory.OfficeCode{homeAffairs, fisheriesOffice} {
		b, at := x.takenUp(code, n)
		b.issuesMemo(at, "outcome", "approved")
	}
	ward, asked := x.takenUp(firstWard, 2)
	p.setLine(firstWard, false)
	ward.issuesMemo(asked, "outcome", "rejected", "reason", objection)
	p.later(24 * time.Hour)
	carryAll()
	officer = department.officer(t, "vien").get(x.at).sees().omits(objection)
	p.setLine(firstWard, true)
	carryAll()

	// The memorandum passes the head, and the director signs it.
	const decision = "Điều 1. Chấp thuận dự án của bà Trần Thị Sáu."
	officer.get(x.at).sees(objection).get(x.at + "/draft").sees("TỜ TRÌNH")
	officer.proposes("", nil, "outcome", "approved", "decision", decision).sees()
	director := leader(appraising).omits("Chờ tôi ký")
	department.officer(t, "truong").sees("Chờ tôi xem xét: 1").link("?review").link("/review").fill("/tick").sees()
	director.get(x.at + "/review").sees("Cán bộ truong").omits(notReviewed)
	director.fill(queuePage, "pin", trustmock.PIN).sees("văn bản gửi cơ quan khác").get(x.at).omits(onPaper)
	carryAll()

	// The chairman has the draft, and knows of the objection.
	chair, at := x.takenUp(deciding, 3)
	chair.get(at+"/draft").sees(decision).proposes("", nil, "number", "7/QĐ-UBND")
	chair.get(at+"/review").sees("có ý kiến không đồng ý", "Tờ trình 01-TTr-STC.pdf")
	chair.fill(queuePage, "pin", trustmock.PIN).sees("Đã ký 1")

	// Nobody sends the result back.
	p.sendsHome(t, deciding)
	carryAll()
	p.sendsHome(t, appraising)
	atCounter := "/vi/desk/dossiers/" + root.Chain.String()
	clerk := leader(centre).get(atCounter).sees("7-QĐ").omits(onPaper)
	clerk.get(atCounter+"/return").fill("/return", "method", "desk").get(atCounter).sees("Đã trả kết quả")

	// Six offices have worked on the dossier, and one counts it.
	p.nodes[centre].Post.Watches.Sweep(t.Context())
	carryAll()
	for code := range p.nodes {
		want := "Không có hồ sơ nào trong thời gian này"
		if code == appraising {
			want = "Tổng cộng 1 0 1 0 1 "
		}
		leader(code).get("/vi/desk/figures?from=15/11/2026&to=14/12/2026").sees(want)
	}
	chair.get("/vi/desk/figures/offices").sees("Tổng cộng 1 1 100,0 % 0 0")
	chair.omits("Chưa gửi số liệu").link("/lead/below?cell=received").sees("Sở Tài chính", root.Code)
	chair.get("/vi/desk/lead").sees("Toàn địa bàn", "0 trong 1 hồ sơ còn gửi giấy")
}
