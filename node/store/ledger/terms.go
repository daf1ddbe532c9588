package ledger

import (
	"cmp"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/procedures"
)

// bindTerms keeps the terms of a dossier that comes to this office, or is accepted. Of one that is accepted offline it
// also notes what the edition says, for that may be out of date.
func (l *Ledger) bindTerms(t *store.Tx, before, r *store.Row) error {
	if l.Kept == nil || before.Kind == r.Kind && before.Code == r.Code {
		return nil
	}

	day := directory.DateOf(env.Millis(cmp.Or(r.Accepted, r.Updated)))
	err := l.Kept.TermsOf(r.Procedure, r.ProcVersion, day).Keep(t) // whoever writes the row has looked them up
	isAccepted := r.Code != "" && day == l.Today() && l.AnswersFor(*r)
	isOnline := l.Reach.IsQuick() && !l.Reach.LastContact().IsZero()
	if err != nil || !isAccepted || isOnline {
		return err
	}

	_, root, err := ReadChain(t, r.Chain)
	if err != nil {
		return err
	}
	s := &root.Submission
	return procedures.Offline.Put(t, r.Chain.String(), l.Kept.DayTerms(s, l.Routes.Tariffs(s.FeeDay())))
}
