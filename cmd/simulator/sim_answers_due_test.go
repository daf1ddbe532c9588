package simulator_test

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// checkDue holds the API's due date against the model.
func (t *turn) checkDue(d *toldDossier, v chainView) {
	if v.Accepted.IsZero() {
		return
	}
	t.checkTimes(d, v)

	e := t.expect(d, v)
	switch {
	case !t.reach.canAnswer("due dates", e.unknown()):
		t.checkDueHasReason(d, v)
	case !e.allows(v.Due):
		t.fail("%s of %s is due on %v, want %v: %v", v.Code, d.procedure, v.Due, e, v.timeline)
	}

	if !v.Due.IsZero() {
		d.due = toldDue{t.toldAt(v.at), v.Due, v.dueMoves()}
	}
}

func (e expectation) hasDate() bool { return !e.onItsWay && !e.latest.Stands() }

// allows tells whether a due date is right, to the minute.
func (e expectation) allows(due time.Time) bool {
	if !e.hasDate() {
		return due.IsZero()
	}
	return !due.Before(e.earliest.Promised.Truncate(time.Minute)) && !due.Truncate(time.Minute).After(e.latest.Promised)
}

func (e expectation) String() string {
	if !e.hasDate() {
		return "no date"
	}
	return fmt.Sprintf("%s to %s", i18n.VI.Time(e.earliest.Promised), i18n.VI.Time(e.latest.Promised))
}

// checkTimes wants the actions on which deadlines depend in the history at their true times.
func (t *turn) checkTimes(d *toldDossier, v chainView) {
	if t.lossSince(d.at) {
		return
	}

	events := []string{"accepted", "asked", "supplemented", "duty_asked", "duty_settled", "decided", "reopened"}
	acceptance := toldAction{told: d.accepted, chain: v.ID, event: "accepted"}
	for _, a := range append(slices.Clip(d.actions), acceptance) {
		isIt := func(line stampedLine) bool { return line.Event == a.event && line.At.Sub(a.at).Abs() <= clockSlack }
		atKeeper := a.chain == v.ID && a.office == v.at
		if atKeeper && slices.Contains(events, a.event) && !slices.ContainsFunc(v.timeline, isIt) {
			t.fail("%s lacks %q at %v: %v", v.Code, a.event, a.at.In(directory.Zone), v.timeline)
		}
	}
}

// checkDueHasReason lets a due date that the model cannot tell change only by an action that says why.
func (t *turn) checkDueHasReason(d *toldDossier, v chainView) {
	was := d.due
	changed := !v.Due.IsZero() && !was.date.Equal(v.Due)
	if changed && was.moves == v.dueMoves() && !t.lossSince(was.at) {
		t.fail("%s was due on %v, and is due on %v without a reason: %v", v.Code, was.date, v.Due, v.History)
	}
}

// dueEvents may move a due date.
var dueEvents = []string{
	"accepted", "supplemented", "extended", "duty_settled", "progressed", "reopened", "interrupted",
	"case_corrected",
}

func (v chainView) dueMoves() int { return v.count(dueEvents...) }

var shownDue = regexp.MustCompile(`class="due-date"><span>[^<]*</span> <b><time datetime="([^"]{19})`)

// showsDue holds the due date on a page against the model. A page may leave it out once the dossier has ended.
func (b *browser) showsDue(d *toldDossier, v chainView) *browser {
	e := b.t.expect(d, v)
	found := shownDue.FindStringSubmatch(b.body)
	if !e.hasDate() || found == nil && v.Status.Ended() {
		return b
	}

	if !b.t.reach.canAnswer("dates on pages", e.unknown()) {
		return b
	}
	if found == nil {
		b.t.fail("%s has no due date, want %v: %v", v.Code, e, b)
	}

	due, err := time.ParseInLocation("2006-01-02T15:04:05", found[1], directory.Zone)
	b.t.fatal(err)
	if !e.allows(due) {
		b.t.fail("%s is shown as due on %v, want %v: %v", v.Code, due, e, b)
	}
	return b.shows(i18n.VI.Date(due) + ", " + i18n.VI.Clock(due))
}

// askDueDate has an applicant look for the due date at the keeper's portal, and on the receipt.
func (t *turn) askDueDate() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isOpenCase() && d.code != "" })
	time.Sleep(time.Second) // for news to arrive
	v := t.lookUp(d)
	t.say("%s", v.Code)

	t.checkDue(d, v)
	t.track(d, v).ok().showsDue(d, v)
	if d.hasAccount {
		t.portal(v.at, d.applicant).get("/dossiers/"+d.alias).ok().showsDue(d, v)
	}
	t.checkSlip(d, v)
}

// checkSlip wants on the printed receipt the due date of when it was given, unless the dossier had yet to arrive.
func (t *turn) checkSlip(d *toldDossier, v chainView) {
	e := t.expect(d, v)
	if e.unknown() != "" || e.onItsWay || v.count("arrived") > 0 {
		return
	}

	printed := t.desk(v.at, clerk).get("/desk/sheets/" + v.ID + "/receipt").ok().printedText()
	const layout = `15\s*giờ\s*04\s*phút,?\s*ngày\s*02/01/2006`
	want := e.earliest.First.Format(layout) + "|" + e.latest.First.Format(layout)
	if !regexp.MustCompile(want).MatchString(printed) {
		t.fail("the receipt of %s does not promise %v: %s", v.Code, e.latest.First, printed)
	}
	t.reach.noteAnswer("dates on receipts", true)
}
