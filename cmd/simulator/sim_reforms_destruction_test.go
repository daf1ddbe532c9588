package simulator_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/server"
)

// The shortest retention that the law allows, and the wait after a list's approval.
const shortRetentionYears, listWaitDays = 2, 30

// lastingProcedures are kept for ever: birth, death and contracts.
var lastingProcedures = []string{"1.001193", "1.000656", "2.001035", "2.000913"}

func isLasting(procedure string) bool { return slices.Contains(lastingProcedures, procedure) }

// publishShortRetention gives all other dossiers two years. The books outlive them.
func publishShortRetention(p *server.Publication) {
	classes := []map[string]any{
		{
			"id": "short", "years": shortRetentionYears, "archive": true,
			"procedures": slices.DeleteFunc(slices.Clone(simulatedProcedures), isLasting),
			"books":      []string{"refused", "notices", "looks", "journals", "complaints"},
		},
		{"id": "lasting", "permanent": true, "procedures": lastingProcedures, "books": []string{"certification"}},
		{"id": "accounting", "years": receiptYears, "books": []string{"receipts", "credits"}},
		{"id": "drafts", "days": 60, "books": []string{"drafts"}},
	}
	for _, class := range classes {
		class["name"] = directory.Text{VI: fmt.Sprint("Nhóm ", class["id"])}
		class["basis"] = "12/QĐ-UBND"
	}
	body, _ := json.Marshal(map[string]any{"classes": classes}) // of texts and numbers
	p.Annexes = append(p.Annexes, directory.Annex{Name: "retention", From: firstDay, Body: body})
}

// A toldList is an approved list for destruction.
type toldList struct {
	told
	page     string
	dossiers []*toldDossier
	ended    bool // it is carried out, or called off
}

func (l *toldList) day() directory.Date { return directory.DateOf(l.at).AddDays(listWaitDays) }

func (l *toldList) waits() bool { return !l.ended && today() < l.day() }

// destroyRecords carries a list out. The statistics of its years must stay.
func (t *turn) destroyRecords() {
	if !slices.ContainsFunc(t.reforms.lists, (*toldList).waits) {
		t.approveList()
	}
	l := pick(t, t.reforms.lists, (*toldList).waits)
	t.hits(l.office)
	t.repairAll()
	t.finishHandOvers()
	t.letCountersFollowMergers()
	before := t.statisticsOf(l)
	t.try(func() { t.takeImage(l.office) })
	reformComes := slices.ContainsFunc(t.reforms.plans, (*toldPlan).isAhead) // an open dossier counts where it goes
	t.sleepUntil(l.day().AddDays(1))
	t.carryOutLists()
	if reformComes || t.isRetired(l.office) {
		return
	}
	if after := t.statisticsOf(l); after != before {
		t.fail("the statistics of %s were\n%s\nand are\n%s", l.office, before, after)
	}
}

// letCountersFollowMergers runs the jobs by which a counter has its open dossiers counted by the successor of their
// office in charge. That may take ten minutes: one job marks the dossiers, and another sends their numbers.
func (t *turn) letCountersFollowMergers() {
	if len(t.reforms.plans) == 0 {
		return
	}
	for range 2 {
		t.runJobs()
	}
}

// statisticsOf are those of the year in which the first dossier of a list was filed.
func (t *turn) statisticsOf(l *toldList) string {
	if len(l.dossiers) == 0 {
		return ""
	}
	page := fmt.Sprintf("/desk/figures?from=1/1/%[1]d&to=31/12/%[1]d", l.dossiers[0].at.Year())
	return fmt.Sprint(t.desk(l.office, head).get(page).shows().tableRows())
}

// approveList waits until the retention of some dossier is over. Its keeper lists all that is due, and approves that.
func (t *turn) approveList() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool {
		return !d.ended.IsZero() && !d.doomed && !isLasting(d.procedure)
	})
	t.try(func() { // an unsigned certification holds its dossier
		keeper, _ := t.booksOf(d.keeper)
		t.signPiles(keeper, func(string) bool { return true })
	})
	if due := directory.Date(fmt.Sprint(d.ended.Year()+shortRetentionYears+1, "-01-04")); today() < due {
		t.sleepUntil(due)
	}
	code, _ := t.booksOf(d.keeper)
	t.hits(code)
	if !t.oneIn(5) { // else open cash holds its dossiers
		t.try(func() { t.confirmCash(code) })
	}
	b := t.desk(code, deputy).get("/desk/records")
	f := b.form("/records")
	for box := range b.page.Main().All("input") {
		if box.Get("name") == "group" {
			f.Values.Add("group", box.Get("value"))
		}
	}
	l := &toldList{page: b.send(f, nil).ok().url.Path}
	b.link("/approve").fill("/approve").ok()
	t.desk(code, head).get(l.page+"/approve").fill("/approve", "decision", "5/QĐ-UBND").ok()
	l.told = t.toldAt(code)
	l.dossiers = t.readList(l, "")
	t.reforms.lists = append(t.reforms.lists, l)
	t.say("%d dossiers are listed", len(l.dossiers))
	for _, d := range l.dossiers {
		if isLasting(d.procedure) && d.code != "" || d.at.Year()+shortRetentionYears >= l.at.Year() {
			t.fail("%s of %s is listed before its time", d.name(), d.procedure)
		}
	}
}

