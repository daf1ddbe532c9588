package simulator_test

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory"
	"motcua/node/base/i18n"
)

// A figure is a number of an office's report, for one field of work or, without one, for all.
type figure struct{ field, cell string }

// counts are the dossiers that an office must count, by their codes.
type counts struct {
	sure    map[figure][]string
	unknown int    // these may be in any number
	why     string // the model cannot tell one of them
}

// checkEveningCounts reads the reporting month of each office, in ordinary stories.
func (t *turn) checkEveningCounts() {
	if t.ordinary && !t.mended {
		year, month, _ := today().AddDays(-14).Time().Date()
		t.checkCounts(directory.DateOf(time.Date(year, month, 15, 0, 0, 0, 0, directory.Zone)), today())
	}
}

func (t *turn) checkYearCounts() { t.checkCounts(today().AddDays(-365), today()) }

// readReports reads a period that begins and ends near days on which something was done.
func (t *turn) readReports() {
	someDay := func() directory.Date {
		d := pick(t, t.dossiers, (*toldDossier).isCasework)
		return min(today(), directory.DateOf(d.at).AddDays(oneOf(t, -1, 0, 0, 1, 7)))
	}
	a, b := someDay(), someDay()
	t.say("%s to %s", min(a, b), max(a, b))

	t.lookUpAll()
	t.checkCounts(max(min(a, b), max(a, b).AddDays(-365)), max(a, b))
}

func (t *turn) lookUpAll() { t.eachDossier(func(*toldDossier, chainView) {}) }

// checkCounts holds each office's report of some days against the model. The dossiers have just been looked up.
func (t *turn) checkCounts(from, to directory.Date) {
	for _, code := range t.running() {
		attempt := t.whereReadable
		if t.isClosed(code) { // it may have no head
			attempt = t.try
		}
		attempt(func() { t.checkReport(code, from, to) })
	}
}

// checkReport gives the counters a minute to tell an office of what they have received for it.
func (t *turn) checkReport(code directory.OfficeCode, from, to directory.Date) {
	for deadline := time.Now().Add(time.Minute); ; {
		want := t.countsOf(code, from, to)
		err := want.compare(t.figuresOf(code, from, to))
		if err == nil {
			t.reach.canAnswer("reports", want.why)
			return
		}
		if time.Now().After(deadline) {
			t.fail("the report of %s from %s to %s: %v", code, from, to, err)
		}

		for _, counter := range t.running() {
			askAdmin[any](t.world, string(counter), "/line", map[string]bool{"up": true})
		}
		t.runJobs()
		time.Sleep(10 * time.Second)
		t.lookUpAll()
	}
}

// countsOf asks the model.
func (t *turn) countsOf(code directory.OfficeCode, from, to directory.Date) counts {
	period := model.Span{From: from.Time(), To: to.AddDays(1).Time()}
	if to == today() {
		period.To = time.Now().Add(time.Millisecond)
	}

	c := counts{sure: map[figure][]string{}}
	for _, d := range t.dossiers {
		if d.code == "" || d.changedTo != nil || !slices.Contains(t.officesOf(d), code) {
			continue
		}

		if t.mayBeGone(d) && !t.try(func() { t.lookUp(d) }) {
			if _, travels := t.officeInCharge(d); travels || d.doomed && d.forCertification {
				c.doubt("it is gone, and may still be counted")
			}
			continue
		}

		if _, readable := t.booksOf(d.keeper); !readable && d.seen.ID == "" {
			c.doubt("its counter could not be read since it was received")
			continue
		}

		if d.seen.Accepted.IsZero() { // its acceptance is lost
			continue
		}

		e := t.expect(d, d.seen)
		cells := e.latest.CountsIn(period)
		counting, unknown := t.whoCounts(d)
		switch {
		case len(cells) == 0 && e.inBooks == "":
		case unknown != "":
			c.doubt(unknown)
		case counting != code:
		case e.unjudged() != "":
			c.doubt(e.unjudged())
		case !slices.Equal(cells, e.earliest.CountsIn(period)):
			c.doubt(dependsOnArrival)
		default:
			c.add(d.code, t.termsOf(d).Field, cells)
		}
	}
	return c
}

