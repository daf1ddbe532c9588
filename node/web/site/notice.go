package site

import (
	"net/http"
	"strings"

	"motcua/crypto/digest"
)

// A notice says what an act has done. The page after the redirect shows it once. It travels in a cookie that is bound
// to that page's address, so a link alone cannot make a page say that something was done.

const (
	noticeCookie = "motcua-done"
	noticeLife   = 60 // seconds: of a redirect over a slow line
)

// cautions are the notices that say what is not done or not confirmed. They do not have the colour of success.
var cautions = []string{
	"phone_unsent", "phone_skipped", "welcome_unconfirmed", "profile_unconfirmed", "complained_unconfirmed", "in_store",
	"unclaimed", "claim_later", "from_code", "not_joined", "not_joined_busy", "kept", "not_kept", "sent_before",
	"page_gone", "draft_changed", "correction_waits", "person_replaced", "begun_partly", "rectify_person",
	"other_filer",
}

func noticeFor(uri, done string) string { return done + "." + digest.Of([]byte(uri)).Short() }

// SetNotice makes the next page at uri show the notice "notice.DONE". An empty done removes the notice.
func (c *Request) SetNotice(uri, done string) {
	c.post.notice = done
	k := c.NewCookie(noticeCookie, "", -1)
	if done != "" {
		k.Value, k.MaxAge = noticeFor(uri, done), noticeLife
	}
	http.SetCookie(c.W, k)
}

// Notice returns the key that [Request.SetNotice] has set for this page, or "" for none.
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

// RedirectDone is [Request.Redirect] after a completed act. The next page shows the notice "notice.DONE", unless done
// is empty.
func (c *Request) RedirectDone(path, done string) error {
	if done != "" {
		c.SetNotice(c.Base()+path, done)
	}
	return c.Redirect(path)
}
