package web

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/casework/notify"
	"motcua/node/mail"
	"motcua/node/testkit/mock/mailbox"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/mandate"
	"motcua/node/web/pages/reuse"
)

// sendsSMS gives a node a gateway, and pages that know of it.
func (n *node) sendsSMS(t *testing.T) <-chan mailbox.Message {
	sent := make(chan mailbox.Message, 10)
	gateway := httptest.NewServer(&mailbox.Box{Take: func(m mailbox.Message) error { sent <- m; return nil }})
	testenv.Cleanup(t, gateway.Close)
	post := &mail.Post{Hasty: true}
	post.Set(mail.Settings{SMS: &mail.Gateway{URL: gateway.URL}})
	n.carriedBy(t, post)
	return sent
}

func (n *node) carriedBy(t *testing.T, c notify.Carrier) {
	n.Notifier.Carrier = c
	pages := httptest.NewServer(officetest.MustOf(n.p.pagesOf(n)))
	testenv.Cleanup(t, pages.Close)
	n.url = pages.URL
}

func TestFilingOpensToNeitherStaffNorTheOwnerOfAMistypedPhone(t *testing.T) {
	t.Parallel()
	p := family(t)
	n := p.nodes[commune]
	sent := n.sendsSMS(t)
	oneTime := func() string {
		if len(sent) != 1 {
			t.Fatalf("%d messages were sent, want 1", len(sent))
		}
		words := (<-sent).Text
		if strings.Contains(words, "..."+haiNumber[9:]) {
			t.Errorf("the message tells the end of the number: %s", words)
		}
		return regexp.MustCompile(`\d{8}`).FindString(words)
	}
	guest := n.browser(t).get("/vi/guest").fill("/guest", "name", "Nguyễn Văn Hải", "identity", haiNumber,
		"phone", haiPhone)
	<-sent // it goes to the owner of the mistyped number
	at, code := guest.fill("/guest", "no_code", "true").drafts()
	hai := n.browser(t).opens(code, haiPhone).get(at + "/check").fill("/submit")
	p.carry()
	p.nodes[district].browser(t).opens(code, haiPhone).sees("Nhập mã xác nhận")
	oneTime()
	p.later(time.Hour)

	other := n.portalOf(t, "hai").opens(code, haiPhone).sees("Nhập mã xác nhận") // has only claimed the number
	right, last := oneTime(), haiNumber[8:]
	for _, try := range [][2]string{{"", last}, {"1234", last}, {right, ""}, {right, last[3:]}, {right, "3456"}} {
		other.enter("code", try[0], "last", try[1]).says("không đúng")
	}
	p.later(time.Minute) // the address has had to wait
	other.enter("code", right, "last", last).says("nhập sai quá nhiều lần")
	other.get("/vi/dossiers/" + code).isRefused(http.StatusNotFound)

	back := n.browser(t).opens(code, haiPhone)
	form, right := *back.last(), oneTime()
	for range 2 {
		p.later(time.Minute)
		back.send(form, "", nil, "code", right, "last", last).hasThePaper()
	}
	_, second := hai.drafts()
	n.browser(t).opens(second, haiPhone).sees("Nhập mã xác nhận")
}

func TestFilingFromTheFileOfAnotherAsksForWhom(t *testing.T) {
	t.Parallel()
	n := family(t).nodes[commune]
	sau, hai := n.portalOf(t, "sau"), n.portalOf(t, "hai")
	opens := func(b *browser, file string) *browser {
		return b.attach(b.get("/vi/open/file").form("/file"), "a.motcua", []byte(file)).sees()
	}
	hers := sau.get(sau.beginsFor(reuse.ForMe, oldAgePension, commune).path + "/file").body
	opens(hai, hers).enter("for", "grandparent").enter("name", sauName, "identity", sauNumber)
	his := hai.get(hai.sees("Làm thay cho: "+sauName).path + "/file").body
	opens(hai, his).sees("Làm thay cho: " + sauName)
	opens(sau, his).omits("Làm thay cho").link("/form")
	if lan := opens(n.portalOf(t, "lan"), his); !strings.HasSuffix(lan.path, "/for") {
		t.Errorf("a third person becomes the grandchild, at %s", lan.path)
	}
}

func TestFilingUnderAMandateEndsAtADesk(t *testing.T) {
	t.Parallel()
	n := family(t).nodes[commune]
	desk := n.officer(t, "xa").get("/vi/desk/mandates").enter("identity", sauCard, "seen", "true").link("/give")
	desk.enter("name", lanName, "identity", lanNumber, "matter", mandate.EveryMatter, "power", "send").secondedAt(n)
	mandate := mandateCode.FindString(desk.sees().body)
	lan := n.portalOf(t, "lan").beginsFor(mandate, funeral, commune)
	at := lan.path
	lan.link("/papers").addsPaper("chứng tử.pdf").get(at + "/carry").sees("0905123456")
	desk.get(counterPath+"/draft").enter("code", submissionCode.FindString(lan.text()), "phone", haiPhone)
	desk.holds("name", sauName, "filer-name", lanName).says("Có ủy quyền "+mandate, "chứng tử.pdf")
}

func TestAnAgentIsWarnedOfAnUnprovedGiverAndIsNoRelative(t *testing.T) {
	t.Parallel()
	n := family(t).nodes[commune]
	hai, lan := n.portalOf(t, "hai"), n.portalOf(t, "lan")
	hai.get("/vi/mandates/give").enter("name", lanName, "identity", lanNumber, "matter", mandate.EveryMatter, "power",
		"send")
	lan.get(startFuneral).sees("tài khoản chưa xác thực")
	hai.beginsFor(reuse.ForAnother, oldAgePension, commune).enter("for", "grandparent")
	draft := hai.enter("name", sauName, "identity", sauNumber).path
	hai.link("/form").enter("born", "02/03/1950", "sex", "female", "household", "none", "payment", "cash",
		"declaration", "true")
	lan.get(draft + "/check").fill("/submit").says("phải do chính Nguyễn Văn Hải nộp")
}

func TestFilingFollowsASignInAtAnotherPortal(t *testing.T) {
	t.Parallel()
	p := family(t)
	hai := p.nodes[commune].asGuest(t)
	at, _ := hai.drafts()
	hai.at(p.nodes[district]).get("/vi/sign-in").signInAs("hai")
	hai.get("/vi/dossiers").sees("Giấy tờ của tôi").link(at)
}
