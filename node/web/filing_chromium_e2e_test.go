//go:build e2e

package web

import (
	"bytes"
	"fmt"
	"image"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"motcua/node/document/scan"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/scantest"
)

// handset is an applicant at a Chromium that is 360 pixels wide.
type handset struct {
	*keyboard
	keys  bool // uses the keyboard alone
	pages int
}

func (n *node) handset(t *testing.T) *handset {
	h := &handset{keyboard: n.inChromium(t)}
	h.Resize(360, 640)
	return h
}

// touch taps an element, or reaches it by Tab and presses a key.
func (h *handset) touch(selector, key string) *handset {
	h.t.Helper()
	if !h.keys {
		h.Click(chromium.CSS(selector))
		return h
	}
	if h.reach(selector).eval("getComputedStyle(document.activeElement).outlineStyle") == "none" {
		h.t.Errorf("the focus on %s cannot be seen", selector)
	}
	h.press(key)
	return h
}

// goes follows a link or presses a button, and checks the page that comes.
func (h *handset) goes(selector string, words ...string) *handset {
	h.t.Helper()
	h.getsAnswer(func() { h.touch("main "+selector, "\n") })
	if h.sees(words...).eval("document.documentElement.scrollWidth > 360") != "false" {
		h.t.Errorf("%s is wider than the phone", h.eval("location.pathname"))
	}
	h.pages++
	h.Shot(fmt.Sprintf("%s-%02d", h.t.Name(), h.pages))
	return h
}

func (h *handset) writes(pairs ...string) *handset {
	h.t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		h.touch("main [name="+pair[0]+"]", "").press(pair[1])
	}
	return h
}

// picks stands for the system's dialogue in which files are chosen.
func (h *handset) picks(files ...[]byte) *handset {
	var paths []string
	for _, b := range files {
		paths = append(paths, filepath.Join(h.t.TempDir(), "image.jpg"))
		must(h.t, os.WriteFile(paths[len(paths)-1], b, 0o600))
	}
	if h.keys {
		h.reach("#f-death_record")
	}
	h.Upload(chromium.CSS("#f-death_record"), paths...)
	return h
}

const sendButton = "form[method=post] button"

// finds goes from the first page to the details of somebody without an account.
func (h *handset) finds(words string) *handset {
	return h.writes("q", words).goes("form button").goes("[href$='" + funeral + "']").goes("[href$=start]").
		goes("[href*=guest]")
}

// answers goes from those details to the page of papers.
func (h *handset) answers() *handset {
	h.goes(sendButton).goes(sendButton)
	h.writes("deceased_name", "Nguyễn Thị Tư", "deceased_on", "01112026")
	return h.touch("#f-deceased_group", " ").goes(sendButton).touch("#f-relation", " ").goes(sendButton)
}

// paperOf follows the link of a confirmation in another browser, and downloads the first paper.
func paperOf(t *testing.T, p *province, confirmation *handset) []byte {
	link := confirmation.eval(`document.querySelector("a[href*='secret=']").getAttribute("href")`)
	return []byte(p.nodes[commune].browser(t).get(link).link("/files/").body)
}

// TestOnAPhoneWithoutScriptsOverASlowLine goes wholly at 64 kbit/s and 600 ms.
func TestOnAPhoneWithoutScriptsOverASlowLine(t *testing.T) {
	p := filingProvince(t)
	h := p.nodes[commune].handset(t)
	h.SetScripts(false)
	h.ThrottleNetwork(600*time.Millisecond, 8e3)
	size := h.open("/vi/").EvalInt("performance.getEntries().reduce((n, e) => n + ~~e.transferSize, 0)")
	if size == 0 || size > 50<<10 {
		t.Errorf("the first visit takes %d bytes", size)
	}
	t.Logf("first visit: %d bytes, %s ms", size, h.eval("~~performance.getEntriesByType('navigation')[0].domComplete"))
	h.finds("chi phi mai tang").writes("name", "Nguyễn Văn Hải", "identity", haiNumber, "phone", haiPhone).answers()
	photo := scantest.JPEG(image.NewGray(image.Rect(0, 0, 300, 400)), 1)
	h.picks(photo, photo, photo).goes("[name=continue]", "trích lục khai tử.pdf").goes(sendButton, "Đã nộp hồ sơ")
	code := h.eval("document.querySelector('.panel .code').textContent")
	if paper, err := scan.Open(paperOf(t, p, h)); err != nil || paper.Pages() != 3 {
		t.Errorf("three pictures are no PDF of three pages: %v", err)
	}
	p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + code).fill("/accept")
	h.goes("[href*='/dossiers/']", firstCode, "Thêm ngày hẹn vào lịch")
}

