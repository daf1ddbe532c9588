package simulator_test

import (
	"net/http"
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	webclient "motcua/node/testkit/browser"
)

// raceTheme has two officers open forms of one dossier, before either sends hers.
func raceTheme() theme {
	return theme{actions: []move{
		{name: "two-officers", weight: 3, do: (*turn).raceOnDossier},
		{name: "two-cashiers", weight: 1, do: (*turn).raceAtTill},
	}}
}

// sendBoth sends two forms, at the same instant or one after the other. It returns those that are confirmed.
func (t *turn) sendBoth(forms [2]*filledForm) (confirmed []*filledForm) {
	defer useThreads(len(forms))() // so that the two requests can overlap anywhere

	var answers [2]struct {
		to   *http.Request
		page *webclient.Page
		err  error
	}
	var sending sync.WaitGroup
	together := t.oneIn(2)
	for i, f := range forms {
		a := &answers[i]
		a.to = f.postOf(f.filled, nil)
		sending.Go(func() { a.page, a.err = webclient.Load(f.client, a.to) })
		if !together {
			sending.Wait()
		}
	}
	sending.Wait()

	for i, a := range answers {
		if b := forms[i].showAnswer(a.to, a.page, a.err); !b.refused() && !b.waitsForSecond() {
			confirmed = append(confirmed, forms[i])
		}
	}
	t.say("%s and %s (together: %t): %d confirmed", forms[0].action, forms[1].action, together, len(confirmed))
	t.reach.noteAnswer("races", len(confirmed) > 0)

	switch {
	case len(confirmed) == 0 && !forms[0].lacksAnswer() && !forms[1].lacksAnswer():
		t.fail("both are refused: %v, and %v", forms[0].refusal(), forms[1].refusal())
	case len(confirmed) == 2 && excludeEachOther(forms[0].action, forms[1].action):
		t.fail("both %s and %s are confirmed: %v", forms[0].action, forms[1].action, forms[1].browser)
	}
	return confirmed
}

// excludeEachOther tells whether only one of two actions may be done, in whichever order they come.
func excludeEachOther(a, b string) bool {
	groups := [][]string{
		{"accept", "refuse"},
		{"refuse", "stop", "discontinue", "serve", "return"},
		{"decide", "stop", "serve"},
		{"step", "undo_step"},
	}
	hasBoth := func(group []string) bool { return slices.Contains(group, a) && slices.Contains(group, b) }
	return a == b || slices.ContainsFunc(groups, hasBoth)
}

// raceOnDossier has two officers meet at a few steps of a dossier.
func (t *turn) raceOnDossier() {
	d := pick(t, t.dossiers, (*toldDossier).isOpenCase)
	t.say("%s", d.name())
	t.workOn(d, oneOf(t, 0, 0, 1, 3))
	t.raceOnce(d)

	for range t.IntN(4) {
		t.try(func() {
			t.workOn(d, t.IntN(2))
			t.raceOnce(d)
		})
	}
}

func (t *turn) raceOnce(d *toldDossier) {
	v := t.chainAtWork(d)
	officers := oneOf(t, [2]post{clerk, second}, [2]post{deputy, head}, [2]post{deputy, head})
	pages := [2]*casePage{t.openCase(d, v, officers[0]), t.openCase(d, v, officers[1])}

	var forms [2]*filledForm
	var before [2]int
	for i, action := range t.rivalActions(pages[0]) {
		forms[i] = pages[i].fillIn(action)
		before[i] = len(t.actionsBy(officers[i], v, action))
	}
	confirmed := t.sendBoth(forms)
	if isSignature(forms[0].action) && !pages[0].issue() {
		t.pass("the decision waits for the records clerk")
	}

	for i, f := range forms {
		added := t.actionsBy(officers[i], v, f.action)[before[i]:]
		t.checkRecorded(f, added, slices.Contains(confirmed, f))
	}

	// Only the history knows which of the two came first.
	slices.SortFunc(confirmed, func(a, b *filledForm) int { return a.recorded.place - b.recorded.place })
	for _, f := range confirmed {
		f.noteConfirmed()
	}
	t.lookUp(d)
}

// chainAtWork is a part of a dossier that another office works on, or else its root.
func (t *turn) chainAtWork(d *toldDossier) chainView {
	root := t.lookUp(d)
	for _, v := range t.chainsOf(root) {
		if !v.Status.Ended() {
			return v
		}
	}
	return root
}

// rivalActions are mostly the next action of the route, twice.
func (t *turn) rivalActions(c *casePage) [2]string {
	offered := c.plainOffers()
	one, other := oneOf(t, offered...), oneOf(t, offered...)
	next := slices.IndexFunc(straightWay, func(action string) bool { return slices.Contains(offered, action) })
	if next >= 0 && !t.oneIn(4) {
		one = straightWay[next]
	}

	// A signature may wait for the records clerk, so another action may rightly overtake it.
	if t.oneIn(2) || isSignature(one) || isSignature(other) {
		return [2]string{one, one}
	}
	return oneOf(t, [2]string{one, other}, [2]string{other, one})
}

