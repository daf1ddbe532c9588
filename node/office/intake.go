package office

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/catalogue/entered"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Accept accepts a submission by its code, charges its fee if that is known, and returns the dossier's code.
func (ac *Acts) Accept(ctx context.Context, actor directory.Account, code, token string) (string, error) {
	return ac.AcceptWithFee(ctx, actor, code, payment.Choice{}, token)
}

// AcceptWithFee is Accept with what the officer says of the fee. It takes no money.
func (ac *Acts) AcceptWithFee(
	ctx context.Context, actor directory.Account, code string, fee payment.Choice, token string,
) (string, error) {
	token = ledger.ActToken(action.Of(action.Accepted).Name, token)
	asOfficer := func(p directory.Procedure) (dossier.Act, error) {
		return ac.Rights.ActOn(actor, account.Accepting(p)), ac.Rights.RequireSight("accept", actor, p.Code, p.Version)
	}
	return ac.Ledger.OnlyOnce(token, func() (string, error) { return ac.accept(ctx, asOfficer, code, fee, token) })
}

// acceptAs is AcceptWithFee for an officer of the office in charge, whose node has checked the officer's rights.
func (ac *Acts) acceptAs(ctx context.Context, officer, code string, fee payment.Choice, token string) (string, error) {
	token = ledger.ActToken("accept for", token)
	asOfficer := func(directory.Procedure) (dossier.Act, error) {
		by := ac.System()
		by.Name = officer
		by.Roles = []directory.Role{directory.DeskOfficer}
		return by, nil
	}
	return ac.Ledger.OnlyOnce(token, func() (string, error) { return ac.accept(ctx, asOfficer, code, fee, token) })
}

func (ac *Acts) accept(
	ctx context.Context, actOn func(directory.Procedure) (dossier.Act, error),
	code string, fee payment.Choice, token string,
) (string, error) {
	waiting, err := ac.Ledger.LoadUndecided("accept", code)
	if err != nil {
		return "", err
	}
	filed, err := (&entered.Memory{Env: ac.Env}).WithTerms(waiting.Submission)
	if err != nil {
		return "", err
	}
	plan, err := ac.Routes.PlanNow(filed)
	if err != nil {
		return "", err
	}
	plan.Local = filed.Local
	by, err := actOn(plan.Procedure)
	if err != nil {
		return "", err
	}

	// One commit accepts the dossier, charges it, and sends it on if another office does its first step.
	batch := &ledger.Batch{Chain: waiting.Chain, State: waiting.State, Plan: plan}
	if err := ac.Admit(ctx, batch, by, waiting.Record, waiting.Record.ID()); err != nil {
		return "", err
	}
	if err := ac.chargeAccepted(ctx, batch, by, fee); err != nil {
		return "", err
	}
	if err := ac.SendOn(ctx, batch, by); err != nil {
		return "", err
	}

	batch.Change.Token = token
	batch.Change.Answer = batch.State.Code
	return ac.Post.Commit(ctx, batch.Change)
}

// Admit adds the acceptance of a submission to a batch: it gives the dossier its code and its due date. The code is
// reserved under a name, and whoever tries again under that name gets the same code.
func (ac *Acts) Admit(
	ctx context.Context, batch *ledger.Batch, by dossier.Act, signed signed.Record, name digest.Digest,
) error {
	submission, err := dossier.ReadSubmission(signed)
	if err != nil {
		return fmt.Errorf("read submission %s: %w", signed.ID().Short(), err)
	}

	clockFrom := cmp.Or(submission.FirstReceived(), by.At)
	due, explanation, err := ac.Due(time.UnixMilli(clockFrom), batch.Plan.Procedure.Limit)
	if err != nil {
		return err
	}

	// The rules are asked first, so that a refused action uses up no code.
	if err := reasonAgainst(dossier.Allowed(batch.State, batch.Plan, by), action.Accepted); err != nil {
		return ac.Rights.NameWhoMay(err, action.Accepted, account.Accepting(batch.Plan.Procedure))
	}
	code, err := ac.Auditor.CodeFor(ctx, &batch.Change, name, submission.Code)
	if err != nil {
		return err
	}

	batch.Plan.OwnCounter = atOwnCounter(ac.Env, by.Office, submission)
	acceptance := dossier.Acceptance{Code: code, Due: due.Unix(), Calendar: explanation.Calendar}
	event, err := dossier.Accept(batch.State, signed, batch.Plan, by, acceptance)
	if err != nil {
		return err
	}

	batch.Change.Also(func(t *store.Tx) error { return query.KeepCalendar(t, ac.Catalogue) })
	return ac.Add(ctx, batch, event)
}

// Add signs an event, and adds it to a batch with all that follows from it.
func (ac *Acts) Add(ctx context.Context, batch *ledger.Batch, event dossier.Event) error {
	change, err := ac.following(ctx, batch.Held, event)
	if err != nil {
		return err
	}

	change.Files = dossier.AttachmentsOf(change.Events[len(change.Events)-1])
	batch.Add(change)
	return nil
}

// Refuse refuses a submission by its code, with the reason that the applicant is told.
func (ac *Acts) Refuse(ctx context.Context, actor directory.Account, code, reason, token string) error {
	token = ledger.ActToken(action.Of(action.Refused).Name, token)
	_, err := ac.Ledger.OnlyOnce(token, func() (string, error) { return ac.refuse(ctx, actor, code, reason, token) })
	return err
}

func (ac *Acts) refuse(ctx context.Context, actor directory.Account, code, reason, token string) (string, error) {
	waiting, err := ac.Ledger.LoadUndecided("refuse", code)
	if err != nil {
		return "", err
	}
	if err := ac.Rights.RequireSight("refuse", actor, waiting.Procedure, waiting.ProcVersion); err != nil {
		return "", err
	}

	procedure, _ := ac.Catalogue.Procedure(waiting.Procedure, waiting.ProcVersion)
	work := account.Accepting(procedure)
	event, err := dossier.Refuse(waiting.State, waiting.Record, ac.Rights.ActOn(actor, work), env.Visible(reason))
	if err != nil {
		return "", ac.Rights.NameWhoMay(err, action.Refused, work)
	}

	// A refusal needs no plan. So a submission whose steps cannot be placed can still be refused.
	batch := &ledger.Batch{Chain: waiting.Chain, State: waiting.State}
	if err := ac.Add(ctx, batch, event); err != nil {
		return "", err
	}

	batch.Change.Token = token
	batch.Change.Answer = "refused"
	return ac.Post.Commit(ctx, batch.Change)
}
