package web

import (
	"context"
	"fmt"
	"math"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/scantest"
	"motcua/node/web/pages/reuse"
)

const (
	ecopyVisit = "/vi/desk/certify"
	ecopyPile  = ecopyVisit + "/pile"
	ecopyTitle = "Bản sao điện tử có chứng thực: "
)

// copyWard is the commune with its book of copies, a clerk and a chairman who has a key.
type copyWard struct {
	*province
	node         *node
	clerk, chair *browser
	ca           *trustmock.Authority
}

func newCopyWard(t *testing.T) *copyWard {
	p := family(t)
	p.staff("vinh", commune)
	chair := p.Accounts["vinh"]
	chair.Name, chair.Grants = "Đinh Quang Vinh", []directory.Grant{{Office: commune, Role: directory.Signatory}}
	p.putAccount(chair)
	w := &copyWard{province: p, node: p.nodes[commune], ca: p.signing(t)}
	w.connect("id-vinh", signer.Office)
	w.node.makeReceipts()
	w.clerk, w.chair = w.node.officer(t, "xa"), w.node.officer(t, "vinh")
	books := w.node.Certification
	must(t, books.GoOn(t.Context(), p.Accounts["xa"],
		certification.GoOn{Series: books.Current(certentry.Copies), Last: 124}))
	return w
}

func (w *copyWard) connect(holders ...string) { w.node.Signing.Connect(w.program(holders...)) }

func (w *copyWard) program(holders ...string) signing.Program {
	var slots []*signer.Slot
	for _, holder := range holders {
		slot := w.ca.Issue("Khóa "+holder, trustmock.ECDSA()).Slot(holder)
		if slot.Picture = trustmock.Hand(); holder == signer.Office {
			slot.Picture = sealPicture()
		}
		slots = append(slots, slot)
	}
	return w.ca.Program(slots...)
}

// asks types a visit of Sáu with electronic copies of one page each, up to where Enter would store it.
func (w *copyWard) asks(titles ...string) *browser {
	typed := []string{"identity", sauNumber, "name", sauName}
	for i, title := range titles {
		line := fmt.Sprintf("p%d-", i+1)
		typed = append(typed, line+"paper", title, line+"pages", "1", line+"electronic", "true")
	}
	return w.clerk.get(ecopyVisit).enter(typed...)
}

// scans uploads an original and saves it.
func (w *copyWard) scans(words string, typed ...string) *browser {
	w.clerk.attach(*w.clerk.last(), "a.jpg", scantest.Written(words))
	return w.clerk.enter(append(typed, "do", "save")...)
}

func (w *copyWard) signsAll(pin string) *browser {
	return w.chair.get(ecopyPile).enter("all", "shown", "pin", pin)
}

func (w *copyWard) entry(number int) string {
	return fmt.Sprintf("%s/entries/%d-copies-%d", ecopyVisit, w.clock().Year(), number)
}

// keeps fails unless the node's file store has so many files, all of them held.
func (w *copyWard) keeps(want int) {
	w.t.Helper()
	var files, held int
	must(w.t, w.node.Blobs.Each(w.t.Context(), func(blob.Entry) error { files++; return nil }),
		w.node.Store.Blobs(func(digest.Digest) error { held++; return nil }))
	if files != want || held != want {
		w.t.Fatalf("the node has %d files and holds %d, want %d", files, held, want)
	}
}

// codes are the two that a slip has.
func (w *copyWard) codes(number uint32) (dossier, secret string) {
	books := w.node.Certification
	e, errEntry := books.Entry(w.t.Context(), w.Accounts["xa"],
		certentry.Ref{Series: books.Current(certentry.Copies), Number: number})
	c, err := books.ECopyOf(e)
	must(w.t, errEntry, err)
	return e.Code, c.PickUp
}

// restarts forgets what the node has only in memory: its trays.
func (w *copyWard) restarts() {
	old := &w.node.Trays
	*old = attachment.Trays{
		Env: old.Env, Ledger: old.Ledger, Holdings: old.Holdings, Folder: old.Folder, Acts: old.Acts,
		Rights: old.Rights,
	}
}

