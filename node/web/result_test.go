package web

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/node/document/pades"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

// signing gives the district's signatory "huyen" a key, and has every node trust its authority.
func (p *province) signing(t *testing.T) *trustmock.Authority {
	ca, roots := trustmock.NewAuthority(trustmock.ECDSA(), p.clock), t.TempDir()
	must(t, ca.WriteRoots(roots))
	for _, n := range p.nodes {
		n.Signing.TrustIn(roots)
	}
	own, seal := ca.Issue("Người ký", trustmock.ECDSA()).Slot("id-huyen"), ca.Issue("UBND",
		trustmock.ECDSA()).Slot(signer.Office)
	own.Title, own.Picture, seal.Picture = "TM. ỦY BAN NHÂN DÂN\nCHỦ TỊCH", trustmock.Hand(), sealPicture()
	p.nodes[district].Signing.Connect(ca.Program(own, seal))
	return ca
}

func TestAResultIsSignedCheckedCorrectedAndRecalled(t *testing.T) {
	t.Parallel()
	const mine = "/vi/dossiers/H32.22327-261125-0001"
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	p.signing(t)
	hai, bank := p.nodes[island].registered(t, "hai.nguyen"), p.nodes[island].browser(t)
	code := file(t, hai, "Vĩnh Hòa")
	p.carry()
	xa, huyen := p.nodes[commune].officer(t, "xa"), p.nodes[district].officer(t, "huyen")
	atCommune := xa.get("/vi/desk/submissions/" + code).fill("/accept").path
	xa.link("/step").fill("/step").link("/forward").fill("/forward")
	p.carry()
	atDistrict := huyen.get("/vi/desk").link("/desk/dossiers/").link("/receive").fill("/receive").path

	typed := append([]string{"outcome", "approved", "number", "125/QĐ-UBND"}, funeralFields...)
	with := func(more ...string) []string { return slices.Concat(typed, more) }
	form := huyen.link("/decide").previews("/decide", typed...).form("/decide")
	preview := form
	preview.action += "?preview"
	if b := huyen.attach(preview, "", nil, typed...).body; !strings.HasPrefix(b, "%PDF") || pades.LooksSigned([]byte(b)) {
		t.Fatalf("the preview: %.200s", b)
	}
	huyen.attach(form, "", nil, typed...).says("Nhập mã PIN")
	huyen.attach(form, "a.docx", []byte("PK"), with("pin", trustmock.PIN)...).says("Không ký được tệp này")
	if uses, _ := p.nodes[district].Signing.Uses(math.MaxInt64, 9); len(uses) > 0 {
		t.Errorf("keys were used for nothing: %v", uses)
	}
	huyen.attach(form, "", nil, with("pin", trustmock.PIN)...).sees("Quyết định 125-QĐ-UBND.pdf", "Chữ ký số hợp lệ")
	huyen.link("/report").fill("/report")
	p.carry()

	slim := hai.get(mine).link("/proof").body
	signed := unzipped(t, slim)["ket-qua/01 Quyết định 125-QĐ-UBND.pdf"]
	check(t, bank, signed, "", nil).sees("Tệp đúng như khi được ký", "có dấu thời gian", "Chưa bị đính chính hay thu hồi")
	check(t, bank, "", "a.pdf", []byte(signed)).sees("Tệp đúng như khi được ký")
	check(t, bank, signed+"x", "", nil).sees("không hợp lệ", "bị thêm hoặc sửa sau khi ký")
	if check(t, bank, slim, "", nil).sees("Hợp lệ", "đúng là kết quả"); strings.Contains(bank.text(), "to khai") {
		t.Error("the slim proof names a paper")
	}
	whole := hai.get(mine + "/evidence").body

	draft, err := os.ReadFile("../result/testdata/draft.pdf")
	must(t, err)
	typed = []string{"reason", "Sai năm sinh", "title", "Quyết định", "number", "131/QĐ-UBND"}
	form = huyen.get(atDistrict).link("/correct").form("/correct")
	huyen.attach(form, "du thao.pdf", draft, with("pin", trustmock.PIN)...).says(warningArrived, "du thao.pdf")
	huyen.fill("/correct", "pin", "sai-pin").says("Mã PIN không đúng", "du thao.pdf")
	if strings.Contains(huyen.body, "sai-pin") {
		t.Error("the page holds the PIN")
	}
	huyen.attach(huyen.form("/correct"), "", nil, with("pin", trustmock.PIN)...).sees("Đã cấp bản thay thế", "131-QĐ")
	for _, old := range []string{signed, slim, whole} {
		check(t, bank, old, "", nil).sees("đã được thay bằng bản đính chính")
	}
	slim = huyen.link("/proof").body
	huyen.get(atDistrict).link("/recall").fill("/recall").says("Nhập lý do")
	huyen.fill("/recall", "reason", "Sai thẩm quyền").sees("Đã thu hồi kết quả")
	check(t, bank, slim, "", nil).sees("Không còn giá trị", "đã bị thu hồi")
	p.carry()
	hai.get(mine).sees("Sai năm sinh", "đã bị thu hồi", "Sai thẩm quyền")
	xa.get(atCommune).sees("Nhận tin đính chính", "đã bị thu hồi")
}

