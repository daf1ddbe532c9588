package simulator_test

import (
	"fmt"
	"regexp"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/testkit/scantest"
)

// certifyElectronically scans an original and signs the copy, and its owner downloads it.
func (t *turn) certifyElectronically() {
	p := t.somebody()
	b := t.desk(t.someCommune(), clerk).get("/desk/certify")
	b.fill("/certify", "identity", p.Identity, "name", p.Name,
		"p1-paper", t.documentTitle(0), "p1-pages", "1", "p1-electronic", "true")
	e := t.certifyVisit(b, p, "copies")[0]

	b.get(e.page() + "/scan")
	b.send(b.form("/scan"), upload("file", "ban-chinh.jpg", scantest.Written("Ban chinh")))
	b.fill("/scan", "do", "save").ok()
	e.pickUpCode = t.readPickUpSlip(e)
	t.signPiles(b.office, func(ref string) bool { return ref == e.ref() })
	e.file = t.pickUpCopy(b.office, e).shows().body
}

// readPickUpSlip takes the sheet from the node, because reading its PDF would need another program.
func (t *turn) readPickUpSlip(e *toldEntry) string {
	chain, err := digest.Parse(e.visit.chain)
	t.fatal(err)
	slip, err := t.node(e.office).Certification.Slip(clerk.at(e.office), chain, "")
	t.fatal(err)
	return regexp.MustCompile(`(\w{4}-){3}\w{4}`).FindString(fmt.Sprint(slip.Blocks))
}

func (t *turn) pickUpCopy(code directory.OfficeCode, e *toldEntry) *browser {
	return t.guest(code).get("/copies").fill("/copies", "code", e.visit.code, "secret", e.pickUpCode)
}

// checkElectronicCopies verifies and fetches each file at the keeper of its book, and at rest at another office too.
func (t *turn) checkElectronicCopies() {
	for _, e := range t.money.entries {
		if e.file == "" || !t.canReadBooks(e.office) {
			continue
		}
		keeper, _ := t.booksOf(e.office)
		t.verifyCopy(keeper, e)
		if t.mended {
			t.verifyCopy(landDepartment, e)
		}
	}
}

func (t *turn) verifyCopy(code directory.OfficeCode, e *toldEntry) {
	b := t.guest(code).get("/verify")
	b.send(b.form("/verify"), upload("evidence", "ban-sao.pdf", []byte(e.file))).shows()
	if b.says("đã bị thu hồi") == e.holds() {
		t.fail("%s of %s (holds: %t) is verified at %s: %s", e.ref(), e.office, e.holds(), code, b.text())
	}
	b = t.pickUpCopy(code, e)
	if (b.body == e.file) != e.holds() && !t.mayBeLost(e.told) {
		t.fail("%s of %s (holds: %t) is picked up: %v", e.ref(), e.office, e.holds(), b)
	}
}
