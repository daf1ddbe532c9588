package web

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/search"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/finder"
)

func (b *browser) seeks(query string) *browser {
	return b.get("/vi/search?q=" + url.QueryEscape(query))
}

func (b *browser) countLinks(part string) int {
	return len(slices.DeleteFunc(slices.Clone(b.links), func(l string) bool { return !strings.Contains(l, part) }))
}

func TestSearchNeverShowsAnEmptyPage(t *testing.T) {
	t.Parallel()
	b := newProvince(t).nodes[commune].browser(t)
	for _, query := range []string{"q=xyzzy", "q=xyzzy&field=none&from=40", "q=khai+sinh&field=poverty"} {
		b.get("/vi/search?" + query).sees("Các thủ tục gần nhất")
		if b.countLinks("/procedures/") != 3 || b.countLinks("/topics/") < 10 {
			t.Errorf("%s: %v", query, b.links)
		}
	}
	b.seeks("ly hôn").sees("Tòa án", "Thủ tục có liên quan").omits("Các thủ tục gần nhất")
	b.seeks("khai sinh").omits("khớp hẳn")
	b.seeks("chứng chỉ hành nghề kiểm toán").sees("khớp hẳn", "Các thủ tục gần nhất")
	b.get("/en/search?q=identity+card").sees("police")
	for query, event := range map[string]string{
		"a child is born": "birth", "somebody has died": "death", "I open a shop": "shop", "I build a house": "house",
		"vợ tôi mới sanh": "birth", "mở quán phở": "shop", "cat nha": "house", "get married": "marriage",
	} {
		if b.seeks(query).countLinks("/life/"+event) != 1 {
			t.Errorf("%q does not offer the event %s", query, event)
		}
	}
}

func TestAQuestionAboutThePortalIsAnsweredWithItsPage(t *testing.T) {
	t.Parallel()
	b := newProvince(t).nodes[commune].registered(t, "hai")
	asked := map[search.Topic]string{
		"password": "quên mật khẩu", "sign_in": "không đăng nhập được", "register": "tạo tài khoản",
		"account": "đổi email", "track": "hồ sơ đến đâu rồi", "pay": "chuyển khoản", "dossiers": "bản nháp",
		"filing": "tải file lên", "hours": "giờ làm việc", "queue": "bốc số", "complaint": "góp ý",
		"rate": "chấm điểm", "language": "english", "verify": "thật hay giả", "mandate": "nộp giùm mẹ",
	}
	button := regexp.MustCompile(`<a class="button" href="([^"]+)"`)
	for _, topic := range search.Topics() {
		key := "search.topic." + string(topic)
		b.seeks(asked[topic]).sees(i18n.Lang("vi").T(key + ".text")).omits("Các thủ tục gần nhất").omits(key)
		switch to := button.FindStringSubmatch(b.body); {
		case topic == "hours":
			b.sees("Thứ Hai đến thứ Sáu")
		case to == nil:
			t.Errorf("%s has no link", topic)
		default:
			b.get(to[1]).sees()
		}
	}
	b.seeks("xyzzy").sees("gọi việc này bằng tên khác")
}

func TestALifeEventFillsItsApplicationsFromOneForm(t *testing.T) {
	t.Parallel()
	b := newProvince(t).nodes[commune].registered(t, "hai")
	b.seeks("ba tôi mất").link("/life/death").sees("Trả lời 4 câu hỏi")
	b.get("/vi/life/death/start?a-deceased=nonsense").says("Chọn một câu trả lời")
	b.get("/vi/life/death/plan?a-deceased=veteran&a-estate=yes&a-waiver=no&a-extra_copies=yes")
	b.sees("khai tử", "cựu chiến binh", "khai nhận di sản", "Công an").link("/death/start").sees("Khai một lần")
	joint := func() formSeen { return b.form("a-waiver=no") }
	b.send(joint(), "", nil, "1_000656-deceased_name", "Trần Văn Ba", "1_000656-deceased_on", "31/02/2026",
		"1_000656-deceased_sex", "male", "1_000656-deceased_place", "Tại nhà", "1_000656-relation", "child",
		"1_000656-declaration", "true", "2_000635-to-office", "-").says("Có nội dung cần sửa")
	f := joint()
	for range 2 {
		b.send(f, "", nil, "1_000656-deceased_on", "20/11/2026").sees("đã được điền")
	}
	drafts := slices.DeleteFunc(slices.Clone(b.links), func(l string) bool { return !strings.Contains(l, "/drafts/") })
	b.links = slices.Compact(b.get("/vi/dossiers").links) // title and button lead to the same draft
	if n := b.countLinks("/drafts/"); len(drafts) != 3 || n != 3 {
		t.Fatalf("%d drafts in the plan and %d in the list, want 3", len(drafts), n)
	}
	for _, draft := range drafts {
		if b.get(draft + "/form"); !strings.Contains(b.body, "Trần Văn Ba") || !strings.Contains(b.body, "20/11/2026") {
			t.Errorf("%s lacks the answers: %v", draft, b.form("/form").values)
		}
	}
	submit := b.get(drafts[0] + "/check").sees("Trần Văn Ba").form("/submit")
	b.send(submit, "", nil).sees("Đã nộp hồ sơ")
	submit.action = drafts[2] + "/submit"
	if strings.Contains(b.send(submit, "", nil).text(), "Đã nộp hồ sơ") {
		t.Error("a form that is half filled in was handed in")
	}
}