// readList returns the dossiers of a list whose state begins with some words.
func (t *turn) readList(l *toldList, state string) []*toldDossier {
	const codeColumn, stateColumn = 0, 3
	var codes []string
	b := t.desk(l.office, head).get(l.page).ok()
	for _, part := range b.links("/parts/") {
		for _, row := range b.get(part).tableRows() {
			if strings.HasPrefix(row[stateColumn], state) {
				codes = append(codes, row[codeColumn])
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(t.dossiers), func(d *toldDossier) bool {
		return !slices.Contains(codes, d.code) && !slices.Contains(codes, d.alias)
	})
}

func (t *turn) callOffList() {
	if !slices.ContainsFunc(t.reforms.lists, (*toldList).waits) && t.oneIn(2) {
		t.approveList()
	}
	l := pick(t, t.reforms.lists, (*toldList).waits)
	t.desk(l.office, deputy).get(l.page+"/call-off").fill("/call-off", "reason", "Còn cần tra cứu").ok()
	l.ended = true
}

// noteDoomed marks what may be destroyed from today. The laws of casework miss any other dossier that is gone.
func (t *turn) noteDoomed() {
	for _, l := range t.reforms.lists {
		if l.ended || l.waits() {
			continue
		}
		for _, d := range l.dossiers {
			d.doomed = d.doomed || !t.isHeld(d)
		}
	}
}

// carryOutLists waits for the lists whose day is over, and notes what they have destroyed. A loss of data voids the
// approvals of a list.
func (t *turn) carryOutLists() {
	for _, l := range t.reforms.lists {
		if l.ended || today() <= l.day() || !t.isOn(l.office) {
			continue
		}
		t.runJobs()
		t.awaitMachines("the list is carried out", func() error {
			b := t.desk(l.office, head).get(l.page)
			l.ended = len(b.links("/certificate")) > 0
			if !l.ended && !t.lossSince(l.at) {
				return errors.New(b.String())
			}
			return nil
		})
		if l.ended {
			destroyed := t.readList(l, "Đã tiêu hủy")
			t.reforms.destroyed = append(t.reforms.destroyed, destroyed...)
			t.say("%d are destroyed", len(destroyed))
		}
	}
}

func (t *turn) checkDestroyed() {
	if len(t.reforms.destroyed) == 0 {
		return
	}
	time.Sleep(6 * time.Second) // a node gathers certificates before it erases
	for _, code := range t.running() {
		exported := t.exportOf(code)
		holds := t.desk(code, head).get(holdsPage)
		for _, d := range t.reforms.destroyed {
			if holds.says(d.name()) && len(holds.links("/lift")) > 0 {
				continue // an office keeps its copy while it has a hold of its own
			}
			if d.code != "" && exported[d.code]["ma_trang_thai"] != "" {
				t.fail("%s exports %s", code, d.code)
			}
			t.checkNoTrace(code, d)
		}
	}
}

// checkNoTrace looks for a destroyed dossier in the API, at the desk and at the portal of an office.
func (t *turn) checkNoTrace(code directory.OfficeCode, d *toldDossier) {
	if _, found := t.chainAt(code, d.name()); found {
		t.fail("the API of %s has %s", code, d.name())
	}
	desk := t.desk(code, head)
	if !desk.get(d.page()).refused() || desk.says(d.applicant.Name) {
		t.fail("%s opens: %v", d.name(), desk)
	}
	if desk.get("/desk/find?q=" + d.name()).says(d.applicant.Name) {
		t.fail("%s is found: %v", d.name(), desk)
	}
	guest := t.guest(code).get("/track").fill("/track", "code", d.name(), "last", d.applicant.Identity[8:])
	if !guest.refused() {
		t.fail("%s is tracked: %v", d.name(), guest)
	}
}
