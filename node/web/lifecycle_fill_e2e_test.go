//go:build e2e

package web

import (
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/breach"
	"motcua/node/account/apikey"
	"motcua/node/casework/counter"
	"motcua/node/casework/offer"
	"motcua/node/casework/warnings/stated"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/integration/national"
	"motcua/node/records/archive"
	"motcua/node/records/destruction"
	"motcua/node/result/certification"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/ocrtest"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/reuse"
)

// neverFilled are the tables that this test leaves empty, by the reason.
var neverFilled = map[string][]string{
	"only a department has it, while a filing waits at the centre": {"inbox/announced"},
	"needs the directory's own servers": {
		"centre/heads", "revocation/entries", "people/seen", "retold", "local/offline",
	},
	"needs a provider that is not connected here": {
		"sso/outcomes", "signing/revoked", "bridge/pushes", "bridge/pushed", "malware/cursor", "malware/verdicts",
		"malware/whole",
	},
	"has rows only after damage, or an exchange that fails": {
		"lost/", "code/", "troubles", "handover/early", "messaging/declined", "till/incomplete",
		"bridge/mended", "persons/inquiries", "ledger/forgotten-losses", "prints/resumed",
	},
	"needs an offline start":            {"numbers/answers"},
	"needs a booking at another office": {"booking/elsewhere"},
	"only the server writes it": {
		"update/served", "drills", "backup", "backup/settings", "backup/work", "upkeep",
	},
	"needs the destruction of complaints":                {"complaint/counted"},
	"needs a finished hand-over to the archive":          {"archive/inherited"},
	"needs an approval without an entry in the register": {"registry/owed"},
}

// fill does a day's work on 25 November 2026, and lets some days pass. Records with a short life are made then.
func (w *fullProvince) fill(days int) {
	w.do(w.work()...)
	w.finishFilling(days)
}

func (w *fullProvince) work() []func() {
	return []func(){
		w.setUp, w.decideAtDistrict, w.payOnline, w.certify, w.registerBirth, w.rejectInWriting, w.refuseGuest,
		w.withdrawOnTheWay, w.complain, w.stopPlot, w.giveMandate, w.exchangeWithNation, w.leaveWorkOpen,
		w.declareOutage, w.closeCash, w.workOnPaper, w.receiveForIsland, w.useHall, w.report, w.answerForData,
		w.enterProcedure,
	}
}

func (w *fullProvince) finishFilling(days int) {
	for ; days > 365; days -= 365 { // no account goes dormant
		w.later(365 * 24 * time.Hour)
		for login, a := range w.Accounts {
			if a.Kind == directory.Staff {
				w.nodes[a.Grants[0].Office].officer(w.t, login)
			}
		}
	}
	w.later(time.Duration(days)*24*time.Hour + 20*time.Minute) // no waiting time is about to reach a full hour
	w.do(w.makeKeys, w.offer, w.beginDraft, w.planAbsence, w.bookTime)
}

func (w *fullProvince) do(steps ...func()) {
	for _, step := range steps {
		w.clerk = w.head(commune)
		w.chair = w.node.officer(w.t, "vinh")
		step()
		w.settle()
	}
	w.runJobs()
}

func (w *fullProvince) setUp() {
	ctx := w.t.Context()
	head := w.Accounts["xa"]
	must(w.t, w.node.Till.SetIssuerAs(ctx, "test", officetest.Issuer(), new(uint32(40))))
	must(w.t, w.node.Till.SetFeeAccount(ctx, head, vietqr.Account{Bank: "970436", Number: "0123456789", Holder: "UBND"}))
	books := w.node.Certification
	for _, book := range certentry.Books() {
		must(w.t, books.GoOn(ctx, head, certification.GoOn{Series: books.Current(book), Last: 124}))
	}
	must(w.t, w.nodes[district].TechIDs.Keep(ctx, w.Accounts["hai"], "tech-1"))
	w.node.officer(w.t, "pho")
	w.phoneKey.at(signing.MySign)
	b := w.clerk
	b.get(certifyPath+"/settings/signers/id-vinh").enter("title", "Chủ tịch").sees()
	b.get("/vi/desk/office").fill("/desk/office", "phone", "02583800000").sees()
	b.get(bookPage+"/settings").fill("/settings", "sign", "UBND").sees()
	template := []byte(b.get("/vi/desk/templates/file").body)
	b.attach(b.get("/vi/desk/templates?procedure="+funeral).form("="+funeral), "mau.docx", template).sees()
	w.expect("proposal/templates", deskPage("/templates"), "mau.docx")
	w.expect("certify/settings", deskPage("/certify/settings"), "Chủ tịch")
	w.expect("signing/titles", deskPage("/certify/settings"), "Chủ tịch")
	w.expect("signing/holders", deskPage("/signatures"), "MySign")
	w.expect("staff", deskPage("/team"), "Cán bộ pho")
	b.get("/vi/desk/tools").submit("name", "Văn bản", "addresses", "http://127.0.0.1/back", "for", "staff").sees()
	b.get("/vi/search?q=khinh+khi+cau")
	w.runJobs()
}

