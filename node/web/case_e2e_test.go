//go:build e2e

package web

import (
	"fmt"
	"testing"
	"time"
)

// inViewJS tells whether the mouse reaches the first element that matches, or its label, without scrolling.
const inViewJS = `(e => (r => (hit => e.contains(hit) || hit?.closest("label")?.control == e)(
	document.elementFromPoint(r.x + r.width/2, r.y + r.height/2)))(e.getClientRects()[0]))(document.querySelector(%q))`

// shows fails unless the page fits the window, with some elements in view.
func (k *keyboard) shows(selectors ...string) *keyboard {
	k.t.Helper()
	for _, s := range selectors {
		k.Await(fmt.Sprintf(inViewJS, s))
	}

	const scrolls = `[document.documentElement, document.querySelector("main")].some(e =>
		e.scrollHeight > e.clientHeight || e.scrollWidth > e.clientWidth)`
	if k.eval(scrolls) != "false" {
		k.t.Errorf("%s does not fit the window", k.path())
	}
	return k
}

// points clicks on something that is in view, on a page that fits the window.
func (k *keyboard) points(selector string) *keyboard {
	k.t.Helper()
	return k.shows().clicks(selector)
}

// opens is points for what leads to another page.
func (k *keyboard) opens(selector string) *keyboard {
	k.t.Helper()
	return k.shows().clicksThrough(selector)
}

// TestADossierFitsTheScreen works on an application of many questions, with its files, on an office's screen. The
// warning that the line is cut takes some of that.
func TestADossierFitsTheScreen(t *testing.T) {
	w := newCutOff(t)
	at := w.fromPortal(w.caseOf("1.001193"), scanStaysUntilClosed)
	w.k.Resize(1366, 680)
	w.allIsInView(at)
	w.jobsTakeThreeClicks(at)
	w.answersAreSearched(at)
}

func scanStaysUntilClosed(k *keyboard) {
	submission := k.path()
	k.focus(".case-foot [target=viewer]").press("\n")
	k.open(submission).await(`document.querySelector(".case-scan iframe")`)
	k.focus(".case-scan > button").press("\n").open(submission).await(`!document.querySelector("iframe")`)
}

func (w *cutOff) allIsInView(at string) {
	t := w.t
	for _, scripts := range []bool{false, true} {
		w.k.SetScripts(scripts)
		k := w.k.open(at).shows("h1", ".case-main", "[aria-current=step]", "#form dd")
		if k.eval(`(e => e.scrollHeight > 3*e.clientHeight)(document.querySelector("#form"))`) != "true" {
			t.Error("the application is too short to prove anything")
		}
		k.await(`!document.querySelector("iframe")`)
		if scripts { // else the scan opens in a window of its own
			k.points(".case-foot [target=viewer]").shows("iframe", "#form dd", ".case-main")
			k.await(`frames.viewer.document.querySelector("#stage img, #stage object")`)
			k.points(".case-scan > button").await(`!document.querySelector("iframe")`)
		}
		k.points(".tabs [href='#history']").shows("#history .due", ".case-main")
		k.points(".tabs [href='#form']").shows("#form dd")
		k.points("#acts > summary").opens("#acts [href$='/note']").shows("h1", "#notes h2", "#f-note", ".act-foot button")
		k.opens(".act-foot button").shows(".case-act .errors", "#notes h2")
		for _, act := range []string{"/step", "/ask", "/consult", "/rectify"} {
			k.open(at+act).shows("h1", ".tabs", "#act-title", ".act-foot button")
		}
		k.open(at+"/register").shows("h1", ".entry h2", "#act-title", ".act-foot button") // the answers hide the tabs
		k.points(".entry [href='#form']").shows(".tabs", "#form dd")

		const submit = ".act-end button:not(.second)"
		k.open(at+"/draft").shows("h1", "#draft", "#act-title", submit) // the paper stands in place of the tabs
		k.points("#draft [href='#form']").shows(".tabs", "#form dd", submit)
		k.open(at + "/ask").points(".want [type=checkbox]").shows(".want [type=text]")
		if n := k.eval(`[...document.querySelectorAll(".want-why")].filter(e => e.checkVisibility()).length`); n != "1" {
			t.Errorf("one paper is ticked, and %s reasons are asked", n)
		}
	}
}

// jobsTakeThreeClicks begins each job with the click that opens the dossier, and spends at most two more.
func (w *cutOff) jobsTakeThreeClicks(at string) {
	t := w.t
	dossier := func() *keyboard { return w.at(ward, "/vi/desk").opens("main [href='" + at + "']") }

	const applicant = "#form .group:nth-of-type(2)" // below the child
	k := dossier().focus(applicant + " > a").asks("\n")
	k.eval("document.activeElement.select()")
	k.press("Nguyễn Thị Hường").points("#f-reason").types("Theo thẻ căn cước\n")
	if name := k.eval(`document.querySelector("` + applicant + ` dd").innerText`); name != "Nguyễn Thị Hường" {
		t.Errorf("the applicant is %s", name)
	}

	dossier().opens(".case-foot [href$='/consult']").press("Xin ý kiến về họ tên\tS\t").types("02/12/2026\n")
	k.sees("Sở Tư pháp")

	w.later(30 * 24 * time.Hour)
	dossier().shows(".bad-news").sees("Quá hạn", "mất")

	dossier().opens(".case-foot [href$='/ask']").points(".want [type=checkbox]").types("Bản chụp bị mờ\n")
	k.sees("Đã gửi yêu cầu bổ sung", "Bản chụp bị mờ")
}

func (w *cutOff) answersAreSearched(at string) {
	t := w.t
	const shown = `[...document.querySelectorAll("#f-want-answers .want")].filter(e => e.checkVisibility()).length`
	k := w.k.open(at+"/complete").submits("note", "Đã có bản rõ").open(at + "/ask")
	k.eval(`document.querySelector("#f-want-answers").parentNode.open = true`)
	all := k.eval(shown)
	if found := k.focus("#f-want-answers [type=search]").press("noi sinh").eval(shown); found == "0" || found == all {
		t.Errorf("%s of %s answers are found", found, all)
	}
	k.press("\n").types("Ghi rõ cơ sở y tế\n").sees("Đã gửi yêu cầu bổ sung", "Nơi sinh", "Ghi rõ cơ sở y tế")
}
