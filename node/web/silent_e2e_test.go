//go:build e2e

package web

import (
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	dirserver "motcua/directory/server"
	"motcua/node/store/env"
	"motcua/node/web/site"
)

// Once the node has noticed that its line is silent, which takes some seconds, no route waits at all. Until then only
// the routes of these two lists may.

// glancing routes show what is elsewhere beside what is here. They wait for one glance.
var glancing = exceptions{
	"the citizen's dossiers at other offices":  {"GET /{$}", "GET /dossiers"},
	"the mandates under which one may file":    {"GET /procedures/{code}/start", "GET /drafts/{id}/for"},
	"a dossier of another office, or its bill": {"GET /dossiers/{code}", "GET /dossiers/{code}/pay"},
	"earlier papers for a draft": {
		"GET /drafts/{id}", "GET /drafts/{id}/form", "GET /drafts/{id}/papers", "POST /drafts/{id}/papers*",
		"GET /drafts/{id}/questions/{page}",
	},
	"what the office that holds it has raised": {"GET /desk/dossiers/{chain}"},
	"other offices are told of a sign-out":     {"POST /sign-out"},
}

// asking routes have nothing to show or to do without the answer.
var asking = exceptions{
	"the directory checks a password that this node cannot vouch for": {
		"POST /sign-in", "POST /desk/sign-in", "POST /desk/unlock",
	},
	"accounts are made and changed at the directory": {
		"POST /register", "POST /forgot", "POST /stop", "POST /reset", "POST /desk/reset", "POST /account/*",
		"POST /desk/account/*", "POST /desk/staff/*", "POST /desk/colleagues*", "POST /desk/identity",
	},
	"an account's history is at the directory": {"GET /account/history", "GET /desk/account/history"},
	"a mandate is judged by the directory's list, not by an old one": {
		"GET /mandates", "POST /mandates/take", "GET /mandates/{mandate}/end", "POST /mandates/{mandate}/end",
		"GET /for/{giver}", "POST /for/{giver}/{draft}", "POST /drafts/{id}/for",
		"POST /drafts/{id}/papers/remove", // the sweep meets a draft under a mandate here
	},
	"the page is a search of all offices for a person's papers or data": {
		"GET /papers", "GET /results", "GET /drafts/{id}/reuse", "POST /drafts/{id}/reuse", "GET /account/data",
		"GET /account/close",
	},
	"only an office's own node knows its appointments":         {"GET /appointments*", "POST /appointments*"},
	"only a dossier's office can judge who opens it":           {"POST /open", "POST /track"},
	"the figures of other offices are asked of them":           {"GET /desk/figures/offices", "GET /desk/lead/below"},
	"the evidence of a file has the directory for its witness": {"GET /dossiers/{code}/files/{blob}/check"},
}

// exceptions are routes by the reason for which they may wait. A star at the end stands for any rest.
type exceptions map[string][]string

func (e exceptions) routes() []string { return slices.Concat(slices.Collect(maps.Values(e))...) }

func (e exceptions) has(route string) bool {
	return slices.ContainsFunc(e.routes(), func(listed string) bool { return isListedAs(listed, route) })
}

func isListedAs(listed, route string) bool {
	prefix, star := strings.CutSuffix(listed, "*")
	return listed == route || star && strings.HasPrefix(route, prefix)
}

// sweep sends requests to all routes of a node, and notes how long each has taken in virtual time.
type sweep struct {
	w      *silentWorld
	routes *http.ServeMux
	// before brings the line into the state of the sweep. It is called again after each request that has waited.
	before  func()
	waited  map[string]time.Duration
	reached map[string]bool
	values  map[string]string // by the path up to a wildcard: what a link had in its place
}

func newSweep(w *silentWorld, before func()) *sweep {
	s := &sweep{
		w: w, routes: http.NewServeMux(), before: before,
		waited: map[string]time.Duration{}, reached: map[string]bool{}, values: map[string]string{},
	}
	for _, route := range w.here.host.Routes() {
		s.routes.Handle(route, http.NotFoundHandler())
	}
	before()
	return s
}

