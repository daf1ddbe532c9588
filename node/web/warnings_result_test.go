package web

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/node/document/layout"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
	"motcua/node/web/ui"
)

const (
	payeeDiffers  = "cách nhận tiền không có trong hồ sơ"
	partyDiffers  = "ghi người khác với hồ sơ"
	yearDiffers   = "không khớp với số định danh"
	strangersFile = "Có nhầm tệp không?"
)

// takesSausPension receives an ordinary pension that is paid in cash.
func (b *browser) takesSausPension() string {
	b.t.Helper()
	b.get(counterPath).enter("identity", sauCard).enter("q", "1.014027")
	b.enter("confirm", "store", "look", "1", "form-request_kind", "grant", "form-collected_by", "self",
		"form-payout.way", "cash")
	return b.stores().first(`(/vi/desk/dossiers/\w+)`)
}

// sausDecision is what is typed into her decision, with some changes.
func sausDecision(changes ...string) []string {
	return slices.Concat([]string{
		"outcome", "approved", "field-name", "TRẦN THỊ SÁU", "field-identity", "056150000777", "field-born", "02/03/1950",
		"field-sex", "female", "field-residence", "Thôn Lương Sơn, xã Diên Khánh, tỉnh Khánh Hòa",
		"field-group", "Từ đủ 75 tuổi", "field-month", "11/2026", "field-collector", "self", "field-payout", "cash",
		"field-proposer", "Trưởng phòng Văn hóa - Xã hội",
	}, changes)
}

func TestADraftForAnotherPersonOrPayeeWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesSausPension()
	proposes := func(changes ...string) *browser {
		return b.get(at+"/draft").proposes("", nil, sausDecision(changes...)...).sees("Đã trình")
	}
	proposes().ticksInAll(1)
	proposes("field-payout", "account", "field-account", "LE THI MAI, 123456789").ticksInAll(0).sees(payeeDiffers, "MAI")
	proposes("field-collector", "other", "field-collector_name", "Lê Thị Mai").ticksInAll(0).sees(payeeDiffers)
	proposes("field-name", "Lê Thị Mai").ticksInAll(0).sees(partyDiffers)
	proposes("field-name", "Tran Thi Sau", "field-identity", "056150000778").ticksInAll(0).sees(partyDiffers)
	proposes("field-born", "1945").ticksInAll(0).sees(yearDiffers)
	proposes().ticksInAll(1).fill(queuePage).sees()
	b.resultSays(at, "tiền mặt")
}

func TestWhatASignatoryTypesWarnsAndIsRecorded(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesSausPension()
	b.get(at + "/step").fill("/step")
	b.get(at+"/decide").previews("/decide", sausDecision()...).lacks(anyWarning)
	b.previews("/decide", "field-amount", "5.400.000").fill("/decide", ui.ShownField, "").says(warningArrived)
	b.fill("/decide").sees("Cảnh báo khi ra quyết định", "Đã hiển thị: Số tiền 5.400.000")
	b.get(at + "/correct").omits(payeeDiffers)
	b.fill("/correct", "reason", "Sai", "field-payout", "account", "field-account", "123456789").says(payeeDiffers)
	b.fill("/correct").sees("Cảnh báo khi đính chính kết quả", "Đã hiển thị: Dự thảo ghi người nhận")
	b.resultSays(at, "thay thế Quyết định số 01/QĐ-UBND")
}

func TestASignatorysFileWarnsAndIsRecorded(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	file := func(title string) []byte {
		return officetest.MustOf(layout.PDF(layout.Sheet{Title: title}, layout.A4))
	}
	decides := func(at, title, number string) *browser {
		b.get(at + "/step").fill("/step")
		return b.attach(b.get(at+"/decide").form("/decide"), "qd.pdf", file(title), "outcome", "approved", "number", number)
	}
	first, second := b.takesWhole(1, "1.014027"), b.takesWhole(2, "1.014027")
	decides(first, "01/QĐ-UBND Nguyễn Văn Hải", "01/QĐ-UBND").sees().omits("Cảnh báo khi")
	decides(second, "Lê Thị Khác", "3000/QĐ-UBND").says(warningArrived, strangersFile, "không có số văn bản", "vượt xa")
	b.fill("/decide").sees("qd.pdf", strangersFile, "Đã hiển thị: Số 3000/QĐ")

	script := b.get(first + "/correct").form("/correct")
	script.values.Del(ui.ShownField)
	b.attach(script, "khac.pdf", file("Lê Thị Khác"), "reason", "Sai").says(warningArrived, strangersFile)
	b.fill("/correct").sees(strangersFile).omits("Không được hiển thị")
	b.get(first+"/correct").previews("/correct", sausDecision("field-request", "grant", "reason", "Sai")...)
	b.fill("/correct").sees().resultSays(first, "thay thế kết quả đã cấp ngày 25/11/2026")
}

func TestAYearOfBirthThatContradictsTheNumberWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, "1.014027", "form-person.born", "02/02/1945")
	b.get(at).sees("Năm sinh 1945 " + yearDiffers)
	at = b.takesWhole(2, "1.000656", "form-deceased.born", "1985",
		"form-deceased.paper.kind", "card", "form-deceased.paper.number", numberOf(3))
	b.get(at).lacks(anyWarning)
	b.get(at+"/rectify").enter("form-deceased.born", "1958", "reason", "Theo lời khai").sees(yearDiffers)
}

