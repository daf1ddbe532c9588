package web

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/casework/outage"
	"motcua/node/catalogue/branding"
	"motcua/node/catalogue/formfile"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/node/web/site"
)

// ownRateCode is a procedure whose fee an office sets for itself.
const ownRateCode = "1.004873"

const missingPage = "/procedures/9.9"

// watchedPortal is a node whose pages are served twice: with the cache, and without.
type watchedPortal struct {
	*node
	t    *testing.T
	dice *rand.Rand

	cached, fresh http.Handler
	renders       int      // by the cached handler
	cookies       []string // of the visitors

	named int // pages that have greeted somebody

	paused, readOnly, alone bool
}

func (w *watchedPortal) Paused() bool      { return w.paused }
func (w *watchedPortal) ReadOnly() bool    { return w.readOnly }
func (w *watchedPortal) StandbyDown() bool { return false }

func (w *watchedPortal) Reach() (up, known int) {
	if w.alone && !w.DirectoryInReach() {
		return 0, 2
	}
	return 2, 2
}

// countedEdition counts the pages that are rendered: each asks once for the province's name.
type countedEdition struct {
	site.Edition
	renders *int
}

func (e countedEdition) Genesis() directory.Genesis {
	*e.renders++
	return e.Edition.Genesis()
}

// restlessEdition has another number whenever it is asked, so no page is ever cached.
type restlessEdition struct {
	site.Edition
	asked uint64
}

func (e *restlessEdition) Number() uint64 {
	e.asked++
	return e.asked
}

func newWatchedPortal(t *testing.T, seed uint64) *watchedPortal {
	p := filingProvince(t)
	w := &watchedPortal{node: p.nodes[commune], t: t, dice: rand.New(rand.NewPCG(seed, 0))}

	tables := w.tables(nil)
	tables.Line = w
	tables.Edition = countedEdition{p.tables(), &w.renders}
	w.cached = officetest.MustOf(New(w.Office, tables))
	tables.Edition = &restlessEdition{Edition: p.tables()}
	w.fresh = officetest.MustOf(New(w.Office, tables))

	w.registered(t, "hai")
	w.signIn()
	w.attachForm()
	return w
}

// signIn gives the visitors their cookies. Three are signed in: a citizen, a guest and an officer.
func (w *watchedPortal) signIn() {
	citizen := w.browser(w.t).get("/vi/sign-in").signInAs("hai")
	notice := "motcua-done=kept." + digest.Of([]byte("/vi/procedures/"+funeral)).Short()
	w.cookies = []string{
		"", "_ga=GA1.1.7; motcua-browser=b", site.CitizenCookie + "=forged", notice,
		cookiesOf(citizen), cookiesOf(w.asGuest(w.t)), cookiesOf(w.officer(w.t, "xa")),
	}
}

func cookiesOf(b *browser) string {
	r := http.Request{Header: http.Header{}}
	for _, k := range b.client.Jar.Cookies(officetest.MustOf(url.Parse(b.base))) {
		r.AddCookie(k)
	}
	return r.Header.Get("Cookie")
}

func (w *watchedPortal) setAnnex(name string, table any) {
	others := slices.DeleteFunc(slices.Clone(w.p.Annexes), func(a directory.Annex) bool { return a.Name == name })
	annex := directory.Annex{Name: name, Body: officetest.MustOf(json.Marshal(table))}
	w.p.publish(func() { w.p.Annexes = append(others, annex) })
}

// attachForm publishes a form's file for the funeral. It has not reached the office.
func (w *watchedPortal) attachForm() {
	p, _ := w.p.full.Procedure(funeral)
	file := formfile.File{ID: digest.Of(pdf), Name: "mau.pdf", Size: int64(len(pdf))}
	row := formfile.Attachment{Procedure: funeral, Requirement: p.Requirements[0].ID, File: file}
	w.setAnnex(formfile.AnnexOf(funeral), formfile.Table{Files: []formfile.Attachment{row}})
}

