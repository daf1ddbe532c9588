package simulator_test

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/action"
	webclient "motcua/node/testkit/browser"
	"motcua/node/testkit/mock/trustmock"
)

var actionAddress = regexp.MustCompile(`/desk/(?:dossiers|submissions)/[^/]+/(\w+)|/desk/(return)\?`)

// actionAt names the action of an address, "" for none. An action that package action gains is played without more
// ado, unless it takes a dossier out of the books.
func actionAt(address string) string {
	found := actionAddress.FindStringSubmatch(address)
	if found == nil {
		return ""
	}
	name := cmp.Or(found[1], found[2])
	e, listed := action.Named(name)
	others := []string{"draft", "review", "stands", "correct_answer", "dispatch", "came_back"}
	if listed && e.Group != action.Fee && e.Kind != action.EndedInError || slices.Contains(others, name) {
		return name
	}
	return ""
}

// do does an action that the page offers, and notes what the officer is told.
func (c *casePage) do(name string) {
	address := c.offers[name]
	switch {
	case address == "":
		c.t.pass("%s is not among %v", name, c.offered())
	case name == "accept":
		f := c.get(c.chain.page()).form("/accept")
		if c.t.ordinary && !f.Values.Has("fee-0") { // the fee is known
			c.t.claimRelief(f, "relief")
		}
		c.complete(f, nil)
		if c.waitsForSecond() {
			c.t.pass("the clerk has sent the offer herself")
		}
		c.t.tellCode(c.dossier, c.find(dossierCode))
	case name == "review":
		c.review()
	default:
		c.fillAction(name, c.get(address).ok().form("/"+name))
	}
	c.t.say("%s", name)
	c.t.cases.done++
	event, form := eventOf(name), c.sent
	if c.chain.Root != "" {
		event = cmp.Or(eventsOfParts[name], event)
	}
	if name == "review" || name == "decide" || name == "correct" {
		if !c.issue() {
			return
		}
		c.confirmHandSigning()
	}
	if name == "register" {
		c.confirmHandSigning()
	}
	if event != "" && (name != "rectify" || c.chain.Root == "") { // a part only asks the root to rectify
		c.dossier.actions = append(c.dossier.actions, toldAction{c.t.toldAt(c.office), c.chain.ID, event, form})
	}
	if name == "accept" && form.Get("relief") != "" {
		c.note("charged", url.Values{"relief": form["relief"]})
	}
}

// eventsOfParts are what the office in charge records, where another counter has the root.
var eventsOfParts = map[string]string{"extend": "apologised", "scan": "scan_added"}

// eventOf is what the history must have after an action. A stop may have to wait for another office.
func eventOf(name string) string {
	if name == "stop" || name == "discontinue" {
		return ""
	}
	e, _ := action.Named(name)
	return e.Event
}

func (c *casePage) fillAction(name string, f webclient.Form) {
	t, d := c.t, c.dossier
	note := t.uniqueNote()
	typed := append(c.choices(f), "note", note, "reason", note, "pay-means", "0")
	if f.Values.Has("content") && !hasTemplate(f) {
		typed = append(typed, "content", "Chấp thuận đề nghị.")
	}
	var file *webclient.File
	switch name {
	case "ask", "send_back":
		typed = append(typed, "title-0", "Giấy xác nhận", "other-0", "Còn thiếu")
	case "complete":
		file = t.uniquePDF(oneOf(t, c.page.Root().Addresses("input", "name", "file-")...))
		if onPaper := c.page.Root().Addresses("select", "name", "on-paper-"); t.ordinary && len(onPaper) > 0 {
			file = nil
			typed = append(typed, onPaper[0], "originals")
		}
	case "extend":
		due := max(today(), directory.DateOf(c.chain.Due))
		wednesday := due.AddDays(17 - int(due.Time().Weekday()))
		typed = append(typed, "until", i18n.VI.Day(wednesday))
	case "answer", "correct_answer", "came_back":
		file = t.uniquePDF("file")
	case "register":
		if (len(c.chain.Results) == 0 || !c.wayward) && t.dice%4 != 0 {
			file = t.uniquePDF("file")
		}
		typed = append(typed, "number", fmt.Sprint(1+t.IntN(99999)), "day", i18n.VI.Day(today()))
	case "scan":
		f = c.send(f, t.uniquePicture("file"), "do", "add").ok().form("/scan")
		typed = []string{"do", "save", "paper", "-", "title", note, "keep", "true"}
	case "rectify":
		typed = []string{"address", fmt.Sprint("Thôn ", t.Uint32()), "reason", note}
	case "draft":
		f.Action += "?propose"
		d.templated = hasTemplate(f)
		if c.wayward && f.Values.Has("number") && t.dice%3 != 1 {
			typed = append(typed, "number", fmt.Sprintf("%d/KL-UBND", 1+t.dice%9))
		}
	case "decide", "correct":
		if name == "correct" && d.templated && c.chain.Outcome == "approved" && len(c.chain.Results) == 1 &&
			!hasTemplate(f) {
			t.fail("the result of %s came from a template, and its replacement has none", d.name())
		}
		if f.Values.Has("seen") {
			typed = append(typed, "pin", trustmock.PIN)
		} else {
			file = t.uniquePDF("file")
		}
		d.templated = hasTemplate(f)
	case "return", "return_part":
		c.warnsIfOutdated(d, c.chain)
		typed = append(typed, c.cardIfAsked(d)...)
	}
	c.complete(f, file, append(typed, c.typed...)...)
	switch name {
	case "rectify":
		if c.chain.Root == "" {
			d.outdate(c.chain, note)
		}
	case "stop", "discontinue":
		if name == "discontinue" || c.chain.Holder != c.office {
			d.requests = append(d.requests, toldAction{told: t.toldAt(c.office), event: "discontinued", form: c.sent})
		}
	case "stands":
		d.outdated = nil
	case "scan":
		if t.oneIn(2) && !t.ordinary {
			c.complete(c.get(c.offers[name]).link("/strike/").form("/strike/"), nil)
			t.say("strike")
		}
	}
}

// cardIfAsked is what a clerk types of the applicant's card, where a page hands over only against it.
func (b *browser) cardIfAsked(d *toldDossier) []string {
	if !b.says("Hãy xem căn cước của người nhận") {
		return nil
	}
	return []string{"collector", d.applicant.Identity}
}

// choices answers the lists of a form: with the first entry, which agrees or approves, or else by the dice.
func (c *casePage) choices(f webclient.Form) (typed []string) {
	for _, control := range []string{"outcome", "verdict", "how", "of", "cause", "from", "method", "office-1", "result"} {
		switch all := f.Choices[control]; {
		case len(all) == 0:
		case c.wayward:
			typed = append(typed, control, oneOf(c.t, all...))
		case control == "from": // the latest step
			typed = append(typed, control, all[len(all)-1])
		case f.Values.Get(control) == "":
			typed = append(typed, control, all[0])
		}
	}
	return typed
}

func hasTemplate(f webclient.Form) bool {
	isField := func(control string) bool { return strings.HasPrefix(control, "field-") }
	return slices.ContainsFunc(slices.Collect(maps.Keys(f.Values)), isField)
}

// review signs a proposal, or sends it back.
func (c *casePage) review() {
	c.get(c.offers["review"]).ok()
	if c.wayward && c.t.oneIn(2) {
		c.complete(c.form("/back"), nil, "reason", c.t.uniqueNote())
		return
	}
	if c.t.oneIn(3) {
		c.fill("/tick").get(c.offers["review"])
	}
	c.complete(c.form("/desk/signing"), nil, "pin", trustmock.PIN)
}
