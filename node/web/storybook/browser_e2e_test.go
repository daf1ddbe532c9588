//go:build e2e

package storybook_test

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/testkit/chromium"
	"motcua/node/web/ui"
)

// serve answers /NAME with a sample and the address of the style sheet with it.
func serve(t *testing.T, pages map[string]string) string {
	t.Helper()
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for _, style := range []ui.Style{ui.CSS(ui.Portal), ui.CSS(ui.Desk)} {
			if r.URL.Path == style.Path {
				w.Header().Set("Content-Type", "text/css; charset=utf-8")
				w.Write(style.Bytes)
				return
			}
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.Write([]byte(pages[strings.TrimPrefix(r.URL.Path, "/")]))
	}))
	t.Cleanup(srv.Close)
	return srv.URL
}

// TestPagesInABrowser runs axe on the samples at 360 pixels and finds what is wider than 320: 400 % zoom. With
// MOTCUA_SHOTS set to a folder it keeps a picture of every page, phone and desktop.
func TestPagesInABrowser(t *testing.T) {
	pages := render(t)
	base, b := serve(t, pages), chromium.Start(t)
	for _, name := range forBrowser(t, pages) {
		b.Resize(360, 800)
		b.Open(base + "/" + name)
		if found := b.Violations(); found != "" {
			t.Errorf("%s: %s", name, found)
		}
		b.Shot(name + "-phone")

		b.Resize(320, 800)
		if wide := b.EvalInt(`document.documentElement.scrollWidth`); wide > 320 {
			t.Errorf("%s: %d pixels wide at 320", name, wide)
		}

		if chromium.KeepsShots() {
			b.Resize(1280, 800)
			b.Shot(name + "-desktop")
		}
	}
}

func TestTheSlipsTableHasItsBottomRule(t *testing.T) {
	base, b := serve(t, render(t)), chromium.Start(t)
	b.Resize(1280, 800)
	b.Open(base + "/vi-slip")

	cell := chromium.CSS(".sheet-table tbody tr:last-child td")
	if got := b.EvalOn(cell, "getComputedStyle(e).borderBottomStyle"); got != "solid" {
		t.Errorf("bottom rule = %q, want solid", got)
	}
}

// TestAxeSeesFaults sees the browser check fail once.
func TestAxeSeesFaults(t *testing.T) {
	const bad = `<html><head><title>x</title></head><body><img src="x"><input></body></html>`
	base, b := serve(t, map[string]string{"bad": bad}), chromium.Start(t)
	b.Open(base + "/bad")

	found := "\n" + b.Violations()
	for _, rule := range []string{"image-alt", "html-has-lang", "label"} {
		if !strings.Contains(found, "\n"+rule+":") {
			t.Errorf("axe did not find %s in %s", rule, found)
		}
	}
}

// forBrowser names the samples to open: all with MOTCUA_LONG or MOTCUA_SHOTS, or those that MOTCUA_SHOT matches.
// Otherwise it picks few that together have every element with every class: contrast and width depend on these.
func forBrowser(t *testing.T, pages map[string]string) (chosen []string) {
	names := slices.Sorted(maps.Keys(pages))
	if only := os.Getenv("MOTCUA_SHOT"); only != "" || chromium.KeepsShots() || testenv.Long() {
		return slices.DeleteFunc(names, func(name string) bool { return !strings.Contains(name, only) })
	}
	slices.Reverse(names) // Vietnamese first
	element, unseen := regexp.MustCompile(`<(\w+)(?:[^>]*?( class="[^"]*"))?`), map[string]map[string]bool{}
	for name, src := range pages {
		unseen[name] = map[string]bool{}
		for _, m := range element.FindAllStringSubmatch(src, -1) {
			unseen[name][m[1]+m[2]] = true
		}
	}
	for {
		best := slices.MaxFunc(names, func(a, b string) int { return len(unseen[a]) - len(unseen[b]) })
		if len(unseen[best]) == 0 {
			t.Logf("%d of %d samples", len(chosen), len(names))
			return chosen
		}
		chosen = append(chosen, best)
		for kind := range unseen[best] {
			for _, kinds := range unseen {
				delete(kinds, kind)
			}
		}
	}
}
