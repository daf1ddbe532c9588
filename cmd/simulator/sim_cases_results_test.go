package simulator_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
)

// rectifyAfterResult finds an error when the result is signed. The office may replace the result, or let it stand.
func (t *turn) rectifyAfterResult() {
	d := pick(t, t.dossiers, (*toldDossier).isCasework)
	t.say("%s", d.name())
	t.openCase(d, t.workOn(d, allSteps, dossier.StatusDone), head).do("rectify")
	t.try(func() {
		if remedy := oneOf(t, "correct", "correct", "stands", "", ""); remedy != "" {
			for _, v := range t.chainsOf(t.lookUp(d)) {
				t.try(func() { t.openCase(d, v, head).do(remedy) })
			}
		}
		v := t.lookUp(d)
		b := t.desk(v.at, clerk).get("/desk/return?dossier=" + v.ID)
		f := b.form("/return/" + v.ID)
		b.warnsIfOutdated(d, v)
		if t.oneIn(2) {
			b.complete(f, nil, append(b.cardIfAsked(d), "pay-means", "0", "reason", t.uniqueNote())...)
			t.say("handed over")
			t.lookUp(d)
		}
	})
}

// takeBackResult undoes the last decision, or recalls its result and opens the dossier again.
func (t *turn) takeBackResult() {
	d := pick(t, t.dossiers, (*toldDossier).isCasework)
	t.say("%s", d.name())
	decider := t.chainsOf(t.workOn(d, allSteps, dossier.StatusDone))[0]
	t.openCase(d, decider, head).do(oneOf(t, "undo_decision", "recall", "recall"))
	time.Sleep(time.Second) // for the root to hear of it
	t.try(func() { t.openCase(d, t.lookUp(d), head).do("reopen") })
	t.lookUp(d)
}

// uploadTemplate gives an office its own Word file for the decision on a pension.
func (t *turn) uploadTemplate() {
	const query = "?procedure=1.014027"
	b := t.desk(t.someCommune(), head)
	file := upload("file", "mau.docx", []byte(b.get("/desk/templates/file"+query).ok().body))
	b.complete(b.get("/desk/templates"+query).form(query), file)
}

// outdate notes that the results of a dossier are older than a rectification.
func (d *toldDossier) outdate(v chainView, note string) {
	d.outdated = map[string]string{}
	for _, id := range v.validResults() {
		d.outdated[id] = note
	}
}

// warnsIfOutdated holds a page that hands over a result against the rectifications since its issue.
func (b *browser) warnsIfOutdated(d *toldDossier, v chainView) {
	warned := b.says("có thể còn nội dung cũ") || b.says("có thể đến đó sau khi đã ký")
	for _, id := range v.validResults() {
		note, outdated := d.outdated[id]
		if !outdated || !slices.Contains(v.History, historyLine{"rectified", note}) {
			continue
		}
		if warned {
			b.t.say("warned")
			continue
		}
		now, _ := b.t.chainAt(v.at, v.ID) // its replacement may have arrived since v was read
		if slices.Contains(now.validResults(), id) {
			b.t.fail("the outdated result of %s is handed over without a warning: %v", d.name(), b)
		}
	}
}

// returnElsewhere has the applicant collect a result at another office.
func (t *turn) returnElsewhere() {
	d := pick(t, t.dossiers, (*toldDossier).isOpenCase)
	v := t.workOn(d, allSteps, dossier.StatusDone)
	others := slices.DeleteFunc(t.running(), func(code directory.OfficeCode) bool { return code == v.at })
	shelf := "/desk/returns/" + v.ID
	secret := t.secretOf(v)
	b := t.desk(oneOf(t, others...), clerk).get("/desk/returns")
	b.fill("/returns", "code", v.Code, "number", d.applicant.Identity, "secret", secret).ok()
	time.Sleep(2 * time.Second) // for the result to arrive
	f := b.get(shelf).form(shelf)
	if !b.says("xem hồ sơ có cảnh báo không") { // else it says that it could not ask
		b.warnsIfOutdated(d, v)
	}
	b.complete(f, nil, "collector", d.applicant.Identity)
	d.collected = t.toldAt(b.office)
	t.say("%s at %s", d.name(), b.office)
}

// askOpinion writes to an outside body, which says no. Whoever decides must see that.
func (t *turn) askOpinion() {
	d := pick(t, t.dossiers, (*toldDossier).isOpenCase)
	v := t.lookUp(d)
	c := t.openCase(d, v, head)
	if c.offers["step"] == "" || c.offers["answer"] != "" {
		t.pass("%s is not being checked", d.name())
	}
	body := fmt.Sprint("Hội số ", t.dice)
	c.complete(c.link("/refer").form("/refer"), nil, "body", body)
	c.complete(c.link("/answer").form("/answer"), nil, "verdict", fmt.Sprint(uint8(dossier.Objects)))
	t.say("%s", d.name())
	t.try(func() {
		t.workOn(d, 1)
		c.get(v.page() + "/review").ok().shows(body + " có ý kiến không đồng ý")
		ticked := c.get("/desk/signing?all").form("/signing").Values["pick"]
		if strings.Contains(strings.Join(ticked, " "), v.ID) {
			t.fail("%s has an objection, and is ticked as one without a warning", d.name())
		}
	})
}
