package consultation

import (
	"cmp"
	"slices"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store/env"
	"motcua/node/store/message"
	"motcua/node/web/pages/printing"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// LiaisonOf words the work with others, for the desk and for the applicant.
func LiaisonOf(c *site.Request, v query.Dossier) (out ui.Liaison) {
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
func liaisonAdvice(l i18n.Lang, v query.Dossier, usual string) string {
	switch {
	case v.Summary().Phase != status.Waiting, v.Bill != nil && v.Bill.Owed() > 0:
	case v.Duty.NoticeAt != 0:
		return l.T("told.duty.do")
	case slices.ContainsFunc(v.Parts, func(p overview.Part) bool { return p.Part.Waits() }):
		return l.T("told.part.means") + " " + l.T("told.part.do")
	}
	return usual
}

func dutyNotice(l i18n.Lang, d dossier.Duty) ui.LiaisonNotice {
	lines := []string{l.T("liaison.with_tax", d.Body)}
	if d.NoticeAt != 0 {
		lines[0] = l.T("liaison.to_pay", d.Body)
	}
	if d.Amount > 0 {
		lines = append(lines, l.T("liaison.sum", l.Money(d.Amount)))
	}
	return ui.LiaisonNotice{Title: l.T("liaison.stands", l.Time(env.Millis(d.From))), Lines: lines}
}

func partStep(c *site.Request, v query.Dossier, p overview.Part) ui.Step {
	out := ui.Step{Title: c.In(p.Part.Name), State: ui.StepDone}
	rejected := headline.Rejects(&v.Overview, p.Part.Step)
	switch at := cmp.Or(overview.Millis(p.Part.ReturnedAt), v.Returned); {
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

func exchangeName(c *site.Request, x overview.Exchange) string {
	return cmp.Or(x.Body, c.OfficeName(x.Office))
}

func exchangeStep(c *site.Request, v query.Dossier, x overview.Exchange) ui.Step {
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

func exchangeLabel(c *site.Request, v query.Dossier, x overview.Exchange) string {
	switch verdict := x.Opinion.Verdict; {
	case x.Duty && x.Closed != 0:
		return label.Act(c.Lang, action.DutySettled)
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
	case slices.ContainsFunc(v.Sending, func(s query.Sending) bool {
		return s.To.Code == x.Office.Code && s.Kind == message.KindRequest.String()
	}):
		return c.Lang.T("liaison.unreceived")
	case x.Due.Time().Before(v.AsOf) && (v.Duty.From == 0 || !isDispatch(x)):
		return c.Lang.T("liaison.overdue")
	}
	return c.Lang.T("liaison.waits")
}

// liaisonPrints are the letters of a chain to outside bodies, and its notice of posting.
func liaisonPrints(c *site.Request, v query.Dossier) (out []ui.Print) {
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
