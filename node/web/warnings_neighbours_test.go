package web

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/normalize"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/replication"
)

const (
	notHeard                        = "Chưa đối chiếu được"
	secondWard directory.OfficeCode = "H32.22366"
)

// neighbours are two wards of the 2025 data set, each with an officer.
func neighbours(t *testing.T) (p *province, here, there *node) {
	p = provinceOf(t, khanhhoa.Offices2025())
	p.configure = func(cfg *office.Config) {
		cfg.Offices = func() []replication.Name { return []replication.Name{"H32.22651", "H32.22366"} }
	}
	p.addNodes(firstWard, secondWard)
	p.full.Procedures = procedures2025()
	p.Annexes = slices.Clone(annexes2025())
	p.staff("here", firstWard)
	p.staff("there", secondWard)
	for _, n := range p.nodes { // an office that knows others asks them before its first action
		asking := n.job("repair/dossiers")
		must(t, asking.Start(t.Context()))
		must(t, asking.Do(t.Context()))
		t.Cleanup(asking.Stop)
	}
	return p, p.nodes[firstWard], p.nodes[secondWard]
}

// tellsNeighbours runs the jobs that share an office's decisions.
func (n *node) tellsNeighbours(t *testing.T) {
	must(t, n.job("persons/share").Do(t.Context()))
	must(t, n.job("persons/announce").Do(t.Context()))
}

func TestADeathAtAnotherOfficeWarnsOfflineUntilItIsCorrected(t *testing.T) {
	t.Parallel()
	const died = "đã chết"
	p, here, there := neighbours(t)
	registrar, clerk := there.officer(t, "there"), here.officer(t, "here")
	pension := clerk.takesWhole(1, "1.014027")
	clerk.get(pension).lacks(anyWarning)
	who := here.roots()[0].Submission.Applicant

	death := registrar.takesWhole(2, "1.000656", "form-deceased.name", normalize.Plain(who.Name),
		"form-deceased.paper.kind", "card", "form-deceased.paper.number", who.Identity)
	there.tellsNeighbours(t)
	clerk.get(pension).omits(died) // anybody can ask for anything

	registrar.issues(death, pdf, "61")
	there.tellsNeighbours(t)
	p.setLine(firstWard, false)
	clerk.get(pension).sees(died, "Xem hồ sơ "+there.roots()[0].Code, "Hồ sơ đó ở Ủy ban")

	must(t, here.Store.View(func(tx *store.Tx) error {
		return store.BookPlace("person-index/pointers").Each(tx, "", func(row store.Stored) (bool, error) {
			stored, err := row.Bytes()
			for _, known := range []string{who.Identity, "death", there.roots()[0].Code} {
				if bytes.Contains(stored, []byte(known)) {
					t.Errorf("the pointer has %q in clear", known)
				}
			}
			return true, err
		})
	}))

	p.setLine(firstWard, true)
	registrar.get(death+"/rectify").enter("form-deceased.paper.number", "056045000778", "reason", "Gõ nhầm").sees()
	there.tellsNeighbours(t)
	clerk.get(pension).omits(died)
}

func TestASecondBirthAtAnotherOfficeWarns(t *testing.T) {
	t.Parallel()
	_, here, there := neighbours(t)
	registrar, clerk := there.officer(t, "there"), here.officer(t, "here")
	registrar.issues(registrar.takesWhole(1, birthAlone, "form-child.born", "01/11/2026"), pdf, "61")

	// No job has run, so the check asks.
	clerk.get(clerk.takesWhole(1, birthAlone, "form-child.born", "01/11/2026")).sees("đã được đăng ký khai sinh")
	other := clerk.takesWhole(2, birthAlone, "form-child.name", "Lê Gia Hân", "form-child.born", "01/11/2026")
	clerk.get(other).lacks(anyWarning)
}

func TestTheSignerReadsWhichOfficeWasNotHeard(t *testing.T) {
	t.Parallel()
	p, here, there := neighbours(t)
	clerk := here.officer(t, "here")
	p.setLine(secondWard, false)
	pension := clerk.takesWhole(1, "1.014027")
	clerk.get(pension).sees(notHeard, there.Ref(string(secondWard), there.Today()).Name.VI)

	p.setLine(secondWard, true)
	p.later(2 * time.Minute)
	clerk.get(pension).omits(notHeard)
}
