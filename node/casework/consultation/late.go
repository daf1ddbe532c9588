package consultation

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/action"
)

// Late says that an answer is asked for by a day after the dossier is due. Nobody can decide while it is awaited.
type Late struct {
	Answer directory.Date // the last of the days
	Due    time.Time      // of the chain that asks
}

// Words says it with both days.
func (x Late) Words(l i18n.Lang) string {
	return l.T("liaison.past_due", l.Day(x.Answer), l.Time(x.Due))
}

// Late tells whether action.Consulted or action.Referred would wait beyond the due date. A letter about a financial
// duty never does: the clock stands until that is settled.
func (l *Service) Late(k action.Kind, chain digest.Digest, all ...Addressee) (x Late, late bool, err error) {
	h, err := l.Ledger.Load("ask a question", chain)
	if err != nil || k == action.DutyAsked || h.State.Due == 0 {
		return x, false, err
	}
	p, err := l.propose(k, h)
	for _, to := range all {
		if to.Day == "" {
			to.Day = p.Day
		}
		x.Answer = max(x.Answer, to.Day)
	}
	x.Due = time.Unix(h.State.Due, 0)
	return x, err == nil && x.Answer > directory.DateOf(x.Due), err
}
