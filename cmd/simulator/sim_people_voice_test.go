package simulator_test

import (
	"path"
	"slices"
	"strings"
	"time"
)

type toldComplaint struct {
	toldText
	sender   *person // nil without an account
	code     string
	answers  []toldText
	passedOn []told
}

func (c *toldComplaint) page() string { return "/complaints/" + c.code }

// complain sends a complaint or feedback to any commune, from a portal or a desk.
func (t *turn) complain() {
	who, at := t.somebody(), t.someCommune()
	c := &toldComplaint{}
	var b *browser
	if t.oneIn(3) {
		b = t.desk(at, clerk).get("/desk/complaints/new")
	} else {
		b = t.portal(at, who).get("/complaints/new")
		c.sender = who
	}
	c.words = t.uniqueNote()
	f := b.form("/new")
	b.send(f, nil, "kind", oneOf(t, f.Choices["kind"]...), "office", string(t.someCommune()), "words", c.words,
		"name", who.Name, "phone", who.Phone, "address", who.Address).ok()
	c.told = t.toldAt(at)
	c.code = path.Base(b.url.Path)
	b.send(f, nil).shows(c.code, c.words) // a double click
	t.lives.complaints = append(t.lives.complaints, c)
	t.say("%s from %s", c.code, at)
	for range t.IntN(3) {
		t.try(func() { t.handleComplaint(c) })
	}
}

func (t *turn) handleSomeComplaint() {
	c := pick(t, t.lives.complaints, func(*toldComplaint) bool { return true })
	t.say("%s", c.code)
	if !t.oneIn(4) {
		t.handleComplaint(c)
		return
	}
	t.guest(t.someCommune()).get(c.page()).ok().actOnComplaint(c)
}

func (t *turn) handleComplaint(c *toldComplaint) {
	time.Sleep(time.Second) // for it to arrive
	action, answer := oneOf(t, t.desksWith(c)...).actOnComplaint(c)
	c.answers = append(c.answers, answer)
	if action == "pass_on" {
		c.passedOn = append(c.passedOn, answer.told)
	}
}

// desksWith are the heads who can act on a complaint, at its page.
func (t *turn) desksWith(c *toldComplaint) (desks []*browser) {
	for _, code := range t.openOffices() {
		b := t.desk(code, head).get("/desk" + c.page())
		if len(b.complaintActions(c)) > 0 {
			desks = append(desks, b)
		}
	}
	return desks
}

func (b *browser) complaintActions(c *toldComplaint) []string {
	return slices.DeleteFunc(b.links(c.page()+"/"), func(to string) bool { return strings.Contains(to, "/letters/") })
}

// actOnComplaint does something that the page offers, mostly the first.
func (b *browser) actOnComplaint(c *toldComplaint) (action string, _ toldText) {
	t, offered := b.t, b.complaintActions(c)
	address := oneOf(t, offered...)
	address = oneOf(t, address, offered[0])
	words := t.uniqueNote()
	b.complete(b.get(address).form(address), nil, "words", words, "office", string(t.someCommune()))
	t.say("%s at %s", path.Base(address), b.office)
	return path.Base(address), toldText{t.toldAt(b.office), words}
}

// checkComplaints wants every portal to show each answer, and an open case to have a desk.
func (t *turn) checkComplaints() {
	for _, c := range t.lives.complaints {
		if t.complaintMayBeGone(c) {
			continue
		}
		want := []string{c.code, c.words}
		for _, answer := range c.answers {
			if !t.mayBeLost(answer.told) {
				want = append(want, answer.words)
			}
		}
		isOpen := true
		for _, code := range t.openOffices() {
			b := t.guest(code).get(c.page()).shows(want...)
			isOpen = isOpen && len(b.links("/withdraw")) > 0
		}
		if desks := t.desksWith(c); len(desks) > 1 || isOpen && len(desks) == 0 {
			t.fail("%d offices can act on %s", len(desks), c.code)
		}
	}
}

// complaintMayBeGone tells whether an office may have destroyed a case, or lost it for good.
func (t *turn) complaintMayBeGone(c *toldComplaint) bool {
	covers := func(l *toldList) bool { return c.at.Year()+shortRetentionYears < l.at.Year() }
	lost := t.mayBeLost(c.told) || t.isPastResending(c.told)
	return slices.ContainsFunc(t.reforms.lists, covers) || lost || slices.ContainsFunc(c.passedOn, t.isPastResending)
}

type toldMessage struct {
	toldText
	dossier *toldDossier
}

func (d *toldDossier) isFollowedOnline() bool {
	return d.hasAccount && !d.applicant.dead && !d.applicant.closed
}

// writeMessage has an applicant ask about a dossier. The office may answer, or mark the question as settled.
func (t *turn) writeMessage() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isOpenCase() && d.isFollowedOnline() })
	write := func(b *browser) {
		words := t.uniqueNote()
		b.complete(b.form("/messages"), nil, "text", words)
		t.lives.messages = append(t.lives.messages, toldMessage{toldText{t.toldAt(b.office), words}, d})
	}
	v := t.lookUp(d)
	write(t.portal(t.someCommune(), d.applicant).get("/dossiers/" + d.alias + "/messages"))
	t.say("%s", d.name())
	time.Sleep(time.Second) // for it to arrive
	t.try(func() {
		b := t.desk(v.at, clerk).get(v.page() + "/messages")
		switch t.IntN(3) {
		case 0:
			write(b)
		case 1:
			b.fill("/settle").ok()
		}
	})
}

func (t *turn) checkMessages() {
	for _, m := range t.lives.messages {
		if t.mayBeGone(m.dossier) || t.mayBeLost(m.told) {
			continue
		}
		v := t.lookUp(m.dossier)
		thread := t.callAPI(v.at, "/dossiers/"+v.ID+"/messages", nil).body
		if n := strings.Count(thread, m.words); n > 1 || n == 0 && !t.isPastResending(m.told) {
			t.fail("%s has %q %d times: %s", m.dossier.name(), m.words, n, thread)
		}
	}
}

func (t *turn) rateDossier() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isCasework() && d.code != "" && !d.ended.IsZero() })
	b := t.openWith(t.someCommune(), d, t.secretOf(t.lookUp(d))).get("/dossiers/" + d.code + "/rate")
	b.fill("/rate", "grade", oneOf(t, "1", "2", "3"), "words", t.uniqueNote()).ok()
	t.say("%s", d.name())
}
