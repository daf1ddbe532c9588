//go:build e2e && long && linux

package main

import (
	"os"
	"path/filepath"
	"testing"

	"motcua/cmd/internal/demo/process"
	"motcua/crypto/testenv"
	raftcommand "motcua/directory/command"
)

// The pilot's machine gets the package, and the ward's an offer. Dossiers are open during each step. Last, the pilot's
// machine is lost, and comes back from the kit that the earlier release wrote.
func TestAPilotIsUpgraded(t *testing.T) {
	u := setUpEarlierPilot(t)
	u.crossDossiers()

	u.upgradePilot()
	u.checkUpgrade()
	u.crossDossiers()

	u.signRelease()
	u.upgradeOffice(u.late)
	u.crossDossiers()

	u.publishCatalogue()
	u.restorePilot()
	u.returnAll()
	u.checkRecords()
}

// A pilotUpgrade has the centre, the department and one ward on the pilot's machine. The late ward is on site.
type pilotUpgrade struct {
	*upgrade
	pilot *plainPilot
	ward  *onSiteOffice
}

func setUpEarlierPilot(t *testing.T) *pilotUpgrade {
	p := newPilot(t, provincialCentre, agriculture, nhaTrang)
	p.release = testenv.ReleaseBefore(t)
	p.servePatiently(p.settingUp()...)

	u := &pilotUpgrade{pilot: p, ward: p.addOnSite(dienKhanh), upgrade: &upgrade{
		provinceIT: newProvinceIT(t),
		old:        p.release,
		directory:  p.directoryData(),
		releaseKey: filepath.Join(p.kit, "release.key"),
	}}
	u.said.Accepted = map[string]string{}

	u.centre = u.visit(provincialCentre, p.nodeData(provincialCentre))
	u.department = u.visit(agriculture, p.nodeData(agriculture))
	u.early = u.visit(nhaTrang, p.nodeData(nhaTrang))
	u.late = u.visit(dienKhanh, u.ward.data)
	return u
}

// visit signs people in at an office that serves already.
func (u *pilotUpgrade) visit(code, data string) *upgradeOffice {
	o := &upgradeOffice{
		Process: &process.Process{Name: code, Dir: data},
		staff:   u.visitorOf(code),
		citizen: u.visitorOf(code),
	}
	u.signPeopleIn(o)
	return o
}

// visitorOf trusts the pilot's authority.
func (u *pilotUpgrade) visitorOf(code string) *formFiller {
	b := newFormFiller(u.t, "")
	b.portal = u.pilot.portalOf(code)
	b.client.Transport = u.pilot.httpClient().Transport
	return b
}

func (u *pilotUpgrade) hosted() []*upgradeOffice {
	return []*upgradeOffice{u.centre, u.department, u.early}
}

func (u *pilotUpgrade) upgradePilot() {
	p := u.pilot
	p.stop(os.Interrupt)
	p.release = ""
	p.servePatiently(p.restarting()...)
	for _, o := range u.hosted() {
		o.upgraded = true
	}
	u.awaitPortals()
	awaitWords(u.t, `"level": `+itoa(raftcommand.Level), "directory", "status", "--json", "--data", u.directory)
}

// checkUpgrade does what the manual has an operator do after it.
func (u *pilotUpgrade) checkUpgrade() {
	const findings = 3 // a test's disk is not encrypted
	if code, out := ran(u.t, "doctor", "--lang", "en", "--data", u.pilot.root); code != 0 && code != findings {
		u.t.Errorf("the doctor's exit = %d, want 0 or %d:\n%s", code, findings, out)
	}
	for _, o := range u.hosted() {
		u.audit(o)
	}
}

func (u *pilotUpgrade) restorePilot() {
	p := u.pilot
	for _, o := range u.hosted() {
		awaitBackupOf(u.t, o.Dir)
	}

	p.stop(os.Interrupt)
	noError(u.t, os.RemoveAll(p.root))
	u.pilot.servePatiently(u.pilot.restoring()...)
	u.awaitPortals()

	// The ward does not know the restored server until somebody carries its edition there.
	u.must("directory", "edition", "--data", u.directory, u.data("edition"))
	u.must("node", "edition", "install", "--data", u.late.Dir, u.data("edition"))
	u.signAllInAgain() // no session outlasts the lost server
}

func (u *pilotUpgrade) signAllInAgain() {
	for _, o := range u.offices() {
		u.await(o.Name+" reaches the directory", func() bool { return u.status(o).Directory })
		u.signInAgain(o)
	}
}

func (u *pilotUpgrade) signInAgain(o *upgradeOffice) {
	o.staff, o.citizen = u.visitorOf(o.Name), u.visitorOf(o.Name)
	o.staff.get("/desk/sign-in").fill("/sign-in", "login", o.officer, "password", chosenPassword)
	o.citizen.get("/sign-in").fill("/sign-in", "login", o.applicant, "password", chosenPassword)
}

func (u *pilotUpgrade) awaitPortals() {
	for _, o := range u.hosted() {
		u.pilot.awaitPortal(o.staff.portal)
	}
}

func (u *pilotUpgrade) checkRecords() {
	u.auditWhenSent(u.offices())

	u.ward.stop(os.Interrupt)
	u.pilot.stop(os.Interrupt)
	u.takeCensus(filepath.Join(u.pilot.kit, "genesis"), u.offices())
}
