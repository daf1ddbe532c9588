package web

import (
	"fmt"
	"html"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"motcua/node/casework/team"
	"motcua/node/testkit/mock/trustmock"
)

var tickValues = regexp.MustCompile(`name="tick" value="([^"]*)" checked`)

// tickAll ticks every row of the list shown and presses a button of the bar that appears.
func (b *browser) tickAll(do string) *browser {
	b.t.Helper()
	f := b.link("ticked=all").form("/list/many")
	f.values.Del("tick")
	for _, m := range tickValues.FindAllStringSubmatch(b.body, -1) {
		f.values.Add("tick", html.UnescapeString(m[1]))
	}
	return b.send(f, "", nil, "do", do)
}

func (b *browser) omits(words string) *browser {
	b.t.Helper()
	if strings.Contains(b.text(), words) {
		b.t.Fatalf("%s says %q: %s", b.path, words, b.text())
	}
	return b
}

const workList = "/vi/desk/list?view=work&sort=code"

// threeAccepted has two officers of the commune, whose line is cut, and three dossiers that were accepted at once.
func threeAccepted(t *testing.T) (p *province, an, binh, applicant *browser) {
	p = newProvince(t)
	p.staff("an", commune)
	p.staff("binh", commune)
	n := p.nodes[commune]
	applicant = n.registered(t, "hai")
	for range 3 {
		fileWhole(t, applicant, "")
	}
	an, binh = n.officer(t, "an"), n.officer(t, "binh")
	p.setLine(commune, false)
	an.get("/vi/desk/list?view=new").fill("/list/many", "do", "accept").sees("Hãy đánh dấu")
	f := an.tickAll("accept").sees("Thực hiện với 3 hồ sơ").form(an.path)
	for range 2 {
		an.send(f, "", nil).sees("Đã thực hiện với tất cả", "0 hồ sơ")
	}
	return p, an, binh, applicant
}

func TestColleaguesShareAList(t *testing.T) {
	t.Parallel()
	p, an, binh, applicant := threeAccepted(t)
	claim := binh.get(workList).link("/dossiers/").form("/claim")
	an.get(workList).omits("đang mở").link("/dossiers/").sees("Cán bộ binh cũng đang mở")
	first := an.fill("/claim").sees("Người xử lý: Cán bộ an").path
	binh.send(claim, "", nil).says("Đồng nghiệp đã nhận")
	binh.get(first).link("/note").fill("/note").says("Nhập ghi chú").fill("/note", "note", "<b>Gọi lại</b>")
	p.later(team.OpenFor + time.Second)
	an.get("/vi/desk").sees("Có ghi chú mới", "Hồ sơ tôi đang giữ: 1").omits("đang mở")
	an.get(first).sees("<b>Gọi lại</b>").get("/vi/desk").omits("Có ghi chú mới")
	applicant.get("/vi/dossiers/H32.22327-261125-0001").sees("0001").omits("Gọi lại")

	binh.get(workList).sees("2 hồ sơ", "Việc của tôi: 2").tickAll("assign").sees("Đang giữ 1")
	binh.fill(binh.path).says("Chọn một đồng nghiệp").fill(binh.path, "to", "id-an").sees("0 hồ sơ")
	an.get("/vi/desk/menu").link("/team").fill("/team", "deputy", "id-binh", "until", "1/1/2020").says("Ngày cuối phải")
	an.fill("/team", "until", "30/11/2026").omits("một đợt dài hơn")
	an.fill("/team", "deputy", "id-binh", "until", "27/11/2026").sees("Cán bộ binh làm thay", "một đợt dài hơn")
	an.fill("/team", "deputy", "id-binh", "from", "27/11/2026", "until", "30/11/2026").says("Vắng từ 25/11/2026 đến 27")
	an.fill("/team", "from", "21/12/2026", "until", "22/12/2026").sees("Vắng từ 25/11/2026", "Vắng từ 21/12/2026")
	an.link("/back?from=2026-12-21").sees("21/12/2026").fill("/back").sees("Vắng từ 25/11").omits("Vắng từ 21/12")
	binh.get("/vi/desk").sees("Hồ sơ tôi đang giữ: 3", "Vắng từ 25/11/2026", "Mới được phân công")
	an.link("/back").fill("/back").link("holder=id-an&view=progress").sees("3 hồ sơ")
	an.get(first).link("/assign").fill("/assign", "to", "none").sees("Người xử lý: Chưa ai nhận")
	binh.get(first).sees("đang mở")
	an.fill("/sign-out")
	binh.get(first).omits("đang mở")
}

