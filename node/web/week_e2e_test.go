//go:build e2e

package web

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/casework/counter"
	"motcua/node/testkit/mock/trustmock"
	counterpages "motcua/node/web/pages/counter"
	"motcua/node/web/pages/result"
	"motcua/node/web/present"
)

const (
	weekGuardian = "1.004837" // three working days
	weekBirth    = "2.000986"
	weekPaper    = "../result/testdata/draft.pdf"
	weekStories  = 3 // dossiers beside the daily ones: birth, guardian and funeral
)

// week is Monday to Friday at a commune. Dossiers are known by their addresses at its desk.
type week struct {
	*weekPeople
	daily           int // decisions; as many people again come for other things
	people, numbers int // who have come; decisions that were numbered
	toPropose       []string
	toReturn        []string

	birth, guardian, wrong, rejected string
	funeral, complaint               string // a submission's code; an address at a portal
}

// TestAWeekOfACommune plays 30 dossiers with 3 decisions an evening, or 600 with 60 under MOTCUA_LONG=1. The stories
// and every evening's signing happen in Chromium. The daily bulk, and the filing at the portal, send the same pages'
// forms without it. MOTCUA_SHOTS names a folder for pictures.
func TestAWeekOfACommune(t *testing.T) {
	w := &week{weekPeople: newWeekPeople(t), daily: 3}
	if testenv.Long() {
		w.daily = 60
	}
	for i, stories := range [][]func(){
		{w.threeCome, w.theIslandIsAsked, w.theBirthIsRegistered},
		{w.theBirthGoesOnWithoutALine},
		{w.somebodyComplains, w.aResultWasWrong},
		{w.theComplaintWasRight, w.theOverlookedIsRaised, w.policeAndInsuranceAnswer},
		{w.theDistrictDecides, w.theBirthIsComplete, w.theChairmanAsksWhy},
	} {
		w.nextMorning()
		w.returnResults()
		w.receiveDaily()
		w.until(9)
		for _, happens := range stories {
			happens()
		}
		w.serveCopies(2*w.daily*(i+1) - w.people)
		w.until(15)
		w.proposeAll()
		w.until(18)
		w.signAll()
	}
	w.checkFigures()
}

// nextCard is what the scanner types for the next person.
func (w *week) nextCard() string {
	w.people++
	return strings.Replace(haiCard, haiNumber, numberOf(w.people), 1)
}

func (w *week) nextNumber() string {
	w.numbers++
	return fmt.Sprintf("%d/QĐ-UBND", w.numbers)
}

func (w *week) receiveDaily() {
	for range w.daily {
		b := w.byForms(weekDesk).get(counterPath).enter("identity", w.nextCard()).enter("q", weekGuardian).
			confirms().enter("form-ward_name", "Nguyễn Văn Bé")
		w.toPropose = append(w.toPropose, b.sees("Đã tiếp nhận").first(`(/vi/desk/dossiers/\w+)`))
	}
}

func (w *week) serveCopies(people int) {
	for ; people > 0; people -= counter.MaxVisits {
		var typed []string
		for i := range min(people, counter.MaxVisits) {
			at := counterpages.LinePrefix(i)
			typed = append(typed, at+"identity", w.nextCard(), at+"pages", "1", at+"copies", "1")
		}
		w.byForms(weekDesk).get(counterPath + "/copies").enter(typed...).enter().sees("Đã trả kết quả")
	}
}

func (w *week) proposeAll() {
	for _, at := range w.toPropose {
		if at != w.rejected || w.complaint != "" {
			w.byForms(weekSpecialist).records(at, pdf, w.nextNumber(), "30/11/2026").sees("Đã ghi số từ hệ thống")
			continue
		}
		typed := []string{"outcome", "rejected", "reason", "Thiếu văn bản cử người giám hộ"}
		w.byForms(weekSpecialist).get(at+"/draft").proposes("", nil, typed...).sees("Đã trình ký")
	}
}

// signAll leaves the chairman the refusal alone: what the ministry's system has issued is not approved again.
func (w *week) signAll() {
	if w.complaint == "" && slices.Contains(w.toPropose, w.rejected) {
		k := w.as(weekChairman, "/vi/desk").follows(result.SigningPath).follows("&all").shot("week-queue")
		k.submits("pin", trustmock.PIN).sees("Đã ký 1 quyết định")
	}
	w.toReturn, w.toPropose = w.toPropose, nil
}

