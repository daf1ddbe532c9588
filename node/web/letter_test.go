package web

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier"
	"motcua/node/testkit/officetest"
)

// handedOut keeps every paper of a dossier as it was first printed, by its address.
type handedOut map[string]string

var printedSheet = regexp.MustCompile(`(?s)<article class="sheet".*</article>`)

// ownMarks are what a successor's copy does not share with the sheet that was given: stamp and running number.
var ownMarks = regexp.MustCompile(`(?s)<figure>.*</figure>|<p>Số: \d+/[^<]*</p>`)

func sameSheet(first, now string) bool {
	if strings.Contains(now, "Bản in tại") {
		first, now = ownMarks.ReplaceAllString(first, ""), ownMarks.ReplaceAllString(now, "")
	}
	return first == now
}

// reprint prints all that the page of a dossier offers, compares it with what was handed out, and returns to the page.
func (h handedOut) reprint(b *browser) *browser {
	b.t.Helper()
	at, offered := b.path, 0
	for _, link := range append([]string(nil), b.links...) {
		if !strings.Contains(link, "/slips/") && !strings.Contains(link, "/letters/") {
			continue
		}
		key, now := strings.TrimSuffix(link, "?n=1"), printedSheet.FindString(b.get(link).body)
		if first, given := h[key]; now == "" || given && !sameSheet(first, now) {
			b.t.Errorf("%s was handed out as\n%s\nand prints as\n%s", link, first, now)
		}
		h[key] = now
		offered++
	}
	if offered != len(h) {
		b.t.Errorf("%d papers were handed out, %d can be printed", len(h), offered)
	}
	return b.get(at)
}

// laterCalendar is the directory once it has published another holiday.
type laterCalendar struct{ pageTables }

func (laterCalendar) Calendar() (directory.Calendar, bool) {
	off := []directory.DayOff{{Date: "2026-11-26", Name: directory.Text{VI: "Nghỉ"}}}
	c := khanhhoa.Calendar()
	c.Version, c.Years = c.Version+1, []directory.CalendarYear{c.Years[0]}
	c.Years[0].Year, c.Years[0].Off, c.Years[0].Worked = 2026, off, nil
	return c, true
}

func TestWhatWasHandedOutPrintsTheSame(t *testing.T) {
	t.Parallel()
	p, given := newProvince(t), handedOut{}
	p.staff("xa", commune)
	p.staff("moi", island)
	old := p.nodes[commune]
	alias := fileCopies(t, old.registered(t, "hai.nguyen"))
	xa := old.officer(t, "xa").get("/vi/desk/submissions/" + alias)
	ask := func(why string) {
		given.reprint(xa.link("/ask").fill("/ask", "title-0", "Giấy ủy quyền", "other-0", why))
		p.later(2 * time.Minute)
		given.reprint(xa.attach(xa.link("/complete").form("/complete"), "scan.pdf", pdf))
	}
	ask("Chưa nộp")
	at := xa.get("/vi/desk/submissions/" + alias).fill("/accept").path
	given.reprint(xa.get(at)).link("/pay")
	given.reprint(xa.fill("/pay", "means", "1", "series", "AA", "number", "7"))
	ask("Bị mờ")
	given.reprint(xa.link("/extend").fill("/extend", "until", "25/12/2026", "reason", "Chờ xác minh"))
	given.reprint(xa.link("/refund").fill("/refund", "payment", paymentNamed(t, xa, "7"), "reason", "Thu nhầm"))

	p.Closed = successors{commune: {island}}
	p.later(6 * 24 * time.Hour)
	must(t, old.Giver.GiveHere(t.Context(), island, []string{"H32.22327-261125-0001"}))
	for p.carry() > 0 {
	}
	given.reprint(old.officer(t, "xa").get(at))
	moi := given.reprint(p.nodes[island].officer(t, "moi").get(at)).link("/step").fill("/step").link("/decide")
	given.reprint(moi.attach(moi.form("/decide"), "", nil, "outcome", "rejected", "reason", "Không có trong sổ"))

	letters := strings.Replace(at, "/dossiers/", "/letters/", 1)
	moi.get(letters+"/ask?n=1").sees("Chưa nộp", alias, "Vĩnh Hòa")
	moi.get(letters+"/ask").sees("Bị mờ", "H32.22327-261125-0001", "tạm dừng")
	moi.get(letters+"/paid").sees("24.000", "Tiền mặt")
	moi.get(letters+"/refunded").sees("24.000", "Thu nhầm")
	moi.get(letters+"/reject").sees("không chấp thuận", "Không có trong sổ", "Trường Sa", "khiếu nại")
	for _, none := range []string{"/ask?n=3", "/ask?n=-1", "/ask?n=x", "/stop", "/other"} {
		if moi.get(letters + none); moi.status != http.StatusNotFound {
			t.Errorf("%s: status %d", none, moi.status)
		}
	}
}

