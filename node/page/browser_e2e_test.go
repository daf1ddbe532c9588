//go:build e2e

package page_test

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"motcua/crypto/testdata/testenv"
	"motcua/node/internal/ui"
)

// tools returns Chromium and the source of axe-core.
func tools(t *testing.T) (chromium, axe string) {
	t.Helper()
	return testenv.Program(t, "chromium"), testenv.Axe(t)
}

// browser starts Chromium, talking to nobody but the loopback.
func browser(t *testing.T, chromium string) context.Context {
	t.Helper()
	opts := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(chromium),
		chromedp.Flag("no-sandbox", os.Geteuid() == 0),
		chromedp.UserDataDir(t.TempDir()), chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-background-networking", true), chromedp.DisableGPU)
	ctx, cancel := chromedp.NewExecAllocator(t.Context(), opts...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	ctx, cancel = context.WithTimeout(ctx, 15*time.Minute) // for hundreds of samples, at a second each
	t.Cleanup(cancel)
	return ctx
}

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

// violation is what axe answers.
type violation struct {
	ID, Help string
	Nodes    []struct {
		HTML           string
		FailureSummary string
	}
}

const runAxe = `axe.run(document, {resultTypes: ["violations"], runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]})
	.then(r => JSON.stringify(r.violations.map(v => ({ID: v.id, Help: v.help, Nodes: v.nodes.map(n => ({HTML: n.html, FailureSummary: n.failureSummary}))}))))`

// TestPagesInABrowser runs axe on the samples at 360 pixels and finds what is wider than 320: 400 % zoom. With
// MOTCUA_SHOTS set to a folder it keeps a picture of every page, phone and desktop.
func TestPagesInABrowser(t *testing.T) {
	chromium, axe := tools(t)
	pages := render(t)
	base, ctx := serve(t, pages), browser(t, chromium)
	for _, name := range forBrowser(t, pages) {
		reportFound(t, name, violations(t, ctx, base+"/"+name, axe))
		if err := chromedp.Do(ctx, chromedp.EmulateViewport(320, 800)); err != nil {
			t.Fatal(err)
		}
		wide, err := chromedp.Run(ctx, chromedp.Evaluate[int](`document.documentElement.scrollWidth`))
		if err != nil || wide > 320 {
			t.Errorf("%s: %d pixels wide at 320, error %v", name, wide, err)
		}
		shoot(t, ctx, name)
	}
}

func TestTheSlipsTableHasItsBottomRule(t *testing.T) {
	base, ctx := serve(t, render(t)), browser(t, testenv.Program(t, "chromium"))
	if err := chromedp.Do(ctx, chromedp.EmulateViewport(1280, 800), chromedp.Navigate(base+"/vi-slip")); err != nil {
		t.Fatal(err)
	}

	const rule = `getComputedStyle(document.querySelector(".sheet-table tbody tr:last-child td")).borderBottomStyle`
	got, err := chromedp.Run(ctx, chromedp.Evaluate[string](rule))
	if err != nil {
		t.Fatal(err)
	}
	if got != "solid" {
		t.Errorf("bottom rule = %q, want solid", got)
	}
}

// violations opens a page on a phone and asks axe.
func violations(t *testing.T, ctx context.Context, url, axe string) string {
	t.Helper()
	if err := chromedp.Do(ctx, chromedp.EmulateViewport(360, 800), chromedp.Navigate(url),
		chromedp.Evaluate[chromedp.Void](axe+";0")); err != nil {
		t.Fatalf("%s: %v", url, err)
	}
	found, err := chromedp.Run(ctx, chromedp.Evaluate[string](runAxe, chromedp.EvalAwaitPromise))
	if err != nil {
		t.Fatalf("%s: %v", url, err)
	}
	return found
}

func reportFound(t *testing.T, name, found string) {
	t.Helper()
	var all []violation
	if err := json.Unmarshal([]byte(found), &all); err != nil {
		t.Fatalf("%s: axe answered %q: %v", name, found, err)
	}
	for _, v := range all {
		for _, n := range v.Nodes {
			t.Errorf("%s: %s (%s): %s\n%s", name, v.ID, v.Help, n.HTML, n.FailureSummary)
		}
	}
}

// shoot keeps two pictures of the page that is open.
func shoot(t *testing.T, ctx context.Context, name string) {
	t.Helper()
	dir := os.Getenv("MOTCUA_SHOTS")
	if dir == "" {
		return
	}
	for _, v := range []struct {
		name string
		wide int64
	}{{"phone", 360}, {"desktop", 1280}} {
		if err := chromedp.Do(ctx, chromedp.EmulateViewport(v.wide, 800)); err != nil {
			t.Fatal(err)
		}
		png, err := chromedp.Run(ctx, chromedp.FullScreenshot(90))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name+"-"+v.name+".jpg"), png, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// TestAxeSeesFaults sees the browser check fail once.
func TestAxeSeesFaults(t *testing.T) {
	chromium, axe := tools(t)
	base, ctx := serve(t,
		map[string]string{"bad": `<html><head><title>x</title></head><body><img src="x"><input></body></html>`}),
		browser(t, chromium)
	found := violations(t, ctx, base+"/bad", axe)
	for _, rule := range []string{"image-alt", "html-has-lang", "label"} {
		if !strings.Contains(found, `"`+rule+`"`) {
			t.Errorf("axe did not find %s in %s", rule, found)
		}
	}
}

// forBrowser names the samples to open: all with MOTCUA_LONG or MOTCUA_SHOTS, or those that MOTCUA_SHOT matches.
// Otherwise it picks few that together have every element with every class: contrast and width depend on these.
func forBrowser(t *testing.T, pages map[string]string) (chosen []string) {
	names := slices.Sorted(maps.Keys(pages))
	if only := os.Getenv("MOTCUA_SHOT"); only+os.Getenv("MOTCUA_SHOTS") != "" || testenv.Long() {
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