// A signedLine is a line of a history with its officer.
type signedLine struct {
	Event, Actor, Step string
	Office             directory.OfficeCode
	place              int // in the history
}

// actionsBy are the lines of a chain's history in which an officer has done an action.
func (t *turn) actionsBy(officer post, v chainView, action string) (lines []signedLine) {
	var read struct{ History []signedLine }
	t.callAPI(v.at, "/dossiers/"+v.ID, nil).decode(&read)

	for i, line := range read.History {
		isHers := line.Actor == officer.at(v.at).Name && line.Office == v.at
		if isHers && slices.Contains(eventsOf(action), line.Event) {
			line.place = i
			lines = append(lines, line)
		}
	}
	return lines
}

// checkRecorded wants a confirmed action once in the history, and a refused one not at all.
func (t *turn) checkRecorded(f *filledForm, added []signedLine, confirmed bool) {
	// A part's apology extends its root in the officer's name. After a merger, one office can have both.
	if len(added) == 2 && added[0].Event == "apologised" && added[1].Event == "extended" {
		added = added[:1]
	}

	switch {
	case confirmed != (len(added) > 0):
		t.fail("%s (confirmed: %t) has added %v to the history: %v", f.action, confirmed, added, f.browser)
	case len(added) > 1 && f.action != "forward": // that may ask several offices
		t.fail("%s is in the history more than once: %v", f.action, added)
	case confirmed && f.action == "step" && added[0].Step != f.chain.Step:
		t.fail("the form was for the step %q, and has finished %q", f.chain.Step, added[0].Step)
	case confirmed:
		f.recorded = added[0]
	}
}

// noteConfirmed adds an action to the record, and does what follows it at once.
func (f *filledForm) noteConfirmed() {
	t, d := f.t, f.dossier
	f.note(f.recorded.Event, f.sent)
	if f.recorded.Event == "stop_asked" {
		d.requests = append(d.requests, toldAction{told: t.toldAt(f.office), event: "discontinued", form: f.sent})
	}

	switch f.action {
	case "accept":
		t.tellCode(d, f.find(dossierCode))
	case "decide", "undo_decision", "recall", "reopen":
		d.correct = false
	}
	if isSignature(f.action) {
		f.confirmHandSigning()
	}
}

// raceAtTill has two cashiers take one debt, perhaps as they return its result. Then both may refund one payment.
func (t *turn) raceAtTill() {
	b, d, before := t.someDebt()
	debt := t.askedFor(d, b.link("/pay").form("/pay"))
	v := t.lookUp(d)
	if d.isCasework() && t.oneIn(2) {
		v = t.workOn(d, allSteps, dossier.StatusDone)
	}

	var forms [2]*filledForm
	for i, cashier := range []post{clerk, second} {
		c := t.openCase(d, v, cashier)
		action, prefix := "pay", ""
		if c.offers["return"] != "" && t.oneIn(2) {
			action, prefix = "return", "pay-"
		}
		forms[i] = c.fillIn(action)
		forms[i].filled.Fill(prefix+"means", "1")
		t.tearOffReceipt(forms[i].filled, prefix)
	}

	earlier := len(t.actionsBy(second, v, "pay"))
	if len(t.sendBoth(forms)) == 0 {
		t.fail("nobody can take the fee: %s", forms[0].refusal())
	}
	taker := forms[0]
	if len(t.actionsBy(second, v, "pay")) > earlier {
		taker = forms[1]
	}
	t.noteBookings(taker.browser, d, before, debt)

	if v = t.lookUp(d); t.oneIn(2) {
		t.try(func() { t.raceToRefund(d, v, debt) })
	}
}

// tearOffReceipt types a paper receipt that no other form gets, if the form needs one.
func (t *turn) tearOffReceipt(f webclient.Form, prefix string) {
	if f.Values.Has(prefix+"series") && !f.Values.Has("payer") {
		f.Fill(t.nextOfPad(prefix)...)
		t.money.pad++
	}
}

// raceToRefund has two cashiers give the latest payment back.
func (t *turn) raceToRefund(d *toldDossier, v chainView, amount int) {
	before := t.desk(v.at, clerk).bill(d)
	forms := [2]*filledForm{t.openCase(d, v, clerk).fillIn("refund"), t.openCase(d, v, second).fillIn("refund")}
	for _, f := range forms {
		payments := f.filled.Choices["payment"]
		f.filled.Fill("payment", payments[len(payments)-1])
	}

	for _, f := range forms { // neither refunds alone
		webclient.Load(f.client, f.postOf(f.filled, nil))
	}
	t.confirmAll(v.at)
	for _, f := range t.sendBoth(forms) {
		t.noteBookings(f.browser, d, before, -amount)
	}
	time.Sleep(time.Second) // a payment in the same instant would count as a replacement
}
