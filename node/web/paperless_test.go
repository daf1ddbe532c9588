package web

import (
	"regexp"
	"strings"
	"testing"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/pades"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/printtest"
	"motcua/node/testkit/scantest"
)

// withPens has a ward, a department and the Committee. Each has the office's key, and nobody has another.
type withPens struct {
	investment
	applicant *browser
	code      string
}

// filedWithPens has the ward accept a dossier that was filed at the department's portal, and finish its own step.
func filedWithPens(t *testing.T) withPens {
	p := signingProvince(t, firstWard, homeAffairs, deciding)
	ca := trustmock.NewAuthority(trustmock.ECDSA(), p.clock)
	for code, n := range p.nodes {
		n.Signing.Connect(ca.Program(ca.Issue(string(code), trustmock.ECDSA()).Slot(signer.Office)))
		officetest.Trust(t, &n.Signing, ca)
	}

	const procedure = "1.004964"
	applicant := p.nodes[homeAffairs].registered(t, "an.le")
	draft := applicant.get("/vi/procedures/"+procedure+"/start").fill("/start", "office", string(firstWard)).sees().path
	applicant.postsForm(draft, sampleAnswers(t, procedure)...)
	applicant.get(draft+"/delivery").fill("/delivery", "method", "electronic").sees()
	applicant.attach(applicant.get(draft + "/papers").forms[uploadForm(applicant)], "to khai.pdf", pdf).sees()
	alias := submissionCode.FindString(applicant.get(draft + "/check").fill("/submit").text())
	p.carry()

	clerk := p.nodes[firstWard].officer(t, strings.ToLower(string(firstWard)))
	clerk.get("/vi/desk/submissions/" + alias).fill("/accept").sees()
	x := withPens{investment: investment{p, clerk, clerk.path}, applicant: applicant}
	x.code = x.rootAt(firstWard).State.Code
	doesAct(clerk, "/step").sees()
	return x
}

var (
	scanLink   = regexp.MustCompile(`[0-9a-f]{64}/(memo-\w+|[A-Z2-7]{16})`)
	resultLink = regexp.MustCompile(`<a class="button" href="([^"]+/files/[^"]+)"`)
)

// qrPicture is the scan of a sheet that bears a dossier's code.
func qrPicture(t *testing.T, code string) []byte {
	picture, err := qrcode.NewQRCodeWriter().Encode(code, gozxing.BarcodeFormat_QR_CODE, 600, 600, nil)
	must(t, err)
	return scantest.JPEG(picture, 1)
}

// scansSheet stores the scan of the one sheet in the pile.
func (b *browser) scansSheet(scan []byte) *browser {
	b.t.Helper()
	b.get("/vi/desk/by-hand").sees("Quét và ký số").omits("Xác nhận 1 văn bản")
	at := "/vi/desk/by-hand/" + scanLink.FindString(b.body)
	return b.attach(b.get(at).form(at), "scan", scan)
}

// decidedWithPens takes the dossier to its result. Nobody forwards or reports it.
func decidedWithPens(t *testing.T) (x withPens, chair *browser, part string) {
	x = filedWithPens(t)
	x.sendsHome(t, firstWard)

	director, part := x.takenUp(homeAffairs, 0)
	director.get(part+"/draft").proposes("", nil, "outcome", "approved", "decision", "Điều 1. Đồng ý.").sees()
	director.get(queuePage).link("/review").fill(queuePage).sees("In, ký tay và xác nhận")
	x.sendsHome(t, homeAffairs)
	if got := len(x.rootAt(firstWard).State.Children); got != 1 {
		t.Fatalf("requests = %d, want the memorandum to wait for the pen", got)
	}
	must(t, x.nodes[homeAffairs].Proposals.Drafts.ReturnOutdated(t.Context(), digest.Digest{}))
	director.get("/vi/desk").omits("bị trả lại").get(part).sees("đang chờ ký tay").omits("cần trình lại")
	director.get(part + "/step").fill("/step").says("đang chờ ký tay")
	director.scansSheet(qrPicture(t, "H32.22651-261125-0099")).says("bản quét của hồ sơ H32.22651-261125-0099")
	director.scansSheet(scantest.Typed("TO TRINH")).says("không phải tệp dùng để in")
	director.scansSheet(scantest.Written("TO TRINH")).sees("Đã ký số bản sao y", "Không có văn bản nào")
	x.carry()
	x.sendsHome(t, firstWard)

	chair, part = x.takenUp(deciding, 1)
	if got := strings.Count(chair.text(), "TTr-SNV.pdf PDF"); got != 1 {
		t.Errorf("memorandums = %d, want the copy alone", got)
	}
	chair.get(part+"/draft").proposes("", nil).get(part + "/review").sees("Tờ trình").omits("(không có chữ ký số)")
	chair.fill(queuePage).sees("In, ký tay và xác nhận")
	chair.scansSheet(scantest.Written("QUYET DINH")).sees("Đã ký số bản sao y")
	x.sendsHome(t, deciding)
	return x, chair, part
}

func (x withPens) page() *browser { return x.applicant.get("/vi/dossiers/" + x.code) }

// downloads returns the result, and lets the portal tell the ward.
func (x withPens) downloads() []byte {
	file := []byte(x.applicant.get(resultLink.FindStringSubmatch(x.page().body)[1]).body)
	x.carry()
	return file
}