func TestAnElectronicCopyIsSignedWithTheLineCutAndOnlyItIsKept(t *testing.T) {
	t.Parallel()
	w := newCopyWard(t)
	sau := w.node.portalOf(t, "sau")
	w.setLine(commune, false)
	w.asks("Thẻ căn cước", "Sổ đỏ").enter("p2-copies", "2").sees("1: 2.000", "2: 6.000").enter()
	w.clerk.sees("Quét bản chính: Thẻ căn cước", "số chứng thực 125").holds("kind", "card", "owner", sauName)
	w.chair.get(ecopyPile).sees("Chưa quét bản chính").omits("Mã PIN")
	tray := w.clerk.attach(*w.clerk.last(), "a.jpg", scantest.Written("Can cuoc")).first(`<img[^>]* src="([^"]+)`)
	if got := w.node.officer(t, "xa").get(tray).header.Get("Content-Type"); got != blob.JPEG {
		t.Errorf("the clerk sees the page as %q", got)
	}
	w.node.officer(t, "xa").get(w.entry(126)+"/scan").holds("kind", "-")
	w.clerk.enter("do", "save").sees("Quét bản chính: Sổ đỏ").holds("kind", "-")
	w.scans("So do", "kind", "land").sees("125, 126", "In phiếu nhận bản điện tử").prints()
	w.keeps(2)
	w.clerk.get(w.entry(125)).sees().omits("In lời chứng")
	w.clerk.get(ecopyVisit + "/print?entry=" + path.Base(w.entry(125))).isRefused(http.StatusGone)

	picture := w.chair.get(ecopyPile).sees("1 bản điện tử", "2 bản giấy").first(`<img[^>]* src="([^"]+)`)
	if got := w.chair.get(picture).header.Get("Content-Type"); got != blob.JPEG {
		t.Errorf("the signer sees the page as %q", got)
	}
	if !strings.HasPrefix(w.chair.get(w.entry(125)+"/draft").body, "%PDF") {
		t.Error("the signer gets no draft")
	}
	w.signsAll("").says("Nhập mã PIN")
	w.signsAll("sai-pin").says("Mã PIN không đúng")
	uses, _ := w.node.Signing.Uses(math.MaxInt64, 9)
	if uses = slices.DeleteFunc(uses, func(u signing.Use) bool { return u.Refusal == "" }); len(uses) != 1 ||
		strings.Contains(w.chair.body, "sai-pin") {
		t.Errorf("a wrong PIN is shown again, or was tried more than once: %v", uses)
	}
	sent := *w.chair.get(ecopyPile).last()
	w.chair.send(sent, "", nil, "all", "shown", "pin", trustmock.PIN).sees("Đã ghi nhận văn bản").omits("Thẻ căn cước")
	w.chair.send(sent, "", nil, "all", "shown", "pin", trustmock.PIN).sees()
	w.keeps(2)
	for _, gone := range []string{picture, w.entry(125) + "/draft"} {
		w.chair.get(gone).isRefused(http.StatusNotFound)
	}
	w.clerk.get(tray).says("đã được ký hoặc")
	w.clerk.get(w.entry(125)).sees("Bản quét đã xóa").link("/desk/dossiers/").omits(".pdf")

	sau.get("/vi/papers").sees(ecopyTitle+"Thẻ căn cước", ecopyTitle+"Giấy chứng nhận quyền sử dụng đất (Sổ đỏ)")
	signed := sau.link("/papers/").body
	has := func(words string) bool { // a JPEG loses its notes, and keeps its pixels
		picture := scantest.Written(words)
		return strings.Contains(signed, string(picture[len(picture)/2:]))
	}
	if !has("Can cuoc") || has("So do") {
		t.Error("the file does not have its own scan alone")
	}
	check(t, w.node.browser(t), signed, "", nil).
		sees("Tệp đúng như khi được ký", "Khóa id-vinh", "Khóa office", "Chưa bị đính chính hay thu hồi")
	w.chair.get("/vi/desk/lead/index").sees("Có cấp trong kỳ")
}

// signedCopy has signed no. 125, a copy of Sáu's card.
func signedCopy(t *testing.T) *copyWard {
	w := newCopyWard(t)
	w.asks("Thẻ căn cước").enter()
	w.scans("Can cuoc")
	w.signsAll(trustmock.PIN).sees()
	must(t, w.node.Whom.Pointers.Tell(t.Context()))
	return w
}

