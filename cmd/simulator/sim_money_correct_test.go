package simulator_test

import "slices"

// strikeOut voids an entry. It is refunded and refused in writing, or entered again, or left for later.
func (t *turn) strikeOut() {
	hasCopy := func(e *toldEntry) bool { return e.holds() && e.file != "" }
	fits := (*toldEntry).holds
	if t.oneIn(2) && slices.ContainsFunc(t.money.entries, hasCopy) {
		fits = hasCopy
	}
	e := pick(t, t.money.entries, fits)
	b := t.inBooks(e.office, oneOf(t, deputy, head), e.page()).ok()
	t.say("%s of %s", e.ref(), e.office)
	if len(b.links("/recall")) > 0 {
		b.link("/recall").fill("/recall", "why", "Bản chính giả").ok()
		e.recalled = true
		e.voided = t.toldAt(b.office)
		return
	}
	f := b.link("/strike").form("/strike")
	refunds := t.oneIn(3) && f.Choices.Has("then")
	if refunds {
		f.Values.Set("then", "refund")
	}
	before := b.bill(e.visit.toldDossier)
	refused := b.send(t.withPad(f), nil, "why", "Ghi nhầm").refused()
	if refused && !t.inBooks(e.office, head, e.page()).says("Đã gạch bỏ") { // a refund can be refused alone
		t.pass("refused: %v", b)
	}
	e.struck = true
	e.voided = t.toldAt(b.office)
	e.visit.unsettled = true
	if refunds && !refused {
		t.noteBookings(b, e.visit.toldDossier, before, amountIn(f.Values.Get("difference")))
		t.noteSettled(e.visit)
		t.try(func() { t.inBooks(e.office, head, e.page()).link("/refuse").fill("/refuse").ok() })
	} else if !t.oneIn(3) {
		t.try(func() { t.enterVisitAgain(e.visit) })
	}
}

// correctEntry corrects a name in a dossier of certification. The book gets a remark, and keeps the number.
func (t *turn) correctEntry() {
	e := pick(t, t.money.entries, (*toldEntry).holds)
	b := t.desk(e.visit.keeper, head).get(e.visit.page()).link("/rectify")
	b.fill("/rectify", "name", e.visit.applicant.Name+oneOf(t, " Anh", " Em"), "reason", "Gõ thiếu").ok()
	t.say("%s of %s", e.ref(), e.office)
}

func (t *turn) enterAgain() {
	t.enterVisitAgain(pick(t, t.money.visits, func(v *certifiedVisit) bool { return v.unsettled || !t.isEntered(v) }))
}

// isEntered tells whether a book must have an entry of a visit.
func (t *turn) isEntered(v *certifiedVisit) bool {
	return slices.ContainsFunc(t.money.entries, func(e *toldEntry) bool { return e.visit == v && !t.mayBeLost(e.told) })
}

// offersToEnter are the links by which a dossier's page asks for an entry.
func (b *browser) offersToEnter() []string {
	return append(b.links("/certify?dossier="), b.links("/deed?dossier=")...)
}

// enterVisitAgain enters what the dossier's page asks for, often with another number of copies.
func (t *turn) enterVisitAgain(v *certifiedVisit) {
	b := t.desk(v.keeper, t.someCashier())
	before := b.bill(v.toldDossier)
	earlier := b.entryPages(v.toldDossier)
	b.get(oneOf(t, b.offersToEnter()...))
	typed := []string{"means", t.someMeans()}
	if b.form("/certify").Values.Get("p1-copies") != "" {
		typed = append(typed, "p1-copies", oneOf(t, "1", "3", "5"))
	}
	difference := t.completeEntries(b, v.book, typed...)
	t.noteEntries(b, v, earlier)
	t.noteBookings(b, v.toldDossier, before, difference)
	if len(earlier) > 0 {
		t.noteSettled(v)
	}
}

func (t *turn) settleFee() { t.settleVisit(pick(t, t.money.visits, t.mayBeUnsettled)) }

func (t *turn) settleAllFees() {
	for _, v := range t.money.visits {
		if t.mayBeUnsettled(v) {
			t.try(func() { t.settleVisit(v) })
		}
	}
}

func (t *turn) mayBeUnsettled(v *certifiedVisit) bool {
	return v.unsettled || t.mayBeLost(v.settled) || !t.knowsFeesOf(v)
}

// settleVisit takes or refunds the difference between what a visit costs and what was paid.
func (t *turn) settleVisit(v *certifiedVisit) {
	b := t.desk(v.keeper, t.someCashier())
	before := b.bill(v.toldDossier)
	f := b.link("/certify/settle/").form("/settle/")
	b.send(t.withPad(f), nil, "means", t.someMeans()).ok()
	t.noteBookings(b, v.toldDossier, before, amountIn(f.Values.Get("difference")))
	t.noteSettled(v)
}

// noteSettled holds that a person has paid for the entries that count, and for no others.
func (t *turn) noteSettled(v *certifiedVisit) {
	v.unsettled = false
	v.settled = t.toldAt(v.keeper)
	paid, due := t.paidFor(v.toldDossier), t.feesOf(v)
	if paid != due && t.knowsFeesOf(v) {
		t.fail("%s is settled with %d đồng, and its entries cost %d", v.code, paid, due)
	}
}

// knowsFeesOf tells whether a visit is priced by the rates, and none of its entries and money may be lost.
func (t *turn) knowsFeesOf(v *certifiedVisit) bool {
	lostEntry := func(e *toldEntry) bool { return e.visit == v && t.mayBeLost(e.told) }
	lostMoney := func(x *booking) bool { return x.dossier == v.toldDossier && t.mayBeLost(x.told) }
	return !slices.Contains(t.money.repriced, v.chain) &&
		!slices.ContainsFunc(t.money.entries, lostEntry) &&
		!slices.ContainsFunc(t.money.bookings, lostMoney)
}
