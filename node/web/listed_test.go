package web

import (
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier/localterms"
	"motcua/node/integration/national/bridge"
	"motcua/node/office/console"
)

const (
	tradeOffice directory.OfficeCode = "H32.09"

	officeLicence = "2.000063" // a representative office, which the catalogue only lists
	officeName    = "Văn phòng đại diện"
)

// inventsNothing checks that a page gives neither a fee nor a date, not even that of a free or immediate procedure.
func (b *browser) inventsNothing() *browser {
	b.t.Helper()
	for _, words := range []string{"Miễn phí", "Trong ngày", "Theo quy định", "có thu phí", "hạn trả là", "hôm nay,"} {
		b.omits(words)
	}
	return b
}

// listedProvince has a centre that takes everything online, and some more offices with a node.
func listedProvince(t *testing.T, more ...directory.OfficeCode) (p *province, applicant, clerk *browser) {
	p, applicant, clerk = onlyOffice(t, theCentre, console.InboxAt(theCentre))
	p.addNodes(more...)
	return p, applicant, clerk
}

// draftsListed returns the address of a draft with one upload.
func (b *browser) draftsListed(code string, office directory.OfficeCode) string {
	b.t.Helper()
	draft := b.get("/vi/procedures/"+code).link("/start").fill("/start", "office", string(office)).sees().path
	b.postsForm(draft, "request", "Xin cấp phép")

	upload := b.get(draft + "/papers").sees("sẽ báo nếu còn thiếu").form("/papers")
	upload.file = "file-at_hand"
	b.attach(upload, "don.pdf", pdf).sees("don.pdf")
	return draft
}

func (b *browser) filesListed(code string, office directory.OfficeCode) (alias string) {
	b.t.Helper()
	draft := b.draftsListed(code, office)
	return submissionCode.FindString(b.get(draft + "/check").fill("/submit").sees("Đã nộp hồ sơ").text())
}

// entersAndAccepts returns the dossier's code.
func (b *browser) entersAndAccepts(alias string) string {
	b.t.Helper()
	b.get("/vi/desk/submissions/" + alias).link("/counter/enter").enter(licenceTerms...)
	return b.sees(alias, "200.000", "09/12/2026").fill("/accept").sees("Đã tiếp nhận").first(`(H32\.[\d.]+-\d{6}-\d{4})`)
}

func TestAListedFilingHasNoTermsUntilAClerkEntersThem(t *testing.T) {
	t.Parallel()
	p, applicant, clerk := listedProvince(t, tradeOffice)
	applicant.get("/vi/procedures/"+officeLicence).sees("báo khi tiếp nhận", "sẽ báo nếu còn thiếu").inventsNothing()

	draft := applicant.draftsListed(officeLicence, tradeOffice)
	applicant.get(draft + "/check").sees("được báo khi tiếp nhận").inventsNothing()
	first := submissionCode.FindString(applicant.fill("/submit").sees("Đã nộp hồ sơ").inventsNothing().text())
	second := applicant.filesListed(officeLicence, tradeOffice)
	applicant.get("/vi/submissions/" + first + "/receipt").sees(officeName).inventsNothing()
	applicant.get("/vi/dossiers/"+first).sees(officeName, "don.pdf").inventsNothing()
	clerk.get("/vi/desk/submissions/"+first).sees("Xin cấp phép", "chỉ cần ghi một lần").inventsNothing()

	program := p.nodes[theCentre].apiClient(t)
	waiting := program.call(t, "/dossiers?list=new", "", http.StatusOK).Items[0]
	if read := program.call(t, "/dossiers/"+waiting.ID, "", http.StatusOK); !reflect.ValueOf(read.Terms).IsZero() {
		t.Errorf("terms = %+v, want none", read.Terms)
	}
	program.call(t, "/dossiers/"+waiting.ID+"/accept", "{}", http.StatusConflict)
	program.call(t, "/procedures/"+officeLicence+"?version=1073741824", "", http.StatusNotFound)

	code := clerk.entersAndAccepts(first)
	applicant.get("/vi/dossiers/"+code).sees("09/12/2026", "don.pdf")
	applicant.get("/vi/dossiers/" + second).sees().omits("09/12/2026")
	applicant.get("/vi/procedures/"+officeLicence).
		sees("Hợp đồng thuê địa điểm", "10 ngày làm việc", "200.000", "do Trung tâm", "1234/QĐ-UBND")

	clerk.get("/vi/desk/submissions/"+second).sees("200.000", "09/12/2026").fill("/accept").sees("Đã tiếp nhận")
	at := clerk.first(`(/vi/desk/dossiers/\w+)`)
	clerk.get(at).sees("Xem trong “Giấy tờ khác”").omits("Thiếu giấy tờ")
	clerk.slipSays(at, officeName, "10 ngày làm việc", "1234/QĐ-UBND", "don.pdf")
	evidence := clerk.get(at).link("/desk/evidence/").body
	check(t, p.nodes[theCentre].browser(t), evidence, "", nil).sees("Hợp lệ", officeName)

	p.carry()
	p.staff("ct", tradeOffice)
	department := p.nodes[tradeOffice].officer(t, "ct")
	department.get("/vi/desk/list?view=todo&scope=all").sees(code).link("/desk/dossiers/").sees("Xin cấp phép", "don.pdf")
}