// acceptedAtCommune is the desk at a dossier that it has just accepted, and that the district decides.
func acceptedAtCommune(t *testing.T, p *province) *browser {
	p.staff("xa", commune)
	alias := file(t, p.nodes[commune].registered(t, "hai.nguyen"), "")
	return p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
}

func TestASlipKeepsItsCalendarAndItsPapers(t *testing.T) {
	t.Parallel()
	p, given := newProvince(t), handedOut{}
	xa := given.reprint(acceptedAtCommune(t, p))
	p.nodes[commune].Catalogue = laterCalendar{p.tables()}
	xa.link("/ask").fill("/ask", wantPaper(t, xa, "/ask"), "Bị mờ")
	given.reprint(xa.attach(xa.link("/complete").form("/complete"), "scan.pdf", pdf))
}

func TestARejectionByAnotherOfficeHasItsLetter(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("huyen", district)
	xa := acceptedAtCommune(t, p).link("/step").fill("/step").link("/forward").fill("/forward")
	p.carry()
	b := p.nodes[district].officer(t, "huyen").link("/desk/dossiers/").link("/receive").fill("/receive")
	part := officetest.MustOf(digest.Parse(b.first(`/desk/dossiers/(\w+)`)))
	acts := &p.nodes[district].Acts // as a program does: the pages make a notice
	must(t, acts.Decide(t.Context(), p.Accounts["huyen"], part, dossier.Rejected, "Đã hưởng", nil, ""))
	b.get("/vi/desk/dossiers/" + part.String() + "/report").fill("/report")
	p.carry()
	xa.get(xa.path).link("/reject").sees("Nha Trang thông báo không chấp thuận", "Đã hưởng", "Cán bộ huyen")
}

func TestNoChoiceIsMadeForAnOfficer(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	alias := fileCopies(t, p.nodes[commune].registered(t, "hai.nguyen"))
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept").link("/pay")
	xa.fill("/pay", "amount", "8000", "means", "1", "series", "AA", "number", "7")
	at := xa.link("/step").fill("/step").path
	for _, act := range []string{"/pay", "/refund", "/decide", "/stop"} {
		if xa.get(at + act); !strings.Contains(xa.body, `type="radio"`) || strings.Contains(xa.body, " checked") {
			t.Errorf("%s comes with a choice made, or with none to make", act)
		}
	}
	xa.fill("/stop").says("Chọn lý do dừng").fill("/stop", "cause", "7").says("Chọn lý do dừng")
	xa.fill("/stop", "cause", "1").link("/stop").sees("Thông báo dừng giải quyết", "người nộp rút hồ sơ")
}

func TestAFeeForEachCopyIsProposedForAllCopies(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	alias := fileCopies(t, p.nodes[commune].registered(t, "hai.nguyen"))
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	xa.link("/charge").sees("3 bản: 24.000")
	if got := xa.form("/charge").values.Get("fee-0"); got != "24.000" {
		t.Errorf("three copies of 8.000 are proposed at %s", got)
	}
	xa.fill("/charge", "fee-0", "8.000").says("lý do miễn, giảm")
}

func TestTheDeskIsToldWhenASupplementChangesTheCopies(t *testing.T) {
	t.Parallel()
	afterTwoMoreCopies(t, "24.000").sees("Còn phải nộp 40.000").omits("Hãy xác định lại phí")
	afterTwoMoreCopies(t, "30.000").sees("Kiểm tra lại số tiền", "5 bản: 40.000", "30.000", "Hãy xác định lại phí")
}

// afterTwoMoreCopies charges an amount for three copies, and opens the dossier after a supplement that asks for five.
func afterTwoMoreCopies(t *testing.T, amount string) *browser {
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[commune].registered(t, "hai.nguyen").get("/en/procedures/2.000635").sees("₫ a copy")
	alias := fileCopies(t, hai)
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	xa.link("/charge").fill("/charge", "fee-0", amount).sees()
	open := func() *browser { return xa.get("/vi/desk/list?view=all").link("/dossiers/") }
	open().link("/ask").fill("/ask", "answer-copies", "Cần mấy bản?").sees()
	hai.get("/vi/dossiers/"+alias).fill("/reply").link("/form").fill("/form", "copies", "5")
	hai.link("/check").fill("/submit").sees("Đã gửi nội dung bổ sung")
	return open()
}

func TestADueDateExplainsItselfBetweenTwoSeconds(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.later(250 * time.Millisecond)
	acceptedAtCommune(t, p).sees("Cách tính", "không tính ngày tiếp nhận")
}
