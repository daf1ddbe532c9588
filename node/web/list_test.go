package web

import (
	"html"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"motcua/node/team"
)

var tickValues = regexp.MustCompile(`name="tick" value="([^"]*)" checked`)

// tickAll ticks every row of the list shown and presses a button below it.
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
		file(t, applicant, "")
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
	p, an, binh, applicant := threeAccepted(t)
	claim := binh.get(workList).link("/dossiers/").form("/claim")
	an.get(workList).sees("Cán bộ binh đang mở").link("/dossiers/").sees("Cán bộ binh cũng đang mở")
	first := an.fill("/claim").sees("Người xử lý: Cán bộ an").path
	binh.send(claim, "", nil).says("Đồng nghiệp đã nhận")
	binh.get(first).link("/note").fill("/note").says("Nhập ghi chú").fill("/note", "note", "<b>Gọi lại</b>")
	p.mu.Lock()
	p.now = p.now.Add(team.OpenFor + time.Second)
	p.mu.Unlock()
	an.get("/vi/desk").sees("Có ghi chú mới", "Hồ sơ tôi đang xử lý: 1").omits("đang mở")
	an.get(first).sees("<b>Gọi lại</b>").get("/vi/desk").omits("Có ghi chú mới")
	applicant.get("/vi/dossiers/H32.22327-261125-0001").sees("0001").omits("Gọi lại")

	binh.get(workList).sees("2 hồ sơ", "Tất cả trong lĩnh vực (3)").tickAll("assign").sees("Đang xử lý 1")
	binh.fill(binh.path).says("Chọn một đồng nghiệp").fill(binh.path, "to", "id-an").sees("0 hồ sơ")
	an.get("/vi/desk/menu").link("/team").fill("/team", "deputy", "id-binh", "until", "1/1/2020").says("Ngày cuối phải")
	an.fill("/team", "until", "27/11/2026").sees("Cán bộ binh làm thay")
	binh.get("/vi/desk").sees("Hồ sơ tôi đang xử lý: 3", "Vắng từ 25/11/2026", "Mới được phân công")
	an.link("/back").fill("/back").link("view=open&holder=id-an").sees("3 hồ sơ")
	an.get(first).link("/assign").fill("/assign", "to", "none").sees("Người xử lý: Chưa ai nhận")
	binh.get(first).sees("đang mở")
	an.fill("/sign-out")
	binh.get(first).omits("đang mở")
}

func TestWorkingThroughAList(t *testing.T) {
	p, an, binh, _ := threeAccepted(t)
	stale := binh.get(workList).tickAll("step").form(binh.path)
	an.get(workList).sees("làm việc").link("/dossiers/")
	binh.get(workList).link("/dossiers/").link("/desk/next/").sees("-0002").fill("/claim")
	if !strings.Contains(an.body, `/step" accesskey="B"`) {
		t.Error("the step has no key")
	}
	step := an.link("/step").sees("sang hồ sơ tiếp theo").form("/step")
	step.action += "?onward"
	an.send(step, "", nil).sees("-0001 : Đã ghi nhận bước", "Hồ sơ H32.22327-261125-0003").omits("Hồ sơ tiếp theo")
	binh.send(stale, "", nil).sees("2 trong 3", "-0001 Hồ sơ đã thay đổi").omits("-0003")
	binh.get(workList).tickAll("forward").fill(binh.path).sees("Đã thực hiện với tất cả")

	for _, typed := range []string{"0905 123 456", "056185000123", "mai tang"} {
		an.get(workList).fill("/list", "q", typed).sees("3 hồ sơ", "sinh năm 1985")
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
