package web

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator/published"
	"motcua/node/testkit/officetest"
)

// lateMonth has the commune accept six dossiers, and settle five in time and the last one late. It returns that one's
// code and receipt, on the day after the month's end.
func lateMonth(t *testing.T, p *province) (code string, receipt []byte) {
	p.staff("xa", commune)
	n, who := p.nodes[commune], p.Accounts["xa"]
	hai, xa := n.registered(t, "hai.nguyen"), n.officer(t, "xa")
	setDay := func(day int) {
		p.setClock(time.Date(2026, 12, day, 9, 0, 0, 0, directory.Zone))
	}
	for i := range 6 {
		alias := file(t, hai, "")
		code = officetest.MustOf(n.Acts.Accept(t.Context(), who, alias, alias))
		row := officetest.MustOf(n.Ledger.RowByCode("test", code, n.Ledger.AnswersFor))
		if i == 5 {
			receipt = []byte(xa.get("/vi/desk/slips/" + code + "/pdf").body)
			must(t, n.Acts.Extend(t.Context(), who, row.Chain, "2026-12-30", "bận", "e"))
			setDay(14)
		}
		must(t, n.Acts.Stop(t.Context(), who, row.Chain, dossier.Withdrawn, "", "s"+code))
	}
	p.carry()
	setDay(15)
	must(t, n.Public.Sign(t.Context()), p.nodes[island].Public.Ask(t.Context(), commune))
	return code, receipt
}

// TestAJournalistGetsTheFigures at another office's portal, without an account, while their office is cut off.
func TestAJournalistGetsTheFigures(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b := p.nodes[island].browser(t).get("/vi/figures").sees("Tháng 11/2026", "chưa có số liệu tháng này")
	b.get("/vi/figures/data.json").sees(`"rows":[]`)
	code, _ := lateMonth(t, p)
	p.setLine(commune, false)
	p.loseDirectory()
	b.get("/vi/").sees("83,3 % đúng hạn").link("/vi/figures").sees("Tháng 12/2026", "Đúng hạn 83,3 %",
		"Dưới chỉ tiêu 100 %", "Nộp trực tuyến 100,0 %", "Đạt chỉ tiêu 30 %", "Hài lòng – Dưới 5 trường hợp",
		"Tiếp nhận trong tháng 6", "Giải quyết quá hạn 1", "Tổng số của 1 cơ quan", "2 cơ quan chưa có số liệu",
		"Phường Vĩnh Hòa Dưới 10 hồ sơ được tính", "Cổng này chưa nhận được tin")
	b.link("chart=online").sees("Trực tuyến: 6").link("chart=time").sees("so với luật định")
	b.get("/vi/figures/months/2026-12/offices").sees("Xếp hạng, tháng 12/2026", "Không xếp hạng")
	b.link("/offices/"+string(commune)).sees("Liên lạc được lần cuối lúc 15/12/2026 09:00", "Mã đã cấp và được tính 6")
	page := b.path
	if f, err := published.Read([]byte(b.link("/figures/files/").body)); err != nil || len(f.Versions) != 1 {
		t.Errorf("the signed file: %v", err)
	}
	b.get(page).link("/apologies").sees(code+" Đã giải quyết", "Tính đến 15/12/2026 09:00")
	b.lacks("Nguyễn Văn Hải")
	b.lacks("mai táng")
	b.get("/en/figures/apologies?code=" + strings.ToLower(code)).sees(code + " Settled")
	b.get("/en/figures/ready?code=" + code).sees("This code is not in the list")
	b.get("/en/figures/ready?office="+string(district)).sees("has not heard from it", "being asked again")

	table := strings.TrimPrefix(b.get("/vi/figures/data.csv").body, "\ufeff")
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	var data struct {
		Rows []struct {
			Office  string
			Figures map[string]*int
		}
	}
	must(t, err, json.Unmarshal([]byte(b.get("/en/figures/data.json").body), &data))
	if len(rows) != 3 || len(data.Rows) != 2 || data.Rows[1].Office != string(commune) {
		t.Fatalf("the open data: %v %s", rows, b.body)
	}
	for name, want := range map[string]string{"received": "6", "on_time": "5", "late": "1", "open": "0", "rated": ""} {
		for i, r := range data.Rows {
			cell, n := rows[i+1][slices.Index(rows[0], name)], r.Figures[name]
			if cell != want || (n == nil) != (want == "") || n != nil && fmt.Sprint(*n) != want {
				t.Errorf("%s of row %d is %q and %v, want %q", name, i, cell, n, want)
			}
		}
	}
	for _, path := range []string{
		"months/2027-01", "months/12", "offices/H99.1", "offices/H32.22327/1999-01", "files/H32.568/2026-12",
		"files/x/2026-12", "ready?office=H99.1",
	} {
		b.get("/vi/figures/" + path).stuck(http.StatusNotFound)
	}
}

// TestAReceiptCatchesAnOfficeThatMiscounts, at another portal, and although that office does not answer.
func TestAReceiptCatchesAnOfficeThatMiscounts(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	code, receipt := lateMonth(t, p)
	b := p.nodes[island].browser(t)
	check := func(file []byte) *browser {
		return b.attach(b.get("/en/figures/check").form("/check"), "receipt.pdf", file)
	}
	check(receipt).sees(code, "Counted: settled late", "signed on the receipt")
	check(nil).says("Choose a photo or file")
	check([]byte("MOTCUA1*RECEIPT")).says("incomplete")
	check([]byte("motcua evidence\nx")).says("There is a problem")

	b.get("/en/track").fill("/track", "code", code, "last", "3456").link("/figures/check?code=")
	b.fill("/check/code", "last", "0000").says("There is a problem").fill("/check/code", "last", "3456")
	b.sees("Counted: settled late", "No document was compared")
	hai := p.nodes[commune].browser(t).get("/en/sign-in").fill("/sign-in", "login", "hai.nguyen", "password", password)
	hai.get("/en/dossiers/"+code).link("/counted").sees("Counted: settled late", "computed again")

	const month = 30 * 24 * 3600
	for _, x := range []struct {
		lie  func(*published.Draft)
		says string
	}{
		{officetest.LeavingOut(code), "The dossier was left out"},
		{officetest.Changing(code, func(e *published.Entry) { e.Due += month }), "The due date was moved. Signed: "},
	} {
		p.later(time.Minute)
		p.setLine(commune, true)
		officetest.Miscount(t, p.nodes[commune].Office, 202612, x.lie)
		must(t, p.nodes[island].Public.Ask(t.Context(), commune))
		p.setLine(commune, false)
		check(receipt).sees("The office has miscounted this dossier", x.says, "Make a complaint")
		b.link("/figures/offices/").sees("Settled late 0", "signed this month again", "on time 5, late 1")
	}
	hai.get(hai.path).sees("The office has miscounted this dossier")
	b.get("/en/figures/check").fill("/check/code", "code", code, "last", "3456").says("Use your receipt")
}