// decideAtDistrict takes a dossier through three offices, with a message, a correction and a rating.
func (w *fullProvince) decideAtDistrict() {
	hai := w.citizen("hai")
	alias := fileWhole(w.t, hai, "")
	w.settle()
	xa := w.clerk
	at := xa.get("/vi/desk/submissions/" + alias).fill("/accept").first(`(/vi/desk/dossiers/\w+)`)
	w.stateCase(firstCode)
	xa.get("/vi/desk/slips/" + firstCode + "/pdf").showsPDF()
	xa.get(at).link("/note").fill("/note", "note", "Ghi chú kín")
	xa.get(at).link("/urge").urges("Làm sớm", "30/11/2026").sees()
	w.settle()
	hai.get(endMine+"/messages").fill("/messages", "text", "Bao giờ xong?").sees()
	w.settle()
	xa.get(at+"/messages").fill("/messages", "text", "Trong tuần này.").sees()
	xa.get(at+"/rectify").enter("phone", "0905003456", "reason", "Đổi số").sees()
	xa.get(at + "/step").fill("/step").get(at + "/forward").fill("/forward").sees()
	w.settle()
	huyen := w.head(district).get("/vi/desk/list?view=requests").link("/desk/dossiers/")
	part := huyen.path
	huyen.get(bookPage+"/settings").fill("/settings", "sign", "UBND", "clerk-huyen", "true").sees()
	doesAct(huyen.get(part), "/receive").get(part+"/draft").proposes("", nil)
	w.runJobs("dossiers/steps")
	huyen.get(part+"/review").fill(queuePage, "pin", trustmock.PIN).sees("Đã chuyển văn thư")
	w.noteFilled()
	huyen.get(issuePage + "?all").fill(issuePage).sees("Đã ban hành").get(part + "/report").fill("/report").sees()
	w.runJobs()
	dao := w.head(island)
	dao.get("/vi/desk/returns").fill("/returns", "code", firstCode, "number", haiNumber, "secret", secretOnSlip(xa))
	shelf := dao.sees().path
	w.settle()
	dao.get(shelf).fill(shelf, "collector", haiNumber).sees("Đã ghi nhận trả kết quả")
	w.settle()
	hai.get(endMine+"/rate").fill("/rate", "grade", "1", "words", "Rất chu đáo").sees()
	page := deskPage("/dossiers/" + path.Base(at))
	w.expect("dossiers", page, "Bao giờ xong?")
	w.expect("stated/cases", page, "Đã khai tử chưa?")
	w.expect("team/journal", page, "Ghi chú kín")
	w.expect("dossiers", apiCall("/dossiers"), firstCode)
	w.expect("dossiers", ownData("hai"), "to khai.pdf")
}

// payOnline has one fee paid through the platform, and takes a bank statement.
func (w *fullProvince) payOnline() {
	hai := w.citizen("hai")
	alias := fileCopies(w.t, hai)
	w.settle()
	xa := w.clerk.get("/vi/desk/submissions/" + alias).fill("/accept")
	at := xa.first(`(/vi/desk/dossiers/\w+)`)
	w.settle()
	address := hai.get("/vi/dossiers/" + alias).link("/pay").fill("/pay").first(`(http://[^"]+/platform/pay/\w+)`)
	result := strings.NewReader(string(w.platform.Pay(address, 0)))
	hai.do(officetest.MustOf(http.NewRequest(http.MethodPost, hai.base+"/payment/dpnhankqthanhtoanhs", result))).sees()
	w.settle()
	const statement = "Số tài khoản: 123456789\nNgày giao dịch;Số tham chiếu;Ghi nợ;Ghi có;Nội dung\n" +
		"25/11/2026;FT2;;5.000;Le Van Tam nop\n"
	xa.attach(xa.get("/vi/desk/statement").form("/statement"), "sao-ke.csv", []byte(statement))
	xa.fill(xa.path).sees()
	must(w.t, w.node.Credits.Turn(w.t.Context()))
	xa.decides(at, "7", pdf)
	xa.get(at+"/return").fill("/return", "method", "post", "item", "ED123VN").sees()
	xa.previewsFile("Số hiệu,Trạng thái\nED123VN,Chuyển hoàn\n").recordsFile().sees("có tin mới: 1")
	w.expect("credit/all", deskPage("/credits?day=25/11/2026"), "Le Van Tam nop", "24.000")
}

