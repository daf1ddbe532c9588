package web

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/http/cookiejar"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/node/web/site"
)

// loseSession drops the cookies, as a browser does when they expire.
func (b *browser) loseSession() *browser {
	b.client.Jar, _ = cookiejar.New(nil)
	return b
}

func (b *browser) signInAs(login string) *browser {
	b.t.Helper()
	return b.fill("/sign-in", "login", login, "password", password)
}

// beginDraft returns the address of a new draft.
func (b *browser) beginDraft() string {
	b.t.Helper()
	return b.get("/vi/procedures/"+funeral+"/start").fill("/start", "office", string(commune)).sees().path
}

func (b *browser) lacks(words string) {
	b.t.Helper()
	if strings.Contains(b.body, words) {
		b.t.Errorf("%s has %q: %s", b.path, words, b.text())
	}
}

func TestAFormOutlivesItsSession(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	hai := p.nodes[commune].registered(t, "hai")
	draft := hai.beginDraft()
	const typed = `Phạm "Văn" <Cũ>`
	for page, field := range map[string]string{draft + "/form": "deceased_name", "/vi/account/profile": "address"} {
		hai.get(page).loseSession().fill(page, field, typed).sees("vẫn được giữ").lacks("Phạm")
		hai.fill("/sign-in", "login", "hai", "password", "sai").signInAs("hai").sees("Chưa gửi.")
		if got := hai.form(page).values.Get(field); hai.path != page || got != typed {
			t.Errorf("%s: back at %s with %q", page, hai.path, got)
		}
		hai.fill(page).get(page).lacks("Chưa gửi.")
	}
	hai.get("/vi/account").sees(typed)
	hai.get("/vi/account/password").loseSession().fill("/password", "old", password).signInAs("hai").lacks("Chưa gửi.")

	hai.attach(hai.get(draft+"/papers").loseSession().form("/papers"), "một.pdf", pdf).signInAs("hai")
	hai.loseSession().fill("/papers").signInAs("hai").sees("Gửi tệp đã chọn: một.pdf") // and once more
	hai.fill("/papers", "continue", "true").sees("Kiểm tra trước khi nộp", "một.pdf")

	hai.attach(hai.get(draft+"/papers").loseSession().form("/papers"), "hai.pdf", pdf).signInAs("hai")
	p.later(2 * time.Hour)
	hai.fill("/papers", "continue", "true").says("không còn được giữ")
	hai.attach(hai.loseSession().form("/papers"), "ba.pdf", pdf)
	p.later(2 * time.Hour)
	hai.signInAs("hai").sees("Tệp ba.pdf chưa được lưu")
	hai.attach(hai.loseSession().form("/papers"), "bốn.pdf", pdf, "once", site.NewOnce()).sees("nút Quay lại")
}

func TestAKeptFormIsItsOwnersAlone(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("ba", commune)
	n := p.nodes[commune]
	page := "/vi/desk/submissions/" + file(t, n.registered(t, "hai"), "")
	const reason = "Không thuộc thẩm quyền của xã"
	pc := n.officer(t, "xa").get(page)
	refuse := pc.link("/refuse").form("/refuse")
	pc.loseSession().send(refuse, "", nil, "reason", reason).signInAs("ba").sees().lacks(reason)
	pc.send(refuse, "", nil).says("Trang này do tài khoản khác mở")
	pc.loseSession().get(page+"/refuse").signInAs("xa").sees("Chưa gửi.", reason)
	pc.get(page).link("/ask").loseSession().fill("/ask", "title-0", "Bản vẽ").signInAs("xa").sees("Chưa gửi.")
	if !strings.Contains(pc.body, `<details class="q-fold" open="">`) {
		t.Error("the form is folded away")
	}
	dossier := pc.get(page).fill("/accept").sees().path
	pc.link("/step").loseSession().fill("/step", "note", "Đã đối chiếu bản chính")
	n.officer(t, "ba").get(dossier).link("/step").fill("/step").sees()
	pc.signInAs("xa").says("không còn thực hiện được", "Đã đối chiếu bản chính")
}

