package nodecmd

import (
	"strings"
	"testing"

	"motcua/node/mail"
	"motcua/node/server"
)

// TestNoticesAreSetInWords: what is not said stays as it is, and "none" takes it away.
func TestNoticesAreSetInWords(t *testing.T) {
	s, err := NoticeFlags{Mail: "smtp://a", From: "a@b.vn", User: "a", Secret: "s", Sms: "https://g",
		SmsNews: "asked,ready,extended"}.change(mail.Settings{})
	if err != nil || *s.Mail != (mail.MailServer{Server: "smtp://a", From: "a@b.vn", User: "a", Secret: "s"}) ||
		s.SMS.URL != "https://g" || len(s.SMS.News) != 3 {
		t.Fatalf("%+v %+v, %v", s.Mail, s.SMS, err)
	}
	same, err := NoticeFlags{From: "c@b.vn", Roots: "r"}.change(s)
	if err != nil || same.Mail.Server != "smtp://a" || same.Mail.From != "c@b.vn" || same.Mail.Roots != "r" ||
		same.SMS.Roots != "r" || s.Mail.Roots != "" {
		t.Errorf("%+v %+v, %v", same.Mail, same.SMS, err)
	}
	if off, err := (NoticeFlags{Mail: "none", Sms: "none"}).change(s); err != nil || off.Mail != nil || off.SMS != nil {
		t.Errorf("%+v, %v", off, err)
	}
	for _, bad := range []NoticeFlags{{From: "a@b.vn"}, {SmsNews: "asked"}} {
		if _, err := bad.change(mail.Settings{}); err == nil {
			t.Errorf("%+v is taken without a server", bad)
		}
	}
	words := noticeWords(server.NoticeStatus{On: true, Waiting: 3, Since: 1, Failed: 2, Problem: "mail server: no route"})
	for _, want := range []string{"on, 3 waiting since 01/01", "2 did not arrive", "no route"} {
		if !strings.Contains(words, want) {
			t.Errorf("%q is missing in %q", want, words)
		}
	}
}
