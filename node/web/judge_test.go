package web

import (
	"net/http"
	"strconv"
	"strings"
	"testing"

	"motcua/node/document/scan"
	"motcua/node/testkit/papertest"
)

// reasons are words that every page has for a refusal.
var reasons = map[error]string{
	scan.ErrCutShort: "is missing", scan.ErrUnreadable: "is damaged", scan.ErrLocked: "password",
	scan.ErrTooLarge: "too many pixels",
}

func TestEveryWayInJudgesAPaperAlike(t *testing.T) {
	t.Parallel()
	p, citizen, desk, at := scanningDesk(t)
	citizen.get("/en/procedures/"+funeral+"/start").fill("/start", "office", string(commune))
	portal := citizen.link("/papers").path
	link := desk.fill("/scan", "do", "phone").first(`(/en/phone/\w+)`)
	phone := p.nodes[commune].browser(t)
	ways := map[string]func(papertest.Paper) *browser{
		"portal": func(x papertest.Paper) *browser {
			f := citizen.get(portal).form("/papers")
			f.file = "file-death_record"
			return citizen.attach(f, x.Name, x.Bytes)
		},
		"scan": func(x papertest.Paper) *browser {
			return desk.attach(desk.get(at+"/scan").form("/scan"), x.Name, x.Bytes)
		},
		"phone": func(x papertest.Paper) *browser { return phone.attach(phone.get(link).form(link), x.Name, x.Bytes) },
	}
	for way, send := range ways {
		for _, x := range papertest.Papers() {
			b := send(x)
			taken := b.status == http.StatusOK
			if taken != (x.Want == nil) || !strings.Contains(b.text(), reasons[x.Want]) {
				t.Errorf("%s at the %s: %d, want %v: %.300s", x.Name, way, b.status, x.Want, b.text())
			}
		}
	}
	locked := papertest.Encrypted("user-aes-256-r6.pdf")
	f := citizen.get(portal).form("/papers")
	f.action, f.file = f.action+"/piece", ""
	citizen.attach(f, "a", locked, "slot", "death_record", "at", "0", "size", strconv.Itoa(len(locked)))
	if !strings.Contains(citizen.body, "password") {
		t.Errorf("in pieces: %d %.200s", citizen.status, citizen.body)
	}
	desk.get(at+"/ask").fill("/ask", "title-0", "Giấy chứng tử", "other-0", "Thiếu").link("/complete")
	desk.attach(desk.form("/complete"), "a.pdf", locked).says("opens only with a password")
	desk.attach(desk.form("/complete"), "a.pdf", papertest.Encrypted("owner-rc4-40.pdf")).sees("Giấy chứng tử.pdf")
}