func TestAnElectronicCopyReachesItsOwnerAtAnyOffice(t *testing.T) {
	t.Parallel()
	w := newCopyWard(t)
	far, sau := w.nodes[island], w.Accounts["sau"]
	delete(w.Accounts, "sau")
	w.asks("Thẻ căn cước").enter()
	w.scans("Can cuoc")
	code, secret := w.codes(125)
	picksUp := func(code, secret string) *browser {
		return far.browser(t).get("/vi/track").link("/copies").fill("/copies", "code", code, "secret", secret)
	}
	picksUp(code, secret).says("chưa được ký")
	w.signsAll(trustmock.PIN).sees()
	picksUp(code, strings.Repeat("A", len(secret))).says("Không có bản sao nào")
	picksUp(code, "-").says("Không có bản sao nào")
	picksUp("125", secret).says(i18n.VI.T("fault.code"))
	signed := picksUp(strings.ToLower(code), strings.ToLower(secret[:4]+" - "+secret[4:])).body
	check(t, far.browser(t), signed, "", nil).sees("Tệp đúng như khi được ký")

	must(t, w.node.Whom.Pointers.Tell(t.Context()))
	unproved := sau
	unproved.Proofs.Identity, w.Accounts["sau"] = "", sau
	download := far.portalOf(t, "sau").get("/vi/papers").link("/papers/")
	if download.body != signed {
		t.Error("the account gets another file than the slip")
	}
	far.portalOf(t, "lan").get(download.path).isRefused(http.StatusNotFound)
	unproved.Version++
	w.putAccount(unproved)
	far.portalOf(t, "sau").get(download.path).isRefused(http.StatusNotFound)

	w.chair.get(w.clerk.get(w.entry(125)).link("/slip").sees().path).isRefused(http.StatusForbidden)
	w.setLine(commune, false)
	picksUp(code, secret).says("Chưa liên lạc được")
	w.later(24 * time.Hour)
	w.node.officer(t, "xa").get(w.entry(125)).sees().omits("In phiếu nhận")
}

func TestAnElectronicCopyIsOfferedAtTheNextFilingUntilItIsStruckOut(t *testing.T) {
	t.Parallel()
	w := signedCopy(t)
	code, secret := w.codes(125)
	w.staff("dao", island)
	far := w.nodes[island]
	signed := far.portalOf(t, "sau").get("/vi/papers").link("/papers/").body
	comes := func(desk *browser) *browser {
		return desk.get(counterPath).enter("identity", sauCard).enter("q", "1.011607")
	}
	online := func() *browser {
		sau := far.portalOf(t, "sau").beginsFor(reuse.ForMe, oldAgePension, island)
		return sau.get(sau.sees().path + "/reuse")
	}
	online().sees(ecopyTitle + "Thẻ căn cước").enter().link("/papers").sees("Bản sao chứng thực 125")
	other := comes(far.officer(t, "dao")).confirms().asksElsewhere(far).sees(ecopyTitle + "Thẻ căn cước")
	taken := other.enter().link("/desk/dossiers/").sees("Chữ ký số hợp lệ").path
	if strings.Contains(comes(w.clerk).sees(ecopyTitle+"Thẻ căn cước").body, "/desk/view/") {
		t.Error("the office's own counter can look at the copy without taking it")
	}

	w.chair.get(w.entry(125)+"/strike").sees("bị thu hồi").enter("why", "Bản chính bị tẩy xóa").sees("Đã thu hồi")
	w.keeps(0)
	check(t, far.browser(t), signed, "", nil).sees("Không còn giá trị", "đã bị thu hồi")
	other.get(taken).sees("đã bị thu hồi")
	must(t, far.Whom.Pointers.Tell(t.Context()))
	online().omits("Bản sao chứng thực 125")
	comes(w.clerk).omits(ecopyTitle)
	for _, typed := range []string{secret, "-"} {
		far.browser(t).get("/vi/copies").fill("/copies", "code", code, "secret", typed).says("Không có bản sao nào")
	}
	w.clerk.get(w.entry(125)).link("/certify?dossier=").holds("p1-electronic", "true", "p1-copies", "")
}

func TestAStruckCopyStaysInTheDossierThatTookIt(t *testing.T) {
	t.Parallel()
	w := signedCopy(t)
	w.clerk.get(counterPath).enter("identity", sauCard).enter("q", "1.011607").confirms().enter()
	file := w.clerk.link("/desk/dossiers/").link("/desk/files/").path
	w.chair.get(w.entry(125)+"/strike").enter("why", "Sai").sees()
	w.keeps(1)
	check(t, w.node.browser(t), w.clerk.get(file).body, "", nil).sees("đã bị thu hồi")
}

