package site

import (
	"crypto/rand"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"net/url"

	"motcua/node/base/formtoken"
	"motcua/node/web/ui"
	"motcua/node/web/unsent"
)

// MaxForm bounds the body of a form without files, in bytes: the answers of a form, encoded for the wire.
const MaxForm = 512 << 10

// NewOnce makes the token of a form. When its page is rendered, it is dated and bound to who is signed in.
func NewOnce() string {
	var b [16]byte
	rand.Read(b[:])
	return hex.EncodeToString(b[:])
}

// NewForm returns a form with a new token and the problems of the post before, if any.
func NewForm(faults ...ui.Problem) ui.Form { return ui.Form{Once: NewOnce(), Problems: faults} }

// MaxOnce is the greatest length of a form's token, in bytes.
const MaxOnce = 64

// Post reads the values of a form without files. It fails where the token is missing, or was used for other values.
// It also fails for a repeat, which is answered like the first post when the handler returns that error.
func (c *Request) Post() (url.Values, error) {
	v, err := c.Query()
	if err != nil {
		return nil, err
	}
	if err := c.CheckOnce(v); err != nil {
		return v, err
	}
	return v, c.checkRepeat(v, true)
}

// Query reads a form that changes nothing, and so has no token. It is posted to keep its words out of the address.
func (c *Request) Query() (url.Values, error) {
	c.R.Body = http.MaxBytesReader(c.W, c.R.Body, MaxForm)
	if err := c.R.ParseForm(); err != nil {
		if _, tooBig := errors.AsType[*http.MaxBytesError](err); tooBig {
			return nil, err
		}
		return nil, ErrMalformed
	}
	return c.R.PostForm, nil
}

// CheckOnce checks the token of a form. On a shared computer, a page that one person has left open is not sent in the
// name of the next.
func (c *Request) CheckOnce(v url.Values) error {
	if n := len(v.Get("once")); n == 0 || n > MaxOnce {
		return ErrMalformed
	}
	if formtoken.Expired(v.Get("once"), c.Now()) {
		return &Refusal{http.StatusConflict, ui.Worded(c.Lang, "old_form", formtoken.LifeDays)}
	}

	owner, known := c.Unsent.Stamps.OwnerOf(v.Get("once"))
	if known && c.Session.Account != "" && owner != c.owner() {
		return &Refusal{http.StatusForbidden, ui.OthersForm(c.Lang)}
	}
	return nil
}

// owner stands for the account of the session on forms and on what is kept of them.
func (c *Request) owner() unsent.Owner { return c.Unsent.Stamps.Owner(c.Session.Account) }

// maxDrain bounds what is read and thrown away, in bytes.
const maxDrain = 128 << 20

// Drain reads and discards the rest of the body. Otherwise a browser that is still sending shows a broken connection
// instead of the error page.
func (c *Request) Drain() { io.Copy(io.Discard, io.LimitReader(c.R.Body, maxDrain)) }

// PostedForm reads the form of a POST. It returns nil for any other method.
func PostedForm(c *Request) (url.Values, error) {
	if c.R.Method != http.MethodPost {
		return nil, nil
	}
	return c.Post()
}
