package till

import (
	"cmp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/ereceipt"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/store"
	"motcua/node/text"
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
}

// MaxTakingDays bounds what can be asked for at once.
const MaxTakingDays = 31

// Takings are what this office has taken from one day to another, both among them, in the order in which it was
// recorded. Whole is false where some of it is for dossiers that the officer may not look at. They are read from the
// signed chains, so they agree with every dossier.
func (tl *Till) Takings(actor directory.Account, from, to directory.Date) (out []Taking, whole bool, err error) {
	return tl.takings(actor, from, to, func(r store.Row) bool { return tl.Rights.SeesRow(actor, r) })
}

func (tl *Till) takings(
	actor directory.Account, from, to directory.Date, wanted func(store.Row) bool,
) (out []Taking, whole bool, err error) {
	if err := tl.RequireStaff("takings", actor); err != nil {
		return nil, false, err
	}
	if from.Validate() != nil || to.Validate() != nil || to < from || to >= from.AddDays(MaxTakingDays) {
		return nil, false, directory.Errorf("takings", directory.Invalid, "from %s to %s is no period of up to %d days",
			from, to, MaxTakingDays)
	}
	first, last := from.Time().UnixMilli(), to.AddDays(1).Time().UnixMilli()
	whole = true
	err = tl.Store.View(func(t *store.Tx) error {
		chains, err := t.Rows().MoneyOf(string(tl.Code), first, last)
		for _, chain := range chains {
			r, err := t.Rows().Get(chain)
			if err != nil {
				return err
			}
			if !wanted(r) {
				whole = false
				continue
			}
			of, err := tl.takingsOf(t, r, first, last)
			if err != nil {
				return err
			}
			out = append(out, of...)
		}
		return err
	})
	slices.SortStableFunc(out, func(a, b Taking) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Code, b.Code)) })
	return out, whole, err
}

// takingsOf are those of one dossier in [first, last), Unix milliseconds.
func (tl *Till) takingsOf(t *store.Tx, r store.Row, first, last int64) (out []Taking, err error) {
	chain, s, err := ledger.ReadChain(t, r.Chain)
	if err != nil {
		return nil, err
	}
	p, _ := tl.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	for _, e := range chain {
		v := e.Event
		if v.At < first || v.At >= last || v.Office != string(tl.Code) ||
			v.Kind != act.Paid && v.Kind != act.Refunded {
			continue
		}
		line := Taking{
			At: premises.Millis(v.At), Chain: r.Chain, Code: s.Code, Applicant: r.Applicant, Procedure: p.Name,
			By: cashierName(v.Actor), Cashier: v.Actor.Account, Event: e.ID(),
		}
		id, sign := e.ID(), int64(1)
		if v.Kind == act.Refunded {
			b, err := dossier.BodyOf[dossier.Refunded](v)
			if err != nil {
				return nil, err
			}
			id, sign, line.Reason = b.Payment, -1, b.Reason
		}
		i := slices.IndexFunc(s.Bill.Payments, func(p dossier.Payment) bool { return p.ID == id })
		line.Paid = s.Bill.Payments[i].Paid // of a chain that was folded
		if _, ok := ereceipt.CollectionOf(line.Paid); ok {
			r, _, _ := receiptFor(t, id) // one that is lost keeps its collection code
			line.Paid = numbered(line.Paid, r)
		}
		line.Sum = sign * int64(line.Amount)
		out = append(out, line)
	}
	return out, nil
}

// cashierName names who took a payment, which may be the node.
func cashierName(a dossier.Actor) string { return cmp.Or(a.Name, text.VI.T("national.by_system")) }