// certify makes two electronic copies for Sáu, and certifies Hải's sale of land.
func (w *fullProvince) certify() {
	w.asks("Thẻ căn cước", "Học bạ").enter("signer", "id-vinh").enter().sees("Quét bản chính")
	w.scans("Can cuoc")
	w.scans("Hoc ba")
	w.clerk.get(certifyPath + "/deed").enter(append([]string{"signer", "id-vinh"}, sale...)...).enter(forBank...)
	w.clerk.enter().sees("Giao dịch: số 125")
	w.signsAll(trustmock.PIN).sees()
	const deed = "Hợp đồng chuyển nhượng"
	at := w.clerk.get(certifyPath + "/entries/2026-transactions-125").first(`/vi/desk(/dossiers/\w+)`)
	w.expect("dossiers", deskPage(at), "quyển số 01/2026-SCT/GD")
	w.expect("certify/entries", deskPage("/certify/entries/2026-transactions-125"), deed, "Lê Văn Ba", bankName)
	w.expect("certify/entries", apiCall("/books/2026-transactions/entries"), deed)
	w.expect("certify/entries", exported("so_chung_thuc"), deed, "Thẻ căn cước")
	w.expect("certify/entries", ownData("hai"), deed)
	w.expect("certify/counts", deskPage("/certify/books/2026-transactions"), "1 việc", "50.000")
	w.expect("certify/ecopies", portalPage("sau", "/papers"), ecopyTitle+"Thẻ căn cước")
	w.expect("certify/ecopies", ownData("sau"), "Bản sao điện tử được chứng thực")
}

func (w *fullProvince) registerBirth() {
	b := w.clerk
	at := b.takesIn(1, birthAlone)
	b.get(at+"/scan").attach(b.form("/scan"), "a.jpg", w.ocr.Scan(ocrtest.Birth))
	b.fill("/scan", "do", "save", "paper", "-", "title", "Khai sinh cũ").sees()
	for range 3 {
		w.runJobs("reading/pages")
	}
	b.decides(at, "1", pdf)
	w.expect("warned/records", deskPage("/dossiers/"+path.Base(at)), "Cảnh báo khi tiếp nhận") // it lacks a document
	b.get(returnPath).looksFor(cardOf(1)).enter().sees("Đã ghi nhận trả kết quả")
}

func (w *fullProvince) rejectInWriting() {
	b := w.clerk
	at := b.takesIn(2, birthAlone)
	b.get(at+"/draft").proposes("", nil, "outcome", "rejected", "reason", "Trẻ đã được đăng ký khai sinh")
	b.get(at+"/review").fill(queuePage, "pin", trustmock.PIN).sees("01/TB-UBND")
	b.get(returnPath).looksFor(cardOf(2)).enter().sees()
	b.get(at+"/rectify").enter("address", "Thôn Nam", "reason", "Theo thẻ").sees()
	w.noteFilled()
	b.get(at+"/stands").fill("/stands", "reason", "Địa chỉ lúc nộp").sees()
	w.expect("team/journal", deskPage("/dossiers/"+path.Base(at)), "Địa chỉ lúc nộp")
	w.expect("outgoing/entries", deskPage("/outgoing?kind=TB&year=2026"), "01/TB-UBND 25/11/2026")
	w.expect("outgoing/counts", deskPage("/outgoing?kind=TB&year=2026"), "01/TB-UBND 25/11/2026")
	w.expect("outgoing/entries", apiCall("/outgoing?kind=TB&year=2026"), "01/TB-UBND")
}

