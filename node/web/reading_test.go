package web

import (
	"context"
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/casework/attachment/textlayer"
	"motcua/node/testkit/ocrtest"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/scantest"
	"motcua/replication/job"
)

// reader gives a node a fake recogniser, and runs its job by hand.
type reader struct {
	ocrtest.Recogniser
	t   *testing.T
	job job.Job
}

type readerFinder struct{ *reader }

func (r readerFinder) Recogniser(context.Context) (textlayer.Recogniser, error) { return r.reader, nil }

func (r *reader) AddJobs(jobs ...job.Job) {
	for _, j := range jobs {
		if j.Name == "reading/pages" {
			r.job = j
		}
	}
}

func (r *reader) work() {
	for officetest.MustOf(r.job.Step(r.t.Context())) < time.Second {
	}
}

// readingDesk receives a birth for Nguyễn Văn Hải at a node that reads papers, and returns the dossier's path.
func readingDesk(t *testing.T) (p *province, r *reader, desk *browser, at string) {
	p, r = newProvince(t), &reader{t: t}
	p.staff("xa", commune)
	n := p.nodes[commune]
	tables := n.tables(r)
	tables.OCR = readerFinder{r}
	pages := httptest.NewServer(officetest.MustOf(New(n.Office, tables)))
	testenv.Cleanup(t, pages.Close)
	n.url = pages.URL
	r.work()
	desk = n.officer(t, "xa").link("/desk/counter")
	return p, r, desk, desk.takesIn(1, birthAlone)
}

// takes presses the button of a proposal that has some words.
func (b *browser) takes(action, words string) *browser {
	b.t.Helper()
	button := regexp.MustCompile(`name="take" value="([^"]*)"[^>]*>(.*?)</button>`)
	for _, m := range button.FindAllStringSubmatch(b.body, -1) {
		if strings.Contains(html.UnescapeString(m[2]), words) {
			return b.fill(action, "take", html.UnescapeString(m[1]))
		}
	}
	b.t.Fatalf("no proposal says %q: %s", words, b.text())
	return b
}

func (b *browser) asks(action string, want ...string) *browser {
	b.t.Helper()
	tab := *b
	tab.forms = []formSeen{b.form(action)}
	tab.holds(want...)
	return b
}

func TestAStackIsProposedAsItsPapersAndNothingIsSavedUnconfirmed(t *testing.T) {
	t.Parallel()
	p, r, desk, at := readingDesk(t)
	stack := scantest.PDF(r.Scan(ocrtest.Decision), r.Scan("Điều 2. Chi trả từ tháng sau."), r.Scan(ocrtest.Birth))
	desk.get(at+"/scan").attach(desk.form("/scan"), "a.pdf", stack).sees("xong 0 trong 3 trang")
	r.work()
	desk.get(at+"/scan").sees("gồm 2 giấy tờ", "Trang 1–2: Quyết định", "Trang 3: Giấy khai sinh", "412/QĐ-UBND")
	desk.says("Hồ sơ không có ai tên này").asks("/scan", "number", "", "date", "", "owner", "Nguyễn Văn Hải")
	piece := desk.first(`id="r-number".*\n<img src="([^"]+)`)
	if tab := *desk; tab.get(piece).body != "412/QĐ-UBND" {
		t.Errorf("the piece beside the number is that of %q", tab.body)
	}
	desk.takes("/scan", "09/03/2026").asks("/scan", "date", "09/03/2026", "number", "")
	desk.takes("/scan", "Trang 3").asks("/scan", "title", "Giấy khai sinh", "number", "87/2026", "date", "05/11/2026",
		"issuer", "Ủy ban nhân dân xã Vạn Ninh", "owner", "Trần Bảo Ân", "owner_id", "056326000111")
	if scans := p.nodes[commune].roots()[0].Scans; len(scans) > 0 {
		t.Fatalf("saved unconfirmed: %+v", scans)
	}
	desk.fill("/scan", "do", "save", "paper", "-", "number", "87/2026 bis")
	desk.sees("1 trang · 87/2026 bis", "2 trang chưa lưu")
	desk.takes("/scan", "Điền tất cả").asks("/scan", "number", "412/QĐ-UBND", "owner", "Lưu Thị Phượng")
	r.work()
	desk.get(at).sees("Đối chiếu", "Máy đọc được: 87/2026", "Hồ sơ ghi: 87/2026 bis")
}

func TestPapersFillTheFormAndAreComparedAndFound(t *testing.T) {
	t.Parallel()
	p, r, desk, at := readingDesk(t)
	father := "\nHọ, chữ đệm, tên người cha: NGUYỄN VĂN HÀI\nSố định danh cá nhân: " + numberOf(1)
	desk.get(at+"/scan").attach(desk.form("/scan"), "a.jpg", r.Scan(ocrtest.Birth+father))
	desk.fill("/scan", "do", "save", "paper", "-", "title", "Khai sinh cũ").sees("Khai sinh cũ.pdf")
	desk.get(at).omits("Đối chiếu")
	r.work()
	desk.get(at).sees("Đối chiếu", "Máy đọc được: Nguyễn Văn Hài", "Hồ sơ ghi: Nguyễn Văn Hải").omits("Lê Thị Hằng")
	piece := desk.first(`<img loading="lazy" src="([^"]+/pieces/[^"]+)`)
	desk.link("/desk/view/").sees("Chữ máy đọc được", "Số: 87/2026")

	desk.get(at+"/rectify").sees("Khác với nội dung trong ô").takes("/rectify", "Trần Bảo Ân").sees()
	desk.asks("/rectify", "form-child_name", "Trần Bảo Ân", "name", "Nguyễn Văn Hải")
	desk.takes("/rectify", "Nguyễn Văn Hài").asks("/rectify", "name", "Nguyễn Văn Hài", "form-child_name", "Trần Bảo Ân")
	if n := len(p.nodes[commune].roots()[0].Corrections); n > 0 {
		t.Fatalf("%d corrections were saved unconfirmed", n)
	}
	desk.fill("/rectify", "reason", "Theo giấy khai sinh").sees("Trần Bảo Ân").omits("Đối chiếu")

	desk.seeksInBox("le thi hang").sees("Có trong giấy tờ đã quét", "Khai sinh cũ.pdf, trang 1", firstCode)
	desk.post("/vi/desk/find/suggest", "find", "87/2026").sees("Khai sinh cũ.pdf, trang 1")
	if desk.get(piece).body != "Nguyễn Văn Hài" {
		t.Errorf("the piece is that of %q", desk.body)
	}
	p.staff("dat", commune)
	p.limit("dat", "land")
	other := p.nodes[commune].officer(t, "dat")
	if other.seeksInBox("le thi hang").omits(firstCode).get(piece).status == http.StatusOK {
		t.Error("an officer of another field gets a piece of the paper")
	}
}
