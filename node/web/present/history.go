package present

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/resultkind"
	"motcua/node/payment/receipt"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// clocksApart is how far the clocks of two offices may differ.
const clocksApart = 10 * time.Minute

// InDateOrder returns a copy of a sheet's history, sorted by the minute. Clocks can be wrong, so the events of one
// office keep their order, and those of an asked office stay after the request.
func InDateOrder(history []overview.Event) (out []overview.Event) {
	for _, e := range history {
		i := len(out)
		for i > 0 && goesBefore(e, out[i-1]) {
			i--
		}
		out = slices.Insert(out, i, e)
	}
	return out
}

// goesBefore tells whether e is shown before an event that its sheet lists above it.
func goesBefore(e, above overview.Event) bool {
	sameOffice := e.Office.Code == above.Office.Code && e.Child == above.Child
	asked := above.Kind.Asks() && above.To.Code == e.Office.Code
	if sameOffice || asked && e.Child {
		return false
	}

	at := e.At.Time()
	if e.Kind == action.Noted { // it stays after the answer that it records
		at = at.Add(clocksApart)
	}
	return at.Before(above.At.Time().Truncate(time.Minute))
}

// History words every event of a dossier, as the desk shows them.
func History(c *site.Request, v query.Dossier) (out []ui.Step) {
	history := InDateOrder(v.History)
	for i, e := range history {
		s := ui.Step{
			Title: EventTitle(c.Lang, v, e), Where: c.OfficeName(e.Office), At: e.At.Time(),
			By: ActorName(c.Lang, e.Actor, e.For), Note: e.Note,
		}
		switch detail := action.Of(e.Kind).Detail; {
		case e.Kind == action.Noted && e.Cause != 0:
			s.Title = c.Lang.T("act.noted_off")
		case e.Kind == action.Noted && i > 0 && history[i-1].Kind == action.MemoReturned:
			s.Title = c.Lang.T("work.news_memo_back")
		case e.Kind == action.CalledOff && e.Cause == dossier.Moot: // its note says what has ceased
		case e.Cause == dossier.EnteredElsewhere:
			if summary := v.Summary(); summary.Next.Note == e.Note { // else it was reopened since
				s.Note = label.Continuation(c.Lang, summary)
			}
		case detail == action.ToOffice, e.Kind == action.DeliveryChosen && e.To.Code != "":
			s.Title = label.Act(c.Lang, e.Kind) + ": " + c.OfficeName(e.To)
		case liaisonDetail(c, e) != "":
			s.Title += ": " + liaisonDetail(c, e)
		case e.Outcome != 0:
			s.Title += ": " + label.Outcome(c.Lang, e.Outcome)
		case e.Kind.OfFee() && e.Amount > 0:
			s.Title += ": " + moneyWords(c.Lang, e)
		case e.Method != "":
			s.Title += ": " + c.Lang.T("method."+e.Method)
		case detail == action.StepName:
			s.Title += ": " + c.In(e.Step)
		case e.Cause != 0:
			s.Title += ": " + CauseWords(c.Lang, e.Cause)
		case detail == action.DueDate:
			s.Title += ": " + c.Lang.Time(e.Due.Time())
		}
		if e.Kind == action.Noted && len(e.Wants) > 0 {
			s.Title, e.Wants = c.Lang.T("act.noted_back"), nil // they stand with the event of the other office
		}
		for _, it := range WantedItems(c, v.Procedure, e.Wants) {
			s.Note = strings.TrimSpace(s.Note + "\n" + it.Name + ": " + it.Reason)
		}
		if resultkind.IsRecorded(e.Kind, e.Role) {
			s.Where, s.By = c.Lang.T("step.ministry"), c.Lang.T("step.recorded_by", s.By)
		}
		if e.Actor == "" {
			s.By = c.Lang.Role("system")
		}
		if e.Decision != "" {
			s.By += " – " + c.Lang.T("case.decision", e.Decision)
		}
		out = append(out, s)
	}
	return out
}

// moneyWords is what an event about the fee says of it.
func moneyWords(l i18n.Lang, e overview.Event) string {
	if e.Receipt == "" {
		return l.Money(e.Amount)
	}
	return l.Money(e.Amount) + ", " + l.T("method."+e.Method) + ", " + receipt.NameWords(l, e.Receipt)
}

// VerdictWords names the opinion of a consulted office.
func VerdictWords(l i18n.Lang, v dossier.Verdict) string {
	if v < dossier.Agrees || v > dossier.Lacks { // of a later version's sheet
		return ""
	}
	return l.T(fmt.Sprint("liaison.verdict_", v))
}

// liaisonDetail is what a history adds to the name of an event about the work with others; "" for nothing.
func liaisonDetail(c *site.Request, e overview.Event) string {
	switch {
	case e.Kind == action.Lapsed && e.Verdict != 0:
		return i18n.Address(cmp.Or(e.Body, c.OfficeName(e.To)), i18n.Lower(c.Lang.T("liaison.consents")))
	case e.Kind == action.Lapsed:
		return cmp.Or(e.Body, c.OfficeName(e.To))
	case e.Kind == action.DutyAsked && !dossier.IsSent(e.Note):
		return ""
	case e.Kind == action.PartReturned:
		return i18n.Address(c.In(e.Step), c.Lang.T("method."+e.Method))
	case e.Settlement != 0:
		return c.Lang.T(fmt.Sprint("liaison.how_", e.Settlement))
	}
	return i18n.Address(e.Body, i18n.Lower(VerdictWords(c.Lang, e.Verdict)))
}