func (w *fullProvince) refuseGuest() {
	alias := w.node.browser(w.t).get(startFuneral).link("/guest").
		fill("/guest", "name", "Lê Khách", "identity", numberOf(4), "phone", haiPhone).
		fill("/guest", "no_code", "true").files()
	doesAct(w.clerk.get("/vi/desk/submissions/"+alias), "/refuse", "reason", "Không thuộc thẩm quyền").sees()
}

// withdrawOnTheWay has the district ask for a correction, and the applicant withdraw meanwhile.
func (w *fullProvince) withdrawOnTheWay() {
	hai := w.citizen("hai")
	alias := file(w.t, hai, "")
	w.settle()
	w.clerk.get("/vi/desk/submissions/" + alias).fill("/accept")
	doesAct(doesAct(w.clerk, "/step"), "/forward")
	w.settle()
	huyen := w.head(district).get("/vi/desk/list?view=requests").link("/desk/dossiers/")
	doesAct(huyen, "/receive").link("/rectify").enter("phone", "0905003456", "reason", "Đổi số").sees()
	w.settle()
	doesAct(hai.get("/vi/dossiers/"+alias), "/withdraw").sees()
}

func (w *fullProvince) complain() {
	const words = "Tên tôi bị ghi sai"
	hai := w.node.portalOf(w.t, "hai").get("/vi/account/data").link("about=data")
	hai.fill("/complaints/new", "words", words, "office", string(commune), "code", "").sees(words)
	code, _, _ := strings.Cut(path.Base(hai.path), "?")
	doesAct(w.clerk.get("/vi/desk/complaints/"+code), "/answer", "words", "Đã sửa", "finding", "right").sees()
	w.expect("complaint/cases", deskPage("/complaints/"+code), words)
	w.expect("complaint/cases", ownData("hai"), words)
}

func (w *fullProvince) stopPlot() {
	w.clerk.get("/vi/desk/plots/stops/new").fill("/stops/new",
		"issuer", "Tòa án", "number", "15/QĐ", "day", "20112026", "reason", "Tranh chấp", "plot1-serial", "CS 654321")
	at, _, _ := strings.Cut(strings.TrimPrefix(w.clerk.sees().path, "/vi/desk"), "?")
	w.clerk.get("/vi/desk/plots").fill("/desk/plots", "serial", "CS 111222").sees()
	w.expect("plots/stops", deskPage(at), "Tranh chấp")
	w.expect("plots/looks", deskPage("/plots/looks?day=25/11/2026"), "CS 111222")
}

func (w *fullProvince) giveMandate() {
	b := w.clerk.get("/vi/desk/mandates").enter("identity", sauCard).enter("seen", "true").link("/give")
	b.enter("name", "nguyen van hai", "identity", haiNumber, "matter", "social_protection", "power", "send")
	b.confirmedBy(w.chair)
	w.expect("mandate/copies", portalPage("sau", "/mandates"), mandateCode.FindString(b.sees().body))
	b.link("/end").enter().sees()
}

func (w *fullProvince) exchangeWithNation() {
	exchange := func() {
		for range 4 {
			must(w.t, w.nodes[district].Bridge.Turn(w.t.Context()))
			w.settle()
		}
	}
	w.nation.Ministry(string(commune), national.Dossier{Applicant: "Người thường trú", State: national.Done})
	filing := national.Filing{Dossier: national.Dossier{Procedure: copies, Applicant: "Người nộp thử"}}
	origin := w.nation.File(string(commune), filing)
	exchange()
	w.nation.Post(national.KindWish, "", origin, national.Wish{ID: "RUT1", Withdraw: true})
	for range 2 {
		w.nation.File("H99", filing)
	}
	exchange()
	b := w.head(district)
	b.get("/vi/desk/national").link("/strays/").fill("/assign", "office", string(commune)).sees()
	exchange()
	b.get("/vi/desk/national").link("/strays/").fill("/settle", "reason", "Nộp trùng").sees()
	b.get("/vi/desk/national/names").fill("/names", "ours", "NgayHenTra", "theirs", "NgayHenTraKetQua").sees()
	exchange()
}

