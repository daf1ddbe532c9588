package simulator_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

// allSteps are more than any route takes.
const allSteps = 30

// straightWay are the actions that bring a dossier nearer to its result, the most pressing first.
var straightWay = []string{
	"accept", "receive", "complete", "answer", "settle_duty", "opine", "report", "confirm_arrival", "return", "forward",
	"review", "step", "decide",
	"reopen", // after a recall
}

// A casePage is an officer at the page of a chain.
type casePage struct {
	*browser
	dossier *toldDossier
	chain   chainView
	offers  map[string]string // the addresses of the actions, by their names
	main    string            // the action of the main button
	wayward bool              // the officer chooses by the dice, and not what leads to an approval
	typed   []string          // pairs of names and values that go before the usual ones
}

func (t *turn) openCase(d *toldDossier, v chainView, officer post) *casePage {
	c := &casePage{browser: t.desk(v.at, officer).get(v.page()).ok(), dossier: d, chain: v, offers: map[string]string{}}
	for e := range c.page.Main().All("a", "form") {
		address := e.Get("href") + e.Get("action")
		name := actionAt(address)
		if name == "" {
			continue
		}
		c.offers[name] = address
		if strings.Contains(e.Get("class"), "case-main") {
			c.main = name
		}
	}
	return c
}

func (t *turn) workSomeSteps() {
	d := pick(t, t.dossiers, (*toldDossier).isOpenCase)
	t.say("%s", d.name())
	t.workOn(d, 1)
	t.try(func() { t.workOn(d, oneOf(t, 0, 2, allSteps)) })
}

// workOn takes a dossier some steps along its route, at whichever office has it. It stops at any of some states.
func (t *turn) workOn(d *toldDossier, steps int, until ...dossier.Status) chainView {
	for ; ; steps-- {
		root := t.lookUp(d)
		if steps == 0 || root.Status.Ended() || slices.Contains(until, root.Status) {
			return root
		}
		advance := func(v chainView) {
			c := t.openCase(d, v, oneOf(t, head, deputy))
			if until == nil || !slices.Contains(until, t.lookUp(d).Status) { // a report may have arrived meanwhile
				c.advance()
			}
		}
		advanced := slices.ContainsFunc(t.chainsOf(root), func(v chainView) bool {
			return !v.Status.Ended() && t.try(func() { advance(v) })
		})
		if !advanced {
			t.pass("%s waits", d.name())
		}
		if root.Status == dossier.StatusWaiting {
			time.Sleep(time.Second) // for a report to arrive
		}
	}
}

// advance presses the main button, or else does the first action of the straight way that is taken.
func (c *casePage) advance() {
	do := c.do
	if c.t.ordinary {
		do = func(name string) { c.mustDo(name) }
		if c.says("Hồ sơ đã thay đổi, cần trình lại") { // an outdated proposal can be read, but not signed
			delete(c.offers, "review")
		}
	}

	for _, name := range slices.Concat([]string{c.main}, straightWay) {
		if c.offers[name] != "" && c.t.try(func() { do(name) }) {
			return
		}
	}
	c.t.pass("%s is %s at %s, which offers %v", c.chain.Code, c.chain.Status, c.office, c.offered())
}

func (c *casePage) offered() []string { return slices.Sorted(maps.Keys(c.offers)) }

// takeAnyAction does a few things that a dossier's page offers, needed or not.
func (t *turn) takeAnyAction() {
	alsoEnded := t.oneIn(3)
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isOpenCase() || alsoEnded && d.isCasework() })
	t.say("%s", d.name())
	one := func() {
		root := t.lookUp(d)
		c := t.openCase(d, oneOf(t, t.chainsOf(root)...), oneOf(t, head, deputy, clerk))
		c.wayward = true
		c.do(t.rarest(c.offered()))
		t.lookUp(d)
	}
	one()
	for range t.IntN(4) {
		t.try(func() { t.workOn(d, t.IntN(2)) })
		t.try(one)
	}
}

// rarest chooses an action. It favours those that few pages offer.
func (t *turn) rarest(names []string) string {
	everywhere := []string{"stop", "discontinue", "delivery", "scan", "register", "rectify"}
	if name := oneOf(t, names...); !slices.Contains(everywhere, name) {
		return name
	}
	return oneOf(t, names...)
}

// stopOnTheWay stops a dossier that another office has. That office may have decided already.
func (t *turn) stopOnTheWay() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isOpenCase() && d.procedure == landCertificate })
	t.say("%s", d.name())
	t.workOn(d, allSteps, dossier.StatusWaiting)
	t.openCase(d, t.workOn(d, oneOf(t, 1, 3)), head).do("stop")
}

// interjecting makes a move of an action that few dossiers offer. It files one, and works until it is offered.
func interjecting(procedure, action string) func(*turn) {
	return func(t *turn) {
		d := &toldDossier{applicant: t.somebody(), keeper: t.someCommune(), procedure: procedure}
		t.fileAtCounter(d)
		t.dossiers = append(t.dossiers, d)
		t.say("%s", d.name())
		for range 4 {
			if c := t.openCase(d, t.chainsOf(t.workOn(d, 1))[0], head); c.offers[action] != "" {
				c.do(action)
				return
			}
		}
		t.pass("%s is not offered", action)
	}
}

// declareOutage puts off the due dates of an office, because an outside system has been down for two days.
func (t *turn) declareOutage() {
	b := t.desk(t.someCommune(), head).get("/desk/outages")
	b.complete(b.form("/outages"), t.uniquePDF("file"), "other", t.uniqueNote(),
		"from", "8h "+i18n.VI.Day(today().AddDays(-2)))
	b.complete(b.form("/order"), nil, "field", "*")
	if t.oneIn(2) {
		b.endOutage(today().AddDays(-2).Time().Add(8*time.Hour), time.Now(), "*")
	}
}

// endAllDossiers brings every dossier to its result. It stops only those whose public posting has days to last.
func (t *turn) endAllDossiers() {
	t.runJobs()
	for _, d := range t.dossiers {
		if !d.isCasework() || !t.try(func() { t.lookUp(d) }) {
			continue
		}
		t.notes = nil
		for attempt := 0; d.ended.IsZero(); attempt++ {
			if attempt == 4 {
				t.fail("%s of %s cannot be ended: %s", d.name(), d.procedure, strings.Join(t.notes, "\n"))
			}
			if !t.try(func() { t.workOn(d, allSteps) }) {
				t.try(func() { t.endWaiting(d) })
			}
		}
	}
}

func (t *turn) endWaiting(d *toldDossier) {
	root := t.lookUp(d)
	isPosted := func(v chainView) bool { // the step has other names in the whole catalogue
		return v.Step == "post" || t.ordinary && t.openCase(d, v, head).offers["remark"] != ""
	}
	if slices.ContainsFunc(t.chainsOf(root), isPosted) {
		t.openCase(d, root, head).do("discontinue")
		time.Sleep(time.Second) // for the office in charge to agree
		return
	}
	if slices.ContainsFunc(t.notes, func(note string) bool { return strings.Contains(note, "cần thu hồi lại") }) {
		for _, v := range t.chainsOf(root) { // the page has asked to repeat a lost recall
			t.try(func() { t.openCase(d, v, head).do("recall") })
		}
		t.notes = nil
	}
	t.runJobs()
	time.Sleep(10 * time.Second)
}
