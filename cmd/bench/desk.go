package bench

import (
	"bytes"
	"cmp"
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory/normalize"
	"motcua/node/base/httpclient"
	"motcua/node/web/api"
)

// deskRun is one run of the measurements of the desk's pages.
type deskRun struct {
	Config
	archive
	office   *loneOffice
	signed   []string // chains of the newest dossiers
	password string
	browser  *http.Client
	requests int // of each kind of page
	emit     func(Measure) error
}

// Years says what is measured at an office with years of dossiers.
type Years struct {
	Dossiers int
	// Data is a folder in which the office stays for the next run; "" for none. An interrupted filling goes on there.
	Data string
	// Pages are those of [Desk]. Readings go through all data: report, backup, rewrite, export and checks.
	Pages, Readings bool
}

// Measure fills the office, unless it is filled, and measures it.
func (y Years) Measure(ctx context.Context, c Config, emit func(Measure) error) (err error) {
	if c.Progress == nil {
		c.Progress = func(string) {}
	}
	show := func(m Measure) error { // a table comes only at the end, which may take an hour
		c.Progress(fmt.Sprint(m.Name, ": ", m.Value, " ", m.Unit))
		return emit(m)
	}
	r := &deskRun{Config: c, password: cryptorand.Text(), requests: 100, emit: untilStopped(ctx, show)}
	if c.Short {
		r.requests = 3
	}
	parts := []func(context.Context) error{r.fill}
	if y.Pages {
		parts = append(parts, r.prepare, r.starts, r.pages, r.crash)
	}
	if y.Readings {
		parts = append(parts, r.readings)
	}
	run := func(dir string) error { return r.run(ctx, dir, y.Dossiers, parts) }
	if y.Data == "" {
		err = inScratch(c.Dir, run)
	} else {
		err = run(y.Data)
	}
	if err != nil {
		return fmt.Errorf("bench desk: %w", err)
	}
	return nil
}

func (r *deskRun) run(ctx context.Context, dir string, dossiers int, parts []func(context.Context) error) (err error) {
	if r.archive, err = archiveIn(dir, dossiers); err != nil {
		return err
	}
	r.Progress("enrol an office")
	if r.office, err = enrolLoneOffice(ctx, r.Exe, dir); err != nil {
		return err
	}
	defer r.office.Stop(time.Minute)
	return inOrder(ctx, parts...)
}

// start returns the seconds until the node answers.
func (r *deskRun) start() (float64, error) {
	r.Progress("start the node")
	began := time.Now()
	err := r.office.Start(5 * time.Minute)
	return time.Since(began).Seconds(), err
}

func (r *deskRun) starts(context.Context) (err error) {
	took := make([]float64, 3)
	for i := range took {
		r.office.Stop(time.Minute)
		if took[i], err = r.start(); err != nil {
			return err
		}
	}
	name := fmt.Sprintf("start with %d dossiers, %d in progress", r.size, r.open)
	return r.emit(newMeasure(name, "s", median(took)))
}

// crash kills the node. It measures until the node answers, and until it has stored an act. That waits for the check
// of the tables, and for the node's attempt to compare its clock with the directory, which is gone.
func (r *deskRun) crash(ctx context.Context) error {
	k := clerk{office: r.office}
	if err := cmp.Or(r.office.makeKey(ctx), k.write(ctx)); err != nil {
		return err
	}
	use, err := memoryOf(r.office.PID())
	if err = cmp.Or(err, r.office.Kill()); err != nil {
		return err
	}
	began := time.Now()
	took, err := r.start()
	if err == nil {
		err = k.write(ctx)
	}
	if err != nil {
		return err
	}
	return emitAll(r.emit,
		newMeasure("memory after the pages, anonymous", "MiB", use.anonymous),
		newMeasure("start after a crash", "s", took),
		newMeasure("first act after a crash", "s", time.Since(began).Seconds()))
}

func (r *deskRun) signIn(ctx context.Context) error {
	jar, err := cookiejar.New(nil)
	if err != nil {
		return err
	}
	r.browser = httpclient.Options{Redirects: true, Cookies: jar}.Client()
	form := url.Values{"login": {string(officerID(0))}, "password": {r.password}}
	return r.load(ctx, deskPage{path: "/sign-in", form: form})
}

