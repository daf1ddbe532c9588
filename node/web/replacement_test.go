package web

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/correction/replacement"
	"motcua/node/dossier/warning"
	"motcua/node/result"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
)

// approvesFuneral fills the template of the grant in, reads it, and goes on with what else is typed.
func (b *browser) approvesFuneral(at string, typed ...string) *browser {
	b.t.Helper()
	b.get(at+"/decide").previews("/decide", append([]string{"outcome", "approved"}, funeralFields...)...)
	return b.fill("/decide", typed...)
}

// previews types into the form of a decision or correction, and reads the document.
func (b *browser) previews(action string, typed ...string) *browser {
	b.t.Helper()
	f := b.form(action)
	f.action += "?view"
	return b.attach(f, "", nil, typed...).sees()
}

// resultSays reads the valid result of a dossier.
func (b *browser) resultSays(at string, words ...string) {
	b.t.Helper()
	file := []byte(resultAt(b, at))
	printtest.Save(b.t, strings.ReplaceAll(b.t.Name(), "/", "-")+".pdf", file)
	all, err := result.Words(file)
	must(b.t, err)
	for _, w := range words {
		if !strings.Contains(strings.ReplaceAll(all, " ", ""), strings.ReplaceAll(w, " ", "")) {
			b.t.Errorf("the result lacks %q: %s", w, all)
		}
	}
}

const (
	compareTask      = "Kết quả cần đối chiếu"
	replacementWaits = "Có bản thay thế"
)

// returnedFuneral is a dossier that the district has decided without a draft, and the commune has returned.
type returnedFuneral struct {
	*province
	t              *testing.T
	hai, xa, huyen *browser
	root, part     string
}

func newReturnedFuneral(t *testing.T) returnedFuneral {
	p := newProvince(t)
	hai, huyen, paths := p.atDistrict(t, 1)
	root := "/vi/desk/dossiers/" + p.nodes[commune].roots()[0].Chain.String()
	f := returnedFuneral{p, t, hai, p.nodes[commune].officer(t, "xa"), huyen, root, paths[0]}
	huyen.get(f.part+"/decide").fill("/decide", "outcome", "approved", "content", "Đồng ý.", "pin", trustmock.PIN).
		says("Có nội dung cần sửa", "[chưa điền: Mức hỗ trợ]")
	huyen.fill("/decide", append([]string{"content", "", "pin", trustmock.PIN}, funeralFields...)...).
		says("Hãy đọc lại văn bản")
	huyen.fill("/decide", "pin", trustmock.PIN).sees("Chữ ký số hợp lệ").link("/report").fill("/report")
	f.settle()
	f.xa.get(root+"/return").fill("/return", "method", "desk").sees("Đã trả kết quả")
	f.settle()
	return f
}

func (f returnedFuneral) settle() {
	for i := 0; i < 10 && f.carry() > 0; i++ {
	}
	for _, n := range f.nodes {
		n.Post.Watches.Sweep(f.t.Context())
	}
	f.later(time.Second)
}

func (f returnedFuneral) rectify(field, value string) {
	f.xa.get(f.root+"/rectify").enter(field, value, "reason", "Theo thẻ").sees("Đã đính chính")
	f.settle()
}

func (f returnedFuneral) hasWarnings(want int) {
	f.t.Helper()
	n := f.nodes[commune]
	h, err := n.Ledger.Load("test", n.roots()[0].Chain)
	must(f.t, err)
	list := n.Warnings.About(f.t.Context(), warning.Subject{Dossier: &h.State, Plan: &h.Plan})
	list = slices.DeleteFunc(list, func(w warning.Warning) bool { return w.Kind != replacement.KindOutdated })
	if len(list) != want {
		f.t.Errorf("warnings = %v, want %d", list, want)
	}
}