func (w *watchedPortal) ownRate() payment.OwnRate {
	p, _ := w.p.full.Procedure(ownRateCode)
	amount := 1000 * (1 + w.dice.Uint64N(1000))
	return payment.OwnRate{Procedure: p.Code, Fee: p.Fees[0].Name.VI, Amount: amount, From: "2026-01-01", Basis: "NQ 1"}
}

func (w *watchedPortal) changeProcedures() {
	changed := slices.Clone(w.p.full.Procedures)
	i := slices.IndexFunc(changed, func(p directory.Procedure) bool { return p.Code == funeral })
	changed[i].Version++
	changed[i].Fees = []directory.Fee{{Name: directory.Text{VI: "Phí"}, Amount: 1 + w.dice.Uint64N(1e6)}}
	w.p.publish(func() { w.p.full.Procedures = changed })
}

func (w *watchedPortal) moveFormFile() {
	folder := formfile.Of(w.Store)
	if folder.Has(digest.Of(pdf)) {
		must(w.t, os.Remove(filepath.Join(string(folder), digest.Of(pdf).String())))
	} else {
		must(w.t, folder.Put(pdf))
	}
}

func (w *watchedPortal) beginOrEndOutage() {
	o := outage.Outage{System: outage.National, From: w.p.clock().UnixMilli() - 1 - w.dice.Int64N(1e6)}
	if lasting := officetest.MustOf(w.Outages.Lasting()); len(lasting) > 0 {
		o = lasting[0]
		o.To = w.p.clock().UnixMilli()
	}
	must(w.t, w.Store.Update(w.t.Context(), func(tx *store.Tx) error { return outage.Learn(tx, o) }))
}

// portalChange changes one thing that pages show.
type portalChange struct {
	what string
	do   func()
}

func (w *watchedPortal) changes() []portalChange {
	p, ctx := w.p, w.t.Context()
	later := func(most time.Duration) func() {
		return func() { p.later(time.Duration(w.dice.Int64N(int64(most))).Truncate(time.Second)) }
	}
	phone := func() string { return fmt.Sprint("0258 3", 100_000+w.dice.IntN(900_000)) }

	return []portalChange{
		{"seconds", later(time.Minute)},
		{"hours", later(9 * time.Hour)},
		{"days", later(6 * 24 * time.Hour)},
		{"a sign-in", w.signIn},
		{"a procedure", w.changeProcedures},
		{"the hotline", func() { w.setAnnex(branding.Annex, branding.Brand{Hotline: phone()}) }},
		{"a form's file", w.moveFormFile},
		{"an own rate", func() { must(w.t, w.Till.SetRate(ctx, p.Accounts["xa"], w.ownRate())) }},
		{"an own rate, after its commit", func() { w.Routes.SetOwnRates([]tariff.Rate{w.ownRate().Rate()}) }},
		{"the office's telephone", func() { must(w.t, w.Contact.Set(ctx, directory.OfficeContact{Phone: phone()})) }},
		{"an outage", w.beginOrEndOutage},
		{"the statistics", func() { must(w.t, w.Public.Sign(ctx)) }},
		{"the connection", func() { p.setLine(commune, !w.Line()) }},
		{"the directory's reach", func() { p.Locked(func() { p.full.DirectoryDown = !p.full.DirectoryDown }) }},
		{"the peers' reach", func() { w.alone = !w.alone }},
		{"the last contact", w.Office.Reach.Heard},
		{"a pause", func() { w.paused = !w.paused }},
		{"a take-over", func() { w.readOnly = !w.readOnly }},
	}
}

// anyVisit draws who asks for a page, and from where.
func (w *watchedPortal) anyVisit(path string) pageVisit {
	base := path[:len("/vi")]
	odd := []rune(`aZ9 +&%2f"'<>()\;=[]{}|ờ`)
	w.dice.Shuffle(len(odd), func(i, j int) { odd[i], odd[j] = odd[j], odd[i] })
	referrers := []string{
		"", "https://zalo.me/", "/vi/search?q=tang", base + "/topics/family", base + "/dossiers/" + firstCode,
		"https://example.com" + base + "/search?q=" + string(odd), base + "/life/death/plan?a=%C3%B4&b=%2",
	}
	queries := []string{"", "", "", "?utm_source=zalo&zarsrc=30", "?q=khai+sinh"}

	return pageVisit{
		path:     path + queries[w.dice.IntN(len(queries))],
		referrer: referrers[w.dice.IntN(len(referrers))],
		cookies:  w.cookies[w.dice.IntN(len(w.cookies))],
		secure:   w.dice.IntN(4) == 0,
	}
}