// routeOf is the route of an address, "" for none.
func (s *sweep) routeOf(method, address string) string {
	u, err := url.Parse(address)
	if err != nil || !strings.HasPrefix(u.Path, "/vi/") {
		return ""
	}
	_, route := s.routes.Handler(&http.Request{Method: method, URL: &url.URL{Path: u.Path[len("/vi"):]}})
	if !strings.HasPrefix(route, method+" ") {
		return ""
	}
	parts := strings.Split(u.Path[len("/vi"):], "/")
	for i, part := range strings.Split(strings.TrimPrefix(route, method+" "), "/") {
		if strings.HasPrefix(part, "{") && part != "{$}" && s.values[parts[i-1]+part] == "" {
			s.values[parts[i-1]+part] = parts[i]
		}
	}
	return route
}

var wildcard = regexp.MustCompile(`([^/]*)/(\{[^}]*\})`)

// addressOf makes an address for a route to which no page has led.
func (s *sweep) addressOf(path string) string {
	chain := s.values["dossiers{chain}"]
	return "/vi" + wildcard.ReplaceAllStringFunc(strings.TrimSuffix(path, "{$}"), func(m string) string {
		parent, name, _ := strings.Cut(m, "/")
		for _, v := range []string{s.values[parent+name], map[string]string{"{chain}": chain}[name]} {
			if v != "" {
				return parent + "/" + v
			}
		}
		return parent + "/1"
	})
}

// timed sends one request, and follows no redirection.
func (s *sweep) timed(b *browser, route string, send func()) {
	b.client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	begun := time.Now()
	send()
	took := time.Since(begun)
	b.client.CheckRedirect = nil
	refused := b.status == http.StatusNotFound || b.status == http.StatusForbidden ||
		strings.Contains(b.header.Get("Location"), "/sign-in?")
	s.reached[route] = s.reached[route] || !refused
	if took > 0 {
		s.waited[route] = max(s.waited[route], took)
		s.before()
	}
}

// crawl follows the links of some pages, to a few addresses of each route. It returns the forms that it has met.
func (s *sweep) crawl(b *browser, next ...string) (forms []formSeen) {
	seen, times := map[string]bool{}, map[string]int{}
	for ; len(next) > 0; next = next[1:] {
		address, _, _ := strings.Cut(next[0], "#")
		path, _, _ := strings.Cut(address, "?")
		route, most := s.routeOf("GET", address), 2
		if strings.HasSuffix(route, "{act}") {
			most = 12
		}
		if route == "" || seen[path] || times[route] >= most {
			continue
		}
		seen[path] = true
		times[route]++
		s.timed(b, route, func() { b.get(address) })
		next = append(append(next, b.links...), b.header.Get("Location"))
		for _, f := range b.forms {
			if f.post && !seen["POST "+f.action] {
				seen["POST "+f.action], forms = true, append(forms, f)
			}
		}
	}
	return forms
}

// typed is what a person enters in the fields that a form leaves empty.
var typed = map[string]string{
	"login": "hai", "password": password, "identity": haiNumber, "name": "Nguyễn Văn Hải", "phone": haiPhone,
	"code": string(district) + "-261125-0001", "digits": "3456", "office": string(commune), "note": "Đủ giấy tờ",
	"reason": "Thiếu chữ ký", "words": "Quầy mở cửa muộn", "kind": "feedback", "q": funeral,
	"old": password, "new": password, "again": password,
}

func (s *sweep) post(b *browser, f formSeen) {
	for name := range f.values {
		if f.values.Get(name) == "" {
			f.values.Set(name, typed[name])
		}
	}
	if route := s.routeOf("POST", f.action); route != "" {
		s.timed(b, route, func() { b.send(f, "to khai.pdf", pdf) })
	}
}

// turns put those forms last after which others would find nothing to work on, or nobody signed in.
var turns = []*regexp.Regexp{
	regexp.MustCompile(`/(drop|withdraw|refuse|stop|remove)$`),
	regexp.MustCompile(`/(password|close|disable|ungrant)$`),
	regexp.MustCompile(`/(sign-out|sign-ins|kiosk)$`),
}

func turnOf(address string) int {
	return 1 + slices.IndexFunc(turns, func(r *regexp.Regexp) bool { return r.MatchString(address) })
}

