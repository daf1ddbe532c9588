// Package payment is the pages of payments: fees and rates, the cash book, electronic receipts, and bank transfers.
package payment

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/records/selfaudit/money"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Feature gives later features the fee's fields in the forms of their acts.
type Feature struct {
	Acts    *FeeActs
	Issuer  *IssuerPages
	Closing *site.Slot[ClosingSlot]
	// OpenFees counts the fees in the office's table that have no amount yet.
	OpenFees func(*site.Request) FeeCount
}

// ClosingSlot lets a feature list what does not agree, before the cash of a day is closed.
type ClosingSlot struct {
	Actor directory.Account
	Day   directory.Date
	Page  *Takings
}

// Mount mounts fees, their payment, receipts and the cash book.
func Mount(h *site.Host, inSearch *catalogue.Feature, atPortal *portal.Feature, atDesk *desk.Feature) *Feature {
	o := h.Office
	acts := &FeeActs{acts: &o.Acts, desk: &o.Desk, till: &o.Till}
	atDesk.Acts.Handle(action.Charged, desk.ActHandler{Do: acts.charge, Next: acts.afterCharge})
	atDesk.Acts.Handle(action.Paid, desk.ActHandler{Do: acts.pay, Lead: acts.payLead})
	atDesk.Acts.Handle(action.Refunded, desk.ActHandler{Do: acts.refund})
	atDesk.Acts.Field(action.Charges, desk.ActField{Show: chargeFields, Read: readCharges})
	atDesk.Acts.Field(action.Payment, desk.ActField{Show: acts.payFields, Read: readPaid})
	atDesk.Slots.Act.Add(reasonFirst)
	atDesk.Acts.Field(action.PaymentMade, desk.ActField{Show: acts.refundFields, Read: readPayment})
	atDesk.Slots.Fee = desk.FeeForm{Fields: acceptingFields, Read: TypedFeeChoice}
	fillPayment(o, inSearch, atPortal, atDesk)
	rates := mountFees(h)
	tax := &taxPages{made: h.Downloads, receipts: &o.Receipts, reporter: &o.Reporter}
	takings := &takingsPages{
		made: h.Downloads, till: &o.Till, tax: tax,
		cash: &cashPages{cash: &o.Cash, money: o.Money},
	}
	mountCash(h, takings)
	issuer := &IssuerPages{rights: &o.Rights, standing: &o.Reporter, till: &o.Till}
	mountReceipts(h, tax, issuer)
	mountCredits(h)
	mountMoney(h)
	return &Feature{Acts: acts, Issuer: issuer, Closing: &takings.closing, OpenFees: rates.count}
}

func fillPayment(o *office.Office, inSearch *catalogue.Feature, atPortal *portal.Feature, atDesk *desk.Feature) {
	inSearch.Slots.Procedure.Add(func(c *site.Request, s catalogue.ProcedureSlot) error {
		putTariffs(c, s.Page, s.Definition)
		return nil
	})
	fillPortal(atPortal.Slots, &o.Till, &o.Checkout, o.Notifier.PaysOnline)
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		s.Page.Bill = deskBill(c, &o.Till, s.Dossier)
		return nil
	})
	atDesk.Slots.Today.Add(func(c *site.Request, s desk.StaffSlot[desk.Today]) error {
		if !slices.Contains(o.Roles(s.Actor), directory.DeskOfficer) && !o.Rights.Leads(s.Actor) {
			return nil // nobody else can do anything about a receipt
		}

		receipts, err := o.Reporter.Standing()
		if err != nil {
			return err
		}
		s.Page.Receipts = receipts.Warnings(c.Lang)
		return nil
	})
}

// mountFees mounts the office's bank account and its own rates.
func mountFees(h *site.Host) *ratePages {
	o := h.Office
	account := &feePages{staff: &o.Staff, till: &o.Till}
	h.Desk("GET /desk/fee-account", site.Reauthenticated(account.feeAccount))
	h.Desk("POST /desk/fee-account", site.Reauthenticated(account.feeAccountDo))
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 41, Label: "giro.account", Path: "/desk/fee-account", Icon: "bank",
		About: "about.fee_account", For: h.Office.Rights.IsAdmin,
	})

	rates := &ratePages{finder: h.Finder, till: &o.Till, procedures: h.Procedures, inCharge: o.Drafts.InCharge}
	h.Desk("GET "+RatesPath, rates.list)
	h.Desk("POST "+RatesPath, rates.set)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 40, Label: "own_rate.title", Path: RatesPath, Icon: "money",
		About: "about.own_rate",
	})
	return rates
}

