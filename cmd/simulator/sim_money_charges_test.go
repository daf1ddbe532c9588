package simulator_test

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory"
	"motcua/node/dossier"
)

// A billView is a dossier's bill as the API shows it.
type billView struct {
	Charged     bool
	Total, Owed int
	Proposed    []struct {
		Fee, Amount int
		Open        bool
	}
}

func (b billView) prices() model.Prices {
	prices := model.Prices{}
	for _, line := range b.Proposed {
		prices[line.Fee] = line.Amount
		if line.Open {
			prices[line.Fee] = model.ByOfficer
		}
	}
	return prices
}

// A charge is what a dossier costs by the model.
type charge struct {
	total   int          // đồng, or [model.ByOfficer]
	prices  model.Prices // before the relief
	relief  string
	said    bool // else the total is only proposed
	actions int  // how many of the dossier's actions it follows
	setAt   int  // how many of them there were when it was set
}

// orderOf is what the fees of a dossier depend on after its first actions. It has the counts of the form alone.
func (s *simulation) orderOf(d *toldDossier, actions int) model.Order {
	filing := s.filingOf(d)
	for _, a := range d.actions[:actions] {
		if a.event == "case_corrected" {
			filing = filing.With(a.form)
		}
	}

	filed := d.at
	for wrong := d.replaces; wrong != nil; wrong = wrong.replaces {
		filed = wrong.accepted.at
	}

	o := model.Order{
		Case:    s.published().CaseOf(filing),
		Day:     directory.DateOf(filed).Time(),
		Channel: map[channel]string{atCounter: "direct", online: "online", byPost: "postal"}[d.channel],
		Copies:  amountIn(filing.Form.Get("copies")),
		Pages:   amountIn(filing.Form.Get("pages")),
	}
	o.WantsCopies = filing.Form.Get("copies_wanted") == "true"
	died := cmp.Or(filing.Form.Get("death.day"), filing.Form.Get("deceased_on"))
	for _, layout := range []string{bookDay, time.DateOnly} {
		if day, err := time.ParseInLocation(layout, died, directory.Zone); err == nil {
			o.Died = day
		}
	}
	return o
}

// firstCharge is that of the filing. Its acceptance says it, if it is known.
func (s *simulation) firstCharge(d *toldDossier) charge {
	o := s.orderOf(d, 0)
	o.Copies = cmp.Or(o.Copies, amountIn(d.filed.Get("pay-fee-copies")))
	o.Pages = cmp.Or(o.Pages, amountIn(d.filed.Get("pay-fee-pages")))
	o.Cases = amountIn(d.filed.Get("pay-fee-cases"))

	tariffs := s.tariffsAt(d.keeper)
	c := charge{relief: cmp.Or(d.filed.Get("pay-relief"), o.Earned())}
	c.prices = tariffs.Prices(o)
	c.total = tariffs.Total(o, c.prices, c.relief)
	c.said = (d.channel != online || d.code != "") && c.total != model.ByOfficer
	return c
}

// chargeOf follows a dossier from its filing, or from the last amount that an officer has typed.
func (s *simulation) chargeOf(d *toldDossier) charge {
	if d.changedTo != nil {
		return charge{said: true}
	}

	c, typed := s.money.typedCharges[d]
	if !typed {
		c = s.firstCharge(d)
	}

	tariffs := s.tariffsAt(d.keeper)
	for ; c.actions < len(d.actions); c.actions++ {
		a := d.actions[c.actions]
		if a.event != "charged" && a.event != "case_corrected" {
			continue
		}

		o := s.orderOf(d, c.actions+1)
		prices := tariffs.Prices(o)
		if a.event == "charged" {
			c.relief = a.form.Get("relief")
			c.said = true
		} else if maps.Equal(prices, tariffs.Prices(s.orderOf(d, c.actions))) {
			continue
		} else if c.said {
			billed := s.orderOf(d, c.setAt)
			partlyRefunded := c.total != tariffs.Total(billed, c.prices, c.relief)
			if len(prices) > 0 && (partlyRefunded || tariffs.SetByHand(c.prices, billed, o)) {
				continue
			}
			prices = tariffs.Corrected(c.prices, billed, o)
		}

		if total := tariffs.Total(o, prices, c.relief); total != model.ByOfficer || !c.said {
			c.total = total
			c.prices = prices
			c.setAt = c.actions + 1
		}
	}
	return c
}

// noteTypedFee records the amounts and the relief that an officer has sent.
func (t *turn) noteTypedFee(d *toldDossier, sent url.Values) {
	o := t.orderOf(d, len(d.actions))
	prices := model.Prices{}
	for place := range o.Case.Procedure.Fees {
		prices[place] = amountIn(sent.Get(fmt.Sprint("fee-", place)))
	}

	c := charge{prices: prices, relief: sent.Get("relief"), said: true, actions: len(d.actions), setAt: len(d.actions)}
	c.total = t.tariffsAt(d.keeper).Total(o, prices, c.relief)
	t.money.typedCharges[d] = c
	d.priced = append(d.priced, t.toldAt(d.keeper))
}

// lowerFee follows the refund of an amount, before that is booked. What was paid too much goes back first.
func (t *turn) lowerFee(d *toldDossier, amount int) {
	c := t.chargeOf(d)
	tooMuch := max(t.paidFor(d)-c.total, 0)
	c.total -= max(amount-tooMuch, 0)
	c.said = true
	t.money.typedCharges[d] = c
}

// debtOf is what is left to pay of a fee that was said.
func (t *turn) debtOf(d *toldDossier) int {
	c := t.chargeOf(d)
	if !c.said || d.forCertification {
		return 0
	}
	return max(c.total-t.paidFor(d), 0)
}

