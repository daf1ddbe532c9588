package simulator_test

import (
	"bytes"
	"slices"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory"
	"motcua/directory/server"
)

// revisedProcedures get new versions: a pension, a building permit, and two that a department decides.
var revisedProcedures = []string{"1.014027", buildingPermit, landCertificate, "1.010811"}

// A revision is a later version of a procedure, which every office has had from a moment on.
type revision struct {
	since    time.Time
	replaced uint32
	version  uint32
	terms    model.Procedure
}

// reviseProcedure gives the procedure of some dossier a longer time limit, and waits until the old version has left
// the editions. The model holds each dossier to the version of its filing.
func (t *turn) reviseProcedure() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return slices.Contains(revisedProcedures, d.procedure) })
	t.repairAll()
	before := t.lookUp(d)

	t.publishRevision(d.procedure, 2)

	v := t.lookUp(d)
	t.desk(v.at, head).get(v.page()).shows(v.Code)
	t.checkVersion(d, v)
	t.checkDue(d, v)

	untouched := len(v.History) == len(before.History) // else a reply may have changed its case
	if untouched && !bytes.Equal(v.Terms, before.Terms) {
		t.fail("%s had the terms %s, and has %s since its version has retired", v.Code, before.Terms, v.Terms)
	}
}

// publishRevision publishes a version with a longer time limit, and waits until the earlier ones have retired.
func (t *turn) publishRevision(code string, longer uint16) {
	p := t.current(landDepartment, code)
	replaced := p.Version
	p.Version = t.nextVersion(replaced)
	p.Valid.From = today()
	p.Limit.Amount += longer
	askAdmin[server.Published](t.world, "dir-1", "/publish", server.Publication{Procedures: []directory.Procedure{p}})
	t.say("version %d of %s", p.Version, p.Code)

	terms := t.published().Procedure(p.Code)
	terms.Limit.Amount = int(p.Limit.Amount)
	t.cases.revisions = append(t.cases.revisions, revision{time.Now(), replaced, p.Version, terms})
	t.awaitRetiring(p)
}

// awaitRetiring waits until the edition of each running office has a version of a procedure, and no earlier one.
func (t *turn) awaitRetiring(p directory.Procedure) {
	const rounds, round = 20, 30 * time.Second
	hasOlder := func(code directory.OfficeCode) bool {
		isOlder := func(q directory.Procedure) bool { return q.Code == p.Code && q.Version < p.Version }
		return slices.ContainsFunc(t.editionAt(code).Procedures, isOlder)
	}

	for range rounds {
		time.Sleep(round)
		if !slices.ContainsFunc(t.running(), hasOlder) {
			return
		}
	}
	t.fail("the versions of %s before %d do not retire", p.Code, p.Version)
}

// revisionOf returns the revision under which a dossier was filed, if there was one by then.
func (s *simulation) revisionOf(d *toldDossier) (_ revision, found bool) {
	for _, r := range slices.Backward(s.cases.revisions) {
		if r.terms.Code == d.procedure && r.since.Before(d.at) {
			return r, true
		}
	}
	return revision{}, false
}

// checkVersion wants a dossier of a revised procedure under the version of its filing.
func (t *turn) checkVersion(d *toldDossier, v chainView) {
	isOfProcedure := func(r revision) bool { return r.terms.Code == d.procedure }
	first := slices.IndexFunc(t.cases.revisions, isOfProcedure)
	if first < 0 {
		return
	}

	want := t.cases.revisions[first].replaced
	if r, found := t.revisionOf(d); found {
		want = r.version
	}
	if v.Version != want {
		t.fail("%s has version %d of %s, want %d", v.Code, v.Version, d.procedure, want)
	}
	t.reach.noteAnswer("versions", true)
}
