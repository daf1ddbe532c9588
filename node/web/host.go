package web

import (
	"log/slog"
	"net/http"
	"slices"
	"strings"

	"motcua/crypto/job"
	"motcua/directory"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/session"
	"motcua/node/text"
	"motcua/node/visitor"
)

// host is what features mount on. It has what they share, and takes their routes and menu entries. Mounting
// is not safe for concurrent use, and ends before the first request.
type host struct {
	Node
	office *office.Office

	gate     *gate
	lookup   *lookup
	limiter  *session.Limiter
	sessions *people.Sessions
	repeats  *repeats
	made     *madeFiles
	menu     *deskMenu

	// frameSlot adds to what surrounds every page.
	frameSlot *slot[*page.Frame]
	// agentSlot may replace a citizen by the person in whose name they open a draft or dossier.
	agentSlot *slot[*premises.Citizen]

	jobs     []job.Job
	log      *slog.Logger
	framer   *framer
	kept     *keeper
	failures *failPages
	pages    *http.ServeMux
	programs *http.ServeMux
}

// newHost makes a host that has no feature yet. It serves styles and scripts, and "not found" in both languages.
func newHost(o *office.Office, n Node) (*host, error) {
	pages := http.NewServeMux()
	kept, err := newKeeper(o, pages)
	if err != nil {
		return nil, err
	}
	names := &lookup{edition: n.Edition, offices: n.Offices, procedures: n.Procedures}
	sessions := people.NewSessions(&o.Accounts)
	g := &gate{
		accounts: &o.Accounts, guests: &o.Filing.Guests, line: n.Line, rights: &o.Rights, roles: o.Roles,
		sessions: sessions, signIns: &o.SignIns, signer: n.Signer, quota: o.Quota,
	}
	f := &framer{edition: n.Edition, line: n.Line, lookup: names, sendings: &o.Sendings, store: o.Store, quota: o.Quota}
	h := &host{
		Node: n, office: o, gate: g, lookup: names, limiter: session.NewLimiter(o.Now), sessions: sessions,
		repeats: newRepeats(), made: new(madeFiles), menu: new(deskMenu), frameSlot: &f.slot, agentSlot: &g.agents,
		log: visitor.Hide(o.Log), framer: f, kept: kept, failures: &failPages{gate: g, lookup: names},
		pages: pages, programs: http.NewServeMux(),
	}
	h.mountBasics()
	return h, nil
}

func (h *host) mountBasics() {
	for _, l := range text.Langs() {
		base := "/" + string(l)
		h.pages.Handle(base+"/desk/", h.handle(l, page.Desk, h.failures.notFound))
		h.pages.Handle(base+"/", h.handle(l, page.Portal, h.failures.notFound))
	}
	h.pages.Handle("/", h.handle(text.VI, page.Portal, h.failures.notFound))
	h.pages.Handle("GET /{$}", http.RedirectHandler("/vi/", http.StatusSeeOther))
	h.pages.Handle("GET /vi", http.RedirectHandler("/vi/", http.StatusSeeOther))
	h.pages.Handle("GET /en", http.RedirectHandler("/en/", http.StatusSeeOther))
	h.pages.Handle("GET /desk", http.RedirectHandler("/vi/desk", http.StatusSeeOther))
	for _, style := range []page.Style{page.CSS(page.Portal), page.CSS(page.Desk)} {
		h.pages.HandleFunc("GET "+style.Path, serveKept(style, "text/css; charset=utf-8"))
	}
	h.pages.HandleFunc("GET /favicon.svg", serveMark)
	h.pages.HandleFunc("GET /favicon.ico", serveMark)
	for _, script := range page.Scripts() {
		h.pages.HandleFunc("GET "+script.Path, serveKept(script, "text/javascript; charset=utf-8"))
	}
	h.portal("GET /lists/{list}", suggest)
}

// portal mounts a page of the portal in every language. A pattern is one or more methods and the path below the
// language: "GET POST /complaints/{case}". Anybody may call the handler, unless the gate stands before it. A route that
// is mounted twice panics.
func (h *host) portal(pattern string, serve handler) { h.route(page.Portal, pattern, serve) }

// desk mounts a page for staff who are signed in and have a role in this office. The library that the handler asks
// checks their further rights.
func (h *host) desk(pattern string, serve func(*call, directory.Account) error) {
	h.route(page.Desk, pattern, h.gate.officer(serve))
}

// deskEntrance mounts a page of the desk that is open before the sign-in is complete.
func (h *host) deskEntrance(pattern string, serve handler) { h.route(page.Desk, pattern, serve) }

func (h *host) route(door page.Site, pattern string, serve handler) {
	methods, path, _ := strings.Cut(pattern, " /")
	for method := range strings.FieldsSeq(methods) {
		for _, l := range text.Langs() {
			h.pages.Handle(method+" /"+string(l)+"/"+path, h.handle(l, door, serve))
		}
	}
}

// job mounts background work. The node runs it, and shows it in its status. A name that is mounted twice panics.
func (h *host) job(jobs ...job.Job) {
	for _, j := range jobs {
		if slices.ContainsFunc(h.jobs, func(other job.Job) bool { return other.Name == j.Name }) {
			panic("site: two features mount the job " + j.Name)
		}
		h.jobs = append(h.jobs, j)
	}
}

// mountedJobs are the jobs of all features.
func (h *host) mountedJobs() []job.Job { return h.jobs }

// programRoutes takes routes that programs call. They have no language, and none of the headers of pages.
func (h *host) programRoutes() *http.ServeMux { return h.programs }

// handler serves all that is mounted.
func (h *host) handler() http.Handler {
	pages := h.guard(h.pages)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := h.programs.Handler(r); pattern != "" {
			h.programs.ServeHTTP(w, r)
		} else {
			pages.ServeHTTP(w, r)
		}
	})
}
