//go:build e2e

package web

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/testenv"
)

// TestAWalkBackAndForthSendsWhatWasChecked goes back, reloads, errs and changes answers at random through ten forms in
// Chromium, half of them without script, beside a second window. MOTCUA_SEED gives another walk.
func TestAWalkBackAndForthSendsWhatWasChecked(t *testing.T) {
	const forms, steps = 10, 7
	world := newCutOff(t)
	for i, code := range mostUsed[:forms] {
		t.Run(code, func(t *testing.T) {
			world.t = t
			world.k.reportsTo(t)
			w := &formWalk{
				keyboard: world.k, world: world, aCase: world.caseOf(code), last: map[string]savedAnswer{},
				random: rand.New(rand.NewPCG(testenv.Seed(), uint64(i))),
			}
			w.begin()
			w.SetScripts(i%2 == 0)
			for range steps {
				w.step()
			}
			w.send()
		})
	}
}

// formWalk is an applicant who changes her mind in one draft.
type formWalk struct {
	*keyboard
	aCase  aCase
	world  *cutOff
	random *rand.Rand
	window *browser // her second one

	draft string
	first string                 // the entry of the history at which the walk began
	last  map[string]savedAnswer // by question
	names int                    // made up so far
}

// savedAnswer is what was typed last, and the token of the page on which it was.
type savedAnswer struct{ value, token string }

const historyEntry = "navigation.currentEntry?.key"

func (w *formWalk) begin() {
	c := w.aCase
	w.SetScripts(true)
	w.window = w.world.nodes[c.office].browser(w.t).get("/vi/sign-in").signInAs("hong")
	w.draft = w.window.get("/vi/procedures/"+c.Code+"/start").fill("/start", "office", string(c.office)).sees().path
	w.world.at(c.office, w.draft+"/form").answers(c.online(), "").activates("main .do button")
	w.first = w.open(w.draft + "/questions/1").eval(historyEntry)
}

func (w *formWalk) step() {
	question := w.question()
	switch n := w.random.IntN(10); {
	case n < 3 && w.eval(historyEntry) != w.first:
		w.goBack()
	case n == 3:
		w.t.Log("reload")
		w.Reload()
	case n == 4 && question != "":
		w.t.Log("mistake in", question)
		w.save(question, strings.Repeat("dài ", 600)).sees("cần sửa")
	case n == 5 && question != "":
		w.changeInOtherWindow(question)
	case question != "":
		w.change(question)
	case strings.Contains(w.path(), "/questions/"):
		w.activates("main .do button")
	default:
		links := strings.Fields(w.open(w.draft + "/check").eval(`[...document.querySelectorAll(".group-head a")]
			.filter(a => /(questions.\d+|form)$/.test(a.pathname)).map(a => a.pathname + a.search).join(" ")`))
		w.open(links[w.random.IntN(len(links))])
	}
}

// question is the page's first name or street that has an answer, "" for none. Her own name must fit her number.
func (w *formWalk) question() string {
	all := w.eval(`[...document.querySelectorAll("main input[name$=name], main input[name$=street]")]
		.filter(e => e.checkVisibility() && !e.readOnly).map(e => e.name).join(" ")`)
	for name := range strings.FieldsSeq(all) {
		answer := w.aCase.typed.Get(name)
		if answer != "" && !strings.Contains(hongsCard, "|"+answer+"|") {
			return name
		}
	}
	return ""
}

func (w *formWalk) goBack() {
	w.Back()
	w.t.Log("back to", w.path())
	if !strings.HasPrefix(w.path(), w.draft) {
		w.t.Fatalf("Back shows %s", w.eval("document.body.innerText"))
	}
}

func (w *formWalk) save(question, value string) *keyboard {
	w.eval(fmt.Sprintf(`document.getElementsByName(%q)[0].value = %q`, question, value))
	return w.activates("main .do button")
}

func (w *formWalk) anotherName() string {
	w.names++
	return fmt.Sprintf("Trần Thị %cana", 'A'+w.names)
}

func (w *formWalk) change(question string) {
	typed := savedAnswer{w.anotherName(), w.eval(`document.querySelector("main [name=once]").value`)}
	before, changed := w.last[question]
	if before.token == typed.token && w.random.IntN(2) == 0 {
		typed.value = w.aCase.typed.Get(question) // it was right at first
	}

	w.t.Log("change", question, "to", typed.value)
	if strings.Contains(w.save(question, typed.value).eval("document.body.innerText"), "cửa sổ khác") {
		if !changed || before.token == typed.token {
			w.t.Fatalf("%s is in conflict with its own page", question)
		}
		w.sees(before.value).activates("main .do button")
	}
	w.last[question] = typed
}

func (w *formWalk) changeInOtherWindow(question string) {
	name := w.anotherName()
	w.t.Log("other window changes", question, "to", name)
	w.window.get(w.draft+"/form").fill("/form", question, name).sees()
	w.last[question] = savedAnswer{value: name}
}

// send hands the draft in, at times from a stale check first, and compares what the desk gets.
func (w *formWalk) send() {
	const button = "form[action$='/submit'] button"
	w.open(w.draft + "/check")
	if questions := slices.Sorted(maps.Keys(w.last)); len(questions) > 0 && w.random.IntN(2) == 0 {
		w.changeInOtherWindow(questions[0])
		w.activates(button).sees("Chưa nộp")
	}

	w.window.get(w.draft + "/form")
	for question, typed := range w.last {
		w.sees(typed.value)
		if got := w.window.form("/form").values.Get(question); got != typed.value {
			w.t.Errorf("%s = %q, want %q", question, got, typed.value)
		}
	}

	checked := w.rows(`.group:has(a[href*="/questions/"], a[href*="/form?"])`)
	w.activates(button).sees("Đã nộp hồ sơ")
	submission := strings.Replace(w.path(), "/vi/", "/vi/desk/", 1)
	w.world.at(w.aCase.office, submission)
	atDesk := w.rows("main")
	for _, row := range checked {
		const herName = ": Nguyễn Thị Hồng"
		i := slices.Index(atDesk, row)
		if i < 0 && strings.HasSuffix(row, herName) { // the desk labels it with her role
			i = slices.IndexFunc(atDesk, func(r string) bool { return strings.HasSuffix(r, herName) })
		}
		if i < 0 {
			w.t.Fatalf("the check showed %q; the rest at the desk is %q", row, atDesk)
		}
		atDesk = slices.Delete(atDesk, i, i+1)
	}
}

// rows are the questions in a part of the page, each with its answer.
func (w *formWalk) rows(part string) []string {
	return strings.Split(w.eval(fmt.Sprintf(`[...document.querySelectorAll(%q)]
		.map(e => (e.textContent + ": " + e.nextElementSibling.textContent).replace(/\s+/g, " ")).join("\n")`,
		part+" dt")), "\n")
}