func (w *week) returnResults() {
	for _, at := range w.toReturn {
		w.byForms(weekDesk).get(at+"/return").fill("/return", "method", "desk").sees("Đã trả kết quả")
	}
}

func (w *week) receive(procedure string) string {
	k := w.as(weekDesk, counterPath).types(w.nextCard() + "\n\n" + procedure + "\n" + accept)
	k.sees("Đã tiếp nhận")
	return strings.TrimSuffix(k.eval(`document.querySelector('#given [href$="/scan"]').pathname`), "/scan")
}

// threeCome: two at the counter, and one from the island's portal, which everybody overlooks.
func (w *week) threeCome() {
	w.wrong, w.rejected = w.toPropose[0], w.toPropose[1]
	w.funeral = file(w.t, w.nodes[island].registered(w.t, "hai.nguyen"), "")
	w.people++
	w.birth, w.guardian = w.receive(weekBirth), w.receive(weekGuardian)
	w.as(weekDesk, w.guardian).shot("week-dossier-desk")
}

func (w *week) theIslandIsAsked() {
	w.until(10)
	k := w.as(weekSpecialist, "/vi/desk").shot("week-today-specialist").follows("view=work").shot("week-list")
	k.open(w.guardian).activates("[action$=claim] button").shot("week-dossier-specialist").menuAct("/consult").
		submits("note", "Người giám hộ có cư trú tại đảo?", "office-1", string(island), "until-1", "01/12/2026")
	k.sees("Trường Sa").act("/step").submits().sees("Đã ghi nhận bước")
}

func (w *week) theBirthIsRegistered() {
	k := w.as(weekSpecialist, w.birth)
	k.mainAct("/register").shot("week-entry").submits("number", "1/2026", "day", "30/11/2026", "file", weekPaper).
		sees(strangersFile).submits()
	w.until(11)
	w.byForms(weekChairman).get(handPile).fill(handPile, "all", "shown").sees("Đã ghi nhận văn bản đã ký")
}

func (w *week) theBirthGoesOnWithoutALine() {
	w.setLine(commune, false)
	w.as(weekDesk, w.birth).act("/return_part").submits("method", "desk", "reason", "Được miễn lệ phí").
		sees("Đã trả trước một kết quả")
	w.as(weekSpecialist, w.birth).mainAct("/refer").submits().mainAct("/refer").submits().
		sees("Công an cấp xã", "Bảo hiểm xã hội", "Đang chờ trả lời").shot("week-birth")
}

func (w *week) somebodyComplains() {
	w.setLine(commune, true)
	w.complaint = w.atPortal(w.nodes[district]).open("/vi/complaints/new").submits(
		"kind", "complaint", "office", string(commune), "code", "H32.22327-261130-0002",
		"words", "Tôi đã nộp đủ giấy tờ", "name", "Nguyễn Văn Hải", "address", "Thôn Văn Đăng",
	).sees("Hạn thụ lý").path()
}

func (w *week) aResultWasWrong() {
	proof := w.byForms(weekDesk).get(w.wrong).link("/proof").body
	w.as(weekChairman, w.wrong).shot("week-dossier-returned").menuAct("/correct").submits(
		"reason", "Sai năm sinh", "file", weekPaper, "title", "Quyết định", "number", w.nextNumber(), "pin", trustmock.PIN,
	).sees(strangersFile).submits("pin", trustmock.PIN).sees("Đã cấp bản thay thế")
	check(w.t, w.nodes[island].browser(w.t), proof, "", nil).sees("đã được thay bằng bản đính chính")
}

func (w *week) theComplaintWasRight() {
	k := w.as(weekChairman, "/vi/desk").follows("/desk/complaints").follows("/complaints/PA")
	k.follows("/take_up").submits().follows("/answer").submits("finding", "right", "words", "Sẽ giải quyết lại")
	k.follows("/desk/dossiers/").menuAct("/reopen").submits("from", "appraise", "reason", "Khiếu nại đúng").
		sees("Đã mở lại hồ sơ")
	w.toPropose = append(w.toPropose, w.rejected)
	w.atPortal(w.nodes[island]).open(w.complaint).sees("Sẽ giải quyết lại")
}

