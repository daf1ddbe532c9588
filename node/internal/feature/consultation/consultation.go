package consultation

import (
	"cmp"
	"slices"
	"time"

	"motcua/node/act"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/internal/casework/headline"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/feature/printing"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/present"
	"motcua/node/letter"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

// LiaisonOf words the work with others, for the desk and for the applicant.
func LiaisonOf(c *site.Request, v view.Dossier) (out ui.Liaison) {
	for i, x := range v.Exchanges {
		step := exchangeStep(c, v, x)
		if wasCorrected(x, v.Exchanges[i+1:]) {
			step.State = ui.StepBad
			step.Label = c.Lang.T("liaison.corrected", step.Label)
		}
		if step.State == ui.StepTodo && v.LastStateOnly && !(v.IsChild && x.Asker == v.Chain) {
			step.State, step.Label, step.Due = ui.StepUnknown, "", time.Time{}
		}
		if x.ID == v.Chain && x.Closed == 0 {
			title := c.Lang.T("liaison.asks", c.OfficeName(v.Asker))
			out.Notices = append(out.Notices, ui.LiaisonNotice{Title: title, Lines: []string{step.Note}})
		} else {
			out.Exchanges = append(out.Exchanges, step)
		}
	}
	if v.Duty.From != 0 {
		out.Notices = append(out.Notices, dutyNotice(c.Lang, v.Duty))
	}
	if p := v.Posted; p.To != "" {
		title := c.Lang.T("liaison.posted", c.Lang.Day(p.From), c.Lang.Day(p.To))
		out.Notices = append(out.Notices, ui.LiaisonNotice{Title: title, Lines: v.Remarks})
	}
	for _, p := range v.Parts {
		out.Parts = append(out.Parts, partStep(c, v, p))
	}
	return out
}

// liaisonAdvice tells the applicant of a tax notice or a partial result, in the place of the usual advice. A fee that
// is owed comes before both.
func liaisonAdvice(l text.Lang, v view.Dossier, usual string) string {
	switch {
	case v.Summary().Phase != status.Waiting, v.Bill != nil && v.Bill.Owed() > 0:
	case v.Duty.NoticeAt != 0:
		return l.T("told.duty.do")
	case slices.ContainsFunc(v.Parts, func(p sheet.Part) bool { return p.Part.Waits() }):
		return l.T("told.part.means") + " " + l.T("told.part.do")
	}
	return usual
}

func dutyNotice(l text.Lang, d dossier.Duty) ui.LiaisonNotice {
	lines := []string{l.T("liaison.with_tax", d.Body)}
	if d.NoticeAt != 0 {
		lines[0] = l.T("liaison.to_pay", d.Body)
	}
	if d.Amount > 0 {
		lines = append(lines, l.T("liaison.sum", l.Money(d.Amount)))
	}
	return ui.LiaisonNotice{Title: l.T("liaison.stands", l.Time(premises.Millis(d.From))), Lines: lines}
}

func partStep(c *site.Request, v view.Dossier, p sheet.Part) ui.Step {
	out := ui.Step{Title: c.In(p.Part.Name), State: ui.StepDone}
	rejected := headline.Rejects(&v.Sheet, p.Part.Step)
	switch at := cmp.Or(sheet.Millis(p.Part.ReturnedAt), v.Returned); {
	case p.Part.Ready && !rejected && at != 0:
		out.Label, out.At = c.Lang.T("liaison.part_returned"), at.Time()
	case p.Part.Ready && !rejected:
		out.Label = c.Lang.T("liaison.part_ready")
	case !rejected && v.LastStateOnly:
		out.State = ui.StepUnknown
	case rejected || v.Status.Ended() || v.Summary().Phase.StepsDone():
		out.Label, out.State = c.Lang.T("liaison.part_none"), ui.StepBad
	default:
		out.Label, out.State, out.Due = c.Lang.T("liaison.part_open"), ui.StepTodo, p.Due.Time()
	}
	return out
}

func exchangeName(c *site.Request, x sheet.Exchange) string {
	return cmp.Or(x.Body, c.OfficeName(x.Office))
}

func exchangeStep(c *site.Request, v view.Dossier, x sheet.Exchange) ui.Step {
	o := x.Opinion
	out := ui.Step{
		Title: exchangeName(c, x), State: ui.StepDone, Label: exchangeLabel(c, v, x), At: x.Closed.Time(),
		By: o.Number, Note: x.Question,
	}
	switch {
	case o.Verdict > dossier.Agrees:
		out.State = ui.StepBad
	case x.Closed == 0:
		out.State = ui.StepTodo
	}
	if x.Closed == 0 && o.Verdict == 0 {
		out.Due = x.Due.Time()
	}
	if o.Text != "" {
		out.Note += "\n" + c.Lang.T("liaison.words") + ": " + o.Text
	}
	if x.Silence != "" && (x.Closed == 0 || x.Consents) {
		out.Note += "\n" + c.Lang.T("liaison.silence", x.Silence)
	}
	return out
}

func exchangeLabel(c *site.Request, v view.Dossier, x sheet.Exchange) string {
	switch verdict := x.Opinion.Verdict; {
	case x.Duty && x.Closed != 0:
		return label.Act(c.Lang, act.DutySettled)
	case x.Duty && verdict == dossier.Agrees:
		return c.Lang.T("liaison.noticed")
	case verdict != 0 && x.Lapsed:
		return c.Lang.T("liaison.late", present.VerdictWords(c.Lang, verdict))
	case verdict != 0 && isDispatch(x):
		return backWords(c.Lang, verdict)
	case verdict != 0:
		return present.VerdictWords(c.Lang, verdict)
	case x.Consents:
		return c.Lang.T("liaison.consents")
	case x.Closed != 0:
		return c.Lang.T("liaison.lapsed")
	case slices.ContainsFunc(v.Sending, func(s view.Sending) bool {
		return s.To.Code == x.Office.Code && s.Kind == content.KindRequest.String()
	}):
		return c.Lang.T("liaison.unreceived")
	case x.Due.Time().Before(v.AsOf) && (v.Duty.From == 0 || !isDispatch(x)):
		return c.Lang.T("liaison.overdue")
	}
	return c.Lang.T("liaison.waits")
}

// liaisonPrints are the letters of a chain to outside bodies, and its notice of posting.
func liaisonPrints(c *site.Request, v view.Dossier) (out []ui.Print) {
	n := 0
	for _, x := range v.Exchanges {
		if x.Asker != v.Chain || x.Body == "" {
			continue
		}
		n++
		kind := letter.Refer
		if isDispatch(x) {
			kind = letter.Dispatch
		}
		if dossier.IsSent(x.Question) {
			p := printing.DeskPrint(c, v.Chain, kind, n)
			p.Label += ": " + x.Body
			out = append(out, p)
		}
	}
	if v.Posted.To != "" {
		out = append(out, printing.DeskPrint(c, v.Chain, letter.Posting, 0))
	}
	return out
}
