package web

import (
	"bytes"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/outage"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/result"
)

const (
	birthAlone   = "1.001193"
	guardianCode = "1.004837"
)

// takesIn takes a dossier at the counter, and returns its address.
func (b *browser) takesIn(person int, procedure string, typed ...string) string {
	b.t.Helper()
	b.get(counterPath).enter("identity", strings.Replace(haiCard, haiNumber, numberOf(person), 1)).enter("q", procedure)
	for range 3 {
		if b.enter(append([]string{"confirm", "store"}, typed...)...); strings.Contains(b.path, "done=") {
			break
		}
	}
	return b.sees("Đã tiếp nhận").first(`(/vi/desk/dossiers/\w+)`)
}

// takesInWithoutPapers is takesIn for a person who has brought no document.
func (b *browser) takesInWithoutPapers(person int, procedure string, typed ...string) string {
	b.t.Helper()
	b.get(counterPath).enter("identity", strings.Replace(haiCard, haiNumber, numberOf(person), 1)).enter("q", procedure)
	for _, tick := range regexp.MustCompile(`name="(lacks-[^"]+)"`).FindAllStringSubmatch(b.body, -1) {
		typed = append(typed, tick[1], "true")
	}
	return b.takesIn(person, procedure, typed...)
}

// issues records what a register has issued today.
func (b *browser) issues(at string, file []byte, number string) *browser {
	b.t.Helper()
	return b.records(at, file, number, "25/11/2026")
}

// records sends the form that records an entry.
func (b *browser) records(at string, file []byte, number, day string) *browser {
	b.t.Helper()
	name := ""
	if file != nil {
		name = "khai sinh.pdf"
	}
	form := b.get(at + "/register").form("/register")
	return b.attach(form, name, file, "number", number, "volume", "01/2026", "day", day, "issued", "yes")
}

// proposesOwnFile proposes to approve a register's dossier with the office's file, as a released script does.
func (b *browser) proposesOwnFile(at string) *browser {
	b.t.Helper()
	typed := []string{"outcome", "approved", "title", "Giấy khai sinh", "number", "12/2026"}
	code := b.get(at).first(`(H32[.\d]+-\d{6}-\d{4})`)
	file := officetest.MustOf(layout.PDF(layout.Sheet{Title: code + " 12/2026"}, layout.A4))
	return b.get(at+"/draft").proposes("khai sinh.pdf", file, typed...)
}

// entersAlone records an entry as the API does: it gives no result.
func (n *node) entersAlone(t *testing.T, at, number string) digest.Digest {
	t.Helper()
	chain := officetest.MustOf(digest.Parse(path.Base(at)))
	entry := dossier.Registered{Number: number, Day: n.Today()}
	file := &blob.Upload{Name: "khai sinh.pdf", Body: bytes.NewReader(pdf)}
	must(t, officetest.EnterAlone(t.Context(), n.Office, n.p.Accounts["xa"], chain, entry, file))
	return chain
}

