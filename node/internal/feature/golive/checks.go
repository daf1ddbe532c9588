package golive

import (
	"context"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/drill"
	"motcua/node/internal/casework/outgoing"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/feature/payment"
	"motcua/node/internal/feature/result"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/people"
	"motcua/node/signer"
	"motcua/node/signing"
	"motcua/node/store"
)

// signerTime is for how long a page waits for the signing program.
const signerTime = 2 * time.Second

type checklistPages struct {
	offices  site.OfficeTables
	rights   *people.Rights
	staff    *people.Staff
	books    *certify.Books
	outgoing *outgoing.Register
	keys     *signing.Keys
	store    *store.Store
	openFees func(*site.Request) int
	inCharge func(directory.Procedure, directory.OfficeCode) bool
}

// check returns a card for each task. That of a task which is left says what is missing.
func (p *checklistPages) check(c *site.Request) (left, done []ui.Card, _ error) {
	for _, task := range []func(*site.Request) (ui.Card, error){
		p.checkStaff, p.checkFees, p.checkNumbers, p.checkKey, p.checkDrill,
	} {
		card, err := task(c)
		if err != nil {
			return nil, nil, err
		}
		if len(card.Lines) > 0 {
			left = append(left, card)
		} else {
			done = append(done, card)
		}
	}
	return left, done, nil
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

func (p *checklistPages) checkFees(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.fees"), URL: c.Base() + payment.RatesPath}
	if n := p.openFees(c); n > 0 {
		card.Lines = []string{c.Lang.T("golive.open_fees", n)}
	}
	return card, nil
}

func (p *checklistPages) checkNumbers(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.numbers")}
	for _, book := range certbook.Books() {
		s, err := p.books.Standing(p.books.Current(book))
		if err != nil {
			return card, err
		}
		if s.Doubt != "" && p.certifiesIn(c, book) {
			card.Links = append(card.Links, ui.Link{
				Label: certify.SeriesName(c.Lang, s.Series),
				URL:   c.Base() + "/desk/certify/books/" + s.Series.String() + "/last",
			})
		}
	}
	kinds, err := p.outgoing.Standings(c.Date().Time().Year())
	if !slices.ContainsFunc(kinds, func(s outgoing.Standing) bool { return s.Used }) {
		card.Links = append(card.Links, ui.Link{
			Label: c.Lang.T("outgoing.title"), URL: c.Base() + result.OutgoingPath + "/last",
		})
	}
	if len(card.Links) > 0 {
		card.Lines = []string{c.Lang.T("golive.no_numbers")}
	}
	return card, err
}

func (p *checklistPages) certifiesIn(c *site.Request, book certbook.Book) bool {
	return slices.ContainsFunc(certbook.Kinds(), func(k certbook.Kind) bool {
		procedure, ok := p.books.Procedure(k)
		return ok && k.Book() == book && p.inCharge(procedure, c.Here)
	})
}

func (p *checklistPages) checkKey(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.key"), URL: c.Base() + "/desk/signatures"}
	ctx, cancel := context.WithTimeout(c.R.Context(), signerTime)
	defer cancel()
	works := func(k signing.KeyStatus) bool { return k.Holder == signer.Office && k.Problem == "" }
	if !slices.ContainsFunc(p.keys.Status(ctx).Keys, works) {
		card.Lines = []string{c.Lang.T("golive.no_key")}
	}
	return card, nil
}

func (p *checklistPages) checkDrill(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.drill")}
	r, err := drill.RecordOf(p.store)
	switch {
	case len(r.Reports) == 0:
		card.Lines = []string{c.Lang.T("golive.no_drill")}
	case r.Failed():
		card.Lines = []string{c.Lang.T("golive.drill_failed")}
	}
	return card, err
}
