package simulator_test

import (
	"fmt"
	"strings"

	"motcua/directory"
	"motcua/node/dossier"
)

const deathRegistration, socialPension = "1.000656", "1.014027"

type toldDeath struct {
	told
	of      *person
	dossier *toldDossier // that registers it, if any
	listed  bool         // only the list of residents has it
}

// dying makes a move of a way in which an office learns of a death. Often a dossier of that person is in progress.
func dying(tell func(*turn, *toldDeath)) func(*turn) {
	return func(t *turn) {
		x := &toldDeath{told: t.toldAt(t.someCommune()), of: t.someElder()}
		if t.oneIn(2) {
			d := &toldDossier{applicant: x.of, keeper: x.office, procedure: "1.004873"}
			t.fileAtCounter(d)
			t.dossiers = append(t.dossiers, d)
			t.try(func() { t.workOn(d, oneOf(t, 0, 1, allSteps), dossier.StatusDone) })
		}
		tell(t, x)
		x.told = t.toldAt(x.office)
		x.of.dead = true
		t.lives.deaths = append(t.lives.deaths, x)
		t.say("%s at %s", x.of.Name, x.office)
		t.checkDeath(x)
	}
}

func (t *turn) registerDeath(x *toldDeath) {
	if t.oneIn(3) {
		x.of = t.somebodyToSpare()
	}
	x.of.dead = true
	x.dossier = &toldDossier{applicant: t.somebody(), keeper: x.office, procedure: deathRegistration}
	t.fileAtCounterWith(x.dossier, "form-deceased.name", x.of.Name,
		"form-deceased.paper.kind", "card", "form-deceased.paper.number", x.of.Identity)
	t.dossiers = append(t.dossiers, x.dossier)
	t.workOn(x.dossier, allSteps)
}

func (t *turn) noteDeath(x *toldDeath) { t.openOffer(x.office, x.of).noteOnOffer("dead") }

func (t *turn) listDeath(x *toldDeath) {
	x.listed = true
	t.bringResidents(x.office, x.of)
}

func (t *turn) checkDeaths() {
	for _, x := range t.lives.deaths {
		t.whereReadable(func() { t.checkDeath(x) })
	}
}

// whoKnows returns the offices that must know of a death. An officer's note outlasts even a loss.
func (t *turn) whoKnows(x *toldDeath) []directory.OfficeCode {
	const listDays = 364 // for which a list of residents is used
	if x.listed && (t.mayBeLost(x.told) || x.daysAgo() > listDays) {
		return nil
	}
	if x.dossier == nil {
		return []directory.OfficeCode{t.readableKeeper(x.office)}
	}
	var v chainView
	t.try(func() { v = t.lookUp(x.dossier) })
	if v.Outcome != "approved" || len(v.validResults()) == 0 {
		return nil
	}
	mergerUndone := v.at != x.office && !t.isClosed(x.office)
	decidedBySuccessor := v.count("taken") > 0 && v.lastOf("decided").After(v.timeOf("taken")) // after a recall
	if mergerUndone && !decidedBySuccessor && !t.mayBeLost(x.dossier.told) {
		return []directory.OfficeCode{v.at, t.readableKeeper(x.office)}
	}
	return []directory.OfficeCode{v.at}
}

func (t *turn) readableKeeper(code directory.OfficeCode) directory.OfficeCode {
	keeper, readable := t.booksOf(code)
	if !readable {
		t.pass("the books of %s cannot be read", code)
	}
	return keeper
}

func (t *turn) checkDeath(x *toldDeath) {
	for _, office := range t.whoKnows(x) {
		t.checkDeathAt(office, x)
	}
}

// checkDeathAt wants a warning for whoever accepts, signs or hands over.
func (t *turn) checkDeathAt(office directory.OfficeCode, x *toldDeath) {
	warning := fmt.Sprintf("(số %s) đã chết", x.of.Identity)
	b := t.desk(office, head).get("/desk/counter")
	b.fill("/counter", "q", socialPension, "identity", x.of.Identity, "name", x.of.Name).ok().shows(warning)
	for _, d := range t.dossiers {
		if d.applicant != x.of || !d.isOpenCase() {
			continue
		}
		t.try(func() {
			if v := t.lookUp(d); v.at == office && !v.Status.Ended() {
				t.openCase(d, v, head).warnsEverywhere(warning)
			}
		})
	}
}

func (c *casePage) warnsEverywhere(warning string) {
	c.shows(warning)
	for _, action := range []string{"review", "decide", "return"} {
		if address := c.offers[action]; address != "" {
			c.get(address).ok().shows(warning)
		}
	}
	if c.offers["review"] == "" {
		return
	}
	ticked := c.get("/desk/signing?all").form("/signing").Values["pick"]
	if strings.Contains(strings.Join(ticked, " "), c.chain.ID) {
		c.t.fail("%s is ticked as without a warning, but %s", c.dossier.name(), warning)
	}
}
