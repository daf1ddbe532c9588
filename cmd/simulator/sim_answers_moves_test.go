package simulator_test

import (
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

// orderOutage gives back the time of an outage, at the office in charge of some dossier.
func (t *turn) orderOutage() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isOpenCase() && t.hasNode(d.inCharge) })
	field := oneOf(t, "*", t.termsOf(d).Field)
	to := time.Now().Add(-oneOf(t, 0, 3*time.Hour))
	from := to.Add(-time.Duration(1+t.IntN(120)) * time.Hour)
	t.say("%s at %s from %s to %s", field, d.inCharge, i18n.VI.Time(from), i18n.VI.Time(to))

	time.Sleep(time.Second) // for transfers to arrive before the order
	b := t.desk(d.inCharge, head).get("/desk/outages")
	b.complete(b.form("/outages"), t.uniquePDF("file"), "other", t.uniqueNote(), "from", i18n.VI.Time(from))
	b.complete(b.form("/order"), nil, "field", field)
	b.endOutage(from, to, field)
	time.Sleep(time.Second) // for the counters to hear of it
}

// endOutage ends the outage that is shown, and records it. It has its order.
func (b *browser) endOutage(from, to time.Time, field string) {
	t := b.t
	b.complete(b.form("/end"), nil, "to", i18n.VI.Time(to))
	t.answers.outages = append(t.answers.outages, toldOutage{
		told: t.toldAt(b.office),
		From: from.Truncate(time.Minute), To: to.Truncate(time.Minute),
		field:     field,
		connected: len(t.hardware.outages) == 0,
	})
}

// awaitTaxOffice files a sale of land, and leaves it when its clock stands for the financial duty.
func (t *turn) awaitTaxOffice() {
	const saleOfLand = "1.013831"
	d := t.newApplication(t.procedureOf(saleOfLand))
	t.receiveAtCounter(d)

	for step := 0; step < allSteps && len(d.recorded("duty_asked")) == 0; step++ {
		t.workOn(d, 1)
	}
}

// reopenStopped lets a dossier go on that was stopped on an earlier day.
func (t *turn) reopenStopped() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool {
		stopped := d.seen.Status == dossier.StatusStopped && d.code != "" && d.changedTo == nil
		return stopped && d.isCasework() && directory.DateOf(d.ended) < today()
	})
	t.say("%s", d.name())

	t.openCase(d, t.lookUp(d), head).mustDo("reopen", "from", "")
	t.lookUp(d)
}
