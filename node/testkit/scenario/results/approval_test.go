package results_test

import (
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/messaging"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/result/approval"
	"motcua/node/testkit/officetest"
)

func TestWhatHasChangedIsNotSigned(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	edited, back, undone, good, late := c.proposed(), c.proposed(), c.proposed(), c.proposed(), c.proposed()
	must(t, c.Proposals.Tick(ctx, c.head, edited), c.Proposals.Tick(ctx, c.head, late),
		c.propose(edited.Chain, func(e *approval.Edit) { e.Text = "Cấp gấp mười." }),
		c.Proposals.SendBack(ctx, c.head, back, "Sai năm sinh", ""),
		c.Results.Undo(ctx, c.specialist, action.StepUndone, undone.Chain, "check", "Nhầm", ""),
		c.Acts.FinishStep(ctx, c.specialist, undone.Chain, "", ""))
	own := c.item(good.Chain).Choice(c.Proposals.Signatory(ctx, c.specialist))
	if out, _ := c.Proposals.Sign(ctx, c.specialist, []approval.Choice{own}, ""); len(out.Left) != 1 {
		t.Errorf("a specialist signs: %+v", out)
	}
	outdated, _ := c.read(undone.Chain)
	c.signs(1, edited, back, undone, outdated, good)
	if it := c.item(edited.Chain); it.Ticked || !slices.Contains(it.Proposal.Doubts, approval.SinceRead) {
		t.Errorf("the tick has outlasted a change: %+v", it.Proposal)
	}
	if row := c.item(back.Chain).Row; row.Handling.Officer != c.specialist.ID || !c.Rights.WorksOn(c.specialist, row) {
		t.Errorf("not back with its specialist: %+v", row.Handling)
	}
	c.Province.Now = c.Province.Now.Add(24 * time.Hour)
	if c.signs(0, late); !c.item(late.Chain).Ticked {
		t.Error("the tick has not outlasted the night")
	}
}

func TestALaterNoteIsNotSignedOver(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	choice := c.proposed()
	must(t, c.Proposals.Tick(ctx, c.head, choice), c.Team.Note(ctx, c.specialist, choice.Chain, "Xin khoan ký", ""))
	c.signs(0, choice)
	if it := c.item(choice.Chain); it.Ticked || !slices.Contains(it.Proposal.Doubts, approval.NoteCame) {
		t.Errorf("the signatory is not told of the note: %+v", it.Proposal)
	}
	choice, _ = c.read(choice.Chain)
	c.signs(1, choice)
}

func TestMistakesAreTakenBack(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	choice := c.proposed()
	chain, due := choice.Chain, c.state(choice.Chain).Due
	undo := func(by directory.Account, k action.Kind, step string) error {
		return c.Results.Undo(ctx, by, k, chain, step, "Nhầm hồ sơ", "")
	}
	c.signs(1, choice)
	refused(t, undo(c.specialist, action.DecisionUndone, "approve"), "rule role")
	refused(t, undo(c.head, action.StepUndone, "check"), "not_last")
	must(t, undo(c.head, action.DecisionUndone, "approve"))
	refused(t, undo(c.head, action.StepUndone, "approve"), "not_last")
	s := c.state(chain)
	standing, err := c.Recalls.Ask(ctx, c.Code, s.Issues[0].Ref)
	if err != nil || standing.Amended.IsZero() || s.Outcome != 0 || s.Due != due || c.item(chain).Signable() {
		t.Errorf("the decision or its result stands: %+v %v", standing, err)
	}
	refused(t, c.Results.Correct(ctx, c.head, chain, s.Results[0].Blob, "Sửa", office.Given{}, ""), "no_result")

	must(t, c.propose(chain, func(e *approval.Edit) { e.Outcome, e.Reason = dossier.Rejected, "Chưa đủ tuổi" }))
	choice, _ = c.read(chain)
	if c.signs(1, choice); len(c.state(chain).Results) != 2 || c.state(chain).Reason != "Chưa đủ tuổi" ||
		c.state(chain).Results[1].Name != "Thông báo không chấp thuận 01-TB-UBND.pdf" {
		t.Error("a rejection has another file than its notice, or lacks its reason")
	}
	must(t, undo(c.head, action.DecisionUndone, "approve"), undo(c.specialist, action.StepUndone, "check"))
	v, err := c.Desk.Dossier(ctx, c.head, chain)
	if err != nil || v.Status != dossier.StatusAccepted || v.Steps[0].State != "current" || len(v.Letters) != 1 {
		t.Errorf("not as it was accepted: %v %+v %+v %v", v.Status, v.Steps, v.Letters, err)
	}
}

func TestTheDeskReceivesAndReturns(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	desk := c.Province.Staff("motcua", c.Code, directory.DeskOfficer)
	must(t, c.Acts.FinishStep(ctx, desk, c.accepted(), "", "")) // a grant without steps keeps what it could do
	desk.Grants[0].Steps = account.DeskSteps()
	chain, decided := c.accepted(), c.proposed()
	refused(t, c.Acts.FinishStep(ctx, desk, chain, "", ""), "rule role")
	refused(t, c.Proposals.Drafts.Save(ctx, desk, chain, approval.Edit{}), "rule role")
	refused(t, c.Results.Undo(ctx, desk, action.StepUndone, decided.Chain, "check", "Nhầm", ""), "rule role")
	c.signs(1, decided)
	must(t, c.Acts.Stop(ctx, desk, chain, dossier.Withdrawn, "", ""),
		c.Acts.Return(ctx, desk, decided.Chain, "desk", ""))
}

func TestAHeadSetsOnlyTheTemplatesOfTheirField(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[officetest.Commune]
	head := officetest.OnlyIn(p.Staff("ct", n.Code, directory.Signatory), directory.Signatory, "land")
	for field, want := range map[string]bool{"land": true, "civil_status": false, "": false} {
		if got := n.Proposals.Drafts.Templates.MayChange(head, directory.Procedure{Field: field}); got != want {
			t.Errorf("for %q: %t", field, got)
		}
	}
}

func TestAMessageHoldsUpNoSignature(t *testing.T) {
	c := newCommune(t)
	choice := c.proposed()
	must(t, c.Messages.Answer(t.Context(), c.specialist, choice.Chain, messaging.Draft{Text: "Hồ sơ đang trình ký"}))
	c.signs(1, choice)
}
