package consultation

import (
	"cmp"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

const (
	usualDays = 5   // working days for an answer, where nothing is published
	maxDays   = 366 // how far away its day may be
)

// Addressee is who is asked, and the last day for the answer.
type Addressee struct {
	Name string         // the code of an office, or the name of an outside body
	Day  directory.Date // "" for the proposed one
}

// Proposal is what the catalogue suggests for a question that is asked today.
type Proposal struct {
	Addressee
	Question string
	Silence  string // the legal basis by which no answer by Day is consent; "" for none
}

// Propose fills the form of action.Consulted, action.Referred or action.DutyAsked. It shows nothing of the applicant.
func (l *Service) Propose(k action.Kind, chain digest.Digest) (Proposal, error) {
	h, err := l.Ledger.Load("propose a question", chain)
	if err != nil {
		return Proposal{}, err
	}
	return l.propose(k, h)
}

func (l *Service) propose(k action.Kind, h ledger.Held) (p Proposal, err error) {
	var limit directory.Limit
	switch i, _ := h.Plan.Next(h.State); {
	case h.Plan.OutsideAct(h.State) == k && h.Plan.How(i).Outside == "":
		_, last := h.Plan.LetterSteps(h.State, i)
		return l.proposeLetter(h, i, last)
	case h.Plan.OutsideAct(h.State) == k:
		how, step := h.Plan.How(i), h.Plan.Procedure.Route[i]
		p.Name, p.Question = how.Outside, step.Name.VI
		limit = cmp.Or(how.Limit, directory.Limit{Amount: uint16((h.Plan.Budget(i, i) + 3) / 4), Unit: directory.WorkingDay})
	case k == action.DutyAsked:
		p.Name, p.Question = i18n.VI.T("liaison.tax_office"), i18n.VI.T("liaison.tax_question")
	default:
		limit, p.Silence = h.Plan.Course.Consult.Limit, h.Plan.Course.Consult.Silence
	}
	due, _, err := l.Due(l.Now(), cmp.Or(limit, directory.Limit{Amount: usualDays, Unit: directory.WorkingDay}))
	if own := time.Unix(h.State.Due, 0); limit.Unit == "" && k != action.DutyAsked && own.After(l.Now()) {
		due = time.Unix(min(due.Unix(), own.Unix()), 0)
	}
	p.Day = directory.DateOf(due)
	return p, err
}

// proposeLetter asks an office without a node for the steps from i to last. It gets their budget, or else the time
// that is left.
func (l *Service) proposeLetter(h ledger.Held, i, last int) (p Proposal, err error) {
	var steps []string
	for _, step := range h.Plan.Procedure.Route[i : last+1] {
		steps = append(steps, step.Name.VI)
	}
	p.Name = h.Plan.ByLetter(i)
	p.Question = i18n.VI.T("liaison.letter_question", strings.Join(steps, "; "))
	days := (h.Plan.Budget(i, last) + 3) / 4
	due, _, err := l.Due(l.Now(), directory.Limit{Amount: uint16(cmp.Or(days, usualDays)), Unit: directory.WorkingDay})
	if own := time.Unix(h.State.Due, 0); own.After(l.Now()) && (days == 0 || own.Before(due)) {
		due = own
	}
	p.Day = directory.DateOf(due)
	return p, err
}

// question completes what an officer asks with what is proposed. The answer is due when its day ends.
func (l *Service) question(k action.Kind, h ledger.Held, to Addressee, words string) (q dossier.Question, err error) {
	p, err := l.propose(k, h)
	days, errDays := l.Days()
	if err = cmp.Or(err, errDays); err != nil {
		return q, err
	}
	day := cmp.Or(to.Day, p.Day)
	if why := l.RefusesDay(day); why != nil {
		return q, why
	}
	return dossier.Question{
		To: cmp.Or(env.Visible(to.Name), p.Name), Text: cmp.Or(env.Visible(words), p.Question),
		Due: days.End(day).Unix(), Lawful: days.End(p.Day).Unix(),
	}, nil
}

// RefusesDay is the rule by which a day cannot be the last for an answer, nil if it can.
func (l *Service) RefusesDay(d directory.Date) *dossier.Rule {
	days, err := l.Days()
	if err == nil && d.Validate() == nil && days.End(d).After(l.Now()) && d <= l.Today().AddDays(maxDays) &&
		days.Working(d) {
		return nil
	}
	return &dossier.Rule{Code: dossier.RuleDate, Message: directory.Text{
		VI: "Chọn một ngày làm việc trong vòng một năm tới.", EN: "Choose a working day within the next year.",
	}}
}