// isOverpaid tells whether a dossier has paid more than it costs, as after the correction of its case.
func (t *turn) isOverpaid(chain string) bool {
	return slices.ContainsFunc(t.dossiers, func(d *toldDossier) bool {
		return d.chain == chain && t.paidFor(d) > max(t.chargeOf(d).total, 0)
	})
}

// whyBillIsUnknown names what keeps the record from telling what a dossier costs and has paid, or is "".
func (t *turn) whyBillIsUnknown(d *toldDossier) string {
	moments := append([]told{d.told, d.accepted}, d.priced...)
	for _, a := range d.actions {
		moments = append(moments, a.told)
	}
	for _, x := range t.money.bookings {
		if x.dossier == d {
			moments = append(moments, x.told)
		}
	}

	if slices.ContainsFunc(moments, t.mayBeLost) {
		return "a part of the bill may be lost"
	}
	return ""
}

// checkFee holds what an accepted dossier proposes, charges and asks for against the model.
func (t *turn) checkFee(d *toldDossier, v chainView) {
	if d.forCertification || v.Accepted.IsZero() { // see [turn.checkEntries]
		return
	}

	o := t.orderOf(d, len(d.actions))
	prices := t.tariffsAt(d.keeper).Prices(o)
	unknown := t.whyBillIsUnknown(d)
	if len(prices) > 0 {
		t.reach.canAnswer("fees", unknown)
	}
	if unknown != "" {
		return
	}

	c := t.chargeOf(d)
	about := fmt.Sprintf("%s of %s (%s, %s)", v.Code, d.procedure, o.Channel, o.Day.Format(time.DateOnly))
	if got := v.Bill.prices(); !maps.Equal(got, prices) {
		t.fail("%s proposes the fees %v, want %v", about, got, prices)
	}
	if !c.said && !v.Bill.Charged {
		return
	}
	if v.Bill.Total != c.total {
		t.fail("%s costs %d đồng, want %+v", about, v.Bill.Total, c)
	}

	owed := max(c.total-t.paidFor(d), 0)
	if v.Status == dossier.StatusStopped {
		owed = 0
	}
	mayBeWaived := v.Status.Ended() && len(t.reforms.plans) > 0 && v.Bill.Owed == 0 // its office may have closed
	if v.Bill.Owed != owed && !mayBeWaived {
		t.fail("%s owes %d đồng, want %d", about, v.Bill.Owed, owed)
	}
}

// paying is what a clerk types to take a fee at the filing or the return.
func (t *turn) paying(code directory.OfficeCode, means string) []string {
	typed := []string{"pay-means", means}
	if code == islandCommune && means != payLater {
		typed = append(typed, t.nextOfPad("pay-")...)
	}
	return typed
}

// receivePriced files one of some procedures on paper, paid by a means or later. A death is 15 or 16 days old.
func (t *turn) receivePriced(procedures []string, means string) *toldDossier {
	d := t.newApplication(t.procedureOf(oneOf(t, procedures...)))
	d.channel = oneOf(t, atCounter, atCounter, atCounter, byPost)
	typed := t.paying(d.keeper, means)
	if d.procedure == deathRegistration {
		typed = append(typed, "form-death.day", today().AddDays(-oneOf(t, 15, 16)).Time().Format(bookDay))
	}

	t.receiveAtCounter(d, typed...)
	return d
}

// payAtFiling hands over what the model says, with the dossier.
func (t *turn) payAtFiling(means string, procedures ...string) *toldDossier {
	d := t.receivePriced(procedures, means)
	t.notePayment(t.desk(d.keeper, d.receivedBy), d, nil, t.debtOf(d), means)
	t.checkFee(d, t.lookUp(d))
	return d
}

// correctPaidCase finds that a dossier has paid the fee of another case.
func (t *turn) correctPaidCase() {
	d := t.payAtFiling(t.someMeans(), fishingLicence)
	t.openCase(d, t.lookUp(d), clerk).chooseAnotherCase()
	t.checkFee(d, t.lookUp(d))
}

// changePaidProcedure moves a dossier with its cash to another procedure, and settles the difference.
func (t *turn) changePaidProcedure() {
	wrong := t.payAtFiling(payCash, maritalStatus)
	c := t.openCase(wrong, t.lookUp(wrong), t.someCashier())
	before := c.bill(wrong)
	if len(c.links("?change=")) == 0 {
		t.pass("it has gone to another office")
	}

	right := oneOf(t, civilExtract, buildingPermit)
	if wrong.inCharge == communeWithoutNode {
		right = buildingPermit // an extract is issued at once, so no counter takes it for an office without a node
	}

	d := c.changeTo(right, t.paying(c.office, payCash)...)
	t.noteBookings(c.browser, wrong, before, -t.paidFor(wrong))
	t.notePayment(c.browser, d, nil, t.debtOf(d), payCash)
}

// payAtReturn takes what is left of a fee when the result is handed out.
func (t *turn) payAtReturn() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isAtWork() && t.debtOf(d) > 0 })
	v := t.workOn(d, allSteps, dossier.StatusDone)
	c := t.openCase(d, v, t.someCashier())
	before := c.bill(d)

	means := t.someMeans()
	c.typed = t.paying(v.at, means)

	// The money is taken even if the return is refused afterwards.
	if t.try(func() { c.do("return") }) || len(c.bill(d)) > len(before) {
		t.notePayment(c.browser, d, before, t.debtOf(d), means)
	}
	t.checkFee(d, t.lookUp(d))
}
