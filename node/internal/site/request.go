package site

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
	"motcua/node/internal/ui"
	"motcua/node/session"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/unsent"
)

// AskForm shows a small form.
func (c *Request) AskForm(p ui.Ask, faults []ui.Problem) error {
	p.Form = ui.Form{Once: NewOnce(), Problems: faults}
	p.Fields = ui.Beside(p.Fields, faults)
	if p.Action == "" {
		p.Action = c.R.URL.EscapedPath()
	}
	c.OwnPath = strings.TrimPrefix(p.Action, c.Base())
	return c.Show(p)
}

// Token is the identity of an act: that of the form, in the name of the person who sent it.
func (c *Request) Token(a directory.Account, v url.Values) string {
	return string(a.ID) + "/" + v.Get("once")
}

// AccountPath is the address of one's own account at this door.
func (c *Request) AccountPath() string {
	if c.Site == ui.Desk {
		return "/desk/account"
	}
	return "/account"
}

// Base is the address below which this call's language lies.
func (c *Request) Base() string { return "/" + string(c.Lang) }

// In says a phrase of the tables in the reader's language.
func (c *Request) In(t directory.Text) string { return t.In(string(c.Lang)) }

func (c *Request) Date() directory.Date { return directory.DateOf(c.Now()) }

// other is the address of this page below a language.
func (c *Request) other() string {
	if c.OwnPath != "" {
		return c.OwnPath
	}
	u := c.R.URL
	path := strings.TrimPrefix(u.EscapedPath(), c.Base())
	if !strings.HasPrefix(path, "/") {
		return "/"
	}
	if u.RawQuery != "" && c.R.Method == http.MethodGet {
		path += "?" + u.RawQuery
	}
	return path
}

// Show renders a page with status 200, or 422 where something on its form is wrong.
func (c *Request) Show(p ui.Page) error { return c.ShowAs(c.Status, p) }

