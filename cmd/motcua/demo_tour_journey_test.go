//go:build e2e

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/history"
	"motcua/cmd/internal/demo/tour"
	"motcua/cmd/internal/demo/tour/dashboard"
	"motcua/directory"
	"motcua/node/testkit/chromium"
)

// tourToday is a Wednesday morning. With it and the seed, every run meets the same dossiers.
var tourToday = time.Date(2026, time.December, 16, 10, 0, 0, 0, directory.Zone)

// TestTheTourInABrowser does what the tour's page proposes, in one browser, as a visitor would.
func TestTheTourInABrowser(t *testing.T) {
	running, err := tour.Start(t.Context(), tour.Options{
		Dir: shortTemp(t), Port: freePorts(t), Seed: tour.DefaultSeed, Today: tourToday,
	})
	noError(t, err)
	t.Cleanup(running.Close)
	page, err := dashboard.Start(running)
	noError(t, err)
	t.Cleanup(page.Close)
	visitTour(t, running.Demo, page.URL, []tourStep{
		{"pictures", visitor.takesPictures}, {"parts", visitor.entersAsEverybody}, {"word", visitor.bringsAWordForm},
		{"follow", visitor.follows}, {"accept", visitor.accepts}, {"sign", visitor.signs}, {"cut", visitor.cutsTheLine},
		{"machines", visitor.killsMachines}, {"week", visitor.letsAWeekPass}, {"pension", visitor.offersAPension},
		{"reform", visitor.reformsAndUndoes}, {"year", visitor.beginsTheYear}, {"integrator", visitor.integrates},
	})
}

type tourStep struct {
	name string
	do   func(visitor)
}

// visitTour takes steps at a tour's page. The six things to try need no demo: they use the browser alone.
func visitTour(t *testing.T, demo *demo.Demo, home string, steps []tourStep) {
	b := newBrowser(t)
	b.open(home)
	portals := map[string]string{}
	for _, p := range tour.Cast() {
		portals[p.Office] = b.eval(`document.getElementById('portal-` + p.Office + `').origin`)
	}
	for _, step := range steps {
		t.Run(step.name, func(t *testing.T) {
			step.do(visitor{b.inSubtest(t), &journey{t: t, demo: demo}, home, portals})
		})
	}
}

// visitor is somebody at the tour's page.
type visitor struct {
	*browser
	journey *journey
	home    string
	portals map[string]string // by the short names of the offices
}

// does presses a button or link of the tour's page. What would open in another tab opens in this one.
func (v visitor) does(words string) { v.doesIn("vi", words) }

func (v visitor) doesIn(lang, words string) {
	v.t.Helper()
	v.open(v.home + "/" + lang + "/")
	v.eval(`document.querySelectorAll('[target]').forEach(e => e.removeAttribute('target')); ''`)
	v.press(words)
}

// flips presses a switch, which has a name and no words.
func (v visitor) flips(name string) {
	v.t.Helper()
	v.open(v.home + "/vi/")
	v.Navigates(func() { v.Click(chromium.CSS(fmt.Sprintf("[role=switch][aria-label=%q]", name))) })
}

// awaits opens the present page again, until it says a phrase.
func (v visitor) awaits(phrase string) {
	v.t.Helper()
	v.journey.again(v.browser, v.eval("location.origin + location.pathname + location.search"), phrase)
}

// isAt sees that the browser is at the address which the tour's page has for an office.
func (v visitor) isAt(office string) {
	v.t.Helper()
	if v.eval("location.origin") != v.portals[office] {
		v.t.Fatalf("the browser is at %s, want %s", v.eval("location.href"), v.portals[office])
	}
}

// follow opens the first link of the page's main part whose address has some text.
func (v visitor) follow(part string) {
	v.t.Helper()
	v.open(v.EvalOn(chromium.CSS(fmt.Sprintf("main a[href*=%q]", part)), "e.href"))
}

var homeCode = regexp.MustCompile(`H32\.22651-\d{6}-\d{4}`)

// code is the first dossier code of the commune on the page.
func (v visitor) code() string {
	v.t.Helper()
	code := homeCode.FindString(v.text())
	if code == "" {
		v.t.Fatalf("no dossier code on the page:\n%s", v.text())
	}
	return code
}