func TestAListedFilingIsAskedForMoreOrRefusedWithoutTerms(t *testing.T) {
	t.Parallel()
	_, applicant, clerk := listedProvince(t, tradeOffice)
	alias := applicant.filesListed(officeLicence, tradeOffice)
	at := "/vi/desk/submissions/" + alias

	doesAct(clerk.get(at), "/ask", "title-0", "Hộ chiếu", "other-0", "Chưa có").sees("Đã gửi yêu cầu bổ sung")
	applicant.get("/vi/dossiers/" + alias).sees("Hộ chiếu").inventsNothing().fill("/reply").link("/papers")
	applicant.attach(applicant.forms[uploadForm(applicant)], "ho chieu.pdf", pdf)
	applicant.fill("/papers", "continue", "true").fill("/submit").sees("Đã gửi")

	doesAct(clerk.get(at), "/refuse", "reason", "Sai thẩm quyền").sees()
	applicant.get("/vi/dossiers/"+alias).sees("Sai thẩm quyền", officeName).inventsNothing()
	again := applicant.fill("/again").sees().path
	applicant.get(strings.TrimSuffix(again, "/check")+"/check").sees("Xin cấp phép", "don.pdf")
}

func TestAnotherPortalFilesAListedProcedureWhileTheCentreIsOff(t *testing.T) {
	t.Parallel()
	p, _, clerk := listedProvince(t, tradeOffice, firstWard)
	applicant := p.nodes[firstWard].registered(t, "an.le")

	p.setLine(theCentre, false)
	alias := applicant.filesListed(officeLicence, tradeOffice)
	p.setLine(theCentre, true)
	p.later(time.Minute)
	p.carry()

	code := clerk.entersAndAccepts(alias)
	p.carry()
	draft := applicant.draftsListed(officeLicence, tradeOffice)
	applicant.get(draft+"/check").sees("Hợp đồng thuê địa điểm", "200.000", "do Trung tâm")

	p.setLine(theCentre, false)
	applicant.get("/vi/dossiers/"+code).sees("09/12/2026", "don.pdf")
}

