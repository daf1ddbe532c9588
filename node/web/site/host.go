package site

import (
	"log/slog"
	"net/http"
	"runtime"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/account"
	"motcua/node/account/entrypoint"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/catalogue/branding"
	"motcua/node/catalogue/contact"
	"motcua/node/catalogue/formfile"
	"motcua/node/office"
	"motcua/node/office/services"
	"motcua/node/store/env"
	"motcua/node/web/middleware"
	"motcua/node/web/ui"
)

// Host is what features mount on. It has what they share, and takes their routes and menu entries. Mounting
// is not safe for concurrent use, and ends before the first request.
type Host struct {
	Node
	Office   *office.Office
	Services *services.Services

	Auth      *Auth
	Lookup    *Lookup
	Limiter   *session.Limiter
	Sessions  *account.Sessions
	Repeats   *Repeats
	Downloads *Downloads
	Menu      *Menu

	// FrameSlot adds to what surrounds every page.
	FrameSlot *Slot[*ui.Frame]
	// AgentSlot may replace a citizen by the person in whose name they open a draft or dossier.
	AgentSlot *Slot[*env.Citizen]
	// DetourSlot may keep a member of staff from the pages of the desk.
	DetourSlot *Slot[*Detour]

	routes   []string
	log      *slog.Logger
	framer   *framer
	cache    pageCache
	kept     *unsentForms
	posts    *posts
	saves    *ownSaves
	shown    *shownPages
	pages    *http.ServeMux
	programs *http.ServeMux
}

// NewHost makes a host that has no feature yet. It serves styles and scripts, and "not found" in both languages.
func NewHost(o *office.Office, n Node) (*Host, error) {
	pages := http.NewServeMux()
	kept, err := newUnsentForms(o, pages)
	if err != nil {
		return nil, err
	}
	lookup := &Lookup{
		Edition: n.Edition, Offices: n.Offices, Procedures: n.Procedures, Cards: o.Routes.Cards, Days: o.Days,
		Files: formfile.Of(o.Store).ScreenedBy(o.Blobs), store: o.Store,
		Portal: func(own string) contact.Portal { return contact.PortalOf(o.Env, own) },
	}
	sessions := account.NewSessions(&o.Accounts)
	auth := &Auth{
		Accounts: &o.Accounts, Guests: &o.Filing.Guests, Line: n.Line, rights: &o.Rights, roles: o.Roles,
		sessions: sessions, signIns: &o.SignIns, Signer: n.Signer, Quota: o.Quota,
		uses: &deskUses{last: map[[8]byte]deskUse{}},
	}
	frames := &framer{
		line: n.Line, sendings: &o.Sendings, store: o.Store, quota: o.Quota,
		menu:    &Menu{roles: o.Roles},
		brand:   NewAnnex(n.Edition, branding.Annex, readBrand),
		address: NewAnnex(n.Edition, entrypoint.Annex, readAddress),
	}
	declared := services.Declare(o, n.OCR)
	h := &Host{
		Node: n, Office: o, Services: declared, Auth: auth, Lookup: lookup, Limiter: declared.Limiter,
		Sessions: sessions, Repeats: NewRepeats(), Downloads: &Downloads{looks: &o.Looks}, Menu: frames.menu,
		FrameSlot: &frames.slot, AgentSlot: &auth.agents, DetourSlot: &auth.detours,
		log: middleware.HideAddresses(o.Log), framer: frames, kept: kept,
		pages: pages, programs: http.NewServeMux(),
		posts: &posts{store: o.Store, secret: kept.Stamps.Secret, latest: NewRepeats()},
		shown: &shownPages{auth: auth},
		saves: &ownSaves{prefix: NewOnce()[:8], marks: NewRepeats()},
	}
	h.cache.current = h.stamp
	h.mountBasics()
	return h, nil
}

func (h *Host) mountBasics() {
	for _, l := range i18n.Langs() {
		base := "/" + string(l)
		h.pages.Handle(base+"/desk/", h.handle(l, ui.Desk, h.notFound))
		h.pages.Handle(base+"/", h.handle(l, ui.Portal, h.notFound))
	}
	h.pages.Handle("/", h.handle(i18n.VI, ui.Portal, h.notFound))
	h.pages.HandleFunc("GET /{$}", leadToLanguage)
	h.pages.Handle("GET /vi", http.RedirectHandler("/vi/", http.StatusSeeOther))
	h.pages.Handle("GET /en", http.RedirectHandler("/en/", http.StatusSeeOther))
	h.pages.Handle("GET /desk", http.RedirectHandler("/vi/desk", http.StatusSeeOther))
	for _, style := range []ui.Style{ui.CSS(ui.Portal), ui.CSS(ui.Desk)} {
		h.pages.HandleFunc("GET "+style.Path, serveImmutable(style, "text/css; charset=utf-8"))
	}
	h.pages.HandleFunc("GET "+emblemsPath, h.serveEmblem)
	h.pages.HandleFunc("GET /favicon.svg", serveFavicon)
	h.pages.HandleFunc("GET /favicon.ico", serveFavicon)
	for _, script := range ui.Scripts() {
		h.pages.HandleFunc("GET "+script.Path, serveImmutable(script, "text/javascript; charset=utf-8"))
	}
	h.Portal("GET /lists/{list}", suggest)
	h.Menu.mount(h)
}

