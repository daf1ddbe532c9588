package web

import (
	"strings"
	"testing"

	"motcua/node/document/layout"
	"motcua/node/testkit/officetest"
	"motcua/node/web/ui"
)

const (
	hasDied        = "đã chết, theo một hồ sơ đã ghi sổ hoặc đã được duyệt"
	warningArrived = "Có cảnh báo phát sinh"
	anyWarning     = `aria-label="Cảnh báo"`
)

// takesWhole also names the persons concerned. It erases the card's day of birth, which is too late for a pension.
func (b *browser) takesWhole(person int, procedure string, typed ...string) string {
	b.t.Helper()
	typed = append([]string{
		"form-child.name", "Nguyễn Bảo An", "form-deceased.name", "Nguyễn Văn Tám", "form-ward_name", "Nguyễn Bảo An",
		"form-wife.name", "Lê Thị Hoa", "form-person.born", "",
	}, typed...)
	return b.takesIn(person, procedure, append(typed, "pay-means", "0")...)
}

// registers takes a dossier whose result a register issues, and records that result.
func (b *browser) registers(person int, procedure string, typed ...string) string {
	b.t.Helper()
	at := b.takesWhole(person, procedure, typed...)
	b.records(at, pdf, "61", "25/11/2026").sees()
	return at
}

func (b *browser) registersDeathOf(person int) string {
	b.t.Helper()
	return b.registers(9, "1.000656", "form-deceased.name", "Nguyễn Văn Hải",
		"form-deceased.paper.kind", "card", "form-deceased.paper.number", numberOf(person))
}

func (b *browser) approvesAlone(at string) *browser {
	b.t.Helper()
	return b.get(at + "/review").fill(queuePage).sees("Đã chấp thuận 1")
}

func (b *browser) ticksInAll(want int) *browser {
	b.t.Helper()
	if got := len(b.get(queuePage + "?all").form(queuePage).values["pick"]); got != want {
		b.t.Errorf("ticked = %d, want %d: %s", got, want, b.text())
	}
	return b
}

func TestADeathWarnsWhoeverAcceptsSignsOrHandsOver(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	his := b.takesWhole(1, birthAlone)
	stale := b.proposesOwnFile(his).get(his + "/review").fill("/tick").ticksInAll(1).form(queuePage)
	b.get(his).lacks(anyWarning)
	death := b.registersDeathOf(1)
	b.get(death).lacks(anyWarning)
	b.ticksInAll(0).sees(hasDied, "chưa được chọn: 1")
	b.send(stale, "", nil).says(warningArrived, hasDied)
	for _, page := range []string{"", "/register", "/draft", "/decide", "/review"} {
		b.get(his + page).sees(hasDied).omits("Cảnh báo khi")
	}
	b.fill("/tick").ticksInAll(1).fill(queuePage).sees("Đã ghi nhận 1 quyết định")
	b.fill(handPile, "all", "shown")
	b.get(his).sees("Cảnh báo khi ra quyết định", "Đã hiển thị: Nguyễn Văn Hải").omits("Không được hiển thị")

	form := *b.get(returnPath).looksFor(cardOf(1)).sees(hasDied).last()
	b.send(form, "", nil, ui.ShownField, "", "reason", "Miễn").says(warningArrived)
	form = *b.last()
	form.values.Del(ui.ShownField)
	b.send(form, "", nil).says(warningArrived)
	b.send(*b.last(), "", nil).sees().get(his).sees("Cảnh báo khi trả kết quả").omits("Không được hiển thị")

	b.get(counterPath).enter("identity", cardOf(1)).enter("q", "1.014027").sees(hasDied)
	pension := b.takesWhole(1, "1.014027")
	b.get(pension).sees("Cảnh báo khi tiếp nhận").omits("Không được hiển thị")
	b.get(workList).tickAll("step")
	b.fill(b.path).sees("Không làm hàng loạt", hasDied)
}

func TestADeathStopsWarningAfterACorrectionOrAnUndo(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	first, second := b.takesWhole(1, "1.014027"), b.takesWhole(2, "1.014027")
	death := b.registersDeathOf(1)
	b.get(first).sees(hasDied).get(second).omits(hasDied)
	b.get(death+"/rectify").enter("form-deceased.paper.number", numberOf(2), "reason", "Nhầm số").sees()
	b.get(first).omits(hasDied).get(second).sees(hasDied)
	b.get(death+"/undo_decision").fill("/undo_decision", "reason", "Nhầm người").sees()
	b.get(second).omits(hasDied)
}