// compare checks a page against the one without a cache, and against the uncompressed one. That is rendered for the
// visitor's own request, and has no gap for the back link.
func (w *watchedPortal) compare(after string, v pageVisit) {
	w.t.Helper()
	got, want := v.at(w.cached), v.at(w.fresh)
	v.plain = true
	plain := v.at(w.fresh)

	if got.Code != want.Code || got.Code != plain.Code {
		w.t.Fatalf("after %s, %+v: status = %d, want %d and %d", after, v, got.Code, want.Code, plain.Code)
	}
	if text := pageText(w.t, got); text != plain.Body.String() {
		w.t.Fatalf("after %s, %+v:\n%s\nwant\n%s", after, v, text, plain.Body)
	}
	if strings.Contains(plain.Body.String(), "Nguyễn Văn Hải") {
		w.named++
	}
	if !bytes.Equal(got.Body.Bytes(), want.Body.Bytes()) {
		w.t.Fatalf("after %s, %+v: the compressed bytes differ", after, v)
	}

	plain.Header().Set("Content-Encoding", "gzip")
	plain.Header().Set("Content-Length", fmt.Sprint(got.Body.Len()))
	for _, header := range []http.Header{want.Header(), plain.Header()} {
		if !reflect.DeepEqual(got.Header(), header) {
			w.t.Fatalf("after %s, %+v: header = %v, want %v", after, v, got.Header(), header)
		}
	}
}

func TestCachedPagesEqualFreshOnes(t *testing.T) {
	t.Parallel()
	always := []string{"/vi/procedures/" + funeral, "/en/procedures/" + ownRateCode, "/vi/figures/ready"}
	others := []string{
		"/", "/search", "/business", "/topics/family", "/life/death", "/procedures/" + funeral + "/fit",
		"/procedures/" + funeral, missingPage, "/offices", "/help", "/privacy", "/accessibility", "/sitemap",
		"/figures", "/figures/offices/" + string(commune), "/figures/apologies",
	}

	for seed := range testenv.Seeds(1) {
		w := newWatchedPortal(t, seed)
		changes := slices.Repeat(w.changes(), 3)
		w.dice.Shuffle(len(changes), func(i, j int) { changes[i], changes[j] = changes[j], changes[i] })

		path := always[0]
		for step, change := range changes {
			change.do()
			after := fmt.Sprintf("%s (seed %d, step %d)", change.what, seed, step)
			next := []string{"/vi", "/en"}[w.dice.IntN(2)] + others[step%len(others)]
			paths := append([]string{path, next}, always...)
			path = next

			for _, path := range paths { // these visitors commit nothing, so only the change can end a page
				w.compare(after, pageVisit{path: path})
			}
			for _, path := range paths {
				v := w.anyVisit(path)
				v.at(w.fresh) // the first request may prolong a session, and set its cookie
				w.compare(after, v)
			}
			for _, path := range paths {
				w.requireCached(after, path)
			}
		}

		if w.named == 0 {
			t.Errorf("seed %d: nobody who is signed in has seen a page", seed)
		}
	}
}

// requireCached leaves a page in the cache, unless there is no such page.
func (w *watchedPortal) requireCached(after, path string) {
	w.t.Helper()
	found := !strings.HasSuffix(path, missingPage)
	pageVisit{path: path}.at(w.cached)
	before := w.renders
	pageVisit{path: path}.at(w.cached)
	if cached := w.renders == before; cached != found {
		w.t.Fatalf("after %s, %s: cached = %t, want %t", after, path, cached, found)
	}
}
