package web

import (
	"bytes"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"motcua/node/casework/messaging"
)

var messagesFilter = regexp.MustCompile(`(?s)href="/vi/desk/messages".*?</a>`)

// unanswered checks the count in the work list, and that the list has as many dossiers.
func (b *browser) unanswered(want int) *browser {
	b.t.Helper()
	b.get("/vi/desk/messages").sees()
	count := regexp.MustCompile(`>(\d+)<`).FindStringSubmatch(messagesFilter.FindString(b.body))
	rows := strings.Count(b.body, "/messages#last-message")
	if rows != want || want > 0 && (count == nil || count[1] != string(rune('0'+want))) || want == 0 && count != nil {
		b.t.Fatalf("the work list counts %q and the list has %d, want %d", count, rows, want)
	}
	return b
}

func TestAQuestionIsAskedAtOnePortalAndAnsweredAtAnotherDesk(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	code := file(t, hai, "")
	p.carry()
	xa, huyen := p.nodes[commune].officer(t, "xa"), p.nodes[district].officer(t, "huyen")
	at := xa.get("/vi/desk/submissions/" + code).fill("/accept").path
	xa.get(at).link("/note").fill("/note", "note", "Ghi chú kín")
	xa.get(at + "/step").fill("/step").get(at + "/forward").fill("/forward").sees()
	p.carry()
	xa.unanswered(0)
	third := hai.at(p.nodes[district]) // he has neither filed nor written there
	third.get("/vi/dossiers").sees().omits("Cơ quan đã nhắn tin")

	const question = "<b>Bao giờ</b> {{xong}}?"
	p.setLine(island, false)
	hai.get("/vi/dossiers/"+code).link("/messages").sees("không làm dừng thời hạn", "không phải giấy tờ của hồ sơ")
	hai.attach(hai.form("/messages"), "ảnh chụp.pdf", pdf, "text", question).
		sees(question, "ảnh chụp.pdf", "Đang chờ chuyển", "Không cần gửi lại")
	if strings.Contains(hai.body, "<b>Bao giờ") {
		t.Error("the text has become markup")
	}
	p.setLine(island, true)
	p.carry()
	p.carry()
	xa.unanswered(1).link("/messages#").sees(question, "Chờ trả lời", "không dừng thời hạn")
	huyen.unanswered(1).link("/messages#").sees(question)
	answer := huyen.form("/messages")
	for _, l := range huyen.links {
		if strings.Contains(l, "/desk/files/") && !bytes.Equal([]byte(huyen.get(l).body), pdf) {
			t.Errorf("%s is another file", l)
		}
	}
	huyen.attach(answer, "hướng dẫn.pdf", pdf, "text", "Trong tuần này.").sees("Đã lưu tin nhắn", "Đang chờ chuyển")
	huyen.attach(answer, "hướng dẫn.pdf", pdf, "text", "Trong tuần này.").unanswered(0)
	p.carry()
	p.carry()
	xa.unanswered(0).get(at).sees("Nhắn tin cho người nộp", "Trong tuần này.", "Ghi chú kín")

	third.get("/vi/dossiers").sees("Cơ quan đã nhắn tin").link("/messages").sees("Trong tuần này.")
	third.get("/vi/dossiers").sees().omits("Cơ quan đã nhắn tin")
	hai.get("/vi/dossiers").sees("Cơ quan đã nhắn tin").link("/messages").sees("hướng dẫn.pdf").omits("Ghi chú kín")
	if n := strings.Count(hai.text(), "Trong tuần này."); n != 1 {
		t.Errorf("the answer stands there %d times", n)
	}
	hai.fill("/messages", "text", "Cảm ơn.").get("/vi/dossiers").sees().omits("Cơ quan đã nhắn tin")
	p.carry()
	xa.unanswered(1).link("/messages#").fill("/settle").sees("Đã đánh dấu").unanswered(0)
	p.carry()
	hai.get("/en/dossiers/"+code).sees("Trong tuần này.", "Read; needs no answer").omits("Ghi chú kín")
}

func TestAGuestsRefusedMessageKeepsItsText(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	hai := n.asGuest(t)
	code := hai.files()
	hai.get("/vi/dossiers/" + code + "/messages")
	refused := func(b *browser, words ...string) {
		t.Helper()
		if b.says(words...); b.status < http.StatusBadRequest {
			t.Errorf("refused with the status %d", b.status)
		}
	}
	long := strings.Repeat("dài ", messaging.MaxText/4) + "quá"
	refused(hai.fill("/messages", "text", long), "Tin nhắn dài 2003 ký tự", long)
	refused(hai.attach(hai.form("/messages"), "a.html", []byte("<html>"), "text", "Xem giúp tôi"),
		"Không nhận loại tệp này", "Xem giúp tôi")
	p.setRoom(commune, 600<<20)
	refused(hai.attach(hai.form("/messages"), "a.pdf", pdf, "text", "Xem giúp tôi"), "Xem giúp tôi")
	p.freeDisks()
	for range messaging.MaxHourly {
		hai.fill("/messages", "text", "Hỏi").sees("Chờ trả lời")
	}
	refused(hai.fill("/messages", "text", "Hỏi lần nữa"), "Mỗi giờ gửi được tối đa 5", "Hỏi lần nữa")
	if b := n.asGuest(t).get("/vi/dossiers/" + code + "/messages"); b.status != http.StatusNotFound {
		t.Errorf("another visit opens the thread: %d", b.status)
	}

	// The desk's box keeps its text too, and leads to the real request, which is still to be made.
	desk := n.officer(t, "xa").unanswered(1).link("/messages#")
	refused(desk.fill("/messages", "text", long), "Tin nhắn dài 2003 ký tự", long)
	desk.fill("/messages", "text", "Còn thiếu giấy.").sees("Hồ sơ còn thiếu? Yêu cầu bổ sung", "Đã nộp, chờ tiếp nhận")
	desk.link("/ask").sees("Yêu cầu bổ sung")
	hai.get("/vi/dossiers").sees("Cơ quan đã nhắn tin").omits("Cần bổ sung")
}

// The back button brings a form back with its token. What is typed into it then is another message.
func TestAnotherTextInAUsedFormIsNotLost(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	hai := n.asGuest(t)
	code := hai.files()
	hai.get("/vi/dossiers/" + code + "/messages")
	used := hai.form("/messages")
	for _, words := range []string{"Câu hỏi đầu", "Câu hỏi sau", "Câu hỏi sau"} {
		if times := strings.Count(hai.send(used, "", nil, "text", words).text(), words); times != 1 {
			t.Errorf("%q stands there %d times", words, times)
		}
	}

	desk := n.officer(t, "xa").unanswered(1).link("/messages#")
	answer := desk.form("/messages")
	desk.fill("/settle").send(answer, "", nil, "text", "Trong tuần này.").sees("Trong tuần này.")
}
