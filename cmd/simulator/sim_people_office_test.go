package simulator_test

import (
	"fmt"
	"net/http"
	"path"

	"motcua/directory/breach"
	"motcua/node/base/i18n"
)

func (t *turn) assignWork() {
	d := pick(t, t.dossiers, (*toldDossier).isOpenCase)
	v := t.lookUp(d)
	officer := oneOf(t, clerk, second, trainee).at(v.at)
	note := t.uniqueNote()
	b := t.desk(v.at, head).get("/desk/work/" + v.ID + "/assign")
	b.fill("/assign", "to", string(officer.ID), "note", note).ok().shows(officer.Name, note)
	t.say("%s to %s", d.name(), officer.ID)
}

// printHandOverSheet records that a dossier's documents are carried to another room.
func (t *turn) printHandOverSheet() {
	v := t.lookUp(pick(t, t.dossiers, (*toldDossier).isOpenCase))
	b := t.desk(v.at, clerk).get("/desk/registers/hand-over")
	b.fill("/hand-over", "taker", "Phòng Kinh tế", "codes", v.Code).ok()
	t.say("%s", v.Code)
}

func (t *turn) goOnLeave() {
	office := t.someCommune()
	pair := oneOf(t, [2]post{clerk, second}, [2]post{second, trainee}, [2]post{trainee, clerk}, [2]post{head, deputy})
	until := i18n.VI.Day(today().AddDays(oneOf(t, 0, 3, 60)))
	t.desk(office, head).get("/desk/team").fill("/team", "officer", string(pair[0].at(office).ID),
		"deputy", string(pair[1].at(office).ID), "from", i18n.VI.Day(today()), "until", until).ok().shows(until)
	t.say("%s of %s until %s", pair[0], office, until)
}

// takeTicket has two people queue, and calls one.
func (t *turn) takeTicket() {
	office := t.someCommune()
	t.desk(office, head).get("/desk/hall/lines").fill("/lines", "line-0", "Hộ tịch").ok()
	kiosk := t.desk(office, head).get("/desk/hall").fill("/kiosk")
	if t.lives.tickets == nil {
		t.lives.tickets = map[string]told{}
	}
	for range 2 {
		kiosk.get("/hall/take").fill("/take", "line", "0").ok()
		ticket := fmt.Sprintf("%s %s %s", office, today(), path.Base(kiosk.url.Path))
		if before, given := t.lives.tickets[ticket]; given && !t.mayBeLost(before) {
			t.fail("the ticket %s is given twice", ticket)
		}
		t.lives.tickets[ticket] = t.toldAt(office)
		t.say("%s", ticket)
	}
	t.desk(office, clerk).get("/desk/hall").fill("/hall", "act", "next").ok()
}

// administer does the rare tasks of the head, and one of province IT.
func (t *turn) administer() {
	office := t.someCommune()
	b := t.desk(office, head)
	b.get("/desk/office").fill("/desk/office", "phone", "02583800000").ok()
	b.get("/desk/title").fill("/title", "title", "CHỦ TỊCH").ok()
	b.get("/desk/registers/book").fill("/book", "to", i18n.VI.Day(today()))
	b.get("/desk/tools").fill("/tools", "name", t.uniqueNote(), "addresses", "https://tool.invalid/", "for", "staff").ok()
	b.get("/search?q=khinh+khi+cau").ok()
	task, body := "/drill", any(struct{}{})
	if t.oneIn(2) {
		task, body = "/breach", breach.Query{Account: clerk.at(office).Login, From: today(), To: today(), By: "Thanh tra"}
	}
	if _, err := t.ask(string(office), http.MethodPost, task, body); err != nil {
		t.pass("%v", err)
	}
}
