package site

import (
	"cmp"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/base/clock"
	"motcua/node/base/codelist"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/casework/filing"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/quota"
	"motcua/node/web/ui"
	"motcua/node/web/unsent"
)

// Request is one HTTP request with its response. It reads the form, knows who asks and in which language, and renders
// the answer.
type Request struct {
	W    http.ResponseWriter
	R    *http.Request
	Lang i18n.Lang
	Site ui.Site // portal or desk

	// The host sets these for every request.
	Here    directory.OfficeCode // this node's office
	Now     func() time.Time
	Clock   *clock.Clock
	Lists   func() *codelist.Set
	Routes  *env.Routes // for the terms of procedures
	Log     *slog.Logger
	Lookup  *Lookup
	Unsent  *unsentForms
	Pool    *workpool.Pool
	blobs   *blob.Store
	framer  *framer
	posts   *posts
	saves   *ownSaves
	shown   *shownPages
	stays   bool // the session outlives the browser
	undated bool // a form was sent while the office has no time

	begunMinute int64 // since 1970
	begunOn     directory.Date

	// [Auth] sets these.
	User        string // the name of who is signed in
	Session     session.Session
	Visit       filing.Visit // a guest's visit, on the pages of drafts and dossiers
	Admin       bool         // the user is the office's admin
	Steward     bool         // the user has a role of the province
	AtWork      bool         // the user is staff of this office, and has passed every stage of signing in
	guest       bool         // the user has no account
	stewardOnly bool         // the user has no role in this office

	idle  *ui.IdleLock
	staff *directory.Account // who has passed every stage of signing in at the desk

	// A handler may set these before it shows its page.
	Status         int       // the HTTP status; 0 means 200 or 422
	OwnPath        string    // the path offered in the other language, where the request's own has no page
	Viewer         string    // the address of the viewer beside the page
	Sought         string    // what stands in the box that finds dossiers
	Around         ui.Around // what stands above the pages of a dossier
	Embeds         bool      // the page embeds a PDF of this server
	InlinePictures bool      // the page has pictures as data URLs
	ListsDamage    bool      // the page lists the damage to stored data, so no alarm repeats it
	ShowsSecret    bool      // the page has a key or a code, so it is served once
	AsksForm       bool      // the page has the script of a procedure's form

	Parts formParts   // reads a form with files
	again unsent.Form // that form, when it is shown again with a problem

	post   postState
	resent *resent     // the post that was held back
	shared *sharedPage // nil unless the page is rendered for all visitors

	unvouched    bool                 // see lacksOfficersVoucher
	voucher      *string              // nil until UseVoucher
	lacksVoucher bool                 // see Auth.lacksOwnVoucher
	onlyAt       directory.OfficeCode // the office that signed a citizen's session which lacks its voucher
}

// Handler serves a request. An error that it returns is shown as an error page.
type Handler func(*Request) error

// DeskHandler answers a request of somebody who has signed in. The route decides whether that must be staff.
type DeskHandler = func(*Request, directory.Account) error

// CitizenHandler answers a request of a citizen, with or without an account.
type CitizenHandler = func(*Request, env.Citizen) error

// Base returns the language prefix of all paths: "/vi" or "/en".
func (c *Request) Base() string { return "/" + string(c.Lang) }

// Link returns a link to a path in the reader's language. The key names its label.
func (c *Request) Link(path, key string, args ...any) ui.Link {
	return ui.Link{URL: c.Base() + path, Label: c.Lang.T(key, args...)}
}

// DeskURL is the address of a dossier at the desk.
func (c *Request) DeskURL(chain digest.Digest) string {
	return c.Base() + "/desk/dossiers/" + chain.String()
}

// Param returns a parameter of the address, "" if it has none of that name.
func (c *Request) Param(name string) string { return c.R.URL.Query().Get(name) }

// HasParam tells whether the address has a parameter, even an empty one.
func (c *Request) HasParam(name string) bool { return c.R.URL.Query().Has(name) }

// PathDigest returns a value of the path that is a digest. It returns [ErrNotFound] if the value is none.
func (c *Request) PathDigest(name string) (digest.Digest, error) {
	d, err := digest.Parse(c.R.PathValue(name))
	if err != nil {
		return d, ErrNotFound
	}
	return d, nil
}

// In returns a text of the directory in the reader's language.
func (c *Request) In(t directory.Text) string { return t.In(string(c.Lang)) }

// Short returns what lists and headings call a procedure. Its own page and printed papers have the legal name.
func (c *Request) Short(p directory.Procedure) string { return c.In(c.Lookup.Cards().Name(p)) }

// Date returns today's date.
func (c *Request) Date() directory.Date {
	now := c.Now()
	if c.begunOn != "" && now.Unix()/60 == c.begunMinute { // a page asks dozens of times
		return c.begunOn
	}
	return directory.DateOf(now)
}

// AccountPath returns the path of the user's own account, at the portal or at the desk.
func (c *Request) AccountPath() string {
	if c.Site == ui.Desk {
		return "/desk/account"
	}
	return "/account"
}

// OfficeName returns the name of an office in the reader's language.
func (c *Request) OfficeName(r overview.Ref) string { return c.In(r.Name) }

// NameOf returns today's name of an office.
func (c *Request) NameOf(o directory.Office) string { return c.In(o.NameOn(c.Date())) }

// PlaceOf returns the place that an office serves today, or else its name.
func (c *Request) PlaceOf(o directory.Office) string {
	return c.In(cmp.Or(o.PlaceOn(c.Date()), o.NameOn(c.Date())))
}

// Due is a due date with its explanation, nil for none.
func (c *Request) Due(at time.Time, lines []string, open bool) *ui.Due {
	if at.IsZero() {
		return nil
	}
	return &ui.Due{At: at, Lines: lines, Late: open && c.Now().After(at)}
}

// Next checks the address to go to after signing in. It returns the address in this language if it is on this site,
// and otherwise "".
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

// Address returns the client's IP address, which rate limits use.
func (c *Request) Address() string {
	host, _, err := net.SplitHostPort(c.R.RemoteAddr)
	if err != nil {
		return c.R.RemoteAddr
	}
	return host
}

// ChargeQuota counts all that the request stores from here on against the quota of a person and of the client's
// address. Call end when the request is done.
func ChargeQuota(c *Request, q *quota.Quota, who directory.Account) (end func()) {
	ctx, end := q.Begin(c.R.Context(), quota.PayerOf(who, session.Place(c.Address())))
	c.R = c.R.WithContext(ctx)
	return end
}

// EntranceOf returns the maker of sign-in pages that keep the request's "next" address.
func EntranceOf(c *Request) ui.Entrance {
	return ui.Entrance{Lang: c.Lang, Next: c.Next(c.Param("next"))}
}

// CameFrom returns the referring page if its path begins with one of the prefixes, and otherwise "".
func CameFrom(c *Request, prefixes ...string) string {
	u, err := url.Parse(c.R.Referer())
	if err != nil {
		return ""
	}

	from := u.RequestURI()
	for _, p := range prefixes {
		if strings.HasPrefix(from, c.Base()+p) {
			return c.Next(from)
		}
	}
	return ""
}

// PathOf returns the path of a request without its language prefix.
func PathOf(c *Request) string { return strings.TrimPrefix(c.R.URL.EscapedPath(), c.Base()) }

// AddressOf is [Request.Address] parsed. It is the zero value if that is no IP address.
func AddressOf(c *Request) netip.Addr {
	a, _ := netip.ParseAddr(c.Address())
	return a.Unmap().WithZone("")
}
