package office

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/ledger"
)

// memoPost sends memos.
type memoPost struct{ o *Office }

// Send adds to a batch what its memo is for: the opinion, the request, or the letter to an office without a node.
func (p memoPost) Send(ctx context.Context, b *ledger.Batch, a dossier.Act, m dossier.Memo) (err error) {
	var e dossier.Event
	switch {
	case m.Step == "":
		e, err = dossier.Opine(b.State, b.Plan, a, dossier.Opined{Opinion: m.Opinion})
	case b.Plan.WithoutNode[m.To] != "":
		e, err = p.letter(b.Held, a, m)
	default:
		return p.o.Acts.forward(ctx, b, asSignatory(a), "")
	}
	if err != nil {
		return err
	}
	return p.o.Acts.Add(ctx, b, e)
}

func (p memoPost) letter(h ledger.Held, a dossier.Act, m dossier.Memo) (dossier.Event, error) {
	due, err := p.o.Acts.childDue(h, a.At)
	if err != nil {
		return dossier.Event{}, err
	}
	if due <= a.At/1000 { // the dossier is overdue
		due = p.o.Now().AddDate(0, 0, 1).Unix()
	}

	list := i18n.VI.T("memo.by_letter", m.Opinion.Number) + "\n" + i18n.VI.T("memo.dossier", h.Root.Code)
	q := dossier.Question{To: h.Plan.WithoutNode[m.To], Text: list, Due: due}
	if _, _, ok := h.Plan.DispatchSteps(h.State); ok {
		return dossier.Dispatch(h.State, h.Plan, a, q)
	}
	return dossier.Refer(action.Referred, h.State, h.Plan, a, q)
}

var errPastHead = &dossier.Rule{Code: dossier.RuleRole, Message: directory.Text{
	VI: "Việc này phải qua trưởng phòng. Hãy soạn văn bản để trình, hoặc phân công hồ sơ cho trưởng phòng.",
	EN: "This must pass the head of division. Draft the document, or assign the dossier to the head.",
}}

// requireHead leaves an action that takes the place of a memo to the head of division, if any, and to signatories.
func (ac *Acts) requireHead(actor directory.Account, k action.Kind, h ledger.Held) error {
	field := h.Plan.Procedure.Field
	if ac.team == nil || !ac.replacesMemo(k, h) || ac.IsHead(actor.In(field)) {
		return nil
	}

	headed, err := ac.team.Headed("")
	if !slices.Contains(headed, field) {
		return err
	}
	own, err := ac.team.Headed(actor.ID)
	if err != nil || slices.Contains(own, field) {
		return err
	}
	return errPastHead
}

// replacesMemo tells whether an action sends the office's appraisal or opinion to another office.
func (ac *Acts) replacesMemo(k action.Kind, h ledger.Held) bool {
	if k != action.Requested && k != action.StepDone {
		return k == action.Opined
	}

	i, left := h.Plan.Next(h.State)
	if k == action.StepDone {
		return left && ledger.MemoGoesWithReport(ac.Env, h, i)
	}
	return left && ledger.MemoDecision(h.Plan, i) != "" && h.Plan.Places[i-1] == h.State.Office
}

// asSignatory drops the other roles of a signatory, also of one by delegation. An event names one role, and the
// deciding office is warned of a forwarding or an opinion unless that role is the signatory's.
func asSignatory(a dossier.Act) dossier.Act {
	if slices.Contains(a.Roles, directory.Signatory) {
		a.Roles = []directory.Role{directory.Signatory}
		return a
	}

	if i := slices.IndexFunc(a.Acting, func(d dossier.Acting) bool { return d.Role == directory.Signatory }); i >= 0 {
		a.Roles = nil
		a.Acting = []dossier.Acting{a.Acting[i]}
	}
	return a
}

// followLateOpinion sends the dossier again to the offices that work on it, once an opinion has come after its time.
func (ps *Post) followLateOpinion(
	ctx context.Context, c *ledger.Change, chain []dossier.Signed, brought [][]dossier.Signed,
) error {
	last := chain[len(chain)-1].Event
	if last.Kind != action.Progressed && last.Kind != action.Answered || dossier.FactsOf(last).Verdict == 0 {
		return nil
	}

	for _, asked := range slices.DeleteFunc(dossier.Pending(*c.State), dossier.Child.Consults) {
		if asked.Parallel && last.Kind == action.Answered || !ps.Routes.IsOpen(directory.OfficeCode(asked.To)) {
			continue // beside parallel steps, answers by letter are the ordinary course
		}
		out, err := ps.requestParcel(ctx, *c.State, asked, chain, brought...)
		if directory.CodeOf(err) == directory.NotFound { // its node is gone
			continue
		}
		if err != nil {
			return err
		}
		c.Sends = append(c.Sends, out)
	}
	return nil
}