func TestOnlyADocumentThatIsNotWaivedWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	b.get(b.takesInWithoutPapers(1, "1.013225", "pay-means", "0") + "/draft").sees("Thiếu giấy tờ bắt buộc")
	waived := b.takesInWithoutPapers(2, "1.013225", "pay-means", "0", "waived", "true")
	b.get(waived).sees("Cảnh báo khi tiếp nhận").lacks(anyWarning)
}

func TestOneNumberUnderTwoNamesWarnsInTheBooks(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	const deed = certifyPath + "/deed"
	b.takesWhole(1, birthAlone)
	b.get(deed).enter(sale...).enter().sees("Giao dịch: số 01")
	sellsTo := func(card string) *browser {
		return b.get(deed).enter(slices.Concat(sale, []string{"b1-identity", card, "plot1-serial", "CS 654321"})...)
	}
	for _, card := range []string{baCard, cardOf(1)} { // known from an entry, and from a dossier
		sellsTo(card).omits("hai họ tên")
		sellsTo(strings.Replace(card, "Văn", "Hữu", 1)).sees("hai họ tên")
	}
}

func TestAPINThatStandsBehindTheFileSigns(t *testing.T) {
	t.Parallel()
	_, b, paths := newProvince(t).atDistrict(t, 1)
	f := b.get(paths[0] + "/decide").form("/decide")
	if !slices.Contains(f.afterFile, "pin") {
		t.Fatalf("behind the file = %v, want the PIN", f.afterFile)
	}
	file := officetest.MustOf(layout.PDF(layout.Sheet{Title: "01/QĐ-UBND Nguyễn Văn Hải"}, layout.A4))
	b.attach(f, "qd.pdf", file, "outcome", "approved", "number", "01/QĐ-UBND", "pin",
		trustmock.PIN).sees("Chữ ký số hợp lệ")
}

func TestAnotherMaritalStatusThanInTheFormWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, "1.004873", "form-status", "married")
	b.get(at+"/draft").fill("/draft", "field-status", "married").get(at).omits("nhưng tờ khai ghi")
	b.get(at+"/draft").fill("/draft", "field-status", "single").get(at).sees("nhưng tờ khai ghi “Đang có vợ hoặc chồng”")
}

// grantsSau decides her pension, past any warning.
func (b *browser) grantsSau(at string, changes ...string) *browser {
	b.t.Helper()
	b.get(at + "/step").fill("/step")
	return b.get(at+"/decide").previews("/decide", sausDecision(changes...)...).fill("/decide").sees()
}

func TestASecondPensionWarnsUntilTheFirstIsRecalled(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	const drawsIt, recalled = "đã có quyết định hưởng trợ cấp này", "Kết quả bị thu hồi"
	first := b.takesSausPension()
	b.grantsSau(first).get(first).omits(drawsIt).omits(recalled)
	b.get(first+"/return").fill("/return", "method", "desk").sees("Đã trả kết quả")
	second := b.takesSausPension()
	b.get(second+"/draft").proposes("", nil, sausDecision()...).ticksInAll(0).sees(drawsIt)
	b.get(first+"/recall").fill("/recall", "reason", "Cấp nhầm").get(first).sees(recalled)
	b.ticksInAll(1)
}

func TestWarningsAboutAResultStayUntilItIsReplaced(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesSausPension()
	warns := func(want int) {
		t.Helper()
		if ids := ui.WarningsShown(b.get(at + "/return").form("/return").values); len(ids) != want {
			t.Errorf("warnings at hand-over = %d, want %d: %s", len(ids), want, b.text())
		}
	}
	b.grantsSau(at, "field-amount", "5.400.000", "field-payout", "account", "field-account", "123456789")
	warns(2)
	b.get(at+"/correct").previews("/correct", "reason", "Sai", "field-amount", "540.000").fill("/correct").sees()
	warns(1)
	b.attach(b.get(at+"/correct").form("/correct"), "qd.pdf", pdf, "reason", "Sai").sees()
	warns(0)
	b.get(at).sees("Trang tra cứu ghi")
	b.get(at+"/recall").fill("/recall", "reason", "Cấp nhầm")
	b.get(at).sees("Kết quả bị thu hồi").omits("Trang tra cứu ghi")
}

func TestTheFirstNumberOfAYearWarnsOfAJump(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	b.grantsSau(b.takesSausPension())
	p.later(40 * 24 * time.Hour)
	for number, want := range map[string]int{"01/QĐ-UBND": 0, "3000/QĐ-UBND": 1, "3000/TB-UBND": 0} {
		if got := officetest.MustOf(p.nodes[firstWard].Proposals.Drafts.Outgoing.JumpOf(number, "")); len(got) != want {
			t.Errorf("%s: warnings = %v, want %d", number, got, want)
		}
	}
}

func TestAMinorPartyWarns(t *testing.T) {
	t.Parallel()
	_, b, vinh := withOpenBooks(t)
	const child = "056215001234||Lê Văn Bé|01012015|Nam|Thôn Cát Lợi, Vĩnh Lương|15042025"
	b.get(certifyPath + "/deed").enter(sale...).omits("chưa đủ 18")
	b.get(certifyPath + "/deed").enter(slices.Concat(sale, []string{"a1-identity", child})...).sees("chưa đủ 18")
	b.enter()
	vinh.get(signersPile).sees("Lê Văn Bé sinh năm 2015")
}
