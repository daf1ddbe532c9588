package site

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/base/formtoken"
	"motcua/node/store"
)

// posts decides for all forms whether a post repeats an earlier one. A browser's Back brings a used form back with its
// token, so the token alone does not tell a double click from a correction.
//
// A repeat gets the first answer, and does not reach its handler. Only an answer that sets a cookie is made again,
// because no cookie is kept.
type posts struct {
	store   *store.Store
	secret  []byte
	running keyLocks // by account and token
	// latest has the last sentPost of each sender's token, for forms that do not use up their token. Their repeats come
	// within minutes, so they cost no commit.
	latest *Repeats
}

// sentPost is kept for a post that has been answered by a redirect. It holds nothing that was typed.
type sentPost struct {
	Form   string `json:"f"` // the fingerprint of its path: the forms of one page share a token
	Sum    string `json:"s"` // the fingerprint of its values and files
	At     int64  `json:"t"` // Unix seconds
	Next   string `json:"n"` // the page that it led to
	Notice string `json:"d,omitempty"`
	Cookie bool   `json:"c,omitempty"` // its answer has set one
}

// postState is what a request knows of its own post.
type postState struct {
	id      string // see [Request.PostID]
	key     string // of its sentPost
	ownOnce string // stands for the token, if another form of the page has used that
	sender  string // its key among the latest; "" for a form with files
	cookies int    // how many the answer had before the post was read
	notice  string
	acts    bool // the handler has taken the token
	repeats bool
	ignored bool
	unlock  func()
}

// Once returns the token of a form whose action must happen once. If the handler then redirects, the token is used up.
// Its repeat is then known after a restart too, and a post with other values or files is held back: see
// [Request.HeldBack].
func (c *Request) Once(v url.Values) string {
	c.post.acts = true
	return cmp.Or(c.post.ownOnce, v.Get("once"))
}

// Token is [Request.Once] with the sender's account: the idempotency key of an action.
func (c *Request) Token(a directory.Account, v url.Values) string {
	return string(a.ID) + "/" + c.Once(v)
}

// PostID names a post by its token, address and values, without its files. It is the idempotency key of a form in
// which other values are simply another action, such as a search or a message.
func (c *Request) PostID() string {
	c.post.key = c.postKey(c.post.id)
	return c.post.id
}

// NotDone leaves the token unused, though the handler redirects: the action waits for another step.
func (c *Request) NotDone() { c.post.ignored = true }

// checkRepeat returns a *resent if the post must not reach its handler. A post that is whole, and so cannot stall,
// first waits for others with its token.
func (c *Request) checkRepeat(v url.Values, whole bool) error {
	if c.post.ignored || c.post.unlock != nil {
		return nil
	}

	once := v.Get("once")
	c.post.id = formtoken.Inherit(shortDigest(PathOf(c), c.R.URL.RawQuery, encodeWithoutPIN(v)), once)
	if whole {
		var err error
		c.post.unlock, err = c.posts.running.lock(c.R.Context(), c.postKey(once))
		if err != nil {
			return err
		}
	}

	c.post.cookies = len(c.W.Header()["Set-Cookie"])
	first, found, err := c.earlierPost(once)
	if !found && c.Parts.Values == nil {
		c.post.sender = c.postKey(once) + string(c.Visit.ID)
		first, found = c.posts.last(c.post.sender)
		found = found && first.Sum == c.postSum()
	}
	if err != nil || !found {
		return err
	}

	again := c.resend(first)
	c.post.repeats = first.Sum == c.postSum()
	if c.post.repeats && first.Cookie && c.Parts.Values == nil {
		return nil
	}
	return again
}

func (p *posts) last(sender string) (last sentPost, found bool) {
	encoded, found := p.latest.Get(sender)
	return last, found && json.Unmarshal([]byte(encoded), &last) == nil
}

// setsCookie tells whether the handler has set another cookie than the notice's.
func (c *Request) setsCookie() bool {
	return slices.ContainsFunc(c.W.Header()["Set-Cookie"][c.post.cookies:], func(line string) bool {
		return !strings.HasPrefix(line, noticeCookie+"=")
	})
}

