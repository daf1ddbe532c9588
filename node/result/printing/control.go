package printing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/resultkind"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// move is one row of a control slip: somebody has done a part, and the dossier goes on to the next.
type move struct {
	at, due                    time.Time
	what, remark, giver, taker string
}

// control drafts the control slip as the dossier stands. Each further move makes another sheet.
func (p *Printer) control(t ledger.Tree) (draft, error) {
	moves := p.moves(t)
	carried, err := p.issued(carriedName(t.Root.Chain), MaxHandOver)
	if err != nil {
		return draft{}, err
	}
	for _, r := range slices.Backward(carried) {
		i := len(moves) // the events keep their order, for the clocks of offices differ
		for i > 1 && moves[i-1].at.After(r.Time()) {
			i--
		}
		moves = slices.Insert(moves, i,
			move{at: r.Time(), what: r.Title, remark: r.Number, giver: r.By, taker: r.About})
	}
	d := p.about(t.Root, letter.Control, string(p.Code), moves[len(moves)-1].at)
	d.name += fmt.Sprintf("%s/%d", t.Root.Head, len(moves))
	for _, m := range moves {
		d.rows = append(d.rows, printtemplate.Values{
			"item": m.what, "remark": m.remark, "giver": m.giver, "taker": m.taker, "at": brief(m.at),
			"timely": timely(m.at, m.due),
		})
	}
	var partners []string
	for _, code := range t.Plan.Places {
		if name := p.officeName(code, d.at); name != d.values["in_charge"] && !slices.Contains(partners, name) {
			partners = append(partners, name)
		}
	}
	d.values["partners"] = cmp.Or(strings.Join(partners, "; "), i18n.VI.T("letter.nobody"))
	return d, nil
}

// moves follow a dossier through all its offices. Whoever acts next has taken it.
func (p *Printer) moves(t ledger.Tree) (out []move) {
	var walk func([]dossier.Signed, time.Time)
	walk = func(chain []dossier.Signed, due time.Time) {
		for i, e := range chain {
			f := dossier.FactsOf(e.Event)
			due = cmp.Or(env.Millis(f.Due*1000), due)
			m, by, ok := p.moveOf(t, e.Event, f)
			if !ok || relaysTax(e.Event) {
				continue
			}
			if i > 0 && relaysTax(chain[i-1].Event) {
				m.what = i18n.VI.T("liaison.tax_relayed")
			}
			if len(out) > 0 && out[len(out)-1].taker == "" {
				out[len(out)-1].taker = by
			}
			if f.Step != "" || e.Event.Kind == action.Reported || e.Event.Kind == action.Served {
				m.due = due
			}
			out = append(out, m)
			for _, c := range t.Requests() {
				if c.Request == e.ID() {
					walk(t.Kids[c.ID], env.Millis(c.Due*1000))
				}
			}
		}
	}
	walk(t.Chain, time.Time{})
	return out
}

// relaysTax tells whether an event only stops the clock for a tax notice, which the next event records.
func relaysTax(e dossier.Event) bool {
	question := dossier.FactsOf(e).Note
	return e.Kind == action.DutyAsked && !dossier.IsSent(question) && !dossier.CorrectsAnswer(question)
}

// moveOf is the move of an event, and who wrote it. It is false where the dossier changes no hands.
func (p *Printer) moveOf(t ledger.Tree, e dossier.Event, f dossier.Facts) (m move, by string, ok bool) {
	at, applicant := env.Millis(e.At), t.Root.Submission.Applicant.Name
	by = strings.TrimPrefix(e.Actor.Name+", "+p.officeName(e.Office, at), ", ")
	m = move{at: at, what: label.Act(i18n.VI, e.Kind), giver: by}
	if e.Kind == action.Stopped && f.Cause == dossier.EnteredElsewhere {
		m.what = f.Note
	}
	switch e.Kind {
	case action.Accepted, action.Supplemented:
		m.giver, m.taker = applicant, by
		if in := t.Root.Submission.Intake; in != nil && e.Kind == action.Accepted {
			m.giver = cmp.Or(in.Filer.Name, applicant)
		}
	case action.Asked, action.PartReturned, action.Returned, action.Served, action.Stopped, action.Discontinued:
		m.taker = applicant
	case action.Referred, action.DutyAsked:
		m.taker = f.Body
	case action.Answered:
		m.giver, m.taker = f.Body, by
	case action.Opined, action.Lapsed, action.DutySettled:
	case action.Requested, action.Consulted, action.HandedOver:
		m.taker = p.officeName(f.To, at)
	case action.Received:
		m.giver, m.taker = p.officeName(t.Root.Origin, at), by
	case action.Reported, action.SentBack, action.MemoReturned, action.CalledOff:
		m.taker = p.officeName(t.Root.Office, at)
	case action.StepUndone, action.DecisionUndone:
		m.remark = f.Note
	case action.Reopened, action.Extended, action.Interrupted, action.Postponed, action.CaseCorrected:
		m.remark, m.taker = brief(env.Millis(f.Due*1000)), applicant
		return m, by, f.By == "" // else the office in charge has apologised, on its own chain
	case action.Apologised:
		m.remark, m.taker = brief(env.Millis(f.Until*1000)), applicant
	case action.StepDone, action.Decided:
		for _, step := range t.Plan.Procedure.Route {
			if step.ID == f.Step {
				m.what = step.Name.VI
			}
		}
		if f.Outcome != 0 {
			m.remark = i18n.Upper(label.Outcome(i18n.VI, f.Outcome))
		}
		if resultkind.IsRecorded(e.Kind, e.Actor.Role) {
			m.remark = i18n.VI.T("step.ministry")
		}
	default:
		return m, by, false
	}
	return m, by, true
}

// timely says whether work ended before, on or after its due date; "" where it had none.
func timely(at, due time.Time) string {
	switch {
	case due.IsZero():
		return ""
	case at.Unix() > due.Unix():
		return i18n.VI.T("letter.late")
	case directory.DateOf(at) == directory.DateOf(due):
		return i18n.VI.T("letter.on_time")
	}
	return i18n.VI.T("letter.early")
}

// brief is a time as a table has it, "" for none.
func brief(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return i18n.VI.Time(t)
}
