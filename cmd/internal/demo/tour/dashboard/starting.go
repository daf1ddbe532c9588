package dashboard

import (
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/cmd/internal/demo/tour"
	"motcua/node/base/i18n"
)

// refreshSeconds is how often the page of the start loads itself again where no script runs.
const refreshSeconds = 2

// start is the start of the tour, as its page shows it.
type start struct{ tour.Progress }

// Refresh is after how many seconds the page is loaded again.
func (start) Refresh() int { return refreshSeconds }

// Number counts the step under way, from 1.
func (s start) Number() int { return slices.Index(s.Steps, s.Step) + 1 }

// StateOf is "done", "busy", "failed" or "waits".
func (s start) StateOf(step tour.Step) string {
	switch {
	case slices.Index(s.Steps, step) < slices.Index(s.Steps, s.Step):
		return "done"
	case step != s.Step:
		return "waits"
	case s.Err != nil:
		return "failed"
	}
	return "busy"
}

// Percent is how much of the start is done. The history counts as several steps, because it takes most of the time.
func (s start) Percent() int {
	const historyWeight = 8

	var done, all float64
	for _, step := range s.Steps {
		weight, part := 1.0, 0.0
		if step == tour.MakeHistory {
			weight, part = historyWeight, float64(s.Day)/float64(max(s.Days, 1))
		}
		if s.StateOf(step) == "done" {
			part = 1
		}
		done += weight * part
		all += weight
	}
	return int(100 * done / all)
}

// startingHandler answers while the tour starts. Every address but those of the assets shows the progress, with the
// status 503, so that no script takes the tour for ready.
func (d *Dashboard) startingHandler() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /assets/", http.FileServerFS(assets))
	mux.HandleFunc("/", d.showStart)
	return guard(map[string]http.Handler{"localhost:" + d.port: mux, "127.0.0.1:" + d.port: mux}, d.URL)
}

func (d *Dashboard) showStart(w http.ResponseWriter, hr *http.Request) {
	r := request{hr, w, preferred(hr.Header.Get("Accept-Language"))}
	for _, lang := range i18n.Langs() {
		if strings.HasPrefix(hr.URL.Path, "/"+string(lang)+"/") {
			r.lang = lang
		}
	}

	progress := d.tour.Progress()
	if progress.Step == tour.Ready { // since the request has come
		r.goHome()
		return
	}
	if progress.Err == nil {
		d.lastVisit.Store(time.Now().UnixMilli())
		w.Header().Set("Retry-After", strconv.Itoa(refreshSeconds))
	}

	p := page{Lang: r.lang, Start: &start{progress}, words: d.words}
	if err := d.render(r, "starting.html", http.StatusServiceUnavailable, p); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

// ShowFailure lets a browser that follows the start learn why it has failed. It returns after a few seconds,
// or at once if nobody follows.
func (d *Dashboard) ShowFailure(ctx context.Context) {
	const nextVisit = 2 * refreshSeconds * time.Second

	select {
	case <-time.After(time.Until(time.UnixMilli(d.lastVisit.Load()).Add(nextVisit))):
	case <-ctx.Done():
	}
}
