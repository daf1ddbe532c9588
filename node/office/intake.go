package office

import (
	"context"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/store"
	"motcua/node/view"
)

// Accept accepts a submission by its code and returns the dossier code.
func (ac *Acts) Accept(ctx context.Context, actor directory.Account, code, token string) (string, error) {
	token = ledger.ActToken(act.Of(act.Accepted).Name, token)
	return ac.Ledger.OnlyOnce(token, func() (string, error) { return ac.accept(ctx, actor, code, token) })
}

func (ac *Acts) accept(ctx context.Context, actor directory.Account, code, token string) (string, error) {
	w, err := ac.Ledger.LoadUndecided("accept", code)
	if err != nil {
		return "", err
	}
	pl, err := ac.Routes.PlanNow(w.Submission)
	if err != nil {
		return "", err
	}
	if err := ac.Rights.RequireSight("accept", actor, w.Procedure, w.ProcVersion); err != nil {
		return "", err
	}
	b := &ledger.Batch{Held: ledger.Held{Chain: w.Chain, State: w.State, Plan: pl}}
	by := ac.Rights.ActOn(actor, people.Accepting(pl.Procedure))
	if err := ac.Admit(ctx, b, by, w.Record, w.Record.ID()); err != nil {
		return "", err
	}
	if err := (Batches{ac}).chargeOwnRates(ctx, b, by); err != nil {
		return "", err
	}
	if err := ac.SendOn(ctx, b, by); err != nil {
		return "", err
	}
	b.Change.Token, b.Change.Answer = token, b.State.Code
	return ac.Post.Commit(ctx, b.Change)
}

// Admit adds the acceptance of a submission to a batch. The code is taken under a name: who tries again under the
// same name gets the same code.
func (ac *Acts) Admit(
	ctx context.Context, b *ledger.Batch, by dossier.Act, sub record.Record, name digest.Digest,
) error {
	s, err := dossier.ReadSubmission(sub)
	if err != nil {
		return err
	}
	from := by.At
	if s.Changed != nil {
		from = s.Changed.Accepted
	}
	due, x, err := ac.Due(time.UnixMilli(from), b.Plan.Procedure.Limit)
	if err != nil {
		return err
	}
	if err := reasonAgainst(dossier.Allowed(b.State, b.Plan, by), act.Accepted); err != nil {
		return ac.Rights.NameWhoMay(err, act.Accepted, people.Accepting(b.Plan.Procedure))
	}
	code, err := ac.Auditor.CodeFor(ctx, &b.Change, name, s.Code)
	if err != nil {
		return err
	}
	b.Plan.OwnCounter = atOwnCounter(ac.Premises, by.Office, s)
	in := dossier.Acceptance{Code: code, Due: due.Unix(), Calendar: x.Calendar}
	e, err := dossier.Accept(b.State, sub, b.Plan, by, in)
	if err != nil {
		return err
	}
	b.Change.Also(func(t *store.Tx) error { return view.KeepCalendar(t, ac.Catalogue) })
	return ac.Add(ctx, b, e)
}

// Add signs an event, and adds it to a batch with all that follows from it.
func (ac *Acts) Add(ctx context.Context, b *ledger.Batch, e dossier.Event) error {
	c, err := ac.following(ctx, b.Held, e)
	if err != nil {
		return err
	}
	c.Files = dossier.AttachmentsOf(c.Events[len(c.Events)-1])
	b.Add(c)
	return nil
}

// Refuse refuses a submission by its code, for a reason.
func (ac *Acts) Refuse(ctx context.Context, actor directory.Account, code, reason, token string) error {
	token = ledger.ActToken(act.Of(act.Refused).Name, token)
	_, err := ac.Ledger.OnlyOnce(token, func() (string, error) { return ac.refuse(ctx, actor, code, reason, token) })
	return err
}

func (ac *Acts) refuse(ctx context.Context, actor directory.Account, code, reason, token string) (string, error) {
	w, err := ac.Ledger.LoadUndecided("refuse", code)
	if err != nil {
		return "", err
	}
	if err := ac.Rights.RequireSight("refuse", actor, w.Procedure, w.ProcVersion); err != nil {
		return "", err
	}
	p, _ := ac.Catalogue.Procedure(w.Procedure, w.ProcVersion)
	e, err := dossier.Refuse(w.State, w.Record, ac.Rights.ActOn(actor, people.Accepting(p)), premises.Visible(reason))
	if err != nil {
		return "", ac.Rights.NameWhoMay(err, act.Refused, people.Accepting(p))
	}
	// No step is left after a refusal: it needs no plan, and a submission that cannot be placed must not stay for ever.
	b := &ledger.Batch{Held: ledger.Held{Chain: w.Chain, State: w.State}}
	if err := ac.Add(ctx, b, e); err != nil {
		return "", err
	}
	b.Change.Token, b.Change.Answer = token, "refused"
	return ac.Post.Commit(ctx, b.Change)
}
