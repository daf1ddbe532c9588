package simulator_test

import (
	"encoding/json"
	"strings"

	"motcua/directory"
	"motcua/directory/server"
)

const onlineList = "/desk/list?view=new&scope=all&rows=200"

// publishInbox lets listed procedures be filed online. In ordinary stories the centre receives what is filed online
// for the departments, but for one in some of them.
func (t *turn) publishInbox(p *server.Publication) {
	inbox := map[string]any{"centre": "", "all": true}
	if t.ordinary {
		inbox["centre"] = centre
	}
	if t.ownInbox != "" {
		inbox["except"] = []directory.OfficeCode{t.ownInbox}
	}

	body, err := json.Marshal(inbox)
	t.fatal(err)
	p.Annexes = append(p.Annexes, directory.Annex{Name: "inbox", From: firstDay, Body: body})
}

// centreReceivesFor tells whether an office's online filings go to the centre's inbox.
func (s *simulation) centreReceivesFor(code directory.OfficeCode) bool {
	isServed := code == landDepartment || code == financeDepartment || code == committee
	return s.ordinary && isServed && code != s.ownInbox
}

func (d *toldDossier) cameByInbox() bool {
	return d.channel == online && d.keeper == centre && d.inCharge != centre
}

// fileForDepartment files online, and finds the filing in the lists of both the centre and the department.
// Either of them accepts it.
func (t *turn) fileForDepartment() {
	d := t.newApplication(t.someProcedure(func(p directory.Procedure) bool { return t.centreReceivesFor(p.Office) }))
	d.channel = online
	t.applyOnline(d)
	if len(t.hardware.outages) > 0 {
		return
	}

	t.awaitMachines("the filing is at the centre", func() error { return t.hasDelivered(d.office) })
	t.desk(centre, clerk).get(onlineList).shows(d.alias)
	department := t.desk(d.inCharge, head).get(onlineList).shows(d.alias)
	if t.oneIn(2) {
		t.workOn(d, 1)
	} else {
		t.insist(d.inCharge, func() { department.acceptAtCentre(d) })
	}

	if !strings.HasPrefix(d.code, string(centre)+"-") {
		t.fail("%s has got the code %q, want one of the centre", d.alias, d.code)
	}
	if department.get(onlineList).says(d.alias) {
		t.fail("%s is accepted, and still waits in the list of %s", d.alias, d.inCharge)
	}
	t.try(func() { t.workOn(d, oneOf(t, 0, 1, 2, allSteps)) })
}

// acceptAtCentre has a department accept a filing of its list that waits at the centre.
func (b *browser) acceptAtCentre(d *toldDossier) {
	t := b.t
	b.complete(b.link("/submissions/"+d.alias).form("/accept"), nil)
	t.say("accepted by %s", b.office)

	v := t.lookUp(d)
	t.tellCode(d, v.Code)
	d.actions = append(d.actions, toldAction{told: d.accepted, chain: v.ID, event: "accepted"})
}