func TestTheDeskIsToldWhoSignedAPaper(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	signed, err := os.ReadFile("../document/pades/testdata/pkcs7.pdf")
	must(t, err)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	hai.get("/vi/procedures/"+funeral+"/start").fill("/start", "office", string(commune))
	hai.link("/form").fill("/form").mend()
	hai.attach(hai.forms[uploadForm(hai)], "goc.pdf", signed)
	hai.attach(hai.forms[uploadForm(hai)], "sua.pdf", []byte(strings.Replace(string(signed), "50 700", "90 700", 1)))
	hai.fill("/papers", "continue", "true").fill("/submit")
	p.carry()
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk").link("/desk/submissions/")
	xa.sees("Công ty thử nghiệm", "Chưa cài chứng thư gốc", "Tệp đã bị sửa")
	p.signing(t)
	xa.get(xa.path).sees("không dẫn về chứng thư gốc tin cậy")
	p.nodes[commune].Signing.TrustIn("../document/pades/testdata/root.pem")
	xa.fill("/accept").sees("Chữ ký số hợp lệ", "do CA trung gian cấp", "Tệp đã bị sửa")
}

func TestPortalAndDeskTellOfSHA1AndOfAMissingIssuer(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	signed, err := os.ReadFile("../document/pades/testdata/sha1.pdf")
	must(t, err)
	n := p.nodes[island]
	n.Signing.TrustIn("../document/pades/testdata/root.pem")
	bank := check(t, n.browser(t), string(signed), "", nil)
	bank.sees("cần xác minh thêm", "“CA thử nghiệm SHA-1”", "ca.example")
	if strings.Contains(bank.body, `"http://ca.example`) {
		t.Error("a stranger's address is a link")
	}
	n.Signing.TrustIn("../document/pades/testdata/sha1-root.pem")
	check(t, bank, string(signed), "", nil).sees("dùng thuật toán cũ SHA-1", "không phải dấu hiệu giả mạo")
	bank.lacks("hợp lệ")

	p.staff("xa", commune)
	p.nodes[commune].Signing.TrustIn("../document/pades/testdata/sha1-root.pem")
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	hai.get("/vi/procedures/"+funeral+"/start").fill("/start", "office", string(commune))
	hai.link("/form").fill("/form").mend()
	hai.attach(hai.forms[uploadForm(hai)], "cu.pdf", signed)
	hai.fill("/papers", "continue", "true").fill("/submit")
	p.carry()
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk").link("/desk/submissions/")
	xa.sees("dùng thuật toán cũ SHA-1", "không phải dấu hiệu giả mạo")
}

func TestASuccessorCorrectsAndRecallsThroughThePages(t *testing.T) {
	t.Parallel()
	const mine = "/vi/dossiers/H32.22327-261125-0001"
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	p.staff("moi", island)
	p.admin("quan.tri", district)
	p.signing(t)
	settle := func() {
		for i := 0; i < 10 && p.carry() > 0; i++ {
		}
	}
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	code := file(t, hai, "Vĩnh Hòa")
	settle()
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + code).fill("/accept")
	xa.link("/step").fill("/step").link("/forward").fill("/forward")
	settle()
	huyen := p.nodes[district].officer(t, "huyen")
	part := huyen.get("/vi/desk").link("/desk/dossiers/").link("/receive").fill("/receive").path
	huyen.approvesFuneral(part, "pin", trustmock.PIN).sees("Chữ ký số hợp lệ")
	huyen.link("/report").fill("/report")
	settle()
	first := hai.get(mine).link("/proof").body

	p.Closed = successors{district: {island}}
	p.later(6 * 24 * time.Hour)
	must(t, p.nodes[district].Giver.Order(t.Context(), p.Accounts["quan.tri"], island))
	must(t, p.nodes[district].Giver.GiveAll(t.Context()))
	settle()
	bank := p.nodes[commune].browser(t)
	check(t, bank, first, "", nil).sees("Chưa bị đính chính hay thu hồi")

	moi := p.nodes[island].officer(t, "moi")
	form := moi.get(part).link("/correct").form("/correct")
	moi.attach(form, "dung.pdf", pdf, "reason", "Sai năm sinh").sees("Đã cấp bản thay thế")
	check(t, bank, first, "", nil).sees("đã được thay bằng bản đính chính")
	settle()
	hai = p.nodes[commune].browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai.nguyen", "password", password)
	second := hai.get(mine).sees("đã được thay bằng bản đính chính", "Sai năm sinh", "dung.pdf").link("/proof").body
	check(t, bank, second, "", nil).sees("Hợp lệ", "Chưa bị đính chính hay thu hồi")

	moi.get(part).link("/recall").fill("/recall", "reason", "Sai thẩm quyền").sees("Đã thu hồi kết quả")
	check(t, bank, second, "", nil).sees("Không còn giá trị", "đã bị thu hồi")
	settle()
	hai.get(mine).sees("đã bị thu hồi", "Sai thẩm quyền")
	check(t, bank, hai.get(mine+"/evidence").body, "", nil).sees("Hợp lệ", "đã bị thu hồi")
}
