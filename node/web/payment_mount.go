package web

import (
	"motcua/node/act"
	"motcua/node/office"
	"motcua/node/page"
)

// paymentFeature is what later features use of payments.
type paymentFeature struct {
	acts *feeActs
}

// mountPayment mounts fees, their payment, receipts and the cash book.
func mountPayment(h *host, inSearch *searchFeature, atPortal *portalFeature, atDesk *deskFeature) *paymentFeature {
	o := h.office
	acts := &feeActs{acts: &o.Acts, desk: &o.Desk, till: &o.Till}
	atDesk.acts.handle(act.Charged, actHandler{do: acts.charge, next: acts.afterCharge})
	atDesk.acts.handle(act.Paid, actHandler{do: acts.pay, lead: acts.payLead})
	atDesk.acts.handle(act.Refunded, actHandler{do: acts.refund})
	atDesk.acts.field(act.Charges, actField{show: chargeFields, read: readCharges})
	atDesk.acts.field(act.Payment, actField{show: acts.payFields, read: readPaid})
	atDesk.acts.field(act.PaymentMade, actField{show: refundFields, read: readPayment})
	h.job(o.Credits.Jobs()...)
	h.job(o.Reporter.Jobs()...)
	fillPayment(o, inSearch, atPortal, atDesk)
	mountFees(h)
	mountCash(h)
	mountReceipts(h)
	mountCredits(h)
	return &paymentFeature{acts}
}

func fillPayment(o *office.Office, inSearch *searchFeature, atPortal *portalFeature, atDesk *deskFeature) {
	inSearch.slots.procedure.add(func(c *call, s procedureSlot) error {
		putTariffs(c, s.page, s.procedure, o.Routes.Tariffs(c.date()))
		return nil
	})
	atPortal.slots.dossier.add(func(c *call, s myDossierSlot) error {
		v := s.dossier
		s.page.Bill, s.page.Standing.Do = billOf(c, v), feeAdvice(c.l, v, s.page.Standing.Do)
		if s.page.Bill != nil && v.Bill.Owed() > 0 && o.Branch.Joined() {
			s.page.Bill.Online = c.base() + "/dossiers/" + v.Code + "/pay"
		}
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		s.page.Bill = deskBill(c, s.dossier)
		return nil
	})
	atDesk.slots.today.add(func(c *call, s staffSlot[page.Today]) error {
		receipts, err := o.Reporter.Standing()
		if err != nil {
			return err
		}
		s.page.Receipts = receipts.Warnings(c.l)
		return nil
	})
}

// mountFees mounts the office's bank account and its own rates.
func mountFees(h *host) {
	o := h.office
	account := &feePages{staff: &o.Staff, till: &o.Till}
	h.desk("GET /desk/fee-account", fresh(account.feeAccount))
	h.desk("POST /desk/fee-account", fresh(account.feeAccountDo))

	rates := &ratePages{till: &o.Till, procedures: h.Procedures, inCharge: o.Drafts.InCharge}
	h.desk("GET "+ratesPath, rates.list)
	h.desk("POST "+ratesPath, rates.set)
	h.menu.link(menuMoney, 40, "own_rate.title", ratesPath, nil)
}

func mountCash(h *host) {
	takings := &takingsPages{lookup: h.lookup, made: h.made, till: &h.office.Till}
	h.desk("GET /desk/takings", takings.takings)
	h.desk("GET /desk/takings/table", takings.takingsTable)
	h.menu.link(menuMoney, 10, "takings.title", "/desk/takings", nil)

	cash := &cashPages{cash: &h.office.Cash}
	h.desk("GET /desk/cash", cash.day)
	h.desk("POST /desk/cash", cash.close)
	h.desk("GET /desk/cash/{name}", cash.closing)
	h.desk("POST /desk/cash/{name}", cash.takeOver)
	h.desk("GET /desk/cash/{name}/pdf", cash.sheet)
	h.menu.link(menuMoney, 20, "cash.title", "/desk/cash", nil)
}

// mountReceipts mounts electronic receipts, and their reports to the tax office.
func mountReceipts(h *host) {
	o := h.office
	receipts := &receiptPages{acts: &o.Acts, gate: h.gate, made: h.made, receipts: &o.Receipts}
	tax := &taxPages{made: h.made, receipts: &o.Receipts, reporter: &o.Reporter, standing: &o.Reporter}
	issuer := &issuerPages{offices: o.Directory, rights: &o.Rights, standing: &o.Reporter, till: &o.Till}
	h.portal("GET /receipts", receipts.lookUp)
	h.portal("GET /receipts/{code}/{format}", receipts.file)
	h.desk("GET /desk/receipts", tax.day)
	h.desk("POST /desk/receipts", tax.report)
	h.desk("GET /desk/receipts/setup", fresh(issuer.setup))
	h.desk("POST /desk/receipts/setup", fresh(issuer.setupDo))
	h.desk("GET /desk/receipts/{payment}", receipts.atDesk(showDeskReceipt))
	h.desk("GET /desk/receipts/{payment}/{format}", receipts.atDesk(receipts.send))
	h.desk("GET /desk/receipts/{payment}/replace", receipts.atDesk(replaceForm))
	h.desk("POST /desk/receipts/{payment}/replace", receipts.replace)
	h.desk("GET /desk/summaries/{name}", tax.summary)
	h.desk("POST /desk/summaries/{name}", tax.settle)
	h.desk("GET /desk/summaries/{name}/{format}", tax.file)
	h.menu.link(menuMoney, 30, "bl.title", "/desk/receipts", nil)
}

// mountCredits mounts payment on the national platform, and the money that comes without a dossier.
func mountCredits(h *host) {
	o := h.office
	platform, credits := &platformPages{branch: &o.Branch, portal: &o.Portal}, &creditPages{credits: &o.Credits}
	h.portal("GET /dossiers/{code}/pay", h.gate.applicant(platform.offer))
	h.portal("POST /dossiers/{code}/pay", h.gate.applicant(platform.begin))
	h.desk("GET /desk/credits", credits.list)
	h.desk("GET /desk/credits/{name}", credits.one)
	h.desk("POST /desk/credits/{name}", credits.settle)
	h.menu.link(menuMoney, 50, "credit.title", "/desk/credits", o.Credits.MaySee)
	h.menu.attend(70, credits.waiting)
}