func TestAWaitingFilingIsAcceptedUnderTheProcedureThatTheEditorPublishes(t *testing.T) {
	t.Parallel()
	p, applicant, clerk := listedProvince(t, tradeOffice)
	alias := applicant.filesListed(officeLicence, tradeOffice)

	adopted := (&localterms.Entry{
		Code: officeLicence, Name: directory.Text{VI: officeName}, Field: "trade", Level: "department",
		Limit: directory.Limit{Amount: 10, Unit: directory.WorkingDay},

		Documents: []localterms.Document{{Name: "Đơn đề nghị cấp phép", Originals: 1}},
	}).Procedure()
	adopted.Version = 1
	p.Locked(func() { p.full.Procedures = append(slices.Clone(p.full.Procedures), adopted) })

	clerk.get("/vi/desk/submissions/" + alias).sees("10 ngày làm việc").fill("/accept").sees("Đã tiếp nhận")
	applicant.get("/vi/dossiers/"+alias).sees("09/12/2026", "don.pdf")

	p.carry()
	p.staff("ct", tradeOffice)
	department := p.nodes[tradeOffice].officer(t, "ct").get("/vi/desk/list?view=todo&scope=all")
	for _, officer := range []*browser{clerk, department} {
		officer.get(officer.first(`(/vi/desk/dossiers/\w+)`)).sees("Xem trong “Giấy tờ khác”").omits("Thiếu giấy tờ")
	}
}

func TestNobodyAcceptsUnderTermsThatThePageHasNotShown(t *testing.T) {
	t.Parallel()
	p, applicant, clerk := listedProvince(t, tradeOffice)
	p.staff("ct", tradeOffice)
	p.staff("nam", theCentre)
	department, colleague := p.nodes[tradeOffice].officer(t, "ct"), p.nodes[theCentre].officer(t, "nam")
	enters := func(amount string) {
		colleague.get("/vi/desk/counter/enter?code=" + officeLicence)
		colleague.enter(append(slices.Clone(licenceTerms), "amount", amount)...).sees()
	}

	first := applicant.filesListed(officeLicence, tradeOffice)
	department.get("/vi/desk/submissions/" + first).sees("gửi quyết định công bố").omits("cấp mã hồ sơ").inventsNothing()

	for alias, officer := range map[string]*browser{
		first: department, applicant.filesListed(officeLicence, tradeOffice): clerk,
	} {
		enters("200.000")
		officer.get("/vi/desk/submissions/"+alias).sees("200.000", "10 ngày làm việc")
		enters("900.000")
		officer.fill("/accept").sees("Chưa tiếp nhận", "900.000")
		applicant.get("/vi/dossiers/" + alias).sees().omits("900.000")

		officer.fill("/accept").sees("Đã tiếp nhận")
		applicant.get("/vi/dossiers/" + alias).sees("900.000")
	}
}

func TestBothDesksAreToldThatTheDepartmentHasEnteredOtherTerms(t *testing.T) {
	t.Parallel()
	p, applicant, clerk := listedProvince(t, tradeOffice)
	p.staff("ct", tradeOffice)
	department := p.nodes[tradeOffice].officer(t, "ct")
	enters := func(officer *browser, amount string) {
		officer.get("/vi/desk/counter/enter?code=" + officeLicence)
		officer.enter(append(slices.Clone(licenceTerms), "amount", amount)...).sees()
	}
	const warning = "đã ghi cho quầy của mình"
	at := "/vi/desk/submissions/" + applicant.filesListed(officeLicence, tradeOffice)
	clerk.get(at).sees().omits(warning)

	enters(department, "111.000")
	clerk.get(at).sees(warning, "111.000", "Hợp đồng thuê địa điểm")

	enters(clerk, "900.000")
	clerk.get(at).sees(warning, "111.000", "900.000")
	department.get(at).sees(warning, "111.000", "900.000")

	enters(clerk, "111.000")
	clerk.get(at).sees("111.000").omits(warning)
	department.get(at).sees("111.000").omits(warning)
}

