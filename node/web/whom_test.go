package web

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/reuse"
)

const (
	oldAgePension = "1.014027"

	sauName, sauNumber   = "Trần Thị Sáu", "056150000777"
	firmName, firmNumber = "Công ty TNHH Hòn Khói", "4200000004"
	lanName, lanNumber   = "Lê Thị Lan", "056190000001"
)

var mandateCode = regexp.MustCompile(`UQ(-\w{4}){3}`)

// family has a desk officer, Hải who has only claimed his number, and Sáu, Lan and a company, who have proved theirs.
func family(t *testing.T) *province {
	p := filingProvince(t)
	for login, who := range map[string][2]string{
		"hai": {"Nguyễn Văn Hải", haiNumber}, "sau": {sauName, sauNumber}, "lan": {lanName, lanNumber},
		"cty": {firmName, firmNumber},
	} {
		a := directory.Account{
			ID: directory.AccountID("id-" + login), Login: login, Kind: directory.KindOf(who[1]), Name: who[0],
			Identity: who[1], Phone: "0905123456", Verifier: p.Accounts["xa"].Verifier, Version: 1,
		}
		if login != "hai" {
			a.Proofs.Identity = directory.ByDesk
		}
		p.putAccount(a)
	}
	return p
}

func (n *node) portalOf(t *testing.T, login string) *browser {
	return n.browser(t).get("/vi/sign-in").signInAs(login).sees()
}

func (b *browser) beginsFor(whom, procedure string, at directory.OfficeCode) *browser {
	b.t.Helper()
	return b.get("/vi/procedures/"+procedure+"/start").fill("/start", "office", string(at), "for", whom)
}

// sendsPension fills in the draft that is shown, attaches the card, and returns the submission code.
func (b *browser) sendsPension() string {
	b.t.Helper()
	draft := b.sees().path
	b.link("/form").enter("born", "02/03/1950", "sex", "female", "household", "none", "payment", "cash",
		"declaration", "true").sees()
	papers := b.form("/papers")
	papers.file = "file-identity"
	b.attach(papers, "thẻ.pdf", pdf).get(draft + "/check").fill("/submit").sees()
	return strings.TrimPrefix(b.path, "/vi/submissions/")
}

func (b *browser) isRefused(status int) {
	b.t.Helper()
	if b.status != status {
		b.t.Errorf("%s: status %d, want %d: %s", b.path, b.status, status, b.text())
	}
}

func TestTheDeskAsksARelativeForThePapersOfTheRelation(t *testing.T) {
	t.Parallel()
	p := family(t)
	b := p.nodes[island].portalOf(t, "hai")
	b.beginsFor(reuse.ForAnother, "1.000894", commune).says("không nộp thay được")
	b.beginsFor(reuse.ForAnother, oldAgePension, commune).enter().says("Hãy chọn").enter("for", "authorised")
	b.enter("name", sauName, "identity", haiNumber, "date", "01/01/2030").says("của chính ông/bà", "sau hôm nay")
	code := b.enter("identity", " 056 150 000 777", "date", "1/11/2026").sendsPension()
	b.link("/receipt").sees("Chủ hồ sơ "+sauName, "Nguyễn Văn Hải").get("/vi/dossiers").sees("– " + sauName)
	p.carry()
	desk := p.nodes[commune].officer(t, "xa").link("/desk/submissions/")
	desk.sees("Chủ hồ sơ", sauNumber, haiNumber, "01/11/2026", "Văn bản ủy quyền", "Tự khai, chưa xác thực")
	n := p.nodes[commune]
	waiting, err := n.Ledger.LoadUndecided("test", code)
	must(t, err, n.Acts.Ask(t.Context(), p.Accounts["xa"], waiting.Record.ID(),
		officetest.Demand(dossier.Want{Requirement: "by_authorisation", Reason: "Thiếu"}), "ask"))
	draft := b.get("/vi/dossiers/" + code).sees("Văn bản ủy quyền Thiếu").fill("/reply").path
	b.link("/papers").sees("Văn bản ủy quyền")
	b.attach(b.form("/papers"), "ủy quyền.pdf", pdf).get(draft + "/check").fill("/submit").sees()
	p.carry()
	desk.get("/vi/desk/submissions/" + code).sees("ủy quyền.pdf").fill("/accept")
	desk.get("/vi/desk/slips/"+firstCode).sees(sauName, "Nguyễn Văn Hải", "Văn bản ủy quyền")
	n.portalOf(t, "sau").get("/vi/papers").sees(firstCode, "Nguyễn Văn Hải")
}