// TestAResultStaysChosen: through the end of a session, and through faults of the form.
func TestAResultStaysChosen(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	code := file(t, p.nodes[commune].registered(t, "hai"), "")
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + code).fill("/accept")
	xa.link("/step").fill("/step").link("/forward").fill("/forward")
	p.carry()
	b := p.nodes[district].officer(t, "huyen").link("/desk/dossiers/").link("/receive").fill("/receive")
	for !strings.Contains(b.body, "/decide") {
		b.link("/step").fill("/step")
	}
	decide, result := b.link("/decide").path, append(bytes.Clone(pdf), "quyết định"...)
	const chosen = "Gửi tệp đã chọn: qd.pdf"
	b.attach(b.form("/decide"), "qd.pdf", result).says("Có nội dung cần sửa", chosen)
	b.attach(b.get(decide).form("/decide"), "qd.pdf", result, "outcome", "rejected").says("Có nội dung cần sửa", chosen)
	b.loseSession().fill("/decide", "outcome", "approved", "reason", "Đủ điều kiện").signInAs("huyen").sees(chosen)
	b.fill("/decide").sees("Đủ điều kiện", "qd.pdf")
	link := regexp.MustCompile(`>qd.pdf.*?href="([^"]*)" download`).FindStringSubmatch(b.body)[1]
	if b.get(link); b.body != string(result) {
		t.Errorf("the result has %d bytes of %d", len(b.body), len(result))
	}
}

// postParts sends the form of papers with parts in order, each a control, the name of a file or "", and its content.
func (b *browser) postParts(parts ...[3]string) *browser {
	b.t.Helper()
	var body bytes.Buffer
	f, w := b.form("/papers"), multipart.NewWriter(&body)
	must(b.t, w.WriteField("once", f.values.Get("once")))
	for _, p := range parts {
		part, err := w.CreateFormFile(p[0], p[1])
		must(b.t, err)
		part.Write([]byte(p[2]))
	}
	must(b.t, w.Close())
	r, err := http.NewRequestWithContext(b.t.Context(), http.MethodPost, b.base+f.action, &body)
	must(b.t, err)
	r.Header.Set("Content-Type", w.FormDataContentType())
	return b.do(r)
}

func TestEveryButtonSavesEveryFile(t *testing.T) {
	t.Parallel()
	hai := newProvince(t).nodes[commune].registered(t, "hai")
	draft := hai.beginDraft()
	first, good := hai.get(draft+"/papers").form("/papers").file, string(pdf)
	if !strings.Contains(hai.body, `accept="image/*,`) {
		t.Error("Firefox on Android offers no camera")
	}
	const second = "file-death_record"
	type part = [3]string
	goOn := part{"continue", "", "true"}
	hai.postParts(part{first, "a.jpg", "\x00\x00\x00\x18ftypheic"}, part{second, "b.pdf", good}, goOn)
	hai.says("a.jpg: Đây là ảnh HEIC", "Xóa b.pdf")
	hai.postParts(part{first, "a.jpg", ""}).says("Tệp này trống")
	id := regexp.MustCompile(`name="remove" value="(\w+)"`).FindStringSubmatch(hai.body)[1]
	_, form, _ := strings.Cut(hai.get(draft+"/papers").body, "multipart/form-data")
	if enter := regexp.MustCompile(`<button[^>]*>`).FindString(form); strings.Contains(enter, "name=") {
		t.Errorf("the Enter key presses the button of one paper, which may remove it: %s", enter)
	}
	hai.postParts(part{first, "c.pdf", good}, part{"remove", "", id}).sees("Xóa c.pdf").lacks("b.pdf")
	hai.postParts(part{"requirement", "", "death_record"}, part{"file", "d.pdf", good}).sees("Xóa d.pdf")
	hai.postParts(part{first, "e.pdf", good}, part{second, "f.pdf", good}, goOn).sees("Kiểm tra", "e.pdf", "f.pdf")

	hai.get(draft).link("/drop").sees("Xóa hồ sơ nháp?", "4 tệp").get(draft).sees()
	if hai.link("/drop").fill("/drop").sees("Đã xóa hồ sơ nháp").get(draft); hai.status != http.StatusNotFound {
		t.Errorf("the deleted draft answers %d", hai.status)
	}
}