func TestAFewQuestionsTellFitPapersAndFee(t *testing.T) {
	t.Parallel()
	b := newProvince(t).nodes[commune].browser(t)
	result := func(code, answers string) *browser { return b.get("/en/procedures/" + code + "/fit/result?" + answers) }
	b.get("/en/procedures/1.000894").link("/fit").sees("Answer 4 questions")
	result("1.000894", "a-foreign_partner=yes").sees("does not fit").link("/procedures/2.000806")
	result("1.000894", "a-foreign_partner=no").says("Choose an answer")
	const couple = "a-foreign_partner=no&a-of_age=yes&a-other_commune=no&a-divorced="
	result("1.000894", couple+"yes").sees("is for you", "Divorce judgment", "Free")
	if strings.Contains(result("1.000894", couple+"no").sees("is for you").text(), "Divorce judgment") {
		t.Error("a paper that the case does not need is listed")
	}
	result("2.000815", "a-original=yes&copies=3&pages=4").sees("18,000")
	result("2.000815", "a-original=yes&copies=-1&pages=4").says("How many copies", "Continue")
	result("2.001263", "a-domestic=yes&a-adopter=yes&relief=-").sees("400,000")
	result("2.001263", "a-domestic=yes&a-adopter=yes&relief=step_parent").sees("Free", "show proof")
	result("1.000656", "a-death_registered=no&a-self=yes&relief=on_time").sees("Free")
}

func TestWordsSoughtInVainReachTheDirectoryWithoutWhoSought(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	n := p.nodes[commune]
	b := n.browser(t)
	told := func(m *finder.Misses) string {
		p.later(time.Hour)
		must(t, m.Tell(t.Context()))
		return fmt.Sprint(p.full.Sought)
	}
	b.seeks("khai sinh").seeks("ly hôn").seeks("nuôi chó").seeks("nuôi chó Nguyễn Văn Hải 056185000123")
	for range 2 {
		b.seeks("flycam").seeks("flycam")
		if got := told(&n.Misses); got != "[{nuôi chó 202611 2}]" {
			t.Fatal(got)
		}
	}
	if b.seeks("flycam"); !strings.Contains(told(&n.Misses), "flycam") {
		t.Errorf("a strange word of three hours is not told: %v", p.full.Sought)
	}
	ix, syllables := finder.New(p.tables(), n.Office.Log).At(n.Today()), strings.Fields("mèo vẹt khỉ sóc nhím cọp nai")
	for i := range 7 * 7 * 7 {
		n.Misses.Note(ix, syllables[i%7]+" "+syllables[i/7%7]+" "+syllables[i/49])
	}
	told(&n.Misses)
	p.full.Sought = nil
	restarted := &finder.Misses{Env: n.Env, Editor: n.Misses.Editor}
	if got := told(restarted); len(p.full.Sought) != directory.MaxSought || !strings.Contains(got, "nuôi chó") {
		t.Errorf("after a flood and a restart: %d phrases, %.80s", len(p.full.Sought), got)
	}
	if p.later(62 * 24 * time.Hour); told(restarted) != "[]" {
		t.Errorf("two months later: %d phrases", len(p.full.Sought))
	}
}