// Portal mounts a page of the portal in every language. A pattern is one or more methods and the path below the
// language: "GET POST /complaints/{case}". Anybody may call the handler, unless [Auth] wraps it. A route that is
// mounted twice panics.
func (h *Host) Portal(pattern string, serve Handler) { h.route(ui.Portal, pattern, serve) }

// Desk mounts a page for staff who are signed in and have a role in this office. The library that the handler asks
// checks their further rights.
func (h *Host) Desk(pattern string, serve DeskHandler) {
	h.route(ui.Desk, pattern, h.Auth.Staff(StageNone, serve))
}

// DeskEntrance mounts a page of the desk that is open before the sign-in is complete.
func (h *Host) DeskEntrance(pattern string, serve Handler) { h.route(ui.Desk, pattern, serve) }

func (h *Host) route(side ui.Site, pattern string, serve Handler) {
	methods, path, _ := strings.Cut(pattern, " /")
	for method := range strings.FieldsSeq(methods) {
		h.routes = append(h.routes, method+" /"+path)
		for _, l := range i18n.Langs() {
			h.pages.Handle(method+" /"+string(l)+"/"+path, h.handle(l, side, serve))
		}
	}
}

// Routes lists the mounted pages, each as a method and a path below the language.
func (h *Host) Routes() []string { return h.routes }

// ProgramRoutes returns the mux for routes that programs call. They have no language, and none of the headers of
// pages.
func (h *Host) ProgramRoutes() *http.ServeMux { return h.programs }

// Handler serves all that is mounted. Staff who are signed in go before everybody else.
func (h *Host) Handler() http.Handler {
	pages := h.guard(h.pages)
	all := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isCacheable(r) && !mayBePersonal(r) && h.cache.serve(w, r) { // routing would cost more than the answer
			return
		}

		r = r.WithContext(securitylog.WithOrigin(r.Context(), h.Office.Code, r.RemoteAddr))
		if _, pattern := h.programs.Handler(r); pattern != "" {
			h.programs.ServeHTTP(w, r)
		} else {
			pages.ServeHTTP(w, r)
		}
	})
	return middleware.NewDeskPriority(all, h.IsStaff, runtime.GOMAXPROCS(0))
}

// IsStaff reports whether a request bears a session of this office's desk that has not ended. Its path does not count.
func (h *Host) IsStaff(r *http.Request) bool {
	if !mentionsCookie(r, deskCookiePrefix) {
		return false
	}

	s, ok := h.Auth.Session(&Request{R: r, Site: ui.Desk, Here: h.Office.Code})
	return ok && !h.Auth.hasEnded(s)
}

// handle adapts a [Handler] to net/http. It shows an error page if the handler fails.
func (h *Host) handle(l i18n.Lang, side ui.Site, serve Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := h.newRequest(w, r, l, side)
		ctx := env.ForPage(r.Context(), patienceOf(r, side))
		c.R = r.WithContext(workpool.WithSender(ctx, func() workpool.Sender { return SenderOf(c) }))
		c.stays = c.hasStayCookie()
		defer c.Parts.close()
		defer c.post.end()
		w.Header().Set("Cache-Control", "no-store")
		if c.Clock = h.Office.Clock; r.Method == http.MethodPost {
			c.undated = c.Clock.Ready() != nil // it may wait for the first comparison, so it comes before any reading
		}

		serve := serve
		if held, ok := ctx.Value(resentKey{}).(*resent); ok {
			c.resent, c.again = held, held.typed
		} else if r.Method == http.MethodGet && r.URL.Query().Has(shownParam) {
			serve = h.shown.serve
		}
		if side == ui.Desk {
			serve = h.Auth.fromDeskNetwork(serve)
		}
		if err := serve(c); err != nil {
			c.fail(c.repeatOr(err))
		}
	})
}

// patienceOf is how long a request waits for a glance at what is elsewhere. An act goes by no old answer.
func patienceOf(r *http.Request, side ui.Site) time.Duration {
	switch {
	case r.Method == http.MethodPost:
		return 0
	case side == ui.Desk:
		return env.DeskGlance
	}
	return env.PortalGlance
}

func (h *Host) newRequest(w http.ResponseWriter, r *http.Request, l i18n.Lang, side ui.Site) *Request {
	now := h.Office.Now()
	return &Request{
		Here: h.Office.Code, Now: h.Office.Now, Log: h.log, framer: h.framer, Unsent: h.kept, Lookup: h.Lookup,
		Pool: &h.Office.Blobs.Heavy, Lists: h.Office.Routes.SharedLists, W: w, R: r, Lang: l, Site: side,
		Routes: h.Office.Routes, posts: h.posts, saves: h.saves, shown: h.shown, blobs: h.Office.Blobs,
		begunMinute: now.Unix() / 60, begunOn: directory.DateOf(now),
	}
}

// leadToLanguage redirects to the home page in the browser's language. From then on the address names the language.
func leadToLanguage(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Vary", "Accept-Language")
	http.Redirect(w, r, "/"+string(i18n.Preferred(r.Header.Get("Accept-Language")))+"/", http.StatusSeeOther)
}

func langOf(r *http.Request) i18n.Lang {
	first, _, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	if l, ok := i18n.ParseLang(first); ok {
		return l
	}
	return i18n.VI
}
