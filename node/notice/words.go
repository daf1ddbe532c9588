package notice

import (
	"cmp"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory/fold"
	"motcua/node/text"
)

// Subject says it in one line.
func (n Notice) Subject() string {
	return cmp.Or(n.Words.Subject, n.Lang.T("told.about", n.Code, n.what()))
}

// what is the news with its date, if it has one.
func (n Notice) what() string {
	by, err := n.Lang.Message("told."+n.News.String()+".by", n.Lang.Date(n.Until))
	if err != nil || n.Until.IsZero() {
		return n.News.In(n.Lang)
	}
	return n.News.In(n.Lang) + ", " + by
}

// Text is the body of an e-mail.
func (n Notice) Text() string {
	if n.Words.Text != "" {
		return n.Lang.T("told.dear") + "\n\n" + n.Words.Text + "\n\n" + n.Office + "\n"
	}
	l, key := n.Lang, "told."+n.News.String()
	parts := []string{
		l.T("told.dear"), l.T("told.code", n.Code) + "\n" + l.T("told.news", n.what()), l.T(key + ".means"),
		n.advice(key + ".do"),
	}
	if n.Pickup != "" {
		parts = append(parts, n.Pickup)
	}
	if n.Portal != "" {
		parts = append(parts, n.advice("told.see", n.page("track")))
	}
	if n.Portal != "" && n.ends() {
		parts = append(parts, l.T("told.rate", n.page("rate")))
	}
	sender := n.Office
	if n.Desk != "" {
		sender += "\n" + n.Desk
	}
	return strings.Join(append(parts, sender, "-- \n"+l.T("told.auto")), "\n\n") + "\n"
}

// advice is a phrase, or its wording for people without an account where it has one.
func (n Notice) advice(key string, args ...any) string {
	if words, err := n.Lang.Message(key+".guest", args...); n.Guest && err == nil {
		return words
	}
	if words, err := n.Lang.Message(key+".no_account", args...); n.NoAccount && err == nil {
		return words
	}
	return n.Lang.T(key, args...)
}

// ends tells whether nothing more comes of the dossier.
func (n Notice) ends() bool { return n.News == Refused || n.News == Returned || n.News == Stopped }

// page is the address of a page that asks for the code and something that only its applicant knows.
func (n Notice) page(name string) string {
	if n.Guest && name == "track" {
		name = "open"
	}
	if n.News == Complained {
		name = "complaints"
	}
	return strings.TrimSuffix(n.Portal, "/") + "/" + string(n.Lang) + "/" + name
}

// maxShort is what fits one SMS of the GSM alphabet. With Vietnamese letters it would be 70, and a notice two or three
// messages, each of which is paid for; so they are left out, as people and offices do.
const maxShort = 160

// Short is the text of one SMS. Where the whole is too long, first the name of the office is left out, then its
// phone or the address, and last what to do.
func (n Notice) Short() string {
	if s := gsm(n.Words.Text); s != "" {
		return s[:min(len(s), maxShort)]
	}
	what := strings.TrimSpace(n.Subject() + ". " + abbreviated(n.Pickup))
	who, where := abbreviated(n.Office)+": ", ""
	if n.Portal != "" {
		where = " " + n.Lang.T("told.sms_at") + " " + n.page("track")
	}
	s := ""
	do, call := n.shortAdvice()
	all := what + do + call
	for _, try := range []string{who + all + where, all + where, what + do + where, who + all, all, what + do, what} {
		if s = gsm(try); len(s) <= maxShort {
			return s
		}
	}
	return s[:maxShort]
}

// shortAdvice says in a few words what to do and whom to call, where there is something to do.
func (n Notice) shortAdvice() (do, call string) {
	do, err := n.Lang.Message("told." + n.News.String() + ".sms")
	if err != nil || n.Pickup != "" {
		return "", ""
	}
	if n.Phone != "" && n.News != Filed && n.News != Complained {
		call = " " + n.Lang.T("told.sms_call", strings.ReplaceAll(n.Phone, " ", ""))
	}
	return " " + do, call
}

// gsm writes a text in letters that take one place each in the GSM alphabet (3GPP TS 23.038) and are the same in
// ASCII.
func gsm(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\u00a0':
			return ' '
		case strings.ContainsRune("’‘`´", r):
			return '\''
		case r < ' ' || r > 'z' || strings.ContainsRune("[\\]^`", r):
			return -1
		}
		return r
	}, fold.Plain(s))
}

// Trial is a notice about nothing, to try the settings. No two are the same.
func Trial(l text.Lang, office, portal string, at time.Time) Notice {
	return Notice{
		Event: digest.Of([]byte(at.String())), At: at, News: trial, Lang: l, Code: "THU-0000", Office: office,
		Portal: portal,
	}
}