func (c *Request) ShowAs(status int, p ui.Page) error {
	f := c.framer.frame(c)
	f.Viewer, f.Guest, f.Around = c.Viewer, c.guest, c.Around
	f.Steward, f.StewardOnly = c.Steward, c.stewardOnly
	if c.AtWork {
		f.Alarms = c.framer.alarms(c)
	}
	if c.Site == ui.Desk && PathOf(c) != ClockPath {
		f.Alarms = append(clockAlarm(c), f.Alarms...)
	}
	if c.AsksForm {
		f.FormScript = ui.FormScript().Path
	}
	if err := c.framer.slot.Fill(c, &f); err != nil {
		return err
	}
	body, err := bodyOf(c, f, p)
	if err != nil {
		return err
	}
	if status == 0 {
		status = http.StatusOK
		if ui.Wrong(p) {
			status = http.StatusUnprocessableEntity
		}
	}
	h := c.W.Header()
	if ui.Scripted(p) {
		h.Set("Content-Security-Policy", ScriptPolicy)
	}
	if ui.Asks(p) || c.AsksForm {
		h.Set("Content-Security-Policy", FetchPolicy)
	}
	if ui.Renews(p) {
		h.Set("Content-Security-Policy", FetchPolicy)
		h.Del("Refresh") // the page itself comes again
	}
	if c.InlinePictures {
		const own = "img-src 'self'"
		h.Set("Content-Security-Policy", strings.Replace(h.Get("Content-Security-Policy"), own, own+" data:", 1))
	}
	if c.Embeds {
		h.Set("Content-Security-Policy", h.Get("Content-Security-Policy")+"; object-src 'self'")
	}
	if c.Viewer != "" || c.Embeds {
		h.Set("Content-Security-Policy", h.Get("Content-Security-Policy")+WithFrames)
	}
	if door := c.framer.provinceAddress(c); door != "" && c.Site == ui.Portal { // a form's redirect may pass by it
		const forms = "form-action 'self'"
		h.Set("Content-Security-Policy", strings.Replace(h.Get("Content-Security-Policy"), forms, forms+" "+door, 1))
	}
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Language", string(c.Lang))
	h.Set("Vary", "Accept-Encoding")
	if Zips(c.R) {
		h.Set("Content-Encoding", "gzip")
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	c.W.WriteHeader(status)
	c.W.Write(body)
	return nil
}

// bodyOf is a page as it is sent, compressed if the browser takes that.
func bodyOf(c *Request, f ui.Frame, p ui.Page) ([]byte, error) {
	if !Zips(c.R) {
		return c.Unsent.render(c, f, p)
	}
	finish := func() ([]byte, error) {
		b, err := c.Unsent.render(c, f, p)
		return Zipped(b), err
	}
	if c.Cache == nil || c.User != "" || c.Session.Account != "" || c.R.URL.RawQuery != "" {
		return finish()
	}
	return c.Cache.Page(f, p, finish)
}

// Redirect answers a POST: go and look there. The path is below the language.
func (c *Request) Redirect(path string) error {
	http.Redirect(c.W, c.R, c.Base()+path, http.StatusSeeOther)
	return nil
}

// OfficeName says an office.
func (c *Request) OfficeName(r sheet.Ref) string { return c.In(r.Name) }

// Due is a due date with its explanation, nil for none.
func (c *Request) Due(at time.Time, lines []string, open bool) *ui.Due {
	if at.IsZero() {
		return nil
	}
	return &ui.Due{At: at, Lines: lines, Late: open && c.Now().After(at)}
}

// Request is one request on its way: it reads the request, knows who asks and in which language, and answers.
type Request struct {
	// Here is the office that is asked.
	Here   directory.OfficeCode
	Now    func() time.Time
	Clock  *clock.Clock
	Lists  func() *codelist.Set
	Log    *slog.Logger
	framer *framer
	Lookup *Lookup
	Unsent *unsentForms
	Pool   *heavy.Pool
	// Cache is set by the handler of a page that is the same for many visitors.
	Cache *PageCache

	W    http.ResponseWriter
	R    *http.Request
	Lang text.Lang
	Site ui.Site
	// User is the name of who is signed in, set by citizen and officer.
	User  string
	guest bool         // that is somebody without an account
	Visit filing.Visit // of that guest, on the pages of drafts and dossiers
	// Session is the session, set by who and officer; admin tells that the office's admin is signed in.
	Session     session.Session
	Admin, head bool
	noCounter   bool
	// Steward tells that they have a role of the province; stewardOnly, that they have none of the office.
	Steward, stewardOnly bool
	// undated tells that a form was sent while the office has no time.
	undated bool
	// AtWork tells that a member of staff has passed every stage of signing in.
	AtWork bool
	// OwnPath replaces the address offered in the other language where the request's own has no page.
	OwnPath string
	// Viewer is the address of the viewer that stands beside the page, "" for none.
	Viewer string
	// Around stands above the pages of a dossier.
	Around ui.Around
	// Embeds tells that the page shows a PDF of this server in itself.
	Embeds bool
	// InlinePictures tells that the page has pictures in itself, as data.
	InlinePictures bool
	// ListsDamage tells that the page lists the damage to stored data, so no alarm repeats it.
	ListsDamage bool
	// AsksForm tells that the page has the script of a procedure's form.
	AsksForm bool
	// Status is the status of the page where it is neither 200 nor 422, 0 where it is one of them.
	Status int
	// Parts reads a form with files; again is that form, where it is shown again with a fault.
	Parts formParts
	again unsent.Form
}

type Handler func(*Request) error

// Next is where to go after signing in: an address of this language on this site, else the first page.
func (c *Request) Next(s string) string {
	if rest, ok := strings.CutPrefix(s, "/"+string(c.Lang.Other())+"/"); ok { // the language was changed on the way
		s = c.Base() + "/" + rest
	}
	u, err := url.Parse(s)
	local := err == nil && u.Scheme == "" && u.Host == "" && u.User == nil && strings.HasPrefix(s, c.Base()+"/")
	if local && len(s) <= 500 && !strings.ContainsAny(s, "\\\r\n") {
		return s
	}
	return ""
}

// Address is where the request comes from, for slowing down guessers.
func (c *Request) Address() string {
	host, _, err := net.SplitHostPort(c.R.RemoteAddr)
	if err != nil {
		return c.R.RemoteAddr
	}
	return host
}

// ChargeQuota has all that the request stores from here on count against a person, and against the address that it
// comes from. Call end when the request is done.
func ChargeQuota(c *Request, q *quota.Quota, who directory.Account) (end func()) {
	ctx, end := q.Begin(c.R.Context(), quota.PayerOf(who, session.Place(c.Address())))
	c.R = c.R.WithContext(ctx)
	return end
}

// ShowTill shows a page with the faults of its form.
func ShowTill(c *Request, p ui.TillPage, faults []ui.Problem) error {
	if f := p.Ask; f != nil {
		p.Form = ui.Form{Once: NewOnce(), Problems: faults}
		f.Action = c.R.URL.EscapedPath()
		f.Fields, f.More = ui.Beside(f.Fields, faults), ui.Beside(f.More, faults)
	}
	return c.Show(p)
}

// EntranceOf makes pages that lead on to where this request is going.
func EntranceOf(c *Request) ui.Entrance {
	return ui.Entrance{Lang: c.Lang, Next: c.Next(c.R.URL.Query().Get("next"))}
}

// CameFrom is the page of this site that led here, if its address begins with one of some prefixes; else "".
func CameFrom(c *Request, prefixes ...string) string {
	u, err := url.Parse(c.R.Referer())
	for _, p := range prefixes {
		if err == nil && strings.HasPrefix(u.RequestURI(), c.Base()+p) {
			return c.Next(u.RequestURI())
		}
	}
	return ""
}