// leaveWorkOpen receives dossiers that never end.
func (w *fullProvince) leaveWorkOpen() {
	b := w.clerk
	b.get(certifyPath+"/deed").enter("kind", "division", "paper", "Văn bản phân chia di sản", "sheets", "2", "pages", "3",
		"copies", "4", "a1-identity", baCard, "a2-identity", sauCard, "property", "Sổ tiết kiệm")
	b.enter("deceased", "Nguyễn Văn Một", "outcome", "later", "posted", "true").enter().sees("Đã tiếp nhận")
	sau := w.citizen("sau")
	alias := sau.beginsFor(reuse.ForMe, oldAgePension, commune).sendsPension()
	w.settle()
	waiting := officetest.MustOf(w.node.Ledger.LoadUndecided("test", alias))
	demand := officetest.Demand(officetest.NoPlan)
	must(w.t, w.node.Acts.Ask(w.t.Context(), w.Accounts["xa"], waiting.Record.ID(), demand, ""))
	w.settle()
	draft := sau.get("/vi/dossiers/" + alias).fill("/reply").path
	sau.attach(sau.link("/papers").form("/papers"), "bản vẽ.pdf", pdf).get(draft + "/check").fill("/submit").sees()
	at := b.takesIn(3, birthAlone)
	b.proposesOwnFile(at).get(at + "/review").fill("/tick").sees()
}

func (w *fullProvince) declareOutage() {
	b := w.clerk.get("/vi/desk/outages")
	b.attach(b.form("/outages"), "tb.pdf", officetest.PDF, "other", "Điện lưới", "from", "8h 25/11/2026")
	b.fill("/order", "number", "12/TB", "field", "*").sees()
	w.expect("outage/unsettled", deskPage("/outages"), "Điện lưới")
	b.attach(b.get("/vi/desk/outages").form("/outages"), "tb.pdf", pdf, "other", "Cáp quang", "from", "7h 24/11/2026")
	b.fill("/end", "to", "24/11/2026 08:00").sees()
	w.expect("outage/all", deskPage("/outages"), "Cáp quang")
}

func (w *fullProvince) closeCash() {
	closing := w.clerk.get("/vi/desk/cash").fill("/cash", "counted", "104.000", "to", "Thủ quỹ").sees().path
	w.chair.get(closing).fill(closing, "counted", "104000").sees("Đã xác nhận nhận tiền")
	w.expect("closing", deskPage(strings.TrimPrefix(closing, "/vi/desk")), "104.000", "Thủ quỹ")
	w.expect("receipt", deskPage("/receipts?day=25/11/2026"), "26TAA 00000041", "26TAA 00000042", sauName)
	w.expect("receipt", deskPage("/takings?from=01/11/2026&to=30/11/2026"), "128.000")
	w.expect("count", deskPage("/receipts?day=25/11/2026"), "26TAA 00000044")
	w.expect("till/extracts", deskPage("/takings?from=01/11/2026&to=30/11/2026"), sauName)
	w.expect("setup", deskPage("/takings"), "Vietcombank 0123456789")
	summary := w.clerk.get("/vi/desk/receipts").link("/summaries/").path
	w.clerk.fill(summary, "reference", "TB-7").sees("mã TB-7")
}

// workOnPaper works at an office that has no electronic receipts, and types the numbers of its results.
func (w *fullProvince) workOnPaper() {
	b := w.head(island)
	b.get(counterPath+"/copies").enter("p1-name", "Lê Ba", "p1-pages", "1", "p1-copies", "1", "p1-book", "1",
		"series", "26TBB", "number", "7").enter()
	b.proposesOwnFile(b.takesIn(7, birthAlone))
	b.get(b.takesIn(8, birthAlone)+"/draft").
		proposes("", nil, "outcome", "rejected", "reason", "Đã đăng ký", "number", "05/TB-UBND")
	account := vietqr.Account{Bank: "970436", Number: "0987654321", Holder: "UBND"}
	must(w.t, w.nodes[island].Till.SetFeeAccount(w.t.Context(), w.Accounts["dao"], account))
	w.nation.Transfer(account.Number, 4000, "nop le phi")
}

// receiveForIsland has the district's counter receive a dossier that counts in the island's statistics.
func (w *fullProvince) receiveForIsland() {
	who := dossier.Applicant{Name: "Võ Biển", Identity: numberOf(9)}
	visit := counter.Visit{Procedure: birthAlone, InCharge: island, Applicant: who}
	_, err := w.nodes[district].Reception.Receive(w.t.Context(), w.Accounts["huyen"], visit, "")
	must(w.t, err)
}