func TestOneKeyForEachOfficeEndsThePaper(t *testing.T) {
	t.Parallel()
	x, chair, part := decidedWithPens(t)
	chair.get(part).omits("bản giấy phải được chuyển")
	x.page().sees("Đã có kết quả", "giá trị pháp lý như bản chính", "Tải kết quả là ông/bà đã nhận")

	x.page().link("/check").sees("Kết luận: Chữ ký số hợp lệ")
	x.carry()
	x.page().omits("Đã trả kết quả") // a check is no download
	result := x.downloads()
	printtest.Save(t, "copy.pdf", result)
	x.page().sees("Đã trả kết quả").link("/rate").fill("/rate", "grade", "1").sees()
	x.b.get("/vi/desk/lead").sees("0 trong 1 hồ sơ còn gửi giấy")

	verify := func() *browser {
		b := x.nodes[firstWard].browser(t)
		return check(t, b, string(result), "", nil)
	}
	verify().sees("Kết luận: Chữ ký số hợp lệ")
	doesAct(chair.get(part), "/recall", "reason", "Nhầm người").sees()
	x.carry()
	verify().sees("thu hồi").omits("Kết luận: Chữ ký số hợp lệ")
}

func TestTheOriginalTravelsForWhoAsksForIt(t *testing.T) {
	t.Parallel()
	x, chair, part := decidedWithPens(t)
	form := x.page().link("/delivery")
	form.fill("/delivery", "original", "1").says("Bản giấy chỉ nhận tại quầy")
	form.fill("/delivery", "original", "1", "method", "desk").sees()
	x.carry()

	chair.get(part).sees("bản giấy phải được chuyển").get(arrivals).sees(x.code)
	x.page().sees("đang chuyển đến nơi trả")
	x.b.get(arrivals).fill("/arrivals", "code", x.code).sees()
	x.downloads()
	x.page().sees("Đã có kết quả").omits("Đã trả kết quả")
}

func TestAnOfficeThatHasSomethingToDoForwardsByHand(t *testing.T) {
	t.Parallel()
	stays := func(x investment, office directory.OfficeCode, why string) {
		before := x.rootAt(office).State.Length
		x.sendsHome(t, office)
		if got := x.rootAt(office).State.Length; got != before {
			t.Errorf("%s: events = %d, want %d", why, got, before)
		}
	}

	x := filedWithPens(t).investment
	x.sendsHome(t, firstWard)
	director, _ := x.takenUp(homeAffairs, 0)
	doesAct(director, "/send_back", "title-0", "Bản đồ", "other-0", "Còn thiếu").sees()
	x.carry()
	stays(x, firstWard, "it was sent back")

	x.b = doesAct(receivedAt(t, x.province, firstWard, "1.004964"), "/step")
	x.at = x.b.path
	stays(x, firstWard, "it is only on paper")

	x = newInvestment(t, deciding)
	x.b.attach(x.b.get(x.at+"/scan").form("/scan"), "a.pdf", pdf)
	doesAct(x.b.get(x.at), "/step").sees()
	stays(x, appraising, "a memorandum is expected")
}

func TestOnlyATrustedSignatureOfTheDeciderOrTheOfficeCounts(t *testing.T) {
	t.Parallel()
	p, _, officer := onlyOffice(t, firstWard)
	n := p.nodes[firstWard]
	trusted := trustmock.NewAuthority(trustmock.ECDSA(), p.clock)
	selfMade := trustmock.NewAuthority(trustmock.ECDSA(), p.clock)
	officetest.Trust(t, &n.Signing, trusted)

	office := strings.Replace(n.Ref(string(firstWard), n.Today()).Name.VI, "Ủy ban nhân dân", "UBND", 1)
	for _, c := range []struct {
		ca          *trustmock.Authority
		name, added string
		counts      bool
	}{
		{trusted, "Cán bộ chu", "", true},
		{trusted, office, "", true},
		{trusted, "Người khác", "", false},
		{selfMade, "Cán bộ chu", "", false},
		{trusted, "Cán bộ chu", "9 0 obj<<>>endobj\n", false},
	} {
		key := c.ca.Issue(c.name, trustmock.ECDSA())
		options := pades.Options{Key: key.Private, Chain: key.Chain, At: p.clock()}
		file, err := pades.Sign(scantest.Typed("Tran Thi Sau"), options)
		must(t, err)

		b := doesAct(receivedAt(t, p, firstWard, "1.014848"), "/step")
		at := b.path
		b.attach(b.link("/decide").form("/decide"), "qd.pdf", append(file, c.added...), "outcome", "approved").sees()
		if signed := !strings.Contains(officer.get(at).text(), "được coi là chưa ký"); signed != c.counts {
			t.Errorf("%s, %q added: signed = %t, want %t", c.name, c.added, signed, c.counts)
		}
	}
}

func TestAKeyWithoutATrustedAuthorityDoesNotSign(t *testing.T) {
	t.Parallel()
	p := signingProvince(t, firstWard)
	p.nodes[firstWard].Signing.TrustIn("")
	at := receivedAt(t, p, firstWard, "1.014848").path
	b := p.nodes[firstWard].officer(t, strings.ToLower(string(firstWard)))
	b.get(at+"/draft").proposes("", nil, "content", "Điều 1.").get(queuePage).sees("chưa tin cậy nơi cấp")
}
