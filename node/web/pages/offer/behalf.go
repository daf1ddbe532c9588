package offer

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/offer"
	"motcua/node/web/site"
)

func actionOf(kind dualcontrol.Kind, it offer.Item) dualcontrol.Action {
	return dualcontrol.Action{
		Kind: kind, Name: cmp.Or(it.To.Name, it.Cause.Person.Name), Identity: it.To.Identity,
		Known: account.Contact{Phone: it.To.Phone, Email: it.To.Email},
	}
}

func (d typedDraft) payee() string {
	if d.Form == nil {
		return ""
	}
	answers, _ := d.Form.Decode(d.posted) // filing reports the problems
	return dualcontrol.Payee(d.Form, answers)
}

// file takes a yes at the counter. That is one clerk's work, unless the money goes to a bank account or a collector.
func (p deskPages) file(
	c *site.Request, a directory.Account, it offer.Item, d typedDraft, token string,
) (chain digest.Digest, err error) {
	file := func() (err error) {
		chain, err = p.offers.FileAtCounter(c.R.Context(), a, it.ID, d.consent(c.Lang), token)
		return err
	}
	action := actionOf(dualcontrol.AnswerOffer, it)
	action.Detail = d.payee()
	if action.Detail != "" {
		err = p.behalf.Do(c, a, action, file)
		return chain, err
	}
	if err := file(); err != nil {
		return chain, err
	}
	return chain, p.behalf.Service.Note(c.R.Context(), a, action)
}

// mayBeOfficer tells whether staff could have the code that opened an offer: they print the letters, and they bring
// the list with its telephone numbers.
func (p *portalPages) mayBeOfficer(c *site.Request, it offer.Item) bool {
	sentToApplicant := it.Offer.Way == offer.ByMessage && !it.Cause.Listed()
	return !sentToApplicant && p.ownNumber(c, it.Offer.Code) == ""
}

// noteAnswer names the officer who has sent an offer, and tells the person. Filed is "" for a no.
func (p *portalPages) noteAnswer(c *site.Request, it offer.Item, filed string) error {
	action := actionOf(dualcontrol.UseOfferCode, it)
	action.Submission = filed
	return p.behalf.Note(c.R.Context(), directory.Account{Name: it.Offer.By}, action)
}
