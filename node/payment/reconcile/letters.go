package reconcile

import (
	"slices"

	"motcua/directory"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/store/env"
)

// lacksLetters tells whether a dossier's slip had check letters, and a transfer names the dossier without them.
func (cs *Service) lacksLetters(n Notice, s dossier.State) bool {
	reference := dossier.Reference(s.Code)
	olderSlip := s.Origin == string(cs.Code) && directory.DateOf(env.Millis(s.Begun)) < cs.Till.LettersSince()
	if n.Source == Platform || olderSlip || vietqr.PaymentCode(reference) == reference {
		return false
	}
	return !slices.ContainsFunc(cs.mentionFinder()(n.Text), mention.isChecked)
}

// Suggested returns the code of the dossier that an open credit probably means, "" for none. If the check letters are
// wrong, it prefers a dossier that they fit and that differs in one digit.
func (cs *Service) Suggested(c Credit) string {
	if len(c.Uses) > 0 || c.Why == takenBack().Message {
		return ""
	}

	for _, m := range cs.mentionFinder()(c.Notice.Text) {
		for _, code := range append(m.corrections(), m.code) {
			if _, err := cs.Ledger.RowByCode("pay", code, cs.Ledger.AnswersFor); err == nil {
				return code
			}
		}
	}
	return ""
}
