package simulator_test

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// mustDo does an action that the page offers, with pairs of names and values. See [turn.insist].
func (c *casePage) mustDo(name string, typed ...string) {
	c.typed = typed
	c.t.insist(c.office, func() { c.do(name) })
}

// note records an action that a page has confirmed.
func (c *casePage) note(event string, form url.Values) {
	a := toldAction{told: c.t.toldAt(c.office), chain: c.chain.ID, event: event, form: form}
	c.dossier.actions = append(c.dossier.actions, a)
}

// someCase has a signatory open a few dossiers, until the page of one of their chains fits.
func (t *turn) someCase(fits func(*casePage) bool) *casePage {
	var tried []*toldDossier
	for {
		d := pick(t, t.dossiers, func(d *toldDossier) bool {
			return d.isAtWork() && d.inCharge != "" && !slices.Contains(tried, d) && len(tried) < 8
		})
		for _, v := range t.chainsOf(t.lookUp(d)) {
			if c := t.openCase(d, v, oneOf(t, head, deputy)); fits(c) {
				t.say("%s of %s at %s", d.name(), d.procedure, v.at)
				return c
			}
		}
		tried = append(tried, d)
	}
}

// whereOffered makes a move of what is done at a page that offers an action.
func whereOffered(action string, do func(*casePage)) func(*turn) {
	return func(t *turn) {
		c := t.someCase(func(c *casePage) bool { return c.offers[action] != "" })
		do(c)
		t.lookUp(c.dossier)
	}
}

// askedOn is the day on which the applicant was asked for what she has not brought yet, or "".
func (d *toldDossier) askedOn() (day directory.Date) {
	for _, a := range d.actions {
		switch a.event {
		case "asked":
			day = directory.DateOf(a.at)
		case "supplemented", "reopened":
			day = ""
		}
	}
	return day
}

func (d *toldDossier) isAtWork() bool { return d.isOpenCase() && d.askedOn() == "" }

// doDeskWork takes a dossier further. Those that the dice overlook become late.
func (t *turn) doDeskWork() {
	d := pick(t, t.dossiers, (*toldDossier).isAtWork)
	t.say("%s of %s", d.name(), d.procedure)
	t.workOn(d, 1)
	t.try(func() { t.workOn(d, oneOf(t, 0, 2, allSteps, allSteps)) })
}

func (t *turn) askForSupplement() {
	t.someCase(func(c *casePage) bool { return c.offers["ask"] != "" }).mustDo("ask")
}

// bringSupplement answers a request of an earlier day, at the portal or at the counter.
func (t *turn) bringSupplement() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool {
		return d.isOpenCase() && d.askedOn() != "" && d.askedOn() < today()
	})
	t.say("%s, asked on %s", d.name(), d.askedOn())

	c := t.openCase(d, t.lookUp(d), clerk)
	if !d.hasAccount || !t.isOnline(d.keeper) {
		c.mustDo("complete")
		return
	}

	t.insist(d.keeper, func() {
		b := t.portal(d.keeper, d.applicant).get("/dossiers/" + d.name())
		b.submitDraft(b.fill("/reply").draftPath())
	})
	c.note("supplemented", nil)
}

func (c *casePage) extendLimit() {
	due := max(today(), directory.DateOf(c.t.lookUp(c.dossier).Due), directory.DateOf(c.chain.Due))
	until := firstWorkingDay(due.AddDays(1 + c.t.IntN(10)))
	c.mustDo("extend", "until", i18n.VI.Day(until))
}

// chooseAnotherCase changes each answer about the case that the dossier's form leaves free.
func (c *casePage) chooseAnotherCase() {
	f := c.link("/case").form("/case")
	var typed []string
	for _, control := range caseControls(f) {
		others := slices.DeleteFunc(f.Choices[control], func(option string) bool { return option == f.Values.Get(control) })
		if len(others) > 0 {
			typed = append(typed, control, oneOf(c.t, others...))
		}
	}
	if typed == nil {
		c.t.pass("the form decides the case")
	}

	c.mustDo("case", typed...)
	c.dossier.correct = false // this case may need other documents
}

func (c *casePage) addScan() { c.mustDo("scan") }

func (c *casePage) withdraw() {
	c.mustDo("stop")
	if c.t.lookUp(c.dossier).count("stopped") > 0 { // else it waits for another office
		c.note("stopped", c.sent)
	}
}

func (c *casePage) proposeRejection() {
	if c.offers["settle_duty"] != "" {
		c.t.pass("the decision waits for the tax office")
	}
	if c.get(c.offers["draft"]).page.Main().Addresses("button", "formaction", "?propose") == nil {
		c.t.pass("the draft can only be saved at this step")
	}

	c.mustDo("draft", "outcome", "rejected")
	c.dossier.correct = false
	c.t.try(func() { c.t.workOn(c.dossier, 1) })
}

// fileThroughCentre has the centre receive a dossier for a department. One of them changes it when work has begun.
func (t *turn) fileThroughCentre() {
	byCase := !t.oneIn(3)
	d := t.newApplication(t.someProcedure(func(p directory.Procedure) bool {
		return p.Code == investment || byCase && t.hasNode(p.Office) && t.catalogue.byCase[p.Code]
	}))
	d.keeper = centre
	t.receiveAtCounter(d)

	t.try(func() {
		root := t.lookUp(d)
		chains := t.chainsOf(root)
		if len(chains) == 1 {
			t.pass("%s has not arrived", d.name())
		}

		part := t.openCase(d, chains[0], head)
		if !byCase {
			part.extendLimit()
			return
		}
		part.addScan()
		t.openCase(d, root, clerk).chooseAnotherCase()
	})
}

// confirmHandSigning confirms that the sheets which wait for a pen are signed and stamped.
func (c *casePage) confirmHandSigning() {
	if c.dossier.leftUnsigned {
		return
	}

	b := c.t.desk(c.office, head).get(handPile).ok()
	f, waits := b.page.Main().FindForm(handPile)
	if sheets := slices.DeleteFunc(f.Choices["entry"], isEntryRef); waits && len(sheets) > 0 {
		f.Values["entry"] = sheets
		b.send(f, nil).ok()
		c.t.say("by hand")
	}
}

const handPile = "/desk/by-hand"

// isEntryRef tells a certification in that pile from the sheet of a result.
func isEntryRef(ref string) bool { return strings.Contains(ref, "-") }
