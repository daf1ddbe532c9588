package payment

import (
	"cmp"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/env"
)

// Taking is a line of what the desk has taken: a payment, or one taken back, whose Sum is below 0.
type Taking struct {
	dossier.Paid
	At        time.Time
	Event     digest.Digest
	Chain     digest.Digest
	Code      string
	Applicant string
	Procedure directory.Text
	Sum       int64 // đồng
	By        string
	Cashier   directory.AccountID // whose name By is
	Reason    string              // why it was taken back
	Payer     string              // on the receipt, if that is kept here and does not name the applicant
	Fees      FeeSplit
}

// MaxTakingDays bounds what can be asked for at once.
const MaxTakingDays = 31

// Takings are what this office has taken from one day to another, both among them, in the order in which it was
// recorded. Whole is false where some of it is for dossiers that the officer may not look at. They are read from the
// signed chains, so they agree with every dossier. A destroyed dossier is read from its [Extract].
func (tl *Service) Takings(actor directory.Account, from, to directory.Date) (out []Taking, whole bool, err error) {
	return tl.Books("").Takings(actor, from, to)
}

// Takings is [Service.Takings] for these books.
func (b Books) Takings(actor directory.Account, from, to directory.Date) (out []Taking, whole bool, err error) {
	return b.takings(actor, from, to, func(r store.Row) bool { return b.till.Rights.SeesRow(actor, r) })
}

func anyRow(store.Row) bool { return true }

func (b Books) takings(
	actor directory.Account, from, to directory.Date, wanted func(store.Row) bool,
) (out []Taking, whole bool, err error) {
	if err := b.till.RequireStaff("takings", actor); err != nil {
		return nil, false, err
	}
	if from.Validate() != nil || to.Validate() != nil || to < from || to >= from.AddDays(MaxTakingDays) {
		return nil, false, directory.Errorf("takings", directory.Invalid, "from %s to %s is no period of up to %d days",
			from, to, MaxTakingDays)
	}
	err = b.View(func(t *store.Tx) (err error) {
		out, whole, err = b.takingsIn(t, from, to, wanted)
		return err
	})
	identifyCashiers(out, actor)
	return out, whole, err
}

func (b Books) takingsIn(
	t *store.Tx, from, to directory.Date, wanted func(store.Row) bool,
) (out []Taking, whole bool, _ error) {
	chains, err := b.paidIn(t, from, to)
	whole = true
	for _, chain := range chains {
		x, err := b.extractOf(t, chain)
		if err != nil {
			return nil, false, err
		}
		if !wanted(x.row()) {
			whole = false
			continue
		}
		for _, booking := range x.Bookings {
			if day := booking.day(); from <= day && day <= to {
				out = append(out, b.till.taking(t, x, booking))
			}
		}
	}
	sorting.SortStableFunc(out, func(a, b Taking) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Code, b.Code)) })
	return out, whole, err
}

// paidIn lists the dossiers with a booking in a period, each once.
func (b Books) paidIn(t *store.Tx, from, to directory.Date) ([]digest.Digest, error) {
	end := to.AddDays(1)
	chains, err := t.Rows().MoneyOf(string(b.Office()), from.Time().UnixMilli(), end.Time().UnixMilli())
	if err != nil {
		return nil, err
	}
	err = extractDays.Each(t, "", string(from), func(name string, chain digest.Digest) (bool, error) {
		if name >= string(end) {
			return false, nil
		}
		chains = append(chains, chain)
		return true, nil
	})
	return finding.SortedSet(chains), err
}

func (tl *Service) taking(t *store.Tx, x Extract, b Booking) Taking {
	// A receipt that is lost keeps its collection code, and has no payer.
	r, in, _ := locate(t, byPayment, b.Payment.String())
	if in == nil { // it may have moved to another payment of the dossier: see [moveReceipt]
		if moved, _, _ := receipts.Get(t, b.Paid.Receipt()); moved.Chain == x.Chain {
			r = moved
		}
	}
	if _, ok := receipt.CollectionOf(b.Paid); ok {
		b.Paid = numbered(b.Paid, r)
	}

	var payer string
	if r.Payer.Name != x.Applicant {
		payer = r.Payer.Name
	}

	p, _ := tl.Catalogue.Procedure(x.Procedure, x.Version)
	return Taking{
		Paid: b.Paid, At: env.Millis(b.At), Event: b.Event, Chain: x.Chain, Code: x.Code, Applicant: x.Applicant,
		Procedure: p.Name, Sum: b.sum(), By: b.By, Cashier: b.Cashier, Reason: b.Reason, Payer: payer,
		Fees: b.Fees.In(tl.fieldName(p.Field, b.day())),
	}
}

func (tl *Service) fieldName(id string, on directory.Date) string {
	for _, f := range tl.Catalogue.Fields(on) {
		if f.ID == id {
			return f.Name.VI
		}
	}
	return ""
}

// cashierName names who took a payment, which may be the node.
func cashierName(a dossier.Actor) string { return cmp.Or(a.Name, i18n.VI.T("national.by_system")) }