func (w *fullProvince) enterProcedure() {
	w.clerk.entersKite("national", "1.099990").sees(kiteName)
	w.expect("local/changes", deskPage("/counter/enter?code=1.099990"), "ghi lần cuối")
}

func (w *fullProvince) useHall() {
	w.clerk.get("/vi/desk/hall/lines").fill("/hall/lines", "line-0", "Hộ tịch").sees()
	w.chair.get("/vi/desk/hall").fill("/hall/kiosk").fill("/hall/take", "line", "0").sees()
}

func (w *fullProvince) report() {
	w.clerk.get(quartersReport).fill(reportForm, "do", "sign", "role", "Chủ tịch", "pin",
		trustmock.PIN).sees("Báo cáo đã ký")
	w.expect("reports/signed", deskPage(strings.TrimPrefix(reportForm, "/desk")), "/BC-UBND")
	w.clerk.get("/vi/desk/registers/book").fill("/book", "to", "30/11/2026").sees()
	w.clerk.get("/vi/desk/registers/hand-over").fill("/hand-over", "taker", "Phòng Kinh tế", "codes", firstCode).sees()
	w.expect("register/", deskPage("/registers"), "01/STD-TTPVHCC")
	register := archive.Register{Env: w.node.Env, Ledger: &w.node.Ledger}
	_, err := register.Begin(w.t.Context(), archive.Order{Year: 2026, Recipient: "Lưu trữ xã"})
	must(w.t, err)
	w.expect("archive/hand-overs", deskPage("/archive"), "Lưu trữ xã")
}

func (w *fullProvince) answerForData() {
	w.clerk.get("/vi/desk/personal").fill("/desk/personal", "identity", sauNumber, "name", sauName, "seen", "true").sees()
	w.clerk.confirmedBy(w.chair).sees()
	w.noteFilled()
	w.expect("behalf/records", ownData("sau"), "có Cán bộ vinh xác nhận")
	w.expect("personal/visits", ownData("sau"), "Cán bộ xa")
	query := breach.Query{Account: "vinh", From: "2026-11-25", To: "2026-11-25", By: "Thanh tra"}
	_, err := w.node.Exposure.Assess(w.t.Context(), query)
	must(w.t, err)
	_, err = w.node.Links.Adopt(w.t.Context(), w.Accounts["xa"], w.Accounts["hai"])
	must(w.t, err)
	w.setLine(island, false)
	w.nodes[island].browser(w.t).get("/vi/register").fill("/register",
		"name", lanName, "identity", lanNumber, "phone", "0905000001", "login", "lan", "password", password).sees()
	w.setLine(island, true)
}

func (w *fullProvince) makeKeys() {
	program := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	w.t.Cleanup(program.Close)
	for code, n := range w.nodes {
		_, secret, err := n.Keys.Make(w.t.Context(), w.Accounts[heads[code]], apikey.Terms{
			Name: "Sổ của " + heads[code], Purpose: "Lập sổ", Personal: apikey.PersonalAll, Until: n.Today().AddDays(90),
			Roles: []directory.Role{directory.DeskOfficer},
		})
		must(w.t, err)
		w.apiKeys[code] = secret
	}
	w.callAPI(w.node, http.MethodPut, "/api/v1/events/webhook", `{"after": "now", "url": "`+program.URL+`"}`).sees()
	w.callAPI(w.node, http.MethodPost, "/api/v1/files", string(pdf))
	w.expect("program-key/", deskPage("/keys"), "Sổ của xa")
}

func (w *fullProvince) offer() {
	const hai = "Nguyễn Văn Hải;1985;" + haiNumber + ";Kinh;Xóm Cồn\n"
	for code, list := range map[directory.OfficeCode]string{commune: residents + hai, island: residents} {
		b := w.head(code).get("/vi/desk/offers/residents")
		b.bringList("a.csv", []byte(list)).sees()
	}
	asked := w.head(commune).get("/vi/desk/offers/residents")
	asked.attach(asked.form("/preview"), "b.csv", []byte("Ai;Sinh ngày;CCCD\n")).explains("", "Ai", "name")
	w.clerk.get("/vi/desk/offers?all=1").fill("/offers?view=due", "way", "letter").sees()
	_, all, err := w.node.Outreach.Items(w.t.Context(), w.Accounts["xa"])
	must(w.t, err)
	at := "/offer/" + all[0].Offer.Code
	w.node.browser(w.t).get("/en"+at).fill(at, "_last", "0000").says("fit no offer")
	w.noteOfResident(0, offer.DeclineAll)
	w.expect("offers/made", deskPage("/offers?view=closed&q="+all[0].Offer.Code), "Cao Văn Phú")
	w.expect("offers/list", ownData("hai"), "Xóm Cồn")
	w.expect("offers/stops", deskPage("/offers?view=closed"), "Cao Văn Phú")
}