// entersAsEverybody enters as the head three times, which is more often than his phone has codes. The last person at
// each desk stays signed in beside the others, and so does the citizen.
func (v visitor) entersAsEverybody() {
	for _, lang := range []string{"vi", "en"} {
		v.open(v.home + "/" + lang + "/")
		v.eval(`document.querySelectorAll('details').forEach(e => e.open = true); ''`)
		v.shot("300-tour-" + lang)
	}
	for _, part := range []tour.Part{
		tour.Citizen, tour.Clerk, tour.Specialist, tour.Signatory, tour.Head, tour.Head, tour.Head, tour.Editor, tour.IT,
		tour.Chairman,
	} {
		p := tour.Playing(part)
		v.does(p.Name)
		v.isAt(p.Office)
		if v.sees(p.Name); strings.Contains(v.eval("location.pathname"), "/confirm") {
			v.t.Errorf("%s is asked for the second factor", p.Login)
		}
	}
	for part, path := range map[tour.Part]string{tour.Citizen: "/dossiers", tour.Head: "/desk", tour.IT: "/desk"} {
		p := tour.Playing(part)
		v.open(v.portals[p.Office] + "/vi" + path)
		v.sees(p.Name)
	}
}

// follows sees that the session is good at another office, and that another browser is asked for a password.
func (v visitor) follows() {
	v.does("Hồ sơ của tôi")
	v.isAt(tour.Home)
	code := v.code()
	v.does("Xem ở Trường Sa")
	v.isAt(tour.Island)
	v.sees(tour.Playing(tour.Citizen).Name)
	v.journey.again(v.browser, v.eval("location.href"), code) // on a slow machine the list asks for a reload
	stranger := v.person()
	stranger.open(v.eval("location.href"))
	stranger.sees("Mật khẩu")
}

func (v visitor) accepts() {
	v.does("Hồ sơ nộp trực tuyến")
	v.follow("/desk/submissions/")
	v.press("Tiếp nhận và cấp mã hồ sơ")
	code := v.code()
	v.journey.again(v.browser, v.home+"/vi/?letters", code)
}

func (v visitor) signs() {
	v.does("Hồ sơ chờ ký")
	v.choose(v.eval(`document.querySelector('main input[name=pick]').labels[0].innerText`))
	v.enters("Ký các hồ sơ đã chọn", "Mã PIN", "123456")
	v.sees("Đã ký 1 quyết định")
}

func (v visitor) cutsTheLine() {
	v.does("Cắt mạng xã")
	v.awaits("mất mạng")
	v.does("Chuyển hồ sơ đất")
	code := v.code()
	v.press("Hoàn thành bước")
	v.press("Ghi nhận hoàn thành")
	v.press("Chuyển đến cơ quan khác")
	v.press("Chuyển hồ sơ")
	v.journey.again(v.browser, v.home+"/vi/", "mất mạng · gói tin chờ")
	v.shot("301-tour-cut")
	if v.does("Xem ở Sở"); strings.Contains(v.text(), code) {
		v.t.Fatalf("%s has crossed a line that is cut", code)
	}
	v.does("Nối lại")
	v.does("Xem ở Sở")
	v.isAt(tour.Land)
	v.awaits(code)
}

// killsMachines also sees the page change by itself: its map without scripts, and all of it with them.
func (v visitor) killsMachines() {
	v.flips("Điện: Máy danh bạ dir-1")
	v.flips("Điện: Đặc khu Trường Sa")
	v.sees("Đặc khu Trường Sa\nđã tắt", "dir-1\nđã tắt")
	v.eval(`document.querySelector('.cast details').open = true; document.forms.enter.target = ''`)
	v.press("Cao Văn Hải")
	v.sees("Đặc khu Trường Sa: máy đang tắt")
	v.flips("Điện: Đặc khu Trường Sa")
	v.awaits("Đặc khu Trường Sa\nđang chạy")

	v.journey.order("start", "dir-1")
	v.Await(`document.querySelector('iframe').contentDocument.querySelectorAll('.node.up').length == 10`)

	defer v.withScripts()()
	v.open(v.home + "/vi/")
	v.journey.order("cut", tour.Island)
	v.Await(`document.querySelector('.node.cut') && document.body.innerText.includes('mất mạng')`)
	v.journey.order("heal", tour.Island)
}

