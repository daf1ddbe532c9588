package web

import (
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/filing"
	"motcua/node/internal/clock"
	"motcua/node/internal/codelist"
	"motcua/node/internal/heavy"
	"motcua/node/internal/quota"
	"motcua/node/page"
	"motcua/node/session"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/unsent"
)

// askForm shows a small form.
func (c *call) askForm(p page.Ask, faults []page.Problem) error {
	p.Form = page.Form{Once: newOnce(), Problems: faults}
	p.Fields = page.Beside(p.Fields, faults)
	if p.Action == "" {
		p.Action = c.r.URL.EscapedPath()
	}
	c.path = strings.TrimPrefix(p.Action, c.base())
	return c.show(p)
}

// token is the identity of an act: that of the form, in the name of the person who sent it.
func (c *call) token(a directory.Account, v url.Values) string {
	return string(a.ID) + "/" + v.Get("once")
}

// account is the address of one's own account at this door.
func (c *call) account() string {
	if c.door == page.Desk {
		return "/desk/account"
	}
	return "/account"
}

// base is the address below which this call's language lies.
func (c *call) base() string { return "/" + string(c.l) }

// in says a phrase of the tables in the reader's language.
func (c *call) in(t directory.Text) string { return t.In(string(c.l)) }

func (c *call) date() directory.Date { return directory.DateOf(c.now()) }

// other is the address of this page below a language.
func (c *call) other() string {
	if c.path != "" {
		return c.path
	}
	u := c.r.URL
	path := strings.TrimPrefix(u.EscapedPath(), c.base())
	if !strings.HasPrefix(path, "/") {
		return "/"
	}
	if u.RawQuery != "" && c.r.Method == http.MethodGet {
		path += "?" + u.RawQuery
	}
	return path
}

// show renders a page with status 200, or 422 where something on its form is wrong.
func (c *call) show(p page.Page) error { return c.showAs(c.code, p) }