func (w *fullProvince) noteOfResident(i int, word offer.Word) {
	_, all, err := w.node.Outreach.Items(w.t.Context(), w.Accounts["xa"])
	must(w.t, err)
	must(w.t, w.node.Outreach.Note(w.t.Context(), w.Accounts["xa"], all[i].ID, word, ""))
}

func (w *fullProvince) planAbsence() {
	day := w.clock().AddDate(0, 2, 0).Format("02/01/2006")
	w.clerk.get("/vi/desk/team").post("/vi/desk/team", "officer", "id-vinh", "deputy", "id-xa", "from", day, "until", day)
	w.expect("team/absences", deskPage("/team"), day)
	must(w.t, w.node.Team.SetHead(w.t.Context(), w.Accounts["xa"], "id-xa", []string{"division"}))
}

func (w *fullProvince) bookTime() {
	w.clerk.offersAppointments()
	day := w.clock().AddDate(0, 0, 7)
	for !officetest.MustOf(w.node.Days()).Working(directory.DateOf(day)) {
		day = day.AddDate(0, 0, 1)
	}

	query := "?day=" + string(directory.DateOf(day))
	hai := w.node.portalOf(w.t, "hai").get("/vi/appointments" + query)
	hai.fill(query[1:], "at", hai.first(`<option value="(\d{13})"`)).sees("Đã đặt")
	w.expect("booking/bookings", deskPage("/appointments"+query), "Nguyễn Văn Hải")

	own := "/appointments/" + path.Base(hai.path)
	w.clerk.get("/vi/desk" + own + "/cancel").fill("/cancel").sees("Đã hủy")
	w.expect("booking/cancellations", deskPage(own), "Công chức đã hủy")

	closed := day.AddDate(1, 0, 0).Format("02/01/2006")
	w.clerk.get("/vi/desk/hall/appointments").fill("/appointments", "closed", closed).sees("Đã lưu")
	w.expect("booking/closed", deskPage("/hall/appointments"), closed)
}

func (w *fullProvince) beginDraft() {
	w.citizen("hai").beginDraft()
	w.runJobs("portal/drafts")
	w.node.portalOf(w.t, "hai").get("/vi/dossiers").fill("/bring").sees()
	w.node.portalOf(w.t, "hai").get("/vi/procedures/"+birthAlone+"/start?a-parents=married").
		fill("/start", "office", string(commune)).sees()
}

// forbid enters a hold, strikes an electronic copy out, and notes a death.
func (w *fullProvince) forbid() {
	order := destruction.Order{Reference: "58/TTr", Year: 2025}
	must(w.t, w.node.Disposal.Hold(w.t.Context(), w.Accounts["xa"], order, "hold"))
	w.expect("records/orders", deskPage("/records/holds"), "58/TTr")
	w.chair.get(certifyPath+"/entries/2026-copies-126/strike").enter("why", "Bản chính bị tẩy xóa").sees()
	w.expect("certify/entries", deskPage("/certify/entries/2026-copies-126"), "Đã gạch bỏ", "Đã thu hồi")
	w.noteOfResident(1, offer.HasDied)
	w.expect("offers/stops", deskPage("/offers?view=closed"), "Đã mất")
}

// stateCase gives a dossier a case, which the guides of its procedure do not ask for.
func (w *fullProvince) stateCase(code string) {
	row := officetest.MustOf(w.node.Ledger.RowByCode("test", code, w.node.Ledger.AnswersFor))
	_, root, err := w.node.Ledger.ChainHere(row.Chain)
	answer := stated.Answer{Question: directory.Text{VI: "Đã khai tử chưa?"}, Chosen: directory.Text{VI: "Có"}}
	k := stated.Case{Chain: row.Chain, Portal: root.Submission.Portal, Answers: []stated.Answer{answer}}
	must(w.t, err, w.node.Store.Update(w.t.Context(), func(t *store.Tx) error { return stated.Keep(t, row.Chain, k) }))
}
