package web

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

// The only office with a node, and the department of home affairs.
const firstWard, homeAffairs directory.OfficeCode = "H32.22651", "H32.04"

// wardAlone is the 2025 data set with one node, which is offline, and its officer "xa".
func wardAlone(t *testing.T) (*province, *browser) {
	p := provinceOf(t, khanhhoa.Offices2025(), firstWard)
	p.full.Procedures = procedures2025()
	p.Annexes = slices.Clone(annexes2025())
	p.staff("xa", firstWard)
	b := p.nodes[firstWard].officer(t, "xa")
	p.setLine(firstWard, false)
	return p, b
}

// mainAction opens what the page of a dossier offers first.
func (b *browser) mainAction(dossier string) *browser {
	b.t.Helper()
	return b.get(b.get(dossier).first(`case-main" href="([^"]+)"`))
}

// answersWithFile records the answer to the one open letter.
func (b *browser) answersWithFile(verdict string) *browser {
	b.t.Helper()
	scan := []byte("%PDF-1.4\n%%EOF\n")
	return b.attach(b.form("/answer"), "55.pdf", scan, "verdict", verdict, "reason", "Theo văn bản 55")
}

func TestStepsOfAnOfficeWithoutANodeGoByLetter(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	atTheLetter := func(person int) string {
		at := b.takesIn(person, "1.010775") // the department examines, then decides
		b.mainAction(at).fill("/step").sees("Chuyển bằng giấy đến Sở Nội vụ")
		return at
	}
	at := atTheLetter(1)
	b.link("/refer").fill("/refer", "body", "Công an xã")
	b.link("/answer").answersWithFile("1").sees("Chuyển bằng giấy đến") // an opinion does no step
	b.link("/refer").fill("/refer")
	b.mainAction(at).answersWithFile("3").sees("Chuyển bằng giấy đến")
	b.link("/refer").fill("/refer")
	b.mainAction(at).fill("/answer", "verdict", "1", "reason", "Đã quyết định").omits("Đã có kết quả")

	refused, lapsed := atTheLetter(2), atTheLetter(3)
	b.get(refused + "/refer").fill("/refer").mainAction(refused).answersWithFile("2").sees("Theo văn bản 55")
	b.mainAction(refused).isAt(refused + "/return")
	b.get(lapsed+"/refer").fill("/refer").link("/lapse").fill("/lapse", "reason", "Sở đã có máy chủ")

	p.addNodes(homeAffairs)
	b.mainAction(at).answersWithFile("1").sees("Đã có kết quả", "55.pdf")
	if strings.Contains(b.body, "skipped") {
		t.Error("a step of the letter is shown as skipped")
	}
	b.mainAction(at).isAt(at + "/return")
	b.attach(b.get(at+"/correct").form("/correct"), "4777.pdf", []byte("%PDF-1.5\n%%EOF\n"),
		"reason", "Sở đã đính chính", "printed", "4777/QĐ-SNV").sees("4777.pdf")
	b.attach(b.get(at+"/correct").omits("dấu của cơ quan mình").form("/correct"), "4778.pdf", pdf, "reason", "Sai",
		"title", "Quyết định", "role", "CHỦ TỊCH", "number", "4778/QĐ-SNV", "pin", "123456").says("dấu của cơ quan mình")
	b.get(bookPage).omits("4777")
	b.mainAction(lapsed).fill("/forward").sees("Sở Nội vụ")
}

func TestOtherDocumentsShareTheRegister(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 2)
	b.get(bookPage).link("/other").sees("01/QĐ-UBND").fill("/other", "subject", "Lập tổ <bầu cử>").says("chưa nhập")
	sent := b.form("/other")
	for range 2 {
		b.send(sent, "", nil, "signatory", "Trần Quốc Bảo", "recipient", "Các thôn")
		b.sees("01/QĐ-UBND – Quyết định: Lập tổ <bầu cử>")
	}
	b.link("/strike").enter("reason", "Lấy nhầm").sees("Gạch bỏ ngày 25/11/2026", "Lấy nhầm", "02/QĐ-UBND")
	b.get(paths[0]+"/draft").proposes("", nil, "number", "01/QĐ-UBND").says("đã cấp ngày")
	b.get(paths[0]+"/draft").proposes("", nil, "number", "03/QĐ-UBND").get(queuePage).omits("vượt xa")
	b.get(paths[1]+"/draft").proposes("", nil, "number", "3000/QĐ-UBND").get(queuePage).sees("3000/QĐ vượt xa")
	b.get(paths[0]+"/decide").fill("/decide", "outcome", "approved", "number", "4000/QĐ-UBND").says("4000/QĐ vượt xa")
}

func TestAPermitsSupplementHasTheDaysOfItsDecree(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	b.get(b.takesIn(1, "1.013225", "pay-means", "0")+"/ask").holds("until", "27/11/2026")
	b.get(b.takesIn(2, "1.010775")+"/ask").holds("until", "04/12/2026")
}

func TestAPensionOutsideItsRuleWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	propose := func(person int, born string, typed ...string) *browser {
		at := b.takesIn(person, "1.014027")
		b.get(at+"/draft").proposes("", nil, append(typed,
			"field-request", "grant", "field-born", born, "field-sex", "male", "field-residence", "xã Diên Khánh",
			"field-group", "Từ đủ 75 tuổi", "field-month", "11/2026", "field-collector", "self",
			"field-payout", "cash", "field-proposer", "Trưởng phòng")...)
		return b.get(queuePage)
	}
	propose(1, "02/02/1945").sees("1 hồ sơ chờ ký").omits("chưa đủ 75").omits("khác mức")
	propose(2, "15/03/1985", "field-amount", "5.400.000").sees("sinh năm 1985, chưa đủ 75", "hưởng 11/2026", "khác mức")
}
