package web

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/web/ui"
)

const (
	handPile     = "/vi/desk/by-hand"
	handDossier  = "/vi/dossiers/H32.22327-261125-0001"
	unsignedSays = "Đã có kết quả, chưa ký"
)

// approvedWithoutKey has a commune approve a dossier by itself. The officer is on the page that follows.
func approvedWithoutKey(t *testing.T) (citizen, officer *browser, at string) {
	p := newProvince(t)
	all := slices.Clone(p.full.Procedures) // other tests share the catalogue
	i := slices.IndexFunc(all, func(x directory.Procedure) bool { return x.Code == funeral })
	all[i].Route = slices.Clone(all[i].Route)
	all[i].Route[1].Level = ""
	p.full.Procedures = all

	p.staff("xa", commune)
	citizen = p.nodes[commune].registered(t, "hai.nguyen")
	officer = p.nodes[commune].officer(t, "xa")

	code := fileWhole(t, citizen, "Vĩnh Hòa")
	p.carry()
	officer.get("/vi/desk/submissions/" + code).fill("/accept")
	at, _, _ = strings.Cut(officer.path, "?")
	officer.get(at+"/draft").proposes("", nil, "number", "7/QĐ-UBND").get(at + "/review").fill(queuePage)
	return citizen, officer, at
}

func TestAResultIsReadyOnceItsSheetIsConfirmed(t *testing.T) {
	t.Parallel()
	hai, b, at := approvedWithoutKey(t)
	confirm := b.form(handPile)
	b.link("/by-hand/print").showsPDF()

	b.get("/vi/desk").sees("Chờ ký tay")
	b.get("/vi/desk/list?view=return").sees("Chờ ký tay")
	b.get(at).sees(unsignedSays).omits("Trang tra cứu ghi")
	b.link("/by-hand?").sees("7-QĐ-UBND").fill(handPile).says("Đánh dấu những văn bản")
	hai.get(handDossier).sees("Đã có quyết định").omits("7-QĐ-UBND")
	hai.get("/vi/dossiers").sees("Đang giải quyết")

	b.send(confirm, "", nil, "all", "shown").sees("Đã ghi nhận văn bản đã ký")
	b.get(at).sees("Xác nhận đã ký tay", "chỉ để đọc").omits(unsignedSays)
	if strings.Contains(b.get(at+"/return").sees().body, `value="electronic"`) {
		t.Error("a sheet of paper can be delivered online")
	}

	hai.get(handDossier).sees("7-QĐ-UBND", "đến nhận bản giấy", "chỉ để đọc")
	if n := hai.countLinks("/proof") + hai.countLinks("/use"); n != 0 {
		t.Errorf("links that offer the print as an original = %d, want 0", n)
	}
	file := strings.TrimSuffix(hai.link("/open").path, "/open")
	if name := hai.header.Get("Content-Disposition"); !strings.Contains(name, "tham%20kh") {
		t.Errorf("the print is not named as being for information: %s", name)
	}
	check(t, hai, hai.get(file+"/proof").sees().body, "", nil).says("Không phải bản chính").omits("Hợp lệ")
	hai.get(file + "/check").sees("Không phải bản chính").omits("Hợp lệ")
}

func TestConfirmingLeadsOnlyOnceASheetIsPrinted(t *testing.T) {
	t.Parallel()
	const filled = `<button name="all" value="shown">`
	_, b, _ := approvedWithoutKey(t)
	b.lacks(filled)
	b.get(handPile).lacks(filled)

	b.link("/by-hand/print").showsPDF()
	if !strings.Contains(b.get(handPile).body, filled) {
		t.Error("the printed sheet has no filled button that confirms it")
	}
}

func TestAScanTakesThePlaceOfThePrint(t *testing.T) {
	t.Parallel()
	hai, b, at := approvedWithoutKey(t)
	scan := strings.Replace(at, "/dossiers/", "/by-hand/", 1)

	scan = b.get(handPile).link(scan).path
	b.attach(b.form(scan), "", nil).says("Chọn bản quét")
	b.attach(b.form(scan), "quet.pdf", pdf).sees("Đã lưu bản quét", "Không có văn bản nào chờ")

	if hai.get(handDossier).sees("Bản quét của bản giấy").link("/open").body != string(pdf) {
		t.Error("the applicant does not get the scan")
	}
	check(t, hai, hai.get(handDossier+"/evidence").body, "quet.pdf", pdf).sees("Hãy yêu cầu bản giấy")
}

func TestTheReturnPageConfirmsASheet(t *testing.T) {
	t.Parallel()
	_, b, at := approvedWithoutKey(t)

	b.get(strings.Replace(at, "/dossiers/", "/return?dossier=", 1)).sees(unsignedSays, "Chỉ trao hoặc gửi bản giấy")
	b.fill(handPile, "all", "shown").sees("Ghi nhận đã trả").omits(unsignedSays)
}

