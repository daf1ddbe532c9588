// Package dashboard is the control panel of the tour: the one page that `motcua demo --tour` prints.
//
// It draws the province, cuts lines and kills machines, moves the clock, shows the letters that were sent, and lets a
// visitor in as somebody of the cast. It belongs to the demo. No node knows of it, or has a way in for it: the
// dashboard signs in at a node's own pages, with the password and the second factor.
//
// Until the tour is ready, it shows the progress of the start.
//
// Whoever reaches it is master of the tour. So it listens on the loopback address, answers only under its own host
// names, and refuses forms of other sites.
package dashboard

import (
	"embed"
	"fmt"
	"html/template"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/tour"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
)

var (
	//go:embed assets
	assets embed.FS
	//go:embed *.html
	templates embed.FS
	//go:embed words.txt
	wordsFile string
)

// portOffset is how far the dashboard's port is above the first of the tour.
const portOffset = 7

// Dashboard serves the page of one tour.
type Dashboard struct {
	// URL is the address to open. Scripts take it in the tour's output as the sign that the tour is ready, so print
	// EarlyURL before that. It leads to the same page.
	URL, EarlyURL string

	tour     *tour.Tour
	port     string
	server   *http.Server
	words    i18n.Words
	pages    *template.Template
	arrivals *session.Shelf[arrival]
	signIns  *signIns

	lastVisit atomic.Int64 // to the page of a start that had not failed, Unix milliseconds

	switching sync.Mutex // one machine or line at a time
}

// Start serves the dashboard until Close: seven ports above the tour's first, or on any port if that is taken.
// It shows the progress of the tour's start until the tour is ready.
func Start(t *tour.Tour) (*Dashboard, error) {
	d := &Dashboard{tour: t, arrivals: session.NewShelf[arrival](time.Now, time.Minute), signIns: newSignIns(t)}
	if err := d.parse(); err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(t.Port()+portOffset))
	if err != nil {
		l, err = net.Listen("tcp", "127.0.0.1:0")
	}
	if err != nil {
		return nil, fmt.Errorf("open the tour's page: %w", err)
	}
	d.port = strconv.Itoa(l.Addr().(*net.TCPAddr).Port)
	d.URL, d.EarlyURL = "http://localhost:"+d.port, "http://127.0.0.1:"+d.port
	d.server = &http.Server{Handler: d.handler(), ReadTimeout: time.Minute, MaxHeaderBytes: 64 << 10}
	go d.server.Serve(l) // until Close
	return d, nil
}

// Close ends the dashboard. The tour goes on.
func (d *Dashboard) Close() {
	d.server.Close()
	d.signIns.client.CloseIdleConnections()
}

func (d *Dashboard) parse() (err error) {
	if d.words, err = i18n.ParseWords(wordsFile); err != nil {
		return fmt.Errorf("words of the tour's page: %w", err)
	}
	d.pages, err = template.ParseFS(templates, "*.html")
	return err
}

func (d *Dashboard) handler() http.Handler {
	starting, ready := d.startingHandler(), sync.OnceValue(d.readyHandler)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if d.tour.Progress().Step == tour.Ready {
			ready().ServeHTTP(w, r)
		} else {
			starting.ServeHTTP(w, r)
		}
	})
}

func (d *Dashboard) readyHandler() http.Handler {
	own := http.NewServeMux()
	own.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "/"+string(preferred(r.Header.Get("Accept-Language")))+"/", http.StatusSeeOther)
	})
	own.Handle("GET /assets/", http.FileServerFS(assets))
	for pattern, serve := range map[string]func(request) error{
		"GET /%s/{$}": d.home, "GET /%s/map": d.mapAlone, "GET /%s/reform.csv": d.reformPlan,
		"POST /%s/enter": d.enter, "POST /%s/switch": d.flip, "POST /%s/clock": d.moveClock,
	} {
		for _, lang := range i18n.Langs() {
			own.Handle(fmt.Sprintf(pattern, lang), d.inLanguage(lang, serve))
		}
	}
	own.HandleFunc("GET /arrive", d.arrive)
	atOffice := http.NewServeMux()
	atOffice.HandleFunc("GET /arrive", d.arrive)
	hosts := map[string]http.Handler{}
	for _, o := range d.tour.Plan.Offices {
		hosts[d.hostAt(o)] = atOffice
	}
	hosts["localhost:"+d.port] = own
	hosts["127.0.0.1:"+d.port] = own
	return guard(hosts, d.URL)
}

// hostAt is the dashboard's port under the host name of an office. That is "localhost", or a name below it in a tour
// that release 0.3 has founded.
func (d *Dashboard) hostAt(o demo.OfficePlan) string {
	name, _, _ := strings.Cut(o.Host, ":")
	return name + ":" + d.port
}

// policy lets a form's answer lead to the offices.
const policy = "default-src 'none'; style-src 'self'; img-src 'self'; script-src 'self'; connect-src 'self'; " +
	"frame-src 'self'; frame-ancestors 'self'; base-uri 'none'; " +
	"form-action 'self' http://localhost:* http://*.localhost:*"

// guard serves each host name by its handler. Another name may be a stranger's that points to this machine.
func guard(hosts map[string]http.Handler, address string) http.Handler {
	byHost := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", policy)
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Referrer-Policy", "same-origin")
		w.Header().Set("Cache-Control", "no-store")
		if h, ok := hosts[strings.ToLower(r.Host)]; ok {
			h.ServeHTTP(w, r)
			return
		}
		http.Error(w, "Hãy mở / Open "+address, http.StatusMisdirectedRequest)
	})
	return http.MaxBytesHandler(http.NewCrossOriginProtection().Handler(byHost), 4<<10)
}

// preferred is Vietnamese for a browser that accepts it at all, or says nothing.
func preferred(accepted string) i18n.Lang {
	for tag := range strings.SplitSeq(strings.ToLower(accepted), ",") {
		if tag = strings.TrimSpace(tag); tag == "" || strings.HasPrefix(tag, "vi") {
			return i18n.VI
		}
	}
	return i18n.EN
}

// request is one of a visitor, in a language.
type request struct {
	*http.Request
	w    http.ResponseWriter
	lang i18n.Lang
}

func (r request) redirect(to string) error {
	http.Redirect(r.w, r.Request, to, http.StatusSeeOther)
	return nil
}

// goHome ends a form. The browser keeps the fragment of the form's action, and so its place on the page.
func (r request) goHome() error { return r.redirect("/" + string(r.lang) + "/") }

// refusal is an error that has words: its key in words.txt, and their arguments.
type refusal struct {
	key  string
	args []any
}

func refuse(key string, args ...any) error { return &refusal{key, args} }

func (r *refusal) Error() string { return r.key }

// inLanguage shows the error of a handler above the page.
func (d *Dashboard) inLanguage(lang i18n.Lang, serve func(request) error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, hr *http.Request) {
		r := request{hr, w, lang}
		err := serve(r)
		if err == nil {
			return
		}
		why, ok := err.(*refusal)
		if !ok {
			why = &refusal{"refused.other", []any{err}}
		}
		p := d.wholePage(r)
		p.Problem = p.T(why.key, why.args...)
		if err := d.render(r, "page.html", http.StatusUnprocessableEntity, p); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
}