func mountCash(h *site.Host, takings *takingsPages) {
	cash := takings.cash
	h.Desk("GET /desk/cash", takings.takings)
	h.Desk("GET /desk/receipts", takings.takings)
	h.Desk("GET /desk/takings", takings.takings)
	h.Desk("GET /desk/takings/table", takings.takingsTable)
	h.Desk("POST /desk/cash", ownBooksOnly(cash.cash.Service, takings.close))
	h.Desk("GET "+clearPath, cash.clearForm)
	h.Desk("POST "+clearPath, cash.clear)
	h.Desk("GET /desk/cash/{name}", cash.closing)
	h.Desk("POST /desk/cash/{name}", ownBooksOnly(cash.cash.Service, cash.takeOver))
	h.Desk("GET /desk/cash/{name}/pdf", cash.sheet)
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 11, Label: "cash.page", Path: "/desk/cash", Icon: "money",
		Also:  []string{"/desk/takings", "/desk/receipts", "/desk/summaries"},
		About: "about.cash", Daily: site.Roles(directory.DeskOfficer),
	})
}

// mountMoney mounts the open matters of money.
func mountMoney(h *site.Host) {
	matters := &moneyPages{h.Office.Money}
	h.Desk("GET "+money.Page, matters.list)
	h.Desk("POST "+money.Page, matters.countersign)
	h.Menu.Attend(69, matters.unclosed)
}

// mountReceipts mounts electronic receipts, and their reports to the tax office.
func mountReceipts(h *site.Host, tax *taxPages, issuer *IssuerPages) {
	o := h.Office
	receipts := &receiptPages{
		acts: &o.Acts, auth: h.Auth, made: h.Downloads, receipts: &o.Receipts, standing: &o.Reporter,
	}
	h.Portal("GET /receipts", receipts.lookUp)
	h.Portal("GET /receipts/{code}/{format}", receipts.file)
	h.Desk("POST /desk/receipts", tax.report)
	h.Desk("GET /desk/receipts/setup", site.Reauthenticated(issuer.setup))
	h.Desk("POST /desk/receipts/setup", site.Reauthenticated(issuer.setupDo))
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 42, Label: "bl.setup", Path: "/desk/receipts/setup", Icon: "file",
		About: "about.receipts_setup", For: h.Office.Rights.IsAdmin,
	})
	h.Desk("GET /desk/receipts/{payment}", receipts.atDesk(receipts.show))
	h.Desk("GET /desk/receipts/{payment}/{format}", receipts.atDesk(receipts.send))
	h.Desk("GET /desk/receipts/{payment}/replace", receipts.replaceForm)
	h.Desk("POST /desk/receipts/{payment}/replace", receipts.replace)
	for path, form := range map[string]providerForm{
		"number/{key}":  {page: numberPage, complete: receipts.completeNumberForm, save: receipts.typeNumber},
		"explain/{key}": {page: explainPage, save: receipts.explain},
		"retry":         {page: retryPage, save: receipts.retry},
	} {
		h.Desk("GET /desk/receipts/{payment}/"+path, receipts.serve(form))
		h.Desk("POST /desk/receipts/{payment}/"+path, receipts.serve(form))
	}
	h.Desk("GET /desk/summaries/{name}", tax.summary)
	h.Desk("POST /desk/summaries/{name}", tax.settle)
	h.Desk("GET /desk/summaries/{name}/{format}", tax.file)
}

// mountCredits mounts payment on the national platform, and the money that comes without a dossier.
func mountCredits(h *site.Host) {
	o := h.Office
	platform := &platformPages{checkout: &o.Checkout, branch: &o.Branch, portal: &o.Portal}
	credits := &creditPages{credits: &o.Credits, money: o.Money, acts: &o.Acts}
	statements := &statementPages{credits: &o.Credits, importer: statementImporter()}
	o.Checkout.Mount(h.ProgramRoutes())
	h.Portal("GET /dossiers/{code}/pay", h.Auth.Applicant(platform.offer))
	h.Portal("POST /dossiers/{code}/pay", h.Auth.Applicant(platform.begin))
	h.Desk("GET /desk/credits", credits.list)
	h.Desk("GET "+statementPath, statements.form)
	h.Desk("POST "+statementPath, statements.read)
	h.Desk("GET POST "+statementPath+"/{id}", statements.preview)
	h.Desk("GET /desk/credits/{name}", credits.one)
	h.Desk("POST /desk/credits/{name}", credits.settle)
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 13, Label: "credit.title", Path: "/desk/credits", Icon: "bank",
		About: "about.credit", For: o.Credits.MaySee, Count: h.Menu.Attend(70, credits.waiting),
		Used: func(directory.Account) bool {
			accounts, _, err := o.Till.FeeAccounts()
			return err != nil || len(accounts) > 0 || o.Branch.Joined()
		},
	})
}
