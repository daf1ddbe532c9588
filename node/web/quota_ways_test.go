package web

import (
	"net/http"
	"path"
	"strconv"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/store/quota"
)

func TestAGuestsNextVisitStoresNoPaperAgain(t *testing.T) {
	t.Parallel()
	for _, portal := range []directory.OfficeCode{commune, island} {
		p := filingProvince(t)
		n := p.nodes[portal]
		n.asGuest(t).files()
		p.carry()
		n.asGuest(t).files()
		if p.carry(); n.files() != 1 || p.nodes[commune].files() != 1 {
			t.Errorf("%s: the portal has %d files and the office %d", portal, n.files(), p.nodes[commune].files())
		}
		if n.stranger(t); n.files() != 2 {
			t.Errorf("%s: somebody with another phone shares the file", portal)
		}
	}
}

func TestDossiersThatShareAFileStayApart(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	hai := n.asGuest(t)
	first, second := hai.files(), hai.files()
	secrets := map[string]string{first: hai.secretOf(first), second: hai.secretOf(second)}
	dropped, _ := hai.drafts()
	hai.get(dropped).link("/drop").fill("/drop").sees().withdraws(first)
	n.officer(t, "xa").get("/vi/desk/submissions/" + second).fill("/accept").sees(firstCode)
	p.later(quota.EndedLife + 1)
	n.Quota.Recount(t.Context())
	if n.files() != 1 {
		t.Fatalf("%d files, want one for all", n.files())
	}
	for own, other := range map[string]string{first: second, second: first} {
		b := n.browser(t).opens(own, secrets[own]).hasThePaper().omits(other)
		b.findsNone("/vi/dossiers/" + other + "/files/" + path.Base(b.link("/files/").path))
	}
}

func TestPiecesCount(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	hai := n.asGuest(t)
	at, _ := hai.drafts()
	n.usesUp(haiAsGuest, allButFive)
	f := hai.get(at + "/papers").form("/papers")
	f.action, f.file = f.action+"/piece", ""
	const piece = 2 << 20
	for i, want := range []string{`"have":2097152`, `"have":4194304`, "hết 400 MB"} {
		hai.attach(f, "a", make([]byte, piece), "slot", "death_record", "at", strconv.Itoa(i*piece), "size", "9000000")
		if hai.status != http.StatusOK || !strings.Contains(hai.body, want) {
			t.Fatalf("piece %d: status %d, want %q in %.200s", i, hai.status, want, hai.body)
		}
	}
}

func TestComplaintsCountApartFromUploads(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	complains := func(words string) *browser {
		return n.browser(t).get("/vi/complaints/new").fill("/new", "kind", "complaint", "office", string(commune),
			"words", words, "name", "Hải", "address", "Thôn 1")
	}
	n.usesUp(quota.PayerOf(directory.Account{}, "127.0.0.1"), 853*8)
	n.usesUp(quota.PayerOf(directory.Account{}, "complaints of 127.0.0.1"), 853*8-4)
	complains("Chờ lâu").sees("Hạn thụ lý")
	complains("Chờ rất lâu").says("chưa được gửi", "Chờ rất lâu")
}

func TestAReplyWaitsForRoomAndAWithdrawalDoesNot(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	hai := p.nodes[island].asGuest(t)
	corrected, withdrawn := hai.files(), hai.files()
	secret := hai.secretOf(withdrawn)
	p.carry()
	hai.get("/vi/dossiers/" + corrected).fill("/correct").link("/papers").addsPaper("đúng.pdf")
	hai.fill("/papers", "continue", "true").fill("/submit").sees().withdraws(withdrawn)
	p.setRoom(commune, quota.Floor-1)
	p.carry()
	xa := n.officer(t, "xa")
	xa.get("/vi/desk/submissions/" + corrected).sees().omits("đúng.pdf")
	n.browser(t).opens(withdrawn, secret).sees("Đã rút hồ sơ")
	p.freeDisks()
	p.carry()
	xa.get("/vi/desk/submissions/" + corrected).sees("đúng.pdf")
}

func TestAPaperTakenFromAnEarlierDossierIsNotStoredAgain(t *testing.T) {
	t.Parallel()
	p := family(t)
	n := p.nodes[commune]
	sau, xa := n.portalOf(t, "sau"), n.officer(t, "xa")
	xa.get("/vi/desk/submissions/" + sau.files()).fill("/accept")
	p.carry()
	at := sau.get(startFuneral).fill("/start", "office", string(commune)).path
	sau.link("/form").fill("/form", "deceased_name", "Nguyễn Thị Tư", "deceased_on", "01/11/2026",
		"deceased_group", "monthly", "relation", "child", "declaration", "true")
	tick := sau.get(at + "/reuse").first(`name="(` + reuse.PaperItem + `death_record-\w+)"`)
	sau.fill("/reuse", tick, "true").sees("Đã đưa vào")
	xa.get("/vi/desk/submissions/" + sau.handsIn(at)).sees(firstCode).hasThePaper()
	if n.files() != 1 {
		t.Errorf("%d files, want 1", n.files())
	}
}
