package site

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"
	"strings"
	"time"

	"motcua/node/web/ui"
	"motcua/node/web/unsent"
)

// resent is the error for a post whose token is used up.
type resent struct {
	first sentPost
	typed unsent.Form // without token and secrets
}

func (*resent) Error() string { return "the form was sent before" }

// resentKey has the *resent in the context of the request that shows its form again.
type resentKey struct{}

// resend reads a post to its end, and keeps its values and files.
func (c *Request) resend(first sentPost) *resent {
	typed := unsent.Form{Action: PathOf(c), Values: maps.Clone(c.R.PostForm)}
	if c.Parts.Values != nil {
		typed.Files = c.Unsent.keepFiles(c, c.owner())
		typed.Values = maps.Clone(c.Parts.Values)
	}

	maps.DeleteFunc(typed.Values, func(name string, _ []string) bool {
		secret := name == PINControl || strings.Contains(name, "password") || holdsSecrets(typed.Action)
		return name == "once" || secret
	})
	return &resent{first, typed}
}

// HeldBack reports whether an error of [Request.Post] means a used form with other values. Most handlers just return
// that error: the form is then shown again as it was typed, below what the first post has done. A handler that asks
// shows its form itself, with another token, and must store nothing.
func (c *Request) HeldBack(err error) bool {
	if !c.post.repeats {
		c.resent, _ = errors.AsType[*resent](err)
	}
	return c.resent != nil
}

// repeatOr is for a handler that has failed before it has read its post, as when the first one has deleted what the
// address names. It returns the *resent of a repeat, and otherwise the failure.
func (c *Request) repeatOr(failure error) error {
	isUnread := c.R.Method == http.MethodPost && c.post.id == "" && c.Parts.Values == nil
	if !isUnread || c.Session.Account == "" {
		return failure
	}
	if _, err := c.Post(); c.post.repeats {
		return cmp.Or(err, failure)
	}
	return failure
}

// answerResent answers a double click like the first, and shows any other post's form again.
func (c *Request) answerResent(r *resent) {
	if c.post.repeats {
		page, _, _ := strings.Cut(r.first.Next, "#")
		c.SetNotice(c.Base()+page, r.first.Notice)
		http.Redirect(c.W, c.R, c.Base()+r.first.Next, http.StatusSeeOther)
		return
	}

	get := c.R.Clone(context.WithValue(c.R.Context(), resentKey{}, r))
	get.Method, get.Body = http.MethodGet, http.NoBody
	get.URL.Path, get.URL.RawPath = c.Base()+c.Unsent.pageOf(c), ""
	c.Unsent.routes.ServeHTTP(c.W, get)
}

// showsResent reports whether the request shows the form of a post that was held back.
func (c *Request) showsResent() bool { return c.resent != nil && c.R.Method == http.MethodGet }

// sentBefore says what the first post has done. It is nil unless a post was held back.
func (c *Request) sentBefore() *ui.SentBefore {
	if c.resent == nil {
		return nil
	}

	first := c.resent.first
	out := &ui.SentBefore{At: time.Unix(first.At, 0), URL: c.Base() + first.Next}
	if _, unknown := c.Lang.Message("notice." + first.Notice); unknown == nil {
		out.Notice = c.Lang.T("notice." + first.Notice)
	}
	return out
}
