package office

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/centrecopy"
	"motcua/node/casework/notify"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Acts are what staff do with dossiers.
//
// Each takes the actor, who must have a role at this office, and the token of the form that it came from. The same
// token has no second effect and gets the same answer. The error is a *dossier.Rule where the law forbids the act.
type Acts struct {
	*env.Env
	Arrivals   *Arrivals
	Ledger     *ledger.Ledger
	Post       *Post
	Signatures attachment.Signatures
	Auditor    interface {
		CodeFor(ctx context.Context, c *ledger.Change, name digest.Digest, submission string) (string, error)
	}
	Desk interface {
		FeeClosed(action.Kind, dossier.State) *dossier.Rule
	}
	Notifier interface {
		Notices(dossier.State, dossier.State, dossier.Plan, dossier.Event) []store.Notice
		PartRefundNotices(dossier.State, []dossier.Signed) []store.Notice
	}
	Rights interface {
		ActOn(directory.Account, ...directory.Work) dossier.Act
		NameWhoMay(error, action.Kind, ...directory.Work) error
		RequireSight(op string, a directory.Account, procedure string, version uint32) error
	}
	Till interface {
		Drawer() *payment.Drawer
	}
	Books interface {
		Serve(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error
	}

	team     *team.Team
	contacts *notify.Notifier
	copies   *centrecopy.Service
	entries  *certification.Books // follow the bills of their dossiers
}

// decider makes the event of an act.
type decider = func(ledger.Held, dossier.Act) (dossier.Event, error)

// perform is the shape of every act on a chain of this office: load, decide, sign, append.
func (ac *Acts) perform(
	ctx context.Context, actor directory.Account, kind action.Kind, chain digest.Digest, token string, decide decider,
) error {
	return Batches{ac}.Do(ctx, actor, kind, chain, token, func(batch *ledger.Batch, by dossier.Act) error {
		event, err := decide(batch.Held, by)
		if err != nil {
			return err
		}

		batch.Change, err = ac.following(ctx, batch.Held, event)
		batch.Change.Files = dossier.AttachmentsOf(dossier.Signed{Event: event})
		return err
	})
}

// loadFor loads a chain for a member of staff who may look at it.
func (ac *Acts) loadFor(actor directory.Account, op string, chain digest.Digest) (ledger.Held, error) {
	if err := ac.RequireStaff(op, actor); err != nil {
		return ledger.Held{}, err
	}

	held, err := ac.Ledger.LoadOpen(op, chain)
	if err != nil {
		return held, err
	}
	return held, ac.Rights.RequireSight(op, actor, held.State.Procedure, held.State.ProcVersion)
}

// append signs an event and stores it with everything that follows from it.
func (ac *Acts) append(
	ctx context.Context, held ledger.Held, event dossier.Event, token string,
) error {
	change, err := ac.following(ctx, held, event)
	if err != nil {
		return err
	}

	change.Token = token
	change.Answer = "done"
	_, err = ac.Post.Commit(ctx, change)
	return err
}

// RenewSlip makes the slips of a dossier void, and gives another: see [dossier.RenewSlip].
func (ac *Acts) RenewSlip(
	ctx context.Context, actor directory.Account, chain digest.Digest, reason string, cardSeen bool, token string,
) error {
	return ac.perform(ctx, actor, action.SlipRenewed, chain, token,
		func(held ledger.Held, by dossier.Act) (dossier.Event, error) {
			return dossier.RenewSlip(held.Chain, held.State, by, env.Visible(reason), cardSeen)
		})
}

// Record does an act for which a person gives one text and no more: see [dossier.Record].
func (ac *Acts) Record(
	ctx context.Context, actor directory.Account, kind action.Kind, chain digest.Digest, text, token string,
) error {
	if kind == action.Served { // a certification gets its number in the same commit
		return ac.Books.Serve(ctx, actor, chain, env.Visible(text), token)
	}

	decide := func(held ledger.Held, by dossier.Act) (dossier.Event, error) {
		if kind == action.MemoReturned && !ledger.MayReturnMemo(ac.Env, held.Plan, held.State) {
			return dossier.Event{}, noMemoToReturn()
		}

		return dossier.Record(kind, held.State, held.Plan, by, env.Visible(text))
	}
	err := ac.perform(ctx, actor, kind, chain, token, decide)
	if err != nil && kind == action.Reported && ac.reportedByNode(actor, chain) {
		return nil
	}
	return err
}

// reportedByNode tells whether this node has reported a chain by itself, and the actor may see that chain.
func (ac *Acts) reportedByNode(actor directory.Account, chain digest.Digest) bool {
	held, err := ac.loadFor(actor, "report", chain)
	return err == nil && slices.ContainsFunc(held.Chain, func(signed dossier.Signed) bool {
		return signed.Event.Kind == action.Reported && signed.Event.Actor.Role == dossier.SystemRole
	})
}

// FinishStep ends the check step at hand, on a root or child chain.
func (ac *Acts) FinishStep(
	ctx context.Context, actor directory.Account, chain digest.Digest, note, token string,
) error {
	return ac.Record(ctx, actor, action.StepDone, chain, note, token)
}

// MaxResult bounds the file of a result, in bytes.
const MaxResult = 50 << 20

// Decide ends the decide step at hand. The result (nil for none) is sealed and kept before the event is signed; a
// crash in between leaves a file that a sweep removes.
func (ac *Acts) Decide(
	ctx context.Context, actor directory.Account, chain digest.Digest, outcome dossier.Outcome, reason string,
	result *blob.Upload, token string,
) error {
	decide := func(held ledger.Held, by dossier.Act) (dossier.Event, error) {
		decision := dossier.Decision{Outcome: outcome, Reason: env.Visible(reason)}
		if result != nil {
			if err := checkBeforeUpload(held, by, decision); err != nil {
				return dossier.Event{}, err
			}

			file, err := sealResult(ctx, ac.Blobs, *result)
			if err != nil {
				return dossier.Event{}, err
			}
			decision.Results = []dossier.Attachment{file}
		}

		return dossier.Decide(held.State, held.Plan, by, decision)
	}
	return ac.perform(ctx, actor, action.Decided, chain, token, decide)
}

// checkBeforeUpload refuses a decision that lacks the role, the step or the reason. The file of its result is then
// still unread when the form is shown again.
func checkBeforeUpload(held ledger.Held, by dossier.Act, decision dossier.Decision) error {
	if why := reasonAgainst(dossier.Allowed(held.State, held.Plan, by), action.Decided); why != nil {
		return why
	}

	_, err := dossier.Decide(held.State, held.Plan, by, decision)
	if rule, ok := errors.AsType[*dossier.Rule](err); ok && rule.Code == dossier.RuleReason {
		return err
	}
	return nil
}

// reasonAgainst is the rule that forbids one of some actions, or nil.
func reasonAgainst(actions []dossier.Action, kind action.Kind) error {
	for _, action := range actions {
		if action.Kind == kind && action.Why != nil {
			return action.Why
		}
	}
	return nil
}

// sealUpload stores a file from a person as a sealed one.
func sealUpload(
	ctx context.Context, blobs *blob.Store, upload blob.Upload, requirement string, limit int64,
) (dossier.Attachment, error) {
	file, err := blobs.PutPaper(ctx, upload.Body, limit)
	if err != nil {
		return dossier.Attachment{}, err
	}

	file.Name = env.FileName(upload.Name, file.MediaType)
	file.Requirement = requirement
	return file, nil
}

// Return hands the result to the applicant, by "desk", "post" or "electronic". The fee must be settled.
func (ac *Acts) Return(ctx context.Context, actor directory.Account, chain digest.Digest, method, token string) error {
	return ac.ReturnUnpaid(ctx, actor, chain, method, "", token)
}

// ReturnUnpaid is Return with the reason why the result goes out although its fee is not settled.
func (ac *Acts) ReturnUnpaid(
	ctx context.Context, actor directory.Account, chain digest.Digest, method, reason, token string,
) error {
	decide := func(held ledger.Held, by dossier.Act) (dossier.Event, error) {
		event, err := dossier.Return(held.State, held.Plan, by, method, env.Visible(reason))
		if err != nil {
			return event, err
		}
		if err := ac.Routes.CheckDelivery(held.State, dossier.Delivery{Method: method}); err != nil {
			return event, err
		}
		return event, ledger.CheckReturn(ac.Ledger, chain)
	}
	return ac.perform(ctx, actor, action.Returned, chain, token, decide)
}
