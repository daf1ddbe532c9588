package web

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/node/testkit/officetest"
)

// navigator asks for pages as real browsers do.
type navigator struct{}

func (navigator) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Accept", "text/html,application/xhtml+xml")
	return http.DefaultTransport.RoundTrip(r)
}

// restartPages forgets all that the pages have in memory.
func (n *node) restartPages() {
	pages := officetest.MustOf(n.p.pagesOf(n))
	n.pages = func() http.Handler { return pages }
}

const sentBeforeWords = "đã được gửi trước đó"

func TestAUsedFormWithOtherValuesIsHeldBack(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	code := n.asGuest(t).files()
	xa := n.officer(t, "xa")
	at := xa.get("/vi/desk/submissions/" + code).fill("/accept").path
	step := xa.get(at + "/step").form("/step")
	xa.send(step, "", nil, "note", "Ý kiến đầu").sees("Đã ghi nhận bước")

	n.restartPages()
	xa.send(step, "", nil, "note", "Ý kiến đầu").sees("Đã ghi nhận bước").omits(sentBeforeWords)
	xa.send(step, "", nil, "note", "Ý kiến sau").stuck(http.StatusConflict, sentBeforeWords, "Đã ghi nhận bước")
	hasForm := strings.Contains(xa.text(), "điền lại bên dưới")
	if got := strings.Contains(xa.text(), "thêm một lần nữa"); got != hasForm {
		t.Errorf("speaks of sending again = %t, want %t", got, hasForm)
	}
	xa.says("Ý kiến sau").get(at).sees("Ý kiến đầu").omits("Ý kiến sau")
}

func TestAUsedFormWithAnotherFileIsNoDoubleClick(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	other := slices.Concat(pdf, []byte("\n% back\n"))
	hai := n.asGuest(t)
	draft, code := hai.drafts()
	kept := func() int { return strings.Count(hai.body, `name="remove"`) }
	upload := hai.get(draft + "/papers").forms[uploadForm(hai)]
	before := kept()
	for _, file := range [][]byte{pdf, other, other, pdf} {
		hai.attach(upload, "scan.pdf", file).sees()
	}
	if got := kept() - before; got != 2 {
		t.Errorf("files added = %d, want 2", got)
	}

	message := hai.get(draft + "/check").fill("/submit").get("/vi/dossiers/" + code + "/messages").form("/messages")
	for range 2 {
		hai.attach(message, "scan.pdf", pdf, "text", "Gửi thêm").sees().omits(sentBeforeWords)
	}
	hai.attach(message, "scan.pdf", other, "text", "Gửi thêm").stuck(http.StatusConflict, "Gửi tệp đã chọn: scan.pdf")
	hai.says("thêm một lần nữa")
	if got := strings.Count(hai.fill("/messages").sees().text(), "Gửi thêm"); got != 2 {
		t.Errorf("messages = %d, want 2", got)
	}
}

func TestBackAndCorrectingIsNoConflict(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	hai := n.asGuest(t)
	draft, _ := hai.drafts()
	for _, page := range []string{"/form", "/questions/1"} {
		kept := hai.get(draft + page).form(page)
		first := kept.values.Get("deceased_name")
		saves := func(name string) *browser { return hai.send(kept, "", nil, "deceased_name", name) }

		saves("").says("cần sửa").fill(page, "deceased_name", "Lê Văn Một").sees()
		for _, name := range []string{"Lê Văn Hai", first} {
			saves(name).sees().get(draft + "/check").sees(name)
		}

		hai.get(draft+page).fill(page, "deceased_name", "Võ Cửa Sổ")
		saves("Lê Văn Ba").says("cửa sổ khác", "Võ Cửa Sổ").fill(page).sees()

		n.restartPages()
		saves(first).says("trước khi quay lại", "Lê Văn Ba").fill(page).sees()
	}
}

func TestAStaleCheckSendsNothing(t *testing.T) {
	t.Parallel()
	hai := filingProvince(t).nodes[commune].registered(t, "hai")
	draft, _ := hai.drafts()
	stale := hai.get(draft + "/check").form("/submit")
	hai.get("/vi/account/profile").fill("/profile", "address", "7 Yersin").sees()

	hai.send(stale, "", nil).sees("Chưa nộp", "7 Yersin").fill("/submit").sees("Đã nộp hồ sơ").omits("từ trước")
	hai.send(stale, "", nil).sees("lần này không gửi thêm gì")
}

func TestAPageWithAMistakeIsReloadedOnlyByItsReader(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	hai := n.registered(t, "hai")
	draft, _ := hai.drafts()
	hai.client.Transport = navigator{}
	const mistake = "31/02/2026"
	errs := func() string {
		shown := hai.get(draft+"/form").fill("/form", "deceased_on", mistake).path
		hai.get(shown).stuck(http.StatusUnprocessableEntity).holds("deceased_on", mistake)
		return shown
	}

	shown := errs()
	if got := hai.header.Get("Cache-Control"); got != "no-store" {
		t.Errorf("Cache-Control = %q, want no-store", got)
	}
	n.browser(t).get(shown).isAt("/vi/sign-in")
	hai.fill("/sign-out").get(shown).isAt("/vi/sign-in").signInAs("hai").get(shown).sees().omits("cần sửa")

	shown = errs()
	p.later(time.Hour)
	hai.get(shown).isAt(draft + "/form").sees().omits("cần sửa")
}

// sendsTwice sends a form twice, and fails unless both get the same page with the same words.
func (b *browser) sendsTwice(f formSeen, typed ...string) *browser {
	b.t.Helper()
	b.send(f, "", nil, typed...).sees()
	path, words := b.path, b.text()

	if b.send(f, "", nil, typed...).sees().isAt(path); b.text() != words {
		b.t.Errorf("the repeat is answered with\n%s\nwant\n%s", b.text(), words)
	}
	return b
}

func TestARepeatedPostGetsItsFirstAnswer(t *testing.T) {
	t.Parallel()
	t.Run("entering and forgetting a procedure", func(t *testing.T) {
		t.Parallel()
		_, _, b := onlyOffice(t, firstWard)
		typed := slices.Concat(licenceTerms, []string{"name", kiteName, "field", "civil_status", "national", "1.099990"})
		b.sendsTwice(*b.get("/vi/desk/counter/enter").last(), typed...)
		b.sendsTwice(*b.get(kiteEntry).last(), "forget", "1")
	})
	t.Run("a scanned arrival", func(t *testing.T) {
		t.Parallel()
		b := signedAtDistrict(t, 2).clerk
		b.sendsTwice(b.get(arrivals).form("/arrivals"), "code", firstCode).sees("Đã ghi nhận")
	})
	t.Run("a setting that is changed back is no repeat", func(t *testing.T) {
		t.Parallel()
		_, b := withAppointments(t)
		plan := b.get("/vi/desk/hall/appointments").form("/appointments")
		for _, on := range []string{"no", "yes", "no"} {
			b.send(plan, "", nil, "on", on).sees("Đã lưu")
		}
		b.get("/vi/appointments").sees("không nhận lịch hẹn")
	})
}
