package golive

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/backup/recovery"
	"motcua/node/backup/restorecheck"
	"motcua/node/catalogue/finder"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/result/outgoing"
	"motcua/node/result/printing"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// signerTime is for how long a page waits for the signing program.
const signerTime = 2 * time.Second

type checklistPages struct {
	details  *detailsPages
	edition  site.Edition
	offices  site.OfficeTables
	rights   *account.Rights
	staff    *account.Staff
	books    *certification.Books
	outgoing *outgoing.Register
	keys     *signing.Keys
	store    *store.Store
	finder   *finder.Finder
	openFees func(*site.Request) paymentpages.FeeCount
	inCharge func(directory.Procedure, directory.OfficeCode) bool
	auditor  *recovery.Auditor
	reporter *payment.Reporter
	till     *payment.Service
	press    *printing.Printer

	asked sync.Map // by account: the start about which it was last asked
}

// check returns a card for each task. That of a task which is left says what is missing. One that the office
// can do without has only advice.
func (p *checklistPages) check(c *site.Request) (left, optional, done []ui.Card, _ error) {
	for _, task := range []func(*site.Request) (ui.Card, error){
		p.details.check, p.checkStaff, p.checkFees, p.checkAccount, p.checkNumbers, p.checkCalendar, p.checkKey,
		p.checkDrill, p.checkAddress,
	} {
		card, err := task(c)
		if err != nil {
			return nil, nil, nil, err
		}
		switch {
		case len(card.Lines) > 0:
			left = append(left, card)
		case card.Advice != "":
			optional = append(optional, card)
		default:
			done = append(done, card)
		}
	}
	return left, optional, done, nil
}

func (p *checklistPages) checkStaff(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.staff"), URL: c.Base() + "/desk/staff"}
	all, err := p.staff.Colleagues(directory.Account{})
	for _, role := range []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory} {
		holds := func(a directory.Account) bool { return a.HasOwn(c.Here, role, c.Date()) }
		if slices.ContainsFunc(all, holds) {
			continue
		}
		card.Lines = append(card.Lines, c.Lang.T("golive.no_role", c.Lang.Role(role)))
		if role == directory.Signatory {
			card.Advice = c.Lang.T("golive.ask_signatory")
		}
	}
	return card, err
}

// checkFees asks for half of the most used fees. Some, as those for land, differ from dossier to dossier, and nobody
// shall guess an amount to finish the list.
func (p *checklistPages) checkFees(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.fees"), URL: c.Base() + paymentpages.RatesPath}
	n := p.openFees(c)
	if n.CommonOpen > n.Common/2 {
		card.Lines = []string{c.Lang.T("golive.common_fees", n.CommonOpen, n.Common)}
	} else if n.Open > 0 {
		card.Advice = c.Lang.T("golive.open_fees", n.Open)
	}
	return card, nil
}

// checkAccount asks for the bank account. An office that takes no transfers says so on the same page.
func (p *checklistPages) checkAccount(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.account"), URL: c.Base() + "/desk/fee-account"}
	all, doubtful, err := p.till.FeeAccounts()
	switch {
	case len(all) == 0:
		card.Lines = []string{c.Lang.T("golive.no_account")}
	case doubtful:
		card.Lines = []string{c.Lang.T("giro.doubtful_desk")}
	case all[0].Number == "":
		card.Advice = c.Lang.T("golive.no_account")
	}
	return card, err
}

func (p *checklistPages) checkNumbers(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.numbers"), URL: c.Base() + numbersPath}
	all, err := p.allSeries(c, false)
	if err != nil {
		return card, err
	}

	var missing []string
	for _, s := range all {
		if s.needed && !s.settled() {
			missing = append(missing, s.name)
		}
	}
	if len(missing) > 0 {
		card.Lines = []string{c.Lang.T("golive.no_numbers"), strings.Join(missing, "; ")}
	}
	return card, nil
}

// checkCalendar asks for the announced days off of this year, on which every due date rests.
func (p *checklistPages) checkCalendar(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.calendar")}
	days, _ := p.edition.Calendar()
	thisYear := c.Date().Time().Year()
	if year, _ := days.Year(thisYear); !year.Final {
		card.Lines = []string{c.Lang.T("golive.no_calendar", thisYear)}
	}
	return card, nil
}

func (p *checklistPages) checkKey(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.key"), URL: c.Base() + "/desk/signatures"}
	ctx, cancel := context.WithTimeout(c.R.Context(), signerTime)
	defer cancel()
	works := func(k signing.KeyStatus) bool { return k.Holder == signer.Office && k.Problem == "" }
	if !slices.ContainsFunc(p.keys.Status(ctx).Keys, works) {
		card.Advice = c.Lang.T("golive.no_key")
	}
	return card, nil
}

func (p *checklistPages) checkDrill(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.drill")}
	r, err := restorecheck.RecordOf(p.store)
	switch {
	case len(r.Reports) == 0:
		card.Lines = []string{c.Lang.T("golive.no_drill")}
	case r.Failed():
		card.Lines = []string{c.Lang.T("golive.drill_failed")}
	}
	return card, err
}

// checkAddress shows the address that slips and messages name. An office can do without one.
func (p *checklistPages) checkAddress(c *site.Request) (ui.Card, error) {
	own, _ := p.offices.Node(c.Here)
	card := ui.Card{Title: c.Lang.T("golive.portal"), Code: c.Lookup.Portal(own.Portal).Address()}
	if card.Code == "" {
		card.Advice = c.Lang.T("golive.no_portal")
	}
	return card, nil
}