func TestAnOutdatedResultIsReplacedFromItsTemplateAndCollected(t *testing.T) {
	t.Parallel()
	f := newReturnedFuneral(t)
	f.rectify("phone", "0905003456")
	f.hasWarnings(0)
	f.huyen.get("/vi/desk").omits(compareTask)
	f.rectify("name", "Nguyễn Văn Hài")
	f.hasWarnings(1)
	f.xa.get(returnPath).omits(replacementWaits)

	f.huyen.get("/vi/desk").sees(compareTask)
	f.huyen.get("/vi/desk/list?view=todo").sees(compareTask+": ", "H32.22327-261125-0001")
	f.huyen.link(f.part).link("/correct?result=").fill("/correct", "pin", trustmock.PIN).says("Nhập lý do")
	f.huyen.fill("/correct", "reason", "Sai tên", "pin", trustmock.PIN).sees("Đã cấp bản thay thế", "02-QĐ")
	f.huyen.resultSays(f.part, "Nguyễn Văn Hài", "10.800.000", "Thôn Đông",
		"thay thế Quyết định số 01/QĐ-UBND ngày 25/11/2026./.")
	f.huyen.get("/vi/desk").omits(compareTask)
	f.settle()
	f.hasWarnings(0)
	f.hai.get(endMine).sees("02-QĐ", "Sai tên")
	f.xa.get(f.root).sees("Chờ trả bản thay thế")

	stale := f.xa.get(returnPath).sees(replacementWaits).link("?dossier=").sees("02-QĐ").omits("01-QĐ").
		form("/replacement")
	f.xa.get(returnPath).looksFor(haiNumber).fill(f.xa.forms[len(f.xa.forms)-1].action, "collector", numberOf(3)).
		says("không phải của chủ hồ sơ")
	f.xa.get(returnPath).link("?dossier=").fill("/replacement").sees().omits(replacementWaits)
	f.xa.send(stale, "", nil).says("đã có người làm")
	f.xa.get(f.root).sees("Đã trả bản thay thế: Nguyễn Văn Hài").omits("Chờ trả bản thay thế")
}

func TestAHandSignatureAfterTheReportIsNoSecondAmendment(t *testing.T) {
	t.Parallel()
	f := newReturnedFuneral(t)
	f.rectify("name", "Nguyễn Văn Hài")
	f.rectify("phone", "0905003456")
	n := f.nodes[commune]
	n.sendsSMS(t)

	f.nodes[district].Signing.Connect(nil)
	f.huyen.get(f.part+"/correct").fill("/correct", "reason", "Sai tên").sees("Đã cấp bản thay thế")
	f.settle()
	xa := n.officer(t, "xa")
	xa.get(returnPath).sees(replacementWaits).link("?dossier=").fill("/replacement").sees()

	f.huyen.get(handPile).fill(handPile, "all", "shown").sees("Đã ghi nhận văn bản đã ký")
	f.settle()
	xa.get(returnPath).omits(replacementWaits)

	chain := n.roots()[0].Chain
	must(t, n.Store.View(func(tx *store.Tx) error {
		told, err := tx.Notices().Of(chain, 10)
		if len(told) != 1 {
			t.Errorf("notices = %+v, want one", told)
		}
		return err
	}))
}

func TestAResultStandsUntilTheNextCorrection(t *testing.T) {
	t.Parallel()
	f := newReturnedFuneral(t)
	f.rectify("address", "Thôn Nam")
	stale := f.xa.get(f.root).link("/stands").sees("Thôn Nam").fill("/stands").says("Nhập lý do").form("/stands")
	f.rectify("address", "Thôn Bắc")
	f.xa.send(stale, "", nil, "reason", "Không ghi địa chỉ").says("Hồ sơ vừa thay đổi")
	f.hasWarnings(1)
	f.xa.fill("/stands").sees("kết quả vẫn đúng: Không ghi địa chỉ").get("/vi/desk").omits(compareTask)
	f.hasWarnings(0)
	f.rectify("name", "Nguyễn Văn Hài")
	f.xa.get("/vi/desk").sees(compareTask)
}

