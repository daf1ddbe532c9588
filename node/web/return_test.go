package web

import (
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
)

const returnPath = "/vi/desk/return"

func cardOf(person int) string { return strings.Replace(haiCard, haiNumber, numberOf(person), 1) }

// decides gives a dossier of a register its result.
func (b *browser) decides(at, number string, file []byte) {
	b.t.Helper()
	if b.issues(at, file, number); strings.Contains(b.body, "Có nhầm tệp không?") { // it names nobody
		b.attach(b.form("/register"), "khai sinh.pdf", file, "issued", "yes")
	}
	b.sees("Đã ghi số từ hệ thống")
}

// looksFor scans or types into the page that returns results.
func (b *browser) looksFor(typed string) *browser {
	b.t.Helper()
	return b.fill("/desk/return", "q", typed)
}

// waiting fails unless the rail counts so many results, and the page lists as many.
func (b *browser) waiting(want string) *browser {
	b.t.Helper()
	b.get(returnPath).sees("Trả kết quả "+want, "Đang chờ người đến nhận "+want)
	return b
}

func TestACardGetsAllItsResultsAndStandsInNoAddress(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	b.decides(b.takesIn(1, birthAlone), "1", pdf)
	b.decides(b.takesIn(2, birthAlone), "2", pdf)
	b.decides(b.takesIn(1, "1.000894"), "3", pdf)
	b.takesIn(1, funeral)
	b.get(counterPath).enter("identity", cardOf(1)).sees("Trả luôn kết quả").link("/desk/return?").sees("Ghi nhận đã trả")

	b.waiting("3").looksFor("|||").says("Mã vừa quét").looksFor(strings.Repeat("a", 5000)).says("quá dài")
	b.looksFor("Lê Lợi").sees("không có hồ sơ nào khớp")
	b.looksFor("H32.22366-261125-0009").sees("Trả kết quả của nơi khác")
	b.looksFor(cardOf(1)).sees("Hồ sơ tìm thấy 3").omits("-0002").holds("collector", numberOf(1))
	addresses := strings.Join(append(b.links, b.path, b.last().action), " ")
	if plain, _ := url.QueryUnescape(addresses); regexp.MustCompile(numberOf(1) + "|Hải").MatchString(plain) {
		t.Errorf("the person is named in %s", plain)
	}
	b.enter().sees("Đã ghi nhận trả kết quả", "còn một kết quả nữa").holds("collector", numberOf(1))
	b.enter().sees("Đã ghi nhận trả kết quả", "Đang chờ người đến nhận 1", "-0002").omits("còn một kết quả nữa")
}

func TestOnlyADeskOfficerReturnsAResult(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	at := b.takesIn(1, birthAlone)
	b.decides(at, "1", pdf)
	p.setLine(commune, true)
	p.staff("cv", commune)
	specialist := p.Accounts["cv"]
	specialist.Grants = []directory.Grant{{Office: commune, Role: directory.Specialist}}
	p.putAccount(specialist)
	cv := p.nodes[commune].officer(t, "cv").get(returnPath).looksFor(firstCode).omits("Ghi nhận đã trả")
	form := *b.get(returnPath).looksFor(firstCode).last()
	if cv.send(form, "", nil, "once", "x"); cv.status < http.StatusBadRequest || p.nodes[commune].roots()[0].Ended() {
		t.Errorf("a specialist has returned it: %d", cv.status)
	}
	form.action = returnPath + "/" + path.Base(at) + "/discontinue"
	if b.send(form, "", nil); b.status != http.StatusNotFound {
		t.Errorf("another act has the status %d", b.status)
	}
}

func TestASearchThatFindsSeveralPersonsChoosesNobody(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	for i, number := range []string{"1", "2"} { // they have one name, year of birth, village and phone
		b.decides(b.takesIn(i+1, birthAlone, "phone", "0905123456"), number, pdf)
	}
	for _, typed := range []string{"0905 123 456", "nguyen van hai", birthAlone} {
		b.get(returnPath).looksFor(typed).sees("Hồ sơ tìm thấy 2").omits("Ghi nhận đã trả")
	}
	b.looksFor(numberOf(2)).sees("Hồ sơ tìm thấy 1", "Ghi nhận đã trả")
}

// A scanner ends with Enter. Its card must not send a form that says that the result has gone by post.
func TestACardAfterAReceiptHandsOverOnlyAtTheDesk(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	at := b.takesIn(1, birthAlone)
	b.decides(at, "1", pdf)
	focused := func() string { return b.first(`<input[^>]* name="(\w+)"[^>]* autofocus`) }
	if b.get(returnPath).looksFor(firstCode).holds("method", "desk"); focused() != "collector" {
		t.Errorf("after a receipt the focus is in %q", focused())
	}
	b.get(at+"/delivery").fill("/delivery", "method", "post", "address", "12 Trần Phú").sees()
	if b.get(returnPath).looksFor(firstCode).holds("method", "post"); focused() != "q" {
		t.Errorf("where the post was wished the focus is in %q", focused())
	}
	b.looksFor(cardOf(1)).holds("method", "desk", "collector", numberOf(1))
}

func TestWhoIsLookedForIsNotKeptPastTheSession(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	p.setLine(commune, true)
	b.get(returnPath).loseSession().looksFor(cardOf(1)).omits("vẫn được giữ").signInAs("xa").lacks(numberOf(1))
}

func TestTheBrideCollectsWhatTheGroomHasFiled(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	marries := func(groom, bride int, entry string) string {
		at := b.takesIn(groom, "1.000894", "form-wife.name", "Lê Thị Sen",
			"form-wife.paper.kind", "card", "form-wife.paper.number", numberOf(bride))
		b.decides(at, entry, pdf)
		return at
	}
	first, second := marries(1, 2, "1"), marries(3, 4, "2")
	b.get(returnPath).sees("Lê Thị Sen và Nguyễn Văn Hải")
	b.looksFor("0001").sees("Lê Thị Sen · Bên nữ").holds("collector", "")
	b.enter("collector", numberOf(4)).says("không phải của chủ hồ sơ")

	b.looksFor(cardOf(2)).holds("collector", numberOf(2)).enter().sees("Đã ghi nhận trả kết quả", "-0001")
	b.looksFor(numberOf(4)).holds("collector", numberOf(4)).enter().sees("Đã ghi nhận trả kết quả", "-0002")
	for _, at := range []string{first, second} {
		b.get(at).sees("Người đến nhận Lê Thị Sen · Bên nữ")
	}
}
