package web

import (
	"bytes"
	"context"
	"errors"
	"html"
	"image/jpeg"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"motcua/node/office"
	"motcua/node/store/peer"
	"motcua/node/testkit/scantest"
	"motcua/replication"
)

var thumbnailSource = regexp.MustCompile(`<img class="thumbnail" src="([^"]+)"`)

// thumbnails are the addresses of those on the page shown. It fails unless there are so many.
func (b *browser) thumbnails(want int) (out []string) {
	b.t.Helper()
	for _, m := range thumbnailSource.FindAllStringSubmatch(b.body, -1) {
		out = append(out, html.UnescapeString(m[1]))
	}
	if len(out) != want {
		b.t.Fatalf("%s has %d thumbnails, want %d", b.path, len(out), want)
	}
	return out
}

func (b *browser) getsSmallPicture(address string) {
	b.t.Helper()
	tab := *b
	size, err := jpeg.DecodeConfig(strings.NewReader(tab.get(address).body))
	if err != nil || max(size.Width, size.Height) > 160 || len(tab.body) > 8<<10 {
		b.t.Errorf("%s: %d bytes, %d×%d: %v", address, len(tab.body), size.Width, size.Height, err)
	}
}

func TestOnlyWhoMaySeeAPaperGetsItsThumbnail(t *testing.T) {
	t.Parallel()
	p := family(t)
	hai, lan := p.nodes[commune].portalOf(t, "hai"), p.nodes[commune].portalOf(t, "lan")
	draft, _ := hai.drafts()
	for name, file := range map[string][]byte{
		"1.pdf": scantest.PDF(scantest.Written("chứng tử")), "2.pdf": scantest.Typed("chứng tử"),
	} {
		f := hai.get(draft + "/papers").form("/papers")
		f.file = "file-death_record"
		hai.attach(f, name, file).sees(name)
	}
	check := func(b *browser, page string) {
		t.Helper()
		pictures, counted := 0, false
		for _, address := range b.get(page).thumbnails(3) {
			if !strings.Contains(b.get(address).body, "<svg") {
				b.getsSmallPicture(address)
				pictures++
			}
			counted = counted || strings.Contains(b.body, "1 trang")
			lan.get(address).isRefused(http.StatusNotFound)
			p.nodes[commune].browser(t).get(address).isAt("/vi/sign-in")
		}
		if pictures != 1 || !counted {
			t.Errorf("%s has %d pictures, want the scan's; the typed PDF has its pages: %v", page, pictures, counted)
		}
	}
	check(hai, draft+"/papers")
	check(hai, draft+"/check")
	dossier := strings.Replace(hai.get(draft+"/check").fill("/submit").path, "submissions", "dossiers", 1)
	p.carry()
	check(hai, dossier)
	check(hai.at(p.nodes[island]), dossier)
}

// deadLine answers no question while dead is set. The page must cancel such a question before its deadline.
type deadLine struct {
	peer.Peers
	t    *testing.T
	dead *atomic.Bool
}

func (l deadLine) Ask(ctx context.Context, to replication.Name, q peer.Question) (peer.Answer, io.ReadCloser, error) {
	if !l.dead.Load() {
		return l.Peers.Ask(ctx, to, q)
	}

	<-ctx.Done()
	if !errors.Is(ctx.Err(), context.Canceled) {
		l.t.Errorf("the home page waited for as long as other pages do: %v", ctx.Err())
	}
	return peer.Answer{}, nil, ctx.Err()
}

func TestTheHomePageDoesNotWaitForADeadLine(t *testing.T) {
	t.Parallel()
	var dead atomic.Bool
	p := provinceOf(t, allOffices())
	p.configure = func(cfg *office.Config) { cfg.Peers = deadLine{cfg.Peers, t, &dead} }
	p.addNodes(commune, district, island)

	p.staff("xa", commune)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	owing := fileCopies(t, hai)
	p.carry()
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/submissions/" + owing).fill("/accept")
	p.carry()

	dead.Store(true)
	hai.get("/vi/").sees("Cần nộp phí, lệ phí: 24.000")
	dead.Store(false)
	hai.get("/vi/dossiers").omits("Chưa liên lạc được với")
}

func TestMyDossiersBeginWithWhatNeedsMe(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	owing, lacking := fileCopies(t, hai), file(t, hai, "Vĩnh Hòa")
	p.carry()
	hai.get("/vi/dossiers").omits("Việc cần làm")

	hai.get(startFuneral).fill("/start", "office", string(commune))
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/submissions/" + owing).fill("/accept")
	xa.get("/vi/desk/submissions/" + lacking).link("/ask")
	xa.fill("/ask", wantPaper(t, xa, "/ask"), "Thiếu chữ ký")
	p.carry()
	inOrder := regexp.MustCompile(`Việc cần làm .*Bổ sung hồ sơ .*24\.000.₫ Cách nộp .*Làm tiếp .*Đã nộp`)
	if page := hai.get("/vi/dossiers").text(); !inOrder.MatchString(page) {
		t.Errorf("the needs are not first, or not in order: %s", page)
	}
	hai.get("/vi/").sees("Cần bổ sung hồ sơ", "Cần nộp phí, lệ phí: 24.000")
	p.nodes[island].browser(t).get("/vi/").omits("Cần bổ sung hồ sơ")

	reply := hai.get("/vi/dossiers").fill("/reply").sees("Bổ sung hồ sơ").path
	if n := strings.Count(hai.get("/vi/dossiers").text(), "Đang soạn"); n != 1 {
		t.Errorf("%d drafts are listed: that of a reply is its supplement's", n)
	}
	hai.get(reply + "/papers")
	hai.attach(hai.forms[uploadForm(hai)], "mới.pdf", scantest.Typed("ký")).thumbnails(1)
	p.setLine(island, false)
	hai.get(reply + "/check").fill("/submit")
	hai.get("/vi/dossiers").sees("Chưa liên lạc được với", "tính đến").lacks("/reply")
}