func TestACorrectedValueWinsOverTheOneTypedForTheReplacedResult(t *testing.T) {
	t.Parallel()
	f := newReturnedFuneral(t)
	f.huyen.resultSays(f.part, "NGUYỄN VĂN TÁM")
	f.rectify("form-deceased_name", "Nguyễn Văn Chín")
	f.huyen.get(f.part+"/correct").fill("/correct", "reason", "Sai tên", "pin", trustmock.PIN).sees()
	f.huyen.resultSays(f.part, "NGUYỄN VĂN CHÍN")
}

func TestAReplacementIsSignedWhereTheKeyIs(t *testing.T) {
	t.Parallel()
	for _, place := range []signing.Place{signing.OnPC, signing.MySign} {
		t.Run(string(place), func(t *testing.T) {
			f := newReturnedFuneral(t)
			k := f.nodes[district].newOwnKey(t, f.signing(t), "huyen").at(place)
			f.huyen.get(f.part+"/correct").previews("/correct", "field-amount", "9000000", "reason", "Sai mức")
			k.signs(f.huyen.fill("/correct")).sees("Đã cấp bản thay thế")
			f.huyen.resultSays(f.part, "9.000.000", "Thôn Đông")
			check(t, f.nodes[island].browser(t), resultAt(f.huyen, f.part), "", nil).sees("Tệp đúng như khi được ký")
		})
	}
}

func TestASuccessorReplacesFromWhatWasTypedAndHandsOver(t *testing.T) {
	t.Parallel()
	f := newReturnedFuneral(t)
	f.rectify("name", "Nguyễn Văn Hài")
	f.staff("moi", island)
	f.Closed = successors{district: {island}, commune: {island}}
	f.later(6 * 24 * time.Hour)
	for login, closed := range map[string]directory.OfficeCode{"qt.huyen": district, "qt.xa": commune} {
		f.admin(login, closed)
		must(t, f.nodes[closed].Giver.Order(t.Context(), f.Accounts[login], island))
		must(t, f.nodes[closed].Giver.GiveAll(t.Context()))
	}
	f.settle()
	moi := f.nodes[island].officer(t, "moi").get("/vi/desk").sees(compareTask)
	moi.get(f.part+"/correct").fill("/correct", "reason", "Sai tên").sees("Đã cấp bản thay thế")
	moi.get(handPile).fill(handPile, "all", "shown").sees("Đã ghi nhận văn bản đã ký")
	moi.resultSays(f.part, "Nguyễn Văn Hài", "10.800.000", "thay thế Quyết định số 01/QĐ")
	f.settle()
	moi.get(returnPath).sees(replacementWaits).link("?dossier=").fill("/replacement").sees().omits(replacementWaits)
}

func TestARecordsClerkIssuesADirectDecisionAndANoticeIsReplaced(t *testing.T) {
	t.Parallel()
	_, b, paths := newProvince(t).atDistrict(t, 2)
	b.get(paths[1]+"/decide").fill("/decide", "outcome", "rejected", "reason", "Đã nhận hỗ trợ", "pin",
		trustmock.PIN).sees()
	b.get(bookPage+"/settings").fill("/settings", "sign", "UBND", "clerk-huyen", "true")
	b.get(paths[0]+"/decide").previews("/decide", funeralFields[2:]...).
		fill("/decide", "outcome", "approved", "pin", trustmock.PIN)
	b.sees().get(issuePage+"?all").fill(issuePage).sees("01/QĐ-UBND").resultSays(paths[0], "10.800.000")

	b.get(paths[1]+"/correct").fill("/correct", "reason", "Sai số", "pin", trustmock.PIN).says("Nhập số do văn thư cấp")
	b.previews("/correct", "number", "02/TB-UBND").fill("/correct", "pin", trustmock.PIN).sees("Đã cấp bản thay thế")
	b.resultSays(paths[1], "THÔNG BÁO", "Đã nhận hỗ trợ", "số 01/TB-UBND ngày")
}