func TestAReplacementIsUnsignedUntilItIsHandedOver(t *testing.T) {
	t.Parallel()
	hai, b, at := approvedWithoutKey(t)
	stale := b.form(handPile)
	b.get(at+"/return").fill("/return", "method", "desk").sees()
	b.get(at+"/correct").fill("/correct", "reason", "Sai tên").sees(unsignedSays)

	b.send(stale, "", nil, "all", "shown").sees("Chỉ ghi nhận những văn bản còn chờ ký", "08-QĐ")
	hai.get(handDossier).sees("Sai tên").omits("08-QĐ")

	b.get(strings.Replace(at, "/dossiers/", "/return?dossier=", 1)).sees(unsignedSays).fill("/replacement").sees()
	hai.get(handDossier).sees("08-QĐ")
}

func TestTheDeskDeliversNoSheetElectronically(t *testing.T) {
	t.Parallel()
	_, b, at := approvedWithoutKey(t)
	b.get(at+"/return").fill("/return", "method", "electronic").says("không trả trực tuyến")
	b.get(at+"/delivery").fill("/delivery", "method", "electronic").says("không trả trực tuyến")

	ofAProgram := b.get(at + "/return").form("/return")
	ofAProgram.values.Del(ui.ShownField)
	b.send(ofAProgram, "", nil, "method", "electronic", "reason", "Thu sau").says("không trả trực tuyến")
}

func TestTheDeskDeliversNothingElectronicallyWithoutAnAccount(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)
	at := b.takesPapers(1, saleOfLand)
	b.get(at + "/delivery").lacks(`value="electronic"`)
	b.fill("/delivery", "method", "electronic").says("chưa có tài khoản")
}

func TestThePileOffersAFileThatItCannotPrint(t *testing.T) {
	t.Parallel()
	_, b, at := approvedWithoutKey(t)
	unreadable := []byte("%PDF-1.4\n")
	b.attach(b.get(at+"/correct").form("/correct"), "qd.pdf", unreadable, "reason", "Sai tên").sees()

	if got := b.get(handPile).link("/by-hand/print").body; got != string(unreadable) {
		t.Errorf("the pile gave %d bytes, want the file", len(got))
	}
}

func TestAnEndLeavesItsNoticeAndItsRefundToDo(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, birthAlone, "form-copies_wanted", "true", "form-copies", "3")
	b.takesCash(at)
	b.get(at+"/stop").fill("/stop", "cause", "1", "standard", "Không còn nhu cầu thực hiện thủ tục.").sees()

	b.get(at).sees("Còn phải làm", "Ký và gửi", "Hoàn 24.000")
	b.get(handPile).sees("Thông báo dừng").link("/stop").showsPDF()
	control := b.get(handPile).first(`name="(\w+)" value="\w{64}/stop"`)
	b.enter(control, b.first(`value="(\w{64}/stop)"`)).sees("Đã ghi nhận")
	b.get(at).sees("Hoàn 24.000").omits("Ký và gửi")
}

func TestARecallHasItsLetterAndARegistersResultIsReplacedWithoutAFile(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, birthAlone)
	b.issues(at, nil, "61").sees().get(handPile).signsAll()
	b.get(returnPath).looksFor(cardOf(1)).enter().sees("Đã ghi nhận trả kết quả")

	doesAct(b.get(at), "/recall", "reason", "Cấp nhầm").sees("Còn phải làm", "Thông báo thu hồi")
	b.get(handPile).link("/recall").printSays("Cấp nhầm")
	b.get(at+"/correct").fill("/correct", "reason", "Đã cấp lại").sees("Đã cấp lại")
}

func TestTheButtonConfirmsNoOtherPaperThanWasJustPrinted(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	birth, refused := b.takesWhole(1, birthAlone), b.takesWhole(2, "1.014027")
	b.issues(birth, nil, "61").sees()
	b.get(refused+"/draft").proposes("", nil, "outcome", "rejected", "reason", "Chưa đủ tuổi")
	b.get(refused + "/review").fill(queuePage).sees()

	confirm := b.get(handPile).lastForm(handPile)
	b.link("/by-hand/print").showsPDF()
	b.send(confirm, "", nil, "all", "shown").says("vừa được in", "Xác nhận 2 văn bản")
}

func TestALetterToAnOutsideBodyIsInThePileUntilItsAnswer(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.sendsByLetter()
	b.get(handPile).sees("Văn bản đề nghị phối hợp").link("/refer").showsPDF()

	b.mainAction(at).answersWithFile("1")
	b.get(handPile).omits("Văn bản đề nghị phối hợp")
}
