package web

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"motcua/node/act"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

// liaisonOf words the work with others, for the desk and for the applicant.
func liaisonOf(c *call, v view.Dossier) (out page.Liaison) {
	for _, x := range v.Exchanges {
		step := exchangeStep(c, v, x)
		if step.State == page.StepTodo && v.LastStateOnly && !(v.IsChild && x.Asker == v.Chain) {
			step.State, step.Label, step.Due = page.StepUnknown, "", time.Time{}
		}
		if x.ID == v.Chain && x.Closed == 0 {
			title := c.l.T("liaison.asks", c.name(v.Asker))
			out.Notices = append(out.Notices, page.LiaisonNotice{Title: title, Lines: []string{step.Note}})
		} else {
			out.Exchanges = append(out.Exchanges, step)
		}
	}
	if v.Duty.From != 0 {
		out.Notices = append(out.Notices, dutyNotice(c.l, v.Duty))
	}
	if p := v.Posted; p.To != "" {
		title := c.l.T("liaison.posted", c.l.Day(p.From), c.l.Day(p.To))
		out.Notices = append(out.Notices, page.LiaisonNotice{Title: title, Lines: v.Remarks})
	}
	for _, p := range v.Parts {
		out.Parts = append(out.Parts, partStep(c, v, p))
	}
	return out
}

// liaisonAdvice tells the applicant of a tax notice or a partial result, in the place of the usual advice. A fee that is
// owed comes before both.
func liaisonAdvice(l text.Lang, v view.Dossier, usual string) string {
	switch {
	case v.Status != dossier.StatusWaiting, v.Bill != nil && v.Bill.Owed() > 0:
	case v.Duty.NoticeAt != 0:
		return l.T("told.duty.do")
	case slices.ContainsFunc(v.Parts, func(p sheet.Part) bool { return p.Part.Waits() }):
		return l.T("told.part.means") + " " + l.T("told.part.do")
	}
	return usual
}

func dutyNotice(l text.Lang, d dossier.Duty) page.LiaisonNotice {
	lines := []string{l.T("liaison.with_tax", d.Body)}
	if d.NoticeAt != 0 {
		lines[0] = l.T("liaison.to_pay", d.Body)
	}
	if d.Amount > 0 {
		lines = append(lines, l.T("liaison.sum", l.Money(d.Amount)))
	}
	return page.LiaisonNotice{Title: l.T("liaison.stands", l.Time(premises.Millis(d.From))), Lines: lines}
}

func partStep(c *call, v view.Dossier, p sheet.Part) page.Step {
	out := page.Step{Title: c.in(p.Part.Name), State: page.StepDone}
	rejected := slices.ContainsFunc(v.History, func(e sheet.Event) bool {
		return e.StepID == p.Part.Step && e.Outcome == dossier.Rejected
	})
	switch at := cmp.Or(sheet.Millis(p.Part.ReturnedAt), v.Returned); {
	case p.Part.Ready && at != 0:
		out.Label, out.At = c.l.T("liaison.part_returned"), at.Time()
	case p.Part.Ready:
		out.Label = c.l.T("liaison.part_ready")
	case !rejected && v.LastStateOnly:
		out.State = page.StepUnknown
	case rejected || ended(v.Status):
		out.Label, out.State = c.l.T("liaison.part_none"), page.StepBad
	default:
		out.Label, out.State, out.Due = c.l.T("liaison.part_open"), page.StepTodo, p.Due.Time()
	}
	return out
}

func exchangeName(c *call, x sheet.Exchange) string { return cmp.Or(x.Body, c.name(x.Office)) }

func verdictWords(l text.Lang, v dossier.Verdict) string {
	if v < dossier.Agrees || v > dossier.Lacks { // of a later version's sheet
		return ""
	}
	return l.T(fmt.Sprint("liaison.verdict_", v))
}

func exchangeStep(c *call, v view.Dossier, x sheet.Exchange) page.Step {
	o := x.Opinion
	out := page.Step{
		Title: exchangeName(c, x), State: page.StepDone, Label: exchangeLabel(c, v, x), At: x.Closed.Time(),
		By: o.Number, Note: x.Question,
	}
	switch {
	case o.Verdict > dossier.Agrees:
		out.State = page.StepBad
	case x.Closed == 0:
		out.State = page.StepTodo
	}
	if x.Closed == 0 && o.Verdict == 0 {
		out.Due = x.Due.Time()
	}
	if o.Text != "" {
		out.Note += "\n" + c.l.T("liaison.words") + ": " + o.Text
	}
	if x.Silence != "" && (x.Closed == 0 || x.Consents) {
		out.Note += "\n" + c.l.T("liaison.silence", x.Silence)
	}
	return out
}

func exchangeLabel(c *call, v view.Dossier, x sheet.Exchange) string {
	switch verdict := x.Opinion.Verdict; {
	case x.Duty && x.Closed != 0:
		return c.l.Act(act.DutySettled)
	case x.Duty && verdict == dossier.Agrees:
		return c.l.T("liaison.noticed")
	case verdict != 0 && x.Lapsed:
		return c.l.T("liaison.late", verdictWords(c.l, verdict))
	case verdict != 0:
		return verdictWords(c.l, verdict)
	case x.Consents:
		return c.l.T("liaison.consents")
	case x.Closed != 0:
		return c.l.T("liaison.lapsed")
	case slices.ContainsFunc(v.Sending, func(s view.Sending) bool {
		return s.To.Code == x.Office.Code && s.Kind == content.KindRequest.String()
	}):
		return c.l.T("liaison.unreceived")
	case x.Due.Time().Before(v.AsOf):
		return c.l.T("liaison.overdue")
	}
	return c.l.T("liaison.waits")
}

// liaisonDetail is what a history adds to the name of an event about the work with others; "" for nothing.
func liaisonDetail(c *call, e sheet.Event) string {
	switch {
	case e.Kind == act.Lapsed && e.Verdict != 0:
		return text.Address(cmp.Or(e.Body, c.name(e.To)), text.Lower(c.l.T("liaison.consents")))
	case e.Kind == act.Lapsed:
		return cmp.Or(e.Body, c.name(e.To))
	case e.Kind == act.PartReturned:
		return text.Address(c.in(e.Step), c.l.T("method."+e.Method))
	case e.Settlement != 0:
		return c.l.T(fmt.Sprint("liaison.how_", e.Settlement))
	}
	return text.Address(e.Body, text.Lower(verdictWords(c.l, e.Verdict)))
}

// liaisonPrints are the letters of a chain to outside bodies, and its notice of posting.
func liaisonPrints(c *call, v view.Dossier) (out []page.Print) {
	for _, x := range v.Exchanges {
		if x.Asker == v.Chain && x.Body != "" {
			p := deskPrint(c, v.Chain, letter.Refer, len(out)+1)
			p.Label += ": " + x.Body
			out = append(out, p)
		}
	}
	if v.Posted.To != "" {
		out = append(out, deskPrint(c, v.Chain, letter.Posting, 0))
	}
	return out
}
