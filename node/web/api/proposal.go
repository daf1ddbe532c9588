package api

import (
	"errors"

	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/result/approval"
	"motcua/node/store"
	"motcua/node/web/api/schema"
)

// proposeName is that of the action, which signs no event of its own.
const proposeName = "propose"

type proposalInput struct {
	Outcome string            `json:"outcome" enum:"approved,rejected,lacks" doc:"Only an opinion can say lacks."`
	Reason  string            `json:"reason,omitempty" doc:"For the applicant. Required for a rejection."`
	Note    string            `json:"note,omitempty" doc:"For the signatory."`
	Draft   *namedUpload      `json:"draft,omitempty" doc:"A DOCX or PDF. Without it, the template is filled in."`
	Text    string            `json:"text,omitempty" doc:"The body, where the template has no fields."`
	Fields  map[string]string `json:"fields,omitempty" doc:"Of the template, by id, where the form does not fill them."`

	Decision     *namedUpload `json:"decision,omitempty" doc:"With a memorandum: the draft decision, a DOCX or PDF."`
	DecisionText string       `json:"decision_text,omitempty" doc:"Or its body."`
}

func (s *service) addPropose() {
	add(s, operation{
		ID: "propose", Route: "POST /dossiers/{id}/" + proposeName, Summary: "Put a draft into the signing queue",
		Doc: "As a specialist's proposal, it also finishes the check before the decision. Where another office " +
			"decides or has asked, the draft is a memorandum or a written opinion. It takes the role specialist.",
	}, func(c *call, in actInput[proposalInput]) (state, error) {
		return s.runAct(c, action.StepDone, in.ID, func(x *actCall) error { return x.propose(in.Body) })
	})
}

// mayPropose tells whether a key may lay a draft before the signatory now.
func (s *service) mayPropose(c *call, row store.Row) bool {
	k, err := s.office.Proposals.Drafts.Case(s.actor(c), row.Chain)
	return err == nil && k.WhyNotDraft == nil && k.Checks <= 1
}

func (x *actCall) propose(in proposalInput) error {
	drafts := x.office.Proposals.Drafts
	k, err := drafts.Case(x.actor, x.chain)
	if err != nil {
		return err
	}
	if in.Outcome == verdicts[dossier.Lacks] && !k.IsMemo() {
		return faultAt("/outcome", "a decision approves or rejects")
	}

	edit := approval.Edit{
		Content: k.Proposal.Content, Version: k.Proposal.Version, Propose: true, Checks: k.Checks, Token: x.token,
	}
	edit.Outcome = numberOf(outcomes, in.Outcome)
	edit.Reason, edit.Note, edit.Text = input.Text(in.Reason), input.Text(in.Note), input.Text(in.Text)
	edit.Source, edit.Typed = approval.FromTemplate, approval.TypedOf(in.Fields)

	edit.File, err = x.enclosure(in.Draft)
	if err != nil {
		return err
	}
	if edit.File != nil {
		edit.Source = approval.FromFile
	}

	if k.IsMemo() {
		if edit.Memo, err = x.memoOf(in); err != nil {
			return err
		}
	}

	err = drafts.Save(x.ctx, x.actor, x.chain, edit)
	if problems, ok := errors.AsType[form.Problems](err); ok {
		return invalid(each(problems, x.proposalFault)...)
	}
	if unfilled, ok := errors.AsType[*approval.Unfilled](err); ok {
		return invalid(x.unfilledFaults(unfilled)...)
	}
	return err
}

func (x *actCall) unfilledFaults(unfilled *approval.Unfilled) (faults []schema.Fault) {
	l, _ := i18n.ParseLang(langOf(x.r))
	for _, e := range unfilled.Entries {
		if e.Fault == "" {
			continue
		}

		fault := x.proposalFault(form.Problem{Field: e.ID})
		fault.Detail = l.T("draft_field.fault."+string(e.Fault), e.Label.In(string(l)))
		faults = append(faults, fault)
	}
	return faults
}

func (x *actCall) memoOf(in proposalInput) (*approval.MemoEdit, error) {
	conclusions := map[string]dossier.Verdict{
		"approved": dossier.Agrees, "rejected": dossier.Objects, "lacks": dossier.Lacks,
	}
	decision, err := x.enclosure(in.Decision)
	return &approval.MemoEdit{
		Verdict: conclusions[in.Outcome], Draft: input.Text(in.DecisionText), DraftFile: decision,
	}, err
}

// proposalFault points to the member that stands for a field of the page.
func (x *actCall) proposalFault(p form.Problem) schema.Fault {
	members := map[string]string{
		"": "", "outcome": "/outcome", "reason": "/reason", "note": "/note", "file": "/draft", "content": "/text",
		"file-decision": "/decision", "decision": "/decision_text",
	}
	pointer, isMember := members[p.Field]
	if !isMember {
		pointer = "/fields/" + p.Field
	}
	return schema.Fault{Pointer: pointer, Detail: p.Message.In(langOf(x.r))}
}
