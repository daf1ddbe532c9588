package termination

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Service are the acts that end dossiers early and reopen them. Actor, token and errors are as with office.Acts.
type Service struct {
	*env.Env
	Ledger  *ledger.Ledger
	Perform ledger.Performer
	Acts    interface {
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}
}

// Discontinue ends a dossier on one of the [dossier.Grounds].
func (en *Service) Discontinue(
	ctx context.Context, actor directory.Account, chain digest.Digest, ground dossier.Cause, reason, token string,
) error {
	return en.Perform(ctx, actor, action.Discontinued, chain, token,
		func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
			return dossier.Discontinue(b.State, b.Plan, by, ground, env.Visible(reason))
		})
}

// Reopen has a dossier go on from a step, or for "" where it ended.
func (en *Service) Reopen(
	ctx context.Context, actor directory.Account, chain digest.Digest, from, reason, token string,
) error {
	return en.Perform(ctx, actor, action.Reopened, chain, token,
		func(b *ledger.Batch, by dossier.Act) (e dossier.Event, err error) {
			in := dossier.Reopened{From: from, Reason: env.Visible(reason)}
			if in.Due, err = en.dueAgain(b.Held, from); err != nil {
				return e, err
			}
			tree, err := en.Ledger.ReadTree("reopen", b.Root.Chain)
			if err != nil {
				return e, err
			}
			known := tree.Recalled
			tree.Recalled = nil // the chains must show each recall before the step is done again
			// The notice of a rejection grants nothing, so it need not be recalled first.
			notices := noticesOf(b.State)
			for _, events := range tree.Kids {
				kid, _ := dossier.Replay(events) // zero where it is not here
				notices = append(notices, noticesOf(kid)...)
			}
			issues := slices.DeleteFunc(tree.Issues(), func(is dossier.Issue) bool {
				return slices.ContainsFunc(notices, func(n dossier.Issue) bool { return n.Ref == is.Ref })
			})
			if e, err = dossier.Reopen(b.State, b.Plan, by, in, tree.Kids, issues); err != nil || from == "" {
				return e, explainLostRecall(err, known, issues)
			}
			if err := en.recallNotices(ctx, b, by, in.Reason); err != nil {
				return e, err
			}
			return dossier.Reopen(b.State, b.Plan, by, in, tree.Kids, issues)
		})
}

// explainLostRecall words the refusal for a result that the desk shows as recalled, while its chain lacks the recall.
func explainLostRecall(err error, known ledger.Recalled, issues []dossier.Issue) error {
	lost := func(is dossier.Issue) bool { return is.Amended.IsZero() && !known[is.Ref].IsZero() }
	rule, refused := errors.AsType[*dossier.Rule](err)
	if !refused || rule.Code != dossier.RuleResultHolds || !slices.ContainsFunc(issues, lost) {
		return err
	}
	return &dossier.Rule{Code: rule.Code, Message: directory.Text{
		VI: "Việc thu hồi kết quả chưa có trong hồ sơ: đang trên đường đến, hoặc đã mất khi mất dữ liệu. " +
			"Nếu đã mất, cơ quan đã cấp cần thu hồi lại trước khi mở lại hồ sơ.",
		EN: "The recall is not in the dossier: it is on its way, or was lost with a disk. " +
			"If it was lost, the office that gave the result must recall it again before the dossier is reopened.",
	}}
}

// noticesOf are the results that hold of the step at which a chain was rejected.
func noticesOf(s dossier.State) []dossier.Issue {
	last := len(s.Steps) - 1
	if last < 0 || s.Steps[last].Outcome != dossier.Rejected {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Issues), func(is dossier.Issue) bool {
		return is.Step != s.Steps[last].Step || !is.Amended.IsZero()
	})
}

// recallNotices takes back this chain's notice of a rejection that is decided again.
func (en *Service) recallNotices(ctx context.Context, b *ledger.Batch, by dossier.Act, reason string) error {
	for _, is := range noticesOf(b.State) {
		e, err := dossier.Amend(action.Recalled, b.State, b.Plan, by, is.Files[0].Blob, dossier.Decision{Reason: reason})
		if err == nil {
			err = en.Acts.Add(ctx, b, e)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// dueAgain is the due date of a dossier that is reopened now, in Unix seconds.
func (en *Service) dueAgain(h ledger.Held, from string) (int64, error) {
	days, err := en.Days()
	if err != nil {
		return 0, err
	}
	return status.Deadline{Days: days, Limit: h.Plan.Procedure.Limit}.Reopened(&h.State, from, en.Now())
}
