package consultation

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/consultation"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// correctAnswer names the form that records an answer in the place of a wrong one.
const correctAnswer = "correct_answer"

func (h *liaisonActs) mountAnswers(atDesk *desk.Feature) {
	atDesk.Acts.Handle(action.Answered, desk.ActHandler{Do: h.recordAnswer, Fault: scanFault})
	correction := action.Of(action.Answered)
	correction.Name = correctAnswer
	correction.Form.Factor = true
	atDesk.Acts.Variant(correction, desk.ActHandler{Do: h.recordAnswer, Fault: scanFault},
		func(x *desk.ActRequest) bool { return len(h.awaited(x)) > 0 })
	atDesk.Slots.Act.Add(addShownScan)
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		if len(h.correctable(s.Actor, s.Dossier)) > 0 {
			url := c.DeskURL(s.Dossier.Chain) + "/" + correctAnswer
			s.Page.Acts = append(s.Page.Acts, ui.Act{Label: c.Lang.T("act.correct_answer"), URL: url, Rare: true})
		}
		return nil
	})
}

func (h *liaisonActs) recordAnswer(ctx context.Context, x *desk.ActRequest, token string) (err error) {
	typed := entered(x)
	typed.warnings, err = h.scans.ofUpload(ctx, x)
	if err != nil {
		return err
	}
	in := consultation.CheckedAnswer{
		Referral: typed.awaited, Opinion: typed.opinion, Amount: typed.amount,
		Scan: x.Input.File, Warnings: typed.warnings,
	}
	ctx = showingScan(ctx, x)
	if in.Opinion.Verdict == taxNotice {
		return h.liaison.RecordTaxNotice(ctx, actOn(x, token), in)
	}
	if x.Entry.Name == correctAnswer {
		x.Input.Done = action.Of(action.Answered).Name
		return h.liaison.CorrectAnswer(ctx, actOn(x, token), in, site.Typed(x.Typed, "why"))
	}
	return h.liaison.RecordAnswer(ctx, actOn(x, token), in)
}

// correctable are the letters whose answers an actor can correct. A chain that cannot be read has none.
func (h *liaisonActs) correctable(actor directory.Account, v query.Dossier) []overview.Exchange {
	if !slices.ContainsFunc(v.Exchanges, func(e overview.Exchange) bool { return e.Body != "" }) {
		return nil
	}
	held, err := h.liaison.Ledger.Load("correct answer", v.Chain)
	if err != nil {
		return nil
	}
	by := h.rights.ActOn(actor, account.WorksFor(action.Reopened, held.Plan, held.State)...)
	letters := dossier.CorrectableAnswers(held.State, held.Plan, by)
	return slices.DeleteFunc(slices.Clone(v.Exchanges), func(e overview.Exchange) bool {
		return !slices.ContainsFunc(letters, func(r dossier.Referral) bool { return r.ID == e.ID })
	})
}

// wasCorrected tells whether the next of some later letters to the same body is the correction of an answer.
func wasCorrected(x overview.Exchange, later []overview.Exchange) bool {
	i := slices.IndexFunc(later, func(e overview.Exchange) bool { return e.Asker == x.Asker && e.Body == x.Body })
	return i >= 0 && dossier.CorrectsAnswer(later[i].Question)
}

// needingScan names the body whose approval the form records only with its file, "" for none.
func (h *liaisonActs) needingScan(x *desk.ActRequest) string {
	if x.Entry.Kind != action.Answered {
		return ""
	}
	held, _ := h.liaison.Ledger.Load("answer", x.Dossier.Chain) // the act meets the error too
	offered := h.awaited(x)
	for _, r := range held.State.Referrals {
		if held.Plan.NeedsScan(r) && slices.ContainsFunc(offered, func(e overview.Exchange) bool { return e.ID == r.ID }) {
			return r.Body
		}
	}
	return ""
}
