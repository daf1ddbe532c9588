package web

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"
)

// part is the page as far as it lies between two marks of its HTML.
func (b *browser) part(from, to string) *browser {
	b.t.Helper()
	part := *b
	part.body = b.first(`(?s)(<[^<]*` + regexp.QuoteMeta(from) + `.*?)` + regexp.QuoteMeta(to))
	return &part
}

// openAct is the form that stands beside a dossier.
func (b *browser) openAct() *browser { b.t.Helper(); return b.part("case-act\"", "case-body") }

func TestEveryOfferedActOpensBesideItsDossier(t *testing.T) {
	t.Parallel()
	_, an, _, _ := threeAccepted(t)
	at := an.get(workList).link("/dossiers/").path
	heading := an.first(`<h1>(.*?)</h1>`)
	menu := an.part(`class="tools no-print"`, "case-prints").body + an.first(`(case-main" href="[^"]+")`)
	acts := regexp.MustCompile(`href="([^"]+)"`).FindAllStringSubmatch(menu, -1)
	if n := strings.Count(an.body, "case-main"); n != 1 || len(acts) < 9 {
		t.Fatalf("%d main buttons and %d acts", n, len(acts))
	}
	for _, a := range acts {
		if strings.HasSuffix(a[1], "/scan") { // it needs the whole window
			continue
		}
		if strings.Contains(a[1], "/counter?change=") { // its form is the counter's
			an.get(a[1]).sees("Đổi thủ tục của hồ sơ")
			continue
		}
		an.get(a[1]).hasViewer().openAct().first(`(<form method="post"|<form class="[^"]*" method="post")`)
		if title := an.sees().first(`<h1>(.*?)</h1>`); title != heading {
			t.Errorf("%s is headed %q", a[1], title)
		}
	}
	an.get(at).part("case-acts", "case-prints").says("Chưa làm được", "Trả kết quả")
	if hash := regexp.MustCompile(`\b[0-9a-f]*[a-f][0-9a-f]{7,}\b`).FindString(an.text()); hash != "" {
		t.Errorf("the page shows %s", hash)
	}
}

func TestADossierShowsWhatExistsInThreeTabs(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	at := b.takesIn(1, funeral)
	b.get(at).part(`class="tabs`, "</nav>").says("Hồ sơ Trao đổi Nhật ký")
	b.part(`id="form"`, `id="talk"`).omits("Không có")
	b.part(`aria-current="step"`, "</li>").first(`(case-main)`)

	for section, tab := range map[string]string{"papers": "form", "notes": "talk", "history": "history"} {
		if open := b.get(at + "?tab=" + section).first(`case-tab open" id="(\w+)"`); open != tab {
			t.Errorf("?tab=%s opens %q, want %q", section, open, tab)
		}
	}
}

func TestARefusedActKeepsWhatWasTyped(t *testing.T) {
	t.Parallel()
	_, an, binh, _ := threeAccepted(t)
	at := an.get(workList).link("/dossiers/").path
	an.link("/step")
	binh.get(at + "/step").fill("/step").sees("Đã ghi nhận bước")
	an.fill("/step", "note", "Đã xem bản chính")
	if an.openAct().says("Có nội dung cần sửa", "Đã xem bản chính"); an.status != http.StatusConflict {
		t.Errorf("a step that a colleague has done is answered with %d", an.status)
	}
}

func TestWhatIsTickedNeedsItsReason(t *testing.T) {
	t.Parallel()
	_, an, _, _ := threeAccepted(t)
	paper := wantPaper(t, an.get(workList).link("/dossiers/").link("/ask"), "/ask")
	an.fill("/ask", "tick-"+paper, "true", "tick-answer-relation", "true", paper, "Thiếu chữ ký")
	an.openAct().says("Ghi lý do cho mục đã đánh dấu").first(`(<fieldset[^>]* id="f-want-answers">\s*<legend>)`)
	kept := an.form("/ask").values
	if kept.Get(paper) != "Thiếu chữ ký" || !kept.Has("tick-"+paper) || !kept.Has("tick-answer-relation") {
		t.Errorf("the form comes back as %v", kept)
	}
	an.fill("/ask", "answer-relation", "Chưa rõ").sees("Đã gửi yêu cầu bổ sung", "Thiếu chữ ký", "Chưa rõ")
}

func TestADossierKnowsItsNeighbours(t *testing.T) {
	t.Parallel()
	p, an, _, _ := threeAccepted(t)
	first := an.get(workList).link("/dossiers/").sees("1/3").path
	if strings.Contains(an.body, `rel="prev"`) {
		t.Error("the first of a list has one before it")
	}
	an.link("/desk/next/").sees("2/3")
	if before := an.first(`href="([^"]+)" rel="prev"`); before != first {
		t.Errorf("before the second comes %s", before)
	}
	other := p.nodes[commune].browser(t).get("/vi/register").fill("/register", "name", "Nguyễn Văn Hải",
		"identity", "056090000777", "phone", "0905123457", "login", "namesake", "password", password)
	namesake := file(t, other, "")
	same := an.get(first).part(`id="person"`, "</section>").says("-0002", "-0003").text()
	if strings.Contains(same, "-0001") || strings.Contains(same, namesake) {
		t.Errorf("the other dossiers of the person are %s", same)
	}
}

func TestAnOverdueDossierSaysWhy(t *testing.T) {
	t.Parallel()
	p, an, _, _ := threeAccepted(t)
	at := an.get(workList).link("/dossiers/").path
	if strings.Contains(an.text(), "Quá hạn") {
		t.Errorf("on its first day: %s", an.text())
	}
	p.later(60 * 24 * time.Hour)
	p.nodes[commune].officer(t, "an").get(at).part("bad-news", "</div>").says("Quá hạn", "tại cơ quan này mất")
}