// visit has each person open all pages that they find, and send all forms. Then each route gets a request of each,
// unless it was reached already.
func (s *sweep) visit(people map[*browser][]string) {
	forms := map[*browser][]formSeen{}
	byName := func(a, b *browser) int { return strings.Compare(people[a][0], people[b][0]) }
	order := slices.SortedFunc(maps.Keys(people), byName)
	for _, b := range order {
		forms[b] = s.crawl(b, people[b][1:]...)
	}
	for turn := range len(turns) + 1 {
		for _, b := range order {
			for _, f := range forms[b] {
				if turnOf(f.action) == turn {
					s.post(b, f)
				}
			}
		}
		for _, route := range s.w.here.host.Routes() {
			if turnOf(route) == turn {
				s.force(route, order)
			}
		}
	}
}

func (s *sweep) force(route string, people []*browser) {
	method, path, _ := strings.Cut(route, " ")
	for _, b := range people {
		if s.reached[route] {
			return
		}
		if method == "GET" {
			s.timed(b, route, func() { b.get(s.addressOf(path)) })
			continue
		}
		f := formSeen{action: s.addressOf(path), values: url.Values{"once": {site.NewOnce()}}}
		for name, v := range typed {
			f.values.Set(name, v)
		}
		s.timed(b, route, func() { b.send(f, "", nil) })
	}
}

// people makes a morning's work, and returns who is signed in: each with a name and the pages where they begin.
func (w *silentWorld) people() map[*browser][]string {
	t, n := w.t, w.here
	hai, desk := n.registers(t), n.staff(t, "all")
	pages := []string{"/vi/desk", "/vi/desk/menu", "/vi/desk/settings"}
	pages = append(pages, "/vi/desk/submissions/"+file(t, hai, ""))
	pages = append(pages, desk.get("/vi/desk/submissions/"+file(t, hai, "")).fill("/accept").sees().path)
	forwarded := desk.get("/vi/desk/submissions/" + file(t, hai, "")).fill("/accept").sees().path
	desk.get(forwarded+"/step").fill("/step", "note", "").sees().get(forwarded + "/forward").fill("/forward").sees()
	all := map[*browser][]string{
		hai:          {"citizen", toCheck(t, hai), "/vi/dossiers", "/vi/", "/vi/account", "/vi/sitemap"},
		n.browser(t): {"visitor", "/vi/", "/vi/sitemap", "/vi/desk/sign-in"},
	}
	for _, role := range append(site.AllRoles(), "all") {
		all[n.staff(t, role)] = slices.Concat([]string{"staff " + string(role), forwarded}, pages)
	}
	time.Sleep(5 * time.Second)
	return all
}

// mustReach are routes without which a sweep would prove little.
var mustReach = []string{
	"GET /desk", "GET /desk/list", "POST /desk/counter", "GET /desk/dossiers/{chain}",
	"POST /desk/dossiers/{chain}/{act}", "POST /desk/submissions/{code}/accept", "GET /desk/slips/{code}",
	"GET /dossiers", "GET /dossiers/{code}", "POST /procedures/{code}/start", "GET /drafts/{id}/form",
	"POST /drafts/{id}/form", "POST /drafts/{id}/submit",
}

func (s *sweep) checkReach() {
	t, routes := s.w.t, s.w.here.host.Routes()
	missed := slices.DeleteFunc(slices.Clone(routes), func(route string) bool { return s.reached[route] })
	t.Logf("%d of %d routes did their work; the others refused: %q", len(routes)-len(missed), len(routes), missed)
	if len(missed) > len(routes)*2/5 {
		t.Errorf("%d of %d routes have refused", len(missed), len(routes))
	}
	for _, route := range mustReach {
		if !s.reached[route] {
			t.Errorf("%s has refused", route)
		}
	}
}

func TestNoRouteWaitsForASilentLine(t *testing.T) {
	inSilentWorld(t, func(w *silentWorld) {
		people := w.people()
		w.net.Cut(w.here.addr)
		time.Sleep(30 * time.Second)
		s := newSweep(w, func() {})
		s.visit(people)
		s.checkReach()
		for route, took := range s.waited {
			w.t.Errorf("%s has waited %v for a line that is known to be silent", route, took)
		}
	})
}