func TestInEnglishWithAPassportByKeyboardAlone(t *testing.T) {
	p := filingProvince(t)
	h := p.nodes[commune].handset(t)
	h.keys = true
	h.open("/en/")
	h.finds("funeral costs").writes("name", "Zoë O'Brien", "identity", "pa 1234567", "country", "Ire")
	h.goes(sendButton, "phone").writes("phone", "+353 87 123 4567").answers().picks(pdf)
	h.goes("[name=continue]", "PA1234567", "Ireland").goes(sendButton, "Your dossier is submitted")
	h.goes("[href*='/dossiers/']").goes("[action$=correct] button").goes("[href*='form?back']")
	h.writes("bank_account", "IE12 3456").goes(sendButton).goes(sendButton).unfolds("papers").sees("IE12 3456")
	p.nodes[commune].officer(t, "xa").link("/desk/submissions/").sees("Zoë O'Brien", "PA1234567", "IE12 3456")
}

// TestAnUploadGoesOnAfterACut: the line is down from the third piece until the page is loaded again. After that, every
// answer to a piece is lost.
func TestAnUploadGoesOnAfterACut(t *testing.T) {
	p := filingProvince(t)
	pages := officetest.MustOf(p.pagesOf(p.nodes[commune]))
	var pieces, arrived atomic.Int64
	var back atomic.Bool
	line := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		piece := r.ContentLength > 4<<10
		if piece && pieces.Add(1) > 2 && !back.Load() {
			panic(http.ErrAbortHandler)
		}
		if arrived.Add(r.ContentLength); piece && back.Load() {
			pages.ServeHTTP(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		}
		pages.ServeHTTP(w, r)
	}))
	line.Config.SetKeepAlivesEnabled(false) // else the browser repeats a post by itself
	line.Start()
	t.Cleanup(line.Close)
	h, paper := p.nodes[commune].handset(t), bytes.Repeat(pdf, 6)
	h.base = line.URL
	h.open("/vi/guest?next=" + startFuneral)
	h.writes("name", "Nguyễn Văn Hải", "identity", haiNumber, "phone", haiPhone).answers()

	h.picks([]byte("<html>")).touch("[name=continue]", "").sees("Không nhận loại")
	h.picks(paper).touch("[name=continue]", "").sees("Mất kết nối")
	if h.eval(`dispatchEvent(new Event("beforeunload", {cancelable: true}))`) != "false" {
		t.Error("the page can be left without a warning while a file waits")
	}
	h.open(h.eval("location.pathname")) // the applicant leaves all the same
	back.Store(true)
	if h.picks(paper).goes("[name=continue]").eval(`document.querySelectorAll("main [download]").length`) != "1" {
		t.Error("the paper is not there once")
	}
	h.goes(sendButton)
	if got := paperOf(t, p, h); !bytes.Equal(got, paper) || int(arrived.Load()) > len(paper)+80<<10 {
		t.Errorf("of %d bytes, %d were sent and %d are kept", len(paper), arrived.Load(), len(got))
	}
}

func TestUploadsMoveNoButton(t *testing.T) {
	h := filingProvince(t).nodes[commune].handset(t)
	h.open("/vi/guest?next=" + startFuneral)
	h.writes("name", "Nguyễn Văn Hải", "identity", haiNumber, "phone", haiPhone).answers()
	staysPut := h.StaysPut(chromium.CSS("[name=continue]"))

	release := h.holdsAnswers()
	h.picks(pdf, []byte("<html>"), bytes.Repeat(pdf, 2)).sees("Đang tải")
	staysPut("while files are sent")

	h.Eval(`window.online = real, window.real = () => Promise.reject()`)
	release()
	h.sees("Mất kết nối")
	staysPut("while the phone is offline")

	h.Eval(`window.real = online`)
	h.Await(`document.querySelector(".progress").innerText.match(/✓/g).length == 2`)
	staysPut("after the upload")
	h.sees("Không nhận loại").Await(`(box => box.querySelector(".fault").offsetTop - box.scrollTop < 20)(
		document.querySelector(".progress"))`) // the refusal is in sight
	h.sees("Đã nhận tệp image.jpg", "Thêm tệp").shot("upload").Resize(360, 640)
	if h.eval(`getComputedStyle(document.querySelector("#f-death_record")).opacity`) != "0" {
		t.Error("the emptied control is in sight, and says that no file is chosen")
	}

	h.touch("[name=requirement][value=death_record]", "") // the page stays once for the refusal
	h.goes("[name=requirement][value=death_record]", "Đã lưu tệp", "Xóa").shot("uploaded")
	if h.eval(`document.querySelector("#f-death_record").checkVisibility()`) != "false" {
		t.Error("a document that has arrived shows its upload box")
	}
}