func TestABirthIsEnteredInItsRegisterAndNeverDrafted(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.get("/vi/procedures/" + birthAlone).sees("hộ tịch điện tử")
	b.get("/vi/procedures/1.004873").sees("do cơ quan giải quyết")
	at := b.takesIn(1, birthAlone)
	b.get("/vi/desk").sees("Chờ nhập lên bộ").link(result.EntriesPath).sees("1 hồ sơ", firstCode)
	b.filterCounts(result.EntriesPath, "1")
	b.link("/register").sees("Thứ tự theo tờ khai", "Tờ khai chưa được nhập", "Nguyễn Văn Hải", numberOf(1))

	b.get(at+"/draft").sees("THÔNG BÁO").holds("outcome", "rejected").lacks(`value="approved"`)
	b.get(at + "/draft/pdf").showsPDF()
	approves := func(name string, file []byte, typed ...string) *browser {
		return b.get(at+"/draft").proposes(name, file, append(typed, "outcome", "approved")...)
	}
	approves("", nil, "title", "GIẤY KHAI SINH", "number", "1/GKS", "content", "Tên: A").says("không soạn tại đây")
	approves("", nil, "title", "Quyết định", "source", "register").says("Chưa ghi số và tệp")
	template := []byte(b.get("/vi" + result.TemplatesPath + "/file").body)
	approves("mau.docx", template, "title", "Giấy khai sinh", "number", "1").says("không soạn từ mẫu")
	decide := b.get(at + "/step").fill("/step").get(at + "/decide").form("/decide")
	b.send(decide, "", nil, "outcome", "approved", "title", "Quyết định", "number", "1", "content", "Họ và tên: A",
		"role", "Chủ tịch", "pin", "123456").isRefused(http.StatusUnprocessableEntity)

	issued := append(pdf[:len(pdf):len(pdf)], "\n% as the register has signed it\n"...)
	b.records(at, pdf, "", "25/11/2026").says("Nhập số mà hệ thống")
	b.records(at, pdf, "125", "26/11/2026").says("không được sau hôm nay")
	b.issues(at, issued, "152").sees("Chờ trả").records(at, nil, "125", "25/11/2026")
	const cited = "Số 125, quyển số 01/2026, ngày 25/11/2026"
	b.sees(cited, "Số 152", "khai sinh.pdf").get("/vi" + result.EntriesPath).sees("Không còn hồ sơ nào")
	b.get(queuePage).lacks(`name="pick"`)
	b.get(at+"/return").fill("/return", "method", "desk")
	s := p.nodes[commune].roots()[0]
	if len(s.Results) != 1 || !s.Ended() {
		t.Fatalf("%s with %d results", s.Status, len(s.Results))
	}
	if got := b.get(fmt.Sprintf("/vi/desk/files/%s/%s", s.Chain, s.Results[0].Blob)).body; got != string(issued) {
		t.Errorf("the applicant gets %.40q", got)
	}
	check(t, p.nodes[island].browser(t), b.get("/vi/desk/evidence/"+s.Chain.String()).body, "", nil).sees(cited)
}

func TestAnEntryThatAReleaseHasProposedIsStillSigned(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	at := b.takesIn(1, birthAlone)
	chain := p.nodes[commune].entersAlone(t, at, "152")
	drafts := p.nodes[commune].Proposals.Drafts
	c := officetest.MustOf(drafts.Case(p.Accounts["xa"], chain))
	must(t, drafts.Save(t.Context(), p.Accounts["xa"], chain, approval.Edit{
		Outcome: dossier.Approved, Source: approval.FromRegister, Note: c.Origin.Entry.Reference(), Checks: c.Checks,
		Propose: true,
	}))

	if seen := b.get(at + "/review").sees("Số 152").link("/draft/entry").body; seen != string(pdf) {
		t.Errorf("the signatory is shown %.40q", seen)
	}
	b.approvesAlone(at).get(at).sees("Chờ trả").omits(byMinistry)
}

const byMinistry = "Cấp trên hệ thống của bộ"

func TestWhoeverRecordsAnEntryIsNotShownAsApprovingIt(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	at := b.takesIn(1, birthAlone)
	tam := p.Staff("tam", commune, directory.Specialist)
	tam.Verifier = p.Accounts["xa"].Verifier
	p.putAccount(tam)
	p.setLine(commune, true)
	specialist := p.nodes[commune].officer(t, "tam")

	specialist.issues(at, pdf, "125").sees("Chờ trả")
	if got := strings.Count(specialist.text(), byMinistry); got != 2 {
		t.Errorf("the ministry is named %d times, want in the step and in the history: %s", got, specialist.text())
	}
	b.get(strings.Replace(at, "/dossiers/", "/letters/", 1) + "/control").sees(byMinistry)
}

func TestANumberAloneGivesARegistersResult(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	at := b.takesIn(1, birthAlone)
	b.issues(at, nil, "125").sees(unsignedSays, "chưa lưu tệp")
	b.get(queuePage).lacks(`name="pick"`)
	b.get(handPile).sees("Số 125, quyển số 01/2026").lacks("/by-hand/print")
	b.fill(handPile, "all", "shown").get(at + "/return").lacks(`value="electronic"`)
	b.fill("/return", "method", "desk").sees("Đã trả kết quả")
	b.get(strings.Replace(at, "/dossiers/", "/letters/", 1) + "/cover").sees("Bản chính (bản giấy)").omits("Phiếu kèm")

	scan := b.get(at).link("/by-hand/").path
	b.attach(b.form(scan), "quet.pdf", pdf).sees("Đã lưu bản quét")
	issues := p.nodes[commune].roots()[0].Issues
	if got := issues[0].Files[0]; len(issues) != 1 || got.Requirement != dossier.PaperScan || got.Name != "Kết quả.pdf" {
		t.Errorf("results = %+v, want the scan alone", issues)
	}
}