func (w *week) theOverlookedIsRaised() {
	const overlooked = "Vĩnh Hòa chưa trả lời về việc tiếp nhận hồ sơ"
	w.as(weekDistrict, "/vi/desk").follows("/desk/raised").sees(overlooked, w.funeral).shot("week-raised-district")
	w.as(weekChairman, "/vi/desk").shot("week-today-chairman").follows("/desk/raised").sees(overlooked).
		shot("week-raised")
	at := w.as(weekDesk, "/vi/desk/raised").follows("/desk/submissions/").activates("[action$=accept] button").path()
	w.as(weekSpecialist, at).mainAct("/step").submits().mainAct("/forward").submits().sees("Đã chuyển hồ sơ")
}

func (w *week) policeAndInsuranceAnswer() {
	for range 2 {
		w.as(weekSpecialist, w.birth).mainAct("/answer").focus("[name=of]").press(" ").
			submits("verdict", "1", "file", weekPaper).sees("không có tên ai trong hồ sơ").
			submits().sees("Đã ghi nhận trả lời")
	}
}

func (w *week) theDistrictDecides() {
	w.as(weekDistrict, "/vi/desk").follows("/desk/dossiers/").mainAct("/receive").submits().
		act("/decide").submits("outcome", "approved", "file", weekPaper).sees(strangersFile).submits().
		sees("In, ký tay và xác nhận").act("/report").sees("Kết quả chưa ký").submits()
}

func (w *week) theBirthIsComplete() {
	w.until(10)
	w.as(weekDesk, "/vi/desk").shot("week-today-desk").open(w.birth).mainAct("/return").
		submits("method", "desk", "reason", "Được miễn lệ phí").sees("Đã trả kết quả")
}

func (w *week) theChairmanAsksWhy() {
	const cause = "Trường Sa: mất 4 ngày"
	k := w.as(weekChairman, "/vi/desk").sees("Quá hạn toàn cơ quan: 1").
		follows("/desk/lead").shot("week-lead").sees("Trường Sa đã 4 ngày")
	k.follows("/desk/time/").shot("week-why").sees(cause, "Cơ quan này 1 giờ", "Tổng cộng 4 ngày 1 giờ")
	k.sees("Cho ý kiến", "Ngừng chờ trả lời").follows(w.guardian).shot("week-dossier-late")
	w.byForms(weekIsland).link("/desk/raised").sees("Trường Sa chưa nhận")
}

// checkFigures holds report, index, lists, cash and the province's tracking against what the week has done.
func (w *week) checkFigures() {
	all, decided := 10*w.daily, 5*w.daily
	copies := all - decided - weekStories
	// Birth and funeral were early too. Copies are due on their day, and what waits for the island is overdue.
	early := decided + 2
	k := w.as(weekChairman, "/vi/desk/figures")
	k.sees(fmt.Sprintf("Tổng cộng %d 1 %d 0 %[2]d %d %d 0 1 0 1", all, all-1, early, copies))
	k.open("/vi/desk/lead/index").sees(fmt.Sprintf("= %d / %d", all-1, all), "Phản ánh xử lý đúng hạn 100")
	desk := w.byForms(weekDesk)
	desk.get("/vi/desk/list?view=return").sees(fmt.Sprintf("%d hồ sơ", w.daily+1))
	desk.get("/vi/desk/takings?from=30/11/2026&to=04/12/2026").sees(fmt.Sprintf(" %d.000", 2*copies))
	w.byForms(weekSpecialist).get("/vi/desk").lacks(counterPath + `"`)
	w.byForms(weekDistrict).get("/vi/desk/raised").omits(w.funeral)
	w.carry()
	returned := 0
	for _, track := range w.Tracks {
		returned += present.OneIf(track.State == "returned")
	}
	if want, left := all-w.daily-2, w.carry(); returned != want || left != 0 {
		w.t.Errorf("the province tracks %d as returned, want %d; %d parcels were left", returned, want, left)
	}
}
