//go:build e2e && long && linux

package main

// These methods make a [firefox] a [device]. As in Chromium, each step waits, so that no test has to sleep.

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"motcua/crypto/testenv"
	"motcua/node/testkit/chromium"
)

const (
	// unlessBusy ends a script while a part of the page is being replaced.
	unlessBusy = `if (document.querySelector("[aria-busy=true]")) throw "the page is busy";`

	// thisPage is an expression that differs from one page or anchor to the next.
	thisPage = `performance.timeOrigin + " " + location.href`

	// unfoldDossier opens the folded parts of an applicant's page of a dossier.
	unfoldDossier = `document.querySelectorAll(".mine-fold").forEach(part => part.open = true)`
)

// await repeats a script until it throws nothing, and returns its value.
func (f *firefox) await(what, script string) (value scriptValue) {
	f.t.Helper()
	f.until(what, func() (err error) {
		value, err = f.evaluate(script)
		return err
	})
	return value
}

// find waits until the settled page has an element.
func (f *firefox) find(e chromium.Element) scriptValue {
	f.t.Helper()
	return f.await("find "+e.Name, unlessBusy+`(`+e.Find+`) ?? (() => { throw "it is not on the page" })()`)
}

// eval repeats a script that throws, which Chromium's does not.
func (f *firefox) eval(script string) string {
	f.t.Helper()
	return fmt.Sprint(f.await(fmt.Sprintf("evaluate %.200s", script), script).Value)
}

func (f *firefox) Await(expression string) {
	f.t.Helper()
	f.await("await "+expression, `if (!(`+expression+`)) throw "it is false"`)
}

func (f *firefox) open(url string) {
	f.t.Helper()
	f.must("browsingContext.navigate", params{"context": f.tab, "url": url, "wait": "complete"}, nil)
}

// navigates runs an action that leads to another page or anchor, and waits until that has loaded.
func (f *firefox) navigates(action func()) {
	f.t.Helper()
	before := f.eval(thisPage)
	action()
	f.Await(fmt.Sprintf("%s != %q", thisPage, before))
}

func (f *firefox) Back() (cached bool) {
	f.t.Helper()
	const now = `String(performance.timeOrigin + performance.now())`
	left := f.eval(now)
	f.navigates(func() { f.must("browsingContext.traverseHistory", params{"context": f.tab, "delta": -1}, nil) })
	return f.eval("performance.timeOrigin < "+left) == "true"
}

func (f *firefox) text() string {
	f.t.Helper()
	return f.eval(unlessBusy + "document.body.innerText")
}

func (f *firefox) says(phrase string) error {
	f.t.Helper()
	if !strings.Contains(strings.ToLower(f.text()), strings.ToLower(phrase)) {
		return fmt.Errorf("the page does not say %q", phrase)
	}
	return nil
}

func (f *firefox) sees(phrases ...string) {
	f.t.Helper()
	for _, phrase := range phrases {
		f.until("read", func() error { return f.says(phrase) })
	}
}

func (f *firefox) reloadUntil(url, phrase string) {
	f.t.Helper()
	f.until("reload", func() error {
		f.open(url)
		f.eval(unfoldDossier)
		return f.says(phrase)
	})
}

// Click aims with the script of Chromium's driver: a click that misses reaches nothing, and is repeated.
func (f *firefox) Click(e chromium.Element) {
	f.t.Helper()
	aim, err := os.ReadFile("../../node/testkit/chromium/aim.js")
	noError(f.t, err)
	aiming := fmt.Sprintf(`report => {
		if (document.readyState != "complete") throw "the page is loading";
		%s
		const gotClick = report;
		Element.prototype.scrollIntoViewIfNeeded ??= function () { this.scrollIntoView({ block: "nearest" }) };
		return (%s)(() => %s);
	}`, unlessBusy, aim, e.Find)
	report := []params{{"type": "channel", "value": params{"channel": "clicks"}}}

	before := f.clicks
	f.until("click "+e.Name, func() error {
		point, err := f.run("script.callFunction", params{"functionDeclaration": aiming, "arguments": report})
		if err == nil && f.clicks == before { // the report of the last attempt may have come late
			err = f.clickAt(fmt.Sprint(point.Value))
		}
		if f.clicks > before {
			return nil
		}
		return errors.Join(errors.New("it has got no click"), err)
	})
}