func TestARefusedBirthGetsItsNoticeAndWaitsForThePen(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	at := b.takesIn(1, birthAlone)
	b.get(at+"/step").fill("/step").get(at+"/decide").fill("/decide", "outcome", "rejected", "reason", "Sai nơi đăng ký")

	b.sees(unsignedSays).lacks("/reject")
	b.get(handPile).sees("01-TB").link("/by-hand/print").showsPDF()
}

func TestWhatWasNotEnteredDuringAnOutageIsListed(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	onPaper, waits := b.takesIn(1, birthAlone), b.takesIn(2, guardianCode)
	b.takesIn(3, "1.004873")
	down := outage.Outage{System: "Hộ tịch", From: p.clock().Add(-time.Hour).UnixMilli()}
	notice := &blob.Upload{Name: "thong bao.pdf", Body: bytes.NewReader(pdf)}
	_, err := p.nodes[commune].Outages.Declare(t.Context(), p.Accounts["xa"], down, notice)
	must(t, err)
	b.attach(b.get(onPaper+"/step").fill("/step").get(onPaper+"/decide").form("/decide"), "viet tay.pdf", pdf,
		"outcome", "approved")
	b.get(onPaper+"/return").fill("/return", "method", "desk").sees("Đã trả kết quả")

	b.get("/vi"+result.EntriesPath).sees("2 hồ sơ", "Gián đoạn: Hộ tịch", "Đã chấp thuận, chưa ghi số")
	if first, second := strings.Index(b.body, onPaper), strings.Index(b.body, waits); first < 0 || second < first {
		t.Errorf("the oldest is not first: %s", b.text())
	}
	b.get(onPaper + "/register").lacks(`name="file"`)
	b.records(onPaper, nil, "7", "25/11/2026").sees("Số 7", "viet tay.pdf")
	b.get("/vi" + result.EntriesPath).sees("1 hồ sơ").lacks(onPaper)

	b.issues(waits, pdf, "8").sees("Chờ trả")
	b.get(waits+"/undo_decision").fill("/undo_decision", "reason", "Nhầm người")
	b.get("/vi"+result.EntriesPath).sees("1 hồ sơ").get(waits+"/decide").fill("/decide", "outcome", "approved").
		says("Có nội dung cần sửa") // the file was recalled with its decision
}

func TestTheCorrectedValueIsCopied(t *testing.T) {
	t.Parallel()
	const stale = "được sửa hoặc bổ sung sau khi ghi số"
	p, b := atCounter(t)
	at := b.takesIn(1, birthAlone)
	corrects := func(name string) *browser {
		return b.get(at+"/register").link("/rectify").enter("form-child_name", name, "reason", "Theo giấy chứng sinh")
	}
	corrects("Nguyễn Bảo Ann")
	p.nodes[commune].entersAlone(t, at, "9")
	b.get(at).omits(stale)
	corrects("Nguyễn Bảo An").get(at).sees(stale)
	b.get(at + "/step").fill("/step").get(at + "/decide").sees(stale)
	b.get(at + "/register").sees(stale).openAct().sees("Nguyễn Bảo An Chép").omits("Bảo Ann")
	b.records(at, pdf, "9", "25/11/2026").sees("Cảnh báo khi ghi số", "Chờ trả")
	b.get(returnPath + "?dossier=" + path.Base(at)).sees("Nguyễn Bảo An").omits(stale)
}

func TestAResultThatIsNotKnownHasNoDraft(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	const unknown = "1.012812"
	b.get("/vi/procedures/" + unknown).sees("chưa có mẫu của kết quả")
	at := b.takesIn(1, unknown)
	b.get(at+"/step").fill("/step").get(at+"/draft").sees("không có dự thảo sẵn").holds("content", "").lacks("/draft/pdf")
	b.proposes("", nil, "number", "1/BB", "content", "").says("chưa có mẫu")
	b.proposes("", nil, "title", "Bản sao giấy khai sinh", "content", "Họ tên").says("không soạn từ mẫu")
	b.proposes("", nil, "title", "Biên bản", "content", "Hai bên ông Nguyễn Văn Hải đã thỏa thuận.").sees("Đã trình ký")
	b.get(at + "/review").sees("đã thỏa thuận")

	other := b.takesIn(2, unknown)
	template := []byte(b.get("/vi" + result.TemplatesPath + "/file").body)
	b.attach(b.get(other+"/draft").link("procedure=").form("procedure="+unknown), "mau.docx", template)
	b.get(other + "/draft").omits("không có dự thảo sẵn").link("/draft/source")
}
