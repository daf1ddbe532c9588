package site

import (
	"net/http"
	"strings"

	"motcua/crypto/digest"
)

// What an act has done is said on the page that its redirect leads to, once: in a cookie that no link can set, bound
// to the address of that page. An address alone makes no page say that something was done.

const (
	noticeCookie = "motcua-done"
	noticeLife   = 60 // seconds: of a redirect over a slow line
)

func noticeFor(uri, done string) string { return done + "." + digest.Of([]byte(uri)).Short() }

// SetNotice has the next page at an address say what was done; nothing to say takes the notice back.
func (c *Request) SetNotice(uri, done string) {
	k := &http.Cookie{
		Name: noticeCookie, Path: "/", MaxAge: -1, HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: c.R.TLS != nil,
	}
	if done != "" {
		k.Value, k.MaxAge = noticeFor(uri, done), noticeLife
	}
	http.SetCookie(c.W, k)
}

// done is what the act before has done, "" where none led here.
func (c *Request) Notice() string {
	k, err := c.R.Cookie(noticeCookie)
	if err != nil {
		return ""
	}
	done, _, _ := strings.Cut(k.Value, ".")
	_, unknown := c.Lang.Message("notice." + done)
	if unknown != nil || k.Value != noticeFor(c.R.URL.RequestURI(), done) {
		return ""
	}
	return done
}

// RedirectDone is see for an act that is done. The path is below the language. The next page says the words
// "notice.DONE".
func (c *Request) RedirectDone(path, done string) error {
	if done != "" {
		c.SetNotice(c.Base()+path, done)
	}
	return c.Redirect(path)
}