func TestAMandateFromADeskHoldsAtPortalAndCounterUntilItIsEnded(t *testing.T) {
	t.Parallel()
	p := family(t)
	p.staff("dao", island)
	far := p.nodes[island].officer(t, "dao").get(counterPath).link("/desk/mandates")
	far.enter("identity", sauCard).says("Đối chiếu").enter("seen", "true").link("/give").holds("giver", sauName)
	far.enter("name", "nguyen van hai", "identity", haiNumber, "matter", "social_protection", "power", "send")
	code := mandateCode.FindString(far.secondedAt(p.nodes[island]).sees("Đang có hiệu lực").body)

	desk := p.nodes[commune].officer(t, "xa")
	comes := func() *browser {
		return desk.get(counterPath).enter("identity", sauCard, "for", "another").enter("filer-identity", haiCard)
	}
	comes().sees("Có ủy quyền "+code).enter("q", "1.000656").says("Không có ủy quyền còn hiệu lực")
	desk.enter("q", funeral).confirms().enter().sees("Đã tiếp nhận "+firstCode).link("/desk/dossiers/").
		sees("Ủy quyền điện tử", code)

	hai := p.nodes[commune].portalOf(t, "hai")
	hai.get("/vi/dossiers/" + firstCode).isRefused(http.StatusNotFound)
	hai.get("/vi/mandates/take").enter("code", code).link("/for/").link(firstCode).sees(sauName)
	filed := hai.beginsFor(reuse.ForMe, oldAgePension, commune).link("/for").enter("for", code).sendsPension()
	hai.get("/vi/dossiers/" + filed + "/withdraw").enter().sees()
	desk.get("/vi/desk/submissions/" + filed).sees("Nguyễn Văn Hải (" + code + ")")

	far.link("/end").enter().sees("Đã chấm dứt")
	hai.get("/vi/dossiers/" + filed).isRefused(http.StatusNotFound)
	hai.beginsFor(code, oldAgePension, commune).isRefused(http.StatusUnprocessableEntity)
	comes().lacks(code)
	desk.enter("q", oldAgePension, "right-number", code).says("Không có ủy quyền còn hiệu lực")
	p.nodes[commune].portalOf(t, "sau").get("/vi/dossiers").link("/for/").link(firstCode).sees("Nguyễn Văn Hải")
}

func TestAnAgentDoesNoMoreThanTheMandateSays(t *testing.T) {
	t.Parallel()
	p := family(t)
	n := p.nodes[commune]
	hai, lan := n.portalOf(t, "hai"), n.portalOf(t, "lan")
	filed, private := hai.beginsFor(reuse.ForMe, oldAgePension, commune).sendsPension(), hai.beginDraft()
	gives := func(power string) string {
		hai.get("/vi/mandates/give").
			enter("name", lanName, "identity", lanNumber, "procedure", oldAgePension, "power", power)
		return mandateCode.FindString(hai.sees().body)
	}
	code := gives("prepare")
	lan.get(private).isRefused(http.StatusNotFound)
	lan.get("/vi/dossiers/" + filed).sees("– Nguyễn Văn Hải").lacks("/withdraw")
	draft := lan.beginsFor(code, oldAgePension, commune).path
	post := *lan.link("/form").last()
	post.values.Del("_seen")
	for _, post.action = range []string{
		draft + "/submit", "/vi/dossiers/" + filed + "/withdraw", "/vi/dossiers/" + filed + "/delivery",
	} {
		lan.send(post, "", nil).says("không bao gồm việc này")
	}
	hai.get("/vi/dossiers/" + filed).sees(lanName)
	gives("send")
	n.officer(t, "xa").get(counterPath).enter("identity", haiCard, "for", "another").
		enter("filer-identity", lanNumber, "filer-name", lanName).says("chưa xác thực danh tính")
}

