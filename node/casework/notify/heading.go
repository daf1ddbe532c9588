package notify

import (
	"fmt"
	"strings"
	"time"

	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/overview"
	"motcua/node/mail"
	"motcua/node/payment"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
)

// addHeading gives a notice what the page of an accepted dossier begins with: the outcome, the fee and how to pay it,
// and the reason for a later date.
func (nt *Notifier) addHeading(msg *mail.Notice, root *dossier.State) error {
	if root.Code == "" || nt.SheetOf == nil {
		return nil
	}
	s, err := nt.SheetOf(store.Row{Chain: root.Chain, Kind: store.RowRoot, Root: root.Answers()})
	if err != nil {
		return fmt.Errorf("read the applicant's sheet: %w", err)
	}

	facts := headline.FactsOf(&s)
	told := facts
	if msg.News == mail.Ready { // no later notice would say the outcome
		told.Owed = 0
	}
	msg.Heading = headline.Of(told, msg.At)
	if facts.Summary.Phase.HasResult() {
		msg.Until = time.Time{}
	}
	if moves := overview.Moves(s.History); msg.News == mail.Extended && len(moves) > 0 {
		msg.Reason = moves[len(moves)-1].Reason
	}
	// A rejection is given without its fee.
	if facts.Outcome == dossier.Rejected && !facts.Mixed && msg.News != mail.FeeDue {
		return nil
	}

	if msg.News == mail.Ready || msg.News == mail.PartReady { // the fee comes first: an SMS may be cut short
		msg.Pickup = strings.TrimSpace(unpaid.OfSheet(&s).ShortWords(msg.Lang) + " " + msg.Pickup)
	}
	if facts.Owed == 0 || msg.News == mail.DutySet { // a fee would be taken for the tax
		return nil
	}

	msg.Owed = facts.Owed
	msg.PaysOnline = nt.PaysOnline != nil && nt.PaysOnline()
	if g := payment.GiroOf(s.Code, *s.Bill, s.FeeAccount); g != nil {
		msg.Transfer = msg.Lang.T("giro.line", vietqr.BankName(g.Bank), g.Number, g.Purpose)
		msg.Holder = g.Holder
	}
	return nil
}

// isOfRecalledLetter tells whether a notice would offer a letter again whose result does not hold.
func isOfRecalledLetter(msg *mail.Notice) bool {
	ofPost := msg.News == mail.Undelivered || msg.News == mail.ParseNews(action.Of(action.Lost).Notice)
	return ofPost && msg.Heading.Kind == headline.Recalled
}