func (c *call) showAs(status int, p page.Page) error {
	f := c.framer.frame(c)
	f.Viewer, f.Guest, f.Around = c.viewer, c.guest, c.around
	f.Steward, f.StewardOnly = c.steward, c.stewardOnly
	if c.atWork {
		f.Alarms = c.framer.alarms(c)
	}
	if c.door == page.Desk && pathOf(c) != clockPath {
		f.Alarms = append(clockAlarm(c), f.Alarms...)
	}
	if c.asksForm {
		f.FormScript = page.FormScript().Path
	}
	if err := c.framer.slot.fill(c, &f); err != nil {
		return err
	}
	body, err := bodyOf(c, f, p)
	if err != nil {
		return err
	}
	if status == 0 {
		status = http.StatusOK
		if page.Wrong(p) {
			status = http.StatusUnprocessableEntity
		}
	}
	h := c.w.Header()
	if page.Scripted(p) {
		h.Set("Content-Security-Policy", scripted)
	}
	if page.Asks(p) || c.asksForm {
		h.Set("Content-Security-Policy", renewed)
	}
	if page.Renews(p) {
		h.Set("Content-Security-Policy", renewed)
		h.Del("Refresh") // the page itself comes again
	}
	if c.inlinePictures {
		const own = "img-src 'self'"
		h.Set("Content-Security-Policy", strings.Replace(h.Get("Content-Security-Policy"), own, own+" data:", 1))
	}
	if c.embeds {
		h.Set("Content-Security-Policy", h.Get("Content-Security-Policy")+"; object-src 'self'")
	}
	if c.viewer != "" || c.embeds {
		h.Set("Content-Security-Policy", h.Get("Content-Security-Policy")+withFrames)
	}
	if door := c.framer.provinceAddress(c); door != "" && c.door == page.Portal { // a form's redirect may pass by it
		const forms = "form-action 'self'"
		h.Set("Content-Security-Policy", strings.Replace(h.Get("Content-Security-Policy"), forms, forms+" "+door, 1))
	}
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Language", string(c.l))
	h.Set("Vary", "Accept-Encoding")
	if zips(c.r) {
		h.Set("Content-Encoding", "gzip")
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	c.w.WriteHeader(status)
	c.w.Write(body)
	return nil
}

// bodyOf is a page as it is sent, compressed if the browser takes that.
func bodyOf(c *call, f page.Frame, p page.Page) ([]byte, error) {
	if !zips(c.r) {
		return c.kept.render(c, f, p)
	}
	finish := func() ([]byte, error) {
		b, err := c.kept.render(c, f, p)
		return zipped(b), err
	}
	if c.finished == nil || c.user != "" || c.signed.Account != "" || c.r.URL.RawQuery != "" {
		return finish()
	}
	return c.finished.page(f, p, finish)
}

// see answers a POST: go and look there. The path is below the language.
func (c *call) see(path string) error {
	http.Redirect(c.w, c.r, c.base()+path, http.StatusSeeOther)
	return nil
}

// name says an office.
func (c *call) name(r sheet.Ref) string { return c.in(r.Name) }

// due is a due date with its explanation, nil for none.
func (c *call) due(at time.Time, lines []string, open bool) *page.Due {
	if at.IsZero() {
		return nil
	}
	return &page.Due{At: at, Lines: lines, Late: open && c.now().After(at)}
}

// call is one request on its way: it reads the request, knows who asks and in which language, and answers.
type call struct {
	// here is the office that is asked.
	here   directory.OfficeCode
	now    func() time.Time
	clock  *clock.Clock
	lists  func() *codelist.Set
	log    *slog.Logger
	framer *framer
	lookup *lookup
	kept   *keeper
	pool   *heavy.Pool
	// finished is set by the handler of a page that is the same for many visitors.
	finished *finishedPages

	w    http.ResponseWriter
	r    *http.Request
	l    text.Lang
	door page.Site
	// user is the name of who is signed in, set by citizen and officer.
	user  string
	guest bool         // that is somebody without an account
	visit filing.Visit // of that guest, on the pages of drafts and dossiers
	// signed is the session, set by who and officer; admin tells that the office's admin is signed in.
	signed      session.Session
	admin, head bool
	noCounter   bool
	// steward tells that they have a role of the province; stewardOnly, that they have none of the office.
	steward, stewardOnly bool
	// undated tells that a form was sent while the office has no time.
	undated bool
	// atWork tells that a member of staff has passed every stage of signing in.
	atWork bool
	// path replaces the address offered in the other language where the request's own has no page.
	path string
	// viewer is the address of the viewer that stands beside the page, "" for none.
	viewer string
	// around stands above the pages of a dossier.
	around page.Around
	// embeds tells that the page shows a PDF of this server in itself.
	embeds bool
	// inlinePictures tells that the page has pictures in itself, as data.
	inlinePictures bool
	// listsDamage tells that the page lists the damage to stored data, so no alarm repeats it.
	listsDamage bool
	// asksForm tells that the page has the script of a procedure's form.
	asksForm bool
	// code is the status of the page where it is neither 200 nor 422, 0 where it is one of them.
	code int
	// parts reads a form with files; again is that form, where it is shown again with a fault.
	parts formParts
	again unsent.Form
}

type handler func(*call) error

// next is where to go after signing in: an address of this language on this site, else the first page.
func (c *call) next(s string) string {
	if rest, ok := strings.CutPrefix(s, "/"+string(c.l.Other())+"/"); ok { // the language was changed on the way
		s = c.base() + "/" + rest
	}
	u, err := url.Parse(s)
	local := err == nil && u.Scheme == "" && u.Host == "" && u.User == nil && strings.HasPrefix(s, c.base()+"/")
	if local && len(s) <= 500 && !strings.ContainsAny(s, "\\\r\n") {
		return s
	}
	return ""
}

// address is where the request comes from, for slowing down guessers.
func (c *call) address() string {
	host, _, err := net.SplitHostPort(c.r.RemoteAddr)
	if err != nil {
		return c.r.RemoteAddr
	}
	return host
}

// chargeQuota has all that the request stores from here on count against a person, and against the address that it
// comes from. Call end when the request is done.
func chargeQuota(c *call, q *quota.Quota, who directory.Account) (end func()) {
	ctx, end := q.Begin(c.r.Context(), quota.PayerOf(who, session.Place(c.address())))
	c.r = c.r.WithContext(ctx)
	return end
}
