package simulator_test

import (
	"strings"

	"motcua/directory"
)

// A voidSlip is one that a desk has replaced.
type voidSlip struct {
	told
	dossier *toldDossier
	secret  string
}

// voidSlip gives an applicant another slip, while somebody has her dossier open with the first one.
func (t *turn) voidSlip() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isCasework() && d.code != "" && !d.hasAccount })
	v := t.lookUp(d)
	t.say("%s", d.name())

	old := t.secretOf(v)
	finder := t.openWith(oneOf(t, v.at, v.at, t.someCommune()), d, old)
	if !finder.isAtDossier() {
		t.pass("the slip does not open: %v", finder)
	}

	t.openCase(d, v, head).do("new_slip")
	t.cases.voided = append(t.cases.voided, voidSlip{t.toldAt(v.at), d, old})

	canAsk := finder.office == v.at || len(t.hardware.outages) == 0
	if canAsk && !finder.get("/dossiers/"+d.code).refused() && finder.says(d.applicant.Name) {
		t.fail("the visit of a void slip goes on: %v", finder)
	}
	if owner := t.openWith(v.at, d, t.secretOf(v)); !owner.isAtDossier() {
		t.fail("the second slip of %s opens nothing: %v", d.code, owner)
	}
}

// secretOf passes if the slip has none.
func (t *turn) secretOf(v chainView) string {
	secret := t.desk(v.at, head).get("/desk/slips/" + v.Code).ok().find(`người khác\):? (\w{5}-\w{5})`)
	if secret == "" {
		t.pass("the slip of %s has no secret", v.Code)
	}
	return secret
}

func (t *turn) openWith(portal directory.OfficeCode, d *toldDossier, secret string) *browser {
	return t.guest(portal).get("/track").fill("/track", "code", d.code, "last", secret)
}

func (b *browser) isAtDossier() bool {
	return !b.refused() && strings.Contains(b.url.Path, "/dossiers/")
}

// checkVoidSlips tries each at the office that has its dossier today. A loss may have undone the replacement.
func (t *turn) checkVoidSlips() {
	for _, slip := range t.cases.voided {
		keeper, readable := t.booksOf(slip.dossier.keeper)
		if !readable || t.mayBeLost(slip.told) {
			continue
		}
		if b := t.openWith(keeper, slip.dossier, slip.secret); b.isAtDossier() {
			t.fail("a void slip opens %s: %v", slip.dossier.code, b)
		}
	}
}
