package consultation

import (
	"context"

	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/warning"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Answer records what an outside body has answered: see [dossier.Answer].
func (l *Service) Answer(ctx context.Context, on On, in dossier.Answered, scan *blob.Upload) error {
	return l.RecordAnswer(ctx, on, CheckedAnswer{Answered: in, Scan: scan})
}

// CheckedAnswer is an answer with the warnings about its scan, which is nil for none.
type CheckedAnswer struct {
	dossier.Answered
	Scan     *blob.Upload
	Warnings warning.List
}

// RecordAnswer is [Service.Answer], and also records the warnings.
func (l *Service) RecordAnswer(ctx context.Context, on On, in CheckedAnswer) error {
	return l.Acts.Do(ctx, on.Actor, action.Answered, on.Chain, on.Token, func(b *ledger.Batch, a dossier.Act) error {
		return l.addAnswer(ctx, b, a, in)
	})
}

func (l *Service) addAnswer(ctx context.Context, b *ledger.Batch, a dossier.Act, in CheckedAnswer) error {
	recordWarnings, err := warnings.FollowList(ctx, l.Ledger, b.State.Chain, warnings.Answer, in.Warnings)
	if err != nil {
		return err
	}
	b.Change.Also(recordWarnings)
	in.Opinion = visible(in.Opinion)
	decide := func(h ledger.Held, a dossier.Act, files []dossier.Attachment) (dossier.Event, error) {
		in.Files = files
		return dossier.Answer(h.State, h.Plan, a, in.Answered)
	}
	return l.add(ctx, b, a, in.Scan, decide)
}

// CorrectAnswer records an answer in the place of one that was recorded wrongly. The due date stays.
func (l *Service) CorrectAnswer(ctx context.Context, on On, in CheckedAnswer, reason string) error {
	return l.Acts.Do(ctx, on.Actor, action.Reopened, on.Chain, on.Token, func(b *ledger.Batch, a dossier.Act) error {
		tree, err := l.Ledger.ReadTree("correct answer", b.Root.Chain)
		if err != nil {
			return err
		}
		add := func(e dossier.Event) (dossier.State, error) {
			err := l.Acts.Add(ctx, b, e)
			return b.State, err
		}
		wrong := dossier.AnswerCorrection{Referral: in.Referral, Reason: env.Visible(reason), Kids: tree.Kids}
		if err := dossier.TakeBackAnswer(b.State, b.Plan, a, wrong, add); err != nil {
			return err
		}
		right := in
		right.Referral = b.State.Referrals[len(b.State.Referrals)-1].ID
		return l.addAnswer(ctx, b, a, right)
	})
}