func TestADeathWarnsFromItsRegistrationUntilItIsRejected(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	death := b.takesWhole(9, "1.000656", "form-deceased.paper.kind", "card", "form-deceased.paper.number", numberOf(1))
	his := b.takesWhole(1, birthAlone)
	b.get(his).omits(hasDied)
	p.nodes[firstWard].entersAlone(t, death, "62")
	b.get(his).sees(hasDied)
	b.get(death + "/step").fill("/step")
	b.get(death+"/decide").fill("/decide", "outcome", "rejected", "reason", "Nhầm người").sees()
	b.get(his).omits(hasDied)
}

func TestAnObjectionWarnsUntilTheSameBodyAgrees(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, "1.014027")
	answers := func(body, verdict string) *browser {
		b.get(at+"/refer").fill("/refer", "body", body, "note", "Xin ý kiến").sees()
		return b.get(at + "/answer").answersWithFile(verdict).get(at)
	}
	const objects = "Bảo hiểm xã hội có ý kiến không đồng ý"
	answers("Bảo hiểm xã hội", "2").sees(objects)
	answers("Công an xã", "1").sees(objects)
	answers("Bảo hiểm xã hội", "1").lacks(anyWarning)
}

func TestOneNumberUnderTwoNamesWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	first, second := b.takesWhole(1, birthAlone), b.takesWhole(1, guardianCode)
	renames := func(name string) *browser {
		return b.get(second+"/rectify").enter("name", name, "reason", "Gõ nhầm").sees()
	}
	b.get(first).lacks(anyWarning)
	renames("Nguyễn Văn Hảo").sees("hai họ tên").get(first).sees("hai họ tên")
	renames("NGUYEN VAN HAI").omits("hai họ tên").get(first).lacks(anyWarning)
}

func TestOneCardForTwoPersonsWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	const twice = "hai người khác nhau"
	for procedure, other := range map[string]string{"1.000656": "deceased", "1.000894": "wife"} {
		at := b.takesWhole(1, procedure)
		own := b.get(at + "/rectify").first(`name="identity"[^>]* value="(\d{12})"`)
		b.get(at).omits(twice)
		b.get(at+"/rectify").enter("form-"+other+".paper.number", own, "reason", "Quét nhầm thẻ").sees(twice)
	}
}

func TestARegistersFileOfAStrangerWarns(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, birthAlone, "form-child.name", "Nguyễn Bảo An")
	enters := func(name string) *browser {
		return b.records(at, officetest.MustOf(layout.PDF(layout.Sheet{Title: name}, layout.A4)), "9", "25/11/2026")
	}
	enters("Lê Thị Khác").says("Có nhầm tệp không?").get(at).omits("Số 9")
	enters("NGUYỄN BẢO AN").sees("Số 9")
}

func TestAnOrdinaryDossierHasNoWarning(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	const mostUsed = "1.001193 1.000656 1.000894 1.004873 1.004859 1.014027 1.014028 1.001776 1.001699 " +
		"1.001612 1.013225"
	for procedure := range strings.FieldsSeq(mostUsed) {
		at := b.takesWhole(1, procedure, "form-husband.paper.number", "056085700001")
		b.get(at).omits("Cảnh báo khi").lacks(anyWarning)
	}
	bare := b.takesInWithoutPapers(2, "1.013225", "pay-means", "0")
	b.get(bare).sees("Thiếu giấy tờ bắt buộc", "Cảnh báo khi tiếp nhận")
}

func TestAnotherDeskIsToldTheWarnings(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	p.setLine(commune, true)
	p.staff("dao", island)
	dao := p.nodes[island].officer(t, "dao")
	b.registers(1, birthAlone)
	p.carry()
	shelf := dao.get("/vi/desk/returns").fill("/returns", "code", firstCode, "number", numberOf(1),
		"secret", secretOnSlip(b)).sees().path
	p.carry()
	dao.get(shelf).lacks(anyWarning)
	b.registers(9, "1.000656", "form-deceased_id", numberOf(1))
	dao.fill(shelf, "collector", numberOf(1), "reason", "Miễn").says(warningArrived, hasDied)
	dao.fill(shelf).sees("Đã ghi nhận trả kết quả").get(shelf).sees("Cảnh báo khi trả kết quả")
}
