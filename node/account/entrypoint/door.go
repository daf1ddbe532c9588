package entrypoint

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/node/base/atom"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

const (
	listLife    = time.Minute // of the list of offices
	askedAtOnce = 16          // offices, when the first does not answer
)

// Door serves the province's address. It is safe for concurrent use.
type Door struct {
	mux   *http.ServeMux
	from  []string
	pulse pulse
	log   *slog.Logger

	portals atom.Pointer[[]Portal]
	listing sync.Mutex
	next    time.Time // when the list is fetched again
}

// NewDoor makes a door. It learns the offices from the portals that are named, and leads to those first.
func NewDoor(from []string, now func() time.Time, log *slog.Logger) (*Door, error) {
	d := &Door{mux: http.NewServeMux(), pulse: pulse{now: now}, log: log}
	for _, address := range from {
		origin, err := Origin(address)
		if err != nil {
			return nil, err
		}
		d.from = append(d.from, origin)
	}
	atom.Store(&d.portals, new([]Portal))
	d.mux.HandleFunc("GET /", d.lead)
	d.mux.HandleFunc("GET /front/ask", d.forOffice(d.ask))
	d.mux.HandleFunc("GET /front/keep", d.forOffice(d.keep))
	d.mux.Handle("GET /front/health", answering(func(r *http.Request) Health {
		return Health{Open: len(d.offices(r.Context())) > 0}
	}))
	return d, nil
}

// Serve serves browsers until the listener is closed.
func (d *Door) Serve(l net.Listener) error {
	s := &http.Server{Handler: d, ReadTimeout: time.Minute, WriteTimeout: time.Minute, MaxHeaderBytes: 16 << 10}
	defer s.Close()
	if err := s.Serve(l); !errors.Is(err, net.ErrClosed) {
		return fmt.Errorf("serve the province's address: %w", err)
	}
	return nil
}

func (d *Door) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	d.mux.ServeHTTP(w, r)
}

// offices returns the list as it was last fetched. Only the visitor who finds it old waits for the next.
func (d *Door) offices(ctx context.Context) []Portal {
	if known := *atom.Load(&d.portals); len(known) == 0 {
		d.listing.Lock()
	} else if !d.listing.TryLock() {
		return known
	}
	defer d.listing.Unlock()
	if !d.pulse.now().Before(d.next) {
		wait := d.fetch(context.WithoutCancel(ctx))
		d.next = d.pulse.now().Add(wait)
	}
	return *atom.Load(&d.portals)
}

func (d *Door) fetch(ctx context.Context) (wait time.Duration) {
	for _, from := range d.from {
		all, err := call[[]Portal](ctx, from+"/front/offices", nil)
		if err != nil || len(all) == 0 {
			d.log.Warn("a portal has named no office with an HTTPS address", "portal", from, "err", err)
			continue
		}
		for _, address := range slices.Backward(d.from) {
			all = putFirst(all, func(p Portal) bool { return p.Address == address })
		}
		atom.Store(&d.portals, &all)
		return listLife
	}
	return downFor
}

func putFirst(all []Portal, is func(Portal) bool) []Portal {
	if i := slices.IndexFunc(all, is); i > 0 {
		return slices.Concat(all[i:i+1], all[:i], all[i+1:])
	}
	return all
}

// each asks some offices at the same time.
func each[T any](all []Portal, ask func(Portal) T) []T {
	out := make([]T, len(all))
	var group sync.WaitGroup
	for i, p := range all {
		group.Go(func() { out[i] = ask(p) })
	}
	group.Wait()
	return out
}

// living returns the first office that answers at this moment. One that is cut off from the directory is the last
// choice: only people whom it knows can sign in there.
func (d *Door) living(ctx context.Context, all []Portal) (found Portal) {
	for n := 1; len(all) > 0; all, n = all[n:], min(askedAtOnce, len(all)-n) {
		for i, h := range each(all[:n], func(p Portal) Health { return d.pulse.of(ctx, p.Address) }) {
			if open := h.Open && h.Office == all[i].Office; open && h.Joined {
				return all[i]
			} else if open {
				found = cmp.Or(found, all[i])
			}
		}
	}
	return found
}

// preferred orders the offices for a page. The office of the last sign-in comes first, and for an applicant's own
// pages the centre follows it. A dossier's code puts its office and the centre before both.
func preferred(all []Portal, v visitor, page *url.URL) []Portal {
	isCentre := func(p Portal) bool { return p.Centre }
	isLast := func(p Portal) bool { return slices.Index(v.offices, string(p.Office)) == 0 }
	segments := strings.Split(page.Path+"///", "/") // "", language, page, code
	if !slices.Contains([]string{"dossiers", "results", "track"}, segments[2]) {
		return putFirst(all, isLast)
	}

	code, err := dossier.ParseCode(cmp.Or(segments[3], page.Query().Get("code")))
	if err != nil {
		return putFirst(putFirst(all, isCentre), isLast)
	}
	all = putFirst(putFirst(all, isLast), isCentre)
	return putFirst(all, func(p Portal) bool { return p.Office == code.Office })
}

// keeperOf returns the portal that has an office's books, nil if none is listed.
func keeperOf(all []Portal, office string) []Portal {
	for _, p := range all {
		if string(p.Office) == office || slices.Contains(strings.Fields(p.Keeps), office) {
			return []Portal{p}
		}
	}
	return nil
}

// lead sends a browser to the same page at the first of the preferred offices that answers.
func (d *Door) lead(w http.ResponseWriter, r *http.Request) {
	v := visitorOf(r)
	all, failure := preferred(d.offices(r.Context()), v, r.URL), "front.none"
	if office := r.URL.Query().Get(AtOffice); office != "" {
		all, failure = keeperOf(all, office), "front.off"
	}

	to := d.living(r.Context(), all)
	if to.Address == "" {
		w.Header().Set("Retry-After", "60")
		say(w, http.StatusServiceUnavailable, failure)
		return
	}
	path := r.URL.RequestURI()
	if r.URL.Path == "/" {
		path = "/" + string(i18n.Preferred(r.Header.Get("Accept-Language"))) + "/"
	}
	first, _, _ := strings.Cut(path[1:], "/")
	if _, isPage := i18n.ParseLang(first); isPage && v.token != "" && !v.hasBeenAt(to) {
		path = "/" + first + EnterPath + "?next=" + url.QueryEscape(path)
	}
	http.Redirect(w, r, to.Address+path, http.StatusSeeOther)
}

// say shows the only kind of page that a door has.
func say(w http.ResponseWriter, status int, key string) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	fmt.Fprintf(w, `<!doctype html><html lang="vi">`+
		`<meta name="viewport" content="width=device-width, initial-scale=1">`+
		`<title>%[1]s</title><main><h1>%[1]s</h1><p>%s</p><p lang="en">%s</p></main></html>`,
		i18n.VI.T("brand"), i18n.VI.T(key), i18n.EN.T(key))
}

// forOffice serves a step of a trip for an office of the list. The step returns a path at that office.
func (d *Door) forOffice(step func(*http.Request, *visitor, Portal) string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		all, v := d.offices(r.Context()), visitorOf(r)
		i := slices.IndexFunc(all, func(p Portal) bool { return string(p.Office) == r.FormValue("office") })
		if i < 0 {
			say(w, http.StatusNotFound, "front.unknown")
			return
		}
		path := step(r, &v, all[i])
		http.SetCookie(w, v.cookie(strings.HasPrefix(all[i].Address, "https:")))
		http.Redirect(w, r, all[i].Address+"/"+strings.TrimPrefix(path, "/"), http.StatusSeeOther)
	}
}