// withScripts switches scripts on, and returns what switches them off.
func (v visitor) withScripts() func() {
	v.SetScripts(true)
	return func() { v.SetScripts(false) }
}

// codes are those of the commune's dossiers on the page.
func (v visitor) codes() int { return len(homeCode.FindAllString(v.text(), -1)) }

const dayOnPage = "02/01/2006"

// today is the day that the tour's page shows.
func (v visitor) today() time.Time {
	v.t.Helper()
	v.open(v.home + "/vi/")
	day, err := time.Parse(dayOnPage, v.eval(`document.getElementById('time').innerText.match(/[\d/]{10}/)[0]`))
	noError(v.t, err)
	return day
}

// letsAWeekPass sees lateness grow, the jobs raise it, and the old session end.
func (v visitor) letsAWeekPass() {
	inAWeek := v.today().AddDate(0, 0, 7).Format(dayOnPage)
	v.does("Hồ sơ quá hạn")
	list, late := v.eval("location.href"), v.codes()
	v.does("Tua một tuần")
	v.sees(inAWeek)
	v.open(list)
	v.sees("Mật khẩu")
	if v.does("Hồ sơ quá hạn"); late == 0 || v.codes() <= late {
		v.t.Errorf("%d dossiers were late, and after a week %d are", late, v.codes())
	}
	v.does("Trang điều hành")
	v.sees("Tình hình", "Cần bạn xử lý")
	v.does("Việc được nhắc")
	v.awaits("lúc " + inAWeek)
}

// offersAPension sees the grandmother's case, and makes a letter for the next who is due.
func (v visitor) offersAPension() {
	v.does("Hồ sơ của cụ")
	v.sees(history.GrandmotherName)
	v.does("Ai đến diện")
	v.ticksRows(1)
	v.press("Lập thư mời")
	v.sees("Đã lập 1 thư mời")
}

func (v visitor) reformsAndUndoes() {
	steward := stewardJourney{v.journey}
	approve := func() {
		v.does("Vào vai người duyệt")
		v.open(v.eval(`[...document.querySelectorAll('main a[href*="/proposals/"]')]
			.find(a => /Văn bản mẫu số 0[34]/.test(a.closest('tr').innerText)).href`))
		v.enters("Duyệt và công bố")
		v.sees("Đã công bố")
	}
	v.open(v.home + "/vi/")
	plan := filepath.Join(v.t.TempDir(), "sap-xep.csv")
	rows := v.download("Tải phương án", v.eval(`document.querySelector('#clock h2').innerText`))
	noError(v.t, os.WriteFile(plan, []byte(rows), 0o600))
	v.does("Trang sắp xếp đơn vị")
	v.press("Soạn hoặc sửa đổi phương án")
	v.press("Phương án sắp xếp từ bảng tính")
	v.attach("Tệp", plan)
	v.enters("Lưu vào bản nháp")
	steward.proposes(v.browser, "Văn bản mẫu số 03")
	approve()
	v.does("+ 1 tuần")
	v.does("Hồ sơ nhận bàn giao")
	v.awaits("H32.22366-")

	v.does("Trang sắp xếp đơn vị")
	v.press("Soạn hoặc sửa đổi phương án")
	v.press("Bãi bỏ phương án đã có hiệu lực")
	v.enters("Lưu vào bản nháp")
	steward.proposes(v.browser, "Văn bản mẫu số 04")
	approve()
	v.journey.again(v.browser, v.journey.url(tour.Ward, "/front/health"), `"open":true`)
}

func (v visitor) beginsTheYear() {
	v.does("Đến 01/01")
	v.sees("01/01/2027")
	v.does("Sổ chứng thực")
	v.sees("Năm 2027", "Số tiếp theo: 01,")
	v.press("Năm 2026")
	v.click("In, xuất và quản lý sổ")
	v.sees("Khóa sổ")
	v.signs()
}