// earlierPost finds the post that has used the token in this form, and sets the key under which this one is stored.
func (c *Request) earlierPost(once string) (first sentPost, found bool, err error) {
	form, ownOnce := shortDigest(PathOf(c)), formtoken.Inherit(shortDigest(once, PathOf(c)), once)
	err = c.posts.store.View(func(t *store.Tx) (err error) {
		load := func(token string) {
			c.post.key = c.postKey(token)
			first, found, err = loadPost(t, c.post.key)
		}

		load(c.post.id)
		if err == nil && !found {
			load(once)
		}
		if found && first.Form != form {
			c.post.ownOnce = ownOnce
			load(ownOnce)
		}
		return err
	})
	if err != nil {
		return first, false, fmt.Errorf("look for an earlier post: %w", err)
	}
	return first, found, nil
}

func loadPost(t *store.Tx, key string) (p sentPost, found bool, err error) {
	stored, found, err := t.Once(key)
	if err == nil && found {
		err = json.Unmarshal([]byte(stored), &p)
	}
	return p, found, err
}

// keepAnswer keeps a post's answer before it is sent, and uses up the token if the handler has taken it. A crash
// before that commit leaves an action whose repeat has no second effect, but is not compared here. Fees and the
// counter's dossiers are safe even then: their libraries refuse a reused token to every caller.
func (c *Request) keepAnswer(next string) error {
	isKept := c.post.acts || c.post.sender != ""
	if !isKept || c.post.ignored || c.post.repeats || c.post.key == "" {
		return nil
	}

	own := sentPost{shortDigest(PathOf(c)), c.postSum(), c.Now().Unix(), next, c.post.notice, c.setsCookie()}
	encoded, _ := json.Marshal(own) // texts and a number
	if !c.post.acts {
		c.posts.latest.Put(c.post.sender, string(encoded))
		return nil
	}

	var first sentPost
	var found bool
	err := c.posts.store.UpdateEvenIfFull(context.WithoutCancel(c.R.Context()), func(t *store.Tx) (err error) {
		first, found, err = loadPost(t, c.post.key)
		if err != nil || found {
			return err
		}
		return t.SetOnce(c.post.key, string(encoded))
	})
	if err != nil { // the action is done, and its sender must learn that
		c.Log.Warn("post not recorded", "route", c.R.Pattern, "err", err)
		return nil
	}

	if found && first.Sum != own.Sum { // another upload has overtaken this one
		c.SetNotice("", "")
		return c.resend(first)
	}
	return nil
}

// postSum reads a post to its end, and returns the fingerprint of all of it.
func (c *Request) postSum() string {
	m := hmac.New(sha256.New, c.posts.secret)
	if c.Parts.Values == nil {
		fmt.Fprintln(m, c.post.id)
	} else {
		fmt.Fprintln(m, c.R.URL.RawQuery, c.Parts.sum())
	}
	return hex.EncodeToString(m.Sum(nil)[:12])
}

func (c *Request) postKey(token string) string {
	return "post/" + formtoken.Inherit(shortDigest(string(c.Session.Account), token), token)
}

// keyLocks has a channel for each key that is locked. The channel is closed when the key is unlocked.
type keyLocks struct {
	running cache.Map[string, chan struct{}]
}

// lock waits until nobody else holds the key, and takes it.
func (l *keyLocks) lock(ctx context.Context, key string) (unlock func(), _ error) {
	ended := make(chan struct{})
	for {
		other, runs := cache.LoadOrStore(&l.running, key, ended)
		if !runs {
			return func() {
				cache.Delete(&l.running, key)
				close(ended)
			}, nil
		}

		select {
		case <-other:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (p *postState) end() {
	if p.unlock != nil {
		p.unlock()
	}
}

func encodeWithoutPIN(v url.Values) string {
	v = maps.Clone(v)
	v.Del(PINControl)
	return v.Encode()
}

// shortDigest has the length of a token.
func shortDigest(parts ...string) string {
	return digest.Of(fmt.Appendf(nil, "%q", parts)).String()[:32]
}