// prepare comes before the last start, so that it leaves nothing in memory for the first request.
func (r *deskRun) prepare(ctx context.Context) error {
	if _, err := r.start(); err != nil {
		return err
	}
	if err := r.signIn(ctx); err != nil {
		return err
	}

	r.Progress("wait while the node indexes what was filled in")
	for end := time.Now().Add(time.Minute + time.Duration(r.size)*indexTime); ; pause(ctx, time.Second) {
		err := r.load(ctx, deskPage{path: "/offers", sums: true})
		if err == nil || ctx.Err() != nil || time.Now().After(end) {
			return err
		}
	}
}

// indexTime bounds the indexing of one dossier.
const indexTime = 5 * time.Millisecond

// deskPage is a path below the desk, with the form that is sent there, if any.
type deskPage struct {
	path string
	form url.Values
	sums bool // it names no dossier
}

// load fails unless the answer shows a dossier or the sums: an empty list or a refusal would be fast.
func (r *deskRun) load(ctx context.Context, p deskPage) error {
	method, at := http.MethodGet, strings.TrimSuffix(r.office.base, api.Base)+"/vi/desk"+p.path
	if p.form != nil {
		method = http.MethodPost
		p.form.Set("once", cryptorand.Text())
	}
	request, err := http.NewRequestWithContext(ctx, method, at, strings.NewReader(p.form.Encode()))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	answer, err := r.browser.Do(request)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	redirected := answer.Request.Response != nil
	shown := bytes.Contains(body, []byte(">"+loneCode+"-")) || p.sums && !redirected
	if err == nil && (answer.StatusCode != http.StatusOK || !shown) {
		return fmt.Errorf("%s %s: %s, and no dossier on the page", method, at, answer.Status)
	}
	return err
}

// pageKind makes the requests of one measure.
type pageKind struct {
	name string
	page func(i int) deskPage
}

func (r *deskRun) kinds() []pageKind {
	get := func(name, path string, ends ...string) pageKind {
		return pageKind{name, func(i int) deskPage { return deskPage{path: path + ends[i%len(ends)]} }}
	}
	search := func(by string, words func(dossier int) string) pageKind {
		return pageKind{"search by " + by, func(int) deskPage {
			return deskPage{path: "/list", form: url.Values{"q": {words(rand.IntN(r.size))}}}
		}}
	}
	sums := func(page string) pageKind {
		return pageKind{"page of " + page, func(int) deskPage { return deskPage{path: "/" + page, sums: true} }}
	}
	name := func(i int) string { return normalize.Fold(r.applicant(i).Name) }
	return []pageKind{
		get("dossier, first look", "/dossiers/", r.signed...), // straight after the start
		get("first page", "", ""),
		get("list of work", "/list?view=work", "", "&scope=all", "&holder="+string(officerID(1))),
		get("list of work, sorted", "/list?view=open&scope=all&sort=", "applicant", "-received", "holder", "procedure"),
		get("list of all", "/list?view=all", "", "&procedure="+r.procedures[0].Code),
		search("code", r.code),
		search("name", name),
		search("the beginning of a name", func(i int) string { return name(i)[:strings.LastIndex(name(i), " ")+2] }),
		search("phone", func(i int) string { return r.applicant(i).Phone }),
		search("identity number", func(i int) string { return r.applicant(i).Identity }),
		search("procedure", func(i int) string { return r.procedures[i%3].Name.VI }),
		sums("offers"),
		sums("archive"),
		sums("money"),
	}
}

// kindTime ends the requests of a slow kind of page early.
const kindTime = 10 * time.Second

func (r *deskRun) pages(ctx context.Context) error {
	for _, k := range r.kinds() {
		r.Progress(k.name)
		var took []float64
		for end := time.Now().Add(kindTime); len(took) < r.requests && time.Now().Before(end); {
			p, began := k.page(len(took)), time.Now()
			if err := r.load(ctx, p); err != nil {
				return fmt.Errorf("%s: %w", k.name, err)
			}
			took = append(took, time.Since(began).Seconds()*1000)
		}

		first := took[0]
		slices.Sort(took)
		err := emitAll(r.emit,
			newMeasure(k.name+", first", "ms", first),
			newMeasure(k.name+", p95", "ms", took[(len(took)*95-1)/100]),
			newMeasure(k.name+", worst", "ms", slices.Max(took)))
		if err != nil {
			return err
		}
	}
	return nil
}