func TestAnAgentsListHasWhatWaitsUnderHerMandates(t *testing.T) {
	t.Parallel()
	p := family(t)
	n := p.nodes[commune]
	hai, lan := n.portalOf(t, "hai"), p.nodes[island].portalOf(t, "lan")
	filed := hai.beginsFor(reuse.ForMe, oldAgePension, commune).sendsPension()
	n.officer(t, "xa").get("/vi/desk/submissions/"+filed).link("/ask").
		fill("/ask", "title-0", "Bản vẽ", "other-0", "Chưa nộp")
	p.carry()
	gives := func(procedure, power string) {
		hai.get("/vi/mandates/give").
			enter("name", lanName, "identity", lanNumber, "procedure", procedure, "power", power)
	}

	gives("1.011607", "send")
	gives(oldAgePension, "follow")
	lan.get("/vi/dossiers").lacks(filed)

	gives(oldAgePension, "prepare")
	gives(oldAgePension, "send")
	lan.get("/vi/dossiers").sees("Việc cần làm", "– Nguyễn Văn Hải", "/2026")
	if got := strings.Count(lan.body, filed+"/reply"); got != 1 {
		t.Errorf("buttons to reply = %d, want 1", got)
	}
	lan.fill("/reply").link("/papers").sees("Bản vẽ")
}

// asksElsewhere ticks the person's consent, which brings nothing until a second officer has confirmed it.
func (b *browser) asksElsewhere(n *node) *browser {
	b.t.Helper()
	n.p.staff("second", n.code)
	second := n.officer(b.t, "second")
	b.enter("elsewhere", "true", "look", "1").says("Cần cán bộ thứ hai xác nhận").omits("Cơ quan khác đã có")

	second.get(confirmationsPage).fill(confirmationsPage).sees("Your colleague can continue")
	return b.enter("look", "1")
}

func TestTheCounterTakesAPaperOfAnotherOfficeAfterConsent(t *testing.T) {
	t.Parallel()
	p := family(t)
	p.staff("dao", island)
	far := p.nodes[island]
	sau := far.portalOf(t, "sau")
	filed := sau.beginsFor(reuse.ForMe, oldAgePension, island).sendsPension()
	_, err := far.Acts.Accept(t.Context(), p.Accounts["dao"], filed, "accept")
	must(t, err, far.Whom.Pointers.Tell(t.Context()))
	desk := p.nodes[commune].officer(t, "xa").get(counterPath).enter("identity", sauCard).enter("q", "1.011607")
	desk.confirms()
	desk.lacks("thẻ.pdf")
	desk.asksElsewhere(p.nodes[commune]).sees("Cơ quan khác đã có", "thẻ.pdf").holds("has-identity", "")
	p.setLine(island, false)
	desk.enter().says("Chưa lấy được giấy tờ")
	p.setLine(island, true)
	sent := *desk.last()
	for range 2 {
		desk.send(sent, "", nil).sees("Đã tiếp nhận " + firstCode)
	}
	if desk.link("/desk/dossiers/").sees("Từ hồ sơ "+string(island)).link("/desk/files/").body != string(pdf) {
		t.Error("the paper is not the one that the other office holds")
	}
	sau.get("/vi/dossiers/"+filed).sees("Cán bộ xa", "có sự đồng ý")
}

func TestTheCounterNamesThePapersOfTheRelation(t *testing.T) {
	t.Parallel()
	const spouse, child = "Vợ, chồng nộp thay cần có: Giấy chứng nhận kết hôn", "Con nộp thay cần có"
	desk := family(t).nodes[commune].officer(t, "xa")
	comes := func(as string) *browser {
		return desk.get(counterPath).enter("identity", sauCard, "for", "another").enter("filer-identity", haiCard).
			enter("right", "related", "relation", as, "q", oldAgePension)
	}
	comes("chong").sees(spouse).omits(child)
	comes("Con trai").sees(child).omits(spouse)
	comes("Ông xã").sees(spouse, child)
}