func TestAScanThatIsReplacedOrStruckOutIsErased(t *testing.T) {
	t.Parallel()
	w := newCopyWard(t)
	folder := t.TempDir()
	w.node.Trays.Folder.Path = folder
	original := filepath.Join(folder, "scan.pdf")
	must(t, os.WriteFile(original, scantest.PDF(scantest.Written("Mot"), scantest.Written("Hai")), 0o600),
		os.Chtimes(original, w.clock().Add(-time.Hour), w.clock().Add(-time.Hour)))
	w.asks("Giấy xác nhận tình trạng hôn nhân", "Học bạ").enter()
	w.clerk.enter("do", "add", "found", w.clerk.first(`name="found" value="(\w+)"`))
	w.clerk.enter("do", "save").says("Đã chọn 2 trang, sổ ghi 1 trang", "Nhập ngày cấp")
	w.clerk.enter("do", "save", "whole", "true", "date", "02/11/2026").sees("Quét bản chính: Học bạ")
	if left, _ := os.ReadDir(folder); len(left) > 0 {
		t.Errorf("the scanner's folder still has %v", left)
	}
	w.clerk.attach(*w.clerk.last(), "a.jpg", scantest.Written("Hoc ba")).sees("1 trang")
	w.clerk.get(w.entry(126)+"/strike").enter("why", "Ghi nhầm").sees("Không cấp")
	w.keeps(1)

	stale := *w.chair.get(ecopyPile).sees("Quét 2 trang, sổ ghi 1").last()
	w.clerk.get(w.entry(125)).link("/scan").sees("Chưa có trang")
	w.scans("Ba", "date", "02/11/2026").sees("Đã quét")
	w.keeps(1)
	w.chair.send(stale, "", nil, "all", "shown", "pin", trustmock.PIN).says("Số 125 chưa được ký", "đã thay đổi")
	w.clerk.get(w.entry(125)+"/strike").enter("why", "Người dân rút").sees("Không cấp")
	w.keeps(0)
	must(t, w.node.Store.View(func(tx *store.Tx) error {
		recalls, err := store.RecallsOf(tx).List("")
		if len(recalls) > 0 {
			t.Errorf("what was never signed is recalled: %v", recalls)
		}
		return err
	}))
}

func TestAnElectronicCopyGoesOnAfterARestart(t *testing.T) {
	t.Parallel()
	w := newCopyWard(t)
	w.asks("Thẻ căn cước").enter()
	w.clerk.attach(*w.clerk.last(), "a.jpg", scantest.Written("Can cuoc"))
	w.restarts()
	w.clerk.enter("do", "save").says("Chưa lưu: có trang")
	w.clerk.get("/vi/desk").sees("Bản sao điện tử chưa quét").link("/entries/").link("/scan")
	w.scans("Can cuoc").sees("Đã quét")
	w.restarts()
	w.signsAll(trustmock.PIN).sees()
	w.restarts()
	if !strings.HasPrefix(w.node.portalOf(t, "sau").get("/vi/papers").link("/papers/").body, "%PDF") {
		t.Error("the owner gets no file")
	}
}

// interrupted lets something happen between the official's signature and the office's.
type interrupted struct {
	signing.Program
	between func() error
}

func (p interrupted) Sign(ctx context.Context, r signer.Request) ([]byte, error) {
	if r.Holder == signer.Office {
		if err := p.between(); err != nil {
			return nil, err
		}
	}
	return p.Program.Sign(ctx, r)
}

func TestAnElectronicCopyThatIsHalfSignedLeavesNoFile(t *testing.T) {
	t.Parallel()
	w := newCopyWard(t)
	w.asks("Thẻ căn cước").enter()
	w.scans("Can cuoc")
	program, books := w.program("id-vinh", signer.Office), w.node.Certification
	w.node.Signing.Connect(interrupted{program, func() error { return signer.ErrUnavailable }})
	w.signsAll(trustmock.PIN).says("không trả lời", "Thẻ căn cước")
	w.keeps(1)
	w.node.Signing.Connect(interrupted{program, func() error {
		ref := certentry.Ref{Series: books.Current(certentry.Copies), Number: 125}
		return books.Strike(t.Context(), w.Accounts["xa"], ref, "Người dân rút")
	}})
	w.signsAll(trustmock.PIN).says("Số 125 chưa được ký", "đã bị gạch")
	w.keeps(0)
}

func TestASignedFileIsNoScanOfAnOriginal(t *testing.T) {
	t.Parallel()
	w := signedCopy(t)
	signed := []byte(w.node.portalOf(t, "sau").get("/vi/papers").link("/papers/").body)
	w.asks("Học bạ").enter()
	w.clerk.attach(*w.clerk.last(), "a.pdf", signed)
	w.clerk.enter("do", "save", "whole", "true", "keep", "true").says("đã ký số hoặc bị khóa")
}

func TestWithoutKeysNoNumberIsGivenAndNoFeeTaken(t *testing.T) {
	t.Parallel()
	w := newCopyWard(t)
	for words, holders := range map[string][]string{
		"chưa cài đặt ký số": nil, "khóa ký số của cơ quan. Bỏ": {"id-vinh"}, "Người ký này chưa có khóa": {signer.Office},
	} {
		if w.connect(holders...); holders == nil {
			w.node.Signing.Connect(nil)
		}
		w.asks("Thẻ căn cước").says(words).enter().says(words)
	}
	w.connect("id-vinh", signer.Office)
	w.asks("Thẻ căn cước").enter("p1-kind", "signature").says("Chỉ bản sao từ bản chính")
	if roots := w.node.roots(); len(roots) > 0 {
		t.Errorf("%d dossiers were made", len(roots))
	}
}
