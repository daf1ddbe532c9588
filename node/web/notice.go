package web

import (
	"net/http"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/act"
)

// What an act has done is said on the page that its redirect leads to, once: in a cookie that no link can set, bound
// to the address of that page. An address alone makes no page say that something was done.

// notices are the words after a redirect, beside those of the table of acts.
var notices = []string{
	"not_ready", "complained", "complaint_word", "complaint_done",
	"claimed", "assigned", "note_kept", "queue_handed", "queue_back", "many_done", "none_ticked",
	"mending", "own_rate",
	"kept", "not_kept", "ended_here", "key_revoked",
	"in_account", "unclaimed", "claim_later",
	"begun_with", "begun_partly", "correction_waits", "from_code", "not_joined",
	"draft_moved", "draft_changed", "corrected_since",
	"draft_saved", "proposed", "draft_back",
	"outgoing", "at_clerk", "rejected_unsigned",
	"template",
	"ask_password", "sign_out_here", "recovered", "contact", "proved", "passkey", "passkey_gone", "tool_gone",
	"welcome", "in_store", "sign_out", "drop", "saved", "attached", "detached",
	"profile", "login", "password", "reset", "factor_add", "factor_gone", "ended", "ended_all", "delegated",
	"undelegated", "granted", "ungranted",
	"disabled", "enabled", "failures", "recovery", "code_issued", "retry", "keep", "hand_over", "stick_taken",
	"stick_known",
	"mandate_given", "mandate_taken", "mandate_ended", "reused",
	"rectify_sent", "supplemented", "withdrawn", "account", "rated",
}

const (
	noticeCookie = "motcua-done"
	noticeLife   = 60 // seconds: of a redirect over a slow line
)

func noticeFor(uri, done string) string { return done + "." + digest.Of([]byte(uri)).Short() }

// tell has the next page at an address say what was done; nothing to say takes the notice back.
func (c *call) tell(uri, done string) {
	k := &http.Cookie{
		Name: noticeCookie, Path: "/", MaxAge: -1, HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: c.r.TLS != nil,
	}
	if done != "" {
		k.Value, k.MaxAge = noticeFor(uri, done), noticeLife
	}
	http.SetCookie(c.w, k)
}

// done is what the act before has done, "" where none led here.
func (c *call) done() string {
	k, err := c.r.Cookie(noticeCookie)
	if err != nil {
		return ""
	}
	done, _, _ := strings.Cut(k.Value, ".")
	_, isAct := act.Named(done)
	if !isAct && !slices.Contains(notices, done) || k.Value != noticeFor(c.r.URL.RequestURI(), done) {
		return ""
	}
	return done
}

// seeDone is see for an act that is done. The path is below the language.
func (c *call) seeDone(path, done string) error {
	if done != "" {
		c.tell(c.base()+path, done)
	}
	return c.see(path)
}
