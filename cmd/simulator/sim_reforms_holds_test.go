package simulator_test

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
)

const holdsPage = "/desk/records/holds"

// A toldHold is a court's order to keep a dossier, or a whole year.
type toldHold struct {
	told
	reference string
	dossiers  []*toldDossier // that it covers beyond doubt
	travels   bool           // with its dossier, and not with the books of its office
	lifted    bool
}

func (s *simulation) isHeld(d *toldDossier) bool {
	return slices.ContainsFunc(s.reforms.holds, func(h *toldHold) bool {
		return !h.lifted && slices.Contains(h.dossiers, d)
	})
}

func (s *simulation) canBeHeld(d *toldDossier) bool {
	_, readable := s.booksOf(d.keeper)
	return readable && d.code != "" && !d.doomed
}

// holdDossier enters a hold at the dossier's keeper, or at a department that has a part in it.
func (t *turn) holdDossier() {
	d := pick(t, t.dossiers, t.canBeHeld)
	h := &toldHold{dossiers: []*toldDossier{d}}
	if t.oneIn(3) && t.try(func() { t.enterHold(h, landDepartment, "codes", d.code) }) {
		return
	}
	h.travels = true
	t.enterHold(h, d.keeper, "codes", d.code)
}

func (t *turn) holdYear() {
	chosen := pick(t, t.dossiers, t.canBeHeld)
	year := chosen.accepted.at.Year()
	h := &toldHold{}
	for _, d := range t.dossiers {
		if t.canBeHeld(d) && !t.mayBeGone(d) && d.keeper == chosen.keeper && d.accepted.at.Year() == year {
			h.dossiers = append(h.dossiers, d)
		}
	}
	t.enterHold(h, chosen.keeper, "year", fmt.Sprint(year))
}

func (t *turn) enterHold(h *toldHold, code directory.OfficeCode, control, value string) {
	h.reference = fmt.Sprintf("%d/QĐ-TA", t.dice)
	b := t.desk(code, oneOf(t, head, deputy)).get(holdsPage + "/new")
	b.fill("/new", "reference", h.reference, control, value).ok()
	h.told = t.toldAt(code)
	t.reforms.holds = append(t.reforms.holds, h)
	t.say("%s at %s", value, code)
}

// liftLinks lead to the lifting of a hold. There are none unless it is in force.
func (b *browser) liftLinks(h *toldHold) (links []string) {
	for row := range b.page.Main().All("tr") {
		if strings.HasPrefix(row.Text(), h.reference) {
			links = append(links, row.Addresses("a", "href", "/lift")...)
		}
	}
	return links
}

// liftHold lifts a hold where it was entered, and wherever it has gone.
func (t *turn) liftHold() {
	h := pick(t, t.reforms.holds, func(h *toldHold) bool { return !h.lifted })
	for _, code := range t.running() {
		b := t.desk(code, head).get(holdsPage)
		for _, link := range b.liftLinks(h) {
			b.get(link).fill("/lift", "ground", "Vụ án đã xét xử xong").ok()
			h.lifted = true
			t.noteDoomed()
			t.say("%s at %s", h.reference, code)
		}
	}
}

func (t *turn) checkHolds() {
	for _, h := range t.reforms.holds {
		if !h.lifted {
			t.whereReadable(func() { t.checkHold(h) })
		}
	}
}

// checkHold finds a hold in force, and at the end the evidence of its dossiers.
func (t *turn) checkHold(h *toldHold) {
	keeper, readable := t.booksOf(h.office)
	if h.travels {
		keeper, readable = t.booksOf(h.dossiers[0].keeper)
	}
	leftBehind := h.travels && keeper != h.office && t.mayBeGone(h.dossiers[0])
	if !readable || leftBehind {
		return
	}
	if b := t.desk(keeper, head).get(holdsPage).ok(); len(b.liftLinks(h)) == 0 {
		t.fail("hold %s of %s is not in force: %v", h.reference, h.office, b)
	}
	for _, d := range h.dossiers {
		if t.mended && !t.mayBeGone(d) {
			t.desk(d.keeper, head).get("/desk/evidence/" + d.chain).shows()
		}
	}
}
