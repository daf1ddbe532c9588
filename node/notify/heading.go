package notify

import (
	"fmt"
	"strings"
	"time"

	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/casework/headline"
	"motcua/node/internal/casework/unpaid"
	"motcua/node/notice"
	"motcua/node/sheet"
	"motcua/node/store"
	"motcua/node/till"
	"motcua/node/vietqr"
)

// addHeading gives a notice what the page of an accepted dossier begins with: the outcome, the fee and how to pay it,
// and the reason for a later date.
func (nt *Notifier) addHeading(msg *notice.Notice, root *dossier.State) error {
	if root.Code == "" || nt.SheetOf == nil {
		return nil
	}
	s, err := nt.SheetOf(store.Row{Chain: root.Chain, Kind: store.RowRoot, Root: root.Answers()})
	if err != nil {
		return fmt.Errorf("read the applicant's sheet: %w", err)
	}

	facts := headline.FactsOf(&s)
	told := facts
	if msg.News == notice.Ready { // no later notice would say the outcome
		told.Owed = 0
	}
	msg.Heading = headline.Of(told, msg.At)
	if facts.Summary.Phase.HasResult() {
		msg.Until = time.Time{}
	}
	if moves := sheet.Moves(s.History); msg.News == notice.Extended && len(moves) > 0 {
		msg.Reason = moves[len(moves)-1].Reason
	}
	if facts.Outcome == dossier.Rejected && !facts.Mixed { // a rejection is given without its fee
		return nil
	}

	if msg.News == notice.Ready || msg.News == notice.PartReady { // the fee comes first: an SMS may be cut short
		msg.Pickup = strings.TrimSpace(unpaid.OfSheet(&s).ShortWords(msg.Lang) + " " + msg.Pickup)
	}
	if facts.Owed == 0 {
		return nil
	}

	msg.Owed = facts.Owed
	msg.PaysOnline = nt.PaysOnline != nil && nt.PaysOnline()
	if g := till.GiroOf(s.Code, *s.Bill, s.FeeAccount); g != nil {
		msg.Transfer = msg.Lang.T("giro.line", vietqr.BankName(g.Bank), g.Number, g.Purpose)
		msg.Holder = g.Holder
	}
	return nil
}

// isOfRecalledLetter tells whether a notice would offer a letter again whose result does not hold.
func isOfRecalledLetter(msg *notice.Notice) bool {
	ofPost := msg.News == notice.Undelivered || msg.News == notice.ParseNews(act.Of(act.Lost).Notice)
	return ofPost && msg.Heading.Kind == headline.Recalled
}