func TestAWaitingFilingIsAcceptedAfterTheCatalogueHasReplacedItsCode(t *testing.T) {
	t.Parallel()
	p, applicant, _ := onlyOffice(t, firstWard, console.InboxAt(""))
	code := applicant.seeks(alcoholWords).first(`/vi/procedures/(L\.\d{6})"`)
	alias := applicant.filesListed(code, firstWard)

	listed := p.nodes[firstWard].Routes.Cards().Listed(nil)
	entry := localterms.Named(&listed[slices.IndexFunc(listed, func(l summary.Listed) bool { return l.Code == code })])
	published := entry.Procedure()
	published.Code, published.Version = "2.999999", 1
	p.Locked(func() { p.full.Procedures = append(slices.Clone(p.full.Procedures), published) })
	p.later(24 * time.Hour)
	clerk := p.nodes[firstWard].officer(t, "xa")
	clerk.get("/vi/desk/counter/enter?code=" + code).isRefused(http.StatusNotFound)

	clerk.get("/vi/desk/submissions/" + alias).link("/counter/enter").sees("Lưu và về hồ sơ").enter(licenceTerms...)
	clerk.fill("/accept").sees("Đã tiếp nhận")
	at := clerk.first(`(/vi/desk/dossiers/\w+)`)
	clerk.get(at + "/ask").sees("Hợp đồng thuê địa điểm").omits("Chưa nộp")
}

func TestALoneWardTakesItsOwnListedProcedures(t *testing.T) {
	t.Parallel()
	_, applicant, clerk := onlyOffice(t, firstWard, console.InboxAt(""))
	code := applicant.seeks(alcoholWords).first(`/vi/procedures/([L\d]\.\d{6})"`)
	clerk.entersAndAccepts(applicant.filesListed(code, firstWard))
	applicant.get("/vi/procedures/"+code).sees("200.000", "Hợp đồng thuê địa điểm")

	applicant.get("/vi/procedures/" + officeLicence).sees("chưa dùng phần mềm này").omits("báo khi tiếp nhận")
	if n := applicant.countLinks("/start"); n != 0 {
		t.Errorf("links to begin a department's procedure = %d, want 0", n)
	}
}

func TestTheCentreReceivesForAnOfficeWithoutANode(t *testing.T) {
	t.Parallel()
	_, applicant, clerk := listedProvince(t)
	alcohol := applicant.seeks(alcoholWords).first(`/vi/procedures/([L\d]\.\d{6})"`)
	listed := applicant.filesListed(alcohol, firstWard)
	clerk.get("/vi/desk/submissions/" + listed).link("/counter/enter").enter(licenceTerms...)

	for alias, office := range map[string]string{listed: "Diên Khánh", applicant.filesInvestment(): "Sở Tài chính"} {
		clerk.get("/vi/desk/submissions/" + alias).fill("/accept").sees("Đã tiếp nhận")
		at := clerk.first(`(/vi/desk/dossiers/\w+)`)
		clerk.mainAction(at).sees(office).fill("/dispatch")
		clerk.comesBack(at, "1", "number", "12/2026").sees("Đã có kết quả")
		applicant.get("/vi/dossiers/" + alias).sees("Đã có kết quả")
	}
}

func TestAListedProcedureKeepsTheLinkToAMinistry(t *testing.T) {
	t.Parallel()
	national := `{"bridge": "H32.01", "elsewhere":
		[{"procedure": "2.000063", "system": "Hệ thống của Bộ", "url": "https://example.org/apply"}]}`
	p := provinceOf(t, khanhhoa.Offices2025(), theCentre)
	p.Annexes = slices.Concat(summary.List{Embedded: true}.Annexes(),
		[]directory.Annex{console.InboxAt(theCentre), {Name: bridge.Annex, Body: []byte(national)}})

	applicant := p.nodes[theCentre].browser(t).get("/vi/procedures/" + officeLicence).sees("Hệ thống của Bộ")
	if n := applicant.countLinks("example.org/apply"); n != 1 {
		t.Errorf("links to the ministry = %d, want 1", n)
	}
}

func TestAnUpgradedProvinceTakesNothingMoreUntilItSaysSo(t *testing.T) {
	t.Parallel()
	_, applicant, _, _ := inboxProvince(t, `{"centre": "H32.01", "except": []}`)
	applicant.get("/vi/procedures/" + officeLicence).sees("Chưa nộp được trên trang này")
	applicant.get("/vi/procedures/" + officeLicence + "/start").isRefused(http.StatusNotFound)
	applicant.get("/vi/procedures/1.004363").sees("chưa dùng phần mềm này")
}