// officesOf are those that may count a dossier.
func (t *turn) officesOf(d *toldDossier) []directory.OfficeCode {
	inCharge, travels := t.officeInCharge(d)
	offices := []directory.OfficeCode{d.keeper, d.accepted.office, inCharge}
	for _, line := range d.seen.timeline {
		offices = append(offices, line.Office)
	}

	if travels && t.wasReformed(d) {
		for _, p := range t.reforms.plans {
			offices = append(offices, p.to...)
		}
	}
	return offices
}

// whoCounts names the office in charge of a dossier, or the counter if that office has no node. A finished dossier
// stays in the numbers of an office that closes, and an open one goes to the successor.
func (t *turn) whoCounts(d *toldDossier) (_ directory.OfficeCode, unknown string) {
	inCharge, travels := t.officeInCharge(d)
	movesItsPart := func(p *toldPlan) bool {
		endedBefore := !d.ended.IsZero() && d.ended.Before(p.on.Time())
		return p.office == inCharge && !endedBefore
	}
	switch {
	case travels && (!t.isOnline(d.keeper) || !t.isOnline(inCharge)):
		return "", "the office in charge may not have heard from the counter"
	case travels && (t.metReformOnItsWay(d, d.seen) || slices.ContainsFunc(t.closingsOf(d), movesItsPart)):
		return "", "a reform may have changed the office in charge"
	case travels:
		return inCharge, ""
	}

	return t.lastInProgressAt(d), ""
}

// lastInProgressAt is the office that has a dossier in progress, or where it has ended. Its history also has the
// hand-overs of its parts. A finished dossier moves without a line, until its keeper reopens it.
func (t *turn) lastInProgressAt(d *toldDossier) (office directory.OfficeCode) {
	isKeeper := func(code directory.OfficeCode) bool {
		passesOn := func(p *toldPlan) bool { return p.office == office && slices.Contains(p.to, code) }
		return code == d.keeper || slices.ContainsFunc(t.reforms.plans, passesOn)
	}

	leaves := false
	for _, line := range d.seen.timeline {
		switch {
		case line.Event == "handed_over":
			leaves = line.Office == office
		case line.Event == "accepted", line.Event == "taken" && leaves:
			office = line.Office
			leaves = false
		case line.Event == "reopened" && isKeeper(line.Office):
			office = line.Office
		}
	}
	return office
}

func (c *counts) doubt(why string) {
	c.unknown++
	c.why = why
}

func (c *counts) add(code, field string, cells []string) {
	for _, cell := range cells {
		figures := []figure{{"", cell}}
		if cell != "ended" && cell != "apologised" { // the page has only their totals
			figures = append(figures, figure{field, cell})
		}
		for _, f := range figures {
			c.sure[f] = append(c.sure[f], code)
		}
	}
}

// figuresOf reads the numbers of a report. Each that is not zero is a link to its dossiers, and may stand twice.
func (t *turn) figuresOf(code directory.OfficeCode, from, to directory.Date) map[figure][]int {
	b := t.desk(code, head).get(fmt.Sprintf("/desk/figures?from=%s&to=%s", i18n.VI.Day(from), i18n.VI.Day(to))).ok()
	shown := map[figure][]int{}
	for link := range b.page.Main().All("a") {
		address, err := url.Parse(link.Get("href"))
		t.fatal(err)
		q := address.Query()
		if !slices.Contains(model.Cells(), q.Get("cell")) || q.Has("requests") || q.Has("others") {
			continue
		}

		n, err := strconv.Atoi(link.Text())
		t.fatal(err)
		f := figure{q.Get("field"), q.Get("cell")}
		shown[f] = append(shown[f], n)
	}
	return shown
}

func (c *counts) compare(shown map[figure][]int) error {
	var errs []error
	for f, codes := range c.sure {
		if shown[f] == nil {
			errs = append(errs, fmt.Errorf("%v = 0, want %d: %v", f, len(codes), codes))
		}
	}

	for f, numbers := range shown {
		codes := c.sure[f]
		if slices.Min(numbers) < len(codes) || slices.Max(numbers) > len(codes)+c.unknown {
			errs = append(errs, fmt.Errorf("%v = %v, want %d: %v", f, numbers, len(codes), codes))
		}
	}
	return errors.Join(errs...)
}