func TestWorkingThroughAList(t *testing.T) {
	t.Parallel()
	p, an, binh, _ := threeAccepted(t)
	stale := binh.get(workList).tickAll("step").form(binh.path)
	an.get(workList).sees("Còn 5 ngày").link("/dossiers/")
	binh.get(workList).link("/dossiers/").link("/desk/next/").sees("-0002").fill("/claim")
	if !regexp.MustCompile(`/step"[^>]* accesskey="B"`).MatchString(an.body) {
		t.Error("the step has no key")
	}
	step := an.link("/step").sees("sang hồ sơ tiếp theo").form("/step")
	step.action += "?onward"
	an.send(step, "", nil).sees("-0001 : Đã ghi nhận bước", "Hồ sơ H32.22327-261125-0003").omits("Hồ sơ tiếp theo")
	binh.send(stale, "", nil).sees("2 trong 3", "-0001", "Hồ sơ đã thay đổi").omits("-0003")
	binh.get(workList).tickAll("forward").fill(binh.path).sees("Đã thực hiện với tất cả")

	for _, typed := range []string{"0905 123 456", "056185000123", "mai tang"} {
		an.post("/vi/desk/list", "view", "work", "q", typed).sees("3 hồ sơ", "sinh năm 1985")
		if all := strings.Join(an.links, " ") + an.path + p.log.String(); strings.Contains(all, "056185000123") {
			t.Errorf("what was sought is in an address or the log")
		}
	}
	an.get("/vi/desk/list?since=31/02/2026").says("Có nội dung cần sửa").omits("-0001")
	if an.get("/vi/desk/list?view=open&from=x").status != http.StatusNotFound {
		t.Errorf("a broken cursor: %d", an.status)
	}
	const short = "/vi/desk/list?view=open&scope=all&sort=-code&rows=1"
	an.get(short).omits("-0002").link("/dossiers/").link("/desk/next/").sees("-0002")
	an.get(short).link("print=").sees("-0001", "-0002", "-0003")
	book, err := excelize.OpenReader(strings.NewReader(an.get(short).link("/xlsx").body))
	must(t, err)
	rows, err := book.GetRows(book.GetSheetName(0))
	must(t, err, book.Close())
	if len(rows) != 4 || !slices.Equal(rows[2][6:8], []string{"Cán bộ binh", "25/11/2026 09:00"}) {
		t.Errorf("the workbook has %q", rows)
	}
}

func TestManyGetOneApology(t *testing.T) {
	t.Parallel()
	p, an, _, applicant := threeAccepted(t)
	first := an.get(workList).link("/dossiers/").path
	an.get(first+"/extend").fill("/extend", "until", "21/12/2026", "reason", "Lần trước").sees()
	form := an.get(workList).tickAll("extend").sees("Thực hiện với 3 hồ sơ").path
	an.fill(form, "until", "27/12/2026").says("Chọn một ngày làm việc", "Nhập lý do") // a Sunday
	an.fill(form, "until", "28122026", "reason", "Chờ xác minh").sees("2 trong 3", "-0001").omits("-0002")
	if got := strings.Count(an.get(workList).text(), "28/12/2026 17:00"); got != 2 {
		t.Errorf("%d dossiers have the new date", got)
	}
	applicant.get("/vi/dossiers/H32.22327-261125-0003").sees("28/12/2026", "Chờ xác minh")

	p.staff("chi", commune)
	a := p.Accounts["chi"]
	a.Grants = a.Grants[:2] // no signatory
	p.putAccount(a)
	p.setLine(commune, true)
	p.nodes[commune].officer(t, "chi").get(workList).sees("Hoàn thành bước").omits("Xin lỗi")
}

func TestTheQueueShowsTheDraftOfTheRowThatIsChosen(t *testing.T) {
	t.Parallel()
	_, b, paths := newProvince(t).atDistrict(t, 2)
	for i, at := range paths {
		b.get(at+"/draft").proposes("", nil, "number", fmt.Sprint(7+i, "/QĐ-UBND"))
	}
	b.get("/vi/desk").link("/desk/signing").link("&all").sees("Số: 7/QĐ-UBND").omits("Số: 8/QĐ-UBND")
	b.link("show=" + path.Base(paths[1])).sees("Số: 8/QĐ-UBND").omits("Số: 7/QĐ-UBND")
	b.fill("/signing", "pin", trustmock.PIN).sees("Đã ký 2 quyết định")
}

func TestADossierHasOneTimeLeftOnAllPages(t *testing.T) {
	t.Parallel()
	_, b, paths := newProvince(t).atDistrict(t, 1)
	b.get(paths[0]+"/draft").proposes("", nil, "number", "7/QĐ-UBND")
	left := b.get("/vi/desk").first(`(Còn \d+ ngày)`)
	for _, page := range []string{"/vi/desk/list", "/vi/desk/signing", paths[0], paths[0] + "/review"} {
		b.get(page).sees(left)
	}
}

func TestDueTomorrowIsTheNextWorkingDay(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.takesIn(1, guardianCode) // on a Wednesday, for three working days
	for _, day := range []struct {
		later       time.Duration
		chip, wants string
	}{
		{24 * time.Hour, "view=tomorrow", "Đến hạn ngày mai: 0 hồ sơ"},
		{24 * time.Hour, "view=tomorrow", "Đến hạn 30/11: 1 hồ sơ"},
		{71 * time.Hour, "view=today", "Đến hạn hôm nay: 1 hồ sơ"},
		{12 * time.Hour, "view=today", "Đến hạn hôm nay: 0 hồ sơ"},
		{0, "view=overdue", "Quá hạn: 1 hồ sơ"},
	} {
		p.later(day.later)
		p.nodes[commune].officer(t, "xa").link("view=todo").link(day.chip).sees(day.wants)
	}
}