func TestResultsAndComplaintsAreKeptInOnePlace(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	code := file(t, hai, "Vĩnh Hòa")
	xa := p.nodes[commune].officer(t, "xa")
	dossier := xa.get("/vi/desk/submissions/" + code).fill("/accept").path
	xa.get(dossier).link("/step").fill("/step")
	crossToDistrict(t, p, xa, p.nodes[district].officer(t, "huyen"))
	hai.get("/vi/dossiers").sees("Việc cần làm", "Nhận kết quả")
	hai.get("/vi/complaints/new").fill("/new", "kind", "feedback", "words", "Quầy mở cửa muộn")
	xa.get(strings.Replace(hai.sees().path, "/vi/", "/vi/desk/", 1)+"/answer").
		fill("/answer", "finding", "right", "words", "Chúng tôi xin lỗi").sees()

	far := hai.at(p.nodes[island])
	wallet := func() *browser { return far.get("/vi/results") }
	wallet().sees("quyết định.pdf", "Quầy mở cửa muộn", "Chúng tôi xin lỗi")
	wallet().sees("Quyết định hỗ trợ chi phí mai táng quyết định.pdf")
	opened := wallet().link("/open")
	if !bytes.Equal([]byte(opened.body), pdf) || !strings.HasPrefix(opened.header.Get("Content-Disposition"), "inline") {
		t.Errorf("the result is not shown: %d, %v", opened.status, opened.header)
	}
	wallet().link("/check").sees("quyết định.pdf").lacks("tone-bad")
	wallet().link("/use").sees("Dùng lại kết quả").link("/proof").sees()

	papers := far.get("/vi/dossiers/" + code).thumbnails(2)
	far.get(strings.Replace(papers[1], "/small", "/open", 1)).isRefused(http.StatusNotFound) // it was handed in
	p.setLine(commune, false)
	wallet().sees("Chưa liên lạc được với", "tính đến 25/11/2026", "nằm ở cơ quan này").omits("quyết định.pdf")
}

func TestASecondFilingOffersWhatTheFirstWasTold(t *testing.T) {
	t.Parallel()
	p := family(t)
	sau := p.nodes[commune].portalOf(t, "sau")
	first := sau.beginsFor("me", oldAgePension, commune).sendsPension()
	draft := sau.beginsFor("me", oldAgePension, commune).path
	got := sau.link("/form").sees("Điền sẵn theo hồ sơ trước", first).form("/form").values
	if got.Get("born") != "02/03/1950" || slices.Contains(sau.asked(), "declaration") {
		t.Errorf("the form has %v", got)
	}
	lan := p.nodes[commune].portalOf(t, "lan")
	lan.beginsFor("me", oldAgePension, commune).link("/form").omits("hồ sơ trước")

	offer := regexp.MustCompile(`name="use" value="([^"]+)"`)
	item := offer.FindStringSubmatch(sau.get(draft + "/papers").sees("Dùng giấy tờ này").body)[1]
	f := sau.form("/papers")
	for range 2 {
		sau.send(f, "", nil, "use", item).sees("thẻ.pdf").omits("Dùng giấy tờ này").thumbnails(1)
	}
}

func TestWithoutAGatewayAPhoneIsNoDeadEnd(t *testing.T) {
	t.Parallel()
	const unsent = "không gửi được tin nhắn"
	n := filingProvince(t).nodes[commune]
	n.registered(t, "hai.nguyen").isAt("/vi/dossiers").sees(unsent)
	n.asGuest(t).sees(unsent)
	n.browser(t).get("/vi/complaints/new").fill("/new", "kind", "feedback", "words", "Chậm", "name", "Hải",
		"phone", haiPhone).sees("PA-", "Số điện thoại chưa được xác nhận")
}

func TestABegunReplyStaysListedWhileItsOfficeIsCutOff(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/submissions/" + file(t, hai, "Vĩnh Hòa")).link("/ask")
	xa.fill("/ask", wantPaper(t, xa, "/ask"), "Thiếu chữ ký")
	p.carry()
	far := hai.at(p.nodes[island])
	reply := far.get("/vi/dossiers").fill("/reply").path
	p.setLine(commune, false)
	far.get("/vi/dossiers").sees("Cần bổ sung hồ sơ").link(reply).sees("Bổ sung hồ sơ")
}
