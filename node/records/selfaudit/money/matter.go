// Package money checks an office's fees against what lies outside its records: the bank, the counted cash and a second
// officer.
//
// What it finds is an open matter, not a difference: the records may agree with each other. Matters are derived from
// the dossiers whenever somebody asks, so a remedy ends them at once. Only countersignatures are stored, the steps
// that nobody could confirm, changes of entered fees, and dossiers accepted offline under terms that had ended.
package money

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/store/consistency"
)

// Page lists the open matters, and takes countersignatures.
const Page = "/desk/money"

// Kind is stored. Its words have the keys "money.is." and "money.do." with its value.
type Kind string

// The kinds of matters. The last three are actions after the hand-out; a refund also counts before it.
const (
	DoneAlone          Kind = "done_alone"
	TermsEnded         Kind = "terms_ended"
	FeeChanged         Kind = "fee_changed" // of a procedure that the office has entered
	CashUnclosed       Kind = "cash_unclosed"
	TransferUnreported Kind = "transfer_unreported"
	FeeKept            Kind = "fee_kept"
	FeeOverpaid        Kind = "fee_overpaid"
	FeeOwed            Kind = "fee_owed"
	FeeRefunded        Kind = "fee_refunded"
	FeeLowered         Kind = "fee_lowered"
	MeansChanged       Kind = "means_changed"
)

// Matter is money that nothing outside the records confirms.
type Matter struct {
	Kind    Kind
	Day     directory.Date
	Chain   digest.Digest // zero for a step, and for a cashier's day of unclosed cash
	Code    string        // of that dossier
	Amount  int64         // đồng
	Officer dossier.Actor // who answers for it
	Reason  string        // that the officer gave
	Books   string        // the closed office in whose books it is; "" for this office

	event digest.Digest
	step  directory.Text // what was done, or which terms had ended
}

// ID names the matter in a form, and its countersignature in the store.
func (m Matter) ID() string { return string(m.Day) + "/" + m.event.String() + "/" + string(m.Kind) }

// IsStep tells a matter that is stored with its words from one that follows from a dossier. It has no Amount.
func (m Matter) IsStep() bool { return m.step.VI != "" }

// What describes the matter. It names no person.
func (m Matter) What() directory.Text {
	words := func(l i18n.Lang) string {
		if m.IsStep() {
			return l.T("money.is."+string(m.Kind), m.step.In(string(l)), l.Day(m.Day))
		}
		return l.T("money.is."+string(m.Kind), l.Number(m.Amount), l.Day(m.Day))
	}
	return i18n.BothFrom(words)
}

// Remedy says what ends the matter.
func (m Matter) Remedy() directory.Text {
	switch m.Kind {
	case DoneAlone, FeeChanged, FeeRefunded, FeeLowered, MeansChanged:
		return i18n.Both("money.do.countersign")
	case CashUnclosed, TransferUnreported:
		if m.Books != "" { // inherited books take no closing and no statement
			return i18n.Both("money.do.former_" + string(m.Kind))
		}
	}
	return i18n.Both("money.do." + string(m.Kind))
}

// Report puts matters into the findings of an audit, in the place of any earlier ones.
func Report(f *consistency.Findings, all []Matter) {
	f.Open = len(all)
	f.Matters = nil
	for _, m := range all[:min(len(all), consistency.MaxListed)] {
		f.Matters = append(f.Matters, consistency.Difference{
			Kind: string(m.Kind), Records: []string{cmp.Or(m.Code, i18n.VI.Day(m.Day))}, Chain: m.Chain, Day: m.Day,
			What: m.What(), Remedy: m.Remedy(), Page: Page,
		})
	}
}
