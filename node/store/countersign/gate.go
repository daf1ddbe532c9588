package countersign

import (
	"context"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
)

// RuleSecondOfficer refuses a [Step] until a colleague has confirmed it. The officer then repeats it.
const RuleSecondOfficer dossier.RuleCode = "second_officer"

// Step is what takes two officers: a refund, a strike, an uploaded statement, or a setting.
type Step struct {
	Code string         // of the dossier, or the statement's account and last day
	What directory.Text // it is stored, and names no person
	// Details are shown to the second officer, and not stored.
	Details []string
	// Key tells this step from any that reads the same. A repeat of a step with one key must have no effect.
	Key string
	// First is the first event of a refund.
	First dossier.Signed
	// Approves is set for a setting that moves the office's money or data. It tells whether the signatory with some
	// grants may approve it. A confirmation serves one such step.
	Approves func([]directory.Grant) bool
	// ByItsAsker lets such a signatory approve her own setting: it gives nothing that she does not have.
	ByItsAsker bool
}

// Setting is the step of a setting that any signatory may approve. Key names its words.
func Setting(key string, details ...string) Step {
	return Step{
		What: i18n.BothFrom(func(l i18n.Lang) string { return l.T(key) }), Details: details,
		Approves: func([]directory.Grant) bool { return true },
	}
}

// Write stores who has confirmed a step. Call it in the step's commit.
type Write = func(*store.Tx) error

// Unrecorded is the Write of a step that needs no second officer.
func Unrecorded(*store.Tx) error { return nil }

// Check allows an officer's step, or returns a *dossier.Rule with [RuleSecondOfficer].
type Check func(context.Context, directory.Account, Step) (Write, error)

// Gate lets every service of an office ask for a second officer. It allows all steps until it has a check.
type Gate struct{ check atom.Pointer[Check] }

// Set replaces the check. It is safe for concurrent use.
func (g *Gate) Set(c Check) { atom.Store(&g.check, &c) }

// Require calls the check. Do not call it within a transaction.
func (g *Gate) Require(ctx context.Context, officer directory.Account, s Step) (Write, error) {
	if check := atom.Load(&g.check); check != nil {
		return (*check)(ctx, officer, s)
	}
	return Unrecorded, nil
}

// RequireForRefund is Require for events that leave less cash or less by transfer on a bill. It allows all others,
// such as a receipt with a corrected name. After may be the bill of a dossier that takes the payments over.
func (g *Gate) RequireForRefund(
	ctx context.Context, officer directory.Account, before *dossier.State, after dossier.Bill, events []dossier.Signed,
) (Write, error) {
	cash := fall(received(before.Bill, dossier.Cash), received(after, dossier.Cash))
	transfer := fall(received(before.Bill, dossier.Transfer), received(after, dossier.Transfer))
	first := slices.IndexFunc(events, func(e dossier.Signed) bool { return e.Event.Kind == action.Refunded })
	if cash+transfer == 0 || first < 0 {
		return Unrecorded, nil
	}

	words := func(l i18n.Lang) string {
		return l.T("money.step.refund",
			l.Money(cash), l.Money(transfer), l.Money(after.Received()), l.Money(after.Left()))
	}
	s := Step{
		Code: before.Code, What: i18n.BothFrom(words),
		Details: []string{before.Submission.Applicant.Name}, First: events[first],
		Key: fmt.Sprint(before.Bill.Payments, after.Total()),
	}

	// The reason of a changed procedure names a code that another dossier may take before the repeat.
	if events[len(events)-1].Event.Kind.OfFee() {
		s.Details = append(s.Details, dossier.FactsOf(s.First.Event).Note)
	}
	return g.Require(ctx, officer, s)
}

// StepName is the name of a step's record among the [Countersignatures].
func StepName(day directory.Date, id digest.Digest) string {
	return string(day) + "/" + id.String() + "/step"
}

// Alone comes before the StepName of a step that nobody could confirm. That record names the officer.
const Alone = "alone/"

// EnteredFee begins the name of a record that an officer has changed the fee of an entered procedure. That record
// names the officer, and has the procedure's name as its Code.
const EnteredFee = "entered/"