// clickAt clicks the mouse at a point "x y".
func (f *firefox) clickAt(point string) error {
	var x, y float64
	if _, err := fmt.Sscan(point, &x, &y); err != nil {
		return fmt.Errorf("read the point %q: %w", point, err)
	}

	return f.perform("pointer",
		params{"type": "pointerMove", "x": x, "y": y},
		params{"type": "pointerDown", "button": 0},
		params{"type": "pointerUp", "button": 0},
	)
}

func (f *firefox) click(words string) {
	f.t.Helper()
	f.Click(chromium.Saying(words))
}

func (f *firefox) press(words string) {
	f.t.Helper()
	f.navigates(func() { f.click(words) })
}

func (f *firefox) fill(label, value string) {
	f.t.Helper()
	field := chromium.Labelled(label)
	f.Click(field)
	f.eval(`(` + field.Find + `).value = ""`)

	var keys []params
	for _, key := range strings.Split(value, "") {
		keys = append(keys, params{"type": "keyDown", "value": key}, params{"type": "keyUp", "value": key})
	}
	noError(f.t, f.perform("key", keys...))
}

func (f *firefox) choose(label string) {
	f.t.Helper()
	choice := chromium.Labelled(label)
	if f.eval(choice.Find+".checked") != "true" {
		f.Click(choice)
	}
	f.Await(choice.Find + ".checked")
}

func (f *firefox) attach(label, path string) {
	f.t.Helper()
	field := params{"sharedId": f.find(chromium.Labelled(label)).SharedID}
	f.must("input.setFiles", params{"context": f.tab, "element": field, "files": []string{path}}, nil)
}

// download clicks the link, and returns the file that Firefox saves.
func (f *firefox) download(words, section string) string {
	f.t.Helper()
	const find = `[...[...document.querySelectorAll("h2, summary")].find(h => h.innerText.trim() == %q)
		.parentElement.querySelectorAll("a")].find(a => a.innerText.includes(%q))`
	f.eval(unfoldDossier)
	f.Click(chromium.Element{Name: words + " under " + section, Find: fmt.Sprintf(find, section, words)})

	// Firefox fills NAME.part, and then moves it over an empty NAME.
	var saved []byte
	f.until("download", func() error {
		files, err := os.ReadDir(f.downloads)
		if err != nil || len(files) != 1 || strings.HasSuffix(files[0].Name(), ".part") {
			return errors.Join(fmt.Errorf("the folder has %v", files), err)
		}

		path := filepath.Join(f.downloads, files[0].Name())
		saved, err = os.ReadFile(path)
		if err != nil || len(saved) == 0 {
			return errors.Join(errors.New("the file is empty"), err)
		}
		return os.Remove(path)
	})
	return string(saved)
}

func (f *firefox) judge(name string, s screen) {
	f.t.Helper()
	if wide := f.eval("document.documentElement.scrollWidth"); wide != fmt.Sprint(s.width) {
		f.t.Errorf("%s: the page is %s px wide in a Firefox of %d", name, wide, s.width)
	}

	if chromium.KeepsShots() {
		var picture struct{ Data []byte }
		f.must("browsingContext.captureScreenshot", params{"context": f.tab, "origin": "document"}, &picture)
		writeText(f.t, os.Getenv("MOTCUA_SHOTS"), name+"-"+s.name+".png", string(picture.Data))
	}

	const runAxe = `axe.run({runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]})
		.then(r => r.violations.flatMap(v => v.nodes.map(n => [v.id, n.html, n.failureSummary].join(" "))).join("\n"))`
	if found := f.eval(testenv.Axe(f.t) + ";" + runAxe); found != "" {
		f.t.Errorf("%s in Firefox: axe found:\n%s", name, found)
	}
}