func TestFewRoutesWaitForALineThatHasJustFallenSilent(t *testing.T) {
	inSilentWorld(t, func(w *silentWorld) {
		people := w.people()
		s := newSweep(w, func() {
			w.net.Heal(w.here.addr)
			time.Sleep(env.Silence + 5*time.Second)
			synctest.Wait()
			w.net.Cut(w.here.addr)
		})
		s.visit(people)
		s.checkReach()
		for _, route := range slices.Sorted(maps.Keys(s.waited)) {
			took := s.waited[route]
			glanced := glancing.has(route) && took <= env.PortalGlance
			if !glanced && !asking.has(route) {
				w.t.Errorf("%s has waited %v", route, took)
			}
		}
		for _, listed := range append(glancing.routes(), asking.routes()...) {
			if !slices.ContainsFunc(w.here.host.Routes(), func(route string) bool { return isListedAs(listed, route) }) {
				w.t.Errorf("%s is listed, and is no route", listed)
			}
		}
	})
}

// A session ends with its next page at another office, though no page asks the directory.
func TestNewsOfAnAccountArePushed(t *testing.T) {
	inSilentWorld(t, func(w *silentWorld) {
		home := w.here.registers(w.t)
		away, begun := w.away.citizen(w.t), time.Now()
		if away.in("/vi/account", true); time.Since(begun) > 0 {
			w.t.Errorf("a page has asked about its account for %v", time.Since(begun))
		}
		home.get("/vi/account/password").fill("/password", "old", password, "new", password+"2", "again", password+"2")
		away.in("/vi/account", false)

		desk, admin := w.here.staff(w.t, directory.DeskOfficer), w.here.staff(w.t, directory.Admin)
		w.net.Cut(w.here.addr)
		w.order(w.directory, "/account/close", dirserver.CloseRequest{Who: "desk", Reason: "nghỉ việc"})
		time.Sleep(20 * time.Second)
		desk.in("/vi/desk", true)
		w.net.Heal(w.here.addr)
		time.Sleep(20 * time.Second)
		desk.in("/vi/desk", false)
		admin.in("/vi/desk", true)
	})
}

// On a slow line the list shows at once what is known, and as of when.
func TestASlowLineIsAskedBehindThePage(t *testing.T) {
	inSilentWorld(t, func(w *silentWorld) {
		code := file(w.t, w.here.registers(w.t), "")
		away := w.away.citizen(w.t)
		w.weather(300 * time.Millisecond)
		time.Sleep(20 * time.Second)
		for _, want := range []string{"tính đến", code} {
			begun := time.Now()
			if away.get("/vi/dossiers").sees(want); time.Since(begun) > 0 {
				w.t.Errorf("the list has waited %v", time.Since(begun))
			}
			time.Sleep(5 * time.Second)
		}
	})
}

// The disk is put back before the node has reported anything, so only the lease tells of the code.
func TestALeaseCoversCodesThatWereNotReported(t *testing.T) {
	inSilentWorld(t, func(w *silentWorld) {
		n, hai := w.here, w.here.registers(w.t)
		desk := n.staff(w.t, directory.DeskOfficer)
		accepts := func(want string) {
			w.t.Helper()
			desk.get("/vi/desk/submissions/" + file(w.t, hai, "")).fill("/accept").sees("-261125-" + want)
		}
		restart := func(whileDown func()) {
			n.stop()
			whileDown()
			w.start(n)
			time.Sleep(20 * time.Second)
		}
		accepts("0001")
		time.Sleep(5 * time.Second)
		var stopped map[string][]byte
		restart(func() { stopped = filesOf(w.t, n.dir+"/store") })
		w.net.Cut(n.addr)
		accepts("0002") // a stop in good order costs no number

		restart(func() { putBack(w.t, n.dir+"/store", stopped); w.net.Heal(n.addr) })
		accepts("0012") // only the directory's lease tells of 0002

		time.Sleep(5 * time.Second)
		synctest.Wait()
		running := filesOf(w.t, n.dir+"/store")
		w.net.Cut(n.addr)
		accepts("0013")
		restart(func() { putBack(w.t, n.dir+"/store", running) })
		accepts("0022") // with the line dead, only the store's lease tells of 0013
	})
}
