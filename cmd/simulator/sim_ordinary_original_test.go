package simulator_test

import "motcua/node/dossier"

// sendOriginal has the office without a token sign a result for another counter. The applicant is told to wait until
// that counter has the sheet. Sometimes the sheet stays on its way.
func (t *turn) sendOriginal() {
	const pension, doNotCome = "1.014027", "Chưa cần đến. Hãy chờ đến khi bản giấy tới nơi trả."
	d := t.newApplication(t.procedureOf(pension))
	d.keeper = oneOf(t, homeCommune, wardCommune)
	d.inCharge = islandCommune
	t.receiveAtCounter(d)

	v := t.workOn(d, allSteps, dossier.StatusDone)
	if v.Status != dossier.StatusDone {
		t.pass("%s is %s", v.Code, v.Status)
	}
	t.track(d, v).shows(doNotCome)
	if t.oneIn(3) {
		return
	}

	t.openCase(d, v, clerk).mustDo("confirm_arrival")
	v = t.lookUp(d)
	if t.track(d, v).shows(v.label()).says(doNotCome) {
		t.fail("the original of %s has arrived, and its applicant is still told to wait", v.Code)
	}
}

// track opens what an applicant reads of a dossier at its keeper's portal, without an account.
func (t *turn) track(d *toldDossier, v chainView) *browser {
	return t.guest(v.at).get("/track").fill("/track", "code", v.Code, "last", d.applicant.Identity[8:])
}
